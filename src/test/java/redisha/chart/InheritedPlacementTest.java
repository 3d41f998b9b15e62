package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What the other pods take of the members' placement, with {@code render} and with Helm. */
@Tag("slow")
class InheritedPlacementTest extends Upgrades {
    private static final String TOLERATES = "tolerations: [{key: members, operator: Exists}]\n";
    private static final String POD = "/spec/template/spec";
    private static final String PROXIES = "/cache-redis-ha-haproxy";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {pool: a}                         | {}                                                   | members
                    {pool: a}                         | {tolerations: []}                                    | members
                    {pool: a}                         | {tolerations: [], nodeSelector: {}}                  | members
                    {pool: a}                         | {tolerations: [{key: own, operator: Exists}]}        | own members
                    {pool: a}                         | {tolerations: [{operator: Exists, key: members}]}    | members
                    {pool: a}                         | {tolerations: [], nodeSelector: {pool: b}}           | ''
                    {pool: a}                         | {nodeSelector: {pool: b}}                            | members
                    {}                                | {tolerations: []}                                    | ''
                    {}                                | {tolerations: [{key: own, operator: Exists}]}        | own
                    {kubernetes.io/os: linux}         | {tolerations: []}                                    | ''
                    {kubernetes.io/os: linux, x: a}   | {tolerations: []}                                    | members
                    """)
    void the_tolerations_of_the_members_come_with_their_node_selector(String selector, String haproxy, String keys)
            throws IOException {
        JsonNode pod = proxyOfBoth(TOLERATES + "nodeSelector: " + selector + "\nhaproxy: " + haproxy);

        assertThat(tolerated(pod)).isEqualTo(keys);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true  | {}                                  | 2 rack DoNotSchedule
                    true  | {whenUnsatisfiable: ScheduleAnyway} | 2 rack ScheduleAnyway
                    true  | {whenUnsatisfiable: DoNotSchedule}  | 2 rack DoNotSchedule
                    true  | {maxSkew: 3, topologyKey: ""}       | 3 rack ScheduleAnyway
                    true  | {enabled: true}                     | 1 topology.kubernetes.io/zone ScheduleAnyway
                    true  | {enabled: false}                    | ''
                    false | {maxSkew: 3}                        | ''
                    """)
    void a_spread_without_its_own_switch_changes_that_of_the_members(boolean enabled, String own, String expected)
            throws IOException {
        JsonNode spread = proxyOfBoth(
                        """
                        topologySpreadConstraints: {enabled: %s, maxSkew: 2, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}
                        haproxy: {topologySpreadConstraints: %s}
                        """
                                .formatted(enabled, own))
                .at("/topologySpreadConstraints/0");

        assertThat(List.of("maxSkew", "topologyKey", "whenUnsatisfiable"))
                .map(key -> spread.path(key).asString())
                .satisfies(words -> assertThat(String.join(" ", words).strip()).isEqualTo(expected));
    }

    /** The pod of HAProxy, after checking that Helm renders the same. */
    private static JsonNode proxyOfBoth(String values) throws IOException {
        Given given = given(values);
        chart.finds(List.of());
        Map<String, Object> helm = chart.template("cache", given);
        Object proxies = given.render("cache", "prod").get("Deployment" + PROXIES);
        assertThat(helm).containsEntry("Deployment" + PROXIES, proxies);
        return JSON.valueToTree(proxies).at(POD);
    }

    private static String tolerated(JsonNode pod) {
        return String.join(" ", pod.path("tolerations").findValuesAsString("key"));
    }

    private static Given given(String values) throws IOException {
        return Given.file(
                "recommended",
                Files.writeString(folder.resolve("values.yaml"), values).toString());
    }
}
