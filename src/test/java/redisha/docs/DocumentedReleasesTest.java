package redisha.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.CommandRun;

/** Each declaration of a release that the manual shows is checked whole. */
@Tag("slow")
class DocumentedReleasesTest {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```ya?ml\\n(.*?)^```");
    private static final Pattern DECLARATION = Pattern.compile(
            "(?m)^(kind: (HelmRelease|Application(Set)?|HelmChart)$|(releases|helmCharts|helm|dependencies):)");

    @TempDir
    Path top;

    static List<String> declarations() throws IOException {
        List<String> blocks = new ArrayList<>();
        try (Stream<Path> pages = Stream.concat(Stream.of(Path.of("README.md")), Files.walk(Path.of("docs")))) {
            for (Path page : pages.filter(path -> path.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                BLOCK.matcher(Files.readString(page)).results().forEach(found -> blocks.add(found.group(1)));
            }
        }
        blocks.removeIf(DECLARATION.asPredicate().negate());
        assertThat(String.join("", blocks)).contains("kind: HelmRelease", "kind: Application", "chartContent");
        return blocks;
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("declarations")
    void a_block_of_the_manual(String block) throws IOException {
        Path chart = Files.createDirectories(top.resolve("charts/redis-ha"));
        for (String file : List.of("Chart.yaml", "values.yaml")) {
            Files.copy(Path.of("charts/redis-ha", file), chart.resolve(file));
        }
        Files.writeString(
                top.resolve(fileFor(block)), block.contains("ARCHIVE") ? block.replace("ARCHIVE", archive()) : block);

        assertCheckedWhole(top);
    }

    @Test
    void the_example_of_the_plugin_for_argo_cd() {
        assertCheckedWhole(Path.of("dist/argocd"));
    }

    @Test
    void an_archive_tells_whose_chart_it_is_and_brings_its_values() throws IOException {
        Path file = Files.writeString(
                top.resolve("cache.yaml"),
                "{apiVersion: helm.cattle.io/v1, kind: HelmChart, metadata: {name: a}, spec: {chartContent: "
                        + archive("--set", "replicas=5") + ", set: {sentinel.quorum: 6}}}");

        CommandRun run = CommandRun.of("", "validate", file);

        assertThat(run.output()).contains("more than the 5 Sentinels", "1 release checked");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    private static void assertCheckedWhole(Path folder) {
        CommandRun run = CommandRun.of("", "validate", folder);

        assertThat(run.output()).containsPattern(" [1-9]\\d* releases? checked").doesNotContain("input/release");
        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    private static String fileFor(String block) {
        if (block.contains("helmCharts:")) {
            return "kustomization.yaml";
        }
        if (block.contains("kind: ")) {
            return "cache.yaml";
        }
        return block.contains("dependencies:")
                ? "Chart.yaml"
                : block.contains("releases:") ? "helmfile.yaml" : "fleet.yaml";
    }

    private String archive(String... options) throws IOException {
        Path folder = top.resolve(".packaged");
        CommandRun run = CommandRun.of(
                "",
                Stream.concat(Stream.of("chart", "--package", "-d", folder), Stream.of(options))
                        .toArray());
        assertThat(run.exitCode()).as(run.errors()).isZero();
        try (Stream<Path> files = Files.walk(folder)) {
            Path archive = files.filter(file -> file.toString().endsWith(".tgz"))
                    .findFirst()
                    .orElseThrow();
            return Base64.getEncoder().encodeToString(Files.readAllBytes(archive));
        }
    }
}
