package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.Checkout.Outcome;

/** {@code .ci/run} among programs that only write down how they were called. */
@Tag("servers")
class CiRunTest {
    private static final String SERVERS = "verify servers -Pschemas -DexcludedGroups=long -Dcases=some";

    private static final String FAKE =
            """
            call="${0##*/} $*"
            echo "$call" >>"$CALLS"
            case $call in *"$FAILING"*) exit 7 ;; esac
            """;

    @TempDir
    private Path folder;

    private Path checkout;

    @BeforeEach
    void fakeCheckout() throws IOException {
        checkout = Files.createDirectories(folder.resolve("checkout/.ci")).getParent();
        Files.copy(Path.of(".ci/run"), checkout.resolve(".ci/run"));
        for (String program : List.of("verify", "dist/check", "bin/mvn", "bin/make", "bin/npm", "bin/gofmt")) {
            Sandbox.executable(checkout.resolve(program), FAKE);
        }
        Sandbox.executable(checkout.resolve("bin/python3"), "");
        for (String version : List.of("17", "25")) {
            Sandbox.executable(folder.resolve(version + "/bin/javac"), "echo javac " + version + ".0.1\n");
        }
    }

    @Test
    void the_quick_suite_comes_first_and_every_stage_is_in_the_summary() throws Exception {
        Outcome outcome = run("nothing");

        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        assertThat(calls()).startsWith("verify -Pschemas").contains(SERVERS);
        assertThat(results(outcome, "passed")).contains("quick", "servers", "clients", "jdk25", "dist");
        assertThat(results(outcome, "did not run")).containsExactly("contract", "cluster");
    }

    @ParameterizedTest
    @CsvSource({
        "verify -Pschemas, quick",
        "verify servers,   servers",
        "make -C,          clients",
        "test-compile,     jdk25",
        "surefire:test,    jdk25",
        "-Pdist,           dist"
    })
    void a_failure_anywhere_fails_the_run_and_the_other_stages_still_run(String failing, String stage)
            throws Exception {
        Outcome outcome = run(failing);

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(results(outcome, "FAILED with exit code 7")).containsExactly(stage);
        assertThat(results(outcome, ""))
                .contains("quick", "servers", "clients", "contract", "jdk25", "dist", "cluster");
    }

    @Test
    void the_log_ends_with_the_tests_that_failed() throws Exception {
        String failure = "redisha.pod.GuardTest.starts -- Time elapsed: 2 s <<< FAILURE!\nexpected: master\n";
        Path reports = Files.createDirectories(checkout.resolve("target/surefire-reports"));
        Files.writeString(reports.resolve("redisha.pod.GuardTest.txt"), failure);

        assertThat(run("verify servers").out()).endsWith(failure);
    }

    @Test
    void only_the_named_stages_run() throws Exception {
        assertThat(run("nothing", "servers").exitCode()).isZero();
        assertThat(run("nothing", "quick", "server").err()).contains("there is no stage 'server'");

        assertThat(calls()).containsExactly(SERVERS);
    }

    private Outcome run(String failing, String... stages) throws Exception {
        List<String> command = new ArrayList<>(List.of(Programs.path("bash").toString(), ".ci/run"));
        command.addAll(List.of(stages));
        Map<String, String> variables = Map.of(
                "PATH", checkout.resolve("bin") + ":" + System.getenv("PATH"),
                "JAVA17_HOME", folder.resolve("17").toString(),
                "JAVA25_HOME", folder.resolve("25").toString(),
                "CALLS", folder.resolve("calls").toString(),
                "FAILING", failing);
        return Checkout.run(checkout, variables, new byte[0], command);
    }

    private List<String> calls() throws IOException {
        return Files.readAllLines(folder.resolve("calls"));
    }

    /** The stages that have this result in the summary. */
    private static List<String> results(Outcome outcome, String result) {
        return outcome.out()
                .lines()
                .dropWhile(line -> !line.startsWith("== all"))
                .filter(line -> line.matches("\\w+ +\\d+:\\d\\d  " + result + ".*"))
                .map(line -> line.split(" ")[0])
                .toList();
    }
}
