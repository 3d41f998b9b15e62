package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guard, its outside replicas and the other side of a pair all change min-replicas-to-write, in any order. */
@Tag("servers")
@Judges("act/write_block.sh")
class WriteBlockChecksTest extends MemberChecks {
    /** A step is a change for set_needed_replicas, or {@code =NUMBER} for a CONFIG SET by somebody else. */
    private static final String STEPS =
            """
            for step in %s; do
                case $step in
                    =*) tell_redis config set min-replicas-to-write "${step#=}" ;;
                    *) set_needed_replicas "$step" >/dev/null ;;
                esac
                printf '%%s ' "$(running_setting min-replicas-to-write)"
            done
            ls /data/conf | grep held-min || true
            """;

    @Test
    void no_raised_number_becomes_the_usual_one() throws IOException {
        start(1);

        assertThat(after("1 2 0")).isEqualTo("2 3 1");
        assertThat(after("1 refuse 0 allow")).isEqualTo("2 2000 2000 1");
        // A standby has blocked this source, and lifts the block with the number that it had found.
        assertThat(after("1 =1000 0 =2 0")).isEqualTo("2 1000 1000 2 1");
        assertThat(after("refuse =1000 allow refuse 1 unblock")).isEqualTo("2000 1000 1000 1000 1000 1");
        assertThat(after("=1000 unblock")).isEqualTo("1000 1");
        assertThat(after("1 =0 0")).isEqualTo("2 0 0");
        assertThat(after("=2 1 refuse allow")).isEqualTo("2 3 2000 2");
    }

    @Test
    void without_an_answer_or_with_a_full_disk_only_a_refusal_is_set() throws IOException {
        start(1);
        tell(0, "ACL SETUSER default -config|get");
        assertThat(status("set_needed_replicas 0")).isEqualTo(2);
        assertThat(status("set_needed_replicas refuse")).isZero();
        tell(0, "ACL SETUSER default +@all");
        assertThat(after("0 allow")).isEqualTo("2000 1");

        String full = "RAISED=/data/missing/raised; set_needed_replicas ";
        assertThat(status(full + 1)).isOne();
        assertThat(status(full + "refuse")).isZero();
        assertThat(status(full + "allow")).isZero();
        tell(0, "ACL SETUSER default -config|set");
        assertThat(status("set_needed_replicas refuse")).isOne();
    }

    @Test
    void a_block_or_its_end_is_reported_only_if_redis_has_accepted_it() throws IOException {
        start(0);
        tell(0, "CONFIG SET min-replicas-max-lag 0");
        String block = "block_writes redis_at localhost";
        String lift = "lift_block 0 10 redis_at localhost";
        try (Wire client = client(0)) {
            assertThat(run(0, block + "; disconnect_clients redis_at localhost"))
                    .matches("\\w{40} 0\n");
            assertThat(client.isOpen()).isFalse();
        }
        assertThat(answerToWrite(0)).startsWith("NOREPLICAS");
        assertThat(status(lift)).isZero();
        assertThat(answerToWrite(0)).isEqualTo("OK");
        tell(0, "ACL SETUSER default -config|set");

        assertThat(status(block)).isOne();
        assertThat(status(lift)).isOne();
    }

    private void start(int needed) throws IOException {
        pods(1, "redis: {config: {appendonly: 'no'}}");
        members.addConfig(0, "min-replicas-to-write " + needed);
        members.redisAlone(0);
    }

    private String after(String steps) throws IOException {
        return run(0, STEPS.formatted(steps)).strip();
    }
}
