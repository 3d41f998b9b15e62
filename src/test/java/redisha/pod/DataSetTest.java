package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** No copy is erased unseen, and a member of ro_replicas is no master for longer than it must. */
@Tag("servers")
class DataSetTest {
    private static final List<String> CONTAINERS = List.of("guard", "sentinel", "redis");

    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void the_only_copy_wins_against_a_master_that_began_empty_without_it() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", null)) {
            members.startLevel();
            members.set(0, "the only copy", 1, 2);
            members.crash(0);
            beginEmpty(members);

            members.start(0);

            awaitEverywhere(members, "the only copy");
            assertThat(keptAside(members, 0, 1, 2)).isEmpty();
        }
    }

    @Test
    void the_only_copy_is_set_aside_if_the_other_master_has_keys() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "the only copy", 1, 2);
            members.crash(0);
            beginEmpty(members);
            members.set(members.masterIndex(), "written since", 1, 2);

            members.start(0);

            awaitEverywhere(members, "written since");
            assertThat(keptAside(members, 0)).contains("other-data-set", "the only copy");
        }
    }

    @Test
    void a_copy_that_would_have_won_is_set_aside_and_one_that_would_have_lost_is_not() throws IOException {
        try (Members members = new Members(folder, values, Shell.BASH)) {
            members.startLevel();
            members.set(0, "first", 1, 2);
            members.crash(1, 2);
            Records.letWritesAge(members, 0);
            members.set(0, "the newest");
            members.crash(0);
            members.start(1, 2);
            members.awaitReady(1, 2);

            members.start(0);

            awaitEverywhere(members, "first");
            assertThat(keptAside(members, 0)).contains("newer", "the newest");
            assertThat(keptAside(members, 1, 2)).isEmpty();
        }
    }

    @Test
    void a_running_member_cannot_copy_an_empty_master_of_another_history() throws IOException {
        meetMasterOfAnotherHistory(null, "the only copy");
    }

    @Test
    void a_running_member_cannot_copy_a_master_of_another_history_that_has_keys() throws IOException {
        meetMasterOfAnotherHistory("secret", "written since");
    }

    /** The Sentinels order a member to follow, and no guard is asked. */
    private void meetMasterOfAnotherHistory(String password, String winner) throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH, password, null)) {
            members.startLevel();
            members.set(0, "the only copy", 1, 2);
            CONTAINERS.forEach(kind -> members.signal("STOP", kind, 0));
            beginEmpty(members);
            boolean written = winner.equals("written since");
            if (written) {
                members.set(members.masterIndex(), winner, 1, 2);
            }

            members.signal("CONT", "redis", 0);
            members.signal("CONT", "sentinel", 0);
            members.awaitSaid("redis", 0, "WRONGPASS");
            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("the only copy");
            members.signal("CONT", "guard", 0);

            awaitEverywhere(members, winner);
            assertThat(keptAside(members, 0).contains("the only copy")).isEqualTo(written);
        }
    }

    @Test
    void what_a_member_copied_just_before_its_crash_is_not_taken_for_its_older_data() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "first", 1, 2);
            members.crash(0, 1, 2);
            Members.copy(members.data(0), folder.resolve("snapshot"));
            members.start(0, 1);
            members.awaitReady(0, 1);
            Records.awaitLevel(members, 0, 1);
            Records.letWritesAge(members, 0, 1);
            members.set(0, "the only copy", 1);
            members.askRedis(0, "CONFIG", "SET", "repl-diskless-sync-delay", "600");
            members.start(2);
            members.awaitSaid("guard", 2, "starts as replica");
            Await.containing("MASTERDOWN", () -> members.askRedis(2, "PING"));
            members.kill("guard", 2);
            members.askRedis(0, "CONFIG", "SET", "repl-diskless-sync-delay", "0");
            members.awaitSaid("redis", 2, "Finished with success");
            members.askRedis(2, "CONFIG", "SET", "appendonly", "yes");
            awaitOnDisk(members, 2, "the only copy");

            members.kill("redis", 2);
            members.kill("sentinel", 2);
            members.crash(0, 1);
            Members.copy(folder.resolve("snapshot"), members.data(0));
            members.emptyDisk(1);
            members.start(0, 1);
            members.awaitReady(0, 1);
            members.start(2);

            awaitEverywhere(members, "first");
            assertThat(keptAside(members, 2)).contains("newer", "the only copy");
        }
    }

    @Test
    void an_empty_master_takes_no_write_while_it_is_displaced() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "the only copy", 1, 2);
            members.crash(0);
            beginEmpty(members);
            Path answers = folder.resolve("answers");
            members.beforeCli(
                    0,
                    "case \"$*\" in *shutdown*) timeout 1 redis-cli -h %s -p %d set late 1 >>%s ;; esac"
                            .formatted(
                                    members.named(),
                                    members.release().redis().ports().plain(),
                                    answers));

            members.start(0);

            awaitEverywhere(members, "the only copy");
            assertThat(answers).isEmptyFile();
        }
    }

    @Test
    void volumes_of_an_earlier_version_get_their_identity_in_place() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.crash(0, 1, 2);
            for (int index : members.release().indexes()) {
                Files.delete(members.data(index).resolve("data-set"));
                Files.writeString(members.data(index).resolve("in-sync"), "");
            }

            members.start(0, 1);
            members.awaitReady(0, 1);
            members.start(2);

            awaitEverywhere(members, "value");
            members.awaitReady(2);
            String history = Members.read(members.data(members.masterIndex()).resolve("data-set"));
            assertThat(history).contains(".first@");
            for (int index : members.release().indexes()) {
                Await.seen(history, () -> Members.read(members.data(index).resolve("data-set")));
            }
            assertThat(keptAside(members, 0, 1, 2)).isEmpty();
        }
    }

    @Test
    void a_member_of_ro_replicas_starts_as_master_only_with_the_newest_data_and_then_hands_over() throws IOException {
        try (Members members = new Members(folder, values.with("ro_replicas: '0'"), Shell.DASH)) {
            members.startLevel();
            assertThat(members.said("guard", 0)).doesNotContain("starts as master");
            members.set(members.masterIndex(), "value", 0, 1, 2);
            members.crash(0, 1, 2);
            members.emptyDisk(1);
            members.emptyDisk(2);

            members.start(0, 1, 2);

            members.awaitSaid("guard", 0, "handed over to");
            awaitEverywhere(members, "value");
            assertThat(members.role(0)).startsWith("slave");
        }
    }

    private static void beginEmpty(Members members) {
        members.crash(1, 2);
        members.emptyDisk(1);
        members.emptyDisk(2);
        members.start(1, 2);
        members.awaitReady(1, 2);
    }

    /** Restarts each Redis that ends meanwhile, as the kubelet does. */
    static void awaitEverywhere(Members members, String value) {
        for (int index : members.release().indexes()) {
            Await.seen(value, () -> {
                members.restartEndedRedis();
                return members.askRedis(index, "GET", "key");
            });
        }
    }

    /** The names and contents of the files that are set aside. */
    static String keptAside(Members members, int... indexes) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int index : indexes) {
            Path aside = Files.createDirectories(members.data(index).resolve("set-aside"));
            try (Stream<Path> copies = Files.list(aside)) {
                for (Path copy : copies.filter(
                                each -> each.getFileName().toString().contains("Z-"))
                        .toList()) {
                    text.append(copy.getFileName()).append(textOf(copy));
                }
            }
        }
        return text.toString();
    }

    static void awaitOnDisk(Members members, int index, String value) {
        Path files = members.data(index).resolve("appendonlydir");
        Await.until(
                "the copy is on the disk",
                () -> textOf(files).contains(value) && !textOf(files).contains("temp-"));
    }

    /** The names and contents of the files below a folder; the error while they change. */
    private static String textOf(Path folder) {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(folder.relativize(file)).append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        } catch (IOException | UncheckedIOException e) {
            return e.toString();
        }
        return text.toString();
    }
}
