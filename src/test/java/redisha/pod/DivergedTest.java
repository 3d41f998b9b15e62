package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.Await;

/** A replica differs from its master in a setting, as during an upgrade, and rejects one of its commands. */
@Tag("servers")
class DivergedTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void a_replica_that_lacks_a_database_restarts_with_the_new_setting_and_takes_a_full_sync() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.addConfig(2, "databases 2");
            members.startAll();
            members.set(0, "value", 1, 2);
            members.addConfig(2, "databases 16");

            writeToDatabase9(members);

            Await.containing("db9:keys=1", () -> keyspace(members, 2));
            members.awaitReady(2);
            assertThat(members.askRedis(2, "GET", "key")).isEqualTo("value");
            assertThat(members.askRedis(2, "INFO", "replication")).contains("slave_priority:100");
        }
    }

    @Test
    @Tag("long")
    void a_replica_that_rejects_again_stays_out_of_hand_overs_and_starts() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.addConfig(2, "rename-command APPEND \"\"");
            members.startLevel();
            members.set(0, "a", 1, 2);
            members.askRedis(0, "APPEND", "key", "b");
            Await.seen("ab", () -> restarted(members, 2).askRedis(2, "GET", "key"));
            members.awaitReady(2);

            members.askRedis(0, "APPEND", "key", "c");

            members.awaitSaid("guard", 2, "A replica has rejected a command");
            assertThat(members.askRedis(2, "GET", "key")).isEqualTo("ab");
            assertThat(members.data(2).resolve("conf/ready")).doesNotExist();
            // Of equal replicas, the last one would take over.
            members.stop(0);
            Await.seen("master", () -> members.role(1));

            // Its files are the latest, and reach furthest in the stream.
            members.crash(2, 1);
            members.emptyDisk(1);
            members.start(0, 1, 2);
            DataSetTest.awaitEverywhere(members, "abc");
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

    private static String keyspace(Members members, int index) {
        return restarted(members, index).askRedis(index, "INFO", "keyspace");
    }

    /** As the kubelet, if the guard has ended Redis. */
    private static Members restarted(Members members, int index) {
        if (!members.runs("redis", index)) {
            members.redis(index);
        }
        return members;
    }
}
