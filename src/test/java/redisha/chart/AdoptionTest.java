package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;
import redisha.support.ParsedManifests;
import tools.jackson.databind.JsonNode;

/** What {@code helm upgrade} and {@code render --from} keep of a release of DandyDeveloper's chart, and when they leave it alone. */
@Tag("slow")
@Tag("gate")
class AdoptionTest extends Upgrades {
    private static final String INSTALLED =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: cache-redis-ha-server
              namespace: prod
              labels: {heritage: Helm, chart: redis-ha-4.53.0}
            spec:
              replicas: 3
              serviceName: cache-redis-ha
              selector: {matchLabels: {release: cache, app: redis-ha}}
              template:
                spec:
                  containers:
                    - {name: redis, image: "mirror:5000/redis:8.8.0-alpine", volumeMounts: [{name: data, mountPath: /data}]}
                    - {name: sentinel}
              volumeClaimTemplates:
                - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cache-redis-ha-haproxy, namespace: prod}
            spec:
              selector: {matchLabels: {release: cache, app: redis-ha-haproxy, component: haproxy}}
              template: {spec: {containers: [{name: haproxy, image: "haproxy:3.3.10-alpine"}]}}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: cache-redis-ha-announce-0, namespace: prod}
            spec: {clusterIP: 10.0.0.1, selector: {statefulset.kubernetes.io/pod-name: cache-redis-ha-server-0}}
            """;

    @ParameterizedTest(name = "{1} with {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    8.8.0-alpine  | 8.12.2-alpine           | ''                                  | redis:8.12.2-alpine"
    8.8.0-alpine  | 8.8.10@sha256:0a        | ''                                  | redis:8.8.10@sha256:0a"
    8.8.0-alpine  | 8                       | ''                                  | redis:8"
    8.8.0-alpine  | 8.8.1-alpine            | image: {pullPolicy: Always}         | DEFAULT
    8.8.0-alpine  | 7-alpine                | ''                                  | DEFAULT
    redis:8.8.0   | valkey:9.0.9            | image: {repository: valkey, tag: 9.1.0} | valkey:9.1.0"
    8.8.0-alpine  | 8.8.90                  | image: {tag: 8.8.7}                 | redis:8.8.7"
    3.3.10-alpine | 3.99.0-alpine           | ''                                  | haproxy:3.99.0-alpine"
    3.3.10-alpine | 3.99.0-alpine           | haproxy: {enabled: true, image: {tag: 3.4.0}} | haproxy:3.4.0"
    name: data    | name: store             | ''                                  | "metadata":{"name":"store"}
    name: data    | name: store             | dataVolumeOverride: store           | "metadata":{"name":"store"}
    -server       | -member                 | statefulSetSuffix: member           | "cache-redis-ha-member-0"
    -server       | -server                 | 'statefulSetSuffix: null'           | "cache-redis-ha-server-0"
    10.0.0.1      | None                    | ''                                  | HEADLESS=true
    4.53.0        | 4.99.0                  | ignoreChecks: {adoption/unchecked-chart: tried} | DEFAULT
    4.53.0        | 4.9.0                   | ''                                  | DEFAULT
    """)
    void both_ways_render_the_same_and_lower_nothing(String usual, String installed, String values, String expected)
            throws IOException {
        List<Map<String, Object>> objects = install(usual, installed);
        Given given = values(values);

        CommandRun render = redisha("render --no-validate --from -", given, objects);

        assertThat(render.exitCode()).as(render.errors()).isZero();
        JsonNode byHelm = JSON.valueToTree(chart.template("cache", given));
        JsonNode byRender =
                JSON.valueToTree(ParsedManifests.parse(render.output()).objects());
        assertThat(byHelm.findValuesAsString("image")).hasSameElementsAs(byRender.findValuesAsString("image"));
        if (expected.equals("DEFAULT")) {
            assertThat(render.errors()).doesNotContain("image.tag");
        } else {
            assertThat(List.of(byHelm, byRender)).allMatch(all -> all.toString().contains(expected));
        }
    }

    @ParameterizedTest(name = "{1} with {2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
    redis-ha-4.53.0 | redis-ha-4.53.1   | ''                                  | {adoption/unchecked-chart: REASON}
    redis-ha-4.53.0 | cache-2-5.0.0_b.1 | redis: {forceUpdate: true}          | is of version 5.0.0
    -server         | -member           | ''                                  | statefulSetSuffix
    name: data      | name: store       | dataVolumeOverride: other           | has "store"
    10.0.0.1        | None              | announceServices: {headless: false} | Write true
    8.8.0-alpine    | 8.12.2            | image: {repository: mirror/lib-redis} | has the image tag 8.12.2
    clusterIP: 10.0.0.1 | ipFamilies: [IPv6] | ipFamilies: [IPv4]             | Begin with IPv6
    None            | None              | announceServices: {headless: true}  | Write false
    """)
    void both_ways_refuse(String usual, String installed, String values, String message) throws IOException {
        List<Map<String, Object>> objects = install(usual, installed);
        Given given = values(values);

        CommandRun render = redisha("render --from -", given, objects);

        assertThat(render.exitCode()).isEqualTo(2);
        assertThat(render.errors()).contains(message);
        assertThatThrownBy(() -> chart.template("cache", given)).hasMessageContaining(message);
    }

    @Test
    void a_kept_value_hides_no_warning_about_the_others() throws IOException {
        CommandRun render = redisha("render --from -", values("keyOfTomorrow: {enabled: true}"), install("", ""));

        assertThat(render.errors()).contains("keyOfTomorrow: unknown key");
    }

    private static List<Map<String, Object>> install(String usual, String installed) {
        List<Map<String, Object>> objects =
                ParsedManifests.parse(INSTALLED.replace(usual, installed)).objects();
        chart.finds(objects);
        return objects;
    }

    private static Given values(String entries) throws IOException {
        String proxy = entries.startsWith("haproxy") ? "" : "haproxy: {enabled: true}, ";
        String text = "{profile: redis-ha, replicas: 3, " + proxy + entries + "}";
        return Given.file(
                "recommended",
                Files.writeString(folder.resolve("values.yaml"), text).toString());
    }
}
