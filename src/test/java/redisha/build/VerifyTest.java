package redisha.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.support.Programs;
import redisha.support.Sandbox;
import redisha.support.Sandbox.Outcome;
import redisha.support.Sandbox.Shell;

/** {@code ./verify} among programs of which some are missing. */
@Tag("servers")
class VerifyTest {
    private static final String LIST = "src/test/programs.txt";
    private static final String ROOT = "echo 0";
    private static final String SOMEBODY = "echo 1000";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void maven_runs_when_nothing_is_missing(Shell shell) throws Exception {
        Sandbox sandbox = sandbox(shell).program("frobnicate", "").program("twiddle", "");

        assertThat(sandbox.run("verify", "servers", "-Da=b c").exitCode()).isZero();
        assertThat(sandbox.log()).containsExactly("mvn -B test -Pservers -Da=b c");
    }

    @ParameterizedTest
    @EnumSource
    void without_the_right_to_install_each_missing_program_is_named_as_the_tests_name_it(Shell shell) throws Exception {
        Sandbox sandbox = sandbox(shell).program("id", SOMEBODY).program("apt-get", "echo apt-get >>\"$SANDBOX/log\"");

        Outcome outcome = sandbox.run("verify", "servers");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err())
                .isEqualTo(Programs.complaint(Programs.read(sandbox.root().resolve(LIST))))
                .contains("frobnicate: on Debian or Ubuntu apt-get install frob-tools, on Alpine apk add frob");
        assertThat(sandbox.log()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void root_on_debian_gets_what_is_missing(Shell shell) throws Exception {
        Sandbox sandbox = sandbox(shell).program("id", ROOT).program("twiddle", "");
        sandbox.program(
                "apt-get",
                """
                echo "apt-get $*" >>"$SANDBOX/log"
                [ "$1" = update ] || cp /bin/true "${0%/*}/frobnicate"
                """);

        assertThat(sandbox.run("verify", "servers").exitCode()).isZero();
        assertThat(sandbox.log())
                .containsExactly(
                        "apt-get update",
                        "apt-get install -y --no-install-recommends frob-tools",
                        "mvn -B test -Pservers");
    }

    @ParameterizedTest
    @EnumSource
    void under_sudo_root_has_the_groups_of_the_user(Shell shell) throws Exception {
        Sandbox sandbox = sandbox(shell).program("frobnicate", "").program("twiddle", "");
        sandbox.set("SUDO_USER", "somebody")
                .program("id", "case $* in -u) echo 0 ;; '-G somebody') echo 1000 27 ;; esac")
                .program("setpriv", "echo \"setpriv $*\" >>\"$SANDBOX/log\"");

        assertThat(sandbox.run("verify", "servers").exitCode()).isZero();
        assertThat(sandbox.log()).containsExactly("setpriv --groups 1000,27 mvn -B test -Pservers");
    }

    @ParameterizedTest
    @EnumSource
    void a_failed_installation_stops_everything(Shell shell) throws Exception {
        Sandbox sandbox = sandbox(shell).program("id", ROOT).program("apt-get", "exit 100");

        assertThat(sandbox.run("verify", "servers").exitCode()).isEqualTo(100);
        assertThat(sandbox.log()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_missing_maven_is_named(Shell shell) throws Exception {
        Sandbox sandbox =
                sandbox(shell).program("frobnicate", "").program("twiddle", "").without("mvn");

        Outcome outcome = sandbox.run("verify", "servers");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("no mvn on PATH").contains("Install Maven 3.10");
    }

    @ParameterizedTest
    @EnumSource
    void others_install_through_sudo_only_after_they_agreed(Shell shell) throws Exception {
        Sandbox sandbox =
                sandbox(shell).program("id", SOMEBODY).program("twiddle", "").program("apt-get", "exit 100");
        sandbox.program(
                "sudo",
                """
                echo "sudo $*" >>"$SANDBOX/log"
                [ "$2" = update ] || cp /bin/true "${0%/*}/frobnicate"
                """);
        Path verify = sandbox.root().resolve("verify");

        for (String answer : new String[] {"", "\n", "no\n"}) {
            Outcome outcome = Sandbox.outcome(sandbox.start(sandbox.root(), verify, "servers"), answer);
            assertThat(outcome.exitCode()).isEqualTo(2);
            assertThat(outcome.err()).contains("frob-tools", "with sudo apt-get? [y/N]");
            assertThat(sandbox.log()).isEmpty();
        }

        assertThat(Sandbox.outcome(sandbox.start(sandbox.root(), verify, "servers"), "y\n")
                        .exitCode())
                .isZero();
        assertThat(sandbox.log())
                .containsExactly(
                        "sudo apt-get update",
                        "sudo apt-get install -y --no-install-recommends frob-tools",
                        "mvn -B test -Pservers");
    }

    @ParameterizedTest
    @CsvSource({"--help, 0, ./verify servers", "-o servers, 2, name one suite", "servers cluster, 2, name one suite"})
    void help_and_a_misplaced_suite_run_nothing(String arguments, int exitCode, String said) throws Exception {
        Sandbox sandbox = sandbox(Shell.BUSYBOX);

        Outcome outcome = sandbox.run("verify", arguments.split(" "));

        assertThat(outcome.exitCode()).isEqualTo(exitCode);
        assertThat(outcome.out() + outcome.err()).contains(said);
        assertThat(sandbox.log()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            ''                             | false | -Pquick -Dbuilt
            quick                          | false | -Pquick -Dbuilt
            -Pschemas                      | false | -Pquick -Pschemas -Dbuilt
            -Dtest=GoldenTest              | false | -Dtest=GoldenTest
            -Dtest=GoldenTest,GuardTest#a  | true  | -Dtest=GoldenTest,GuardTest#a
            -Dtest=redisha.pod.Gua*        | true  | -Dtest=redisha.pod.Gua*
            -Dgroups=slow                  | true  | -Dgroups=slow
            servers                        | true  | -Pservers
            servers -Dtest=GoldenTest      | true  | -Dtest=GoldenTest
            all                            | true  | -Pquick -Dbuilt; -Pservers -Dbuilt
            programs                       | true  | ''
            cluster -DexcludedGroups=long  | true  | -Pcluster -DexcludedGroups=long
            -P cluster                     | true  | -Pcluster -P cluster
            -D test=GuardTest              | true  | -D test=GuardTest
            -Pcluster                      | true  | -Pcluster -Pcluster
            """)
    void the_arguments_choose_the_suite(String arguments, boolean needsPrograms, String runs) throws Exception {
        String[] words = arguments.isEmpty() ? new String[0] : arguments.split(" ");
        Sandbox sandbox = sandbox(Shell.BUSYBOX);

        if (needsPrograms) {
            assertThat(sandbox.run("verify", words).err()).contains("programs that are not installed");
            sandbox.program("frobnicate", "").program("twiddle", "");
        }

        assertThat(sandbox.run("verify", words).exitCode()).isZero();
        List<String> tests = sandbox.log().stream()
                .filter(line -> line.startsWith("mvn -B test "))
                .toList();
        assertThat(String.join("; ", tests).replace("mvn -B test ", "")).isEqualTo(runs);
    }

    @ParameterizedTest
    @CsvSource({"validate, the linters have failed", "test-compile, ''"})
    void no_test_runs_after_the_linters_or_the_compiler_have_failed(String phase, String said) throws Exception {
        Sandbox sandbox =
                sandbox(Shell.DASH).program("mvn", "echo \"$*\" >>\"$SANDBOX/log\"; [ \"$2\" != " + phase + " ]");

        Outcome outcome = sandbox.run("verify", "-o");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains(said);
        assertThat(sandbox.log()).containsExactlyInAnyOrder("-B validate -o", "-B test-compile -o -Dlint.phase=none");
    }

    @ParameterizedTest
    @EnumSource
    void the_quick_suite_installs_nothing_and_gets_programs_that_fail(Shell shell) throws Exception {
        Sandbox sandbox = sandbox(shell).program("id", ROOT).program("apt-get", "exit 100");

        assertThat(sandbox.run("verify").exitCode()).isZero();

        Outcome refused = sandbox.run("target/refused-programs/twiddle");
        assertThat(refused.exitCode()).isEqualTo(127);
        assertThat(refused.err()).contains("must not run twiddle");
    }

    @ParameterizedTest
    @EnumSource
    void a_failure_of_the_quick_suite_fails_all(Shell shell) throws Exception {
        Sandbox sandbox =
                sandbox(shell).program("frobnicate", "").program("twiddle", "").program("mvn", "[ \"$3\" != -Pquick ]");

        assertThat(sandbox.run("verify", "all").exitCode()).isEqualTo(1);
    }

    @Test
    void a_misspelt_suite_is_refused() throws Exception {
        Outcome outcome = sandbox(Shell.DASH).run("verify", "server");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("there is no suite 'server'. Write servers, cluster, all");
    }

    private Sandbox sandbox(Shell shell) throws IOException {
        return new Sandbox(folder, shell)
                .copy("verify")
                .program("javac", "")
                .program("chmod", "exec chmod \"$@\"")
                .file("src/test/java/GoldenTest.java", "class GoldenTest {}")
                .file("src/test/java/pod/GuardTest.java", "@Tag(\"servers\") class GuardTest {}")
                .file(LIST, "# a comment\n\nfrobnicate frob-tools frob\ntwiddle  twiddle  twid\n")
                .program("mvn", "echo \"mvn $*\" >>\"$SANDBOX/log\"");
    }
}
