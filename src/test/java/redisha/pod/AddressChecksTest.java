package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** Members know each other also where an announce Service has no address of its own, or two. */
@Tag("servers")
class AddressChecksTest extends MemberChecks {
    private static final String HEADLESS = "announceServices: {headless: true}";

    @Test
    void a_new_pod_does_not_announce_the_address_of_the_pod_before_it() throws IOException {
        release(1, HEADLESS);
        before(0, "getent", "case $2 in *-server-0) echo \"$(cat /data/own) STREAM\"; exit ;; esac");
        write(file(0, "own"), "127.0.0.99");
        assertFailed(members.run(0, "readonly-config/init.sh"), "does not resolve");
        write(file(0, "own"), members.address(0));

        init(0);

        assertThat(file(0, "conf/sentinel.conf")).content().contains("announce-ip " + members.address(0));
    }

    @Test
    void sentinel_restarts_only_for_a_new_pod_of_the_master_and_beside_no_redis_that_could_take_over()
            throws IOException {
        pods(3, HEADLESS);
        members.redisAlone(1);
        startSentinels(1);

        assertThat(run(0, moved(2))).isEmpty();
        members.redisAlone(0);
        assertThat(run(0, moved(1))).isEmpty();
        members.kill("redis", 0);
        assertThat(run(0, "follow_addresses")).contains("Sentinel restarts");

        Await.seen(members.secondAddress(1), () -> members.named(0));
    }

    @Test
    void a_member_of_another_release_that_has_got_the_address_is_no_member() throws IOException {
        pods(2, HEADLESS);
        startSentinels(0);
        String ask = "survey_sentinel cache-announce-1";
        assertThat(run(0, ask)).startsWith("vote");

        assertThat(run(0, "RELEASE_ID=other; " + ask)).startsWith("unheard").contains("is=another");
    }

    @Test
    void of_two_families_ipv6_counts_although_the_variable_of_the_service_has_the_other() throws IOException {
        pods(1, "ipFamilyPolicy: PreferDualStack");
        before(0, "getent", "printf '%s STREAM\\n' 10.0.0.1 fd00::1 10.0.0.1; exit");

        assertThat(run(0, "export CACHE_ANNOUNCE_0_SERVICE_HOST=10.0.0.1; first_address $OWN"))
                .isEqualToIgnoringNewLines("fd00::1");
    }

    private String moved(int index) {
        return "first_address() { if [ $1 = cache-announce-%d ]; then echo %s; fi; }; note_addresses first_address; follow_addresses"
                .formatted(index, members.secondAddress(index));
    }
}
