package redisha.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.support.CommandRun;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** redisha as a step of CI: it checks the releases that files declare, and reports in every format. */
@Tag("slow")
class DeclaredReleasesTest {
    private static final String RELEASE =
            """
            apiVersion: helm.toolkit.fluxcd.io/v2
            kind: HelmRelease
            metadata: {%s}
            spec:
              chart: {spec: {chart: redis-ha}}
              values: {replicas: %d}
            """;

    @TempDir
    Path top;

    static Stream<Arguments> repositories() {
        return root(YamlReader.read(Path.of("src/test/resources/declared-releases.yaml"))).entries().entrySet().stream()
                .map(each -> Arguments.of(each.getKey(), each.getValue()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("repositories")
    void a_mistake_is_reported_where_it_is_written(String name, Field example) throws IOException {
        write(".git/HEAD", "");
        List<Object> arguments =
                new ArrayList<>(List.of("validate", "-o", "json", "--config", write(".redisha.yaml", "")));
        for (String file : List.of("charts/redis-ha/Chart.yaml", "charts/redis-ha/values.yaml")) {
            write(file, Files.readString(Path.of(file)));
        }
        List<String> expected = new ArrayList<>();
        for (Map.Entry<String, String> file : example.at("files").texts().entrySet()) {
            Path path = write(file.getKey(), file.getValue());
            List<String> lines = file.getValue().lines().toList();
            IntStream.range(0, lines.size())
                    .forEach(line -> Stream.of(lines.get(line).split(" ?# <-"))
                            .skip(1)
                            .forEach(finding -> expected.add(path + ":" + (line + 1) + finding)));
        }
        (example.at("given").exists() ? example.at("given").words() : List.of(""))
                .forEach(path -> arguments.add(top.resolve(path)));

        CommandRun run = CommandRun.of("", arguments.toArray());

        assertThat(run.errors()).isEmpty();
        assertThat(run.output()).doesNotContain("__EXPRESSION");
        Field report = root(YamlReader.read("report", run.output()));
        assertThat(report.at("findings").items())
                .map(each -> each.at("at", "file").written() + ":"
                        + each.at("at", "line").written() + " "
                        + each.at("severity").written() + " " + each.at("rule").written())
                .filteredOn(line -> !line.contains(" info ") || line.endsWith("input/release"))
                .containsExactlyInAnyOrderElementsOf(expected);
        int checked = example.at("releases").integerOr(0);
        int notChecked = example.at("not checked").integerOr(0);
        assertThat(Stream.of("releasesChecked", "releasesNotChecked", "releases"))
                .map(key -> report.at("summary", key).integerOr(0))
                .containsExactly(checked, notChecked, checked + notChecked);
        assertThat(run.exitCode()).isEqualTo(expected.toString().contains(" error ") ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            validate | name: queue, namespace: prod | 2 | first.yaml:6
            validate | name: cache, namespace: test | 2 | first.yaml:6
            validate | name: cache                  | 0 | ''
            render   | name: queue                  | 2 | 2 different releases
            render   | name: "${APP}"               | 0 | ''
            render   | name: cache, namespace: $ENV | 0 | ''
            render   | namespace: test              | 0 | ''
            """)
    void only_layers_of_one_release_are_merged(String verb, String second, int exitCode, String error)
            throws IOException {
        CommandRun run = CommandRun.of(
                "",
                verb,
                "-f",
                write("first.yaml", RELEASE.formatted("name: cache, namespace: prod", -1)),
                "-f",
                write("second.yaml", RELEASE.formatted(second, 3)));

        assertThat(run.errors()).contains(error);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            validate | -f             | existingSecrets: a | values/unknown-key
            validate | -f             | replicas: a: b     | input/unreadable
            validate | --release-from | replicas: many     | values/type
            check    | -f             | sentinel: {quorum: 9} | values/meaning
            """)
    void a_refused_value_reaches_every_format(String verb, String option, String values, String rule)
            throws IOException {
        Path file = write("cache.yaml", values);
        List<String> formats = List.of("text", "json", "junit", "sarif", "tap");
        List<Object> arguments = new ArrayList<>(List.of(verb, option, file, "-o", "github"));
        formats.forEach(format -> arguments.add("--output=" + format + "=" + top.resolve(format)));

        CommandRun run = CommandRun.of("", arguments.toArray());

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.errors()).contains(file + ":1:");
        assertThat(run.output()).startsWith("::error file=" + file + ",line=1,");
        assertThat(formats)
                .allSatisfy(format -> assertThat(top.resolve(format)).content().contains(rule));
    }

    @Test
    void a_patch_may_have_any_name() throws IOException {
        Path base = write("base.yaml", RELEASE.formatted("name: cache", 3) + "  interval: 1h\n");
        Path patch = write("patch.yaml", RELEASE.formatted("name: not-used", 5));

        assertThat(CommandRun.of("", "render", "-f", base, "-f", patch).output())
                .contains("replicas: 5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            validate | [cache.yaml]                    | replicas: many | 2 | cache.yaml:1:11
            render   | [cache.yaml]                    | replicas: 5    | 0 | replicas: 5
            validate | [cache.yaml, absent.yaml]       | auth: true     | 0 | 0 releases checked, 1 not checked
            validate | [absent.yaml, cache.yaml]       | replicas: many | 2 | -l name=a template
            render   | [cache.yaml, absent.yaml]       | replicas: 5    | 0 | some values may be missing
            """)
    void a_declaration_given_with_f_brings_its_files(
            String verb, String files, String values, int exitCode, String text) throws IOException {
        write("cache.yaml", values);
        Path file = write("helmfile.yaml", "releases: [{name: a, chart: a/redis-ha, values: " + files + "}]");

        CommandRun run = CommandRun.of("", verb, "-f", file);

        assertThat(run.errors() + run.output()).contains(text);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void a_password_of_the_cluster_is_not_rendered() throws IOException {
        Path file = write(
                "cache.yaml",
                RELEASE.formatted("name: cache", 3)
                        + "  valuesFrom: [{kind: Secret, name: a, targetPath: redisPassword}]\n");

        assertThat(CommandRun.of("", "render", "-f", file).errors()).contains("redisPassword: is set in valuesFrom");
        assertThat(CommandRun.of(
                                "",
                                "validate",
                                "-f",
                                write("login.yaml", Files.readString(file).replace("replicas: 3", "auth: true")))
                        .output())
                .contains("1 release checked")
                .doesNotContain("error");
        assertThat(CommandRun.of("", "render", "-f", file, "--set", "auth=true,redisPassword=given")
                        .exitCode())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"validate", "validate -f", "render -f", "values -f"})
    void a_password_in_the_name_of_a_parameter_is_not_printed(String command) throws IOException {
        Path file = write(
                "app.yaml",
                "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source:"
                        + " {chart: redis-ha, helm: {parameters: [{name: redisPassword=hunter2}]}}}}");

        CommandRun run = CommandRun.of(
                "",
                Stream.concat(Stream.of(command.split(" ")), Stream.of(file)).toArray());

        assertThat(run.errors() + run.output()).contains("has '=' in its name").doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"validate, 1 not checked", "render, some values may be missing", "values, some values may be missing"})
    void a_number_that_argo_cd_fills_in_is_missing_and_not_wrong(String verb, String text) throws IOException {
        Path file = write(
                "app.yaml",
                "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source:"
                        + " {chart: redis-ha, helm: {parameters: [{name: replicas, value: $ARGOCD_ENV_MEMBERS}]}}}}");
        CommandRun run = CommandRun.of("", verb, "-f", file);

        assertThat(run.errors() + run.output()).contains(text);
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void each_release_has_its_own_command() throws IOException {
        write(
                "Chart.yaml",
                "{apiVersion: v2, name: shop, dependencies: [{name: redis-ha, alias: cache, version: 1.6.0}]}");
        write("values.yaml", "cache: {auth: true, sentinel: {auth: true, existingSecret: a}}");
        Path dev = write("dev.yaml", "cache: {existingSecret: a}");
        Path prod = write("prod.yaml", "cache: {replicas: 5}");

        assertThat(CommandRun.of("", "validate", top).output())
                .contains("template " + top + " | redisha", "-f " + dev + " | redisha", "-f " + prod + " | redisha");
    }

    @ParameterizedTest
    @CsvSource({"REDIS_PASSWORD, aB$(k9)<x>{{7", "URL, redis://:aB$(k9)x@cache"})
    void a_part_of_a_password_is_not_quoted_as_a_variable(String name, String value) {
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: 'a:1',"
                + " env: [{name: %s, value: '%s'}]}]}}";

        assertThat(CommandRun.of(pod.formatted(name, value), "validate", "-").output())
                .contains("api/env-reference-undefined")
                .doesNotContain("k9");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            values-local.yaml    | cache: {replicas: 1}           | 0 | ha/too-few-members
            values-local.yaml    | cache: {replicas: three}       | 1 | values/type
            values-local.yaml    | cache: {sentinel: {quorum: 4}} | 1 | values/meaning
            helmfile.yaml.gotmpl | {{ readFile "releases.yaml" }} | 0 | input/release
            """)
    void without_git_a_file_that_may_be_private_fails_only_with_an_error(
            String name, String text, int exitCode, String rule) throws IOException {
        write(
                "Chart.yaml",
                "{apiVersion: v2, name: shop, dependencies: [{name: redis-ha, alias: cache, version: 1.6.0}]}");
        write("values.yaml", "cache: {profile: recommended}");
        write(name, text);
        int ofTrackedFile =
                CommandRun.of("", "validate", top, "--fail-on", "warning").exitCode();
        write(".gitignore", name);

        CommandRun run = CommandRun.of("", "validate", top, "--fail-on", "warning");

        assertThat(ofTrackedFile).isOne();
        assertThat(run.exitCode()).as(run.output()).isEqualTo(exitCode);
        assertThat(run.output()).contains("[" + rule + "]");
    }

    @Test
    void a_hint_does_not_repeat_the_rule() throws IOException {
        Path file = write(
                "helmfile.yaml", "releases: [{name: a, chart: a/redis-ha, values: [{redis: {config: {zzz: 1}}}]}]");

        assertThat(CommandRun.of("", "validate", top).output()).containsOnlyOnce("[values/unknown-key]");
        assertThat(CommandRun.of("", "validate", "-f", file).output()).containsOnlyOnce("[values/unknown-key]");
    }

    @Test
    void a_chart_of_version_2_is_checked_as_ours() throws IOException {
        write(
                "release.yaml",
                """
                apiVersion: helm.toolkit.fluxcd.io/v2
                kind: HelmRelease
                metadata: {name: cache, namespace: shop}
                spec:
                  interval: 1h
                  chart:
                    spec: {chart: redis-ha, version: 2.0.0, sourceRef: {kind: HelmRepository, name: mirror}}
                  values:
                    redis: {config: {maxmemory: 8gb}, resources: {limits: {memory: 1Gi}}}
                """);

        CommandRun run = CommandRun.of("", "validate", top);

        assertThat(run.output()).contains("[ha/maxmemory-above-limit]");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @Test
    void an_open_sentinel_is_reported_once() throws IOException {
        write(
                "helmfile.yaml",
                "releases: [{name: a, chart: a/redis-ha, values: [{auth: true, existingSecret: a, sentinel: {openToChanges: true}}]}]");

        assertThat(CommandRun.of("", "validate", top).output())
                .contains("[open-sentinel]")
                .doesNotContain("ha/port-without-login");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
            name: settings, namespace: prod | no ConfigMap 'setting', but one named 'settings'
            name: setting, namespace: test  | this ConfigMap only in the namespace 'test'
            name: other, namespace: prod    | does not have the values of this ConfigMap in plain text
            """)
    void the_reason_names_the_object_that_was_probably_meant(String metadata, String reason) throws IOException {
        write("values.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {" + metadata + "}}");
        write(
                "cache.yaml",
                RELEASE.formatted("name: cache, namespace: prod", 3)
                        + "  valuesFrom: [{kind: ConfigMap, name: setting}]\n");

        assertThat(CommandRun.of("", "validate", top).output()).contains(reason);
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(top.resolve(name).getParent());
        return Files.writeString(top.resolve(name), text);
    }

    private static Field root(List<Tree> documents) {
        return new Manifest("", (Tree.Mapping) documents.get(0)).root();
    }
}
