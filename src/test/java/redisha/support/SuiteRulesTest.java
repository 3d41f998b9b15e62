package redisha.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the extensions do for every test. */
class SuiteRulesTest {
    @Test
    void a_quick_test_gets_no_listed_program() {
        assertThat(Programs.all()).isNotEmpty().allSatisfy(program -> assertThatThrownBy(
                        () -> Programs.path(program.name()))
                .hasMessageContaining("Give it @Tag(\"servers\")"));
    }

    @Test
    @Tag("servers")
    void a_server_test_gets_it() {
        assertThat(Programs.path("redis-server")).isExecutable();
    }

    @Test
    void a_failure_names_the_folder_with_the_logs(@TempDir Path pod, @TempDir Path failures) throws IOException {
        Files.writeString(Files.createDirectory(pod.resolve("member0")).resolve("guard.log"), "waiting");
        Files.writeString(pod.resolve("dump.rdb"), "data");
        AssertionError failure = new AssertionError("no master");

        Throwable reported = KeptLogs.withLogs(failure, List.of(pod), failures);

        try (Stream<Path> folders = Files.list(failures)) {
            Path kept = folders.findFirst().orElseThrow();
            assertThat(reported)
                    .hasMessageContainingAll("no master", kept.toString())
                    .hasCause(failure);
            assertThat(kept.resolve("member0/guard.log")).hasContent("waiting");
            assertThat(kept.resolve("dump.rdb")).doesNotExist();
        }
    }

    @Test
    void a_failure_without_logs_stays_as_it_is(@TempDir Path folder) {
        AssertionError failure = new AssertionError("no master");

        assertThat(KeptLogs.withLogs(failure, List.of(folder), folder)).isSameAs(failure);
    }
}
