package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;

/** A member that restarts catches up without a full copy, can read its own files, and leaves nothing behind. */
@Tag("servers")
class RestartTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void a_replica_that_missed_ten_megabytes_during_a_clean_restart_needs_no_full_copy_and_appends_again()
            throws IOException {
        values.with("redis: {config: {repl-backlog-size: 16mb}}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", null)) {
            members.startLevel();
            members.set(0, "before", 1, 2);
            members.stop(2);
            members.askRedis(0, "EVAL", "for i = 1, 100 do redis.call('SET', 'big', ('x'):rep(100000)) end", "0");
            members.set(0, "meanwhile");

            members.start(2);

            members.awaitReady(2);
            assertThat(members.said("redis", 2))
                    .contains("Successful partial resynchronization")
                    .doesNotContain("Full resync");
            members.awaitSaid("redis", 2, "Background AOF rewrite finished successfully");
            assertThat(members.askRedis(2, "CONFIG", "GET", "replica-serve-stale-data"))
                    .endsWith("\nyes");
            members.set(0, "after", 2);
            members.crash(0, 1, 2);
            members.emptyDisk(0);
            members.emptyDisk(1);
            members.startLevel();
            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("after");
        }
    }

    @Test
    void a_crash_before_a_restarted_replica_appends_again_leaves_the_data_of_its_stop() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.stop(2);
            members.addConfig(2, "rdb-key-save-delay 30000000");
            members.start(2);
            members.awaitSaid("redis", 2, "Background append only file rewriting started");

            members.crash(0, 1, 2);
            members.addConfig(2, "rdb-key-save-delay 0");
            members.emptyDisk(0);
            members.emptyDisk(1);
            members.startLevel();

            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("value");
        }
    }

    /** Redis 6 does not have the setting, which is the same as a user's own value without 'force'. */
    @ParameterizedTest
    @ValueSource(strings = {"", "shutdown-on-sigterm default"})
    void a_replica_ends_while_it_writes_its_first_append_only_files(String setting) throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 2"), Shell.DASH)) {
            members.addConfig(1, setting);
            members.startAll();
            members.set(0, "value", 1);
            for (String change : List.of(
                    "appendonly no", "rdb-key-save-delay 600000000", "appendonly yes", "rdb-key-save-delay 0")) {
                assertThat(members.askRedis(1, ("CONFIG SET " + change).split(" ")))
                        .isEqualTo("OK");
            }

            members.stop(1);

            assertThat(members.said("redis", 1)).contains("ready to exit").doesNotContain("can't exit");
        }
    }

    @Test
    void a_member_that_needs_a_full_copy_loads_nothing_answers_no_read_and_offers_its_disk_if_the_master_is_lost()
            throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.crash(0, 1, 2);
            members.addConfig(0, "repl-diskless-sync-delay 600");
            members.start(0, 1, 2);
            for (int replica : List.of(1, 2)) {
                Await.containing("role:slave", () -> members.askRedis(replica, "INFO"));
                assertThat(members.askRedis(replica, "INFO", "keyspace")).doesNotContain("db0");
                assertThat(members.askRedis(replica, "GET", "key")).startsWith("MASTERDOWN");
            }

            members.crash(0);
            members.emptyDisk(0);
            members.start(0);

            DataSetTest.awaitEverywhere(members, "value");
            assertThat(DataSetTest.keptAside(members, 0, 1, 2)).isEmpty();
        }
    }

    @Test
    void a_member_whose_sound_dump_does_not_load_heals_from_the_master() throws IOException {
        try (Members members = new Members(folder, values.with("redis: {config: {appendonly: 'no'}}"), Shell.DASH)) {
            members.startLevel();
            members.askRedis(0, "EVAL", "redis.call('SELECT', 9) redis.call('SET', 'far', 1)", "0");
            members.set(0, "value", 1, 2);
            members.stop(2);
            members.askRedis(0, "EVAL", "redis.call('SELECT', 9) redis.call('DEL', 'far')", "0");
            members.set(0, "later", 1);
            members.addConfig(2, "databases 2");

            members.start(2);

            DataSetTest.awaitEverywhere(members, "later");
        }
    }
}
