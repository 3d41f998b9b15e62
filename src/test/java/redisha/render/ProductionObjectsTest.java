package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.support.CommandRun;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** What the objects of the short keys need in clusters that differ from the one of the tests. */
class ProductionObjectsTest {
    private static final String VALUES =
            """
            tls: {enabled: true, secretName: certs}
            networkPolicy: {clients: [{namespace: web}]}
            prometheusOperator: {enabled: true}
            prometheusRule: {rules: [{alert: Mine, expr: "(up == 0"}]}
            backup: {enabled: true, existingClaim: dumps}
            """;

    private static final String RENDERED =
            CommandRun.of(VALUES, "render", "cache", "-n", "shop", "-f", "-").output();

    private static List<Manifest> objects(String text) {
        return YamlReader.read("rendered", text).stream()
                .map(tree -> new Manifest("rendered", (Tree.Mapping) tree))
                .toList();
    }

    @Test
    void every_object_has_its_namespace() {
        assertThat(objects(RENDERED)).extracting(Manifest::namespace).containsOnly("shop");
    }

    @Test
    void a_rule_of_the_user_shares_no_object_with_the_alerts() {
        assertThat(objects(RENDERED))
                .filteredOn(object -> object.kind().equals("PrometheusRule"))
                .extracting(object ->
                        object.name() + " " + object.tree().plain().toString().contains("Mine"))
                .containsExactlyInAnyOrder("cache-redis-ha false", "cache-redis-ha-rules true");
    }

    @Test
    void each_policy_admits_dns_at_every_address() {
        assertThat(objects(RENDERED))
                .filteredOn(object -> object.kind().equals("NetworkPolicy"))
                .hasSize(4)
                .allSatisfy(policy -> assertThat(policy.at("spec", "egress").items())
                        .filteredOn(rule -> !rule.at("to").exists())
                        .flatExtracting(rule -> rule.at("ports").items())
                        .extracting(ProductionObjectsTest::inWords)
                        .contains("UDP 53", "TCP 53"));
    }

    private static String inWords(Field port) {
        return port.at("protocol").written() + " " + port.at("port").written();
    }

    @Test
    void a_secret_beside_the_manifests_needs_the_files_that_redis_reads() {
        String secret = "---\n{apiVersion: v1, kind: Secret, metadata: {name: certs, namespace: shop},"
                + " stringData: {tls.crt: a, tls.key: b%s}}";

        assertThat(CommandRun.of(RENDERED + secret.formatted(""), "validate", "-")
                        .output())
                .contains("has no key 'ca.crt'");
        assertThat(CommandRun.of(RENDERED + secret.formatted(", ca.crt: c"), "validate", "-")
                        .output())
                .doesNotContain("api/missing-data-key");
    }
}
