package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.support.Await;

/** fix-split-brain.sh beside servers whose roles are not what the Sentinels say. */
@Tag("servers")
class GuardTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues().withSlowSentinels();

    @ParameterizedTest
    @EnumSource(Shell.class)
    void r01_a_role_that_contradicts_the_sentinels_is_corrected(Shell shell) throws IOException {
        try (Members members = new Members(folder, values, shell, "pass word", null)) {
            members.startAll();
            String right = "slave of " + members.address(0);

            members.askRedis(2, "REPLICAOF", members.address(1), "1");
            Await.seen(right, () -> members.role(2));
            assertThat(members.data(2).resolve("conf/redis.conf"))
                    .content()
                    .contains("replicaof " + members.address(0));

            members.askRedis(1, "REPLICAOF", "NO", "ONE");
            Await.seen(right, () -> members.role(1));

            members.askRedis(0, "REPLICAOF", members.address(1), "1");
            Await.seen("master", () -> members.role(0));
            assertThat(members.named()).isEqualTo(members.address(0));
            members.awaitSaid("guard", 0, "told Redis 'replicaof no one': OK");
        }
    }

    @Test
    void a_guard_that_is_woken_at_any_moment_keeps_running() throws IOException {
        try (Members members = new Members(folder, values, Shell.BASH)) {
            members.startAll();

            String wake = ". /readonly-config/redisha.sh; for _ in $(seq 500); do wake_guard; sleep 0.01; done";
            assertThat(members.exec("guard", 2, "sh", "-c", wake).output()).isEmpty();

            assertThat(members.runs("guard", 2)).as(members.said("guard", 2)).isTrue();
            assertThat(members.said("guard", 2)).doesNotContain("Terminated", "has ended");
        }
    }

    @Test
    void u02_without_a_majority_it_says_so_changes_nothing_and_lets_the_master_go() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();
            members.kill("sentinel", 1);
            members.kill("sentinel", 2);
            members.askRedis(2, "REPLICAOF", members.address(1), "1");

            members.awaitSaid("guard", 2, "Fewer than 2 of 3 Sentinels answer and name the same master");
            assertThat(members.role(2)).isEqualTo("slave of " + members.address(1));
            assertThat(members.said("sentinel", 2)).doesNotContain("+reset-master");

            members.terminate("guard", 0);
            assertThat(members.said("guard", 0)).contains("no hand-over: fewer than 2 Sentinels answer");
            assertThat(members.askRedis(0, "INFO", "commandstats")).contains("client|unpause");
            // Only the short pause after the last record is left, which ends by itself.
            Await.seen("OK", () -> members.askRedis(0, "SET", "key", "value"));
        }
    }

    @Test
    void a_master_that_hangs_is_replaced_and_no_script_hangs_with_it() throws IOException {
        try (Members members = new Members(folder, new TestValues(), Shell.BUSYBOX)) {
            members.startAll();

            members.signal("STOP", "redis", 0);
            members.awaitMasterOtherThan(0);
            members.terminate("guard", 0);
            members.signal("CONT", "redis", 0);
            members.guard(0);

            Await.seen("slave of " + members.named(), () -> members.role(0));
        }
    }

    /** A reset makes a Sentinel forget the others, and only a master that runs leads it to them again. */
    @Test
    void a_sentinel_that_uses_a_whole_processor_forgets_nothing_while_there_is_no_master() throws IOException {
        try (Members members = new Members(folder, new TestValues(), Shell.DASH)) {
            members.startAll();
            Path program = members.home(2).resolve("bin/redis-cli");
            Path looks = folder.resolve("looks");
            String busy =
                    """
                    #!/bin/sh
                    case $* in *' info cpu')
                        echo look >>%s
                        echo "used_cpu_user:$(date +%%s)"
                        exit
                    esac
                    """
                            .formatted(looks);
            for (String process : List.of("guard", "sentinel", "redis")) {
                members.kill(process, 0);
            }
            members.kill("sentinel", 1);
            Members.executable(program, busy + Files.readString(program));

            Await.seen("look\nlook\nlook", () -> Members.read(looks));
            assertThat(members.said("sentinel", 2)).doesNotContain("+reset-master");

            members.sentinel(1);
            members.awaitMasterOtherThan(0);
        }
    }
}
