package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.redis.LiveSetting;
import redisha.render.ConfigFiles;
import redisha.support.Await;

/** Settings follow the ConfigMap while the servers run. */
@Tag("servers")
class LiveSettingsTest {
    private static final String NONE =
            """
            replicas: 1
            liveSettings: true
            redis: {config: {maxmemory: null, maxmemory-policy: null}}
            sentinel: {config: {down-after-milliseconds: null, failover-timeout: null, parallel-syncs: null}}
            """;

    private static final String ALL =
            """
            redis:
              config: {maxmemory-policy: allkeys-lru, maxmemory: 100mb, maxmemory-samples: 7, maxmemory-clients: 50mb,
                repl-backlog-size: 2mb,
                lfu-decay-time: 2, lfu-log-factor: 9, active-expire-effort: 2, hz: 11, timeout: 500, repl-timeout: 70,
                busy-reply-threshold: 6000, maxclients: 900, notify-keyspace-events: K$, loglevel: warning,
                client-output-buffer-limit: [normal 9000000 0 0, pubsub 8000000 0 0], slowlog-log-slower-than: -1,
                slowlog-max-len: 5, latency-monitor-threshold: 100}
            sentinel:
              config: {down-after-milliseconds: 7000, failover-timeout: 20000, parallel-syncs: 2}
            """;

    private static final String SUCCESSOR =
            """
            tls: {secretName: certificates}
            redis: {masterGroupName: other, port: 0, tlsPort: 6385, tlsReplication: true, config: {maxmemory: 200mb}}
            sentinel: {port: 0, tlsPort: 26385, tlsReplication: true}
            """;

    @Test
    void each_setting_changes_and_returns_when_it_is_removed_and_a_refusal_is_recorded(@TempDir Path folder)
            throws IOException {
        TestValues values = new TestValues().with(NONE);
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", "other")) {
            members.startAll();
            List<String> before = settings(members);

            apply(members, values.copy().with(ALL));
            awaitState(members, "parallel-syncs|2|OK");
            assertThat(settings(members)).doesNotContainAnyElementsOf(before);
            assertThat(get(members, "client-output-buffer-limit")).contains("normal 9000000", "pubsub 8000000");

            apply(members, values);
            awaitState(members, "parallel-syncs|1|OK");
            assertThat(settings(members)).isEqualTo(before);

            members.askRedis(0, "CONFIG", "SET", "hz", "20");
            apply(members, values.with("redis: {config: {maxmemory-policy: unknown, timeout: 600}}"));
            awaitState(members, "maxmemory-policy|unknown|ERR");
            assertThat(get(members, "timeout")).endsWith("\n600");
            assertThat(get(members, "hz")).as("what an operator has set").endsWith("\n20");

            members.kill("sentinel", 0);
            apply(members, values.with("sentinel: {config: {failover-timeout: 9000}}"));
            awaitState(members, "failover-timeout|9000|\n");
            members.sentinel(0);
            awaitState(members, "failover-timeout|9000|OK");

            apply(members, values.with("redis: {config: {maxmemory: 4gb}, resources: {limits: {memory: 8Gi}}}"));
            members.awaitSaid("guard", 0, "wait for the pod that will replace this one");
            assertThat(get(members, "maxmemory")).endsWith("\n0");
            assertThat(members.said("redis", 0)).containsOnlyOnce("Ready to accept connections");
        }
    }

    @Test
    void a_pod_keeps_working_when_the_files_are_those_of_a_successor_with_another_group_port_and_tls(
            @TempDir Path folder) throws IOException {
        TestValues values = new TestValues().with("{replicas: 1, liveSettings: true}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", null)) {
            members.startAll();
            members.set(0, "value");
            apply(members, values.with("redis: {config: {maxmemory: 100mb}}"));
            awaitState(members, "maxmemory|100mb|OK");
            List<String> before = settings(members);

            members.configure(0, values.copy().with(SUCCESSOR).release());

            assertThat(members.runText(0, "sh /health/redis_liveness.sh").output())
                    .contains("PONG");
            assertThat(members.runText(0, "sh /health/sentinel_liveness.sh").output())
                    .contains("PONG");
            members.awaitSaid("guard", 0, "wait for the pod that will replace this one");
            members.kill("guard", 0);
            members.kill("redis", 0);
            members.guard(0);
            members.redis(0);
            Await.seen("value", () -> members.askRedis(0, "GET", "key"));
            assertThat(settings(members)).isEqualTo(before);
        }
    }

    /** As the kubelet does, this never shows half a file. */
    private static void apply(Members members, TestValues values) throws IOException {
        Map<String, String> files = ConfigFiles.of(values.release()).mounted();
        for (String name : List.of("live_list.sh", "redis.conf", "sentinel.conf")) {
            Files.move(
                    Files.writeString(members.home(0).resolve("next"), members.local(0, files.get(name))),
                    members.home(0).resolve("readonly-config").resolve(name),
                    StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private static void awaitState(Members members, String text) {
        Await.containing(text, () -> Members.read(members.data(0).resolve("conf/live-settings")));
    }

    private static String get(Members members, String name) {
        return members.askRedis(0, "CONFIG", "GET", name);
    }

    private static List<String> settings(Members members) {
        List<String> master =
                members.askSentinel(0, "SENTINEL", "MASTER", "mymaster").lines().toList();
        return LiveSetting.ALL.stream()
                .map(each -> each.isOfRedis()
                        ? get(members, each.name().split(" ")[0])
                        : each.name() + " " + master.get(master.indexOf(each.name()) + 1))
                .toList();
    }
}
