package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redisha.manifest.KubeVersion;
import redisha.model.Project;
import redisha.support.ProjectVersion;
import redisha.values.MergedValues;
import redisha.values.ValuesSchema;

/** {@code charts/redis-ha} is what {@code redisha chart} writes, with redisha's version. {@code -Dgolden.update=true} writes it again. */
class ChartIsFreshTest {
    private static final Pattern LIKE_HELMS =
            Pattern.compile("[ ($]\\.(release|values|files|chart|template|capabilities)\\b");
    private static final Pattern NUMBERED = Pattern.compile("define \"[^\"]*[a-z]{2}\\d+\"");

    @Test
    void the_chart_in_the_repository_is_the_generated_one() throws IOException {
        MergedValues defaults = MergedValues.of(ValuesSchema.load(), List.of());
        String version = ProjectVersion.read();
        Chart chart = ChartMaker.make(
                new ChartRequest("redis-ha", version, "", defaults, Set.of(), KubeVersion.NEWEST, false),
                new ArrayList<>());
        if (Boolean.getBoolean("golden.update")) {
            ChartFiles.folder(Path.of("charts"), chart);
        }
        Path folder = Path.of("charts/redis-ha");
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(file -> Files.isRegularFile(file) && !file.endsWith(".written-by-redisha"))
                            .map(file -> folder.relativize(file).toString()))
                    .containsExactlyInAnyOrderElementsOf(chart.files().keySet());
        }
        chart.files().forEach((path, text) -> assertThat(folder.resolve(path))
                .as("run: ./redisha chart -d charts --chart-version " + version)
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(text));
    }

    @Test
    void a_release_shows_the_version_of_the_project() throws IOException {
        assertThat(Project.VERSION).isEqualTo(ProjectVersion.read());
    }

    @Test
    void a_template_has_comments_only_in_its_heading() {
        ChartTemplates.of("redis-ha", ValuesSchema.load().key("").orElseThrow())
                .forEach((path, text) -> assertThat(text.lines().skip(2))
                        .as(path)
                        .noneMatch(line -> line.contains("{{/*") || line.contains("{{- /*")));
    }

    @Test
    void a_helm_user_can_read_the_templates() {
        ChartTemplates.of("redis-ha", ValuesSchema.load().key("").orElseThrow()).forEach((path, text) -> {
            if (path.startsWith("templates/")) {
                assertThat(text.lines().findFirst().orElse(""))
                        .as("%s: begin its source in templates/ with a comment that says what it is for", path)
                        .startsWith("{{/*");
                assertThat(text.lines())
                        .as("%s has no long line", path)
                        .noneMatch(line -> line.length() > 160)
                        .as("%s has no name that differs from one of Helm only in its case", path)
                        .noneMatch(LIKE_HELMS.asPredicate())
                        .as("%s has no numbered template", path)
                        .noneMatch(NUMBERED.asPredicate());
            }
        });
    }
}
