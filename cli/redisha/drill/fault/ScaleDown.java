package redisha.drill.fault;

import java.time.Duration;
import java.util.List;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.RunSettings.Timers;

/** Sentinels remember a member that is gone. */
final class ScaleDown extends Fault {

    ScaleDown() {
        super(
                "scale-down",
                "The member with the highest ordinal, the master, is scaled away and comes back: the release ignores the missing member.",
                Limits::handover,
                timers -> Limits.NEW_POD.multipliedBy(2));
    }

    @Override
    public Duration hold(Timers timers) {
        return Duration.ofMillis(timers.downAfter()).plusSeconds(3);
    }

    @Override
    public void prepare(FaultTarget release) {
        List<StagePod> members = release.stage().members();
        release.promote(members.getLast());
    }

    @Override
    public void inject(FaultTarget release) {
        int members = release.stage().members().size();
        StagePod highest = release.stage().members().get(members - 1);
        release.recordFault(highest, "it is scaled away");
        release.repairLater(highest, "it is scaled back", () -> release.stage().scale(members));
        release.stage().scale(members - 1);
    }
}
