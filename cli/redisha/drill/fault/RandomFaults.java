package redisha.drill.fault;

import static redisha.drill.timeline.Promise.Kind.AVOIDABLE_LOSS;
import static redisha.drill.timeline.Promise.Kind.FALSE_ALARMS;
import static redisha.drill.timeline.Promise.Kind.TWO_MASTERS;
import static redisha.drill.timeline.Promise.Kind.UNDELETED;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.RunSettings.Timers;

/** Combinations of faults that no other scenario lists. It promises no times, so a busy machine can judge it too. */
final class RandomFaults extends Fault {
    RandomFaults() {
        super(
                "random",
                "Faults that the seed chooses overlap: stalls, crashes, deleted pods, cuts, slow starts, slow, old or lost disks, late members.",
                (timers, load) ->
                        List.of(AVOIDABLE_LOSS.never(), TWO_MASTERS.never(), FALSE_ALARMS.never(), UNDELETED.never()),
                timers -> Limits.failover(timers)
                        .multipliedBy(2)
                        .plus(Limits.NEW_POD)
                        .plusMillis(RandomStep.LATE),
                Need.PROXIES);
    }

    @Override
    public boolean hasRandomSteps() {
        return true;
    }

    /** Also shows that Redis has the commands that steps need: a step cannot tell a refusal from another fault. */
    @Override
    public void prepare(FaultTarget release) {
        StagePod master = release.master();
        SlowSync.fill(release, RandomRun.KEYS);
        release.command(master, "CONFIG", "SET", SlowSync.DELAY, "0");
    }

    /** This proxy is cut off together with a member. A single proxy stays with the majority. */
    @Override
    public Set<StagePod> minority(FaultTarget release) {
        List<StagePod> proxies = release.stage().proxies();
        boolean cuts = plan(release).stream().anyMatch(step -> step.action() == RandomStep.Action.CUT_NETWORK);
        return cuts && proxies.size() > 1 ? Set.of(proxies.get(0)) : Set.of();
    }

    @Override
    public void inject(FaultTarget release) {
        release.awaitWrites();
        Map<Boolean, List<RandomStep>> steps = plan(release).stream()
                .collect(Collectors.partitioningBy(step -> step.action().comesLast()));
        new RandomRun(release, minority(release)).run(steps.get(false));
        steps.get(true).forEach(step -> new LastStep(release, step).run());
    }

    @Override
    public boolean maySetAside(FaultTarget release) {
        return plan(release).stream().anyMatch(step -> step.action().leavesOneCopy());
    }

    private static List<RandomStep> plan(FaultTarget release) {
        return RandomStep.plan(release.choices(), release.timers().downAfter());
    }

    @Override
    public Duration hold(Timers timers) {
        return Duration.ZERO;
    }
}
