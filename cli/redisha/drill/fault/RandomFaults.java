package redisha.drill.fault;

import static redisha.drill.timeline.Promise.Kind.AVOIDABLE_LOSS;
import static redisha.drill.timeline.Promise.Kind.CONTENTS;
import static redisha.drill.timeline.Promise.Kind.FALSE_ALARMS;
import static redisha.drill.timeline.Promise.Kind.MISSING_KEYS;
import static redisha.drill.timeline.Promise.Kind.TWO_MASTERS;
import static redisha.drill.timeline.Promise.Kind.UNDELETED;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Promise;
import redisha.drill.timeline.RunSettings.Timers;

/** Combinations of faults that no other scenario lists. It promises no times, so a busy machine can judge it too. */
final class RandomFaults extends Fault {
    static final String NAME = "random";

    /** One of those that the scenario writes before its first step, and that no step deletes. */
    private static final String OLD_KEY = "redisha-drill:2";

    private final boolean hasPeople;

    private RandomFaults(String name, String description, boolean hasPeople) {
        super(
                name,
                description,
                (timers, load) -> promised(hasPeople),
                timers -> Limits.failover(timers)
                        .multipliedBy(2)
                        .plus(Limits.NEW_POD)
                        .plusMillis(RandomStep.LATE),
                Need.PROXIES);
        this.hasPeople = hasPeople;
    }

    static RandomFaults withPeople() {
        return new RandomFaults(
                NAME,
                "Steps that the seed chooses overlap: stalls, crashes, deleted pods, cuts, bad disks, late members, people's commands.",
                true);
    }

    static RandomFaults withoutPeople() {
        return new RandomFaults(
                "random-faults", "The faults that the seed has in random, without anything that people do.", false);
    }

    static List<Promise> promised(boolean hasPeople) {
        Stream<Promise.Kind> kinds = Stream.of(AVOIDABLE_LOSS, TWO_MASTERS, FALSE_ALARMS, UNDELETED, CONTENTS);
        return Stream.concat(kinds, hasPeople ? Stream.of(MISSING_KEYS) : Stream.empty())
                .map(Promise.Kind::never)
                .toList();
    }

    @Override
    public String seededAs() {
        return NAME;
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

    @Override
    public Set<StagePod> minority(FaultTarget release) {
        return minority(release, plan(release));
    }

    /** This proxy is cut off together with a member. A single proxy stays with the majority. */
    static Set<StagePod> minority(FaultTarget release, List<RandomStep> plan) {
        List<StagePod> proxies = release.stage().proxies();
        boolean cuts = plan.stream().anyMatch(step -> step.action() == RandomStep.Action.CUT_NETWORK);
        return cuts && proxies.size() > 1 ? Set.of(proxies.get(0)) : Set.of();
    }

    @Override
    public void inject(FaultTarget release) {
        release.awaitWrites();
        Map<Boolean, List<RandomStep>> steps = plan(release).stream()
                .collect(Collectors.partitioningBy(step -> step.action().comesLast()));
        Runnable stopReader = hasPeople ? release.readOldKey(OLD_KEY) : () -> {};
        new RandomRun(release, minority(release)).run(steps.get(false));
        for (RandomStep last : steps.get(true)) {
            if (last.action() == RandomStep.Action.LOSE_TWO_DISKS) {
                // The empty members may begin anew, and then the key is only in the copy that is set aside.
                release.awaitHealthy();
                stopReader.run();
            }
            new LastStep(release, last).run();
        }
        close(release, plan(release), Map.of());
    }

    /**
     * Takes the closing step, if the seed has one.
     *
     * @param settings with which each Redis starts in this scenario
     */
    static void close(FaultTarget release, List<RandomStep> before, Map<String, String> settings) {
        RandomStep.closing(release.choices(), release.timers().downAfter(), before)
                .ifPresent(step -> {
                    switch (step.action()) {
                        case STRANGER, STRANGER_AT_ADDRESS -> new Stranger(release, step).run();
                        default -> new RejectedCommand(release, step, settings).run();
                    }
                });
    }

    @Override
    public boolean maySetAside(FaultTarget release) {
        return plan(release).stream().anyMatch(step -> step.action().leavesOneCopy());
    }

    private List<RandomStep> plan(FaultTarget release) {
        long downAfter = release.timers().downAfter();
        return hasPeople
                ? RandomStep.planWithPeople(release.choices(), downAfter)
                : RandomStep.plan(release.choices(), downAfter);
    }

    @Override
    public Duration hold(Timers timers) {
        return Duration.ZERO;
    }
}
