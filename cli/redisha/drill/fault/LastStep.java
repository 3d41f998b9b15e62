package redisha.drill.fault;

import java.time.Duration;
import java.util.List;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;

/**
 * The last step of most runs of the scenario {@code random}: all members lose power, and one differs from the others when they start.
 * Writes pause before that, so no loss is excused.
 */
record LastStep(FaultTarget release, RandomStep step) {
    /** Redis delays a write to its append-only file by up to two seconds. */
    private static final Duration FLUSH = Duration.ofMillis(2500);

    /** A start may lose the writes of three seconds, as a failover may. */
    private static final Duration AHEAD = Duration.ofSeconds(5);

    private static final String PAUSE_MILLIS = "60000";

    /** One of those that the scenario writes before its first step. */
    private static final String KEY = "redisha-drill:1";

    void run() {
        release.awaitHealthy();
        release.awaitWrites();
        Stage stage = release.stage();
        StagePod master = release.master();
        StagePod one = step.onMaster() ? master : step.oneOf(release.replicas());
        List<StagePod> all = stage.members();
        List<StagePod> others = all.stream().filter(pod -> pod != one).toList();
        String late = ", and it returns " + step.length() + " ms after them";
        switch (step.action()) {
            case RETURN_LATE -> {
                record(one, "it outlives the other members" + late);
                // Otherwise it would refuse writes at once, and have no more than a failover may lose.
                release.redis(master, "CONFIG", "SET", "min-replicas-to-write", "0");
                stage.lose(others.toArray(StagePod[]::new));
                release.sleep(AHEAD);
                cutPower(master, List.of(one));
                bootApart(others, one);
            }
            case LOSE_TWO_DISKS -> {
                record(one, "all other members lose their disks" + late);
                cutPower(master, all);
                others.forEach(stage::wipe);
                bootApart(others, one);
            }
            case RETURN_LATE_AND_EQUAL -> {
                record(one, "it loses power with the others while nobody writes" + late);
                release.delete(master, KEY);
                cutPower(master, all);
                bootApart(others, one);
            }
            default -> returnWithOldFiles(master, one);
        }
        release.recordRepair(one, "step " + step.number() + " is over");
    }

    /** It boots last, so a newer copy is there when the master is chosen. */
    private void returnWithOldFiles(StagePod master, StagePod one) {
        Stage stage = release.stage();
        Runnable putBack = () -> {};
        if (step.action() == RandomStep.Action.STOP_APPENDING) {
            record(one, "it stops appending, and later all members lose power");
            release.redis(one, "CONFIG", "SET", "appendonly", "no");
        } else {
            record(one, "all members lose power, and it returns with a snapshot of its volume");
            stage.freeze(one);
            putBack = stage.snapshot(one);
            stage.thaw(one);
        }
        release.sleep(AHEAD);
        release.delete(master, KEY);
        List<StagePod> all = stage.members();
        cutPower(master, all);
        putBack.run();
        all.stream().filter(pod -> pod != one).forEach(stage::recover);
        stage.recover(one);
    }

    private void record(StagePod pod, String what) {
        release.recordFault(pod, step.describe(step.onMaster(), what));
    }

    private void cutPower(StagePod master, List<StagePod> members) {
        release.redis(master, "CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE");
        release.sleep(FLUSH);
        release.stage().lose(members.toArray(StagePod[]::new));
    }

    private void bootApart(List<StagePod> first, StagePod last) {
        first.forEach(release.stage()::recover);
        release.sleep(Duration.ofMillis(step.length()));
        release.stage().recover(last);
    }
}
