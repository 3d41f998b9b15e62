package redisha.drill.fault;

import java.time.Duration;
import java.util.List;
import redisha.drill.stage.StagePod;

/**
 * After a power cut the first member to start may be the one with the oldest data. If it became master, the others would
 * copy that.
 */
final class OldCopy extends Fault {
    private static final List<String> VARIANTS =
            List.of("old copy first", "a newer copy stays away", "old copy last", "new pods on the old volumes");

    /** The old copy lacks more writes than may be lost. */
    private static final Duration MISSED = Duration.ofSeconds(10);

    /** Long enough for a member that would become master alone. */
    private static final Duration HEAD_START = Duration.ofSeconds(40);

    OldCopy() {
        super(
                "old-copy",
                "A member is away while writes go on, then all nodes lose power and return: its older data does not win.",
                Limits::powerCut,
                timers -> Limits.failover(timers).plus(Limits.NEW_POD.multipliedBy(2)));
    }

    @Override
    public String variant(int run) {
        return VARIANTS.get((run - 1) % VARIANTS.size());
    }

    /** So that its Sentinel, too, remembers it as the master. */
    @Override
    public void prepare(FaultTarget release) {
        release.promote(release.stage().members().get(0));
    }

    @Override
    public void inject(FaultTarget release) {
        List<StagePod> members = release.stage().members();
        List<StagePod> newer = members.subList(1, members.size());
        StagePod old = members.get(0);
        release.recordFault(old, "its node is lost");
        release.stage().lose(old);
        release.awaitWrites();
        release.sleep(MISSED);
        switch (VARIANTS.indexOf(variant(release.run()))) {
            case 0 -> {
                PowerCut.cutPower(release, newer.get(0), newer);
                bootApart(release, List.of(old), newer);
            }
            case 1 -> {
                PowerCut.cutPower(release, newer.get(0), newer);
                StagePod absent = newer.getLast();
                release.repairLater(
                        absent, "its node is back", () -> release.stage().recover(absent));
                bootApart(release, List.of(old), newer.subList(0, newer.size() - 1));
            }
            case 2 -> {
                PowerCut.cutPower(release, newer.get(0), newer);
                bootApart(release, newer, List.of(old));
            }
            default -> {
                release.recordFault(old, "the StatefulSet is scaled to 0");
                release.stage().scale(0);
                release.recordRepair(old, "the StatefulSet is scaled back");
                release.stage().scale(members.size());
            }
        }
    }

    private static void bootApart(FaultTarget release, List<StagePod> first, List<StagePod> second) {
        boot(release, first);
        release.sleep(HEAD_START);
        boot(release, second);
    }

    private static void boot(FaultTarget release, List<StagePod> members) {
        for (StagePod member : members) {
            release.recordRepair(member, "its node is back");
            release.stage().recover(member);
        }
    }
}
