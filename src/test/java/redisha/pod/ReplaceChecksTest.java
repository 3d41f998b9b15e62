package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.Await;

/** {@code redisha restore} replaces the data only when it has saved it, and brings it back when the dump does not load. */
@Tag("servers")
@Judges({"backup/replace.sh", "backup/replace_request.sh"})
class ReplaceChecksTest extends ScriptChecks {
    private static final String KEPT = "before-1.rdb";
    private static final String END = "\377" + "\0".repeat(8);
    private static final String DUMP = "REDIS0009\0\3key\10restored" + END;

    @Test
    void the_dump_takes_the_place_of_the_data_which_is_kept_with_its_last_write() throws IOException {
        start();
        members.askRedis(0, "SAVE");
        members.askRedis(0, "CONFIG", "SET", "rdb-key-save-delay", "300000");
        members.set(0, "last");

        assertThat(restore(DUMP)).contains("restore: done");

        assertThat(members.askRedis(0, "GET", "key")).isEqualTo("restored");
        assertThat(inRestore(KEPT)).content(ISO_8859_1).contains("last");
        assertThat(inRestore("rollback")).doesNotExist();
        assertThat(carryOut()).as("a request is carried out once").isEmpty();
    }

    @Test
    void a_dump_that_arrives_in_part_or_while_another_one_is_restored_is_refused() throws IOException {
        start();
        assertFailed(submit(DUMP, DUMP.length() + 1), "did not arrive whole");
        assertThat(members.data(0).resolve("conf/restore")).doesNotExist();
        assertSucceeded(submit(DUMP, DUMP.length()));

        assertFailed(submit("other", 5), "another restore is running");

        assertThat(inRestore(KEPT + ".new")).content(ISO_8859_1).isEqualTo(DUMP);
    }

    @Test
    void a_request_whose_sender_may_have_given_up_is_not_carried_out() throws IOException {
        start();
        submit(DUMP, DUMP.length());
        Files.setLastModifiedTime(members.data(0).resolve("conf/restore"), FileTime.fromMillis(0));

        assertKeeps(carryOut(), "busy for a minute");
    }

    @Test
    void only_a_member_that_is_the_master_before_and_after_the_save_restores() throws IOException {
        start();
        before(
                0,
                "redis-cli",
                "case $* in *' bgsave') real -p %d sentinel remove mymaster >/dev/null ;; esac"
                        .formatted(members.release().sentinel().ports().plain()));

        assertKeeps(restore(DUMP), "a failover has begun");
        assertKeeps(restore(DUMP), "do not agree");
    }

    @Test
    void a_redis_that_uses_other_files_than_the_next_one_keeps_its_data() throws IOException {
        start();
        members.askRedis(0, "CONFIG", "SET", "dbfilename", "other.rdb");
        assertKeeps(restore(DUMP), "another dbfilename");

        members.askRedis(0, "CONFIG", "SET", "dbfilename", "dump.rdb", "dir", folder.toString());
        assertKeeps(restore(DUMP), "another dir");
    }

    @Test
    void data_that_cannot_be_saved_with_every_write_is_not_replaced() throws IOException {
        start();
        members.askRedis(0, "SAVE");
        members.askRedis(0, "ACL", "SETUSER", "default", "-client|pause");
        assertKeeps(restore(DUMP), "could not save");
        members.askRedis(0, "ACL", "SETUSER", "default", "+@all", "-bgsave");
        assertKeeps(restore(DUMP), "could not save");

        members.askRedis(0, "ACL", "SETUSER", "default", "+@all");
        before(0, "ln", "exit 1");
        before(0, "cat", "case $* in *dump.rdb) exit 1 ;; esac");
        assertKeeps(restore(DUMP), "could not save");
    }

    @Test
    void an_older_dump_does_not_pass_for_a_save_that_has_failed() throws IOException {
        start();
        members.askRedis(0, "SAVE");
        members.askRedis(0, "CONFIG", "SET", "rdb-key-save-delay", "60000000", "stop-writes-on-bgsave-error", "no");
        submit(DUMP, DUMP.length());
        CompletableFuture<Members.Outcome> guard = beginRound();
        Await.containing("rdb_bgsave_in_progress:1", () -> members.askRedis(0, "INFO", "persistence"));
        members.askRedis(0, "CONFIG", "SET", "rdb-key-save-delay", "0");

        members.killChildren("redis", 0);

        assertKeeps(awaitEnd(guard), "could not save");
    }

    @Test
    void the_files_of_a_redis_that_does_not_stop_are_left_alone() throws IOException {
        start();
        members.askRedis(0, "ACL", "SETUSER", "default", "-shutdown");

        assertKeeps(restore(DUMP), "did not stop");
    }

    @Test
    void nothing_is_replaced_unless_the_way_back_is_on_the_disk() throws IOException {
        start();
        before(0, "sync", "case $1 in */restore) exit 1 ;; esac");

        String said = restore(DUMP);

        members.kill("redis", 0);
        members.redisAlone(0);
        assertKeeps(said, "cannot write to its disk");
    }

    @Test
    void the_data_comes_back_if_redis_cannot_load_the_dump() throws IOException {
        start();

        // Redis has no database 63.
        assertKeeps(restore("REDIS0009\376\077" + END), "did not start with the dump");
    }

    @Test
    void or_if_it_starts_without_the_keys_of_the_dump() throws IOException {
        start();
        before(0, "redis-server", "if mkdir /dev/shm/once; then rm /data/*.aof /data/*.rdb; fi");

        assertKeeps(restore(DUMP), "loaded no key");
    }

    @Test
    void an_interrupted_restore_is_undone_unless_redis_runs_with_its_data() throws IOException {
        start();
        Files.writeString(write(inRestore("rollback"), ""), DUMP, ISO_8859_1);
        assertSucceeded(inGuard(0, "replace.sh", "recover_restore"));
        members.kill("redis", 0);
        assertThat(inGuard(0, "replace.sh", "recover_restore").output()).isEmpty();
        members.redisAlone(0);
        assertThat(members.askRedis(0, "GET", "key")).isEqualTo("present");
        members.kill("redis", 0);
        Files.writeString(inRestore("rollback"), DUMP, ISO_8859_1);

        assertSucceeded(inGuard(0, "replace.sh", "recover_restore"));

        assertThat(members.data(0).resolve("dump.rdb")).content(ISO_8859_1).isEqualTo(DUMP);
        assertThat(members.data(0).resolve("appendonlydir")).doesNotExist();
    }

    private void start() throws IOException {
        release(1, "{}");
        members.addConfig(0, "hz 100\nenable-protected-configs yes");
        init(0);
        startSentinel(0);
        members.redisAlone(0);
        members.set(0, "present");
        write(members.data(0).resolve("conf/processes/job-record_position.pid"), "");
    }

    private Members.Outcome submit(String dump, int bytes) throws IOException {
        Path file = Files.writeString(folder.resolve("sent"), dump, ISO_8859_1);
        return members.runText(
                0, "sh /readonly-config/replace_request.sh submit %s %d <%s".formatted(KEPT, bytes, file));
    }

    private String restore(String dump) throws IOException {
        assertSucceeded(submit(dump, dump.length()));
        return carryOut();
    }

    private String carryOut() {
        return awaitEnd(beginRound());
    }

    /** This guard has no jobs beside its loop. */
    private CompletableFuture<Members.Outcome> beginRound() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return inGuard(0, "replace.sh", "watch_jobs() { :; }; restore_if_requested");
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                task -> new Thread(task).start());
    }

    /** Meanwhile Redis starts again whenever it ends, as under a kubelet. */
    private String awaitEnd(CompletableFuture<Members.Outcome> guard) {
        Await.until("the guard has done its part", () -> {
            boolean isDone = guard.isDone();
            members.restartEndedRedis();
            return isDone;
        });
        return guard.join().output();
    }

    private Path inRestore(String name) {
        return members.data(0).resolve("restore").resolve(name);
    }

    private void assertKeeps(String said, String reason) {
        assertThat(said).contains("restore: failed").contains(reason);
        assertThat(members.askRedis(0, "GET", "key")).isEqualTo("present");
        assertThat(members.askRedis(0, "SET", "other", "write")).isEqualTo("OK");
    }
}
