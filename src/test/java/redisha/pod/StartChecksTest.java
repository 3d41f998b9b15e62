package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** In which role the guard of member 0 starts Redis, and what becomes of its data. */
@Tag("servers")
@Judges({"tasks/start.sh", "act/volume.sh", "act/offers.sh"})
class StartChecksTest extends MemberChecks {
    private static final String APPENDED = "appendonlydir/appendonly.aof.1.incr.aof";
    private static final String CONFIGURE = "choose_role; configure $ACTION";

    /** The pause after a round in which the guard has not found a role. */
    private static final String NEXT_ROUND = "sleep 0.5";

    @Test
    void the_newest_copy_claims_the_role_until_its_redis_answers_and_then_has_the_sentinels_name_it()
            throws IOException {
        twoCopies();

        GuardRun start = guard(0, "start_redis").runTo(" ping").runTo(" ping");
        assertThat(members.askSentinel(0, "CLIENT", "LIST")).contains(" name=claim ");
        startRedis(0);
        start.runTo("sentinel failover");

        Await.until("claim and offer have ended", () -> !members.askSentinel(0, "CLIENT", "LIST")
                .matches("(?s).* name=(claim|copy:).*"));
        assertThat(members.role(0)).isEqualTo("master");
        assertThat(key(0)).isEqualTo("own");
    }

    @Test
    void the_others_see_only_the_latest_offer_and_a_guard_goes_on_only_when_they_see_its_claim() throws IOException {
        pods(1, "{}");
        startSentinels(0);
        run(0, "offer rank=1:1:1; offer rank=0:0:1");
        Await.until("only the second offer stands", () -> !members.askSentinel(0, "CLIENT", "LIST")
                .contains(" name=copy:1:1:1 "));
        Await.containing(" name=copy:0:0:1 ", () -> members.askSentinel(0, "CLIENT", "LIST"));
        run(0, "offer joins");
        Await.containing(" name=joins ", () -> members.askSentinel(0, "CLIENT", "LIST"));
        members.askSentinel(0, "ACL", "SETUSER", "default", "-client|setname");

        guard(0, "claim").runTo("sleep 0.05");
    }

    @Test
    void damaged_files_lose_against_an_older_copy_and_are_set_aside() throws IOException {
        twoCopies();
        write(file(0, "conf/damaged"), APPENDED);

        assertGivesWay();

        assertThat(setAside(0)).contains("damaged/" + APPENDED);
    }

    @Test
    void so_do_files_that_lack_a_rejected_command() throws IOException {
        twoCopies();
        Files.createDirectory(file(0, "diverged"));

        assertGivesWay();

        assertThat(setAside(0)).anyMatch(name -> name.endsWith(APPENDED));
        assertThat(file(0, "diverged")).doesNotExist();
    }

    @Test
    void the_only_copy_starts_although_it_is_damaged_if_somebody_asks_for_that_at_this_start() throws IOException {
        pods(1, "{}");
        leaveFiles(0, "SET key own");
        write(file(0, "conf/damaged"), APPENDED);
        Path byHand = write(file(0, "conf/master"), "");
        startSentinels(0);

        GuardRun start = guard(0, "start_redis").runTo(NEXT_ROUND);
        assertThat(file(0, "conf/redis.conf")).doesNotExist();
        write(byHand, "");
        start.runTo(" ping");
        startRedis(0);

        assertThat(start.finish()).doesNotContain("asked the Sentinel");
        assertThat(key(0)).isEqualTo("own");
    }

    /** Two Sentinels that each lead a failover may promote two members. */
    @Test
    void a_new_master_asks_for_no_failover_while_one_is_under_way() throws IOException {
        pods(3, "{}");
        members.redisAlone(1);
        members.addConfig(2, "replicaof " + members.address(1) + " " + port());
        members.redisAlone(2);
        tell(2, "ACL SETUSER default -replicaof");
        startSentinels(1);
        Await.seen("OK", () -> members.askSentinel(1, "SENTINEL", "FAILOVER", "mymaster"));
        GuardRun start = guard(0, "start_redis").runTo(NEXT_ROUND);
        write(file(0, "conf/master"), "");

        start.runTo(" ping");
        startRedis(0);

        assertThat(start.finish()).contains("starts as master").doesNotContain("asked the Sentinel");
    }

    @Test
    void data_that_the_master_lacks_is_compared_and_set_aside_before_redis_copies_that() throws IOException {
        besideMaster();
        tell(1, "SET key master");
        members.askSentinel(0, "ACL", "SETUSER", "default", "-client|setname");
        GuardRun start = guard(0, "start_redis").runTo(NEXT_ROUND);
        assertThat(file(0, "conf/redis.conf")).as("it could not make its offer").doesNotExist();
        members.askSentinel(0, "ACL", "SETUSER", "default", "+@all");
        // It would try again only after a second.
        ProcessHandle.of(Long.parseLong(Members.read(file(0, "conf/processes/offer.pid"))))
                .ifPresent(ProcessHandle::destroy);

        start.runTo(" ping");
        startRedis(0);

        assertThat(start.finish()).doesNotContain("asked the Sentinel");
        assertThat(setAside(0)).contains("other-data-set/" + APPENDED);
        run(0, "tend_set_aside");
        assertThat(members.askRedis(0, "INFO", "errorstats")).as("the alert").contains("SETASIDE");
        Await.seen("master", () -> key(0));
        assertThat(setting(0, "replica-priority"))
                .as("only the guard may say that it has copied everything")
                .isEqualTo("0");
    }

    @Test
    void an_empty_master_is_stopped_for_the_only_copy_but_not_while_it_can_take_a_write() throws IOException {
        besideMaster();
        tell(1, "ACL SETUSER default -client|pause");
        GuardRun start = guard(0, CONFIGURE).runTo("client pause").runTo(NEXT_ROUND);
        assertThat(members.role(1)).isEqualTo("master");
        tell(1, "ACL SETUSER default +@all");

        start.runTo("shutdown");
        assertThat(answerToWrite(1)).isEqualTo(WAITS);
        Await.containing("/displaces=" + members.address(1), () -> members.askSentinel(0, "CLIENT", "LIST"));
        start.runTo(NEXT_ROUND);

        assertThat(members.role(1)).isEmpty();
        assertThat(file(0, APPENDED)).content().contains("own");
    }

    @Test
    void a_master_that_gets_its_first_key_at_the_last_moment_stays() throws IOException {
        besideMaster();
        GuardRun start = guard(0, CONFIGURE).runTo("client pause");
        tell(1, "SET key master");

        start.runTo(NEXT_ROUND);

        assertThat(key(1)).isEqualTo("master");
        assertThat(answerToWrite(1)).isEqualTo("OK");
    }

    @Test
    void a_member_without_data_waits_for_the_restore_instead_of_beginning_empty() throws IOException {
        pods(1, "restore: {redis: {source: 'redis://%s:%d'}}".formatted(OUTSIDE, outsidePort));
        startSentinels(0);
        run(0, "read_own_copy; offer_copy");
        Await.containing(" name=copy:", () -> members.askSentinel(0, "CLIENT", "LIST"));

        assertThat(run(0, "consider start; echo \"$ACTION\"")).endsWith("wait restore\n");
    }

    @Test
    void a_member_without_data_copies_the_old_server_of_a_move_instead_of_beginning_empty() throws IOException {
        startOutside();
        pods(1, "join: {host: %s, port: %d}".formatted(OUTSIDE, outsidePort));
        startSentinels(0);

        assertThat(run(0, ". $SCRIPTS/join.sh; " + CONFIGURE)).contains("starts as replica of " + OUTSIDE);
    }

    @Test
    void redis_gets_the_zone_of_its_pod_only_if_there_is_one() throws IOException {
        pods(1, "{}");
        run(0, "write_config master");
        assertThat(file(0, "conf/redis.conf")).content().doesNotContain("availability-zone");

        run(0, "POD_ZONE=north-1; write_config master");

        assertThat(file(0, "conf/redis.conf")).content().contains("\navailability-zone north-1\n");
    }

    /** Member 0 has the newer one, and the Sentinels name member 1, which waits too. */
    private void twoCopies() throws IOException {
        pods(2, "{}");
        leaveFiles(1, "SET key older");
        leaveFiles(0, "SET key own");
        write(file(0, "last-master"), "1 cache-announce-0\n");
        startSentinels(1);
        run(1, "read_own_copy; offer_copy");
        Await.containing(" name=copy:", () -> members.askSentinel(1, "CLIENT", "LIST"));
    }

    private void assertGivesWay() throws IOException {
        GuardRun start = guard(0, CONFIGURE).runTo(NEXT_ROUND);
        startMaster();

        assertThat(start.finish()).contains("starts as replica of cache-server-1");
        assertThat(file(0, APPENDED)).doesNotExist();
    }

    /** Member 0 has a key, and member 1 has begun empty without it. */
    private void besideMaster() throws IOException {
        pods(2, "{}");
        leaveFiles(0, "SET key own");
        startSentinels(1);
        startMaster();
    }

    private void startMaster() throws IOException {
        run(1, "read_own_copy; configure master");
        startRedis(1);
    }
}
