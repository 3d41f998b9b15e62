package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** What the probes say about a member that needs long for its start. */
@Tag("servers")
class ProbesTest {
    @TempDir
    Path folder;

    @Test
    void a_replica_that_is_on_its_way_to_the_disk_is_not_ready_and_no_probe_ends_it() throws IOException {
        try (Members members = new Members(folder, new TestValues().with("replicas: 2"), Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1);
            members.crash(1);
            members.askRedis(0, "CONFIG", "SET", "repl-diskless-sync-delay", "600");
            members.addConfig(1, "rdb-key-save-delay 600000000");
            members.emptyDisk(1);

            members.start(1);
            members.awaitSaid("guard", 1, "to be in sync");
            assertThat(passes(members, "redis_readiness.sh startup 2"))
                    .as("the first of two tries")
                    .isFalse();
            assertStartedButNotReady(members);

            members.askRedis(0, "CONFIG", "SET", "repl-diskless-sync-delay", "0");
            Path waiting = members.data(1).resolve("conf/waiting");
            Await.containing("first append-only files", () -> Members.read(waiting));
            assertStartedButNotReady(members);

            members.askRedis(1, "CONFIG", "SET", "appendonly", "no", "rdb-key-save-delay", "0");
            members.askRedis(1, "CONFIG", "SET", "appendonly", "yes");
            members.awaitReady(1);
            Await.until("the guard waits for nothing", () -> !waiting.toFile().exists());
        }
    }

    private static void assertStartedButNotReady(Members members) throws IOException {
        assertThat(passes(members, "redis_readiness.sh startup 2"))
                .as("started")
                .isTrue();
        assertThat(passes(members, "redis_liveness.sh")).as("alive").isTrue();
        assertThat(passes(members, "redis_readiness.sh")).as("ready").isFalse();
    }

    private static boolean passes(Members members, String probe) throws IOException {
        return members.runText(1, "sh /health/" + probe).succeeded();
    }
}
