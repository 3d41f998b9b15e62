package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The safe defaults hold for a new release. Helm and {@code --from} do not let them change an installed one. */
@Tag("slow")
@Tag("gate")
class NewDefaultsTest extends Upgrades {
    private static final String LIMIT = "resources: {limits: {memory: 1Gi}}";
    private static final String PUBLIC = "haproxy: {service: {type: LoadBalancer}}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}                                          | 0     | noeviction
                    {redis: {containerMemory: 1Gi}}             | 512mb | noeviction
                    {redis: {LIMIT}}                            | 512mb | noeviction
                    {redis: {LIMIT, config: {maxmemory: 0}}}    | 0     | noeviction
                    {redis: {LIMIT, config: {maxmemory: 99mb}}} | 99mb  | noeviction
                    """)
    void a_limit_comes_with_a_maxmemory_and_a_full_redis_refuses_writes(String values, String size, String policy)
            throws IOException {
        Given given = given(values);
        chart.finds(List.of());

        assertThat(List.of(given.render("cache", "prod"), chart.template("cache", given)))
                .map(objects -> JSON.valueToTree(objects.get("ConfigMap/cache-redis-ha-configmap"))
                        .at("/data/redis.conf")
                        .asString())
                .allSatisfy(conf -> assertThat(conf.lines())
                        .filteredOn(line -> line.startsWith("maxmemory"))
                        .containsExactlyInAnyOrder("maxmemory " + size, "maxmemory-policy " + policy));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {auth: false}         | {}                         | 'auth: false' to keep the release open, or 'auth: true'
                    {auth: false}         | {profile: fast-failover}   | 'auth: false' to keep the release open, or 'auth: true'
                    {auth: false}         | {auth: false}              |
                    {auth: false}         | {auth: true}               |
                    {auth: false}         | {auth: true, profile: argo-cd, persistentVolume: {enabled: true}, redis: {masterGroupName: mymaster}} |
                    {auth: false}         | {passwordSecret: p}        |
                    {auth: false}         | {auth: true, PUBLIC}       | Turn the password on first
                    {auth: false, PUBLIC} | {auth: true, PUBLIC}       |
                    {existingSecret: p}   | {existingSecret: p, PUBLIC} |
                    {existingSecret: p}   | {profile: redis-ha, image: {tag: 9.0.0}} | they would open Redis to everybody
                    {OPEN, redis: {LIMIT, config: {maxmemory: 0}}} | {OPEN, redis: {LIMIT}}                       | 'redis.config.maxmemory: 0'
                    {OPEN, redis: {LIMIT, config: {maxmemory: 0}}} | {OPEN, redis: {LIMIT, maxmemoryPercent: 50}} |
                    {OPEN, redis: {LIMIT}}                         | {OPEN, redis: {LIMIT}}                       |
                    {OPEN, redis: {config: {maxmemory: 1gb, EVICTS}}} | {OPEN, redis: {config: {maxmemory: 1gb}}} | to go on evicting
                    {OPEN, redis: {config: {maxmemory: 1gb, EVICTS}}} | {OPEN, redis: {config: {maxmemory: 1gb, maxmemory-policy: noeviction}}} |
                    {OPEN, redis: {config: {EVICTS}}}                 | {OPEN}                                    |
                    """)
    void an_update_is_refused_until_the_values_decide(String before, String after, String refusal) throws IOException {
        List<Object> installed = installed(given(before).render("cache", "prod"));
        Given given = given(after);
        chart.finds(installed);

        Throwable helm = catchThrowable(() -> chart.template("cache", given));
        CommandRun render = redisha("render --no-validate --from -", given, installed);

        if (refusal == null) {
            assertThat(helm).isNull();
            assertThat(render.exitCode()).as(render.errors()).isZero();
        } else {
            assertThat(helm).hasMessageContaining(refusal);
            assertThat(render.exitCode()).isEqualTo(2);
            assertThat(render.errors()).contains(refusal);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {auth: false}       | 60   | two | true
                    {auth: false}       | 1000 | one | true
                    {auth: false}       | 1000 | two | false
                    {existingSecret: p} | 60   | two | false
                    """)
    void helm_exposes_no_release_whose_overlap_may_still_run(
            String earlier, int quietSeconds, String currentRevision, boolean isRefused) throws IOException {
        String name = "StatefulSet/cache-redis-ha-server";
        List<Object> installed =
                new ArrayList<>(installed(given("{existingSecret: p}").render("cache", "prod")));
        ObjectNode set = JSON.valueToTree(installed.remove(0));
        set.putObject("status").put("currentRevision", currentRevision).put("updateRevision", "two");
        set.withObject("/metadata")
                .put("generation", 2)
                .putArray("managedFields")
                .addObject()
                .put(
                        "time",
                        Instant.ofEpochSecond(Instant.now().getEpochSecond() - quietSeconds)
                                .toString());
        ObjectNode revision =
                JSON.createObjectNode().put("apiVersion", "apps/v1").put("kind", "ControllerRevision");
        revision.putObject("metadata").put("name", "one").put("namespace", "prod");
        revision.withObject("/metadata").putArray("ownerReferences").addObject().put("name", "cache-redis-ha-server");
        revision.set(
                "data", JSON.valueToTree(given(earlier).render("cache", "prod").get(name)));
        installed.addAll(List.of(set, revision));
        chart.finds(installed);
        Given exposed = given("{existingSecret: p, PUBLIC}");

        Throwable helm = catchThrowable(() -> chart.template("cache", exposed));

        if (isRefused) {
            assertThat(helm).hasMessageContaining("may still let clients in without its new password");
        } else {
            assertThat(helm).isNull();
        }
    }

    @Test
    void render_cannot_see_an_overlap_and_says_so() throws IOException {
        List<Object> installed = installed(given("{existingSecret: p}").render("cache", "prod"));

        assertThat(redisha("render --from -", given("{existingSecret: p, PUBLIC}"), installed)
                        .errors())
                .contains("only when 'redisha status' names no open port");
    }

    @Test
    void an_open_release_of_another_chart_stays_open() throws IOException {
        Map<String, Object> before = given("{auth: false}").render("cache", "prod");
        JsonNode set = JSON.valueToTree(before.get("StatefulSet/cache-redis-ha-server"));
        set.withObject("/metadata/labels").put("heritage", "Helm");
        Given given = given("{}");
        chart.finds(List.of(set));

        String helm = chart.template("cache", given).toString();
        CommandRun render = redisha("render --from -", given, List.of(set));

        assertThat(helm).contains("KEPT: auth is false").doesNotContain("requirepass replace-default-auth");
        assertThat(render.errors()).contains("keeping auth=false");
        assertThat(render.output()).contains("kind: StatefulSet").doesNotContain("requirepass replace-default-auth");
    }

    @Test
    void half_a_protection_of_another_chart_stays_a_warning() throws IOException {
        Map<String, Object> before = given("{auth: false}").render("cache", "prod");
        JsonNode set = JSON.valueToTree(before.get("StatefulSet/cache-redis-ha-server"));
        set.withObject("/metadata/labels").put("heritage", "Helm");
        Given given = given("{networkPolicy: {enabled: true}}");
        chart.finds(List.of(set));

        CommandRun render = redisha("render --from -", given, List.of(set));

        assertThat(chart.template("cache", given).toString()).contains("[open-proxy]");
        assertThat(render.exitCode()).as(render.errors()).isZero();
        assertThat(render.errors()).contains("[open-proxy]");
    }

    private static List<Object> installed(Map<String, Object> objects) {
        return List.of(
                objects.get("StatefulSet/cache-redis-ha-server"),
                objects.get("ConfigMap/cache-redis-ha-configmap"),
                objects.get("Service/cache-redis-ha-haproxy"));
    }

    private static Given given(String values) throws IOException {
        String text = values.replace("LIMIT", LIMIT)
                .replace("PUBLIC", PUBLIC)
                .replace("OPEN", "auth: false")
                .replace("EVICTS", "maxmemory-policy: volatile-lru");
        Path file = Files.writeString(folder.resolve("values.yaml"), text);
        return new Given(List.of(), List.of(file.toString()), "", List.of());
    }
}
