package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** What the guard tells a person who reads its log. */
@Tag("servers")
class GuardLogTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues().withSlowSentinels();

    @Test
    void it_names_a_server_that_times_out_and_a_full_sentinel_once() throws IOException {
        try (Members members = new Members(folder, values.with("replicas: 1"), Shell.BUSYBOX)) {
            members.startAll();
            members.kill("guard", 0);
            members.kill("sentinel", 0);
            members.runText(
                    0, "echo 'maxclients 1' >>/data/conf/sentinel.conf; echo LIMIT=1 >>/data/conf/scripts/redisha.sh");
            members.sentinel(0);
            Await.seen("PONG", () -> members.askSentinel(0, "PING"));
            members.signal("STOP", "redis", 0);

            try (Wire leaked = new Wire(
                    members.address(0), members.release().sentinel().ports().plain())) {
                assertThat(leaked.send("PING")).isEqualTo("PONG");
                members.guard(0);
                members.awaitSaid("guard", 0, "Fewer than");
            }

            assertThat(members.said("guard", 0))
                    .containsOnlyOnce("The Redis of cache-server-0 does not answer")
                    .containsOnlyOnce("The Sentinel of cache-server-0 has reached maxclients")
                    .doesNotContain("Terminated", "kubectl");
        }
    }

    @Test
    void a_former_master_says_how_much_it_gives_up() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "before", 1, 2);
            // The replicas lose their link, and cannot connect again.
            members.askRedis(0, "CONFIG", "SET", "repl-backlog-size", "16kb", "repl-diskless-sync-delay", "600");
            members.askRedis(0, "CONFIG", "SET", "client-output-buffer-limit", "replica 16kb 0 0");
            members.askRedis(0, "EVAL", "for i = 1, 30 do redis.call('SET', 'lost', ('x'):rep(100000)) end", "0");
            Await.until(
                    "the write is recorded",
                    () -> Members.read(members.data(0).resolve("in-sync")).matches("(?s).* marks=3\\d{6}:.*"));

            members.failOver();

            members.awaitSaid("guard", 0, "gives up");
            assertThat(members.said("guard", 0)).containsPattern("gives up 30\\d{5} bytes");
            assertThat(members.askRedis(0, "GET", "lost")).isEmpty();
            assertThat(List.of(1, 2))
                    .noneMatch(index -> members.said("guard", index).contains("gives up"));
        }
    }
}
