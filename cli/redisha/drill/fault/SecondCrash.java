package redisha.drill.fault;

import java.time.Duration;
import redisha.drill.stage.StagePod;

/** Sentinel waits twice failover-timeout between two elections for one master. That must not hold up the next master's. */
final class SecondCrash extends Fault {
    SecondCrash() {
        super(
                "second-crash",
                "The master's node is lost and comes back; 20 s after the loss, the node of the new master is lost.",
                (timers, load) -> Limits.atMost(Limits.twoElections(timers), 2 * Limits.inFlight(load)),
                timers -> Limits.failover(timers).multipliedBy(2));
    }

    @Override
    public void inject(FaultTarget release) {
        StagePod first = release.master();
        Duration away = Duration.ofMillis(release.timers().downAfter()).plusSeconds(3);
        release.recordFault(first, "its node is lost");
        release.stage().lose(first);
        release.recordAbsence(first);
        release.sleep(away);
        release.awaitWrites();
        release.recordRepair(first, "its node is back");
        release.stage().recover(first);
        release.sleep(Duration.ofMillis(Math.max(0, 20_000 - away.toMillis())));
        release.loseNode(release.master());
    }
}
