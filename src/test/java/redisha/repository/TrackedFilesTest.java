package redisha.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;

/** .gitignore hides only what the real Git does not track. */
@Tag("servers")
class TrackedFilesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    true                                 | false
                    git add -fN .gitignore               | false
                    git update-index --index-version 4   | false
                    git update-index --split-index       | false
                    git init --separate-git-dir ../moved | false
                    echo DIRC > .git/index               | true
                    rm -rf .git                          | true
                    """)
    void a_tracked_file_is_checked(String change, boolean isUnknown, @TempDir Path temp) throws Exception {
        Path top = temp.resolve("top");
        Path chart = Files.createDirectories(top.resolve("charts/shop"));
        Files.writeString(
                chart.resolve("Chart.yaml"),
                "{apiVersion: v2, name: shop, dependencies: [{name: redis-ha, version: 1.6.0}]}");
        Files.writeString(chart.resolve("a".repeat(200)), "");
        Path tracked = Files.writeString(chart.resolve("prod.yaml"), "redis-ha: {replicas: -1}");
        ProcessBuilder git =
                new ProcessBuilder("sh", "-ec", "git init; git add .; echo charts/ > .gitignore; " + change);
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        assertThat(git.directory(top.toFile()).start().waitFor()).isZero();
        Files.writeString(chart.resolve("try.yaml"), "redis-ha: {replicas: three}");

        CommandRun run = CommandRun.of("", "validate", top);

        assertThat(run.exitCode()).isOne();
        assertThat(run.output()).contains("[values/range]");
        assertThat(run.output().contains("[values/type]")).isEqualTo(isUnknown);
        if (!isUnknown) {
            assertThat(CommandRun.of("", "validate", tracked).output()).contains("[values/range]");
        }
    }
}
