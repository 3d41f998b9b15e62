package redisha.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redisha.drill.fault.Fault;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Event.Kind;
import redisha.drill.timeline.Event.ProcessCount;
import redisha.drill.timeline.Outcome;
import redisha.drill.timeline.Timeline;
import redisha.drill.timeline.TimelineJson;

/** Real programs, real faults. How long anything takes is for the machine to say; what became of data is judged. */
@Tag("servers")
class RealDrillTest {
    /** Without a limit on pauses, a busy machine has no run made twice. */
    private static final String DRILL = "drill --seed 7 --max-outage 1000s --timelines timelines ";

    @TempDir
    private static Path folder;

    private static int exitCode;
    private static String said;

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    static void drill() throws IOException, InterruptedException {
        String timeouts = Files.readString(Path.of("src/test/resources/drill/busybox-timeout.yaml"));
        Files.writeString(folder.resolve("timeouts.yaml"), timeouts);
        Files.writeString(folder.resolve("direct.yaml"), timeouts.replaceAll("timeout (?:\"\\$LIMIT\"|\\d+) ", ""));

        // Drills wait most of the time, so two run side by side.
        Launched failovers = launch("--scenario crash,planned,cold-start -o html=drill.html");
        Launched zombies = launch("--scenario crash --compare timeouts.yaml direct.yaml");
        exitCode = zombies.exitCode();
        Launched move =
                launch("--scenario move --set auth=false --set podManagementPolicy=Parallel --set haproxy.replicas=1");
        failovers.exitCode();
        move.exitCode();

        said = String.join("\n\n", failovers.said(), zombies.said(), move.said());
    }

    private static Launched launch(String options) throws IOException {
        return Launched.redisha(folder, (DRILL + options).split(" "));
    }

    @Test
    void a_crash_is_overcome_by_a_failover_without_loss() {
        Timeline timeline = timeline("crash");
        Outcome outcome = Outcome.of(timeline);

        assertThat(outcome.recovery()).as(said).isPresent();
        assertThat(outcome.keptRead()).isTrue();
        assertThat(timeline.events(Kind.REPLICATED)).isNotEmpty();
        assertThat(outcome.avoidableLoss()).isEmpty();
        assertThat(outcome.proxyToTwoMasters().happened()).isFalse();
        assertThat(timeline.events())
                .extracting(Event::text)
                .anyMatch(text -> text.startsWith("+switch-master mymaster"));
        assertThat(lastWriter(timeline)).isNotEqualTo(struck(timeline));
    }

    @Test
    void a_planned_end_is_overcome_by_a_hand_over_without_any_loss() {
        Timeline timeline = timeline("planned");
        Outcome outcome = Outcome.of(timeline);

        assertThat(outcome.recovery()).as(said).isPresent();
        assertThat(outcome.keptRead()).isTrue();
        assertThat(outcome.writes().lost()).isZero();
        assertThat(outcome.proxyToTwoMasters().happened()).isFalse();
        assertThat(lastWriter(timeline)).isNotEqualTo(struck(timeline));
    }

    @Test
    void a_cold_start_ends_with_one_master_that_has_the_newest_data() {
        Outcome outcome = Outcome.of(timeline("cold-start"));

        assertThat(outcome.restart()).as(said).isPresent();
        assertThat(outcome.keptRead()).isTrue();
        // Members that are told to stop together do not stop in the same moment.
        assertThat(outcome.writes().lost()).isLessThanOrEqualTo(20);
        assertThat(outcome.masters().get(outcome.masters().size() - 1).names()).hasSize(1);
    }

    @Test
    void a_release_takes_over_from_the_server_that_it_copies_without_any_loss() {
        Timeline timeline = timeline("move");
        Outcome outcome = Outcome.of(timeline);
        assertThat(outcome.recovery()).isPresent();
        assertThat(outcome.keptRead()).isTrue();
        assertThat(outcome.writes().lost()).isZero();
        assertThat(outcome.proxyToTwoMasters().happened()).isFalse();
        assertThat(timeline.attempts()).extracting(Attempt::server).contains("redis-old");
        assertThat(lastWriter(timeline)).isEqualTo("redis-ha-server-0");
    }

    @Test
    void a_run_that_broke_a_promise_is_told_by_the_exit_code_and_kept_with_its_logs() {
        assertThat(exitCode).as(said).isEqualTo(1);
        assertThat(folder.resolve("redisha-drill/crash-timeouts.yaml-run-1/logs/redis-ha-server-0/sentinel.log"))
                .isNotEmptyFile();
        assertThat(folder.resolve("drill.html")).content().contains("planned", "</html>");
    }

    @Test
    void probes_that_leave_processes_behind_are_seen_and_others_are_not() {
        assertThat(zombies("timeouts.yaml")).anyMatch(zombies -> zombies >= Fault.PROBE_CALLS);
        // A script that is running may not have reaped its children yet; a leak leaves one for each call.
        assertThat(zombies("direct.yaml")).isNotEmpty().allMatch(zombies -> zombies < Fault.PROBE_CALLS);
    }

    private static List<Integer> zombies(String subject) {
        Path file = folder.resolve("timelines/crash-" + subject + "-1.json");
        assertThat(Files.exists(file)).as(said).isTrue();
        return Outcome.of(TimelineJson.read(file)).processes().stream()
                .map(ProcessCount::zombies)
                .toList();
    }

    private static Timeline timeline(String scenario) {
        Path file = folder.resolve("timelines/" + scenario + "-recommended-1.json");
        assertThat(Files.exists(file)).as(said).isTrue();
        return TimelineJson.read(file);
    }

    private static String struck(Timeline timeline) {
        return timeline.events().stream()
                .filter(event -> event.kind() == Kind.FAULT)
                .findFirst()
                .orElseThrow()
                .where();
    }

    private static String lastWriter(Timeline timeline) {
        return timeline.attempts().stream()
                .filter(attempt -> attempt.write() && attempt.acknowledged())
                .reduce((earlier, later) -> later)
                .map(attempt -> Optional.of(attempt.server())
                        .filter(name -> !name.isEmpty())
                        .orElse("nobody known"))
                .orElseThrow();
    }
}
