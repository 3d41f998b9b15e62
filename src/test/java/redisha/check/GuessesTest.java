package redisha.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.CommandRun;
import redisha.support.OfflineHelm;

/** A guess is reported, and fails none of the steps of CI that the manual shows. */
@Tag("slow")
class GuessesTest {
    private static final String OWN_IMAGE = "image: {repository: registry.example.com/acme/redis}";

    @TempDir
    Path top;

    @Test
    void validate_passes_with_a_note() {
        CommandRun run = CommandRun.of(OWN_IMAGE, "validate", "-f", "-", "--fail-on", "warning");

        assertThat(run.exitCode()).isZero();
        assertThat(run.output()).contains("[half-mirrored]", "1 note");
    }

    @Test
    void the_chart_keeps_it_out_of_the_annotation_for_warnings() throws IOException {
        Path values = Files.writeString(top.resolve("values.yaml"), OWN_IMAGE);

        String rendered = OfflineHelm.template(
                Path.of("charts/redis-ha"),
                helm -> helm.withName("cache").withKubeVersion("1.33.0").withValuesFile(values));

        assertThat(rendered).contains("redisha.dev/notes", "[half-mirrored]").doesNotContain("redisha.dev/warnings");
    }

    @Test
    void a_namespace_that_an_overlay_gives_a_release_is_named_as_not_checked() throws IOException {
        CommandRun.of("", "render", "cache", "--output-dir", top.resolve("base"));
        String withoutOverlay = CommandRun.of("", "validate", top).output();
        Files.writeString(top.resolve("kustomization.yaml"), "{resources: [base], namespace: shop}");

        CommandRun run = CommandRun.of("", "validate", top, "--fail-on", "warning");

        assertThat(withoutOverlay).contains("no findings");
        assertThat(run.exitCode()).isZero();
        assertThat(run.output()).contains("is not checked: namespace");
    }
}
