package redisha.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Sandbox;
import redisha.support.Sandbox.Outcome;
import redisha.support.Sandbox.Shell;

/** {@code ./redisha} with a fake Maven and a fake Java that record how they were called. */
@Tag("servers")
class LauncherTest {
    private static final String FIRST_BUILD = "redisha: building (first run, about a minute) ...\n";
    private static final String LATER_BUILD =
            "redisha: building \\(the sources have changed; the last build took \\d+ seconds\\) \\.\\.\\.\n";
    private static final String MAVEN =
            """
            echo built >>"$SANDBOX/log"
            mkdir -p target
            echo jar >target/redisha.jar
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void the_first_run_builds_and_passes_arguments_and_input_on(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).program("mvn", MAVEN + "cat; echo noise\n");

        Process process = sandbox.start(sandbox.root(), sandbox.root().resolve("redisha"), "render", "a b", "");
        Outcome outcome = Sandbox.outcome(process, "replicas: 5\n");

        assertThat(outcome).isEqualTo(new Outcome(7, "[render][a b][]replicas: 5\n", FIRST_BUILD));
        assertThat(sandbox.log()).containsExactly("built");
    }

    @ParameterizedTest
    @EnumSource
    void the_next_run_is_quick_and_silent(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell);
        sandbox.run("redisha");
        sandbox.without("mvn").without("sed");

        assertThat(sandbox.run("redisha", "render")).isEqualTo(new Outcome(7, "[render]", ""));
    }

    static Stream<Arguments> sources() {
        return Stream.of(Shell.values())
                .flatMap(shell -> Stream.of("pom.xml", "cli/A.java", "templates/a", "schemas/a", "profiles/a")
                        .map(source -> Arguments.of(shell, source)));
    }

    @ParameterizedTest
    @MethodSource("sources")
    void a_newer_source_is_built(Shell shell, String source) throws Exception {
        Sandbox sandbox = checkout(shell).file(source, "");
        sandbox.run("redisha");
        aSecondAfterBuild(sandbox, source);

        assertThat(sandbox.run("redisha").err()).matches(LATER_BUILD);
    }

    @ParameterizedTest
    @EnumSource
    void a_removed_source_is_noticed(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).file("cli/B.java", "");
        sandbox.run("redisha");
        Files.delete(sandbox.root().resolve("cli/B.java"));
        aSecondAfterBuild(sandbox, "cli");

        assertThat(sandbox.run("redisha").err()).matches(LATER_BUILD);
    }

    /** The find of busybox compares whole seconds, which a real build outlasts. */
    @ParameterizedTest
    @EnumSource
    void a_file_edited_during_a_build_is_built_by_the_next_run(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).program("mvn", MAVEN + "sleep 1.1; touch cli/A.java; sleep 0.1\n");
        sandbox.run("redisha");

        assertThat(sandbox.run("redisha").err()).matches(LATER_BUILD);
    }

    @ParameterizedTest
    @EnumSource
    void a_jar_of_another_maven_run_is_not_used(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).file("target/redisha.jar", "half a jar");

        assertThat(sandbox.run("redisha").err()).isEqualTo(FIRST_BUILD);
    }

    @ParameterizedTest
    @EnumSource
    void a_build_says_what_it_is_doing(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell)
                .program("sleep", "exec sleep 0.01\n")
                .program(
                        "mvn",
                        """
                        echo '[INFO] Downloading from central: https://example.org/a.jar'
                        echo '[INFO] Downloaded from central: https://example.org/a.jar (7.6 MB at 26 MB/s)'
                        sleep 0.5
                        echo '[INFO] Compiling 446 source files with javac'
                        sleep 0.5
                        """
                                + MAVEN);

        assertThat(sandbox.run("redisha").err())
                .isEqualTo(FIRST_BUILD + "redisha: downloading libraries ...\nredisha: compiling ...\n");
    }

    @ParameterizedTest
    @EnumSource
    void a_failed_build_is_explained_and_tried_again(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell)
                .program(
                        "mvn",
                        "i=0; while [ $i -lt 99 ]; do i=$((i + 1)); echo \"line $i\"; done; echo '[INFO] and more'; exit 1\n");

        Outcome failed = sandbox.run("redisha");

        assertThat(failed.exitCode()).isEqualTo(2);
        assertThat(failed.out()).isEmpty();
        assertThat(failed.err())
                .startsWith(FIRST_BUILD + "line 80\n")
                .contains("line 99\nredisha: the build failed; above is the end of " + sandbox.root())
                .contains("target/build.log\n");
        assertThat(sandbox.program("mvn", MAVEN).run("redisha").exitCode()).isEqualTo(7);
    }

    @ParameterizedTest
    @EnumSource
    void it_runs_from_elsewhere_through_symbolic_links(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell);
        Path elsewhere = Files.createDirectories(folder.toRealPath().resolve("some where/else"));
        Path inner = Files.createSymbolicLink(elsewhere.resolve("inner"), Path.of("../../a check out/redisha"));
        Path outer = Files.createSymbolicLink(folder.resolve("outer"), inner);
        try {
            Outcome outcome = Sandbox.outcome(sandbox.start(elsewhere, outer, "--help"), "");

            assertThat(outcome).isEqualTo(new Outcome(7, "[--help]", FIRST_BUILD));
        } finally {
            Files.delete(outer);
            Files.delete(inner);
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_launcher_of_a_release_finds_its_java_and_options_through_a_symbolic_link(Shell shell) throws Exception {
        Sandbox sandbox = new Sandbox(folder, shell)
                .file("bin/redisha", Files.readString(Path.of("dist/launcher")))
                .file("lib/java-options.sh", Files.readString(Path.of("dist/java-options.sh")));
        Sandbox.executable(sandbox.root().resolve("lib/runtime/bin/java"), "echo \"$@\"\n");
        Files.createSymbolicLink(sandbox.root().resolve("link"), Path.of("bin/redisha"));

        assertThat(sandbox.run("link", "drill").out())
                .containsSubsequence("lib/redisha.aot", "-XX:+UseParallelGC", "lib/redisha.jar", "Main drill");
    }

    @ParameterizedTest
    @EnumSource
    void two_launches_at_once_build_once(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell)
                .program("mvn", MAVEN + "until [ -e \"$SANDBOX/go\" ]; do sleep 0.01; done\n")
                .program("sleep", "exec sleep 0.01\n");
        Path script = sandbox.root().resolve("redisha");
        Process first = sandbox.start(sandbox.root(), script, "first");
        assertThat(line(first)).isEqualTo(FIRST_BUILD.strip());
        Process second = sandbox.start(sandbox.root(), script, "second");
        assertThat(line(second)).isEqualTo("redisha: waiting for another build of this checkout ...");

        sandbox.file("go", "");

        assertThat(Sandbox.outcome(first, "")).isEqualTo(new Outcome(7, "[first]", ""));
        assertThat(Sandbox.outcome(second, "")).isEqualTo(new Outcome(7, "[second]", ""));
        assertThat(sandbox.log()).containsExactly("built");
        assertThat(sandbox.root().resolve("target/launcher/lock")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource
    void the_lock_of_a_dead_build_is_taken_over(Shell shell) throws Exception {
        Process dead = new ProcessBuilder("true").start();
        dead.waitFor();
        Sandbox sandbox = checkout(shell).file("target/launcher/lock/pid", dead.pid() + "\n" + dead.pid() + "\n");

        assertThat(sandbox.run("redisha").exitCode()).isEqualTo(7);
    }

    @ParameterizedTest
    @EnumSource
    void waiting_for_another_build_has_a_limit(Shell shell) throws Exception {
        long living = ProcessHandle.current().pid();
        Sandbox sandbox = checkout(shell).program("sleep", "").file("target/launcher/lock/pid", living + "\n");

        Outcome outcome = sandbox.run("redisha");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.err()).contains("running for ten minutes").contains("remove " + sandbox.root());
        assertThat(sandbox.log()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_killed_launcher_leaves_no_lock(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).program("mvn", "kill $(cat target/launcher/lock/pid)\n");

        assertThat(sandbox.run("redisha").exitCode()).isEqualTo(143);
        assertThat(sandbox.root().resolve("target/launcher/lock")).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource
    void a_missing_java_is_reported(Shell shell) throws Exception {
        assertRefused(checkout(shell).without("java"), "no java on PATH", "JDK 25 or newer");
    }

    @ParameterizedTest
    @EnumSource
    void a_missing_maven_is_reported(Shell shell) throws Exception {
        assertRefused(checkout(shell).without("mvn"), "no mvn on PATH", "Maven 3.10 or newer");
    }

    @ParameterizedTest
    @EnumSource
    void a_java_home_without_java_is_reported(Shell shell) throws Exception {
        assertRefused(checkout(shell).set("JAVA_HOME", "/nowhere"), "JAVA_HOME is /nowhere", "unset it");
    }

    @ParameterizedTest
    @EnumSource
    void an_old_java_is_refused_even_when_the_jar_is_there(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell);
        sandbox.run("redisha");
        Path old = sandbox.root().resolve("old");
        Sandbox.executable(old.resolve("bin/java"), java("21", "/old"));

        assertRefused(
                sandbox.set("JAVA_HOME", old.toString()),
                old + "/bin/java is Java 21; redisha needs 25 or newer",
                "adoptium.net");
    }

    @ParameterizedTest
    @EnumSource
    void a_java_without_compiler_cannot_build(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).program("java", java("25", "/jre"));

        assertRefused(sandbox, "/jre has no compiler", "Install a JDK");
    }

    @ParameterizedTest
    @EnumSource
    void java_gets_the_options_of_the_user_and_a_utf8_locale(Shell shell) throws Exception {
        Sandbox sandbox =
                checkout(shell).set("REDISHA_JAVA_OPTS", "-Xmx1g  -Dname=*").set("LANG", "C");
        sandbox.run("redisha");

        assertThat(options(sandbox)).containsSubsequence("-Xmx1g", "-Dname=*", "-cp");
        assertThat(Files.readString(sandbox.root().resolve("locale"))).isEqualTo("C.UTF-8\n");
    }

    @ParameterizedTest
    @EnumSource
    void a_locale_that_is_not_installed_is_replaced(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell)
                .program("locale", "exec /usr/bin/locale \"$@\"\n")
                .set("LANG", "xx_XX.UTF-8");
        sandbox.run("redisha");

        assertThat(Files.readString(sandbox.root().resolve("locale"))).isEqualTo("C.UTF-8\n");
    }

    @ParameterizedTest
    @EnumSource
    void a_utf8_locale_is_not_changed(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).program("locale", "echo UTF-8\n").set("LANG", "de_DE.UTF-8");
        sandbox.run("redisha");

        assertThat(Files.readString(sandbox.root().resolve("locale"))).isEqualTo("\n");
    }

    @ParameterizedTest
    @CsvSource({"DASH, 25", "BUSYBOX, 30"})
    void the_first_run_writes_a_class_archive_that_later_runs_use(Shell shell, String java) throws Exception {
        Sandbox sandbox = checkout(shell).program("java", java(java, jdk()));

        assertThat(sandbox.run("redisha", "a")).isEqualTo(new Outcome(7, "[a]", FIRST_BUILD));
        assertThat(sandbox.run("redisha", "b")).isEqualTo(new Outcome(7, "[b]", ""));

        assertThat(archivesWritten(sandbox)).isEqualTo(1);
        assertThat(options(sandbox))
                .startsWith("-XX:AOTCache=" + sandbox.root() + "/target/launcher/" + java + ".0.1+2.aot")
                .contains("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    }

    @ParameterizedTest
    @EnumSource
    void a_new_jar_gets_a_new_archive(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell);
        sandbox.run("redisha");
        aSecondAfterBuild(sandbox, "target/launcher/redisha.jar");

        assertThat(sandbox.run("redisha")).isEqualTo(new Outcome(7, "", ""));
        assertThat(archivesWritten(sandbox)).isEqualTo(2);
        assertThat(options(sandbox)).anyMatch(option -> option.startsWith("-XX:AOTCache="));
    }

    /** An update puts another JDK into the same place. */
    @ParameterizedTest
    @EnumSource
    void a_new_jdk_gets_a_new_archive(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell).file("jdk/lib/modules", "");
        sandbox.run("redisha");
        sandbox.program("java", java("26", jdk()));
        aSecondAfterBuild(sandbox, "jdk/lib/modules");

        assertThat(sandbox.run("redisha")).isEqualTo(new Outcome(7, "", ""));
        assertThat(archivesWritten(sandbox)).isEqualTo(2);
        assertThat(options(sandbox).get(0)).endsWith("/26.0.1+2.aot");
    }

    /** A run that reaches no cluster loads few of the classes. */
    @ParameterizedTest
    @EnumSource
    void status_writes_its_archive_again_until_a_run_has_loaded_everything(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell);
        sandbox.run("redisha");
        sandbox.run("redisha", "status");
        sandbox.run("redisha", "status");
        assertThat(archivesWritten(sandbox)).isEqualTo(3);

        sandbox.file("the archive", "x".repeat(20_000_000));
        sandbox.run("redisha", "status");
        aSecondAfterBuild(sandbox, "target/launcher/25.0.1+2.status.recording");
        sandbox.run("redisha", "status");

        assertThat(archivesWritten(sandbox)).isEqualTo(4);
        assertThat(options(sandbox).get(0)).startsWith("-XX:SharedArchiveFile=").endsWith(".status.jsa");
    }

    @ParameterizedTest
    @EnumSource
    void status_records_again_if_java_refuses_its_recording(Shell shell) throws Exception {
        String recording = "target/launcher/25.0.1+2.status.recording";
        Sandbox sandbox = checkout(shell);
        sandbox.run("redisha", "status");
        aSecondAfterBuild(sandbox.file(recording, "x".repeat(20_000_000)), recording);
        Files.delete(sandbox.root().resolve("the archive"));

        sandbox.run("redisha", "status");

        assertThat(archivesWritten(sandbox)).isEqualTo(2);
        assertThat(sandbox.root().resolve("target/launcher/25.0.1+2.status.jsa"))
                .isEmptyFile();
    }

    @ParameterizedTest
    @EnumSource
    void if_no_archive_can_be_written_redisha_runs_without_it_and_does_not_try_again(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell);
        Files.delete(sandbox.root().resolve("the archive"));

        assertThat(sandbox.run("redisha", "a")).isEqualTo(new Outcome(7, "[a]", FIRST_BUILD));
        assertThat(sandbox.run("redisha", "b")).isEqualTo(new Outcome(7, "[b]", ""));

        assertThat(archivesWritten(sandbox)).isEqualTo(1);
        assertThat(options(sandbox)).noneMatch(option -> option.contains("Archive"));
    }

    @ParameterizedTest
    @EnumSource
    void a_launcher_does_not_wait_for_an_archive_that_another_one_writes(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell);
        sandbox.run("redisha");
        aSecondAfterBuild(sandbox, "target/launcher/redisha.jar");
        sandbox.file("target/launcher/lock/pid", ProcessHandle.current().pid() + "\n");

        assertThat(sandbox.run("redisha")).isEqualTo(new Outcome(7, "", ""));
        assertThat(archivesWritten(sandbox)).isEqualTo(1);
        assertThat(options(sandbox))
                .as("the archive of the jar before is not used")
                .noneMatch(option -> option.contains("Archive"));
        assertThat(sandbox.root().resolve("target/launcher/lock")).exists();
    }

    /** The owner of the lock finishes its build while this launcher sleeps, and goes on to write the archive. */
    @ParameterizedTest
    @EnumSource
    void waiting_for_another_build_ends_when_the_jar_is_there(Shell shell) throws Exception {
        Sandbox sandbox = checkout(shell)
                .file("target/launcher/lock/pid", ProcessHandle.current().pid() + "\n")
                .program("sleep", "touch target/launcher/redisha.jar\n");

        assertThat(sandbox.run("redisha"))
                .isEqualTo(new Outcome(7, "", "redisha: waiting for another build of this checkout ...\n"));
        assertThat(sandbox.log()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void an_archive_that_was_not_finished_is_written_by_a_later_run(Shell shell) throws Exception {
        Process dead = new ProcessBuilder("true").start();
        dead.waitFor();
        Sandbox sandbox = checkout(shell)
                .file("target/launcher/redisha.jar", "")
                .file("target/launcher/lock/pid", dead.pid() + "\n");

        assertThat(sandbox.run("redisha")).isEqualTo(new Outcome(7, "", ""));
        assertThat(archivesWritten(sandbox)).isEqualTo(1);
        assertThat(sandbox.root().resolve("target/launcher/lock")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    render                               | -XX:+UseSerialGC
                    render --release-from many           | -XX:+UseParallelGC
                    render --output-dir folder           | -XX:+UseSerialGC
                    render --release-from folder         | -XX:+UseParallelGC
                    validate --release-from=small        | -XX:+UseParallelGC
                    validate -                           | -XX:+UseSerialGC
                    validate small                       | -XX:+UseSerialGC
                    validate small large                 | -XX:+UseSerialGC
                    validate folder                      | -XX:+UseSerialGC
                    validate many                        | -XX:+UseSerialGC
                    validate --schema-location folder    | -XX:+UseSerialGC
                    capacity --nodes 3                   | -XX:+UseSerialGC
                    capacity --cluster large             | -XX:+UseParallelGC
                    drill                                | -XX:+UseParallelGC
                    explain folder                       | -XX:+UseSerialGC
                    """)
    void long_runs_use_java_options_for_long_runs(String command, String collector) throws Exception {
        Sandbox sandbox =
                checkout(Shell.DASH).file("folder/file", "").file("small", "x").file("large", "x".repeat(5_000_000));

        for (int i = 0; i < 1500; i++) {
            sandbox.file("many/" + i + ".yaml", "");
        }

        sandbox.run("redisha", command.split(" "));

        assertThat(options(sandbox)).contains(collector);
        assertThat(options(sandbox).contains("-XX:TieredStopAtLevel=1"))
                .as("a short run is faster without the optimising compiler")
                .isEqualTo(collector.contains("Serial") || command.matches(".*release-from[ =](folder|small)"));
        assertThat(options(sandbox).contains("-XX:CICompilerCount=1"))
                .as("other commands may read large inputs from a pipe or a cluster")
                .isEqualTo(command.startsWith("render") && collector.contains("Serial"));
        assertThat(options(sandbox).contains("-Xmx384m")).isEqualTo(command.contains("release-from"));
    }

    private static List<String> options(Sandbox sandbox) throws IOException {
        return Files.readAllLines(sandbox.root().resolve("java"));
    }

    private static int archivesWritten(Sandbox sandbox) throws IOException {
        Path log = sandbox.root().resolve("archives");
        return Files.exists(log) ? Files.readAllLines(log).size() : 0;
    }

    private String jdk() throws IOException {
        return folder.toRealPath().resolve("a check out/jdk").toString();
    }

    private static void assertRefused(Sandbox sandbox, String problem, String hint) throws Exception {
        Outcome outcome = sandbox.run("redisha");

        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.out()).isEmpty();
        assertThat(outcome.err()).startsWith("redisha: ").contains(problem).contains(hint);
    }

    private static void aSecondAfterBuild(Sandbox sandbox, String source) throws IOException {
        FileTime built = Files.getLastModifiedTime(sandbox.root().resolve("target/launcher/redisha.jar"));
        Files.setLastModifiedTime(
                sandbox.root().resolve(source), FileTime.from(built.toInstant().plusSeconds(1)));
    }

    private Sandbox checkout(Shell shell) throws IOException {
        Sandbox sandbox = new Sandbox(folder, shell);
        Sandbox.executable(sandbox.root().resolve("jdk/bin/javac"), "");
        return sandbox.copy("redisha")
                .copy("dist/java-options.sh")
                .file("pom.xml", "")
                .file("cli/A.java", "")
                .program("mvn", MAVEN)
                .file("the archive", "archive")
                .program("java", java("25", jdk()));
    }

    /** A java that reports its version, writes archives, or prints arguments and input and exits with 7. */
    private static String java(String version, String home) {
        return """
                if [ "$1" = -XshowSettings:properties ]; then
                    for property in java.home='%2$s' java.specification.version='%1$s' java.runtime.version='%1$s.0.1+2'; do
                        printf '    %%s = %%s\\n' "${property%%%%=*}" "${property#*=}" >&2
                    done
                    exit
                fi
                for word; do
                    case $word in
                        -XX:ArchiveClassesAtExit=* | -XX:AOTCacheOutput=*)
                            echo written >>"$SANDBOX/archives"
                            echo noise; echo noise >&2
                            exec cp "$SANDBOX/the archive" "${word#*=}" ;;
                        -Xshare:on | -XX:AOTMode=on) exec test -e "$SANDBOX/the archive" ;;
                    esac
                done
                printf '%%s\\n' "$@" >"$SANDBOX/java"
                echo "${LC_ALL:-}" >"$SANDBOX/locale"
                until [ "$1" = -cp ]; do shift; done
                shift 3
                [ $# -eq 0 ] || printf '[%%s]' "$@"
                cat
                exit 7
                """
                .formatted(version, home);
    }

    private static String line(Process process) throws IOException {
        return new BufferedReader(process.errorReader(StandardCharsets.UTF_8)).readLine();
    }
}
