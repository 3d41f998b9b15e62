package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A repair makes no second master, and a master that may lack writes begins a branch, so that a better copy is kept when it returns. */
@Tag("servers")
@Judges({"tasks/repair.sh", "act/sentinels.sh"})
class RepairChecksTest extends MemberChecks {
    private static final String HISTORY = "set.first";

    /** The file keeps the guard from resting. */
    private static final String REPAIR_UNTIL = "wake_guard; until [ \"${ACTION%%%% *}\" = %s ]; do repair; done";

    @Test
    void a_second_master_is_not_ready_and_follows_the_one_that_the_sentinels_name() throws IOException {
        start(1);
        tell(0, "REPLICAOF NO ONE");
        write(file(0, "conf/ready"), "");

        run(0, "SEEN=$(survey_own); " + REPAIR_UNTIL.formatted("follow"));

        assertThat(members.role(0)).isEqualTo("slave of " + members.address(1));
        assertThat(file(0, "conf/ready")).doesNotExist();
    }

    @Test
    void a_marked_master_hands_over_to_a_sound_replica() throws IOException {
        start(1);
        members.askRedis(0, "CONFIG", "SET", "proc-title-template", "{title} history=" + HISTORY);
        Files.createDirectory(file(1, "diverged"));

        run(1, REPAIR_UNTIL.formatted("hand-over"));

        assertThat(members.role(0)).isEqualTo("master");
    }

    @Test
    void a_marked_master_without_a_better_replica_begins_a_branch() throws IOException {
        start(0);
        tell(0, "REPLICAOF NO ONE");
        members.kill("redis", 1);
        Files.createDirectory(file(0, "diverged"));

        run(0, REPAIR_UNTIL.formatted("accept"));

        assertThat(file(0, "conf/history")).content().contains(".doubt-");
        assertThat(file(0, "diverged")).doesNotExist();
    }

    @Test
    void a_replica_promotes_itself_only_if_no_sentinel_does_and_the_master_is_still_named() throws IOException {
        start(1);
        tell(0, "ACL SETUSER default -replicaof");
        String replace = "SEEN=$(survey); replace_master %s or-promote";
        assertThat(run(0, replace.formatted(OUTSIDE))).doesNotContain("asked");
        answerOnce(0, "sentinel failover", "OK");
        run(0, replace.formatted(members.address(1)));
        assertThat(file(0, "conf/history")).hasContent(HISTORY);
        tell(0, "ACL SETUSER default +@all");
        refuseFailovers();

        run(0, replace.formatted(members.address(1)));

        assertThat(members.role(0)).isEqualTo("master");
        assertThat(Members.read(file(0, "conf/history"))).isNotEqualTo(HISTORY);
    }

    @Test
    void a_replica_that_has_never_had_a_link_may_be_promoted_only_as_the_last_one_and_in_a_new_branch()
            throws IOException {
        start(1);
        refuseFailovers();
        write(file(0, "conf/unsynced"), "files\n");
        String replace = "SEEN=$(survey | sed s/link=up/link=never/); replace_master " + members.address(1);
        run(0, replace + " by-another");
        assertThat(file(0, "conf/unsynced")).exists();

        run(0, replace + " ''");

        assertThat(file(0, "conf/unsynced")).doesNotExist();
        assertThat(Members.read(file(0, "conf/history"))).isNotEqualTo(HISTORY);
    }

    /** Two Sentinels that each lead a failover may promote two members. */
    @Test
    void only_one_sentinel_is_asked_for_a_failover_and_not_that_of_a_member_that_stops() throws IOException {
        start(1);
        answerOnce(0, "sentinel failover", "OK");
        assertThat(run(0, "ask_failover \"$(survey)\"")).containsOnlyOnce("asked");
        before(0, "redis-cli", "case $* in *'sentinel failover'*) exit 124 ;; esac");

        assertThat(run(0, "ask_failover \"$(survey)\" $ADDRESS"))
                .isEqualTo("asked the Sentinel of cache-server-1 for a failover: no answer\n");
    }

    @Test
    void a_sentinel_holds_no_election_during_a_restore_or_a_move_or_after_a_switchover() throws IOException {
        start(1);
        members.askSentinel(0, "SENTINEL", "SET", "mymaster", "quorum", "3");
        assertThat(status("is_known() { false; }; JOIN_HOST=old; allow_elections"))
                .isOne();
        tell(0, "CONFIG SET min-replicas-to-write 1000");
        assertThat(status("SIDE=/data/side; allow_elections")).isOne();
        try (Wire claim = new Wire(
                members.address(1), members.release().sentinel().ports().plain())) {
            claim.send("CLIENT", "SETNAME", "claim");
            assertThat(status("allow_elections")).isOne();
            claim.send("CLIENT", "SETNAME", "");
        }
        assertThat(status("has_quorum")).isOne();

        run(0, "allow_elections");

        assertThat(members.askSentinel(0, "SENTINEL", "MASTER", "mymaster")).contains("quorum\n2\n");
    }

    @Test
    void a_sentinel_that_restarts_with_another_master_holds_no_election_that_it_did_not_hold_before()
            throws IOException {
        start(1);
        members.askSentinel(0, "SENTINEL", "SET", "mymaster", "quorum", "3");

        run(0, "name_master $ADDRESS 7");

        Await.seen(members.address(0), () -> members.named(0));
        assertThat(status("has_quorum")).isOne();
    }

    private void start(int named) throws IOException {
        startPair(2);
        startSentinels(named);
        write(file(0, "conf/history"), HISTORY + "\n");
        write(file(0, "data-set"), HISTORY + "\n");
    }

    private void refuseFailovers() {
        for (int index : members.release().indexes()) {
            members.askSentinel(index, "ACL", "SETUSER", "default", "-sentinel|failover");
        }
    }
}
