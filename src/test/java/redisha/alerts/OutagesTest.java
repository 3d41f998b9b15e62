package redisha.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import redisha.support.Namespace;
import redisha.support.Programs;
import redisha.support.RenderResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Somebody is woken exactly when a client could not write. promtool replays the series that src/test/outages has recorded in a
 * cluster, and a few that are made up.
 */
@Tag("servers")
class OutagesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CRITICAL = "ALERTS{alertstate='firing',severity='critical'}";
    private static final String PAGE = CRITICAL.replace("}", ",alertname='RedisClientsCannotWrite'}");
    private static final int STEP_SECONDS = 10;
    private static final int PROMISED_SECONDS = 180;

    /** The blind spots of a Prometheus that scrapes no proxy. */
    private static final Set<String> SEEN_BY_PROXIES_ONLY =
            Set.of("sentinels-full", "proxies-full", "proxy-certificate-expired");

    @TempDir
    private Path folder;

    /**
     * Times are seconds since the first sample.
     *
     * @param answer what a client got for a write during the fault
     * @param series a value for each step; {@code 1*3} stands for three of them, and {@code _} for none
     */
    record Scenario(String values, int fault, String answer, int end, Map<String, String> series) {
        boolean isOutage() {
            return !answer.equals("OK");
        }
    }

    static List<Arguments> recorded() throws IOException {
        List<Arguments> scenarios = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/outages"))) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString().replace(".yaml", "");
                scenarios.add(scenario(name, new Yaml().load(Files.readString(file))));
            }
        }
        return scenarios;
    }

    static Stream<Arguments> madeUp() throws IOException {
        Map<String, Object> all = new Yaml().load(Files.readString(Path.of("src/test/resources/outages-made-up.yaml")));
        return all.entrySet().stream().map(each -> scenario(each.getKey(), each.getValue()));
    }

    private static Arguments scenario(String name, Object fields) {
        return Arguments.of(name, JSON.convertValue(fields, Scenario.class));
    }

    /** kube-prometheus-stack scrapes every 30 s. A plain Prometheus does so every 60 s, which stretches each short gap. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("recorded")
    void a_recorded_outage_pages_until_its_repair_and_nothing_else_does(String name, Scenario scenario)
            throws IOException {
        List<Object> replays = new ArrayList<>(List.of(replay(scenario, 30, "")));
        if (!SEEN_BY_PROXIES_ONLY.contains(name)) {
            replays.add(replay(scenario, scenario.isOutage() ? 30 : 60, "redis_"));
        }

        assertThat(promtool(scenario, replays)).contains("SUCCESS");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("madeUp")
    void so_does_one_that_is_made_up(String name, Scenario scenario) throws IOException {
        assertThat(promtool(scenario, List.of(replay(scenario, 30, ""))))
                .as(name)
                .contains("SUCCESS");
    }

    /**
     * In VictoriaMetrics a rule sees only what the others have recorded in earlier rounds. Prometheus does the same if they are in
     * reverse order.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_new_release_gets_ten_minutes_also_where_results_arrive_a_round_late(boolean hasMaster) throws IOException {
        Map<String, String> withoutRoute = Map.of(
                "redis_instance_info{pod=\"redis-ha-server-0\",role=\"master\"}",
                "1*80",
                "haproxy_server_status{pod=\"redis-ha-haproxy-a\",proxy=\"bk_redis_master\",server=\"R0\",state=\"UP\"}",
                "0*80");
        Scenario install = new Scenario("{}", 0, "OK", 590, hasMaster ? withoutRoute : Map.of());
        JsonNode rules = JSON.valueToTree(rules(install));
        List<JsonNode> reversed = new ArrayList<>();
        rules.at("/groups/0/rules").forEach(rule -> reversed.add(0, rule));
        ((ObjectNode) rules.at("/groups/0")).putArray("rules").addAll(reversed);
        Map<String, Object> late = new HashMap<>(replay(install, STEP_SECONDS, ""));
        late.put("promql_expr_test", List.of(holds(PAGE, 700)));

        assertThat(promtool(rules, List.of(replay(install, STEP_SECONDS, ""), late)))
                .contains("SUCCESS");
    }

    @Test
    void each_query_of_the_dashboard_gives_data_during_a_recorded_failover() throws IOException {
        Scenario failover = JSON.convertValue(
                new Yaml().load(Files.readString(Path.of("src/test/resources/outages/two-members-gone.yaml"))),
                Scenario.class);
        List<String> queries = JSON.readTree(
                        Path.of("examples/monitoring/dashboard.json").toFile())
                .findValuesAsString("expr");
        Map<String, Object> replay = new HashMap<>(replay(failover, STEP_SECONDS, ""));
        replay.put(
                "promql_expr_test",
                queries.stream()
                        .map(query -> query.replace("$namespace", "shop")
                                .replace("$release", "redis-ha")
                                .replace("$__rate_interval", "1m"))
                        .map(query -> holds("present_over_time((" + query + ")[1h:10s])", failover.end()))
                        .toList());

        assertThat(queries).hasSizeGreaterThan(5);
        assertThat(promtool(failover, List.of(replay))).contains("SUCCESS");
    }

    private static Object rules(Scenario scenario) {
        return RenderResult.with("--profile", "recommended", "-n", "shop", "-f", "src/test/outages/values.yaml")
                .of(scenario.values())
                .at("PrometheusRule/redis-ha", "spec");
    }

    private String promtool(Scenario scenario, List<Object> replays) throws IOException {
        return promtool(rules(scenario), replays);
    }

    private String promtool(Object rules, List<Object> replays) throws IOException {
        JSON.writeValue(folder.resolve("rules.json").toFile(), rules);
        Path cases = folder.resolve("cases.json");
        JSON.writeValue(
                cases.toFile(),
                Map.of(
                        "rule_files",
                        List.of("rules.json"),
                        "evaluation_interval",
                        STEP_SECONDS + "s",
                        "tests",
                        replays));
        return Namespace.run("", Programs.path("promtool") + " test rules " + cases);
    }

    /** A case for promtool, with the series that begin with the prefix. */
    private static Map<String, Object> replay(Scenario scenario, int scrapeSeconds, String prefix) {
        List<Map<String, String>> input = scenario.series().entrySet().stream()
                .filter(series -> series.getKey().startsWith(prefix))
                .map(series -> Map.of(
                        "series", series.getKey().replace("{", "{namespace='shop',"),
                        "values", scrapes(series.getKey(), series.getValue(), scrapeSeconds / STEP_SECONDS)))
                .toList();
        String never = "absent_over_time(" + CRITICAL + "[1h])";
        List<Object> expectations = scenario.isOutage()
                ? List.of(
                        holds(never, scenario.fault()),
                        holds("present_over_time(" + PAGE + "[1h])", scenario.fault() + PROMISED_SECONDS),
                        holds("absent(" + CRITICAL + ")", scenario.end()))
                : List.of(holds(never, scenario.end()));
        return Map.of(
                "name",
                prefix + "* every " + scrapeSeconds + " s",
                "interval",
                STEP_SECONDS + "s",
                "input_series",
                input,
                "promql_expr_test",
                expectations);
    }

    private static Object holds(String expression, int second) {
        return Map.of(
                "expr",
                "group(" + expression + ")",
                "eval_time",
                second + "s",
                "exp_samples",
                List.of(Map.of("labels", "{}", "value", 1)));
    }

    /** Prometheus scrapes each pod at another moment of the interval. */
    private static String scrapes(String series, String runs, int stepsPerScrape) {
        List<String> values = new ArrayList<>();
        for (String run : runs.split(" ")) {
            String[] parts = (run + "*1").split("\\*");
            values.addAll(Collections.nCopies(Integer.parseInt(parts[1]), parts[0].replace("_", "stale")));
        }
        String pod = series.replaceAll(".*pod=\"([^\"]*).*", "$1");
        int moment = Math.floorMod(2 * pod.hashCode(), stepsPerScrape);
        StringJoiner scrapes = new StringJoiner(" ");
        for (int step = 0; step < values.size(); step++) {
            scrapes.add(step % stepsPerScrape == moment ? values.get(step) : "_");
        }
        return scrapes.toString();
    }
}
