package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** Somebody resets or changes the Sentinels, and then a member fails. */
@Tag("servers")
class SentinelChangesTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    /** With the usual period of INFO, Sentinel writes its file only after the guard has looked. */
    @Test
    void the_sentinels_know_each_other_after_a_reset_before_the_next_round_of_the_guards() throws IOException {
        try (Members members = new Members(folder, values.with("splitBrainDetection: {interval: 600}"), Shell.DASH)) {
            members.startAll();
            for (int index : members.release().indexes()) {
                Await.containing("subscribe", () -> members.askSentinel(index, "CLIENT", "LIST"));
            }

            reset(members, 0, 1, 2);

            for (int index : members.release().indexes()) {
                Await.containing(
                        "num-other-sentinels\n2", () -> members.askSentinel(index, "SENTINEL", "MASTER", "mymaster"));
            }
        }
    }

    /** The guard may learn of a new address after it has chosen the master. Sentinel would tell that master to replicate from itself. */
    @Test
    void a_master_is_not_listed_as_its_own_replica_under_its_new_address() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            String text =
                    """
                    ADDRESS=192.0.2.10 SCRIPTS=/readonly-config; . $SCRIPTS/layers.sh
                    mkdir -p /data/conf
                    printf '%s\\n' "$(name_of 0) 192.0.2.20" "$(name_of 0) 192.0.2.10" "$(name_of 1) 192.0.2.11" >/data/conf/addresses
                    sentinel_config 192.0.2.10 1 | grep known-replica
                    """;

            assertThat(members.runText(0, text).output().lines())
                    .singleElement()
                    .asString()
                    .contains(" 192.0.2.11 ");
        }
    }

    @Test
    void a_release_heals_if_the_master_is_lost_while_the_sentinels_know_no_replica() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.crash(0);

            reset(members, 1, 2);

            Await.until("a replica is the named master", () -> {
                int master = members.masterIndex();
                return master > 0 && members.role(master).equals("master");
            });
            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("value");
        }
    }

    @Test
    void a_sentinel_that_announces_another_address_is_still_a_member() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.BUSYBOX)) {
            members.startAll();
            for (int index : List.of(0, 1)) {
                assertThat(members.askSentinel(
                                index, "SENTINEL", "CONFIG", "SET", "announce-ip", members.secondAddress(index)))
                        .isEqualTo("OK");
            }

            members.kill("redis", 2);
            members.redis(2);

            Await.seen("slave of " + members.address(0), () -> members.role(2));
            assertThat(members.said("guard", 2)).doesNotContain("Another server");
        }
    }

    private static void reset(Members members, int... indexes) {
        for (int index : indexes) {
            members.askSentinel(index, "SENTINEL", "DEBUG", "info-period", "600000");
            assertThat(members.askSentinel(index, "SENTINEL", "RESET", "*")).isEqualTo("1");
        }
    }
}
