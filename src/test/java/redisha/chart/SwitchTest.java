package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.cluster.MockCluster;
import redisha.command.Main;
import redisha.finding.UserError;
import redisha.values.Profile;
import redisha.values.ValuesSchema;
import redisha.values.ValuesText;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;

/** A release changes to this chart with its own values: the upgrade keeps what must stay, and a value chooses profiles. */
@Tag("slow")
@Tag("gate")
class SwitchTest {
    private static final String TLS = "auth: false, redis: {port: 0, tlsPort: 6385, tlsReplication: true},"
            + " sentinel: {tlsPort: 26385, tlsReplication: true}, tls: {secretName: certs}";

    @TempDir
    private static Path folder;

    @AutoClose
    private static MockCluster cluster;

    private static Installation fresh;
    private static Installation upgrade;

    @BeforeAll
    static void make() throws IOException {
        cluster = new MockCluster(folder);
        fresh = Installation.of(folder.resolve("fresh"), Given.profile("recommended"));
        upgrade = Installation.of(folder.resolve("upgrade"), Given.profile("recommended"))
                .upgradingIn(cluster);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    podManagementPolicy: OrderedReady                     | podManagementPolicy is "OrderedReady"
                    sentinel: {namespacedIds: false}                      | sentinel.namespacedIds is false
                    haproxy: {componentInSelector: false}                 | haproxy.componentInSelector is false
                    persistentVolume: {enabled: false}                    | persistentVolume.enabled is false
                    persistentVolume: {size: 3Gi, storageClass: '-'}      | persistentVolume.storageClass is "-"
                    persistentVolume: {accessModes: [ReadWriteOncePod], labels: {a: b}} | persistentVolume.labels is {"a":"b"}
                    """)
    void an_upgrade_keeps_what_the_values_do_not_name(String before, String note) throws IOException {
        Map<String, Object> installed = install(before);

        Map<String, Object> upgraded = upgrade.template("cache", given("{}"));

        assertThat(upgraded.remove("Notes/all").toString()).contains("KEPT: " + note);
        Installation.assertSame(upgraded, installed);
    }

    @Test
    void nothing_is_said_where_nothing_is_kept() throws IOException {
        install("{}");
        assertThat(upgrade.notes(given("{}"))).doesNotContain("KEPT");

        install("sentinel: {namespacedIds: false}");
        assertThat(upgrade.notes(given("sentinel: {namespacedIds: true}"))).doesNotContain("KEPT");
    }

    @Test
    void a_proxy_that_would_lend_its_certificate_is_added_only_on_request() throws IOException {
        String proxy = "Deployment/cache-redis-ha-haproxy";
        install("{profile: redis-ha, " + TLS + "}");
        assertThat(upgrade.template("cache", given("{" + TLS + "}"))).doesNotContainKey(proxy);
        assertThat(upgrade.template("cache", given("{haproxy: {enabled: true}, " + TLS + "}")))
                .containsKey(proxy);

        install("{" + TLS + "}");
        assertThat(upgrade.template("cache", given("{" + TLS + "}"))).containsKey(proxy);

        install("profile: redis-ha");
        assertThat(upgrade.template("cache", given("auth: false"))).containsKey(proxy);
    }

    @Test
    void render_keeps_the_ids_and_adds_no_such_proxy_either() throws IOException {
        Path installed = Files.writeString(
                folder.resolve("installed.yaml"),
                install("{profile: redis-ha, " + TLS + "}").values().stream()
                        .map(YamlWriter::write)
                        .collect(Collectors.joining("---\n")));
        String values = given("{" + TLS + "}").files().get(0);

        assertThat(run("render", "cache", "-n", "prod", "-f", values, "--from", installed.toString()))
                .contains("keeping haproxy.enabled=false", "keeping sentinel.namespacedIds=false")
                .doesNotContain("kind: Deployment");
    }

    @Test
    void the_sentinels_of_another_chart_stay_open_to_changes() throws IOException {
        String login = "auth: true, existingSecret: s";
        String objects = install("{profile: redis-ha, " + login + "}").values().stream()
                .map(YamlWriter::write)
                .collect(Collectors.joining("---\n"));
        Given values = given("{" + login + "}");
        Path installed = Files.writeString(folder.resolve("installed.yaml"), objects);
        String[] render = {"render", "cache", "-n", "prod", "-f", values.files().get(0), "--from", installed.toString()
        };
        assertThat(upgrade.notes(values) + run(render)).doesNotContain("sentinel.openToChanges");

        Files.writeString(installed, objects.replace("heritage: redisha", "heritage: Helm"));
        upgrade.finds(YamlReader.read("installed.yaml", Files.readString(installed)).stream()
                .map(Tree::plain)
                .toList());
        assertThat(upgrade.notes(values)).contains("KEPT: sentinel.openToChanges is true");
        assertThat(run(render)).contains("keeping sentinel.openToChanges=true").doesNotContain("LIMITS_SENTINEL=true");
    }

    static List<String> profiles() {
        return Profile.names();
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void the_value_chooses_a_profile_as_the_option_does(String name) throws IOException {
        Given values = given("profile: " + name);

        values.check();
        Installation.assertSame(
                values.render("cache", "prod"), Given.profile(name).render("cache", "prod"));
        fresh.assertRenders(values, "cache");
    }

    /** Most of these are defaults of redisha, which Helm cannot tell from a value in values.yaml. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{profile: redis-ha, haproxy: {enabled: true}, podManagementPolicy: Parallel, podDisruptionBudget: {maxUnavailable: 1}}",
                "{profile: redis-ha, haproxy: {enabled: true, deploymentStrategy: {rollingUpdate: {maxSurge: 0}}}}",
                "{profile: redis-ha, haproxy: null, redis: {startupProbe: null, resources: {limits: {memory: 1Gi}}}, rbac: {create: null}}",
                "{profile: redis-ha, splitBrainDetection: {livenessProbe: null}, sentinel: {quorum: null}}",
                "{profile: [redis-ha, home-lab], hardAntiAffinity: true, init: {resources: {requests: {cpu: 20m}}}}",
                "{profile: [redis-ha, valkey]}",
                "{profile: [argo-cd, redis-ha], persistentVolume: {enabled: true}, haproxy: {enabled: true, labels: {a: b}}}"
            })
    void the_values_of_the_user_win_in_the_chart_as_in_render(String values) throws IOException {
        fresh.assertRenders(given(values), "cache");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    profile: production                       | [unknown-profile]
                    profile: [recommended, homelab]           | Did you mean 'home-lab'?
                    profile: {size: small}                    | [unknown-profile]
                    profile: [{name: a}, 1, null]             | [unknown-profile]
                    profile: true                             | [unknown-profile]
                    extraObjects: {login: {kind: Secret}}     | [extra-object]
                    extraObjects: "{{ .ofTheParent }}"        | [extra-object]
                    extraObjects: ["kind: {{ .kind }}", null] | [extra-object]
                    extraObjects: [{kind: Secret, name: a}]   | [extra-object]
                    extraObjects: [{apiVersion: v1, kind: A, metadata: {name: '{{ include "parent.name" . }}'}}]       | [extra-object]
                    extraObjects: [{apiVersion: v1, kind: A, metadata: {name: '{{ template "a" (dict "b" .c) }}'}}]    | [extra-object]
                    extraObjects: [{apiVersion: v1, kind: A, metadata: {labels: {'{{ $.Values.server.name }}': a}}}]   | [extra-object]
                    extraObjects: [{apiVersion: v1, kind: A, metadata: {name: '{{ if .Values.server.on }}a{{ end }}'}}] | [extra-object]
                    extraObjects: [{apiVersion: v1, kind: '{{ or "A" "B" }}', metadata: {name: '{{ .Values.a.b }}'}}]  | [extra-object]
                    profiles: [production]                    | Did you mean 'profile'?
                    haproxy: {profile: small}                 | Did you mean 'profile'
                    extraDeploy: [{kind: Secret}]             | Use extraObjects.
                    extraManifests: [{kind: Secret}]          | Use extraObjects.
                    """)
    void a_key_of_a_parent_that_resembles_one_of_ours_only_gets_a_warning(String yaml, String warning)
            throws IOException {
        Map<String, Object> installed = install("{}");
        Given values = given("{replicas: 3, " + yaml + "}");

        Map<String, Object> upgraded = upgrade.template("cache", values);

        assertThat(upgraded.remove("Notes/all").toString()).contains(warning);
        Installation.assertSame(upgraded, installed);
        Installation.assertSame(values.render("cache", "prod"), installed);
        assertThat(run("render", "-f", values.files().get(0))).contains(warning);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    exporter: {enabled: true, image: "a.io:5000/b@sha256:HEX", tag: v1}          | a.io:5000/b:v1@sha256:HEX
                    imageRegistry: a.io, image: {repository: "redis@sha256:HEX", tag: "8.2"}     | a.io/redis:8.2@sha256:HEX
                    image: {repository: "redis@sha256:HEX", tag: "8.2@sha256:HEX"}               | redis:8.2@sha256:HEX
                    image: {repository: "redis@sha256", tag: HEX}                                | redis@sha256:HEX
                    haproxy: {image: {repository: haproxy, tag: "sha256:HEX"}}                   | haproxy@sha256:HEX
                    sysctlImage: {enabled: true, registry: a.io, repository: b, tag: "@sha256:HEX"} | a.io/b@sha256:HEX
                    """)
    void a_digest_stands_at_the_end_of_its_image(String yaml, String image) throws IOException {
        String hex = "a".repeat(64);
        Given values = given("{" + yaml.replace("HEX", hex) + "}");

        values.check();
        fresh.assertRenders(values, "cache");
        assertThat(values.render("cache", "prod").toString()).contains("image=" + image.replace("HEX", hex) + ",");
    }

    @Test
    void a_password_beside_the_secret_of_a_profile_is_told_how_to_win() throws IOException {
        Given values = given("{profile: argo-cd, redisPassword: hunter2}");
        Given followed = given("{profile: argo-cd, redisPassword: hunter2, existingSecret: ''}");

        assertThat(run("render", "-f", values.files().get(0))).contains("a profile sets existingSecret");
        assertThat(fresh.template("cache", followed)).containsKey("Secret/cache-redis-ha");
        fresh.assertRenders(followed, "cache");
    }

    @Test
    void an_extra_object_of_the_whole_cluster_gets_no_namespace() throws IOException {
        Given values = given(
                "extraObjects: [{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: a}}]");

        assertThat(fresh.template("cache", values).get("ClusterRole/a").toString())
                .doesNotContain("namespace");
        fresh.assertRenders(values, "cache");
    }

    @ParameterizedTest
    @CsvSource({"include \"parent.name\" .", ".Values.server.name"})
    void an_extra_object_stays_if_it_needs_another_chart_only_under_a_false_condition(String code) throws IOException {
        Given values = given(
                "extraObjects: [{apiVersion: v1, kind: A, metadata: {name: 'a{{ if .Values.server }}{{ %s }}{{ end }}'}}]"
                        .formatted(code));

        assertThat(fresh.template("cache", values)).containsKey("A/a");
    }

    @Test
    void a_parent_chart_reads_the_defaults_and_the_profile() throws IOException {
        Path parent = folder.resolve("parent");
        Installation.of(parent.resolve("charts"), Given.profile("recommended"));
        Files.writeString(parent.resolve("Chart.yaml"), "{apiVersion: v2, name: parent, version: 1.0.0}");
        Files.writeString(
                Files.createDirectory(parent.resolve("templates")).resolve("seen.yaml"),
                "{kind: Seen, metadata: {name: {{ (index .Values \"redis-ha\").haproxy.enabled | quote }} }}");
        Installation chart = new Installation(parent);

        assertThat(chart.template("cache", given("{}"))).containsKey("Seen/true");
        assertThat(chart.template("cache", given("redis-ha: {profile: redis-ha}")))
                .containsKey("Seen/false");
    }

    @Test
    void an_extra_object_of_a_subchart_can_use_the_templates_that_its_parent_has() throws IOException {
        Path parent = folder.resolve("with-templates");
        Installation.of(parent.resolve("charts"), Given.profile("recommended"));
        Files.writeString(parent.resolve("Chart.yaml"), "{apiVersion: v2, name: parent, version: 1.0.0}");
        Files.writeString(
                Files.createDirectory(parent.resolve("templates")).resolve("_names.tpl"),
                "{{ define \"parent.name\" }}{{ .Release.Name }}-a{{ end }}");

        Map<String, Object> objects = new Installation(parent)
                .template(
                        "cache",
                        given(
                                """
                                redis-ha:
                                  extraObjects:
                                    - {apiVersion: v1, kind: Extra, metadata: {name: '{{ include "parent.name" . }}'}}
                                    - {apiVersion: v1, kind: Extra, metadata: {name: '{{ include "other.name" . }}'}}
                                """));

        assertThat(objects.keySet())
                .filteredOn(name -> name.startsWith("Extra/"))
                .containsExactly("Extra/cache-a");
        assertThat(Installation.removeWarnings(objects)).contains("[extra-object]");
    }

    @Test
    void the_keys_of_a_parent_get_a_warning_that_can_be_switched_off() throws IOException {
        install("{}");
        Given values = given("{host: cache, port: 6379, replicas: 3, enabled: true}");
        Given decided = given("{host: cache, replicas: 3, ignoreChecks: {values/unknown-key: the parent reads it}}");

        values.check();
        assertThat(values.merged().warnings()).hasSize(2).allMatch(warning -> warning.hint()
                .contains("ignoreChecks"));
        assertThat(upgrade.notes(values)).contains("no effect: host, port", "ignoreChecks");
        assertThat(decided.merged().warnings()).isEmpty();
        assertThat(upgrade.notes(decided)).doesNotContain("unknown");
    }

    @Test
    void warnings_are_an_annotation_of_the_stateful_set_and_change_nothing_else() throws IOException {
        String own = "redis: {annotations: {team: shop}}, ";
        Map<String, Object> plain = fresh.template("cache", given("{" + own + "}"));
        Map<String, Object> warned = fresh.template(
                "cache",
                given("{" + own + "replicaCount: 5, resources: {limits: {memory: 1Gi}}, note: hunter2, profile: a}"));

        assertThat(plain.toString()).doesNotContain("redisha.dev/warnings");
        assertThat(warned.get("StatefulSet/cache-redis-ha-server").toString()).contains("redisha.dev/warnings");
        assertThat(Installation.removeWarnings(warned))
                .contains("replicaCount (Use replicas.)", "Use redis.containerMemory,", "note", "[unknown-profile]")
                .doesNotContain("hunter2");
        assertThat(warned).isEqualTo(plain);
    }

    @Test
    void the_annotation_has_neither_what_an_upgrade_keeps_nor_more_than_fifty_warnings() throws IOException {
        install("podManagementPolicy: OrderedReady");
        String many = "profile:\n" + "  - unknown\n".repeat(53);

        assertThat(Installation.removeWarnings(upgrade.template("cache", given("{}"))))
                .doesNotContain("KEPT");
        assertThat(Installation.removeWarnings(fresh.template("cache", given(many))))
                .hasLineCount(52)
                .contains("and 3 more");
    }

    @Test
    void extra_objects_are_rendered_with_their_expressions_and_their_secrets_are_not_shown() throws IOException {
        Given values = given(
                """
                extraObjects:
                  - apiVersion: external-secrets.io/v1
                    kind: ExternalSecret
                    metadata: {name: "{{ .Release.Name }}-login"}
                    spec: {refresh: 1000000, template: '{{ "{{ .password }}" }}'}
                    data:
                      - '{{ `{{ template "title" . }} {{ .Values.a.b }}` }} {{ include "chartref" . }}'
                      - '{{ if .Values.server }}{{ .Values.server.name }}{{ end }}{{ .Values.redis.port }}'
                  - {apiVersion: v1, kind: Secret, metadata: {name: own, namespace: other}, stringData: {a: hunter2}}
                """);

        fresh.assertRenders(values, "cache");
        assertThat(YamlWriter.write(values.render("cache", "prod").get("ExternalSecret/cache-login")))
                .contains("namespace: prod", "{{ .password }}");
        assertThat(ValuesText.withoutSecrets(values.merged(), ValuesSchema.load())
                        .yaml())
                .contains("stringData")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis://:{{ .password }}@host",
                "{{.password|upper}}",
                "{{ .Release.Name }}{{ quote .password }}"
            })
    void an_expression_for_another_program_does_not_become_an_empty_text(String text) throws IOException {
        Given values = given(
                "extraObjects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: '" + text + "'}}]");

        assertThatThrownBy(() -> fresh.template("cache", values)).hasMessageContaining("unknown field '.password'");
        assertThatThrownBy(() -> values.render("cache", "prod")).isInstanceOf(UserError.class);
    }

    @Test
    void an_extra_stateful_set_is_not_taken_for_members_under_another_name() throws IOException {
        Map<String, ?> metadata =
                Map.of("name", "insight", "annotations", Map.of("meta.helm.sh/release-name", "cache"));
        upgrade.finds(List.of(Map.of("apiVersion", "apps/v1", "kind", "StatefulSet", "metadata", metadata)));
        Given values = given("extraObjects: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: insight}}]");

        try {
            assertThat(upgrade.template("cache", values)).containsKey("StatefulSet/insight");
            assertThatThrownBy(() -> upgrade.template("cache", given("replicas: 3")))
                    .hasMessageContaining("StatefulSet insight is installed");
        } finally {
            upgrade.finds(List.of());
        }
    }

    @Test
    void a_registry_with_a_scheme_is_refused() throws IOException {
        Given values = given("imageRegistry: https://mirror.example.com/");

        assertThatThrownBy(() -> fresh.template("cache", values)).hasMessageContaining("[api/bad-image]");
    }

    @ParameterizedTest
    @CsvSource({"maxmemory, 700mb", "rdbchecksum, no"})
    void a_setting_is_judged_as_it_reaches_redis(String name, String value) throws IOException {
        String setting = "auth: false\nredis:\n  config: {" + name + ": auto}\n";
        Given translated = given(setting
                + """
                  customConfig: |
                    dir /data
                    %1$s {{ if eq .Values.redis.config.%1$s "auto" }}%2$s{{ end }}
                """
                        .formatted(name, value));

        Map<String, Object> objects = fresh.template("cache", translated);

        assertThat(objects.toString()).contains(name + " " + value);
        Installation.assertSame(objects, translated.render("cache", "prod"));
        assertThatThrownBy(() -> fresh.template("cache", given(setting))).hasMessageContaining("[directive-value]");
    }

    /** The output and the messages of a command that succeeds. */
    private static String run(String... line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, UTF_8);
        assertThat(Main.run(InputStream.nullInputStream(), print, print, line)).isZero();
        return out.toString(UTF_8);
    }

    private static Map<String, Object> install(String yaml) throws IOException {
        Map<String, Object> objects = given(yaml).render("cache", "prod");
        upgrade.finds(objects.values());
        return objects;
    }

    private static Given given(String yaml) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "values", ".yaml"), yaml);
        return new Given(List.of(), List.of(file.toString()), "", List.of());
    }
}
