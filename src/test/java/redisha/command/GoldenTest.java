package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.compatibility.ReleasedVersion;
import redisha.support.GoldenFile;
import redisha.support.GoldenRun;

/**
 * Each folder {@code src/test/resources/golden/VERB/CASE} is a run of redisha and what came of it:
 *
 * <ul>
 *   <li>{@code args}: the command line, as one or more lines of words parted by blanks; quotes of either kind hold a word
 *       with blanks together, nothing escapes; {@code @/} where a path begins means the folder of the case
 *   <li>{@code stdin}: standard input, empty without it
 *   <li>{@code output.txt}: exit code, standard output, standard error and each file that the run left in its folder
 * </ul>
 *
 * Everything else is input. {@code mvn test -Dtest=GoldenTest -Dgolden.update=true} writes {@code output.txt} anew; read
 * the difference before you commit it.
 */
class GoldenTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    static Stream<String> cases() throws IOException {
        try (Stream<Path> verbs = Files.list(GOLDEN)) {
            return verbs.flatMap(GoldenTest::casesOf).sorted().toList().stream();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void the_output_is_as_written_down(String name, @TempDir Path scratch) throws IOException {
        Path folder = GOLDEN.resolve(name);

        GoldenFile.holds(folder.resolve("output.txt"), masked(new GoldenRun(folder, scratch).output()));
    }

    /** Lines of a rendering and checksums change with every script. */
    private static String masked(String output) {
        return output.replaceAll("(rendered(?: [\\w-]+)?):\\d+:", "$1:LINE:")
                .replaceAll("(checksum/\\S+:) \\p{XDigit}{64}", "$1 CHECKSUM");
    }

    @Test
    void a_masked_line_is_that_of_the_rendering() {
        List<String> lines =
                ReleasedVersion.run("render --set replicas=4").out().lines().toList();

        assertThat(ReleasedVersion.run("validate --set replicas=4 -o tap").out())
                .contains("(rendered:" + (lines.indexOf("  replicas: 4") + 1) + ":13)");
    }

    @Test
    void blanks_separate_words_except_in_quotes() {
        assertThat(GoldenRun.words(" render\n--set 'a b=\"c\"' -f=\"it's\" ''\n"))
                .isEqualTo(List.of("render", "--set", "a b=\"c\"", "-f=it's", ""));
    }

    @Test
    void an_at_sign_stands_for_the_folder_of_the_case(@TempDir Path temp) throws Exception {
        Path folder = Files.createDirectory(temp.resolve("case"));
        Files.writeString(folder.resolve("args"), "@/no-such-verb");

        assertThat(new GoldenRun(folder, Files.createDirectory(temp.resolve("scratch"))).output())
                .isEqualTo("exit 2\n=== stderr\nredisha: unknown command '@/no-such-verb'. Run 'redisha --help'.\n");
    }

    private static Stream<String> casesOf(Path verb) {
        try (Stream<Path> cases = Files.list(verb)) {
            return cases.map(each -> GOLDEN.relativize(each).toString()).toList().stream();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }
}
