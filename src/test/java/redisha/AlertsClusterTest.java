package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus scrapes a real release. It runs on this machine, behind the command in the variable IN_CLUSTER if Services do not
 * answer here.
 */
@Tag("cluster")
@Tag("long")
class AlertsClusterTest {
    private static final String IN_CLUSTER = System.getenv().getOrDefault("IN_CLUSTER", "env") + " ";
    private static final String ADDRESS = "127.0.0.1:19090";
    private static final String FIRING = "ALERTS{alertstate=\"firing\"}";

    @TempDir
    Path folder;

    @Test
    void none_fires_while_healthy_or_in_a_hand_over_and_each_for_its_fault() throws Exception {
        try (DataRelease release = DataRelease.prepare()) {
            release.install("{haproxy: {enabled: false}, exporter: {enabled: true}}");
            Process prometheus = startPrometheus(release.namespace());
            try {
                awaitCalm();
                release.namespace().kubectl("delete pod " + release.master());
                release.namespace().awaitReady();
                release.master();
                awaitCalm();
                assertThat(query("count_over_time(" + FIRING + "[1h])")).isBlank();
                faults(release);
            } finally {
                prometheus.descendants().forEach(ProcessHandle::destroyForcibly);
                prometheus.destroyForcibly().waitFor();
            }
        }
    }

    /** Several at a time, since each has to last for minutes. */
    private static void faults(DataRelease release) {
        Namespace namespace = release.namespace();
        namespace.kubectl("scale statefulset redis-ha-server --replicas=2");
        namespace.kubectl("wait --for=delete pod/redis-ha-server-2 --timeout=2m");
        String master = release.master();
        String replica = "redis-ha-server-" + (master.endsWith("0") ? 1 : 0);
        release.shell(
                master, "r config set maxmemory 1mb; r acl setuser default -psync -sync; r client kill type replica");
        release.shell(
                replica,
                "rm -f /data/dump.rdb; mkdir /data/dump.rdb; r config set stop-writes-on-bgsave-error no; r bgsave schedule");
        awaitFiring("RedisMemoryNearLimit", "RedisQuorumAtRisk", "RedisReplicaOutOfSync", "RedisSavesFail");

        release.shell(master, "r config set maxmemory 0");
        release.shell(
                replica,
                "rmdir /data/dump.rdb; r bgsave; r replicaof no one; r acl setuser default -replicaof -slaveof");
        awaitFiring("RedisQuorumAtRisk", "RedisTwoMasters");

        namespace.kubectl("scale statefulset redis-ha-server --replicas=0");
        awaitFiring("RedisNoMaster");
    }

    private Process startPrometheus(Namespace namespace) throws IOException {
        AlertsTest.writeRules(folder, namespace.toString());
        StringBuilder config = new StringBuilder(
                "rule_files: [rules.json]\nscrape_configs:\n- job_name: redis\n  scrape_interval: 5s\n  static_configs:\n");
        for (int i = 0; i < 3; i++) {
            String address = namespace.kubectl("get service redis-ha-announce-" + i + " -o jsonpath={.spec.clusterIP}");
            config.append("  - {targets: ['%s:9121'], labels: {namespace: %s, pod: redis-ha-server-%d}}\n"
                    .formatted(address, namespace, i));
        }
        Path file = Files.writeString(folder.resolve("prometheus.yaml"), config);
        return new ProcessBuilder(GoldenRun.words(IN_CLUSTER + Programs.path("prometheus") + " --config.file=" + file
                        + " --storage.tsdb.path=" + folder.resolve("data") + " --web.listen-address=" + ADDRESS))
                .redirectError(folder.resolve("log").toFile())
                .start();
    }

    /** With nothing pending, nothing can fire however long this state lasts. */
    private static void awaitCalm() {
        Namespace.await("three members are scraped and no alert is pending", () -> {
            String calm = query("count(sum_over_time(redis_up[20s]) >= 4) == 3 unless on () ALERTS");
            return calm.contains("=> 3") ? "" : "alerts: " + query("ALERTS");
        });
    }

    private static void awaitFiring(String... alerts) {
        Namespace.await(List.of(alerts) + " fire", () -> {
            List<String> firing = Pattern.compile("Redis[A-Z]\\w+")
                    .matcher(query(FIRING))
                    .results()
                    .map(MatchResult::group)
                    .sorted()
                    .toList();
            return firing.equals(List.of(alerts)) ? "" : firing.toString();
        });
    }

    /** Pauses first: each query starts a large program. */
    private static String query(String expression) {
        return Namespace.run(
                expression,
                "sh -c 'sleep 3; " + IN_CLUSTER + "promtool query instant http://" + ADDRESS
                        + " \"$(cat)\" 2>&1 || true'");
    }
}
