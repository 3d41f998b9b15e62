package redisha.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.redis.LocalRedis;
import redisha.support.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A real Prometheus scrapes real exporters of real servers, so the alerts meet the names and labels that metrics really have.
 * They fire at once here; {@link AlertsTest} checks how long each one waits.
 */
@Tag("servers")
class AlertsInPrometheusTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path folder;

    private final List<LocalRedis> members = new ArrayList<>();
    private final List<Process> programs = new ArrayList<>();
    private final String address = LocalRedis.HOST + ":" + FreePorts.next();

    @AfterEach
    void stop() {
        programs.forEach(program -> program.destroyForcibly().onExit().join());
        members.forEach(LocalRedis::close);
    }

    @Test
    void each_fault_fires_its_alert_and_only_those_that_cannot_wait_are_critical() throws IOException {
        LocalRedis master = member();
        LocalRedis first = member("replicaof " + LocalRedis.HOST + " " + master.port());
        LocalRedis second = member("replicaof " + LocalRedis.HOST + " " + master.port());
        startPrometheus();
        Await.seen(2, () -> query("redis_master_link_up==1").size());
        awaitFiring();

        failToSave(first);
        second.ask("REPLICAOF " + LocalRedis.HOST + " " + FreePorts.next());
        master.ask("CONFIG SET maxmemory 100kb");
        Await.seen(1, () -> {
            first.reply("EVAL \"return redis.error_reply('SETASIDE see redisha status')\" 0");
            return query("ALERTS{alertname='RedisDataSetAside'}").size();
        });
        awaitFiring(
                "RedisDataSetAside warning",
                "RedisMemoryNearLimit warning",
                "RedisReplicaOutOfSync warning",
                "RedisSavesFail warning");

        master.ask("CONFIG SET maxmemory 0");
        first.ask("REPLICAOF NO ONE");
        second.close();
        awaitFiring(
                "RedisDataSetAside warning",
                "RedisQuorumAtRisk warning",
                "RedisSavesFail critical",
                "RedisTwoMasters critical");

        master.close();
        first.close();
        awaitFiring("RedisDataSetAside warning", "RedisNoMaster warning", "RedisQuorumAtRisk warning");
    }

    private LocalRedis member(String... lines) {
        LocalRedis member = new LocalRedis(folder, lines);
        members.add(member);
        return member;
    }

    /** Redis cannot put its dump in the place of a folder. */
    private void failToSave(LocalRedis member) throws IOException {
        Path dump = folder.resolve("redis-" + member.port()).resolve("dump.rdb");
        Files.deleteIfExists(dump);
        Files.createDirectory(dump);
        assertThat(member.reply("BGSAVE")).contains("started");
    }

    private void startPrometheus() throws IOException {
        AlertsTest.writeRules(folder, "shop");
        JsonNode rules = JSON.readTree(folder.resolve("rules.json").toFile());
        rules.findParents("for").forEach(rule -> ((ObjectNode) rule).remove("for"));
        rules.findParents("interval").forEach(group -> ((ObjectNode) group).put("interval", "200ms"));
        JSON.writeValue(folder.resolve("rules.json").toFile(), rules);
        StringBuilder config = new StringBuilder(
                """
                rule_files: [rules.json]
                scrape_configs:
                - job_name: redis
                  scrape_interval: 500ms
                  static_configs:
                """);
        for (int index = 0; index < members.size(); index++) {
            String exporter = LocalRedis.HOST + ":" + FreePorts.next();
            start(
                    "prometheus-redis-exporter",
                    "--web.listen-address=" + exporter,
                    "--redis.addr=" + LocalRedis.HOST + ":" + members.get(index).port());
            config.append("  - {targets: ['%s'], labels: {namespace: shop, pod: redis-ha-server-%d}}\n"
                    .formatted(exporter, index));
        }
        start(
                "prometheus",
                "--config.file=" + Files.writeString(folder.resolve("prometheus.yaml"), config),
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=" + address);
    }

    private void start(String program, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(options));
        command.add(0, Programs.path(program).toString());
        programs.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        folder.resolve(program + programs.size() + ".log").toFile())
                .start());
    }

    private void awaitFiring(String... alerts) {
        Await.seen(new TreeSet<>(List.of(alerts)), () -> {
            Set<String> firing = new TreeSet<>();
            query("ALERTS")
                    .forEach(alert -> firing.add(alert.at("/metric/alertname").asString() + " "
                            + alert.at("/metric/severity").asString()));
            return firing;
        });
    }

    /** The series that an expression gives; none while Prometheus starts. */
    private JsonNode query(String expression) {
        String query = URLEncoder.encode(expression, StandardCharsets.UTF_8);
        try (InputStream answer = URI.create("http://" + address + "/api/v1/query?query=" + query)
                .toURL()
                .openStream()) {
            return JSON.readTree(answer).at("/data/result");
        } catch (IOException starting) {
            return JSON.createArrayNode();
        }
    }
}
