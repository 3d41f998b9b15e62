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

/** {@code .ci/run} among programs that only write down how they were called. */
@Tag("servers")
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
        Files.copy(Path.of(".ci/run"), checkout.resolve(".ci/run"));
        for (String program : List.of(
                "verify", "dist/check", "src/test/musl-program", "bin/mvn", "bin/make", "bin/npm", "bin/apt-get")) {
            Sandbox.executable(checkout.resolve(program), FAKE);
        }
        Sandbox.executable(checkout.resolve("bin/python3"), "");
        Sandbox.executable(checkout.resolve("bin/actionlint"), FAKE);
        Sandbox.executable(
                checkout.resolve("bin/micromamba"), FAKE + "mkdir -p \"$5/bin\" && cp bin/actionlint \"$5/bin\"\n");
        Sandbox.executable(
                checkout.resolve(".ci/long-tests"), "printf '%s\\n' \"servers A#$1\" 'servers B#b' 'cluster C#c'\n");
        Sandbox.executable(checkout.resolve(".ci/as-user"), "AS=user exec \"$@\"\n");
        for (String awk : List.of("awk", "gawk", "mawk")) {
            Sandbox.executable(checkout.resolve("bin/" + awk), "echo " + awk + "\n");
        }
    }

    @Test
    void the_quick_suite_comes_first_and_every_stage_is_in_the_summary() throws Exception {
        Outcome outcome = run("nothing", "--skip", "contract,cluster");

        assertThat(outcome.exitCode()).as(outcome.err()).isZero();
        assertThat(calls())
                .filteredOn(call -> call.contains("-Dreports"))
                .first()
                .asString()
                .endsWith("/quick");
        assertThat(results(outcome, "passed"))
                .contains("quick", "slow", "servers", "pod", "clients", "dist", "workflows")
                .contains("long", "background");
        assertThat(results(outcome, "skipped")).containsExactlyInAnyOrder("contract", "cluster");
    }

    @Test
    void the_help_shows_how_to_choose_stages() throws Exception {
        Outcome outcome = run("nothing", "--help");

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).contains(".ci/run --skip contract,cluster");
    }

    @Test
    void only_the_missing_linters_are_installed() throws Exception {
        Sandbox.executable(checkout.resolve("bin/python3"), "exit 1\n");

        run("nothing", "clients");

        assertThat(calls())
                .filteredOn(call -> call.startsWith("apt-get install"))
                .singleElement()
                .asString()
                .contains("python3-pip")
                .doesNotContain("npm", "make");
    }

    @Test
    void what_cannot_be_installed_is_named_before_anything_runs() throws Exception {
        Outcome outcome = run("nothing", "--skip", "dist");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err())
                .contains("the stage cluster needs", "the stage contract needs")
                .endsWith(".ci/run --skip dist,cluster,contract\n");
        assertThat(folder.resolve("calls")).doesNotExist();
    }

    @Test
    void only_the_quick_suite_runs_as_an_ordinary_user_and_with_gawk() throws Exception {
        Sandbox.executable(checkout.resolve("verify"), "echo \"$1 ${AS:-root} $(awk)\" >>\"$CALLS\"\n");

        run("nothing", "quick", "servers");

        assertThat(calls())
                .filteredOn(call -> !call.startsWith("mvn"))
                .containsExactly("-Pschemas user gawk", "servers root mawk");
    }

    @Test
    void only_the_first_two_builds_may_compile_and_only_one_of_them_lints() throws Exception {
        withCluster();

        run("nothing", "--skip", "contract");

        assertThat(calls())
                .filteredOn(call -> call.matches("verify (?!programs).*|mvn .*(compile|package).*"))
                .filteredOn(call -> !call.contains("-Dbuilt"))
                .satisfiesExactly(
                        call -> assertThat(call).contains("-Pschemas", "-Dlint.phase=none"),
                        call -> assertThat(call).contains("-Pschemas", "-DexcludedGroups=cases"));
    }

    @ParameterizedTest
    @CsvSource({"nothing, 0", "verify cluster, 1", "cluster add, 1"})
    void the_cluster_has_its_images_before_its_tests_and_is_always_taken_down(String failing, int exitCode)
            throws Exception {
        withCluster();

        assertThat(run(failing, "--skip", "contract").exitCode()).isEqualTo(exitCode);

        assertThat(calls())
                .map(call -> call.replaceFirst("^(\\S+ \\S+) .*", "$1"))
                .containsSubsequence("cluster up", "cluster policies", "cluster add", "verify cluster")
                .containsOnlyOnce("cluster down")
                .containsSubsequence("verify cluster", "cluster down", "verify servers");
    }

    @Test
    void the_chosen_long_tests_run_alone_after_the_others_and_the_log_says_how_to_repeat_them() throws Exception {
        withCluster();

        Outcome outcome = run("nothing", "cluster", "long");

        assertThat(calls())
                .filteredOn(call -> call.startsWith("verify"))
                .allMatch(call -> call.contains("-Drotation=abc"))
                .satisfiesExactly(
                        call -> assertThat(call).contains("verify cluster", "-DexcludedGroups=long"),
                        call -> assertThat(call).contains("verify cluster", "-Dtest=C#c -DforkCount=1"),
                        call -> assertThat(call).contains("verify servers", "-Dtest=A#abc,B#b -DforkCount=1"));
        assertThat(outcome.out()).contains("./verify servers '-Dtest=A#abc,B#b'", "ROTATION=abc .ci/run");
    }

    @Test
    void a_run_without_the_stage_leaves_a_cluster_alone() throws Exception {
        withCluster();

        run("nothing", "quick");
        run("nothing", "--skip", "contract,cluster");

        assertThat(calls()).isNotEmpty().noneMatch(call -> call.startsWith("cluster"));
    }

    private void withCluster() throws IOException {
        Sandbox.executable(folder.resolve("shared/cluster/cluster"), FAKE + "echo KUBECONFIG=/none/main/kubeconfig\n");
    }

    @ParameterizedTest
    @CsvSource({
        "verify programs,  prepare_programs",
        "test-compile,     prepare_classes",
        "verify -Pschemas, quick",
        "-Dgroups=slow,    slow",
        "-Dskip.pod,       servers",
        "-Dskip.others,    pod",
        "-Dtest=A,         long",
        "-Dgroups=back,    background",
        "make -C,          clients",
        "actionlint .git,  workflows",
        "-Pdist,           dist"
    })
    void a_failure_anywhere_fails_the_run_and_the_other_stages_still_run(String failing, String stage)
            throws Exception {
        Outcome outcome = run(failing, "--skip", "contract,cluster");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(results(outcome, "FAILED with exit code 7")).containsExactly(stage);
        assertThat(results(outcome, ""))
                .contains("quick", "slow", "servers", "pod", "clients", "contract", "dist", "cluster");
    }

    @Test
    void the_log_ends_with_the_tests_that_failed() throws Exception {
        String failure = "redisha.pod.GuardTest.starts -- Time elapsed: 2 s <<< FAILURE!\n"
                + "a line of a long message\n".repeat(50)
                + "\tat redisha.pod.GuardTest.starts(GuardTest.java:1)\n";
        Files.writeString(folder.resolve("report"), failure + "\tat the rest of the stack\n");
        Sandbox.executable(
                checkout.resolve("verify"),
                """
                case $* in *-Dreports=reports/slow*) ;; *) exit 0 ;; esac
                mkdir -p target/reports/slow
                cp ../report target/reports/slow/redisha.pod.GuardTest.txt
                exit 1
                """);

        assertThat(run("nothing", "--skip", "contract,cluster").out()).endsWith(failure);
        assertThat(checkout.resolve("target/reports/slow/redisha.pod.GuardTest.txt"))
                .exists();
    }

    /** Each of the two stages ends only when the other has begun. */
    @Test
    void the_tests_that_compute_run_beside_the_cluster_and_end_before_those_with_servers() throws Exception {
        withCluster();
        Sandbox.executable(
                checkout.resolve("verify"),
                """
                meet() { timeout 60 sh -c "until [ -e $1 ]; do sleep 0.1; done" || exit 1; }
                case $* in
                    */slow) touch slow && meet cluster && sleep 1 && touch computed ;;
                    */cluster) touch cluster && meet slow ;;
                    */servers | */pod) test -e computed ;;
                esac
                """);

        Outcome outcome = run("nothing", "--skip", "contract");

        assertThat(outcome.exitCode()).as(outcome.out()).isZero();
    }

    @Test
    void stages_in_the_background_that_are_killed_fail_the_run() throws Exception {
        Sandbox.executable(checkout.resolve("dist/check"), "kill -KILL 0\n");

        Outcome outcome = run("nothing", "--skip", "contract,cluster");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(results(outcome, "FAILED")).containsExactly("leftover");
    }

    @Test
    void only_the_named_stages_run() throws Exception {
        assertThat(run("nothing", "servers").exitCode()).isZero();
        assertThat(run("nothing", "quick", "server").err()).contains("there is no stage 'server'");
        assertThat(run("nothing", "--skip", "quick,pods").err()).contains("there is no stage 'pods'");

        assertThat(calls()).satisfiesExactly(call -> assertThat(call).endsWith("test-compile"), call -> assertThat(call)
                .startsWith("verify servers"));
    }

    private Outcome run(String failing, String... stages) throws Exception {
        List<String> command = new ArrayList<>(List.of(Programs.path("bash").toString(), ".ci/run"));
        command.addAll(List.of(stages));
        Map<String, String> variables = Map.of(
                "PATH",
                checkout.resolve("bin") + ":" + System.getenv("PATH"),
                "CALLS",
                folder.resolve("calls").toString(),
                "ROTATION",
                "abc",
                "FAILING",
                failing);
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
                .filter(line -> line.matches("\\w+( +(\\d+:\\d\\d|-)){3}  " + result + ".*"))
                .map(line -> line.split(" ")[0])
                .toList();
    }
}
