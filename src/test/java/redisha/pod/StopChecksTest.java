package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Before Redis ends, it takes no more writes and has all others on its disk. It serves again only when it may. */
@Tag("servers")
@Judges("hooks/trigger-failover-if-master.sh")
class StopChecksTest extends MemberChecks {
    private static final String END = "prepare_end $(($(date +%s) + HAND_OVER_SECONDS))";
    private static final String SERVE = "reconcile serving \"$(own_redis)\"";

    @Test
    void a_master_holds_its_writes_even_if_it_is_busy_and_saves_what_its_files_lack() throws IOException {
        start("save \"\"");
        tell(0, "CONFIG SET appendonly no");
        tell(0, "SET key last");
        keepBusy(0);

        GuardRun end = guard(0, END).runTo("sleep 0.1");
        tell(0, "SCRIPT KILL");
        end.finish();

        assertThat(answerToWrite(0)).isEqualTo(WAITS);
        members.terminate("redis", 0);
        assertThat(file(0, "dump.rdb")).content(ISO_8859_1).contains("last");
    }

    @Test
    void a_replica_that_is_promoted_at_its_end_takes_no_write_until_its_next_guard_allows_that() throws IOException {
        start("min-replicas-max-lag 0");
        tell(0, "REPLICAOF " + members.address(1) + " " + port());
        tell(0, "CONFIG SET replica-priority 7");
        run(0, END + "; " + END);
        assertThat(setting(0, "replica-priority")).isEqualTo("0");
        tell(0, "REPLICAOF NO ONE");
        assertThat(answerToWrite(0)).startsWith("NOREPLICAS");

        GuardRun refused = guard(0, "if " + SERVE + "; then exit 1; fi").runTo("set min-replicas-to-write");
        tell(0, "ACL SETUSER default -config|set");
        refused.finish();
        tell(0, "ACL SETUSER default +@all");
        assertThat(setting(0, "replica-priority")).isEqualTo("0");
        run(0, SERVE);

        assertThat(answerToWrite(0)).isEqualTo("OK");
        assertThat(setting(0, "replica-priority")).isEqualTo("7");
        assertThat(setting(0, "min-replicas-max-lag")).isEqualTo("0");
    }

    @Test
    void a_restarted_replica_may_be_promoted_only_when_it_appends_again() throws IOException {
        start("");
        tell(0, "CONFIG SET appendonly no");
        write(file(0, "conf/unsynced"), "dump\n");
        write(file(0, "conf/ready"), "");
        run(0, "reconcile recovering \"$(own_redis)\"");
        assertThat(file(0, "conf/ready")).doesNotExist();
        assertThat(setting(0, "replica-serve-stale-data")).isEqualTo("no");
        tell(0, "ACL SETUSER default -config|set");
        assertThat(status("end_syncing")).isOne();
        tell(0, "ACL SETUSER default +@all");
        assertThat(setting(0, "replica-priority")).isEqualTo("0");

        run(0, "SEEN=$(own_redis); end_syncing");

        assertThat(setting(0, "appendonly")).isEqualTo("yes");
        assertThat(setting(0, "replica-priority")).isEqualTo("100");
        assertThat(setting(0, "replica-serve-stale-data")).isEqualTo("yes");
    }

    @Test
    void a_member_that_has_rejected_a_command_is_promoted_last_and_one_that_never_was_stays_so() throws IOException {
        start("");
        run(0, "mkdir $DIVERGED; " + SERVE);
        assertThat(setting(0, "replica-priority")).isEqualTo("" + Integer.MAX_VALUE);
        run(0, "forget_divergence; " + SERVE);
        tell(0, "CONFIG SET replica-priority 0");

        run(0, SERVE + "; mkdir $DIVERGED; " + SERVE);

        assertThat(setting(0, "replica-priority")).isEqualTo("0");
    }

    @Test
    void a_redis_that_is_restarted_for_a_comparison_first_saves_what_its_files_lack() throws IOException {
        start("save 900 1");
        tell(0, "CONFIG SET appendonly no");
        tell(0, "SET key last");
        write(file(0, "conf/starts"), "1\n2\n3\n");

        run(0, "restart_redis history");

        assertThat(members.role(0)).isEmpty();
        assertThat(file(0, "dump.rdb")).content(ISO_8859_1).contains("last");
        assertThat(file(0, "conf/starts")).as("this is no failed start").doesNotExist();
    }

    /** Member 0 may be staying as a replica for the last writes. */
    @Test
    void redis_and_sentinel_stay_until_the_guard_has_stopped() throws IOException {
        start("");
        tell(0, "REPLICAOF " + members.address(1) + " " + port());
        before(0, "sleep", ": >/data/conf/stopped");

        for (String hook : List.of("readonly-config/trigger-failover-if-master.sh", "health/sentinel_prestop.sh")) {
            assertSucceeded(members.run(0, hook));

            assertThat(Files.deleteIfExists(file(0, "conf/stopped")))
                    .as("it has waited")
                    .isTrue();
            assertThat(members.role(0)).startsWith("slave");
        }
    }

    private void start(String config) throws IOException {
        pods(2, "{}");
        members.addConfig(0, config);
        members.redisAlone(0);
    }
}
