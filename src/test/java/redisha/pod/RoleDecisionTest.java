package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** Which member starts as master when nobody runs, and as what a member starts that returns to others. */
@Tag("servers")
class RoleDecisionTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    /** The third member is first absent, then returns. */
    @Test
    void u08_an_old_copy_never_wins_in_any_order_of_return() throws IOException {
        values.with("redis: {config: {appendonly: 'yes'}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            members.crash(0);
            members.awaitMasterOtherThan(0);
            members.set(members.masterIndex(), "new", 1, 2);
            awaitRecorded(members, 1, 2);
            members.crash(1, 2);
            for (int i = 0; i < 3; i++) {
                Members.copy(members.data(i), folder.resolve("disk" + i));
            }

            for (int[] order : new int[][] {{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}}) {
                for (int i = 0; i < 3; i++) {
                    Members.copy(folder.resolve("disk" + i), members.data(i));
                }
                members.start(order[0]);
                members.awaitSaid("guard", order[0], "Fewer than 2 of 3 Sentinels answer");
                members.start(order[1]);
                members.awaitReady(order[0], order[1]);
                assertThat(members.askRedis(order[0], "GET", "key"))
                        .as(Arrays.toString(order))
                        .isEqualTo("new");
                members.start(order[2]);
                members.awaitReady(0, 1, 2);
                for (int i = 0; i < 3; i++) {
                    assertThat(members.askRedis(i, "GET", "key"))
                            .as(Arrays.toString(order))
                            .isEqualTo("new");
                }
                members.crash(0, 1, 2);
            }
        }
    }

    @Test
    void of_two_copies_of_the_same_master_the_one_written_later_wins() throws IOException {
        values.with("redis: {config: {appendonly: 'yes'}}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            members.crash(1);
            anHourAgo(members.data(1));
            members.set(0, "new", 2);
            members.crash(0, 2);

            members.start(1, 2);

            members.awaitReady(1, 2);
            assertThat(members.askRedis(1, "GET", "key")).isEqualTo("new");
            assertThat(members.askRedis(2, "GET", "key")).isEqualTo("new");
        }
    }

    /** Redis serves what it has copied before the file on its disk, which it reads at a start, has any of it. */
    @Test
    void a_copy_that_is_not_on_the_disk_yet_does_not_win() throws IOException {
        values.with("redis: {config: {appendonly: 'yes'}}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            Path config = members.home(2).resolve("readonly-config/redis.conf");
            Files.writeString(config, Files.readString(config) + "\nrdb-key-save-delay 30000000\n");
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.crash(2);
            members.emptyDisk(2);
            members.start(2);
            members.awaitReady(2);
            assertThat(members.askRedis(2, "GET", "key")).isEqualTo("value");
            members.crash(0, 1, 2);
            anHourAgo(members.data(1));

            members.start(1, 2);

            members.awaitReady(1, 2);
            assertThat(members.askRedis(1, "GET", "key")).isEqualTo("value");
        }
    }

    /** Sentinel has a member write down a failover a moment after it. */
    private static void awaitRecorded(Members members, int... indexes) {
        String master = members.release().names().announce().get(members.masterIndex());
        for (int index : indexes) {
            // A failover may need a second try, which counts as another epoch.
            Await.seen(master, () -> Members.read(members.data(index).resolve("last-master"))
                    .replaceFirst("^[1-9][0-9]* ", ""));
        }
        Records.awaitLevel(members, indexes);
    }

    private static void anHourAgo(Path disk) throws IOException {
        try (Stream<Path> files = Files.walk(disk)) {
            for (Path file : files.toList()) {
                FileTime time = Files.getLastModifiedTime(file);
                Files.setLastModifiedTime(file, FileTime.fromMillis(time.toMillis() - 3_600_000));
            }
        }
    }

    @Test
    void a_release_that_is_stopped_member_by_member_starts_with_the_data_of_the_last() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "first", 1, 2);
            members.stop(2);
            assertThat(members.named()).isEqualTo(members.address(0));
            members.set(0, "second", 1);
            members.stop(1);
            members.set(0, "last");
            members.stop(0);

            members.startLevel();

            assertThat(List.of(0, 1, 2))
                    .allMatch(index -> members.askRedis(index, "GET", "key").equals("last"));
        }
    }

    @Test
    void a_member_without_a_majority_waits_until_somebody_decides_by_hand() throws IOException {
        values.with("redis: {config: {appendonly: 'yes'}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "old", 1, 2);
            members.crash(0);
            members.awaitMasterOtherThan(0);
            members.set(members.masterIndex(), "lost", 1, 2);
            awaitRecorded(members, 1, 2);
            members.crash(1, 2);
            members.start(0);
            members.awaitSaid("guard", 0, "Other members may have newer data");

            assertThat(members.said("guard", 0)).contains("in the runbook").doesNotContain("kubectl exec");
            Matcher command = Pattern.compile("member \\$N (touch /data/conf/\\w+)")
                    .matcher(Files.readString(Path.of("docs/runbook.md")));
            assertThat(command.find()).isTrue();
            members.exec("guard", 0, command.group(1).split(" "));

            members.awaitReady(0);
            assertThat(members.role(0)).isEqualTo("master");
            assertThat(members.askRedis(0, "GET", "key")).isEqualTo("old");

            // Who returns follows the decision.
            members.start(1, 2);
            members.awaitReady(0, 1, 2);
            assertThat(members.role(0)).isEqualTo("master");
            assertThat(members.askRedis(1, "GET", "key")).isEqualTo("old");

            // It does not count for later starts, not even when the command comes too late.
            members.failOver();
            members.awaitReady(0, 1, 2);
            members.set(members.masterIndex(), "newest", 0, 1, 2);
            members.exec("guard", 0, command.group(1).split(" "));
            members.kill("guard", 0);
            members.kill("redis", 0);
            members.redis(0);
            members.guard(0);
            Await.seen("newest", () -> members.askRedis(0, "GET", "key"));
            assertThat(members.role(0)).startsWith("slave");
        }
    }

    @Test
    void a_member_that_waits_for_others_stops_when_its_pod_is_deleted() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.start(0);
            members.awaitSaid("guard", 0, "Fewer than 2 of 3 Sentinels answer");

            members.stop(0);

            assertThat(members.said("redis", 0)).isEmpty();
        }
    }

    @Test
    void r12_a_member_that_starts_during_a_failover_follows_the_new_master() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.crash(2);
            members.crash(0);

            members.start(2);

            members.awaitReady(1, 2);
            assertThat(members.said("init", 2)).contains("begins with " + members.address(0) + " as the master");
            assertThat(members.role(2)).isEqualTo("slave of " + members.address(1));
        }
    }

    /** After an election in vain Sentinel replaces no master for a while, not even one that has started since. */
    @Test
    void sentinels_hold_no_election_before_any_redis_runs() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.start(1, 2);
            members.awaitSaid("sentinel", 1, "+sdown master");
            members.awaitSaid("sentinel", 2, "+sdown master");
            members.start(0);
            members.awaitReady(0, 1, 2);

            for (int i = 0; i < 3; i++) {
                int index = i;
                Await.seen("OK 3", () -> members.askSentinel(index, "SENTINEL", "CKQUORUM", "mymaster")
                        .substring(0, 4));
                assertThat(members.said("sentinel", i)).doesNotContain("-failover-abort", "Next failover delay");
            }
        }
    }

    /** Kubernetes creates the next pod only when the one before it is ready. */
    @Test
    void members_that_are_created_one_after_another_find_together_and_none_is_ready_early_in_an_update()
            throws IOException {
        values.with("podManagementPolicy: OrderedReady");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            for (int i = 0; i < 3; i++) {
                members.start(i);
                members.awaitReady(i);
            }

            Await.seen("slave of " + members.address(0), () -> members.role(1));
            Await.seen("slave of " + members.address(0), () -> members.role(2));

            Path early = folder.resolve("ready-before-redis-ran");
            members.stop(1);
            members.beforeCli(
                    1,
                    "[ ! -e %1$s/conf/ready ] || [ -e %1$s/conf/redis.conf ] || : >%2$s"
                            .formatted(members.data(1), early));
            members.start(1);
            Await.seen("slave of " + members.address(0), () -> members.role(1));
            assertThat(early).doesNotExist();
        }
    }

    @Test
    void a_killed_master_is_replaced_at_once_and_returns_as_replica_even_with_an_empty_disk() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "value", 1, 2);

            loseRedisAndDisk(members);
            members.awaitMasterOtherThan(0);
            members.redis(0);

            Await.seen("value", () -> members.askRedis(0, "GET", "key"));
            assertThat(members.role(0)).isEqualTo("slave of " + members.named());
        }
    }

    @Test
    void a_master_that_nobody_can_replace_starts_again_with_its_data_but_never_empty() throws IOException {
        values.with("redis: {config: {appendonly: 'yes', replica-priority: 0}}");
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);

            members.kill("redis", 0);
            members.redis(0);
            Await.seen("value", () -> members.askRedis(0, "GET", "key"));
            assertThat(members.role(0)).isEqualTo("master");
            for (int replica : new int[] {1, 2}) {
                Await.until("the replica ends beside the new branch", () -> !members.runs("redis", replica));
                members.redis(replica);
            }
            members.awaitReady(0, 1, 2);

            loseRedisAndDisk(members);
            members.redis(0);
            Await.seen("late", () -> linkIsLostFor(members, 20) ? "late" : "soon");
            assertThat(members.askRedis(0, "PING")).isEmpty();
            assertThat(members.askRedis(1, "GET", "key")).isEqualTo("value");
        }
    }

    /** Sentinel promotes no replica whose link was lost for more than ten times down-after before it saw the master fail. */
    @Test
    void a_replica_becomes_the_master_though_all_sentinels_were_away_for_long() throws IOException {
        values.with("sentinel: {config: {down-after-milliseconds: 1000}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value", 1, 2);
            members.kill("sentinel", 1);
            members.kill("sentinel", 2);
            members.crash(0);
            Await.seen("late", () -> linkIsLostFor(members, 15) ? "late" : "soon");

            members.sentinel(1);
            members.sentinel(2);

            members.awaitMasterOtherThan(0);
            int master = members.masterIndex();
            assertThat(members.said("guard", 1) + members.said("guard", 2)).contains("NOGOODSLAVE");
            Await.seen("slave of " + members.address(master), () -> members.role(3 - master));
            assertThat(members.askRedis(master, "GET", "key")).isEqualTo("value");
        }
    }

    /** The guard reads the volume as soon as Redis has ended, and must not find it half emptied. */
    private static void loseRedisAndDisk(Members members) {
        members.signal("STOP", "guard", 0);
        members.kill("redis", 0);
        members.emptyDisk(0);
        members.signal("CONT", "guard", 0);
    }

    private static boolean linkIsLostFor(Members members, int seconds) {
        return members.askRedis(1, "INFO", "replication")
                .lines()
                .filter(line -> line.startsWith("master_link_down_since_seconds:"))
                .anyMatch(line -> Integer.parseInt(line.split(":")[1].strip()) >= seconds);
    }
}
