package redisha.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import redisha.drill.fault.FakeStage;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Attempt;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.redis.Await;

/** A release in which nothing runs: time passes when somebody waits, and the test decides whether writes are served. */
final class SimulatedRelease implements RunningRelease.Clients {
    static final LoadPlan LOAD = new LoadPlan(200, 2, 10, 1000);
    private static final Timers TIMERS = new Timers(5000, 30_000, 5000, 1000, 1000);
    private static final double MILLION = 1e6;

    final List<String> actions = new ArrayList<>();
    final List<String> progress = new ArrayList<>();
    final FakeStage stage = new FakeStage(actions);
    final Recorder recorder;
    final Await await;
    final RunningRelease release;
    private long now;
    private boolean working;
    /** The member that is master. */
    int master;
    /** Whether acknowledgements come. */
    boolean served = true;
    /** What Redis says to every command. */
    List<String> answer = List.of("OK");
    /** Why the release is not healthy. */
    String problem = "";
    /** The keys and values of each member. */
    Function<StagePod, Map<String, String>> contents = member -> Map.of();

    SimulatedRelease() {
        recorder = new Recorder(() -> now);
        await = new Await(() -> now, this::pass);
        release = new RunningRelease(stage, this);
    }

    RunSettings settings(String scenario, int run) {
        return new RunSettings(scenario, "played", run, 7, LOAD, TIMERS, Map.of());
    }

    double seconds() {
        return now / MILLION / 1000;
    }

    private void pass(long nanos) {
        now += nanos;
        if (working && served && recorder.now() > 0) {
            for (int i = 0; i < LOAD.connections(); i++) {
                double end = recorder.now();
                recorder.record(new Attempt("writer-" + i, Route.PROXY, true, 0, end - 1, end, "server-" + master, ""));
            }
        }
    }

    @Override
    public List<String> redis(StagePod member, String... command) {
        actions.add(member.name() + ": " + String.join(" ", command));
        return answer;
    }

    @Override
    public List<String> sentinel(StagePod member, String question, String... more) {
        return switch (question) {
            case "GET-MASTER-ADDR-BY-NAME" ->
                List.of(release.platform().members().get(master).address(), "6379");
            case "FAILOVER" -> {
                master = member.ordinal();
                actions.add("failover to " + member.name());
                yield List.of("OK");
            }
            default ->
                release.platform().members().stream()
                        .flatMap(pod -> List.of("ip", pod.address(), "slave-priority", "1").stream())
                        .toList();
        };
    }

    @Override
    public Map<String, String> contents(StagePod member) {
        return contents.apply(member);
    }

    @Override
    public String problems() {
        return problem;
    }

    @Override
    public Runnable start(Set<StagePod> minority) {
        actions.add(
                "load starts, minority " + minority.stream().map(StagePod::name).toList());
        working = true;
        return () -> {
            working = false;
            actions.add("load ends");
        };
    }

    @Override
    public Map<String, List<Long>> written(StagePod from) {
        actions.add("lists read on " + from.name());
        return Map.of("writer-0", List.of(0L));
    }
}
