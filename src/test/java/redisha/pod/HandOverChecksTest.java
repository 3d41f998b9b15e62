package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A master that stops or is replaced takes no write that its successor lacks. */
@Tag("servers")
@Judges({"tasks/hand_over.sh", "tasks/step_down.sh", "act/sentinels.sh"})
class HandOverChecksTest extends MemberChecks {
    private static final String BY_SENTINEL = "hand_over_by_sentinel $(($(date +%s) + HAND_OVER_SECONDS))";
    private static final String FAILOVER = "sentinel failover";
    private static final String PAUSE = "client pause";

    @Test
    void a_master_serves_until_its_replica_has_caught_up_and_then_hands_over() throws IOException {
        startWithSentinels();
        link.cut();
        tell(1, "SET key missed");
        try (Wire subscriber = client(1)) {
            subscriber.send("SUBSCRIBE", "news");
            GuardRun stop =
                    guard(1, "leave").runTo("sleep 0.1").runTo("sleep 0.1").runTo("sleep 0.1");
            assertThat(answerToWrite(1)).isEqualTo("OK");
            tell(1, "SET key last");
            link.mend();

            assertThat(stop.finish()).contains("handed over to cache-server-0").doesNotContain("asked");
            assertThat(subscriber.isOpen()).isFalse();
        }
        assertHandedOver();
        assertThat(setting(1, "replica-priority")).isEqualTo("0");
        assertThat(members.named()).isEqualTo(members.address(0));
    }

    @Test
    void the_hooks_go_on_only_when_the_member_has_handed_over_and_has_recorded_that() throws IOException {
        startWithSentinels();
        write(file(1, "conf/history"), "set.branch\n");
        // A replica has a record only while it hears its master.
        tell(0, "CONFIG SET repl-ping-replica-period 1");
        tell(1, "SET key last");

        run(1, "stop");

        assertHandedOver();
        assertThat(file(1, "conf/stopped")).exists();
        assertThat(file(1, "in-sync")).content().contains("history=set.branch");
        tell(1, "REPLICAOF NO ONE");
        assertThat(answerToWrite(1)).startsWith("NOREPLICAS");
    }

    @Test
    void a_master_without_a_successor_takes_no_write_from_before_its_last_record_until_its_end() throws IOException {
        startWithSentinels();
        members.kill("sentinel", 0);

        GuardRun stop =
                guard(1, "LIMIT=600; record_end() { halt record; }; stop").runTo("record");
        assertThat(answerToWrite(1)).isEqualTo(WAITS);
        tell(1, "CLIENT UNPAUSE");
        stop.finish();

        assertThat(answerToWrite(1)).as("a pause that has run out is renewed").isEqualTo(WAITS);
    }

    /** JoinChecksTest shows that this leaves append-only files which the next Redis can load. */
    @Test
    void a_member_of_a_move_does_its_last_work_for_that() throws IOException {
        pods(1, "{}");

        assertThat(run(0, "JOIN_HOST=old; join_stop() { echo ends the move; }; stop"))
                .contains("ends the move");
    }

    @Test
    void it_stops_waiting_for_a_fit_replica_in_time() throws IOException {
        startPair(2);
        tell(0, "CONFIG SET replica-priority 0");
        startSentinels(1);
        Await.containing("slave-priority\n0", () -> members.askSentinel(1, "SENTINEL", "REPLICAS", "mymaster"));
        link.cut();
        tell(1, "SET key missed");

        assertThat(endAt("sleep 0.1", "hand_over")).contains("no hand-over within");
    }

    @Test
    void a_sentinel_is_asked_only_when_the_replica_has_the_last_write() throws IOException {
        startWithSentinels();
        link.cut();
        tell(1, "SET key last");

        GuardRun stop = guard(1, BY_SENTINEL).runTo(PAUSE).runTo(PAUSE);
        assertThat(members.askSentinel(0, "SENTINEL", "MASTER", "mymaster")).doesNotContain("failover_in_progress");
        assertThat(answerToWrite(1)).isEqualTo(WAITS);
        link.mend();
        refuseOnce(stop, "replicaof");

        assertThat(stop.finish()).contains("handed over to cache-server-0");
        assertHandedOver();
        assertThat(setting(1, "replica-priority")).isEqualTo("0");
    }

    @Test
    void a_sentinel_is_asked_if_the_swap_fails_or_the_sentinels_would_not_hear_of_it() throws IOException {
        startWithSentinels();
        tellSentinel("ACL SETUSER default -sentinel|failover");
        tell(1, "ACL SETUSER default -failover");
        assertThat(endAt(FAILOVER, "hand_over")).contains("did not take over");
        tell(1, "ACL SETUSER default +@all");
        tellSentinel("ACL SETUSER " + members.sentinelUser(0) + " -publish");

        assertThat(endAt(FAILOVER, "hand_over")).contains("do not accept a message", "no hand-over within");

        assertThat(members.role(1)).isEqualTo("master");
        assertThat(answerToWrite(1)).as("no failover has begun").isEqualTo("OK");
    }

    @Test
    void a_sentinel_is_asked_too_if_they_miss_the_message_after_the_swap() throws IOException {
        startWithSentinels();
        String user = members.sentinelUser(0);
        GuardRun stop = guard(1, "hand_over").runTo("failover to");
        for (int index : members.release().indexes()) {
            members.askSentinel(index, "ACL", "SETUSER", user, "-publish");
        }

        assertThat(stop.runTo(FAILOVER).letTimeRunOut().finish()).contains("have not named cache-server-0");
    }

    @Test
    void no_sentinel_is_asked_while_writes_go_on_and_they_stay_paused_once_one_has_agreed() throws IOException {
        startWithSentinels();
        tell(1, "ACL SETUSER default -client|pause");
        assertThat(endAt(PAUSE, BY_SENTINEL)).doesNotContain("asked");
        tell(1, "ACL SETUSER default +@all");
        awaitCandidate();

        assertThat(endAt(FAILOVER, "QUICK_HAND_OVER=false; hand_over")).contains("for a failover: OK");

        assertThat(answerToWrite(1)).isEqualTo(WAITS);
    }

    @Test
    void without_a_majority_the_master_says_so_and_goes_on_serving() throws IOException {
        startWithSentinels();
        members.kill("sentinel", 0);

        assertThat(run(1, "hand_over")).contains("no hand-over: fewer than 2 Sentinels answer");

        assertThat(answerToWrite(1)).isEqualTo("OK");
    }

    @Test
    void a_busy_master_is_paused_as_soon_as_it_wakes_up_and_hands_over() throws IOException {
        startWithSentinels();
        keepBusy(1);

        GuardRun stop = guard(1, "hand_over").runTo("-r 200");
        tell(1, "SCRIPT KILL");

        stop.runTo(FAILOVER);
        assertThat(answerToWrite(1)).isEqualTo(WAITS);
    }

    @Test
    void member_0_stays_for_the_last_writes_of_a_master_that_may_be_stopping_too() throws IOException {
        startPair(3);
        members.addConfig(2, "replicaof " + members.address(1) + " " + port());
        members.redisAlone(2);
        Await.containing("master_link_status:up", () -> members.askRedis(2, "INFO", "replication"));
        GuardRun stop = guard(0, "wait() { halt wait; command wait \"$@\"; }; leave");
        try (Wire reader = client(0)) {
            stop.runTo("sleep 0.2");
            assertThat(setting(0, "replica-priority")).isEqualTo("0");
            stop.runTo("wait");
            assertThat(reader.isOpen()).isFalse();
        }
        assertThat(setting(0, "min-replicas-to-write"))
                .as("it is prepared for its end")
                .isEqualTo("2000");
        // The other replica gets its signal a moment later.
        tell(2, "CONFIG SET replica-priority 0");

        stop.runTo("sleep 0.2").runTo("sleep 0.2");
        tell(1, "SET key last");
        Await.seen("last", () -> key(0));
        members.kill("redis", 1);
        link.disconnect();

        assertThat(stop.finish()).containsOnlyOnce("stays as a replica");
    }

    @Test
    void another_replica_is_sent_to_the_successor_unless_a_sentinel_has_promoted_it_meanwhile() throws IOException {
        startPair(3);
        String redirect = "redirect " + members.address(0) + " " + members.address(2);
        run(1, redirect);
        assertThat(members.role(0)).isEqualTo("slave of " + members.address(2));
        tell(0, "REPLICAOF NO ONE");

        run(1, redirect);

        assertThat(members.role(0)).isEqualTo("master");
    }

    @Test
    void a_master_that_was_replaced_takes_no_write_until_it_follows_although_its_first_tries_fail() throws IOException {
        startPair(2);
        tell(0, "REPLICAOF NO ONE");
        tell(0, "SET key last");
        startSentinels(0);

        GuardRun election = guard(1, "sit_out_election");
        refuseOnce(election, PAUSE);
        election.runTo("publish");
        assertThat(answerToWrite(1)).isEqualTo(WAITS);
        refuseOnce(election, "replicaof");
        election.finish();

        assertHandedOver();
    }

    @Test
    void writes_wait_from_the_moment_at_which_any_sentinel_begins_a_failover_until_it_has_failed() throws IOException {
        startWithSentinels();
        tell(0, "ACL SETUSER default -replicaof");
        GuardRun jobs = guard(1, "open_events; listen_to_sentinel cache-announce-0 & set +e; watch_elections");
        jobs.goOn();
        Await.containing(" sub=4 ", () -> members.askSentinel(0, "CLIENT", "LIST"));

        Await.seen("OK", () -> members.askSentinel(0, "SENTINEL", "FAILOVER", "mymaster"));

        jobs.runTo("sleep 0.1");
        assertThat(answerToWrite(1)).isEqualTo(WAITS);
        tell(1, "CLIENT UNPAUSE");
        jobs.runTo("sleep 0.1");
        assertThat(answerToWrite(1)).as("a pause that has run out is renewed").isEqualTo(WAITS);
        tellSentinel("SENTINEL SET mymaster failover-timeout 1");
        jobs.runTo("client unpause");
        tell(1, "CONFIG RESETSTAT");
        jobs.goOn();
        Await.containing("client|unpause", () -> members.askRedis(1, "INFO", "commandstats"));
        assertThat(answerToWrite(1)).isEqualTo("OK");
    }

    /** One of them pauses the writes during an election. */
    @Test
    void a_job_that_has_ended_is_started_again() throws IOException {
        pods(1, "{}");

        run(0, "job() { echo ran >>/data/runs; }; start_job job; wait; nap 0.1; wait");

        assertThat(file(0, "runs")).hasContent("ran\nran");
    }

    private void startWithSentinels() throws IOException {
        startPair(2);
        startSentinels(1);
    }

    /** Sentinel promotes no replica before that has answered its INFO. */
    private void awaitCandidate() {
        Await.containing("master-link-status\nok", () -> members.askSentinel(0, "SENTINEL", "REPLICAS", "mymaster"));
    }

    private void tellSentinel(String command) {
        assertThat(members.askSentinel(0, command.split(" "))).isEqualTo("OK");
    }

    /** The master refuses the next such command, and the guard halts when it sends that again. */
    private void refuseOnce(GuardRun guard, String command) throws IOException {
        guard.runTo(command);
        tell(1, "ACL SETUSER default -" + command.replace(' ', '|'));
        guard.runTo(command);
        tell(1, "ACL SETUSER default +@all");
    }

    /** The time for the hand-over runs out when the master's guard sends this command. */
    private String endAt(String command, String text) throws IOException {
        return guard(1, text).runTo(command).letTimeRunOut().finish();
    }

    private void assertHandedOver() {
        assertThat(members.role(0)).isEqualTo("master");
        assertThat(key(0)).isEqualTo("last");
        assertThat(members.role(1)).isEqualTo("slave of " + members.address(0));
    }
}
