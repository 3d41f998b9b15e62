package redisha.drill.fault;

import java.time.Duration;
import java.util.List;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;

/**
 * The last step of some runs of the scenario {@code random}: one member alone has the newest data, and the others start without
 * it. None of its writes is excused, so each must end in the release or in a copy that is set aside.
 */
record OneCopy(FaultTarget release, RandomStep step) {
    /** Redis delays a write to its append-only file by up to two seconds. */
    private static final Duration FLUSH = Duration.ofMillis(2500);

    private static final Duration ALONE = Duration.ofSeconds(2);
    private static final String PAUSE_MILLIS = "60000";

    void run() {
        release.awaitHealthy();
        release.awaitWrites();
        Stage stage = release.stage();
        StagePod master = release.master();
        StagePod holder = step.onMaster() ? master : step.oneOf(release.replicas());
        List<StagePod> others =
                stage.members().stream().filter(pod -> pod != holder).toList();
        boolean late = step.action() == RandomStep.Action.RETURN_LATE;
        release.recordFault(
                holder,
                "step " + step.number() + (step.onMaster() ? ", on the master: " : ": ")
                        + (late ? "it outlives the other members" : "all other members lose their disks")
                        + ", and it returns " + step.length() + " ms after them");
        if (late) {
            stage.lose(others.toArray(StagePod[]::new));
            release.sleep(ALONE);
        }
        release.redis(master, "CLIENT", "PAUSE", PAUSE_MILLIS, "WRITE");
        release.sleep(FLUSH);
        stage.lose(late ? new StagePod[] {holder} : stage.members().toArray(StagePod[]::new));
        for (StagePod pod : others) {
            if (!late) {
                stage.wipe(pod);
            }
            stage.recover(pod);
        }
        release.sleep(Duration.ofMillis(step.length()));
        stage.recover(holder);
        release.recordRepair(holder, "step " + step.number() + " is over");
    }
}
