package redisha.render;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.manifest.Field;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.support.CommandRun;

/** What a release needs where a tool applies each commit without asking. */
class TemplatesAndLabelsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    StatefulSet | true  | sentinel: {auth: true}, tls: {enabled: true, secretName: a}, liveSettings: true
                    StatefulSet | false | redis: {config: {tls-key-file-pass: hidden}}
                    StatefulSet | false | redis: {config: {user: "app on >hidden +@all"}}
                    StatefulSet | false | auth: false, redis: {config: {requirepass: hidden}}, ignoreChecks: {other-password: a}
                    StatefulSet | false | auth: false, sentinel: {config: {auth-pass: hidden}}, ignoreChecks: {other-password: a}
                    Deployment  | true  | haproxy: {extraConfig: "# a comment"}
                    Deployment  | false | haproxy: {extraConfig: "userlist all\\n  user a insecure-password hidden"}
                    """)
    void a_template_carries_its_configuration_unless_that_may_have_a_password(
            String kind, boolean carries, String values) {
        Field template = render(values).ofKind(kind).findFirst().orElseThrow().at("spec", "template");

        assertThat(template.plain().toString().contains("TEMPLATE_FILES")).isEqualTo(carries);
    }

    @Test
    void a_renamed_release_has_other_labels_and_the_service_of_the_old_members_selects_none_of_its_pods() {
        Manifests old = render("fullnameOverride: old");
        Manifests renamed = render("fullnameOverride: new");
        Selector members =
                Selector.ofLabels(old.find("Service", "", "old").orElseThrow().at("spec", "selector"));

        assertThat(renamed.ofKind("StatefulSet", "Deployment")).hasSize(2).allSatisfy(workload -> {
            Map<String, String> labels =
                    workload.at("spec", "template", "metadata", "labels").texts();
            assertThat(labels).containsEntry("redisha.dev/stateful-set", "new-server");
            assertThat(members.matches(labels)).isFalse();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"argo-cd", "[redis-ha, argo-cd]", "[argo-cd, redis-ha]"})
    void the_redis_of_argo_cd_is_a_cache_with_a_password_and_a_proxy(String profiles) {
        Manifests objects = render("profile: " + profiles + ", redis: {containerMemory: 512Mi}");

        assertThat(objects.find("Service", "", "cache-redis-ha-haproxy")).isPresent();
        assertThat(objects.find("ConfigMap", "", "cache-redis-ha-configmap")
                        .orElseThrow()
                        .at("data", "redis.conf")
                        .textOrEmpty())
                .contains("maxmemory-policy volatile-lru", "requirepass");
    }

    @Test
    void an_autoscaler_of_the_release_owns_the_number_of_proxies_unless_the_release_is_stopped() {
        String autoscaler =
                "extraObjects: [{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: a}, spec:"
                        + " {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: cache-redis-ha-haproxy}, minReplicas: 4, maxReplicas: 6}}]";

        assertThat(replicasOfProxies(autoscaler)).isNull();
        assertThat(replicasOfProxies(autoscaler + ", replicas: 0")).hasToString("0");
        assertThat(CommandRun.of("{" + autoscaler + "}", "capacity", "cache", "-f", "-", "--nodes", 3)
                        .output())
                .contains("does not fit");
    }

    private static Object replicasOfProxies(String values) {
        return render(values)
                .ofKind("Deployment")
                .findFirst()
                .orElseThrow()
                .at("spec", "replicas")
                .plain();
    }

    private static Manifests render(String values) {
        CommandRun run = CommandRun.of("{" + values + "}", "render", "cache", "-f", "-", "--no-validate");
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return new Manifests(
                ManifestReader.read("rendered", run.output().getBytes(UTF_8)).manifests());
    }
}
