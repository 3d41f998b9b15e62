package redisha.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.manifest.OutputFolder;
import redisha.support.CommandRun;
import redisha.support.GoldenFile;

/** What the user wrote has its effect, or gets a message with its place. */
@Tag("slow")
@Tag("gate")
class MistakesInValuesTest {
    private static final Path CASES = Path.of("src/test/resources/settings/mistakes.txt");

    @TempDir
    private Path folder;

    @Test
    void each_mistake_gets_a_message_with_a_place_and_without_the_password() throws IOException {
        StringBuilder all = new StringBuilder();
        SoftAssertions softly = new SoftAssertions();
        for (String line : Files.readAllLines(CASES)) {
            all.append(line.startsWith(" ") ? "" : line + "\n");
            if (Character.isLetter(line.charAt(0))) {
                String[] parts = line.split(" ", 2);
                CommandRun run = CommandRun.of(
                        parts[1].replace("\\n", "\n"), "render", "--no-validate", "--notes=false", "-f", "-");
                String passed = run.errors().contains("warning: ") ? "warning" : "fine";
                softly.assertThat(List.of(passed, "findings", "error", "bug").get(run.exitCode()))
                        .as("%s: %s", line, run.errors())
                        .isEqualTo(parts[0]);
                softly.assertThat(run.errors().lines())
                        .allMatch(each -> each.contains("<stdin>:") && !each.contains("hunter2"));
                all.append(run.errors().replace("<stdin>:", "").indent(2));
            }
        }
        softly.assertAll();
        GoldenFile.holds(CASES, all.toString());
    }

    @Test
    void a_second_file_has_its_values_under_the_same_alias() throws IOException {
        Path first = Files.writeString(folder.resolve("a.yaml"), "cache: {hardAntiAffinity: false}");

        assertThat(CommandRun.of("cache: {auth: true, existingSecret: p}", "values", "-f", first, "-f", "-")
                        .output())
                .contains("\nauth: true");
        assertThat(CommandRun.of("{a: 1, b: 2, passwordSecret: p}", "values", "-f", first, "-f", "-")
                        .errors())
                .contains("passwordSecret: is not read");
    }

    @Test
    void validate_reads_the_values_in_a_config_map_as_render_does() {
        String values =
                "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {values.yaml: 'redis-ha: {replicas: 4}'}}";

        assertThat(CommandRun.of(values, "validate", "-f", "-").output()).contains("ha/even-members");
    }

    @Test
    void set_file_decodes_as_a_values_file_is_decoded() throws IOException {
        assertThat(withFile("\uFEFFé".getBytes(UTF_16LE)))
                .isEqualTo(withFile("\uFEFFé".getBytes(UTF_8)))
                .isEqualTo(withFile("é".getBytes(UTF_8)));
        assertThat(withFile("é".getBytes(UTF_8)).output()).contains("é");
        assertThat(withFile("é".getBytes(ISO_8859_1)).errors()).contains("not valid UTF-8");
        assertThat(withFile("ab".getBytes(UTF_16LE)).errors()).contains("NUL");
    }

    @Test
    void an_argument_that_java_could_not_decode_is_refused() {
        assertThat(CommandRun.of("", "render", "--set", "labels.a=\uFFFD").errors())
                .contains("LC_ALL=C.UTF-8");
    }

    @Test
    void only_the_first_unknown_keys_get_a_suggestion() {
        String values = IntStream.range(0, 900)
                .mapToObj(i -> "hardAntiAffinity" + i + ": 1\n")
                .collect(Collectors.joining());

        assertThat(CommandRun.of(values, "render", "-f", "-").errors().lines())
                .hasSize(900)
                .filteredOn(line -> line.contains("Did you mean"))
                .hasSize(200);
    }

    @Test
    void deep_json_is_refused() {
        CommandRun run = CommandRun.of("{\"items\":" + "[".repeat(5000), "capacity", "--cluster", "-");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.errors()).contains("nested too deeply");
    }

    @Test
    void hints_name_what_the_user_needs() {
        Path out = folder.resolve("o");

        assertThat(CommandRun.of("", "render", "-d", out, "--notes").errors())
                .contains("apply -k " + out)
                .doesNotContain("manifests.yaml");
        assertThat(OutputFolder.reason(new AccessDeniedException("/.o-123"))).isEqualTo("permission denied");
        assertThat(CommandRun.of("", "explain", "password").errors()).contains("redisPassword");
        assertThat(CommandRun.of("", "explain", "redis.tls").errors()).contains("tls.enabled");
    }

    @ParameterizedTest
    @CsvSource({
        "redis, 8.8.0, redis, 7.2.8, 2",
        "redis, 8.8.0, valkey, 9.0.8, 2",
        "redis, 7.2.8, valkey, 9.0.8, 0",
        "valkey, 9.1.0, redis, 8.8.0, 2",
        "valkey, 9.0.8, valkey, 8.1.0, 2",
        "valkey, 8.1.0, redis, 7.2.8, 0"
    })
    void from_refuses_an_image_that_cannot_read_the_data(
            String old, String oldTag, String image, String tag, int exitCode) {
        String installed = CommandRun.of(
                        "", "render", "--no-validate", "--set", "image.repository=" + old + ",image.tag=" + oldTag)
                .output();

        CommandRun run = CommandRun.of(
                installed,
                "render",
                "--no-validate",
                "--from",
                "-",
                "--set",
                "image.repository=" + image + ",image.tag=" + tag);

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(exitCode);
        assertThat(run.errors().contains("cannot read the data")).isEqualTo(exitCode == 2);
    }

    private CommandRun withFile(byte[] bytes) throws IOException {
        return CommandRun.of(
                "",
                "values",
                "--show-secrets",
                "--set-file",
                "redisPassword=" + Files.write(folder.resolve("text"), bytes));
    }
}
