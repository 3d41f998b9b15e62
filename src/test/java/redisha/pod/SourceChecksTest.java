package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.ScriptClock.HURRY;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A source steps down only for a successor that has every write, and blocks only the side that it has replaced. */
@Tag("servers")
@Judges({"standby/source.sh", "standby/standby.sh", "standby/sides.sh", "act/outsiders.sh", "act/connections.sh"})
class SourceChecksTest extends SideChecks {
    private static final String YIELDED = "side=standby term=1 yields=theirs";
    private static final String YIELD =
            "SIDES=$(observe_members) OTHER='other ready=0' NEXT_SIDE='%s' CHANGED_SIDE='%s'".formatted(SOURCE, YIELDED)
                    + " SIDE_ACTION='yield 0'; act_on_sides";
    private static final String UNCONFIRMED = "has not confirmed the last write";

    /** A guard of the other side. */
    private Wire listener;

    @AfterEach
    void closeListener() throws IOException {
        if (listener != null) {
            listener.close();
        }
    }

    @Test
    void it_steps_down_when_the_successor_has_the_last_write_and_then_leads_its_clients_there() throws IOException {
        serveSuccessor(1);
        put("conf/take-over", "");
        beforeLine("'client pause'*", toMember("set key last"));
        beforeLine("role", toOutside("role") + " >/data/role; " + toOutside("replicaof no one"));

        try (Wire client = new Wire(members.address(0), port())) {
            assertThat(guard(YIELD)).contains("has stepped down");

            assertThat(client.isOpen()).isFalse();
        }
        assertThat(askOutside("GET key")).isEqualTo("last");
        assertSteppedDown();
        assertThat(file("role")).as("the successor dials no more").content().contains("\n0\n");
        assertThat(setting(0, "proc-title-template")).contains(" forwards=yes");
        assertThat(file("conf/take-over")).doesNotExist();
    }

    @Test
    void no_member_takes_writes_again_if_the_successor_is_lost_with_the_ticket() throws IOException {
        serveSuccessor(2);
        beforeLine("role", toOutside("shutdown nosave"));

        guard(YIELD);

        assertSteppedDown();
        assertThat(setting(0, "proc-title-template"))
                .as("another member of the standby can finish the switchover")
                .contains(YIELDED + " upto=")
                .doesNotContain("forwards=yes");
        assertReplicaCannotTakeOver();
    }

    /** A master that the Sentinels elected meanwhile would be blocked, and the proxies would lead clients to it. */
    @Test
    void no_sentinel_may_elect_a_master_while_the_successor_is_slow() throws IOException {
        serveSuccessor(2);
        beforeLine("role", awaitNoQuorum(0) + awaitNoQuorum(1) + toOutside("replicaof no one"));

        guard(YIELD);

        assertThat(setting(0, "proc-title-template"))
                .as("the successor was promoted while this member waited for that")
                .contains(" forwards=yes");
    }

    @Test
    void it_stays_unless_the_sentinels_name_it_and_lead_no_failover() throws IOException {
        serveSuccessor(1);
        askOutside("ACL SETUSER default -exec");
        Await.containing("wait_promotion", () -> {
            members.askSentinel(0, "SENTINEL", "FAILOVER", "mymaster");
            return members.askSentinel(0, "SENTINEL", "MASTER", "mymaster");
        });
        assertStays("a failover is under way");

        members.kill("sentinel", 0);

        assertStays("Sentinels name this master");
    }

    @Test
    void no_client_waits_for_a_successor_that_is_behind_or_does_not_listen() throws IOException {
        serveSuccessor(1);
        listener.send("UNSUBSCRIBE");
        assertStays(UNCONFIRMED);
        listener.send("SUBSCRIBE", "redisha:promote");
        askOutside("CONFIG SET masteruser nobody masterauth wrong");
        askOutside("CLIENT KILL TYPE master");
        ask(0, "SET key missed");
        clock(0).hurry();

        assertStays(UNCONFIRMED);

        assertThat(ask(0, "INFO commandstats")).doesNotContain("|pause");
    }

    @Test
    void it_stays_with_its_clients_if_the_last_write_does_not_arrive() throws IOException {
        serveSuccessor(1);
        beforeLine("'client pause'*", missWrite());

        try (Wire client = new Wire(members.address(0), port())) {
            assertStays(UNCONFIRMED);

            assertThat(client.isOpen()).isTrue();
        }
    }

    @Test
    void it_stays_if_the_successor_rejects_the_last_write() throws IOException {
        serveSuccessor(1);
        askOutside("CONFIG SET replica-read-only no");
        askOutside("RPUSH number 1");
        beforeLine(
                "'client pause'*",
                "%s; until %s | grep -q unexpected_error_replies:1; do sleep 0.01; done; %s"
                        .formatted(toMember("incr number"), toOutside("info stats"), HURRY));

        assertStays(UNCONFIRMED);
    }

    @Test
    void it_becomes_the_master_again_if_a_write_after_the_pause_does_not_arrive() throws IOException {
        serveSuccessor(1);
        beforeLine("'client kill'*", toMember("client unpause") + "; " + missWrite());

        assertStays(UNCONFIRMED);
    }

    @Test
    void it_stays_if_redis_does_not_pause_or_does_not_become_a_replica() throws IOException {
        serveSuccessor(1);
        ask(0, "ACL SETUSER default -client|pause");
        assertStays(UNCONFIRMED);
        Await.seen("next", () -> askOutside("GET key"));

        ask(0, "ACL SETUSER default +@all -replicaof");

        assertStays(UNCONFIRMED);
    }

    @Test
    void a_switchover_that_fails_does_not_undo_a_failover() throws IOException {
        serveSuccessor(1);
        ask(0, "ACL SETUSER default -client|pause");
        beforeLine("'client pause'*", toMember("replicaof " + members.address(1) + " " + port()));

        assertThat(guard(YIELD)).contains(UNCONFIRMED);

        assertThat(members.role(0)).isEqualTo("slave of " + members.address(1));
    }

    @Test
    void it_stays_if_its_record_cannot_be_stored() throws IOException {
        serveSuccessor(1);
        breakRecord();

        assertStays(UNCONFIRMED);

        assertThat(guard("NEXT_SIDE='" + STANDBY + "'; step_down")).doesNotContain("part of the standby");
        assertThat(mayElect(0)).isTrue();
    }

    @Test
    void a_record_that_the_disk_has_not_confirmed_leaves_no_standby_that_takes_writes() throws IOException {
        serveSuccessor(1);
        before(0, "sync", "exit 1");
        beforeLine("role", toOutside("replicaof no one"));

        guard(YIELD);

        assertThat(firstLine("side")).startsWith(YIELDED);
        assertThat(ask(0, "SET key late")).startsWith("READONLY");
        assertThat(mayElect(0)).isFalse();
    }

    @Test
    void no_replica_of_a_replaced_source_can_take_over() throws IOException {
        startMaster(2);
        startOthers();
        put("conf/side-note", "other=standby calm=yes");
        beforeCall(
                "*'-p %d -h %s'".formatted(port(), members.address(1)),
                "[ -e /data/slow ] && sleep 0.2 && cp /data/side /data/side-at-block");

        guard("offer joins; SIDES=$(observe_members) NEXT_SIDE='" + STANDBY
                + "' SIDE_ACTION=step-down; : >/data/slow; act_on_sides");

        assertThat(firstLine("side-at-block"))
                .as("the replica is blocked first")
                .isEqualTo(SOURCE);
        assertThat(file("conf/side-note")).doesNotExist();
        assertThat(firstLine("side")).isEqualTo(STANDBY);
        awaitNoOfferOrClaim();
        assertThat(mayElect(0)).isFalse();
        assertReplicaCannotTakeOver();
    }

    @Test
    void only_a_call_of_a_standby_that_is_ready_begins_a_switchover() throws IOException {
        startOutside();
        startMaster(1);
        copyMaster();
        showOutside("history= " + STANDBY + " ticket=theirs ready=0");

        // The job heeds calls from its second pass on, since it then knows that this member is the master.
        guard("sleep() { exit; }; await_change() { [ ! -e /data/rested ] || exit; : >/data/rested;"
                + " echo 2 >/data/conf/side-caller; }; (watch_other_side)");

        assertThat(file("rested")).exists();
        assertThat(file("conf/side-caller")).as("a call counts once").doesNotExist();
        assertThat(firstLine("conf/side-news")).startsWith("2|other ");
        assertThat(round()).contains("This release stays the source for now");
        assertThat(file("conf/side-news")).doesNotExist();
    }

    @Test
    void it_tells_a_standby_that_cannot_reach_it_that_it_lives() throws IOException {
        startOutside();
        startMaster(1);
        showOutside("history= " + STANDBY + " other=silent copy=stopped");
        listener = new Wire(OUTSIDE, outsidePort);
        listener.send("SUBSCRIBE", "redisha:sides");

        guard(WATCH);

        assertThat(listener.send("PING")).endsWith("\nlives");
        assertThat(file("conf/woken"))
                .as("the guard shows the standby in its title")
                .exists();
        assertThat(ask(0, "INFO errorstats")).doesNotContain("TWOSOURCES");
    }

    @Test
    void a_second_source_is_blocked_only_by_the_side_that_has_replaced_it_and_otherwise_raises_the_alert()
            throws IOException {
        startOutside();
        startMaster(1);
        assertTwoSources();
        put("side", "side=source term=1 used=0 blocks=" + OUTSIDE + ":" + outsidePort);
        askOutside("ACL SETUSER default -config|set");
        assertTwoSources();
        askOutside("ACL SETUSER default +@all");

        try (Wire client = new Wire(OUTSIDE, outsidePort)) {
            assertThat(guard(WATCH)).contains("refuses them from now on");

            assertThat(client.isOpen()).isFalse();
        }
        assertThat(askOutside("SET key late")).isEqualTo(REFUSES);
        guard(WATCH);
        assertThat(ask(0, "INFO errorstats")).doesNotContain("TWOSOURCES");
    }

    @Test
    void a_block_that_the_other_side_has_led_back_to_this_master_is_lifted() throws IOException {
        startMaster(1);

        guard("SIDES=$(observe_members) OTHER_HOST=$ADDRESS OTHER_PORT=$REDIS_PORT; block_again");

        assertThat(ask(0, "SET key next")).isEqualTo("OK");
    }

    @Test
    void the_job_of_a_source_leaves_a_new_volume_a_standby_and_unread_news_alone() throws IOException {
        prepare(1, "");
        guard(WATCH);
        put("side", STANDBY);
        guard(WATCH);
        put("side", SOURCE);
        put("conf/side-news", "unread");
        guard(WATCH);
        Files.delete(file("conf/side-news"));
        beforeCall("*'-p 0'", "echo " + STANDBY + " >/data/side");

        guard(WATCH);

        assertThat(file("conf/side-note")).doesNotExist();
        assertThat(file("conf/side-news")).doesNotExist();
    }

    @Test
    void a_master_without_its_members_takes_no_writes_and_ends_the_stream_only_without_a_majority() throws IOException {
        startOutside();
        startMaster(2);
        startVoter(0);
        startVoter(1);
        askOutside("CONFIG SET replica-announce-ip port=99999");
        copyMaster();
        try (Wire client = new Wire(members.address(0), port())) {
            client.send("SET", "key", "confirmed");
            assertThat(client.send("WAIT", "1", "0")).isEqualTo("1");
        }
        ask(0, "CONFIG SET min-replicas-to-write 1");
        guard("tend_outsiders | cat");
        assertThat(ask(0, "SET key alone")).isEqualTo(REFUSES);
        assertThat(guard("hang_up 1")).as("a majority names it").isEmpty();
        members.kill("sentinel", 1);
        assertThat(guard("hang_up 999999")).as("the standby lacks writes").isEmpty();
        askOutside("CONFIG SET masteruser nobody masterauth wrong");

        assertThat(guard("hang_up 1")).contains("An outside replica is disconnected");

        assertThat(ask(0, "INFO replication")).contains("connected_slaves:0");
    }

    @Test
    void the_guard_looks_at_the_standby_as_soon_as_a_member_falls_silent() throws IOException {
        prepare(2, SOURCE);
        String sample =
                """
                tend_outsiders() { echo looks; }
                printf '%s\\r\\n' role:master slave0:ip=m,port=6379,state=online,offset=9,lag=LAG \\
                    slave1:ip=port=99999,port=0,state=online,offset=9,lag=0 '# Keyspace' | record_replies""";

        assertThat(guard(sample.replace("LAG", "1"))).doesNotContain("looks");
        assertThat(guard(sample.replace("LAG", "2"))).contains("looks");
    }

    private void startMaster(int replicas) throws IOException {
        prepare(replicas, SOURCE);
        members.redisAlone(0);
        ask(0, "SET key first");
    }

    /** Starts all Sentinels, and the replicas of the first member. */
    private void startOthers() throws IOException {
        startVoter(0);
        for (int index = 1; index < members.release().replicas(); index++) {
            follow(index, members.address(0), port());
            showInTitle(index, "history= " + SOURCE);
            startVoter(index);
        }
    }

    private void copyMaster() {
        askOutside("REPLICAOF " + members.address(0) + " " + port());
        Await.containing("master_link_status:up", () -> askOutside("INFO replication"));
    }

    private void serveSuccessor(int replicas) throws IOException {
        startOutside();
        startMaster(replicas);
        askOutside("CONFIG SET replica-announce-ip " + OUTSIDE);
        copyMaster();
        startOthers();
        listener = new Wire(OUTSIDE, outsidePort);
        listener.send("SUBSCRIBE", "redisha:promote");
    }

    /** Runs shell text before a command that matches the pattern goes over one of the two connections of a switchover. */
    private void beforeLine(String pattern, String text) throws IOException {
        before(
                0,
                "redis-cli",
                """
                case $* in *--csv)
                    while read -r line; do
                        case $line in %s) { %s; } </dev/null >/dev/null 2>&1 ;; esac
                        echo "$line"
                    done | real "$@"
                    exit
                esac"""
                        .formatted(pattern, text));
    }

    /** Shell text with which the master takes a write that the successor does not get. */
    private String missWrite() {
        return String.join(
                "; ",
                toOutside("config set masteruser nobody masterauth wrong"),
                toOutside("client kill type master"),
                toMember("set key missed"),
                HURRY);
    }

    /** Shell text that waits for as long as this Sentinel could win an election. */
    private String awaitNoQuorum(int index) {
        return "while real -h %s -p %d sentinel master mymaster | grep -A 1 -x quorum | grep -qx 1; do sleep 0.01; done; "
                .formatted(
                        members.address(index),
                        members.release().sentinel().ports().plain());
    }

    private void assertStays(String reason) throws IOException {
        assertThat(guard(YIELD)).contains("stays the source").contains(reason);
        assertThat(ask(0, "SET key next")).isEqualTo("OK");
        assertThat(listener.send("PING")).as("the successor gets no ticket").doesNotContain("theirs");
    }

    private void assertSteppedDown() throws IOException {
        assertThat(listener.send("PING")).isEqualTo("message\nredisha:promote\ntheirs");
        assertCopiesNobody(0);
        assertThat(firstLine("side")).matches(YIELDED + " upto=[1-9]\\d*");
        assertThat(mayElect(0)).isFalse();
    }

    private void assertReplicaCannotTakeOver() {
        assertThat(mayElect(1)).isFalse();
        ask(1, "REPLICAOF NO ONE");
        assertThat(ask(1, "SET key late")).isEqualTo(REFUSES);
    }

    private void assertTwoSources() throws IOException {
        guard(WATCH);
        assertThat(ask(0, "INFO errorstats")).contains("TWOSOURCES");
        assertThat(askOutside("SET key next")).isEqualTo("OK");
        ask(0, "CONFIG RESETSTAT");
    }
}
