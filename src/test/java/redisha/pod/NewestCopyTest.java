package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.Await;

/** The copy with the last write wins whatever the role of its member, equal copies raise no alert, and deleted data stays deleted. */
@Tag("servers")
class NewestCopyTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    /** A whole volume comes back with its record, the data files alone beside a later one. */
    @ParameterizedTest
    @CsvSource({"data, false, 20000", "data, true, 900000", "data/appendonlydir, true, 20000"})
    void the_snapshot_of_the_last_master_loses_against_the_replicas(String part, boolean newTimes, int bytes)
            throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            Path files = members.home(0).resolve(part);
            // A temporary file may go while cp runs.
            members.runText(
                    0, "until cp -a /%s %2$s; do rm -rf %2$s; done".formatted(part, folder.resolve("snapshot")));
            Records.letWritesAge(members, 0, 1, 2);
            members.askRedis(0, "SETRANGE", "filler", "0", "x".repeat(bytes));
            members.set(0, "new", 1, 2);
            members.crash(0, 1, 2);
            Members.copy(folder.resolve("snapshot"), files);
            if (newTimes) {
                members.runText(0, "touch /data/appendonlydir/*");
            }

            members.startLevel();

            assertEverywhere(members, "new");
        }
    }

    @Test
    void the_old_dump_of_the_last_master_loses_against_the_later_one_of_a_replica() throws IOException {
        try (Members members = new Members(folder, values.with("redis: {config: {appendonly: 'no'}}"), Shell.DASH)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            members.askRedis(0, "SAVE");
            Records.letWritesAge(members, 0, 1, 2);
            members.set(0, "new", 1, 2);
            members.askRedis(2, "SAVE");
            Records.awaitNext(members, 2);
            members.crash(0, 1, 2);

            members.startLevel();

            assertEverywhere(members, "new");
        }
    }

    @Test
    void a_dump_with_a_small_write_from_just_before_the_stop_is_kept() throws IOException {
        try (Members members = new Members(folder, values.with("redis: {config: {appendonly: 'no'}}"), Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            members.askRedis(0, "SAVE");
            Records.letWritesAge(members, 0, 1, 2);
            Records.awaitNext(members, 2);
            members.set(0, "new", 2);
            members.stop(2);
            members.crash(0, 1);
            members.start(0, 1);
            members.awaitReady(0, 1);

            members.start(2);

            members.awaitReady(2);
            assertThat(DataSetTest.keptAside(members, 2)).contains("Z-newer");
        }
    }

    @Test
    void a_master_that_stopped_appending_loses_against_the_replicas() throws IOException {
        try (Members members = new Members(folder, values, Shell.BASH)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            members.askRedis(0, "CONFIG", "SET", "appendonly", "no");
            Records.letWritesAge(members, 1, 2);
            members.set(0, "new", 1, 2);
            Records.awaitNext(members, 1, 2);
            members.crash(0, 1, 2);

            members.startLevel();

            assertEverywhere(members, "new");
        }
    }

    @Test
    void a_late_master_with_the_same_data_sets_nothing_aside() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            Records.letWritesAge(members, 0, 1, 2);
            members.set(0, "value", 1, 2);
            members.crash(0, 1, 2);
            members.start(1, 2);
            members.awaitReady(1, 2);

            members.start(0);

            members.awaitReady(0);
            assertEverywhere(members, "value");
        }
    }

    @Test
    void a_late_master_that_only_let_keys_expire_sets_nothing_aside() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.askRedis(0, "EVAL", "for i = 1, 3000 do redis.call('set', i, i, 'px', 20 * i) end", "0");
            members.set(0, "value", 1, 2);
            members.crash(1, 2);
            Records.letWritesAge(members, 0);
            members.crash(0);
            members.start(1, 2);
            members.awaitReady(1, 2);

            members.start(0);

            members.awaitReady(0);
            assertEverywhere(members, "value");
        }
    }

    @Test
    void a_master_from_before_two_forgotten_failovers_does_not_erase_the_later_writes() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            // This Redis stays a master, and its Sentinel hears of no failover.
            members.kill("guard", 0);
            members.kill("sentinel", 0);
            members.signal("STOP", "redis", 0);
            members.awaitMasterOtherThan(0);
            Records.awaitLevel(members, 1, 2);
            members.failOver();
            Records.awaitLevel(members, 1, 2);
            int last = members.masterIndex();
            int other = 3 - last;
            members.set(last, "new", other);
            members.crash(1, 2);
            members.emptyDisk(other);
            members.signal("CONT", "redis", 0);
            members.sentinel(0);
            members.guard(0);
            members.start(other);
            members.awaitReady(other);

            members.start(last);

            members.awaitReady(last);
            assertThat(DataSetTest.keptAside(members, last)).contains("Z-newer");
            assertThat(members.said("guard", last))
                    .contains("may have writes that the master lacks", "a failover that the master does not know of");
        }
    }

    @Test
    void a_late_replica_whose_copy_is_younger_than_the_last_write_sets_nothing_aside() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            Records.letWritesAge(members, 0, 1, 2);
            members.askRedis(2, "BGREWRITEAOF");
            Records.letWritesAge(members, 0, 1, 2);
            members.crash(0, 1, 2);
            members.start(0, 1);
            members.awaitReady(0, 1);

            members.start(2);

            members.awaitReady(2);
            assertEverywhere(members, "value");
        }
    }

    @Test
    void a_member_whose_rewrite_fails_is_not_recorded_and_does_not_take_over() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            members.crash(2);
            members.set(0, "new", 1);
            long offset = Records.number(" marks=", Records.of(members, 2));
            // Redis cannot give a new base file its name, since a folder has it.
            for (int number = 1; number < 20; number++) {
                Path base = members.data(2).resolve("appendonlydir/appendonly.aof." + number + ".base.rdb");
                if (!Files.exists(base)) {
                    Files.createDirectory(base);
                }
            }
            members.start(2);
            members.awaitSaid("redis", 2, "repeatedly failed");
            members.awaitSaid("guard", 2, "first append-only files");
            assertThat(members.data(2).resolve("conf/ready")).doesNotExist();
            Records.letWritesAge(members, 0, 1);
            String record = Records.of(members, 2);
            assertThat(record).doesNotContain(" run=");
            assertThat(Records.number("/at=\\w*:\\w*:", record)).isBetween(offset, offset + 100);

            members.stop(0);

            assertThat(members.role(1)).isEqualTo("master");
        }
    }

    @Test
    void data_files_that_were_deleted_on_every_volume_do_not_come_back() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.crash(0, 1, 2);
            for (int index : members.release().indexes()) {
                members.runText(index, "rm -rf /data/appendonlydir /data/dump.rdb");
            }

            members.startLevel();

            assertThat(members.askRedis(members.masterIndex(), "DBSIZE")).isEqualTo("0");
        }
    }

    @Test
    void a_cache_without_persistence_keeps_no_dump_of_a_full_copy() throws IOException {
        values.with("redis: {config: {appendonly: 'no', save: ''}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "deleted", 1, 2);
            members.crash(2);
            members.start(2);
            members.awaitReady(2);
            members.askRedis(0, "DEL", "key");
            Await.until("the dump is gone", () -> !Files.exists(members.data(2).resolve("dump.rdb")));
            members.crash(0, 1, 2);

            members.startLevel();

            assertThat(members.askRedis(members.masterIndex(), "DBSIZE")).isEqualTo("0");
        }
    }

    private static void assertEverywhere(Members members, String value) {
        for (int index : members.release().indexes()) {
            assertThat(members.askRedis(index, "GET", "key")).isEqualTo(value);
            assertThat(members.said("guard", index)).doesNotContain("The files are now in");
        }
    }
}
