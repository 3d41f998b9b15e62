package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** What the guard mends in its Sentinel and in itself changes no master, and what it remembers is true. */
@Tag("servers")
class UpkeepChecksTest extends MemberChecks {
    @Test
    void a_group_that_was_removed_returns_with_the_master_of_the_volume_and_holds_no_election() throws IOException {
        pods(2, "{}");
        startSentinels(0);
        write(file(0, "last-master"), "7 cache-announce-1\n");
        assertThat(run(0, "keep_group")).isEmpty();
        members.askSentinel(0, "SENTINEL", "REMOVE", "mymaster");

        run(0, "GROUP_LINE='sentinel monitor '; keep_group");

        Await.seen(members.address(1), () -> members.named(0));
        assertThat(members.askSentinel(0, "SENTINEL", "MASTER", "mymaster"))
                .contains("config-epoch\n7\n", "quorum\n3\n");
    }

    @Test
    void redis_and_sentinel_follow_their_master_to_its_new_address_once() throws IOException {
        startPair(2);
        startSentinels(1);
        assertThat(run(0, "note_addresses address_of; follow_addresses")).isEmpty();
        members.resolveToSecondAddresses();

        run(0, "note_addresses address_of; follow_addresses");

        assertThat(members.role(0)).isEqualTo("slave of " + members.secondAddress(1));
        Await.seen(members.secondAddress(1), () -> members.named(0));
        assertThat(members.askSentinel(0, "SENTINEL", "MASTER", "mymaster"))
                .as("that is no failover")
                .contains("config-epoch\n1\n");
        assertThat(run(0, "follow_addresses || true")).isEmpty();
    }

    @Test
    void a_failover_is_remembered_only_beside_a_redis_that_has_the_data() throws IOException {
        pods(2, "redis: {config: {appendonly: 'no'}}");
        startSentinels(1);
        members.run(0, "health/sentinel_remember.sh");
        members.addConfig(0, "replicaof " + members.address(1) + " " + port());
        members.redisAlone(0);
        members.run(0, "health/sentinel_remember.sh");
        assertThat(file(0, "last-master")).doesNotExist();
        members.redisAlone(1);
        Await.containing("master_link_status:up", () -> members.askRedis(0, "INFO", "replication"));
        members.set(1, "copied", 0);

        members.run(0, "health/sentinel_remember.sh");

        assertThat(file(0, "last-master")).hasContent("1 cache-announce-1");
    }

    @Test
    void the_loop_starts_again_only_if_it_is_overdue_and_has_run_no_program_between_two_looks() throws IOException {
        pods(1, "{}");
        assertThat(watch("true", "runs no program: 1", "runs no program: 1")).contains("restarts");
        assertThat(watch("true", "runs no program: 1", "runs no program: 2")).doesNotContain("restarts");
        assertThat(watch("true", "waits for a disk", "waits for a disk")).doesNotContain("restarts");
        assertThat(watch("false", "runs no program: 1", "runs no program: 1")).isEmpty();
    }

    @Test
    void a_round_is_overdue_only_after_its_pauses() throws IOException {
        pods(1, "{}");

        assertThat(status("expect_round 1000; is_overdue")).isOne();
        assertThat(status("expect_round -1000; is_overdue")).isZero();
        Files.delete(file(0, "conf/processes/round-due"));
        assertThat(status("is_overdue")).isNotZero();
    }

    @Test
    void sentinel_forgets_a_replica_that_is_no_member_only_when_that_is_safe() throws IOException {
        pods(1, "{}");
        members.redisAlone(0);
        String member = "ip " + members.address(0) + " port 1 flags s_down,slave ";
        String removed = "ip 127.0.0.77 port 1 flags s_down,slave ";
        String healthy = "vote master=up x\\nredis state=master x";

        assertThat(forget(member, healthy)).isEmpty();
        assertThat(forget(member + removed, healthy)).contains("no longer a member: 127.0.0.77:1\n", "is reset");
        assertThat(forget(removed, healthy + "\\nfailover x"))
                .as("during a failover")
                .isEmpty();
        assertThat(forget(removed, "vote master=up x"))
                .as("while a member is away")
                .isEmpty();
        assertThat(forget("ip 127.0.0.77 port 1 flags slave ", healthy)).contains("(answers)", "is reset");
    }

    /** With these replies of Sentinel, and this survey. */
    private String forget(String replicas, String survey) throws IOException {
        return run(
                0,
                """
                exec 3>&1
                sentinel_at() { case $* in localhost) printf '%%s\\n' %s ;; *reset*) echo is reset >&3 ;; esac; }
                survey() { printf '%s\\n'; }
                forget_strangers $ADDRESS"""
                        .formatted(replicas, survey));
    }

    private String watch(String isOverdue, String first, String second) throws IOException {
        return run(
                0,
                """
                looks=0
                sleep() { [ $((looks += 1)) -le 2 ]; }
                is_overdue() { %s; }
                look_at_loop() { if [ $looks = 1 ]; then echo '%s'; else echo '%s'; fi; }
                restart_loop() { echo restarts; }
                watch_rounds"""
                        .formatted(isOverdue, first, second));
    }
}
