package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** A master that the Sentinels replace while it runs, with clients that connect to it directly. */
@Tag("servers")
class StepDownTest {
    @TempDir
    Path folder;

    /** Writes, so that Sentinel cannot kill it. */
    private static final String BUSY =
            """
            redis.call('INCR', 'stalls')
            local stop = redis.call('TIME')[1] + 6
            while tonumber(redis.call('TIME')[1]) < stop do end
            """;

    @Test
    void a_master_that_wakes_up_during_its_failover_takes_no_write_and_closes_its_subscribers() throws IOException {
        try (Members members = new Members(folder, new TestValues().withSlowSentinels(), Shell.BUSYBOX)) {
            members.startAll();
            members.set(0, "before", 1, 2);
            try (Wire subscriber = new Wire(
                    members.address(0), members.release().redis().ports().plain())) {
                subscriber.send("SUBSCRIBE", "news");
                members.askRedis(0, "CONFIG", "SET", "lua-time-limit", "100");
                CompletableFuture<String> stall =
                        CompletableFuture.supplyAsync(() -> members.askRedis(0, "EVAL", BUSY, "0"), Await.OWN_THREAD);
                Await.seen("BUSY", () -> members.askRedis(0, "PING").split(" ")[0]);
                beginEndlessFailover(members);
                Await.result("the busy script has ended", stall);

                CompletableFuture<String> write = awaitPause(members);
                assertThat(members.role(0)).isEqualTo("master");
                members.askRedis(1, "ACL", "SETUSER", "default", "+@all");
                members.askRedis(1, "REPLICAOF", "NO", "ONE");

                members.awaitSaid("guard", 0, "told Redis 'replicaof " + members.address(1));
                assertThat(Await.result("the write is answered", write)).isNotEqualTo("OK");
                Await.seen("news\n0", () -> members.askRedis(0, "PUBSUB", "NUMSUB", "news"));
            }
        }
    }

    /** Sentinel chooses member 1, which refuses its promotion. */
    private static void beginEndlessFailover(Members members) {
        members.askRedis(1, "ACL", "SETUSER", "default", "-slaveof", "-replicaof");
        members.askRedis(2, "CONFIG", "SET", "replica-priority", "0");
        Await.containing("slave-priority\n0", () -> members.askSentinel(2, "SENTINEL", "REPLICAS", "mymaster"));
        Await.seen(
                "3",
                () -> ""
                        + members.askSentinel(2, "CLIENT", "LIST")
                                .lines()
                                .filter(line -> line.contains(" sub=4 "))
                                .count());
        Await.seen("OK", () -> members.askSentinel(2, "SENTINEL", "FAILOVER", "mymaster"));
    }

    /** Returns a write that the master holds back. Sentinel's own messages are held back first. */
    private static CompletableFuture<String> awaitPause(Members members) {
        Await.containing("flags=b", () -> members.askRedis(0, "CLIENT", "LIST"));
        CompletableFuture<String> write =
                CompletableFuture.supplyAsync(() -> members.askRedis(0, "SET", "key", "late"), Await.OWN_THREAD);
        Await.containing("cmd=set ", () -> members.askRedis(0, "CLIENT", "LIST"));
        return write;
    }
}
