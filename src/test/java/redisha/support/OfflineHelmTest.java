package redisha.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that render a chart leave the cluster of whoever runs them alone. */
class OfflineHelmTest {
    @ParameterizedTest
    @ValueSource(strings = {"templates/found.yaml", "charts/sub/templates/parts/found.yaml"})
    void a_lookup_finds_nothing_and_asks_no_cluster(String template, @TempDir Path folder) throws IOException {
        Path chart = folder.resolve("probe");
        write(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: probe, version: 0.1.0}");
        write(chart.resolve("charts/sub/Chart.yaml"), "{apiVersion: v2, name: sub, version: 0.1.0}");
        write(chart.resolve(template), "found: {{ lookup `v1` `Secret` .Release.Namespace `a` | toJson }}");
        Path copy = folder.resolve("copy");

        new OfflineHelm(copy).copyWithoutLookups(chart);

        // This comes first, so that a fault fails the test before Helm can send a request.
        assertThat(copy.resolve(template)).content().doesNotContain("lookup");
        assertThat(OfflineHelm.template(copy, helm -> helm.withNamespace("prod")))
                .endsWith("\nfound: {}\n");
    }

    @Test
    void nothing_remains_of_the_chart_before(@TempDir Path chart) throws IOException {
        write(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: probe, version: 0.1.0}");
        write(chart.resolve("charts/sub/Chart.yaml"), "{apiVersion: v2, name: sub, version: 0.1.0}");
        write(chart.resolve("charts/sub/templates/gone.yaml"), "gone: 1");
        write(chart.resolve("templates/changed.yaml"), "changed: 1");
        assertThat(OfflineHelm.template(chart, helm -> {})).contains("gone: 1", "changed: 1");

        Files.delete(chart.resolve("charts/sub/Chart.yaml"));
        Files.delete(chart.resolve("charts/sub/templates/gone.yaml"));
        write(chart.resolve("templates/changed.yaml"), "changed: 2");

        assertThat(OfflineHelm.template(chart, helm -> {}))
                .contains("changed: 2")
                .doesNotContain("gone");
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
