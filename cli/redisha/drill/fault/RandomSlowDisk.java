package redisha.drill.fault;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.RunSettings.Timers;

/**
 * The faults of a seed on disks that are slow all the time, so that they land inside a load, a dump, a rewrite or a full copy. Then all
 * members stop cleanly while clients write. That step records no absence, so no loss in it is excused.
 */
final class RandomSlowDisk extends Fault {
    private static final int KEYS = 10_000;

    /** For a dump, a rewrite or a full copy. */
    private static final Duration SAVE = Duration.ofSeconds(15);

    /** Redis also waits after each command in an append-only file, so a load takes longer the more was written. */
    private static final Duration LOAD = Duration.ofSeconds(2);

    /** A member that restarts may save, load, copy and rewrite. */
    private static final Duration RESTART = SAVE.multipliedBy(4);

    private static final int RESTARTS_IN_A_ROW = 5;

    RandomSlowDisk() {
        super(
                "random-slow",
                "The overlapping faults of a seed on disks that take 15 s to save the data, and then a clean stop of all members.",
                (timers, load) -> RandomFaults.promised(false),
                timers -> Limits.failover(timers)
                        .multipliedBy(2)
                        .plus(Limits.NEW_POD)
                        .plus(RESTART.multipliedBy(RESTARTS_IN_A_ROW)),
                Need.PROXIES);
    }

    @Override
    public String seededAs() {
        return RandomFaults.NAME;
    }

    @Override
    public boolean hasRandomSteps() {
        return true;
    }

    @Override
    public void prepare(FaultTarget release) {
        SlowSync.fill(release, KEYS);
        release.command(release.master(), "CONFIG", "SET", SlowSync.DELAY, "0");
    }

    @Override
    public Set<StagePod> minority(FaultTarget release) {
        return RandomFaults.minority(release, plan(release));
    }

    @Override
    public void inject(FaultTarget release) {
        release.awaitWrites();
        release.recordFault(release.master(), "all disks take " + SAVE.toSeconds() + " s to save the data");
        release.repairLater(release.master(), "all disks are fast again", () -> setDisks(release, 0, 0));
        long save = SAVE.toMillis() * 1000 / KEYS;
        long load = LOAD.toMillis() * 1000 / KEYS;
        setDisks(release, save, load);
        List<RandomStep> steps = plan(release);
        new RandomRun(release, minority(release)).run(steps.subList(0, steps.size() - 1));
        stopAll(release, steps.getLast());
        RandomFaults.close(release, steps, RandomRun.diskSettings(save, load));
    }

    private static List<RandomStep> plan(FaultTarget release) {
        return RandomStep.planWithStop(release.choices(), release.timers().downAfter(), RESTART.toMillis());
    }

    /** For the servers that run and for those that start later; microseconds for each key. */
    private static void setDisks(FaultTarget release, long save, long load) {
        Map<String, String> settings = RandomRun.diskSettings(save, load);
        release.stage().startRedisWith(save == 0 ? Map.of() : settings);
        for (StagePod member : release.stage().members()) {
            settings.forEach((name, value) -> release.redis(member, "CONFIG", "SET", name, value));
        }
    }

    private static void stopAll(FaultTarget release, RandomStep step) {
        release.awaitHealthy();
        release.awaitWrites();
        Stage stage = release.stage();
        int members = stage.members().size();
        StagePod master = release.master();
        String stop = ", and all members stop cleanly " + step.length() + " ms later";
        if (step.action() == RandomStep.Action.STOP_DURING_UPDATE) {
            release.recordFault(master, step.describe(false, "an update begins" + stop));
            release.inBackground(stage::rollOut);
        } else {
            release.recordFault(
                    master, step.describe(true, "its replicas restart, its pod is deleted when they are ready" + stop));
            List<StagePod> replicas = release.replicas();
            replicas.forEach(replica -> release.inBackground(() -> stage.delete(replica)));
            release.awaitReplaced(replicas);
            release.inBackground(() -> stage.delete(master));
        }
        release.sleep(Duration.ofMillis(step.length()));
        stage.scale(0);
        release.recordRepair(master, "step " + step.number() + " is over");
        stage.scale(members);
        release.awaitHealthy();
    }

    @Override
    public Duration hold(Timers timers) {
        return Duration.ZERO;
    }
}
