package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** Which of the members that run a long script the liveness probe gives up. */
@Tag("servers")
class EndlessScriptTest {
    private static final String LIVENESS = "health/redis_liveness.sh";

    @TempDir
    Path folder;

    @Test
    void only_a_master_that_has_been_replaced_is_restarted() throws IOException {
        TestValues values = new TestValues().withSlowSentinels().with("redis: {config: {lua-time-limit: 100}}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", "secret too")) {
            members.startAll();
            members.set(0, "before", 1, 2);

            runScript(members, 1, "while true do end");
            assertThat(members.run(1, LIVENESS).code())
                    .as("a replica that reads")
                    .isZero();
            assertThat(members.askRedis(1, "SCRIPT", "KILL")).isEqualTo("OK");
            members.awaitReady(1);

            runScript(members, 0, "redis.call('SET', 'key', 'half done') while true do end");
            assertThat(members.run(0, LIVENESS).code()).as("the only master").isZero();

            members.failOver();
            Await.containing("Another member is the master", () -> members.run(0, LIVENESS)
                    .output());
            assertThat(members.run(0, LIVENESS).code()).isEqualTo(1);

            members.run(0, "readonly-config/trigger-failover-if-master.sh");
            assertThat(members.exitCode("redis", 0)).isZero();
            members.redis(0);
            members.awaitReady(0);
            assertThat(members.role(0)).startsWith("slave of ");
            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("before");
        }
    }

    /** Returns when the guard has noticed that Redis is busy. */
    private static void runScript(Members members, int index, String script) {
        CompletableFuture.runAsync(() -> members.askRedis(index, "EVAL", script, "0"), Await.OWN_THREAD);
        Await.containing("BUSY", () -> members.askRedis(index, "PING"));
        Await.until(
                "the member is not ready",
                () -> !Files.exists(members.data(index).resolve("conf/ready")));
    }
}
