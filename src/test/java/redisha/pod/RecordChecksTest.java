package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** The next start compares copies by their records, so a record says what the files have, and a member is ready only with one. */
@Tag("servers")
@Judges({"tasks/recording.sh", "tasks/healthy.sh"})
class RecordChecksTest extends MemberChecks {
    /** The file keeps the guard from resting. */
    private static final String HEALTHY_ROUND = "wake_guard; SEEN=$(survey_own); keep_healthy $ADDRESS 1";

    @Test
    void the_data_counts_as_recorded_only_when_the_job_has_seen_this_redis() throws IOException {
        startMaster();
        Files.delete(file(0, "data-set"));
        assertThat(status("await_record")).isOne();
        assertThat(file(0, "data-set")).doesNotExist();

        GuardRun job = guard(0, "record_position");
        job.goOn();
        Await.containing(" run=", () -> Members.read(file(0, "in-sync")));
        job.kill();

        assertThat(status("await_record")).isZero();
        assertThat(file(0, "data-set")).hasSameTextualContentAs(file(0, "conf/history"));
        assertThat(file(0, "last-master")).content().contains("cache-announce-0");
    }

    @Test
    void the_last_record_says_who_was_the_master_and_whether_its_files_have_every_write() throws IOException {
        startMaster();
        run(0, "record_end");
        assertThat(file(0, "in-sync")).content().contains("whole=yes").doesNotContain("behind=");
        assertThat(file(0, "last-master")).content().contains("cache-announce-0");
        tell(0, "CONFIG SET appendonly no");

        run(0, "record_end");

        assertThat(file(0, "in-sync")).content().contains(" behind=");
        Files.delete(file(0, "last-master"));
        tell(0, "REPLICAOF " + OUTSIDE + " " + outsidePort);
        run(0, "record_end");
        assertThat(file(0, "last-master"))
                .as("with it, a member of a move would not copy the old server again")
                .doesNotExist();
    }

    @Test
    void the_files_count_as_behind_while_redis_writes_its_first_ones() throws IOException {
        startMaster();
        tell(0, "SET key first");
        run(0, "record_end");
        assertThat(Records.of(members, 0)).startsWith("whole=yes ").doesNotContain(" behind=");
        tell(0, "CONFIG SET appendonly no rdb-key-save-delay 600000000");
        tell(0, "CONFIG SET appendonly yes");

        run(0, "record_end");

        assertThat(Records.of(members, 0)).contains(" behind=");
    }

    @Test
    void a_release_that_keeps_only_dumps_has_a_record_too() throws IOException {
        startMaster("redis: {config: {appendonly: 'no'}}");

        run(0, "record_end");

        assertThat(file(0, "in-sync")).content().contains("whole=yes").doesNotContain("behind=");
    }

    /** JoinChecksTest shows that this keeps the old server from taking writes. */
    @Test
    void only_the_master_of_a_move_looks_after_the_old_server() throws IOException {
        startMaster();
        String round = "JOIN_HOST=old; join_as_master() { echo looks; }; " + HEALTHY_ROUND;

        assertThat(run(0, round)).contains("looks");
        assertThat(run(0, round.replace("$ADDRESS", members.address(1)))).doesNotContain("looks");
    }

    @Test
    void outside_replicas_count_again_when_the_job_finds_no_reason_for_a_raised_number() throws IOException {
        startMaster();
        run(0, "set_needed_replicas 1");
        assertThat(answerToWrite(0)).startsWith("NOREPLICAS");

        run(0, "record_end");

        assertThat(answerToWrite(0)).isEqualTo("OK");
    }

    /** In Redis 6, only the record tells a first rewrite from any other. */
    @Test
    void a_member_that_rewrites_its_files_is_ready_only_if_those_are_recorded() throws IOException {
        startMaster();
        tell(0, "SET key last");
        tell(0, "CONFIG SET rdb-key-save-delay 600000000");
        write(file(0, "conf/damaged"), "");
        run(0, "record_end; " + HEALTHY_ROUND);
        assertThat(members.askRedis(0, "BGREWRITEAOF")).contains("started");
        run(0, HEALTHY_ROUND);
        assertThat(file(0, "conf/ready")).exists();
        assertThat(file(0, "conf/starts")).as("this start has not failed").doesNotExist();
        assertThat(file(0, "conf/damaged")).doesNotExist();
        write(file(0, "in-sync"), "");

        run(0, HEALTHY_ROUND);

        assertThat(file(0, "conf/ready")).doesNotExist();
    }

    @Test
    void a_restarted_member_is_ready_and_may_be_promoted_only_when_it_appends_again() throws IOException {
        startMaster();
        tell(0, "CONFIG SET appendonly no");
        write(file(0, "conf/unsynced"), "dump\n");
        answerOnce(0, "set appendonly yes", "ERR");
        run(0, HEALTHY_ROUND);
        assertThat(file(0, "conf/ready")).doesNotExist();
        assertThat(setting(0, "replica-priority")).isEqualTo("0");

        run(0, HEALTHY_ROUND);

        assertThat(setting(0, "appendonly")).isEqualTo("yes");
        assertThat(setting(0, "replica-priority")).isEqualTo("100");
    }

    @Test
    void a_healthy_round_closes_the_gate_and_raises_the_alerts_about_data() throws IOException {
        startMaster();
        run(0, "set_gate open; true >$PROMOTED");
        write(file(0, "set-aside/20260101T000000Z-newer/dump.rdb"), "writes");

        String said = run(0, "begin hand-over; " + HEALTHY_ROUND + "; echo \"last=$LAST\"");

        assertThat(said)
                .as("a marked master tries a hand-over only if that was not its last action")
                .contains("last=healthy");
        assertThat(file(0, "conf/gate")).hasContent("closed");
        assertThat(members.askRedis(0, "INFO", "errorstats")).contains("SETASIDE", "DIVERGED");
    }

    @Test
    void each_sample_reads_the_history_and_the_failover_anew() throws IOException {
        startMaster();
        members.kill("sentinel", 0);

        run(
                0,
                """
                {
                    redis_at localhost info
                    until grep -qs ' run=' /data/in-sync; do sleep 0.1; done
                    echo aa.next >/data/conf/history
                    sed -i 's/^sentinel config-epoch .*/sentinel config-epoch mymaster 9/' /data/conf/sentinel.conf
                    redis_at localhost info
                } | record_replies""");

        assertThat(Records.of(members, 0)).contains(" epoch=9 ", " history=aa.next ");
    }

    private void startMaster() throws IOException {
        startMaster("{}");
    }

    private void startMaster(String values) throws IOException {
        pods(2, values);
        startSentinels(0);
        run(0, "read_own_copy; configure master");
        startRedis(0);
    }
}
