package redisha.drill.fault;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import redisha.drill.stage.StagePod;

/** With a quorum of 1 and no network between them, the Sentinels that are left begin an election each and vote for themselves. */
final class SplitVote extends Fault {
    /** Milliseconds around down-after-milliseconds in which a Sentinel finds the master down. */
    private static final int SPREAD = 1200;

    SplitVote() {
        super(
                "split-vote",
                "The master's node is lost, and the other Sentinels cannot reach each other while they vote.",
                (timers, load) -> Limits.atMost(Limits.twoElections(timers), Limits.inFlight(load)),
                Limits::failover);
    }

    @Override
    public void inject(FaultTarget release) {
        List<StagePod> voters = release.replicas();
        voters.forEach(voter -> release.setQuorum(voter, 1));
        release.loseNode(release.master());
        release.sleep(Duration.ofMillis(Math.max(0, release.timers().downAfter() - SPREAD)));
        release.stage().cut(new LinkedHashSet<>(voters.subList(0, voters.size() / 2)));
        release.sleep(Duration.ofMillis(2 * SPREAD));
        release.stage().cut(Set.of());
    }
}
