package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;
import redisha.support.Programs;

/** The life of a release with each shell that images have: a start, a switchover, a crash of the master, and later rounds. */
@Tag("servers")
class ShellsTest {
    @TempDir
    Path folder;

    /** The default images have 1.37. */
    @ParameterizedTest
    @ValueSource(strings = {"1.37", "newest"})
    void a_release_lives_with_the_shell_and_tools_of_busybox(String version) throws IOException {
        liveWithBusybox(version);
    }

    @Test
    void so_it_does_with_an_older_busybox() throws IOException {
        liveWithBusybox("1.35");
    }

    private void liveWithBusybox(String version) throws IOException {
        Path busybox = Programs.muslBusybox(version);
        try (Members members = members(Shell.DASH)) {
            for (int index : members.release().indexes()) {
                Shell.furnish(members.home(index).resolve("bin"), busybox);
            }
            live(members);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DASH", "BASH"})
    void a_release_lives_with_another_shell(Shell shell) throws IOException {
        try (Members members = members(shell)) {
            live(members);
        }
    }

    /** That is the bug of BusyBox 1.38.0. It is planted here, so that the test outlives that version. */
    @Test
    void a_release_lives_with_a_shell_that_never_reads_again_after_a_signal() throws IOException {
        try (Members members = members(Shell.DASH)) {
            for (int index : members.release().indexes()) {
                for (Path script : scripts(members.home(index).resolve("readonly-config"))) {
                    Files.writeString(script, withBugAfterSignals(Files.readString(script)));
                }
            }
            live(members);
        }
    }

    private static List<Path> scripts(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".sh")).toList();
        }
    }

    private static String withBugAfterSignals(String script) {
        String read = "read() { while [ -n \"${HAS_CAUGHT-}\" ]; do sleep 1; done; command read \"$@\"; }\n";
        return read + script.replace("trap : ", "trap ':' ").replaceAll("trap '(?!')", "trap 'HAS_CAUGHT=yes; ");
    }

    private Members members(Shell shell) throws IOException {
        return new Members(folder, new TestValues(), shell);
    }

    private static void live(Members members) {
        members.startAll();
        members.set(0, "before the switchover", 1, 2);

        members.stop(0);
        assertThat(members.said("guard", 0)).contains("handed over to");
        members.awaitMasterOtherThan(0);
        int second = members.masterIndex();
        assertThat(members.askRedis(second, "GET", "key")).isEqualTo("before the switchover");
        members.start(0);
        members.awaitReady(0);
        members.set(second, "before the crash", 0, 3 - second);

        members.crash(second);
        members.awaitMasterOtherThan(second);
        for (int index : List.of(0, 3 - second)) {
            Await.seen("before the crash", () -> members.askRedis(index, "GET", "key"));
            // Only a round of the guard brings this file back.
            members.awaitReady(index);
            Members.delete(members.data(index).resolve("conf/ready"));
            members.awaitReady(index);
            assertThat(members.said("guard", index)).doesNotContain("not found", "syntax error", "Usage:");
        }
    }
}
