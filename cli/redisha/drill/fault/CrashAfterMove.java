package redisha.drill.fault;

import java.time.Duration;
import redisha.drill.stage.StagePod;

/** The Sentinels of a release that has just taken over have no quorum yet, since they still take its master for a replica. */
final class CrashAfterMove extends Fault {
    /** Milliseconds between two questions of a Sentinel for the role of a member. */
    private static final int INFO_PERIOD = 10_000;

    CrashAfterMove() {
        super(
                "move-crash",
                "A new release takes over from a plain Redis, and the node of its master is lost within the next 10 s.",
                (timers, load) -> Limits.atMost(Limits.twoElections(timers), Limits.inFlight(load)),
                Limits::failover,
                Need.PROXIES);
    }

    @Override
    public boolean joins() {
        return true;
    }

    @Override
    public void inject(FaultTarget release) {
        StagePod first = TakeOver.begin(release);
        release.stage().exec(first, GUARD, "sh", "-c", "while [ -e " + TakeOver.REQUEST + " ]; do sleep 0.1; done");
        release.sleep(Duration.ofMillis(release.random(INFO_PERIOD)));
        release.loseNode(first);
    }
}
