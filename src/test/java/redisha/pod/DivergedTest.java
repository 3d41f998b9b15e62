package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** A replica differs from its master in a setting, as during an upgrade, and rejects one of its commands. */
@Tag("servers")
class DivergedTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    /** Every stream begins with SELECT 0, which the replicas skip without harm. */
    @Test
    void errors_of_replicas_that_are_like_their_master_change_nothing() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            for (int index : members.release().indexes()) {
                members.addConfig(index, "rename-command SELECT \"\"\nrename-command SWAPDB hidden");
            }
            members.start(0, 1, 2);
            Await.containing("connected_slaves:2", () -> members.askRedis(0, "INFO", "replication"));
            members.askRedis(0, "SET", "key", "value");
            List.of(1, 2).forEach(index -> members.awaitSaid("guard", index, "command of its master"));
            members.awaitReady(0, 1, 2);

            members.crash(0);

            members.awaitMasterOtherThan(0);
            members.awaitReady(1, 2);
            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("value");
            assertThat(members.said("guard", 1) + members.said("guard", 2)).doesNotContain("has rejected");
        }
    }

    @Test
    void a_new_pod_that_rejects_a_command_is_unready_and_its_next_one_takes_a_full_sync() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startAll();
            members.set(0, "value", 1, 2);
            replace(members, 2, "databases 2");

            writeToDatabase9(members);

            members.awaitSaid("guard", 2, "A replica has rejected a command");
            assertThat(members.said("guard", 2)).contains("it has only 2 of 16 databases");
            assertThat(members.data(2).resolve("conf/ready")).doesNotExist();
            assertThat(members.runs("redis", 2)).isTrue();

            String earlier = "29990101T000000Z-diverged";
            Files.createDirectories(members.data(2).resolve("set-aside").resolve(earlier));
            replace(members, 2, "databases 16");

            assertThat(members.askRedis(2, "INFO", "keyspace")).contains("db9:keys=1");
            assertThat(members.askRedis(2, "GET", "key")).isEqualTo("value");
            assertThat(members.askRedis(2, "INFO", "replication")).contains("slave_priority:100");
            members.awaitSaid("guard", 2, "the full sync has replaced it");
            assertThat(folders(members, 2))
                    .as("a folder from before the clock was set back")
                    .containsExactly(earlier);
        }
    }

    @Test
    void replicas_that_know_a_command_by_another_name_than_their_master_get_the_mark() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.addConfig(0, "rename-command UNLINK hidden-a");
            members.addConfig(2, "rename-command unlink \"hidden-b\"");
            members.startAll();
            members.set(0, "value", 1, 2);

            members.askRedis(0, "hidden-a", "key");

            for (int index : List.of(1, 2)) {
                members.awaitSaid("guard", index, "command of its master");
                assertThat(members.said("guard", index))
                        .contains("another name for the command unlink")
                        .doesNotContain("hidden-");
                awaitLastPlace(members, index);
            }
        }
    }

    @Test
    void a_rollout_hands_over_to_a_member_that_it_has_not_replaced() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();
            members.stop(2);
            members.stop(0);
            Await.seen("master", () -> members.role(1));
            members.start(0, 2);
            members.awaitReady(0, 2);

            members.stop(1);

            assertThat(members.role(0)).isEqualTo("master");
        }
    }

    @Test
    void replicas_that_reject_a_command_stay_linked_and_writes_go_on() throws IOException {
        values.with("redis: {config: {min-replicas-to-write: 2}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.addConfig(1, "databases 2");
            members.addConfig(2, "databases 2");
            members.startAll();

            writeToDatabase9(members);

            for (int index : List.of(1, 2)) {
                Await.until("the guard has had three rounds, or has ended Redis", () -> {
                    String errors = members.askRedis(index, "INFO", "errorstats");
                    return errors.isEmpty() || errors.matches("(?s).*DIVERGED:count=([3-9]|\\d\\d).*");
                });
                assertThat(members.askRedis(0, "SET", "key", "value")).isEqualTo("OK");
            }
            assertThat(members.askRedis(0, "INFO", "stats")).contains("sync_full:2");
        }
    }

    /** Member 2 is older than the master, as when the rollout has not reached it. */
    @Test
    void of_replicas_that_have_all_rejected_a_command_one_takes_over() throws IOException {
        values.with("redis: {config: {min-replicas-to-write: 1}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.addConfig(2, "databases 2");
            members.startLevel();
            replace(members, 0, "");
            replace(members, members.masterIndex(), "databases 2");
            Await.seen("master", () -> members.role(0));
            Await.seen("OK", () -> members.askRedis(0, "SET", "key", "value"));

            writeToDatabase9(members);

            List.of(1, 2).forEach(index -> awaitLastPlace(members, index));
            members.awaitReady(2);
            members.set(0, "true", 1, 2);

            members.crash(0);

            members.awaitMasterOtherThan(0);
            int master = members.masterIndex();
            members.awaitSaid("guard", master, "no better copy");
            Await.seen("OK", () -> members.askRedis(master, "SET", "key", "later"));
            Await.seen("later", () -> members.askRedis(3 - master, "GET", "key"));
            assertThat(members.askRedis(master, "INFO", "stats")).contains("sync_full:0");
            Await.containing("errorstat_DIVERGED", () -> members.askRedis(master, "INFO", "errorstats"));

            members.start(0);

            members.awaitReady(0);
            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("later");
            assertThat(DataSetTest.keptAside(members, 0)).contains("Z-newer", "of database 9");
        }
    }

    /** Sentinel learns of a priority only every 10 s. */
    @Test
    void a_marked_replica_that_is_promoted_beside_a_better_one_hands_over_to_that() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH)) {
            members.addConfig(2, "databases 2");
            members.startLevel();
            writeToDatabase9(members);
            awaitLastPlace(members, 2);
            members.kill("guard", 2);
            members.askRedis(2, "CONFIG", "SET", "replica-priority", "1");
            Await.containing("slave-priority\n1\n", () -> members.askSentinel(2, "SENTINEL", "REPLICAS", "mymaster"));
            members.crash(0);
            members.failOver();
            members.set(2, "of the marked master", 1);

            members.guard(2);

            Await.seen("master", () -> members.role(1));
            assertThat(members.askRedis(1, "INFO", "keyspace")).contains("db9:keys=1");
            assertThat(members.askRedis(1, "GET", "key")).isEqualTo("of the marked master");
        }
    }

    @Test
    void a_marked_copy_starts_last_but_starts() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.addConfig(2, "rename-command APPEND \"\"");
            members.startLevel();
            members.set(0, "a", 1, 2);
            members.askRedis(0, "APPEND", "key", "b");
            awaitLastPlace(members, 2);
            members.crash(0, 1, 2);
            members.emptyDisk(1);

            members.start(1, 2);

            members.awaitReady(1, 2);
            assertThat(members.askRedis(1, "GET", "key")).isEqualTo("a");
            members.start(0);
            members.awaitReady(0);
            assertThat(DataSetTest.keptAside(members, 0)).contains("Z-newer", "APPEND");
        }
    }

    @Test
    void a_command_that_is_rejected_after_the_last_record_is_not_in_the_dump_of_the_next_start() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.addConfig(2, "databases 2");
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.terminate("guard", 2);

            writeToDatabase9(members);

            Await.containing("CRITICAL", () -> members.said("redis", 2));
            if (members.askRedis(2, "SHUTDOWN", "SAVE").isEmpty()) {
                members.exitCode("redis", 2);
            }
            members.kill("sentinel", 2);
            members.addConfig(2, "databases 16");
            members.start(2);
            members.awaitReady(2);
            assertThat(members.askRedis(2, "GET", "key")).isEqualTo("value");
        }
    }

    @Test
    void the_dump_of_a_version_that_did_not_look_for_rejected_commands_is_not_continued() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.stop(2);
            Path record = members.data(2).resolve("in-sync");
            Files.writeString(record, Files.readAllLines(record).get(0).replace(" checked=yes", "") + "\n");

            members.start(2);

            members.awaitReady(2);
            assertThat(members.said("redis", 2)).contains("Full resync");
            assertThat(DataSetTest.keptAside(members, 2)).isEmpty();
        }
    }

    private static void writeToDatabase9(Members members) throws IOException {
        try (Wire client =
                new Wire(members.address(0), members.release().redis().ports().plain())) {
            assertThat(List.of(client.send("SELECT", "9"), client.send("SET", "key", "of database 9")))
                    .containsOnly("OK");
        }
    }

    /** As a rollout. Its Redis is then younger than the others by whole seconds. */
    private static void replace(Members members, int index, String setting) throws IOException {
        members.stop(index);
        for (int other : List.of((index + 1) % 3, (index + 2) % 3)) {
            Await.until("member " + other + " is some seconds old", () -> !members.askRedis(other, "INFO", "server")
                    .matches("(?s).*uptime_in_seconds:[01]\\s.*"));
        }
        members.addConfig(index, setting);
        members.start(index);
        members.awaitReady(index);
    }

    private static void awaitLastPlace(Members members, int index) {
        Await.containing("slave_priority:" + Integer.MAX_VALUE, () -> members.askRedis(index, "INFO", "replication"));
    }

    private static List<String> folders(Members members, int index) {
        return List.of(members.data(index).resolve("set-aside").toFile().list());
    }
}
