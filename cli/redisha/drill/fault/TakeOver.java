package redisha.drill.fault;

import redisha.drill.stage.StagePod;

/** What {@code redisha move --switch} has the first member do. */
final class TakeOver extends Fault {
    /** The guard removes this file when it has taken over. */
    static final String REQUEST = "/data/conf/switch";

    TakeOver() {
        super(
                "move",
                "A new release takes over from the plain Redis that it copies, while clients write to that through HAProxy.",
                Limits::handover,
                timers -> Limits.NEW_POD,
                Need.PROXIES);
    }

    @Override
    public boolean joins() {
        return true;
    }

    @Override
    public void inject(FaultTarget release) {
        begin(release);
    }

    /** @return the member that takes over */
    static StagePod begin(FaultTarget release) {
        StagePod first = release.stage().members().get(0);
        release.recordFault(first, "it is told to take over");
        release.stage().exec(first, GUARD, "touch", REQUEST);
        return first;
    }
}
