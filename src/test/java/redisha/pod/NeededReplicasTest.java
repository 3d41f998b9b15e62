package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guard, its outside replicas and the other side of a pair all change min-replicas-to-write, in any order. */
@Tag("servers")
class NeededReplicasTest {
    /** A step is a change for set_needed_replicas, or {@code =NUMBER} for a CONFIG SET by somebody else. */
    private static final String STEPS =
            """
            SCRIPTS=/readonly-config; . $SCRIPTS/layers.sh
            for step in %s; do
                case $step in
                    =*) tell_redis config set min-replicas-to-write "${step#=}" ;;
                    *) set_needed_replicas "$step" >/dev/null ;;
                esac
                printf '%%s ' "$(running_setting min-replicas-to-write)"
            done
            ls /data/conf | grep held-min
            """;

    private Members members;

    @Test
    void no_raised_number_becomes_the_usual_one(@TempDir Path folder) throws IOException {
        TestValues values = new TestValues().with("redis: {config: {min-replicas-to-write: 1}}");
        try (Members started = new Members(folder, values, Shell.BUSYBOX)) {
            members = started;
            members.startAll();
            members.kill("guard", 0);

            assertThat(after("1 2 0")).isEqualTo("2 3 1");
            assertThat(after("1 refuse 0 allow")).isEqualTo("2 2000 2000 1");
            // A standby has blocked this source, and lifts the block with the number that it had found.
            assertThat(after("1 =1000 0 =2 0")).isEqualTo("2 1000 1000 2 1");
            assertThat(after("refuse =1000 allow refuse 1 unblock")).isEqualTo("2000 1000 1000 1000 1000 1");
            assertThat(after("1 =0 0")).isEqualTo("2 0 0");
            assertThat(after("=2 1 refuse allow")).isEqualTo("2 3 2000 2");
        }
    }

    private String after(String steps) throws IOException {
        return members.runText(0, STEPS.formatted(steps)).output().strip();
    }
}
