package redisha.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;
import redisha.support.GoldenRun;

/** A verdict says what was read, and how to make it stricter. */
class VerdictTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    check                                        | only the default values
                    capacity --nodes 3 -o github                 | only the default values
                    check -f - --profile home-lab                | standard input, --profile home-lab
                    validate --set auth=true,redisPassword=zq7x  | the default values, --set
                    validate -f examples/standby/values.yaml     | examples/standby/values.yaml
                    """)
    void it_names_its_input(String line, String input) {
        assertThat(run(line).output()).contains("\nChecked: " + input + "\n").doesNotContain("zq7x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check --set replicas=4",
                "validate --set replicas=4",
                "check --nodes 1 --profile home-lab",
                "capacity --nodes 1 --profile home-lab",
                "render --set redis.config.maxmemory=2gb,redis.resources.limits.memory=1Gi"
            })
    void the_option_that_a_pass_names_fails_it(String line) {
        CommandRun passed = run(line);
        String said = passed.errors() + passed.output();
        assertThat(passed.exitCode()).isZero();
        assertThat(said).contains("To fail on");

        CommandRun failed = run(line + said.replaceFirst("(?s).*?To fail on [^,]*, use( [^.]*).*", "$1"));

        assertThat(failed.exitCode()).isOne();
        assertThat(failed.errors() + failed.output()).doesNotContain("To fail on");
    }

    @Test
    void a_values_file_in_the_folder_is_named_and_not_read() throws Exception {
        Files.writeString(folder.resolve("values.yaml"), "replicas: 4");

        assertThat(inFolder("check")).contains("Passed. No findings.", "values.yaml in this folder was not read");
        assertThat(inFolder("check", "-f", "./values.yaml")).contains("warning").doesNotContain("not read");
    }

    @Test
    void the_ignore_file_in_the_folder_is_read() throws Exception {
        Files.writeString(folder.resolve("map.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: My_Map}}");
        Files.writeString(folder.resolve(".redisha.yaml"), "ignore: [{rule: bad-object-name, reason: known}]");

        assertThat(inFolder("validate", "map.yaml")).contains("no findings, 1 ignored");
    }

    private static CommandRun run(String line) {
        return CommandRun.of("replicas: 3", GoldenRun.words(line).toArray());
    }

    private String inFolder(String... arguments) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "redisha.command.Main"));
        line.addAll(List.of(arguments));
        Process process = new ProcessBuilder(line)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
