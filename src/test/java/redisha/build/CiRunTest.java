package redisha.build;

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
import redisha.support.Checkout;
import redisha.support.Checkout.Outcome;
import redisha.support.Programs;
import redisha.support.Sandbox;

/** {@code .ci/run} hides no failure. The programs around it only write down how they were called. */
@Tag("servers")
@Tag("gate")
class CiRunTest {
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
        for (String file : List.of(".ci/run", ".ci/parts")) {
            Files.copy(Path.of(file), checkout.resolve(file));
        }
        for (String program : List.of("verify", "src/test/musl-program", "../shared/cluster/cluster")) {
            Sandbox.executable(checkout.resolve(program), FAKE);
        }
        for (String program : List.of("mvn", "make", "apt-get", "python3", "actionlint", "gawk", "mawk")) {
            Sandbox.executable(checkout.resolve("bin/" + program), FAKE);
        }
        Sandbox.executable(checkout.resolve("bin/micromamba"), "mkdir -p \"$5/bin\" && cp bin/actionlint \"$5/bin\"\n");
        Sandbox.executable(checkout.resolve(".ci/as-user"), "exec \"$@\"\n");
    }

    @ParameterizedTest
    @CsvSource({
        "nothing,",
        "verify programs, programs",
        "reports/quick,   quick",
        "actionlint .git, linters",
        "bench/clients,   linters",
        "reports/rules,   rules",
        "reports/checks,  checks",
        "reports/stories, stories"
    })
    void a_failure_anywhere_fails_the_gate_and_the_other_stages_still_run(String failing, String stage)
            throws Exception {
        Outcome outcome = run(failing);

        assertThat(outcome.exitCode()).as(outcome.err()).isEqualTo(stage == null ? 0 : 1);
        assertThat(outcome.out()
                        .lines()
                        .dropWhile(line -> !line.startsWith("== all"))
                        .skip(2))
                .hasSize(6)
                .allSatisfy(row -> assertThat(row)
                        .matches("\\w+ +\\d+:\\d\\d +\\d+:00  "
                                + (row.startsWith(stage + " ") ? "FAILED with exit code 7" : "passed")));
    }

    @Test
    void the_log_ends_with_a_failed_test_and_the_last_lines_of_its_servers() throws Exception {
        Sandbox.executable(
                checkout.resolve("verify"),
                """
                case $* in *reports/checks*) ;; *) exit 0 ;; esac
                mkdir -p target/reports/checks target/failures/GuardTest.starts/1/member0
                printf 'redisha.pod.GuardTest.starts <<< FAILURE!\\nno master\\n\\tat here\\n' >target/reports/checks/GuardTest.txt
                seq -f 'line %g' 100 >target/failures/GuardTest.starts/1/member0/guard.log
                exit 1
                """);

        assertThat(run("nothing").out())
                .containsSubsequence("== stories", "member0/guard.log", "line 100", "GuardTest.starts <<<", "no master")
                .doesNotContain("line 50");
    }

    @ParameterizedTest
    @CsvSource({"nothing, 0", "verify cluster, 1", "cluster add, 1"})
    void a_part_takes_its_cluster_down_whatever_happens(String failing, int exitCode) throws Exception {
        assertThat(run(failing, "cluster-moves").exitCode()).isEqualTo(exitCode);

        assertThat(Files.readAllLines(folder.resolve("calls"))).endsWith("cluster down");
    }

    @Test
    void a_misspelt_name_runs_nothing() throws Exception {
        Outcome outcome = run("nothing", "checks", "storys");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("there is no stage or part 'storys'");
        assertThat(folder.resolve("calls")).doesNotExist();
    }

    private Outcome run(String failing, String... stages) throws Exception {
        List<String> command = new ArrayList<>(List.of(Programs.path("bash").toString(), ".ci/run"));
        command.addAll(List.of(stages));
        Map<String, String> variables = Map.of(
                "PATH",
                checkout.resolve("bin") + ":" + System.getenv("PATH"),
                "CALLS",
                folder.resolve("calls").toString(),
                "KUBECONFIG",
                "/none/main/kubeconfig",
                "FAILING",
                failing);
        return Checkout.run(checkout, variables, new byte[0], command);
    }
}
