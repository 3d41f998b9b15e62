package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** A guard that makes no rounds. Each round runs {@code keep_group}, where these tests plant their faults. */
@Tag("servers")
class StuckGuardTest {
    private static final String LATE = "The guard has stopped making rounds";
    private static final String AGAIN = "The guard starts its loop again";

    @TempDir
    Path folder;

    private final TestValues values = new TestValues().withSlowSentinels();

    @Test
    void a_loop_that_hangs_in_the_shell_starts_again_and_one_that_waits_for_a_program_is_left_alone()
            throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            String pipe = folder.resolve("pipe").toString();
            assertThat(members.runText(0, "mkfifo " + pipe).succeeded()).isTrue();
            plant(members, 0, "cat " + pipe);
            plant(members, 1, "x=$(while :; do :; done)");
            plant(members, 2, "read -r own _ </proc/self/stat; kill -STOP $own");
            members.startAll();
            String runs = runsOfRedis(members);

            for (int index : members.release().indexes()) {
                Files.createFile(members.home(index).resolve("fault"));
            }
            for (int index : new int[] {1, 2}) {
                members.awaitSaid("guard", index, AGAIN);
                assertThat(members.data(index).resolve("conf/ready")).exists();
                awaitRound(members, index);
            }
            members.awaitSaid("guard", 0, LATE);
            members.awaitSaid("guard", 0, "It waits for the program cat");
            Files.writeString(Path.of(pipe), "the disk is back");
            awaitRound(members, 0);

            assertThat(members.said("guard", 0)).doesNotContain(AGAIN);
            assertThat(runsOfRedis(members)).isEqualTo(runs);
            // The jobs of the new loop run: the record follows a write.
            String record = Members.read(members.data(1).resolve("in-sync"));
            members.set(0, "value", 1, 2);
            Await.until(
                    "the record changes",
                    () -> !Members.read(members.data(1).resolve("in-sync")).equals(record));
        }
    }

    @Test
    void a_master_hands_over_although_its_loop_hangs() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            plant(members, 0, "read -r own _ </proc/self/stat; kill -STOP $own");
            members.startAll();
            Path fault = Files.createFile(members.home(0).resolve("fault"));
            Await.until("the loop hangs", () -> !Files.exists(fault));

            members.stop(0);

            assertThat(members.said("guard", 0)).contains("handed over to");
        }
    }

    /** A wrapper such as tini can do that. */
    @Test
    void a_master_hands_over_if_all_processes_of_its_guard_get_the_signal() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startAll();

            members.signalAll("TERM", "guard", 0);

            assertThat(members.exitCode("guard", 0)).isZero();
            assertThat(members.said("guard", 0)).contains("handed over to");
        }
    }

    /** A hand-over of the loop must not overlap with that of the stop, and the ConfigMap may be that of the next pod by then. */
    @Test
    void a_stop_waits_for_the_last_command_of_the_loop_and_has_the_settings_of_the_start() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            plant(members, 0, "(echo begun; sleep 3; echo ended)");
            members.startAll();
            Path settings = members.home(0).resolve("readonly-config/settings.sh");
            Members.executable(settings, Files.readString(settings) + "\nREPLICAS=1\n");
            Files.createFile(members.home(0).resolve("fault"));
            members.awaitSaid("guard", 0, "begun");

            members.stop(0);

            assertThat(members.said("guard", 0)).containsSubsequence("begun", "ended", "handed over to");
        }
    }

    @Test
    void a_pause_whose_sleep_is_killed_does_not_end_the_loop() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            String text =
                    """
                    SCRIPTS=/readonly-config; . $SCRIPTS/layers.sh; STOPPER=$$
                    (set -e; nap 600; echo the loop goes on) &
                    until child=$(cat /proc/$!/task/$!/children) && grep -qsx sleep "/proc/${child% }/comm"; do :; done
                    kill -KILL $child
                    wait
                    """;

            assertThat(members.runText(0, text).output()).contains("the loop goes on");
        }
    }

    @Test
    void a_guard_notes_its_processes_elsewhere_if_the_memory_folder_is_full_and_tells_if_it_fills_up_later()
            throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            String text =
                    """
                    unshare --user --map-root-user --mount sh -c '
                        SCRIPTS=/readonly-config; . $SCRIPTS/layers.sh
                        mount -t tmpfs -o size=16k shm /dev/shm
                        fill() { head -c 1000000 /dev/zero >/dev/shm/filler 2>/dev/null; }
                        %s
                        true & note_process job
                        grep -c . $PROCESSES/job.pid
                        rm /data/conf/processes'
                    """;

            assertThat(members.runText(0, text.formatted("fill; choose_folder")).output())
                    .isEqualTo("1\n");
            assertThat(members.runText(0, text.formatted("choose_folder; fill")).output())
                    .contains("The guard cannot note its process 'job'");
        }
    }

    /** The text runs once, in the first round after the test has created the file {@code fault}. */
    private static void plant(Members members, int index, String text) throws IOException {
        Path script = members.home(index).resolve("readonly-config/upkeep.sh");
        Path fault = members.home(index).resolve("fault");
        String planted = "keep_group() {\nif [ -e %s ]; then rm %1$s; %s; fi".formatted(fault, text);
        assertThat(script).content().contains("keep_group() {");
        Files.writeString(script, Files.readString(script).replace("keep_group() {", planted));
        Path pauses = script.resolveSibling("pauses.sh");
        Files.writeString(pauses, Files.readString(pauses) + "\nROUND_SECONDS=6\n");
    }

    private static void awaitRound(Members members, int index) {
        Members.delete(members.data(index).resolve("conf/ready"));
        members.awaitReady(index);
    }

    private static String runsOfRedis(Members members) {
        return members.release().indexes().stream()
                .flatMap(index -> members.askRedis(index, "INFO", "server").lines())
                .filter(line -> line.startsWith("run_id:"))
                .toList()
                .toString();
    }
}
