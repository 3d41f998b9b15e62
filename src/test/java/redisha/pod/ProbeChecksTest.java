package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kubernetes takes the next pod when one is ready, so only the guard says that a member is. */
@Tag("servers")
class ProbeChecksTest extends MemberChecks {
    @Test
    void a_member_that_answers_is_not_ready_before_its_guard_says_so() throws IOException {
        pods(1, "{}");
        write(file(0, "conf/redis.conf"), "# guarded\n");
        members.redisAlone(0);
        assertThat(passes("redis_liveness.sh")).isTrue();
        assertThat(passes("redis_readiness.sh")).isFalse();

        write(file(0, "conf/ready"), "");

        assertThat(passes("redis_readiness.sh")).isTrue();
    }

    @Test
    void no_probe_ends_a_member_that_has_started_or_is_busy() throws IOException {
        pods(1, "{}");
        write(file(0, "conf/redis.conf"), "# guarded\n");
        write(file(0, "conf/started"), "");
        members.redisAlone(0);
        keepBusy(0);

        assertThat(passes("redis_readiness.sh startup 2")).as("the first try").isFalse();
        assertThat(passes("redis_readiness.sh startup 2")).isTrue();
        assertThat(passes("redis_readiness.sh")).isFalse();
        assertThat(passes("redis_liveness.sh")).isTrue();
        Files.delete(file(0, "conf/started"));
        assertThat(passes("redis_readiness.sh startup 2")).isFalse();
    }

    private boolean passes(String probe) throws IOException {
        return members.runText(0, "sh /health/" + probe).succeeded();
    }
}
