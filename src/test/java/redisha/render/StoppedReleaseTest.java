package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;

/** {@code replicas: 0}. */
class StoppedReleaseTest {
    private static final String PRODUCTION = "-f examples/production/values.yaml";

    @Test
    void no_pod_runs_and_no_backup_starts() {
        assertThat(stopped("render " + PRODUCTION + " --show-only StatefulSet")).contains("\n  replicas: 0\n");
        assertThat(stopped("render " + PRODUCTION + " --show-only Deployment")).contains("\n  replicas: 0\n");
        assertThat(stopped("render " + PRODUCTION + " --show-only CronJob")).contains("\n  suspend: true\n");
        assertThat(stopped("render --set haproxy.kind=DaemonSet --show-only DaemonSet"))
                .contains("redisha.dev/stopped");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PRODUCTION,
                PRODUCTION + " --set haproxy.kind=DaemonSet",
                "--profile single",
                "--set sentinel.quorum=4"
            })
    void the_commit_passes_the_ci_step(String values) {
        assertThat(stopped("validate --fail-on warning " + values)).contains("no findings");
    }

    @Test
    void the_commit_passes_the_check_of_the_nodes() {
        assertThat(stopped("capacity --nodes 3 --require install,rollout,survive"))
                .contains("Passed.");
    }

    private static String stopped(String command) {
        CommandRun run = CommandRun.of("", (Object[]) (command + " --set replicas=0").split(" "));
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run.output();
    }
}
