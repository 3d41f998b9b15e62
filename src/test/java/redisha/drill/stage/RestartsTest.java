package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestartsTest {

    @Test
    void a_container_that_ends_starts_again_at_once_then_after_ten_seconds_then_twice_as_long_up_to_five_minutes() {
        SimulatedStage simulated = new SimulatedStage(SampleManifests.one(""));
        simulated.runtime.ends.put("redis", new FakeRuntime.Answer(1, 1000));
        simulated.loop.runTo(1_500_000);
        assertThat(simulated.moments("r-0/redis started"))
                .containsExactly(
                        0L, 1000L, 12_000L, 33_000L, 74_000L, 155_000L, 316_000L, 617_000L, 918_000L, 1_219_000L);
    }

    @Test
    void the_reason_of_an_end_is_recorded() {
        SimulatedStage simulated = new SimulatedStage(SampleManifests.one(""));
        simulated.runtime.ends.put("redis", new FakeRuntime.Answer(1, 1000));
        assertThat(simulated.eventsTo(2000))
                .contains(
                        "1000 r-0/redis ended with exit code 1",
                        "1000 r-0/redis started",
                        "2000 r-0/redis ended with exit code 1",
                        "2000 r-0/redis starts again in 10 s");
    }

    @Test
    void a_container_that_ran_for_ten_minutes_starts_at_once_again() {
        SimulatedStage simulated = new SimulatedStage(SampleManifests.one(""));
        simulated.runtime.ends.put("redis", new FakeRuntime.Answer(1, 601_000));
        simulated.loop.runTo(1_900_000);
        assertThat(simulated.moments("r-0/redis started")).containsExactly(0L, 601_000L, 1_202_000L, 1_803_000L);
    }

    @Test
    void a_crashed_container_starts_again_and_the_others_run_on() {
        SimulatedStage simulated = new SimulatedStage(
                SampleManifests.pod("containers: [{name: redis, image: redis:8}, {name: sentinel, image: redis:8}]\n"));
        simulated.loop.runTo(5000);
        simulated.stage.crash(simulated.member(0), "redis");
        assertThat(simulated.eventsTo(5000))
                .endsWith(
                        "5000 r-0/redis ended with exit code 137",
                        "5000 r-0 not ready",
                        "5000 r-0/redis started",
                        "5000 r-0/redis ready",
                        "5000 r-0 ready");
        assertThat(simulated.moments("r-0/sentinel started")).containsExactly(0L);
    }

    @Test
    void a_halted_container_stays_down_through_a_reboot_and_never_starts_on_a_lost_node() {
        SimulatedStage simulated = new SimulatedStage(
                SampleManifests.pod("containers: [{name: redis, image: redis:8}, {name: sentinel, image: redis:8}]\n"));
        simulated.loop.runTo(1000);
        StagePod pod = simulated.member(0);

        simulated.stage.halt(pod, "redis");
        simulated.stage.freeze(pod, "redis");
        simulated.stage.lose(pod);
        simulated.stage.recover(pod);
        simulated.loop.runTo(2000);
        simulated.stage.lose(pod);
        simulated.stage.resume(pod, "redis");
        simulated.loop.runTo(3000);
        simulated.stage.recover(pod);

        assertThat(simulated.moments("r-0/sentinel started")).containsExactly(0L, 1000L, 3000L);
        assertThat(simulated.moments("r-0/redis started")).containsExactly(0L, 3000L);
    }

    private static final String WITH_INIT =
            """
            initContainers:
            - {name: first, image: redis:8, command: [sh]}
            - {name: second, image: redis:8, command: [sh]}
            containers:
            - {name: redis, image: redis:8}
            """;

    @Test
    void init_containers_run_one_after_another_before_the_containers() {
        SimulatedStage simulated = new SimulatedStage(SampleManifests.pod(WITH_INIT));
        simulated.runtime.ends.put("first", new FakeRuntime.Answer(0, 2000));
        simulated.runtime.ends.put("second", new FakeRuntime.Answer(0, 3000));
        assertThat(simulated.eventsTo(10_000))
                .containsExactly(
                        "0 r-0/first started",
                        "2000 r-0/first ended with exit code 0",
                        "2000 r-0/second started",
                        "5000 r-0/second ended with exit code 0",
                        "5000 r-0/redis started",
                        "5000 r-0/redis ready",
                        "5000 r-0 ready");
    }

    @Test
    void an_init_container_that_fails_is_started_again_and_everything_waits() {
        SimulatedStage simulated = new SimulatedStage(SampleManifests.pod(WITH_INIT));
        simulated.runtime.ends.put("first", new FakeRuntime.Answer(1, 1000));
        simulated.loop.runTo(11_000);
        assertThat(simulated.moments("r-0/first started")).containsExactly(0L, 1000L);
        simulated.runtime.ends.put("first", new FakeRuntime.Answer(0, 1000));
        simulated.runtime.ends.put("second", new FakeRuntime.Answer(0, 0));
        simulated.loop.runTo(20_000);
        assertThat(simulated.moments("r-0/first started")).containsExactly(0L, 1000L, 12_000L);
        assertThat(simulated.moments("r-0 ready")).containsExactly(13_000L);
    }

    @Test
    void a_container_that_ends_by_itself_five_times_is_in_a_crash_loop() {
        SimulatedStage simulated = new SimulatedStage(SampleManifests.one(""));
        simulated.runtime.ends.put("redis", new FakeRuntime.Answer(127, 1000));
        simulated.loop.runTo(74_500);
        assertThat(simulated.stage.crashLoop()).isEmpty();
        simulated.loop.runTo(75_500);
        assertThat(simulated.stage.crashLoop())
                .hasValue("container redis of r-0 ended 5 times by itself, with exit code 127");
    }

    @Test
    void a_container_that_keeps_ending_is_waited_for_while_others_become_ready() {
        SimulatedStage simulated = new SimulatedStage(
                SampleManifests.one("")
                        + """
                ---
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: p}
                spec:
                  template:
                    spec:
                      containers:
                      - {name: haproxy, image: haproxy:3, readinessProbe: {initialDelaySeconds: 60, tcpSocket: {port: 1}}}
                """);
        simulated.runtime.ends.put("redis", new FakeRuntime.Answer(1, 1000));
        simulated.loop.runTo(119_000);
        assertThat(simulated.stage.crashLoop()).isEmpty();
        simulated.loop.runTo(121_000);
        assertThat(simulated.stage.crashLoop()).isPresent();
    }

    @Test
    void a_container_that_is_only_slow_to_succeed_is_in_no_crash_loop() {
        SimulatedStage simulated = new SimulatedStage(SampleManifests.one(""));
        simulated.runtime.ends.put("redis", new FakeRuntime.Answer(0, 1000));
        simulated.loop.runTo(100_000);
        assertThat(simulated.stage.crashLoop()).isEmpty();
    }
}
