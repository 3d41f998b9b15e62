package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A member takes over from the old server only with its last write, and until then the old server serves the clients. */
@Tag("servers")
@Judges("join/join.sh")
class JoinChecksTest extends ScriptChecks {
    private static final String REFUSES = "NOREPLICAS Not enough good replicas to write.";
    private static final String ROUND = "SEEN=$(survey_own); if join_step; then echo copies; else echo own data; fi";

    @Test
    void it_takes_over_when_it_is_asked_to_and_only_once() throws IOException {
        copy(1, "");
        assertThat(round(0)).contains("copies");
        assertOldServerServes();
        assertThat(members.data(0).resolve("conf/ready")).exists();

        try (Wire client = new Wire(OUTSIDE, outsidePort)) {
            requestSwitch();
            round(0);

            assertThat(client.isOpen()).isFalse();
        }
        assertTookOver("next");
        assertThat(round(0)).contains("own data").doesNotContain("took over");
    }

    @Test
    void it_tells_its_redis_again_if_that_has_missed_the_order() throws IOException {
        copy(1, "");
        beforeCommand("*", "if [ -e /data/last-master ] && mkdir /dev/shm/once; then exit 1; fi");

        requestSwitch();
        round(0);

        assertTookOver("copied");
    }

    @Test
    void it_takes_over_only_if_a_majority_has_the_data_and_no_running_member_is_behind() throws IOException {
        copy(3, "");
        clock(0).hurry();
        assertStays("a member is behind");
        follow(1, members.address(0), port());
        follow(2, members.address(0), port());
        cutLink(2);
        askOutside("SET key missed");
        clock(0).hurry();
        assertStays("a member is behind");
        members.kill("redis", 2);
        Await.seen("next", () -> members.askRedis(1, "GET", "key"));

        requestSwitch();
        round(0);

        assertTookOver("next");
    }

    @Test
    void a_member_that_has_rejected_a_write_does_not_take_over_even_after_its_count_is_reset() throws IOException {
        copy(1, "redis: {disableCommands: [DEL]},");
        askOutside("DEL key");
        Await.containing("unexpected_error_replies:1", () -> members.askRedis(0, "INFO", "stats"));
        round(0);
        members.askRedis(0, "CONFIG", "RESETSTAT");

        assertStays("this member rejected commands");

        assertThat(askOutside("INFO commandstats"))
                .as("clients have not had to wait")
                .doesNotContain("|pause");
    }

    @Test
    void nor_does_one_that_rejects_the_very_last_write() throws IOException {
        copy(1, "redis: {disableCommands: [DEL]},");
        beforeCommand("*' client pause '*", outside("del key"));

        assertStays("this member rejected commands");
    }

    @Test
    void nor_does_one_that_cannot_be_asked_for_its_rejections() throws IOException {
        copy(1, "");
        beforeCommand("*' info stats'", "exit 1");

        assertStays("Redis does not answer");
    }

    @Test
    void the_clients_stay_if_the_old_server_does_not_pause_or_does_not_block_writes() throws IOException {
        copy(1, "");
        askOutside("ACL SETUSER default -client|pause");
        assertStays("does not pause writes");

        askOutside("ACL SETUSER default +@all -config|set");
        assertStays("does not refuse writes");
    }

    @Test
    void the_clients_stay_if_the_last_write_does_not_arrive() throws IOException {
        copy(1, "");
        beforeCommand("*' client pause '*", missWrite() + "; " + ScriptClock.HURRY);

        assertStays("the last writes did not arrive");
    }

    @Test
    void a_write_after_the_pause_has_run_out_is_waited_for() throws IOException {
        copy(1, "");
        // Only the block is sent on standard input.
        beforeCommand(
                "*'-p " + outsidePort + "'",
                "if mkdir /dev/shm/once; then " + outside("client unpause") + "; " + missWrite() + "; fi");
        requestSwitch();
        round(0);
        assertThat(members.role(0)).startsWith("slave");
        Files.delete(members.data(0).resolve("conf/switch"));
        members.askRedis(0, "CONFIG", "SET", "masteruser", "", "masterauth", "");
        Await.seen("missed", () -> members.askRedis(0, "GET", "key"));

        round(0);

        assertTookOver("missed");
    }

    @Test
    void only_a_person_can_give_up_an_old_server_that_does_not_answer() throws IOException {
        copy(1, "");
        stopOutside();
        clock(0).hurry();
        requestSwitch();
        assertThat(round(0)).contains("If it is lost");
        assertThat(members.role(0)).startsWith("slave");

        write(members.data(0).resolve("conf/master"), "");
        round(0);

        assertThat(members.role(0)).isEqualTo("master");
        assertThat(members.data(0).resolve("conf/master")).doesNotExist();
    }

    @Test
    void an_old_server_that_is_given_up_but_answers_takes_no_more_writes() throws IOException {
        copy(1, "");
        write(members.data(0).resolve("conf/master"), "");

        round(0);

        assertTookOver("copied");
    }

    @Test
    void a_member_that_waits_with_a_copy_makes_the_first_one_take_over() throws IOException {
        copy(1, "");
        startSentinel(0);
        try (Wire guard = offerCopy(0)) {
            round(0);

            assertThat(guard.isOpen()).isTrue();
        }
        assertTookOver("copied");
    }

    @Test
    void another_member_replaces_the_first_one_only_if_that_is_lost_after_the_last_write() throws IOException {
        copy(3, "");
        follow(1, members.address(0), port());
        init(1);
        Path ownData = members.data(1).resolve("last-master");
        members.askRedis(1, "CONFIG", "SET", "replica-priority", "100");
        askOutside("CONFIG SET min-replicas-to-write 1000");
        round(1);
        assertThat(ownData).as("the first member still copies").doesNotExist();
        askOutside("CONFIG SET min-replicas-to-write 0");
        members.kill("redis", 0);
        round(1);
        assertThat(ownData).as("the old server takes writes").doesNotExist();
        assertThat(askOutside("SET key next")).isEqualTo("OK");
        assertThat(mayBePromoted(1)).isFalse();

        askOutside("CONFIG SET min-replicas-to-write 1000");
        round(1);

        assertThat(ownData).exists();
        assertThat(mayBePromoted(1)).isTrue();
    }

    @Test
    void the_others_may_be_promoted_only_when_the_sentinels_know_that_the_first_one_is_the_master() throws IOException {
        copy(3, "");
        follow(1, members.address(0), port());
        init(1);
        members.askRedis(1, "CONFIG", "SET", "replica-priority", "100");
        members.askRedis(0, "REPLICAOF", "NO", "ONE");
        members.askRedis(0, "SET", "key", "own");
        Await.seen("own", () -> members.askRedis(1, "GET", "key"));
        round(1);
        assertThat(mayBePromoted(1)).isFalse();
        startSentinel(0);
        startSentinel(1);

        round(1);

        assertThat(mayBePromoted(1)).isTrue();
        assertThat(members.data(1).resolve("last-master")).exists();
    }

    @Test
    void or_if_it_gets_the_last_write_itself() throws IOException {
        copy(3, "");
        follow(1, members.address(0), port());
        init(1);
        startSentinel(1);
        members.kill("redis", 0);
        askOutside("SET key missed");
        askOutside("ACL SETUSER default -client|pause");
        Path ownData = members.data(1).resolve("last-master");
        try (Wire guard = offerCopy(1)) {
            round(1);
            assertThat(ownData).doesNotExist();
            Await.seen("missed", () -> members.askRedis(1, "GET", "key"));
            askOutside("ACL SETUSER default +@all");

            round(1);

            assertThat(guard.isOpen()).isTrue();
        }
        assertThat(ownData).exists();
        askOutside("CLIENT UNPAUSE");
        assertThat(askOutside("SET key late")).isEqualTo(REFUSES);
    }

    @Test
    void a_member_with_data_of_its_own_never_copies_the_old_server() throws IOException {
        prepare(1, "");
        String isPending = "if join_is_pending '%s'; then echo copies; else echo own data; fi";
        assertThat(join(0, isPending.formatted(""))).contains("copies");
        assertThat(join(0, isPending.formatted("dump.rdb"))).contains("own data");
        assertThat(round(0)).contains("own data");
        assertThat(join(0, "join_config 127.0.0.99")).isEmpty();
        assertThat(join(0, "join_config $ADDRESS")).contains("replicaof " + OUTSIDE + " " + outsidePort);
        assertThat(join(0, isPending.formatted("dump.rdb"))).contains("copies");

        askOutside("CONFIG SET min-replicas-to-write 1000");
        assertThat(join(0, isPending.formatted(""))).contains("own data");
        askOutside("CONFIG SET min-replicas-to-write 0");
        write(members.data(0).resolve("last-master"), "1 cache-announce-0\n");
        assertThat(join(0, isPending.formatted(""))).contains("own data");
    }

    @Test
    void the_link_to_the_old_server_has_tls_if_that_has_it() throws IOException {
        prepare(1, "");

        assertThat(join(0, "join_config $ADDRESS")).doesNotContain("tls");
        assertThat(join(0, "TLS_REPLICATION=yes JOIN_TLS=''; join_config $ADDRESS"))
                .contains("tls-replication no");
        assertThat(join(0, "TLS_REPLICATION=no JOIN_TLS=--tls; join_config $ADDRESS"))
                .contains("tls-replication yes");
    }

    @Test
    void an_old_server_that_has_restarted_is_blocked_again_unless_the_clients_have_moved_back() throws IOException {
        prepare(1, "");
        members.redisAlone(0);
        members.askRedis(0, "CONFIG", "SET", "min-replicas-to-write", "1000");
        join(0, "join_as_master");
        assertThat(askOutside("SET key next")).isEqualTo("OK");
        members.askRedis(0, "CONFIG", "SET", "min-replicas-to-write", "0");
        Path mark = Files.createDirectory(members.data(0).resolve("moved-back"));
        join(0, "join_as_master");
        assertThat(askOutside("SET key next")).isEqualTo("OK");
        Files.delete(mark);
        askOutside("ACL SETUSER default -config|set");
        assertThat(join(0, "join_as_master")).contains("refuses writes from now on: not confirmed");
        askOutside("ACL SETUSER default +@all");

        try (Wire client = new Wire(OUTSIDE, outsidePort)) {
            assertThat(join(0, "join_as_master")).contains("refuses writes from now on: OK");

            assertThat(client.isOpen()).isFalse();
        }
        assertThat(askOutside("SET key late")).isEqualTo(REFUSES);
        assertThat(join(0, "join_as_master")).isEmpty();
    }

    @Test
    void a_member_that_stops_ends_its_pause_and_leaves_no_command_in_its_files_that_will_be_disabled()
            throws IOException {
        copy(1, "");
        askOutside("FLUSHALL");
        askOutside("SET key last");
        Await.seen("last", () -> members.askRedis(0, "GET", "key"));
        awaitRewrite();
        askOutside("CLIENT PAUSE 600000 WRITE");

        join(0, "join_stop");

        assertOldServerServes();
        awaitRewrite();
        assertThat(members.runText(0, "cat /data/appendonlydir/*.aof | grep -ci flushall")
                        .output())
                .isEqualTo("0\n");
        write(members.data(0).resolve("last-master"), "1 cache-announce-0\n");
        askOutside("CONFIG RESETSTAT");
        join(0, "join_stop");
        assertThat(askOutside("INFO commandstats"))
                .as("after the move a pause is not its own")
                .doesNotContain("unpause");
    }

    @Test
    void the_files_are_rewritten_once_after_a_flush_even_if_redis_refuses_that_at_first() throws IOException {
        copy(1, "");
        askOutside("FLUSHALL");
        Await.seen("0", () -> members.askRedis(0, "DBSIZE"));
        members.askRedis(0, "ACL", "SETUSER", "default", "-bgrewriteaof");

        join(0, String.join("\n", ROUND, "tell_redis acl setuser default +@all", ROUND, ROUND));

        assertThat(members.askRedis(0, "INFO", "commandstats")).contains("cmdstat_bgrewriteaof:calls=1,");
        members.askRedis(0, "CONFIG", "SET", "appendonly", "no");
        round(0);
        assertThat(members.askRedis(0, "INFO", "commandstats")).contains("cmdstat_bgrewriteaof:calls=1,");
    }

    private void prepare(int replicas, String values) throws IOException {
        startOutside();
        release(replicas, "{%s join: {host: %s, port: %d}}".formatted(values, OUTSIDE, outsidePort));
        init(0);
    }

    /** The first member copies the old server, and no other one runs. */
    private void copy(int replicas, String values) throws IOException {
        prepare(replicas, values);
        follow(0, OUTSIDE, outsidePort);
        awaitRewrite();
    }

    private void follow(int index, String host, int port) throws IOException {
        write(members.data(index).resolve("joining"), "");
        members.addConfig(index, "hz 100\nrepl-diskless-sync no\nreplica-priority 0\nreplicaof " + host + " " + port);
        members.redisAlone(index);
        Await.containing("master_link_status:up", () -> members.askRedis(index, "INFO", "replication"));
        askOutside("SET key copied");
        Await.seen("copied", () -> members.askRedis(index, "GET", "key"));
    }

    private void awaitRewrite() {
        Await.until("the files are written", () -> List.of(
                        members.askRedis(0, "INFO", "persistence").split("\r\n"))
                .containsAll(List.of("aof_rewrite_in_progress:0", "aof_rewrite_scheduled:0", "aof_buffer_length:0")));
    }

    private void cutLink(int index) {
        members.askRedis(index, "CONFIG", "SET", "masteruser", "nobody", "masterauth", "wrong");
        members.askRedis(index, "CLIENT", "KILL", "TYPE", "master");
    }

    /** Shell text with which the old server takes a write that the first member does not get. */
    private String missWrite() {
        return "real -p %1$d config set masteruser nobody masterauth wrong; real -p %1$d client kill type master; %2$s"
                .formatted(port(), outside("set key missed"));
    }

    private String outside(String command) {
        return "real -h " + OUTSIDE + " -p " + outsidePort + " " + command;
    }

    private void beforeCommand(String pattern, String text) throws IOException {
        before(0, "redis-cli", "case $* in " + pattern + ") { " + text + "; } </dev/null >/dev/null ;; esac");
    }

    /** As the guard of a member that was started without {@code join}. */
    private Wire offerCopy(int index) throws IOException {
        Wire guard = new Wire(
                members.address(index), members.release().sentinel().ports().plain());
        assertThat(guard.send("CLIENT", "SETNAME", "copy:1")).isEqualTo("OK");
        return guard;
    }

    private boolean mayBePromoted(int index) {
        return members.askRedis(index, "CONFIG", "GET", "replica-priority").endsWith("\n100");
    }

    private int port() {
        return members.release().redis().ports().plain();
    }

    private void requestSwitch() throws IOException {
        write(members.data(0).resolve("conf/switch"), "");
    }

    private String round(int index) throws IOException {
        return join(index, ROUND);
    }

    private String join(int index, String text) throws IOException {
        Members.Outcome outcome = inGuard(index, "join.sh", text);
        assertSucceeded(outcome);
        return outcome.output();
    }

    private void assertStays(String reason) throws IOException {
        requestSwitch();
        assertThat(round(0)).contains("did not take over").contains(reason);
        clock(0).stopHurrying();
        assertThat(members.data(0).resolve("conf/switch")).doesNotExist();
        assertOldServerServes();
    }

    private void assertOldServerServes() {
        assertThat(members.role(0)).isEqualTo("slave of " + OUTSIDE);
        assertThat(members.data(0).resolve("last-master")).doesNotExist();
        assertThat(askOutside("SET key next")).isEqualTo("OK");
    }

    private void assertTookOver(String lastWrite) {
        assertThat(members.role(0)).isEqualTo("master");
        assertThat(members.askRedis(0, "GET", "key")).isEqualTo(lastWrite);
        assertThat(members.data(0).resolve("last-master")).exists();
        assertThat(members.data(0).resolve("conf/switch")).doesNotExist();
        assertThat(askOutside("SET key late")).isEqualTo(REFUSES);
    }
}
