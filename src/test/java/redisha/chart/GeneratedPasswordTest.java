package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the chart takes a password from when the values have none. {@code ParentChartClusterTest} has the same with a real cluster. */
class GeneratedPasswordTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NAME = "cache-redis-ha";
    private static final String POLICY = "/metadata/annotations/helm.sh~1resource-policy";
    private static final Map<String, Object> GENERATED = Map.of("auth", true, "sentinel.auth", true);
    private static final Map<String, Object> EMPTY_LIST = Map.of("", Map.of("items", new Object[0]));

    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() throws IOException {
        chart = Installation.of(folder, Given.profile("recommended"))
                .upgrading()
                .withNotes();
    }

    @Test
    void without_a_cluster_the_values_are_refused() {
        assertThatThrownBy(() -> render(GENERATED, Map.of()))
                .hasMessageContainingAll("[no-password]", "--dry-run=server", "Argo CD", "sentinel.existingSecret");
    }

    @Test
    void an_install_generates_two_passwords_that_only_their_secrets_have_and_an_upgrade_changes_nothing()
            throws IOException {
        JsonNode first = render(GENERATED, Map.of("Secret", EMPTY_LIST));
        JsonNode redis = first.get("Secret/" + NAME);
        JsonNode sentinel = first.get("Secret/" + NAME + "-sentinel");
        String password = text(redis, "auth");

        assertThat(password).matches("[A-Za-z0-9]{32}").isNotEqualTo(text(sentinel, "sentinel-password"));
        assertThat(text(redis, "uri")).isEqualTo("redis://default:" + password + "@" + NAME + "-haproxy:6379");
        assertThat(redis.at(POLICY).asText()).isEqualTo("keep");
        assertThat(sentinel.at(POLICY).asText()).isEqualTo("keep");
        assertThat(first.toString()).doesNotContain(password, text(sentinel, "sentinel-password"));
        assertThat(first.at("/Notes~1all/text").asText()).doesNotContain("stays open", "WARNING");
        Map<String, Object> secrets = Map.of(NAME, redis, NAME + "-sentinel", sentinel);
        assertThat(render(GENERATED, installed(first, secrets))).isEqualTo(first);
        assertThat(render(GENERATED, Map.of("Secret", secrets))).isEqualTo(first);
    }

    @Test
    void the_password_of_the_running_pods_counts_and_not_that_of_a_secret_left_from_before() throws IOException {
        JsonNode before = render(Map.of("auth", true, "existingSecret", "own", "authKey", "key"), Map.of());
        Map<String, Object> secrets = Map.of("own", secret("key", "in use"), NAME, secret("auth", "outdated"));

        JsonNode after = render(Map.of("auth", true), installed(before, secrets));

        assertThat(text(after.get("Secret/" + NAME), "auth")).isEqualTo("in use");
        assertThat(after.at("/Notes~1all/text").asText()).contains("copied from Secret own to Secret " + NAME);
    }

    @Test
    void a_running_release_whose_secret_is_gone_gets_no_new_password() throws IOException {
        JsonNode before = render(Map.of("auth", true, "redisPassword", "written"), Map.of());

        assertThat(before.get("Secret/" + NAME).at(POLICY).isMissingNode()).isTrue();
        assertThatThrownBy(() -> render(Map.of("auth", true), installed(before, EMPTY_LIST)))
                .hasMessageContainingAll(
                        "Secret " + NAME + ", and that is gone",
                        "cat /run/redisha/passwords/redis",
                        "kubectl create secret generic " + NAME + " -n prod --from-file=auth=/dev/stdin");
    }

    @Test
    void a_running_release_without_a_password_gets_one_and_a_warning_that_its_ports_stay_open() throws IOException {
        Map<String, Object> cluster = new HashMap<>(installed(render(Map.of(), Map.of()), Map.of()));
        cluster.put("ConfigMap", Map.of("kube-root-ca.crt", Map.of("kind", "ConfigMap")));

        JsonNode after = render(GENERATED, cluster);

        assertThat(text(after.get("Secret/" + NAME), "auth")).hasSize(32);
        assertThat(after.at("/Notes~1all/text").asText())
                .contains("gives Redis a password. Its port stays open", "gives Sentinel a password");
    }

    private static JsonNode render(Map<String, Object> values, Map<String, Object> cluster) throws IOException {
        chart.finds(cluster);
        return JSON.valueToTree(chart.template("cache", "prod", values));
    }

    private static Map<String, Object> installed(JsonNode release, Map<String, Object> secrets) {
        JsonNode members = release.get("StatefulSet/" + NAME + "-server");
        return Map.of("StatefulSet", Map.of(NAME + "-server", members), "Secret", secrets);
    }

    private static Object secret(String key, String password) {
        return Map.of("data", Map.of(key, Base64.getEncoder().encodeToString(password.getBytes(UTF_8))));
    }

    private static String text(JsonNode secret, String key) {
        return new String(Base64.getDecoder().decode(secret.at("/data/" + key).asText()), UTF_8);
    }
}
