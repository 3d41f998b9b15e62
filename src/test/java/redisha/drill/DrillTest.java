package redisha.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.drill.fault.Fault;
import redisha.drill.fault.Faults;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Event.Kind;
import redisha.drill.timeline.Event.ProcessCount;
import redisha.drill.timeline.Outcome;
import redisha.drill.timeline.Promise;
import redisha.drill.timeline.Timeline;
import redisha.finding.UserError;

class DrillTest {
    private final SimulatedRelease release = new SimulatedRelease();
    private final List<Timeline> timelines = new ArrayList<>();

    private void run(DrillPlan.Run... runs) {
        new Drill(release.release, release.recorder, release.await, release.progress::add)
                .run(List.of(runs), run -> release.settings(run.scenario(), run.number()), timelines::add);
    }

    private List<String> told(int timeline, Kind... kinds) {
        return timelines.get(timeline).events().stream()
                .filter(event -> List.of(kinds).contains(event.kind()))
                .map(event -> event.kind() + " " + event.where() + " " + event.text())
                .toList();
    }

    @Test
    void a_fault_strikes_and_is_undone_under_load_and_then_the_lists_are_read() {
        run(new DrillPlan.Run("crash", 1));

        assertThat(release.actions)
                .containsExactly(
                        "load starts, minority []",
                        "lose server-0",
                        "recover server-0",
                        "load ends",
                        "call probes 5",
                        "lists read on server-0");
        assertThat(told(0, Kind.FAULT, Kind.MENDED, Kind.HEALTHY))
                .containsExactly(
                        "FAULT server-0 its node is lost",
                        "MENDED server-0 its node is back",
                        "HEALTHY drill all is well again");
        assertThat(timelines.get(0).kept()).containsOnlyKeys("writer-0");
    }

    @Test
    void members_that_end_a_random_run_with_different_data_are_not_used_for_another() {
        release.contents = member -> Map.of("key", member.name());

        run(new DrillPlan.Run("random-faults", 1), new DrillPlan.Run("crash", 1));

        assertThat(timelines).hasSize(1);
        assertThat(told(0, Kind.HEALTHY, Kind.OTHER_CONTENTS)).hasSize(2);
    }

    @Test
    void processes_are_counted_when_the_load_is_over_and_containers_that_keep_zombies_break_a_promise() {
        release.stage.processes =
                List.of(new ProcessCount("server-0/redis", 1, 0), new ProcessCount("server-1/redis", 14, 10));

        run(new DrillPlan.Run("crash", 1));

        assertThat(told(0, Kind.PROCESSES))
                .containsExactly(
                        "PROCESSES server-0/redis 1 process, 0 zombies",
                        "PROCESSES server-1/redis 14 processes, 10 zombies");
        Fault crash = Faults.named("crash");
        Outcome outcome = Outcome.of(timelines.get(0));
        assertThat(
                        crash
                                .allPromises(
                                        "",
                                        release.settings("crash", 1).timers(),
                                        release.settings("crash", 1).load())
                                .stream()
                                .map(promise -> promise.check(outcome))
                                .filter(result -> !result.verdict().kept()))
                .extracting(Promise.Result::seen)
                .contains("server-1/redis has 14 processes, 10 zombies");
    }

    @Test
    void the_fault_strikes_after_a_warm_up_at_a_moment_that_the_seed_decides() {
        run(new DrillPlan.Run("crash", 1), new DrillPlan.Run("crash", 2));

        assertThat(timelines)
                .extracting(timeline -> timeline.events().stream()
                        .filter(event -> event.kind() == Kind.FAULT)
                        .mapToDouble(Event::at)
                        .sum())
                .containsExactly(
                        2000.0 + new Jitter(7).delay("crash", 1).toMillis(),
                        2000.0 + new Jitter(7).delay("crash", 2).toMillis())
                .doesNotHaveDuplicates();
    }

    @Test
    void no_fault_strikes_a_release_that_does_not_become_healthy() {
        release.problem = "server-1 is not ready";

        assertThatThrownBy(() -> run(new DrillPlan.Run("crash", 1)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("server-1 is not ready");
        assertThat(release.actions).isEmpty();
        assertThat(timelines).isEmpty();
    }

    @Test
    void a_fault_is_undone_when_writes_stop_and_no_run_follows() {
        release.served = false;

        run(new DrillPlan.Run("freeze", 1), new DrillPlan.Run("planned", 1));

        assertThat(release.actions).containsSubsequence("freeze server-0", "thaw server-0", "load ends");
        assertThat(told(0, Kind.HEALTHY)).isEmpty();
        assertThat(told(0, Kind.NOTE))
                .singleElement()
                .asString()
                .contains("every writer is served again", "0 of 2 writers");
        assertThat(timelines).hasSize(1);
    }

    @Test
    void a_fault_that_has_to_stop_writes_is_undone_without_waiting_for_them() {
        release.served = false;

        run(new DrillPlan.Run("quorum-loss", 1));

        double lasted = timelines.get(0).events().stream()
                        .filter(event -> event.kind() == Kind.MENDED)
                        .findFirst()
                        .orElseThrow()
                        .at()
                - timelines.get(0).events().get(0).at();
        assertThat(lasted).isEqualTo(15_000);
    }

    @Test
    void the_master_is_moved_to_where_a_fault_needs_it_and_has_the_default_priority_afterwards() {
        run(new DrillPlan.Run("rolling", 2));

        assertThat(release.actions)
                .containsExactly(
                        "server-2: CONFIG GET replica-priority",
                        "server-2: CONFIG SET replica-priority 1",
                        "failover to server-2",
                        "server-2: CONFIG SET replica-priority 100",
                        "load starts, minority []",
                        "roll out",
                        "load ends",
                        "call probes 5",
                        "lists read on server-2");
    }

    @Test
    void clients_know_before_they_start_which_pods_will_be_cut_off() {
        run(new DrillPlan.Run("partition", 1));

        assertThat(release.actions)
                .containsSubsequence("load starts, minority [server-0, proxy-0]", "cut off server-0 proxy-0", "heal");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            two-masters | ERR unknown | two-masters was not carried out: to REPLICAOF server-1 says 'ERR unknown'
            role-flip   |             | role-flip was not carried out: to REPLICAOF server-0 says nothing
            """)
    void a_command_that_redis_refuses_ends_the_drill(String scenario, String answer, String message) {
        release.answer = answer == null ? List.of() : List.of(answer);

        assertThatThrownBy(() -> run(new DrillPlan.Run(scenario, 1)))
                .isInstanceOf(UserError.class)
                .hasMessage(message);
        assertThat(release.actions).contains("load ends");
        assertThat(timelines).isEmpty();
    }

    @Test
    void progress_names_each_run() {
        run(new DrillPlan.Run("crash", 1), new DrillPlan.Run("planned", 2));

        assertThat(release.progress).containsExactly("starting the release", "crash, run 1", "planned, run 2");
    }

    @Test
    void progress_says_what_the_start_waits_for() {
        release.problem = "server-1 is not ready; server-2 is not ready";

        assertThatThrownBy(() -> run(new DrillPlan.Run("crash", 1))).isInstanceOf(UserError.class);
        assertThat(release.progress).containsOnly("starting the release: server-1 is not ready");
    }

    @Test
    void a_release_whose_container_keeps_ending_is_reported_at_once() {
        release.problem = "redis-ha-server-0 is not ready";
        release.stage.crashLoop =
                Optional.of("container redis of server-0 ended 4 times by itself, with exit code 127");

        assertThatThrownBy(() -> run(new DrillPlan.Run("crash", 1)))
                .isInstanceOf(UserError.class)
                .hasMessage("the release does not start: container redis of server-0 ended 4 times by itself,"
                        + " with exit code 127");
        assertThat(release.seconds()).isZero();
    }
}
