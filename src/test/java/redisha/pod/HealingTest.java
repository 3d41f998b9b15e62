package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** Damage that a release repairs without help. */
@Tag("servers")
class HealingTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues().with("redis: {config: {appendonly: 'yes'}}");

    @Test
    void the_only_copy_stays_where_it_is_and_no_empty_member_takes_over() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            members.set(0, "value");
            members.crash(0, 1, 2);
            Path file = damage(members.data(0));
            byte[] damaged = Files.readAllBytes(file);
            members.emptyDisk(1);
            members.emptyDisk(2);

            members.start(0, 1, 2);

            Await.containing("is damaged, and no member has a sound copy", () -> {
                restartRedisIfEnded(members);
                return members.said("guard", 1);
            });
            assertThat(file).hasBinaryContent(damaged);
            assertThat(members.said("redis", 1) + members.said("redis", 2)).isEmpty();
        }
    }

    @Test
    void members_follow_the_new_addresses_of_their_services() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "pass word", "other")) {
            members.startLevel();

            members.resolveToSecondAddresses();

            for (int index : members.release().indexes()) {
                Await.until("Sentinel " + index + " has restarted", () -> members.sentinelRestarts(index) > 0);
            }
            Await.seen(members.secondAddress(0), members::named);
            Await.seen("slave of " + members.secondAddress(0), () -> members.role(1));
            Await.seen("slave of " + members.secondAddress(0), () -> members.role(2));
            members.set(0, "value", 1, 2);
            Await.containing(members.secondAddress(1), () -> members.askRedis(0, "ROLE"));
            Await.containing(members.secondAddress(2), () -> members.askRedis(0, "ROLE"));
        }
    }

    @Test
    void a_sentinel_that_is_no_longer_a_member_is_forgotten() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startLevel();
            String hello = String.join(
                    ",",
                    members.address(4),
                    "" + members.release().sentinel().ports().plain(),
                    "4".repeat(40),
                    "0",
                    "mymaster",
                    members.address(0),
                    "" + members.release().redis().ports().plain(),
                    "0");
            members.tellSentinel(1, hello);
            assertThat(members.askSentinel(1, "SENTINEL", "SENTINELS", "mymaster"))
                    .contains(members.address(4));

            Await.containing("num-other-sentinels\n2", () -> members.askSentinel(1, "SENTINEL", "MASTER", "mymaster"));

            assertThat(members.askSentinel(1, "SENTINEL", "SENTINELS", "mymaster"))
                    .doesNotContain(members.address(4));
        }
    }

    private static void restartRedisIfEnded(Members members) {
        if (!members.runs("redis", 0)) {
            members.redis(0);
        }
    }

    private static Path damage(Path data) throws IOException {
        return Files.writeString(appendOnlyFile(data), "0".repeat(20), StandardOpenOption.WRITE);
    }

    private static Path appendOnlyFile(Path below) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return files.filter(file -> file.toString().endsWith(".incr.aof"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
