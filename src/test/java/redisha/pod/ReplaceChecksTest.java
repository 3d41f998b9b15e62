package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** {@code redisha restore} replaces the data only when it has saved it, and brings it back when the dump does not load. */
@Tag("servers")
@Judges({"backup/replace.sh", "backup/replace_request.sh"})
class ReplaceChecksTest extends ScriptChecks {
    private static final String KEPT = "before-1.rdb";
    private static final String END = "\377" + "\0".repeat(8);
    private static final String DUMP = "REDIS0009\0\3key\10restored" + END;

    /** This guard has no jobs beside its loop. */
    private static final String NO_JOBS = "watch_jobs() { :; }; ";

    @Test
    void the_dump_takes_the_place_of_the_data_which_is_kept_with_its_last_write() throws IOException {
        start();
        members.askRedis(0, "SAVE");
        members.askRedis(0, "CONFIG", "SET", "rdb-key-save-delay", "600000");
        members.set(0, "last");
        assertThat(carryOut()).as("without a request").isEmpty();
        assertThat(request("progress").output()).isEmpty();
        String sentinel = runOfSentinel();

        assertThat(restore(DUMP)).contains("restore: done");

        assertThat(members.askRedis(0, "GET", "key")).isEqualTo("restored");
        assertThat(inRestore(KEPT)).content(ISO_8859_1).contains("last");
        assertThat(inRestore("rollback")).doesNotExist();
        assertThat(members.data(0).resolve("restore")).isDirectoryNotContaining("glob:**.new");
        assertThat(request("progress").output()).startsWith(KEPT + " done ");
        assertThat(runOfSentinel()).isEqualTo(sentinel);
        assertThat(carryOut()).as("a request is carried out once").isEmpty();
    }

    @Test
    void no_failover_can_begin_meanwhile_and_each_step_is_on_the_disk_before_the_next() throws IOException {
        start();
        members.askSentinel(0, "SENTINEL", "SET", "mymaster", "quorum", "1");
        String sentinel = "redis-cli -p " + sentinelPort();
        before(
                0,
                "sync",
                """
                echo "sync ${1##*/}: $(cut -d' ' -f2 /data/conf/restore 2>/dev/null)," $(ls /data/restore | grep -x rollback) \\
                    $(%1$s client list | grep -o name=claim) quorum $(%1$s sentinel master mymaster | sed -n '/^quorum$/{n;p;}') >>/dev/shm/steps
                # As a Sentinel that has restarted.
                case $1 in */data) %1$s sentinel set mymaster quorum 1 >/dev/null ;; esac"""
                        .formatted(sentinel));
        // Redis takes two rounds of the guard to start.
        before(0, "sleep", "[ \"$1\" != 0.5 ] || echo >>/dev/shm/rounds");
        before(
                0,
                "redis-server",
                "[ \"$1\" = --version ] || { : >/dev/shm/rounds; until [ $(wc -l </dev/shm/rounds) -ge 2 ]; do sleep 0.05; done; }");
        Path file = write(folder.resolve("sent"), "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$8\r\nappended\r\n");
        assertSucceeded(request("submit %s %d aof <%s".formatted(KEPT, Files.size(file), file)));
        assertThat(members.data(0).resolve("conf/woken")).exists();

        assertThat(carryOut()).contains("restore: done");

        assertThat(members.askRedis(0, "GET", "key")).isEqualTo("appended");
        assertThat(Files.readAllLines(members.home(0).resolve("dev/shm/steps")))
                .containsSubsequence(
                        "sync " + KEPT + ".aof.new: , quorum 1",
                        "sync restore: saving, rollback name=claim quorum 2",
                        "sync data: loading, rollback name=claim quorum 2",
                        "sync restore: loading, name=claim quorum 2");
        Await.until("the claim has ended", () -> !members.askSentinel(0, "CLIENT", "LIST")
                .contains("name=claim"));
    }

    @Test
    void an_append_only_file_that_a_power_cut_has_shortened_is_restored_up_to_the_cut() throws IOException {
        start();
        String writes = "*3\r\n$3\r\nSET\r\n$5\r\nother\r\n$5\r\nwhole\r\n*3\r\n$3\r\nSE";
        Path file = Files.writeString(folder.resolve("sent"), DUMP + writes, ISO_8859_1);
        assertSucceeded(request("submit %s %d aof <%s".formatted(KEPT, Files.size(file), file)));

        assertThat(carryOut()).contains("restore: done");

        assertThat(members.askRedis(0, "MGET", "key", "other")).isEqualTo("restored\nwhole");
        assertThat(members.data(0).resolve("dump.rdb"))
                .as("that of the data before")
                .doesNotExist();
    }

    @Test
    void a_dump_whose_keys_have_expired_is_restored_and_saved_again_by_a_redis_that_does_not_append()
            throws IOException {
        start();
        members.addConfig(0, "appendonly no");

        assertThat(restore("REDIS0009\374\1\0\0\0\0\0\0\0\0\3key\3old" + END)).contains("restore: done");

        assertThat(members.askRedis(0, "DBSIZE")).isEqualTo("0");
        assertThat(members.askRedis(0, "INFO", "commandstats")).contains("cmdstat_bgsave:");
    }

    @Test
    void a_restore_counts_as_a_failover_even_if_the_sentinels_refuse_the_message() throws IOException {
        start(3);
        String sentinel = runOfSentinel();

        assertThat(restore(DUMP)).contains("restore: done");

        long epoch = epochOf(0);
        assertThat(epochOf(1)).isEqualTo(epoch).isPositive();
        assertThat(members.data(0).resolve("last-master")).content().startsWith(epoch + " ");
        assertThat(runOfSentinel()).isEqualTo(sentinel);
        members.spoilHellos(0, "");

        assertThat(restore(DUMP)).contains("restore: done");

        assertThat(epochOf(0)).isGreaterThan(epoch);
    }

    @Test
    void but_it_does_not_overrule_a_real_one() throws IOException {
        start(3);
        members.kill("sentinel", 1);
        String count = "count_as_failover $(next_epoch)";
        assertSucceeded(inGuard(0, "replace.sh", count));
        assertThat(epochOf(0)).as("without a majority").isZero();
        // This failover never ends, since the replica cannot be promoted.
        members.addConfig(
                1,
                "rename-command replicaof ''\nreplicaof " + members.address(0) + " "
                        + members.release().redis().ports().plain());
        members.redisAlone(1);
        startSentinel(1);
        Await.seen("OK", () -> members.askSentinel(1, "SENTINEL", "FAILOVER", "mymaster"));

        assertSucceeded(inGuard(0, "replace.sh", count));

        assertThat(epochOf(0)).isZero();
    }

    @Test
    void the_guard_waits_until_a_slow_sentinel_can_begin_no_failover() throws IOException {
        start();
        members.askSentinel(0, "SENTINEL", "SET", "mymaster", "quorum", "1");
        before(0, "redis-cli", "sleep 0.3");

        assertSucceeded(inGuard(0, "replace.sh", "prevent_failover"));

        assertThat(members.askSentinel(0, "SENTINEL", "MASTER", "mymaster")).contains("quorum\n2\n");
    }

    @Test
    void redis_does_not_start_as_master_once_its_sentinel_no_longer_names_it() throws IOException {
        start();
        before(
                0,
                "sync",
                "case $1 in */data) redis-cli -p %d sentinel remove mymaster ;; esac".formatted(sentinelPort()));

        assertStuck(restore(DUMP));

        assertThat(members.askRedis(0, "PING")).isEmpty();
        assertThat(members.data(0).resolve("dump.rdb")).content(ISO_8859_1).contains("present");
    }

    @Test
    void a_dump_that_arrives_in_part_or_while_another_one_is_restored_is_refused() throws IOException {
        start();
        assertFailed(submit(DUMP, DUMP.length() + 1), "did not arrive whole");
        assertThat(members.data(0).resolve("conf/restore")).doesNotExist();
        assertThat(members.data(0).resolve("restore")).isEmptyDirectory();
        assertSucceeded(submit(DUMP, DUMP.length()));

        assertFailed(submit("other", 5), "another restore is running");

        assertThat(inRestore(KEPT + ".new")).content(ISO_8859_1).isEqualTo(DUMP);
        Files.delete(members.data(0).resolve("conf/restore"));
        before(0, "sync", "echo before-2.rdb saving >/data/conf/restore");
        assertFailed(submit("other", 5), "another restore is running");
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
                        .formatted(sentinelPort()));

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

        members.askRedis(0, "ACL", "SETUSER", "default", "-config|get");
        assertThat(inGuard(0, "replace.sh", "differing_setting").output())
                .as("a Redis that does not tell")
                .isEmpty();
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
        assertThat(members.askRedis(0, "INFO", "commandstats"))
                .as("by default Redis refuses writes until a save succeeds")
                .contains("cmdstat_bgsave:calls=2,");
    }

    @Test
    void a_copy_of_the_data_counts_only_if_writes_have_waited_all_the_while() throws IOException {
        start();
        members.askRedis(0, "SAVE");
        Files.createDirectories(inRestore(""));
        before(0, "ln", "until rm /dev/shm/asked 2>/dev/null; do sleep 0.05; done");
        before(0, "redis-cli", "case $* in *' client pause '*) : >/dev/shm/asked ;; esac");
        assertSucceeded(inGuard(0, "replace.sh", "keep_dump first.rdb"));
        Files.deleteIfExists(members.home(0).resolve("dev/shm/asked"));
        members.askRedis(0, "ACL", "SETUSER", "default", "-client|pause");

        assertThat(inGuard(0, "replace.sh", "keep_dump second.rdb").code()).isNotZero();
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

        restartRedis();
        assertKeeps(said, "cannot write to its disk");
        members.set(0, "later");
        members.kill("redis", 0);
        assertSucceeded(inGuard(0, "replace.sh", "recover_restore"));
        members.redisAlone(0);
        assertThat(members.askRedis(0, "GET", "key"))
                .as("after the next start of the pod")
                .isEqualTo("later");
    }

    @Test
    void nor_if_there_is_no_room_for_the_way_back() throws IOException {
        start();
        before(0, "ln", "case $2 in */rollback) exit 1 ;; esac");
        before(0, "cat", "case $* in */" + KEPT + ") exit 1 ;; esac");

        String said = restore(DUMP);

        restartRedis();
        assertKeeps(said, "cannot write to its disk");
    }

    @Test
    void a_file_counts_as_loaded_only_if_it_has_replaced_the_others_and_redis_has_started() throws IOException {
        start();
        Files.writeString(write(inRestore("new"), ""), DUMP, ISO_8859_1);
        for (String program : List.of("rm", "touch", "ln", "cat", "sync")) {
            before(0, program, "case ${FAILS-} in *" + program + "*) exit 1 ;; esac");
        }
        String load = "export FAILS=%s; RESTART_SECONDS=0; start_with /data/restore/new || echo not loaded";
        for (String programs : List.of("rm", "touch", "ln,cat", "sync")) {
            assertThat(inGuard(0, "replace.sh", load.formatted(programs)).output())
                    .as(programs)
                    .endsWith("not loaded\n");
        }

        members.kill("redis", 0);

        assertThat(inGuard(0, "replace.sh", NO_JOBS + load.formatted("")).output())
                .endsWith("not loaded\n");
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
    void the_user_is_told_if_the_data_from_before_does_not_load_either() throws IOException {
        start();
        before(0, "redis-server", "rm -f /data/*.aof /data/*.rdb");

        assertStuck(restore(DUMP));
    }

    @Test
    void or_if_redis_does_not_stop_for_it() throws IOException {
        start();
        before(0, "redis-server", "rm -f /data/*.aof /data/*.rdb");
        before(
                0,
                "redis-cli",
                "case $* in *' shutdown nosave') [ ! -e /data/restore/rollback ] || { real -p %d set other write; exit; } ;; esac"
                        .formatted(members.release().redis().ports().plain()));

        assertStuck(restore(DUMP));
    }

    @Test
    void or_if_redis_does_not_start_at_all_even_in_a_release_without_keys() throws IOException {
        start();
        members.askRedis(0, "DEL", "key");
        before(0, "redis-server", "exit 1");

        assertThat(restore(DUMP)).contains("restore: stuck");
    }

    @Test
    void an_interrupted_restore_is_undone_unless_redis_runs_with_its_data() throws IOException {
        start();
        Files.writeString(write(inRestore("rollback"), ""), DUMP, ISO_8859_1);
        assertSucceeded(
                inGuard(0, "replace.sh", "true >/data/in-sync; touch -r $ROLLBACK /data/in-sync; recover_restore"));
        members.kill("redis", 0);
        assertThat(inGuard(0, "replace.sh", "recover_restore").output()).isEmpty();
        members.redisAlone(0);
        assertThat(members.askRedis(0, "GET", "key")).isEqualTo("present");
        members.kill("redis", 0);
        Files.writeString(inRestore("rollback"), DUMP, ISO_8859_1);
        Files.setLastModifiedTime(inRestore("rollback"), FileTime.fromMillis(0));
        Path record = write(members.data(0).resolve("in-sync"), "the place of other data\n");
        write(inRestore("1.new"), "a dump that does not load");
        assertSucceeded(inGuard(0, "replace.sh", "put_in_place /data/restore/1.new"));
        Path ofRedis6 = write(members.data(0).resolve("appendonly.aof"), "other data");
        Path request = write(members.data(0).resolve("conf/restore"), KEPT + " requested\n");

        assertSucceeded(inGuard(0, "replace.sh", "recover_restore"));

        assertThat(members.data(0).resolve("dump.rdb")).content(ISO_8859_1).isEqualTo(DUMP);
        assertThat(List.of(members.data(0).resolve("appendonlydir"), ofRedis6, request))
                .noneMatch(Files::exists);
        assertThat(record).isEmptyFile();
    }

    @Test
    void a_way_back_that_the_disk_does_not_remove_never_replaces_later_writes() throws IOException {
        start();
        before(0, "rm", "case $* in */rollback*) exit 1 ;; esac");

        // Redis has no database 63.
        assertKeeps(restore("REDIS0009\376\077" + END), "did not start with the dump");

        assertThat(inRestore("rollback")).exists();
        assertNextStartKeepsWrite("after a failed restore");
        Files.delete(inRestore(KEPT));
        assertThat(restore(DUMP)).contains("restore: done");
        assertNextStartKeepsWrite("after a restore");
        assertSucceeded(inGuard(0, "replace.sh", "forget_record 1"));
        assertNextStartKeepsWrite("after the record was dropped for another reason");
    }

    private void assertNextStartKeepsWrite(String value) throws IOException {
        members.set(0, value);
        members.kill("redis", 0);
        Members.Outcome start = inGuard(0, "replace.sh", "recover_restore");
        members.redisAlone(0);
        assertThat(members.askRedis(0, "GET", "key")).isEqualTo(value);
        assertSucceeded(start);
    }

    private void start() throws IOException {
        start(1);
    }

    /** The master runs, and a majority of the Sentinels. */
    private void start(int replicas) throws IOException {
        release(replicas, "{}");
        members.addConfig(0, "hz 100\nenable-protected-configs yes");
        before(0, "sleep", "case $1 in 0.[25]) set -- 0.1 ;; esac");
        for (int index = 0; index <= replicas / 2; index++) {
            init(index);
            startSentinel(index);
        }
        members.redisAlone(0);
        members.set(0, "present");
        write(members.data(0).resolve("conf/processes/job-record_position.pid"), "");
    }

    private Members.Outcome submit(String dump, int bytes) throws IOException {
        Path file = Files.writeString(folder.resolve("sent"), dump, ISO_8859_1);
        return request("submit %s %d <%s".formatted(KEPT, bytes, file));
    }

    private Members.Outcome request(String words) throws IOException {
        return members.runText(0, "sh /readonly-config/replace_request.sh " + words);
    }

    private void restartRedis() {
        members.kill("redis", 0);
        members.redisAlone(0);
    }

    private int sentinelPort() {
        return members.release().sentinel().ports().plain();
    }

    private String runOfSentinel() {
        return members.askSentinel(0, "INFO", "server").replaceFirst("(?s).*run_id:(\\w+).*", "$1");
    }

    /** The number of the last failover, as a Sentinel has stored it. */
    private long epochOf(int index) {
        return Long.parseLong(Members.read(members.data(index).resolve("conf/sentinel.conf"))
                .replaceFirst("(?s).*config-epoch mymaster (\\d+).*", "$1"));
    }

    private String restore(String dump) throws IOException {
        assertSucceeded(submit(dump, dump.length()));
        return carryOut();
    }

    private String carryOut() {
        return awaitEnd(beginRound());
    }

    private CompletableFuture<Members.Outcome> beginRound() {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return inGuard(0, "replace.sh", NO_JOBS + "restore_if_requested");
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

    private void assertStuck(String said) {
        assertThat(said).contains("restore: stuck");
        assertThat(inRestore(KEPT)).content(ISO_8859_1).contains("present");
    }

    private void assertKeeps(String said, String reason) {
        assertThat(said).contains("restore: failed").contains(reason);
        assertThat(members.askRedis(0, "GET", "key")).isEqualTo("present");
        assertThat(members.askRedis(0, "SET", "other", "write")).isEqualTo("OK");
    }
}
