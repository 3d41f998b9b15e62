package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** The roles change only when the successor has every write, and the Sentinels hear of it only when they have changed. */
@Tag("servers")
@Judges({"act/swap_roles.sh", "act/connections.sh"})
class SwapChecksTest extends MemberChecks {
    private static final String TOLD = "2\n";
    private static final String NOT_TOLD = "0\n";

    @Test
    void writes_wait_until_the_successor_has_the_last_one() throws IOException {
        startPair(2);
        link.cut();
        tell(1, "SET key last");

        GuardRun swap = swap().runTo(askSuccessor()).runTo(askSuccessor());
        assertThat(members.role(1)).isEqualTo("master");
        assertThat(answerToWrite(1)).isEqualTo(WAITS);
        link.mend();

        assertThat(swap.finish()).isEqualTo(TOLD);
        assertThat(members.role(0)).isEqualTo("master");
        assertThat(key(0)).isEqualTo("last");
    }

    @Test
    void the_master_stays_if_it_cannot_pause_or_cannot_see_how_far_the_successor_is() throws IOException {
        startPair(2);
        tell(1, "ACL SETUSER default -client|pause");
        assertStays(swap());
        tell(1, "ACL SETUSER default +@all");
        link.cut();
        tell(1, "SET key last");

        GuardRun swap = swap().runTo(askSuccessor());
        tell(0, "CLIENT KILL TYPE normal");

        assertStays(swap);
        assertThat(key(1)).isEqualTo("last");
    }

    @Test
    void clients_are_left_alone_if_it_is_plain_that_the_swap_cannot_work() throws IOException {
        startPair(2);
        try (Wire client = client(1)) {
            tell(1, "ACL SETUSER default -failover");
            assertStays(swap());
            tell(1, "ACL SETUSER default +@all");
            members.kill("redis", 0);
            assertStays(swap());

            assertThat(client.isOpen()).isTrue();
            assertThat(answerToWrite(1)).isEqualTo("OK");
        }
    }

    @Test
    void the_sentinels_hear_of_no_successor_if_either_redis_refuses_the_swap() throws IOException {
        startPair(2);
        GuardRun refusedByMaster = swap().runTo("failover to");
        tell(1, "ACL SETUSER default -failover");
        assertStays(refusedByMaster);
        tell(1, "ACL SETUSER default +@all");
        tell(1, "CLIENT UNPAUSE");
        tell(0, "ACL SETUSER default -psync");

        GuardRun refusedBySuccessor =
                swap().runTo("failover to").runTo(askSuccessor()).runTo(askSuccessor());
        tell(0, "CLIENT KILL TYPE normal");

        assertStays(refusedBySuccessor);
    }

    @Test
    void nor_of_one_that_hangs_at_the_last_moment() throws IOException {
        startPair(2);
        GuardRun swap = swap().runTo("failover to");
        tell(0, "CLIENT KILL TYPE normal");
        tell(0, "CLIENT PAUSE 600000 ALL");
        swap.runTo("failover abort");
        Await.seen("slave of " + members.address(0), () -> members.role(1));

        assertThat(swap.finish()).isEqualTo(NOT_TOLD);
        assertThat(members.role(1)).isEqualTo("master");
    }

    @Test
    void the_sentinels_hear_of_a_successor_whose_answer_was_lost() throws IOException {
        startPair(2);
        GuardRun swap = swap().runTo("failover to").runTo(askSuccessor());
        Await.containing("master_link_status:up", () -> members.askRedis(1, "INFO", "replication"));

        tell(0, "CLIENT KILL TYPE normal");

        assertThat(swap.finish()).isEqualTo(TOLD);
    }

    /** Prints how many Sentinels may be told. */
    private GuardRun swap() {
        return guard(1, "{ swap_roles " + members.address(0) + " || true; } | wc -l");
    }

    private String askSuccessor() {
        return members.address(0) + " --csv role";
    }

    private void assertStays(GuardRun swap) throws IOException {
        assertThat(swap.finish()).isEqualTo(NOT_TOLD);
        assertThat(members.role(1)).isEqualTo("master");
        assertThat(members.role(0)).isNotEqualTo("master");
    }
}
