package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;
import redisha.yaml.YamlReader;
import tools.jackson.databind.JsonNode;

/** How an update replaces the only proxy of a release, with {@code render} and with Helm. */
@Tag("slow")
class OneProxyTest extends Upgrades {
    private static final String PROXY = "Deployment/cache-redis-ha-haproxy";
    private static final String GAP = "each update stops it before the new one is ready";
    private static final String POOL =
            "additionalAffinities: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                    + " {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]}}}";

    private record Answer(JsonNode proxy, String messages) {
        boolean startsFirst() {
            JsonNode limits = proxy.at("/spec/strategy/rollingUpdate");
            return limits.get("maxSurge").asInt() == 1
                    && limits.get("maxUnavailable").asInt() == 0;
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | ''                                     | ''
                    true  | hardAntiAffinity: false                | hardAntiAffinity: false
                    true  | nodeSelector: {pool: a}, POOL          | POOL
                    true  | SPREAD                                 | ''
                    false | hardAntiAffinity: false                | ''
                    false | ''                                     | nodeSelector: {pool: a}
                    false | ''                                     | POOL
                    false | tolerations: [{operator: Exists}]      | tolerations: []
                    false | ''                                     | topologyKey: topology.kubernetes.io/zone
                    false | ''                                     | hardAntiAffinity: false, SPREAD
                    false | ''                                     | hardAntiAffinity: false, affinity: {podAntiAffinity: {}}
                    false | ''                                     | deploymentStrategy: {rollingUpdate: {maxSurge: 0}}
                    """)
    void the_new_proxy_starts_first_where_it_has_a_place_and_else_the_warning_names_the_gap(
            boolean startsFirst, String members, String proxy) throws IOException {
        assertThat(both(given(members, proxy), List.of())).allSatisfy(answer -> {
            assertThat(answer.startsFirst()).isEqualTo(startsFirst);
            assertThat(answer.messages).contains("ha/haproxy-single-replica");
            assertThat(answer.messages.contains(GAP)).as(answer.messages).isEqualTo(!startsFirst);
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | hardAntiAffinity: true
                    true  | hardAntiAffinity: false
                    """)
    void an_installed_proxy_that_would_keep_the_new_one_off_the_only_node_stops_first(
            boolean startsFirst, String before) throws IOException {
        Map<String, Object> installed = given("replicas: 1", before).render("cache", "prod");
        List<Object> workloads = List.of(installed.get("StatefulSet/cache-redis-ha-server"), installed.get(PROXY));

        assertThat(both(given("replicas: 1", "hardAntiAffinity: false"), workloads))
                .allSatisfy(answer -> {
                    assertThat(answer.startsFirst()).isEqualTo(startsFirst);
                    assertThat(answer.messages.contains("this update stops the installed proxy first"))
                            .isEqualTo(!startsFirst);
                });
    }

    private static List<Answer> both(Given given, List<Object> installed) throws IOException {
        chart.finds(installed);
        JsonNode helm = JSON.valueToTree(chart.template("cache", given));
        CommandRun run =
                redisha("render --show-only Deployment" + (installed.isEmpty() ? "" : " --from -"), given, installed);
        JsonNode rendered =
                JSON.valueToTree(YamlReader.read("render", run.output()).get(0).plain());
        return List.of(
                new Answer(helm.get(PROXY), helm.get("Notes/all").get("text").asString()),
                new Answer(rendered, run.errors()));
    }

    private static Given given(String members, String proxy) throws IOException {
        String values = "{haproxy: {replicas: 1, %s}, %s}"
                .formatted(proxy, members)
                .replace("POOL", POOL)
                .replace("SPREAD", "topologySpreadConstraints: {enabled: true, whenUnsatisfiable: DoNotSchedule}");
        return Given.file(
                "recommended",
                Files.writeString(folder.resolve("values.yaml"), values).toString());
    }
}
