package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** No two failovers get one number. If they do, the Sentinels agree again without another failover. */
@Tag("servers")
class SplitVoteTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void a_failover_that_only_a_late_member_knows_of_keeps_its_number() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", "other")) {
            Files.writeString(members.data(0).resolve("last-master"), "0 cache-announce-0\n");
            Files.writeString(members.data(1).resolve("last-master"), "1 cache-announce-1\n");
            assertThat(members.run(1, "readonly-config/init.sh")).matches(Members.Outcome::succeeded);
            members.start(0, 2);
            members.awaitReady(0, 2);
            members.failOver();
            assertThat(epoch(members, 2)).isGreaterThan(1);

            members.sentinel(1);
            members.guard(1);
            members.redis(1);

            members.awaitReady(1);
            assertThat(members.named()).isEqualTo(members.address(2));
        }
    }

    @Test
    void the_counter_starts_above_the_volume_although_the_clock_is_behind() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            Files.writeString(members.data(1).resolve("last-master"), "9000000000 cache-announce-1\n");

            members.run(1, "readonly-config/init.sh");

            String config = Members.read(members.data(1).resolve("conf/sentinel.conf"));
            assertThat(Records.number("config-epoch mymaster ", config)).isEqualTo(9_000_000_000L);
            assertThat(Records.number("current-epoch ", config)).isGreaterThan(9_000_000_001L);
        }
    }

    @Test
    void an_outvoted_sentinel_gives_way_and_the_master_stays() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH)) {
            members.startAll();
            String master = members.address(0);
            String other = members.address(1);
            members.kill("sentinel", 2);
            Path file = members.data(2).resolve("conf/sentinel.conf");
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replace("monitor mymaster " + master + " ", "monitor mymaster " + other + " ")
                            .replace("replica mymaster " + other + " ", "replica mymaster " + master + " "));
            members.sentinel(2);

            Await.until("a Sentinel has changed", () -> members.sentinelRestarts(2) > 0 || epoch(members, 0) > 0);

            assertThat(epoch(members, 0)).isZero();
            Await.seen(master, () -> members.named(2));
            members.awaitReady(2);
            assertThat(members.named()).isEqualTo(master);
        }
    }

    private static long epoch(Members members, int index) {
        return Records.number("config-epoch\n", members.askSentinel(index, "SENTINEL", "MASTER", "mymaster"));
    }
}
