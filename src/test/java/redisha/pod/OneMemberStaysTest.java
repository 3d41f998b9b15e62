package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** When a release goes down to one member, Kubernetes stops all three at about the same time, and only member 0 returns. */
@Tag("servers")
class OneMemberStaysTest {
    @TempDir
    Path folder;

    @Test
    void member_0_has_a_write_that_the_master_takes_after_the_replicas_have_begun_to_stop() throws IOException {
        try (Members members = new Members(folder, new TestValues(), Shell.DASH)) {
            members.startLevel();
            members.stop(0);
            members.start(0);
            members.awaitReady(0);
            int master = members.masterIndex();
            int other = 3 - master;

            // The guard of the other replica has its signal, but that Redis runs on, so the master takes writes.
            members.terminate("guard", other);
            CompletableFuture<Void> first =
                    CompletableFuture.runAsync(() -> members.stop(0), work -> new Thread(work).start());
            Await.until(
                    "member 0 has decided whether it stays",
                    () -> first.isDone() || members.said("guard", 0).contains("stays as a replica"));
            assertThat(members.askRedis(master, "SET", "key", "last")).isEqualTo("OK");
            members.terminate("redis", other);
            members.terminate("sentinel", other);
            members.stop(master);
            Await.result("member 0 has stopped", first);

            members.redisAlone(0);
            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("last");
            assertThat(members.said("guard", master)).contains("no replica may take over");
        }
    }
}
