package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.cluster.MockCluster;
import redisha.support.Cases;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** One key decides for the whole release, the user's other keys win over it, and Helm does the same as redisha. */
class ShortKeysTest {
    private static final Given PRODUCTION = Given.file("recommended", "examples/production/values.yaml");
    private static final String TLS = "tls: {enabled: true, secretName: tls}";

    /** Each line is a values file of its own. */
    private static final List<String> DECISIONS = List.of(
            TLS,
            "passwordSecret: '{{ .Release.Name }}-password'",
            "networkPolicy: {clients: [{namespace: shop, podLabels: {app: web, tier: 1}}, {}]}",
            "prometheusOperator: {enabled: 'true', labels: {release: watch}}",
            "redis: {containerMemory: 1.5Gi}");

    private static final List<String> FURTHER_VALUES = List.of(
            "profile: home-lab",
            "profile: redis-ha",
            "profile: single",
            "tls: {enabled: 'false', secretName: null}",
            "haproxy: {enabled: false}",
            "haproxy: {readOnly: {enabled: true}}",
            "haproxy: {resources: null, tests: {resources: null}}",
            "haproxy: {metrics: {serviceMonitor: {enabled: false}}}",
            "exporter: {serviceMonitor: {labels: {team: data, release: other}}}",
            "prometheusRule: {alerts: false, additionalLabels: null}",
            "authKey: other",
            "sentinel: {auth: false}",
            "sentinel: {resources: {limits: {memory: 1Gi, cpu: 1}}}",
            "redis: {resources: {requests: {cpu: 1}}}",
            "redis: {maxmemoryPercent: null, config: {maxmemory: 100mb}}",
            "init: {resources: {}}",
            "networkPolicy: {monitoring: false}",
            "standby: {enabled: true, host: other.example.com}");

    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() {
        chart = Installation.of(folder, Given.profile("recommended"));
    }

    private static Given given(List<String> files) throws IOException {
        List<String> paths = new ArrayList<>();
        for (String text : files) {
            paths.add(Files.writeString(Files.createTempFile(folder, "values", ".yaml"), text)
                    .toString());
        }
        return new Given(List.of(), paths, "", List.of());
    }

    private static JsonNode rendered(String... files) throws IOException {
        Given given = given(List.of(files));
        Map<String, Object> objects = given.render("cache", "prod");
        Installation.assertSame(chart.template("cache", given), objects);
        return new ObjectMapper().valueToTree(objects);
    }

    private static String config(JsonNode objects, String file) {
        return objects.path("ConfigMap/cache-redis-ha-configmap")
                .path("data")
                .path(file)
                .asString();
    }

    @Test
    void the_example_for_production_is_what_its_long_form_gives_but_for_the_second_secret() {
        Map<String, Object> fromShort = PRODUCTION.render("cache", "prod");
        Map<String, Object> fromLong = Given.file("recommended", "src/test/resources/settings/production-in-full.yaml")
                .render("cache", "prod");

        assertThat(fromShort.keySet()).isEqualTo(fromLong.keySet());
        assertThat(fromShort.keySet().stream()
                        .filter(name -> !fromShort.get(name).equals(fromLong.get(name))))
                .containsExactly("ConfigMap/cache-redis-ha-configmap", "Deployment/cache-redis-ha-haproxy");
    }

    @Test
    void with_tls_no_port_for_data_takes_plain_text_and_one_secret_serves_all() throws IOException {
        JsonNode objects = rendered(TLS, "haproxy: {readOnly: {enabled: true}}");

        assertThat(config(objects, "redis.conf")).contains("\nport 0\n", "\ntls-replication yes\n");
        assertThat(config(objects, "sentinel.conf")).contains("port 0\n", "\ntls-replication yes\n");
        assertThat(config(objects, "haproxy.cfg").lines().filter(line -> line.matches(" *bind .*:63.*")))
                .hasSize(2)
                .allMatch(line -> line.contains(" ssl crt "));
        assertThat(objects.findValuesAsString("secretName")).containsOnly("tls");
    }

    @Test
    void a_written_key_wins_even_if_it_has_its_default() throws IOException {
        JsonNode objects = rendered(
                TLS,
                "tls: {certFile: redis.crt}",
                "haproxy: {readOnly: {enabled: true, tls: false}, tls: {secretName: front, keyName: both.pem}}");

        assertThat(config(objects, "redis.conf")).contains("tls-cert-file /tls-certs/redis.crt");
        assertThat(config(objects, "haproxy.cfg")).contains(":6379 ssl crt /tmp/both.pem", ":6380 v4v6");
    }

    @Test
    void with_an_issuer_the_certificate_needs_no_combined_file() throws IOException {
        JsonNode objects = rendered("tls: {enabled: true, issuerRef: {name: ca}}");

        assertThat(objects.path("Certificate/cache-redis-ha").toString())
                .contains("cache-redis-ha-haproxy.prod.svc")
                .doesNotContain("CombinedPEM");
        assertThat(objects.findValuesAsString("secretName")).containsOnly("cache-redis-ha-tls");
    }

    @Test
    void clients_reach_the_members_only_if_there_is_no_haproxy() throws IOException {
        String clients = "networkPolicy: {clients: [{namespace: shop}]}";
        String ofMembers = "NetworkPolicy/cache-redis-ha-network-policy";
        JsonNode objects = rendered(clients);

        assertThat(objects.path("NetworkPolicy/cache-redis-ha-haproxy-network-policy")
                        .toString())
                .contains("shop");
        assertThat(objects.get(ofMembers).toString()).doesNotContain("shop");
        assertThat(rendered(clients, "haproxy: {enabled: false}").get(ofMembers).toString())
                .contains("shop");
    }

    @Test
    void with_the_memory_of_redis_every_container_has_requests_and_a_memory_limit() {
        JsonNode objects = new ObjectMapper()
                .valueToTree(PRODUCTION
                        .with("sysctlImage.enabled", true)
                        .with("restore.s3", Map.of("source", "s3://bucket/dump.rdb", "existingSecret", "s3"))
                        .render("cache", "prod"));

        assertThat(objects.findParents("image")).hasSizeGreaterThan(11).allSatisfy(container -> {
            assertThat(container.at("/resources/requests").propertyNames()).contains("cpu", "memory");
            assertThat(container.at("/resources/limits/memory").asString()).isNotEmpty();
        });
    }

    @Test
    void a_chart_that_has_short_keys_as_defaults_follows_a_change_of_them(@TempDir Path own) {
        Map<String, Object> changes = Map.of("passwordSecret", "other", "redis.containerMemory", "2Gi");

        Installation.assertSame(
                Installation.of(own, PRODUCTION).template("cache", "prod", changes),
                PRODUCTION
                        .with("passwordSecret", "other")
                        .with("redis.containerMemory", "2Gi")
                        .render("cache", "prod"));
    }

    @Test
    void an_upgrade_refuses_the_defaults_of_an_earlier_chart_only_where_they_hide_something(@TempDir Path own)
            throws IOException {
        String reused =
                """
                sentinel: {port: 26379, authKey: sentinel-password}
                tls: {keyFile: redis.key}
                haproxy: {metrics: {serviceMonitor: {disableAPICheck: false}}}
                """;
        try (MockCluster cluster = new MockCluster(own)) {
            Installation upgrade =
                    Installation.of(own, Given.profile("recommended")).upgradingIn(cluster);
            upgrade.finds(List.of());

            assertThatThrownBy(() -> upgrade.template("cache", given(List.of(reused, "passwordSecret: password"))))
                    .hasMessageContainingAll("passwordSecret", "sentinel.authKey", "--reset-then-reuse-values");
            assertThat(upgrade.template("cache", given(List.of(reused, "networkPolicy: {clients: [{}]}"))))
                    .containsKey("NetworkPolicy/cache-redis-ha-haproxy-network-policy");
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Cases.of("trees", 4, 60));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("cases")
    void helm_agrees_for_any_mix_of_short_keys_and_other_values(int seed) throws IOException {
        Random random = new Random(seed * 7919L);
        List<String> files = new ArrayList<>(List.of("ignoreChecks: {no-effect: mixed, alerts: mixed}"));
        DECISIONS.stream().filter(any -> random.nextInt(4) > 0).forEach(files::add);
        FURTHER_VALUES.stream().filter(any -> random.nextInt(5) == 0).forEach(files::add);
        if (files.contains("profile: single")) {
            files.removeIf(file -> file.startsWith("standby"));
        }

        chart.assertRenders(given(files), "cache");
    }
}
