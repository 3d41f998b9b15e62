package redisha.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Cases;
import redisha.support.CommandRun;

/** However one layer of a correct release is hidden, the release is not counted as checked, and it fails no build. */
@Tag("cases")
@Tag("slow")
class HiddenLayersTest {
    /** They are correct in any order, and each but the last is wrong alone. */
    private static final List<String> LAYERS = List.of(
            "{auth: true, sentinel: {auth: false}}", "{sentinel: {quorum: 4}}", "{existingSecret: login, replicas: 7}");

    private static final String FLUX = "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: a},"
            + " spec: {chart: {spec: {chart: redisha/redis-ha}}, %s}}";
    private static final String ARGO = "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a},"
            + " spec: {source: {chart: redisha/redis-ha, %s}}}";
    private static final String SET = "{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, metadata: {name: a},"
            + " spec: {generators: [%s], template: {spec: {source: {chart: redisha/redis-ha, helm: {%s}}}}%s}}";
    private static final String K3S = "{apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: {name: a},"
            + " spec: {chart: redisha/redis-ha, %s}}";
    private static final String HELMFILE = "releases: [{name: a, chart: redisha/redis-ha, %s}]";
    private static final String KUSTOMIZE = "helmCharts: [{name: redis-ha, repo: redisha, %s}]";
    private static final String FLEET = "helm: {chart: redisha/redis-ha, %s}";
    private static final String LIST = "{list: {elements: [{a: b}]}}";

    @TempDir
    Path outside;

    @TempDir
    Path top;

    /** Each declares a release whose layers are the files 0.yaml, 1.yaml and 2.yaml. */
    enum Tool {
        FLUX,
        ARGO_CD,
        APPLICATION_SET,
        HELMFILE,
        KUSTOMIZE,
        FLEET
    }

    enum Way {
        ABSENT,
        FOLDER,
        TOO_LARGE,
        BROKEN_LINK,
        LINK_OUT_OF_THE_REPOSITORY,
        SOPS,
        GIT_CRYPT,
        ANSIBLE_VAULT,
        GIT_LFS,
        SECOND_DOCUMENT,
        PLACEHOLDER_FOR_LINES
    }

    record Hidden(Tool tool, Way way) {}

    /** Every way, with one tool in the quick suite and all of them in the full one. */
    static Stream<Hidden> files() {
        Tool[] tools = Tool.values();
        return Stream.of(Way.values()).flatMap(way -> IntStream.range(0, Cases.of("hidden-layers", 1, tools.length))
                .mapToObj(turn -> new Hidden(tools[(way.ordinal() + turn) % tools.length], way)));
    }

    @ParameterizedTest
    @MethodSource("files")
    void a_file_is_hidden(Hidden hidden) throws IOException {
        Random random = new Random(new Random(hidden.toString().hashCode()).nextLong());
        declare(hidden.tool(), random);
        hide(top.resolve(random.nextInt(LAYERS.size()) + ".yaml"), hidden.way());

        assertNotChecked();
    }

    @ParameterizedTest
    @EnumSource
    void with_nothing_hidden_it_is_checked(Tool tool) throws IOException {
        declare(tool, new Random(tool.ordinal()));

        CommandRun run = CommandRun.of("", "validate", top, "--fail-on", "warning");

        assertThat(run.output()).contains("1 release checked").doesNotContain("input/release");
        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    static List<List<String>> declarations() {
        List<List<String>> all = Stream.of(
                        each(
                                "app.yaml",
                                FLUX,
                                "valuesFrom: [{kind: Secret, name: b}]",
                                "valuesFrom: [{kind: ConfigMap, name: b, optional: true}]",
                                "valuesFrom: [{kind: ConfigMap, name: b, targetPath: replicas}]",
                                "values: {replicas: '${MEMBERS}'}",
                                "values: {fullnameOverride: 'ENC[AES256_GCM,data:a]'}",
                                "values: {persistentVolume: {size: '${SIZE}'}}",
                                "postRenderers: [{kustomize: {}}]",
                                "moreSettings: {from: elsewhere}",
                                "install: {values: {replicas: 5}}"),
                        each(
                                "app.yaml",
                                ARGO,
                                "helm: {valueFiles: ['https://example.org/a.yaml'], ignoreMissingValueFiles: true}",
                                "helm: {valueFiles: [$other/a.yaml], ignoreMissingValueFiles: true}",
                                "helm: {valueFiles: [in-the-chart.yaml]}",
                                "helm: {valueFiles: [/none/*.yaml]}",
                                "helm: {fileParameters: [{name: redis.customConfig, path: a.conf}]}",
                                "helm: {parameters: [{name: replicas, value: $ARGOCD_ENV_MEMBERS}]}",
                                "helm: {parameters: [{name: 'a[', value: b}]}",
                                "plugin: {name: other}",
                                "values: {replicas: 5}"),
                        each(
                                "app.yaml",
                                "%s",
                                SET.formatted("{clusters: {}}", "", ""),
                                SET.formatted("{list: {elements: [{a: b}], template: {}}}", "", ""),
                                SET.formatted(LIST, "valuesObject: {nameOverride: '{{ .a | lower }}'}", ""),
                                SET.formatted(LIST, "", ", templatePatch: 'spec: {}'"),
                                FLUX.formatted("values: {}")
                                        .replace("HelmRelease", "HelmRelase")
                                        .replace("{spec: {chart: redisha/redis-ha}}", "redis-ha")),
                        each(
                                "app.yaml",
                                K3S,
                                "valuesSecrets: [{name: b}]",
                                "set: {replicas: '${MEMBERS}'}",
                                "valueContent: 'replicas: 5'"),
                        each(
                                "helmfile.yaml",
                                HELMFILE,
                                "secrets: [a.yaml]",
                                "condition: cache.enabled",
                                "inherit: [{template: b}]",
                                "values: ['git::https://example.org/a@b.yaml'], missingFileHandler: Warn",
                                "values: ['{{ .Environment.Name }}.yaml'], missingFileHandler: Warn",
                                "values: [made-by-ci.yaml], missingFileHandler: Warn",
                                "values: [{tolerations: [{key: '{{ .Values.a }}', operator: Exists}]}]",
                                "set: [{name: redis.customConfig, file: a.conf}]",
                                "jsonPatches: [{path: a.yaml}]"),
                        each("kustomization.yaml", KUSTOMIZE, "valuesMerge: merge, valuesInline: {replicas: -1}"),
                        each(
                                "fleet.yaml",
                                FLEET,
                                "valuesFrom: [{secretKeyRef: {name: b}}]",
                                "templateValues: {replicas: a}"))
                .flatMap(rows -> rows)
                .toList();
        return Cases.sample(8, all);
    }

    private static Stream<List<String>> each(String file, String frame, String... parts) {
        return Stream.of(parts).map(part -> List.of(file, frame.formatted(part)));
    }

    @ParameterizedTest
    @MethodSource("declarations")
    void the_declaration_hides_a_layer(List<String> file) throws IOException {
        write(".git", "");
        write(".gitignore", "made-by-ci.yaml");
        write(file.get(0), file.get(1));

        assertNotChecked();
    }

    @Test
    void a_patch_cannot_be_applied() throws IOException {
        write("app.yaml", FLUX.formatted("values: {replicas: 3}"));
        write(
                "kustomization.yaml",
                "{resources: [app.yaml], patches: [{target: {kind: HelmRelease},"
                        + " patch: '[{op: copy, from: /spec/values, path: /spec/values/haproxy}]'}]}");

        assertNotChecked();
    }

    static Stream<List<String>> commands() {
        return Stream.of(
                List.of("flux", FLUX.formatted("valuesFrom: [{kind: Secret, name: b}]")),
                List.of("helm", K3S.formatted("valuesSecrets: [{name: b}]")),
                List.of("helm", "install: {chart: redis-ha, values: a.yaml}"));
    }

    /** Empty values are valid, so they must not reach redisha. */
    @ParameterizedTest
    @MethodSource("commands")
    void the_command_for_the_values_fails_with_its_tool(List<String> example) throws IOException, InterruptedException {
        write("app.yaml", example.get(1));
        String command =
                CommandRun.of("", "validate", top).output().replaceFirst("(?s).*To check it, run '(.*?)'.*", "$1");

        for (int exitCode : List.of(0, 7)) {
            String programs = example.get(0) + "() { return " + exitCode + "; }; redisha() { cat; }; ";
            assertThat(new ProcessBuilder("sh", "-c", programs + command)
                            .start()
                            .waitFor())
                    .as(command)
                    .isEqualTo(exitCode);
        }
    }

    static Stream<List<String>> reasons() {
        String wrongKey = FLUX.formatted("valuesFrom: [{kind: ConfigMap, name: b, valuesKey: c.yaml}]");
        return Stream.of(
                List.of(wrongKey, "this ConfigMap has no key 'c.yaml'"),
                List.of(
                        wrongKey.replace("name: b", "name: d")
                                + "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: d}}",
                        "this ConfigMap has no key 'c.yaml'"),
                List.of(
                        ARGO.formatted("helm: {valueFiles: [../a.yaml]}").replace("chart: redisha", "path: chart"),
                        "the chart's path 'chart/redis-ha' is not in the repository"),
                List.of(
                        SET.formatted(LIST, "parameters: [{name: replicas, value: '{{members}}'}]", ""),
                        "an element of its list has no 'members'"));
    }

    @ParameterizedTest
    @MethodSource("reasons")
    void the_reason_names_the_mistake(List<String> example) throws IOException {
        write("app.yaml", example.get(0));
        write("kustomization.yaml", "{resources: [app.yaml], configMapGenerator: [{name: b, literals: [a=b]}]}");

        assertThat(CommandRun.of("", "validate", top).output()).contains("because " + example.get(1));
    }

    private void assertNotChecked() {
        CommandRun run = CommandRun.of("", "validate", top);

        assertThat(run.errors() + run.output())
                .contains("0 releases checked, 1 not checked", "this release is not checked", "| redisha validate -");
        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    private void declare(Tool tool, Random random) throws IOException {
        List<String> layers = new ArrayList<>(LAYERS);
        Collections.shuffle(layers, random);
        for (int i = 0; i < layers.size(); i++) {
            write(i + ".yaml", layers.get(i));
        }
        write(".git", "");
        String files = "[0.yaml, 1.yaml, 2.yaml]";
        String ofArgo = "valueFiles: [/0.yaml, /1.yaml, /2.yaml]";
        switch (tool) {
            case FLUX -> {
                String entry = "{kind: ConfigMap, name: b, valuesKey: %d.yaml}";
                write(
                        "app.yaml",
                        FLUX.formatted("valuesFrom: "
                                + Stream.of(0, 1, 2).map(entry::formatted).toList()));
                write(".gitignore", "?.yaml");
                write(
                        "kustomization.yaml",
                        "{resources: [app.yaml], generatorOptions: {disableNameSuffixHash: true},"
                                + " configMapGenerator: [{name: b, files: " + files + "}]}");
            }
            case ARGO_CD -> write("app.yaml", ARGO.formatted("helm: {" + ofArgo + "}"));
            case APPLICATION_SET -> write("app.yaml", SET.formatted(LIST, ofArgo, ""));
            case HELMFILE -> write("helmfile.yaml", HELMFILE.formatted("values: " + files));
            case KUSTOMIZE -> {
                write(".gitignore", "?.yaml");
                write("kustomization.yaml", KUSTOMIZE.formatted("additionalValuesFiles: " + files));
            }
            default -> write("fleet.yaml", FLEET.formatted("valuesFiles: " + files));
        }
    }

    private void hide(Path file, Way way) throws IOException {
        String values = Files.readString(file);
        Files.delete(file);
        switch (way) {
            case FOLDER -> Files.createDirectory(file);
            case TOO_LARGE -> {
                try (RandomAccessFile large = new RandomAccessFile(file.toFile(), "rw")) {
                    large.setLength((16 << 20) + 1);
                }
            }
            case BROKEN_LINK -> Files.createSymbolicLink(file, outside.resolve("none"));
            case LINK_OUT_OF_THE_REPOSITORY ->
                Files.createSymbolicLink(file, Files.writeString(outside.resolve("a.yaml"), values));
            case SOPS -> Files.writeString(file, "{auth: 'ENC[AES256_GCM,data:a]', sops: {version: 3.9.0}}");
            case GIT_CRYPT -> Files.writeString(file, "\0GITCRYPT\0abc");
            case ANSIBLE_VAULT -> Files.writeString(file, "$ANSIBLE_VAULT;1.1;AES256\n3132\n");
            case GIT_LFS ->
                Files.writeString(file, "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 1\n");
            case SECOND_DOCUMENT -> Files.writeString(file, "{}\n---\n" + values);
            case PLACEHOLDER_FOR_LINES -> Files.writeString(file, "${MORE_VALUES}\nhardAntiAffinity: true\n");
            default -> assertThat(file).doesNotExist();
        }
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(top.resolve(name), text);
    }
}
