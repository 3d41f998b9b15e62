package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Where the chart takes a password from when the values have none. {@code PasswordLifeClusterTest} has every step in a real cluster. */
class GeneratedPasswordTest extends Upgrades {
    private static final String NAME = "cache-redis-ha";
    private static final String MEMBERS = "StatefulSet/" + NAME + "-server";
    private static final String POLICY = "/metadata/annotations/helm.sh~1resource-policy";
    private static final Map<String, Object> GENERATED = Map.of("auth", true, "sentinel.auth", true);

    @Test
    void without_a_cluster_the_pods_wait_for_a_secret_and_the_output_says_how_to_create_it() {
        Map<String, Object> objects = new Installation(folder.resolve("redis-ha")).template("cache", "prod", Map.of());

        assertThat(objects).doesNotContainKey("Secret/" + NAME);
        assertThat(objects.get(MEMBERS)).asString().contains("kubectl create secret generic " + NAME + " -n prod");
    }

    /** Helm could not take it over. But one that replaces the chart's own stays in the chart, or Helm would delete it. */
    @Test
    void a_secret_that_the_user_has_created_is_used_and_left_alone() {
        ObjectNode secret = JSON.valueToTree(secret(NAME, "auth", "in use", Map.of()));
        secret.withObject("/metadata").remove("annotations");

        JsonNode first = render(Map.of(), secret);
        JsonNode upgraded = render(Map.of(), secret, first.get(MEMBERS));
        JsonNode replaced = render(Map.of(), secret, render(Map.of()).get(MEMBERS));

        assertThat(List.of(first, upgraded)).noneMatch(objects -> objects.has("Secret/" + NAME));
        assertThat(text(replaced.get("Secret/" + NAME), "auth")).isEqualTo("in use");
    }

    @Test
    void an_install_generates_two_passwords_that_only_their_secrets_have_and_an_upgrade_changes_nothing() {
        JsonNode first = render(GENERATED);
        JsonNode redis = first.get("Secret/" + NAME);
        JsonNode sentinel = first.get("Secret/" + NAME + "-sentinel");
        String password = text(redis, "auth");

        assertThat(password).matches("[A-Za-z0-9]{32}").isNotEqualTo(text(sentinel, "sentinel-password"));
        assertThat(text(redis, "uri")).isEqualTo("redis://default:" + password + "@" + NAME + "-haproxy:6379");
        assertThat(redis.at(POLICY).asString()).isEqualTo("keep");
        assertThat(sentinel.at(POLICY).asString()).isEqualTo("keep");
        assertThat(redis.at("/metadata/annotations").toString())
                .contains("driftDetection\":\"disabled", "sync-options\":\"Prune=false");
        assertThat(first.toString()).doesNotContain(password, text(sentinel, "sentinel-password"));
        assertThat(first.at("/Notes~1all/text").asString()).doesNotContain("stays open", "WARNING");
        JsonNode upgraded = render(GENERATED, first.get(MEMBERS), redis, sentinel);
        for (JsonNode later : List.of(upgraded, render(GENERATED, redis, sentinel))) {
            assertThat(later.get("Secret/" + NAME)).isEqualTo(redis);
            assertThat(later.get("Secret/" + NAME + "-sentinel")).isEqualTo(sentinel);
            assertThat(later.get(MEMBERS)).isEqualTo(first.get(MEMBERS));
        }
    }

    @Test
    void the_password_of_the_running_pods_counts_and_not_that_of_a_secret_left_from_before() {
        JsonNode before = render(Map.of("auth", true, "existingSecret", "own", "authKey", "key"));

        JsonNode after = render(
                Map.of("auth", true),
                before.get(MEMBERS),
                secret("own", "key", "in use", Map.of()),
                secret(NAME, "auth", "outdated", Map.of()));

        assertThat(text(after.get("Secret/" + NAME), "auth")).isEqualTo("in use");
        assertThat(after.at("/Notes~1all/text").asString()).contains("copied from Secret own to Secret " + NAME);
    }

    @Test
    void a_running_release_whose_secret_is_gone_gets_no_new_password() {
        JsonNode before = render(Map.of("auth", true, "redisPassword", "written"));

        assertThat(before.get("Secret/" + NAME).at(POLICY).isMissingNode()).isTrue();
        assertThatThrownBy(() -> render(Map.of("auth", true), before.get(MEMBERS)))
                .hasMessageContainingAll(
                        "Secret " + NAME + ", and that is gone",
                        "cat /run/redisha/passwords/redis",
                        "kubectl create secret generic " + NAME + " -n prod --from-file=auth=/dev/stdin",
                        "app.kubernetes.io/managed-by=Helm",
                        "meta.helm.sh/release-name=cache meta.helm.sh/release-namespace=prod helm.sh/resource-policy=keep");
    }

    @Test
    void a_running_release_without_a_password_gets_one_and_a_warning_that_its_ports_stay_open() {
        JsonNode after = render(GENERATED, render(Map.of("auth", false)).get(MEMBERS));

        assertThat(text(after.get("Secret/" + NAME), "auth")).hasSize(32);
        assertThat(after.at("/Notes~1all/text").asString())
                .contains("gives Redis a password. Its port stays open", "gives Sentinel a password");
    }

    /** Where it is not refused, the Secret may be that of a parent chart, which goes on making it. */
    @ParameterizedTest
    @CsvSource({
        "heritage,               redisha,  true,  true",
        "app.kubernetes.io/name, redis-ha, false, true",
        "app.kubernetes.io/name, redis-ha, true,  false",
        "app.kubernetes.io/name, shop,     false, false"
    })
    void existing_secret_may_not_name_one_that_the_upgrade_deletes(
            String label, String text, boolean isInstalled, boolean isRefused) {
        Map<String, Object> values = Map.of("auth", true, "existingSecret", NAME);
        List<Object> objects = new ArrayList<>(List.of(secret(NAME, "auth", "in use", Map.of(label, text))));
        if (isInstalled) {
            objects.add(render(values).get(MEMBERS));
        }

        Throwable refusal = catchThrowable(() -> render(values, objects.toArray()));

        if (isRefused) {
            assertThat(refusal)
                    .hasMessageContaining("kubectl annotate secret " + NAME + " -n prod helm.sh/resource-policy=keep")
                    .hasMessageNotContaining("parent chart");
        } else {
            assertThat(refusal).isNull();
        }
    }

    @Test
    void a_subchart_says_that_its_parent_may_make_the_secret() throws IOException {
        Path shop = folder.resolve("shop");
        Installation.of(shop.resolve("charts"), Given.profile("recommended"));
        Files.writeString(shop.resolve("Chart.yaml"), "{apiVersion: v2, name: shop, version: 1.0.0}");
        Files.writeString(Files.createDirectory(shop.resolve("templates")).resolve("NOTES.txt"), "");
        Installation parent = new Installation(shop).upgradingIn(cluster);
        parent.finds(List.of(secret(NAME, "auth", "in use", Map.of("heritage", "redisha"))));

        assertThatThrownBy(() -> parent.template(
                        "cache", "prod", Map.of("redis-ha.auth", true, "redis-ha.existingSecret", NAME)))
                .hasMessageContaining("would delete it, unless your parent chart makes it.");
    }

    @Test
    void the_secret_of_another_chart_is_taken_only_with_its_key() {
        Object secret = secret(NAME, "redis-password", "in use", Map.of());

        assertThatThrownBy(() -> render(GENERATED, secret))
                .hasMessageContainingAll("would lose its keys (redis-password)", "nameOverride", "set authKey");
        JsonNode after = render(Map.of("auth", true, "authKey", "redis-password"), secret);
        assertThat(text(after.get("Secret/" + NAME), "redis-password")).isEqualTo("in use");
    }

    @Test
    void a_service_that_cannot_become_headless_is_refused_and_another_name_passes() {
        Object service = Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Service",
                "metadata",
                Map.of("name", NAME),
                "spec",
                Map.of("clusterIP", "10.0.0.1"));

        assertThatThrownBy(() -> render(Map.of(), service))
                .hasMessageContainingAll("Service " + NAME + " exists", "nameOverride: redisha");
        assertThat(render(Map.of("nameOverride", "redisha"), service).has("Service/cache-redisha"))
                .isTrue();
    }

    private static JsonNode render(Map<String, Object> values, Object... installed) {
        chart.finds(List.of(installed));
        return JSON.valueToTree(chart.template("cache", "prod", values));
    }

    /** It belongs to the release. */
    private static Object secret(String name, String key, String password, Map<String, String> labels) {
        Map<String, String> owner = Map.of("meta.helm.sh/release-name", "cache");
        return Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Secret",
                "metadata",
                Map.of("name", name, "labels", labels, "annotations", owner),
                "data",
                Map.of(key, Base64.getEncoder().encodeToString(password.getBytes(UTF_8))));
    }

    private static String text(JsonNode secret, String key) {
        return new String(Base64.getDecoder().decode(secret.at("/data/" + key).asString()), UTF_8);
    }
}
