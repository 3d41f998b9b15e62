package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A setting that changes while Redis runs evicts no key on its way, and never locks the guard out. */
@Tag("servers")
class LiveSettingChecksTest extends SecretChecks {
    private static final String LIVE = "{liveSettings: true, redis: {config: {%s}}}";

    @Test
    void the_limit_of_memory_and_the_policy_change_in_the_order_that_evicts_nothing() throws IOException {
        startWith("maxmemory: null, maxmemory-policy: noeviction");
        members.askRedis(0, "SETRANGE", "large", "9000000", "x");

        for (String settings : List.of(
                "maxmemory: 3mb, maxmemory-policy: noeviction",
                "maxmemory: 30mb, maxmemory-policy: allkeys-lru",
                "maxmemory: 3mb, maxmemory-policy: noeviction",
                "maxmemory: 0, maxmemory-policy: allkeys-lru")) {
            change(settings);

            assertThat(settings).endsWith(setting(0, "maxmemory-policy"));
            assertThat(members.askRedis(0, "DBSIZE")).as(settings).isEqualTo("1");
        }
    }

    @Test
    void a_limit_of_clients_that_is_reached_already_is_not_set() throws IOException {
        startWith("");

        assertThat(change("maxclients: 1")).contains("more clients than that are connected");

        assertThat(members.askRedis(0, "PING")).isEqualTo("PONG");
    }

    @Test
    void what_is_meant_for_the_next_pod_waits_for_it() throws IOException {
        startWith("maxmemory: 30mb");

        assertThat(change("maxmemory: 3mb}, masterGroupName: other, labels: {")).contains("wait for the pod");

        assertThat(setting(0, "maxmemory")).isEqualTo("" + 30 * 1024 * 1024);
    }

    private void startWith(String settings) throws IOException {
        start(LIVE.formatted(settings));
        inPod(0, ". $SCRIPTS/live_settings.sh; start_job() { :; }; start_live_settings");
    }

    private String change(String settings) throws IOException {
        apply(0, LIVE.formatted(settings));
        return inPod(0, ". $SCRIPTS/live_settings.sh\n" + ROUNDS + "ROUNDS=1; follow_settings");
    }
}
