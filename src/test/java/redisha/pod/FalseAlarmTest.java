package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** Ordinary changes and troubles report no copy, since no write is lost in them. */
@Tag("servers")
class FalseAlarmTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void a_replica_needs_several_tries_for_a_full_copy() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            String port = "" + members.release().redis().ports().plain();
            members.askRedis(0, "CONFIG", "SET", "repl-diskless-sync-delay", "3");
            for (int tries = 0; tries < 2; tries++) {
                // With a replication id of its own it needs a full copy, and waits for it with new files.
                members.askRedis(2, "REPLICAOF", "NO", "ONE");
                members.askRedis(2, "REPLICAOF", members.address(0), port);
                members.askRedis(2, "BGREWRITEAOF");
                Await.containing("master_link_status:up", () -> members.askRedis(2, "INFO", "replication"));
            }

            assertNoReport(members, "value");
        }
    }

    @Test
    void the_master_is_lost_just_after_a_restore() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "restored", 1, 2);
            members.askRedis(0, "SAVE");
            members.runText(0, "mkdir /data/restore; cp /data/dump.rdb /data/restore/before-1.rdb.new");
            members.set(0, "replaced", 1, 2);
            // This guard has no round between the restore and the loss, as with the default interval.
            members.signal("STOP", "guard", 2);
            members.runText(0, "echo before-1.rdb requested >/data/conf/restore");
            DataSetTest.awaitEverywhere(members, "restored");
            members.awaitSaid("guard", 0, "restore: done");
            DataSetTest.awaitOnDisk(members, 2, "restored");

            members.crash(0);
            members.signal("CONT", "guard", 2);
            members.awaitMasterOtherThan(0);
            members.start(0);

            assertNoReport(members, "restored");
        }
    }

    @Test
    void appending_is_switched_off_in_a_release_that_never_saved() throws IOException {
        try (Members members = new Members(folder, values.with("redis: {config: {save: ''}}"), Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.stop(2);
            members.addConfig(2, "appendonly no");

            members.start(2);

            assertNoReport(members, "value");
        }
    }

    @Test
    void three_members_become_one_and_three_again() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.failOver();
            members.awaitReady(0, 1, 2);
            Records.awaitLevel(members, 0, 1, 2);
            Records.letWritesAge(members, 0, 1, 2);
            members.crash(0, 1, 2);

            runAlone(members, 1);

            assertNoReport(members, "alone");
        }
    }

    @Test
    void members_miss_more_starts_than_a_history_holds() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.crash(0, 1, 2);

            runAlone(members, 9);

            assertNoReport(members, "alone");
        }
    }

    @Test
    void the_last_master_got_its_volume_under_a_version_that_keeps_no_history() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.release().indexes().forEach(index -> members.askRedis(index, "SAVE"));
            members.crash(0, 1, 2);
            for (int index : members.release().indexes()) {
                members.runText(index, ": >/data/in-sync");
            }
            members.runText(0, "rm -rf /data/data-set /data/set-aside");

            members.startLevel();

            assertNoReport(members, "value");
        }
    }

    @Test
    void starts_that_fail_do_not_use_up_the_history() throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 1"), Shell.DASH)) {
            members.startLevel();
            members.set(0, "value");
            members.crash(0);
            members.addConfig(0, "no-such-setting 1");

            members.start(0);

            Await.until("three starts have failed", () -> {
                if (!members.runs("redis", 0)) {
                    members.redis(0);
                }
                return members.said("redis", 0).split("FATAL").length > 3;
            });
            assertThat(Members.read(members.data(0).resolve("data-set")).split(","))
                    .hasSize(2);
        }
    }

    /** The first member starts so often as a release of one and takes a write. Then all three start. */
    private void runAlone(Members members, int starts) throws IOException {
        members.configure(0, values.with("{replicas: 1, sentinel: {quorum: 1}}").release());
        for (int start = 0; start < starts; start++) {
            members.start(0);
            members.awaitReady(0);
            members.set(0, "alone");
            members.stop(0);
        }
        members.configure(0, members.release());
        members.startLevel();
    }

    private static void assertNoReport(Members members, String value) throws IOException {
        DataSetTest.awaitEverywhere(members, value);
        members.awaitReady(0, 1, 2);
        assertThat(DataSetTest.keptAside(members, 0, 1, 2)).doesNotContain("Z-newer", "Z-other-data-set");
    }
}
