package redisha.pod.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Invariant 2, judged by what users know: which changes were acknowledged when, which copy has them, and what is reported. */
final class Judge {
    static final String OLDER_WINS = "invariant 2: a member starts as master although another has its writes and more";
    static final String UNDELETED = "invariant 2: deleted data is back although a copy with the deletion was there";
    static final String ERASED = "invariant 2: a copy is erased unseen";
    static final String ORDINARY_REPORT = "invariant 2: a false report follows ordinary events";

    static final String TRUE_REPORT = "a report of a copy with a write that the master lacks";
    static final String FALSE_REPORT = "a report although the master has all writes of the copy";

    /** A plain failover may lose the writes of so many seconds, so a start may too. */
    private static final int MAY_LOSE_SECONDS = 3;

    final List<String> reports = new ArrayList<>();

    private final boolean ordinary;
    private final Consumer<String> violation;
    private final Map<Data, Copy.Start> acknowledged = new LinkedHashMap<>();
    private final Set<Data> mayVanish = new HashSet<>();

    /** The release has run without them since a start. Their copy is to be kept, but it need not win the next start. */
    private final Set<Data> leftBehind = new HashSet<>();

    /** @param ordinary whether the run has only events that must raise no false report */
    Judge(boolean ordinary, Consumer<String> violation) {
        this.ordinary = ordinary;
        this.violation = violation;
    }

    /** @param replaced whether a failover has already promoted another member in the place of this master */
    void acknowledge(Copy master, boolean replaced) {
        acknowledged.put(master.data(), master.start());
        if (replaced) {
            mayVanish.add(master.data());
        }
    }

    /** A replica is promoted. It loses what its masters have not sent it, but nothing of another start. */
    void failOver(Copy successor) {
        for (Data change : lackedBy(successor)) {
            (acknowledged.get(change) == successor.start() ? mayVanish : leftBehind).add(change);
        }
    }

    /**
     * A member becomes the master with what it has loaded from its disk, while these copies are offered.
     *
     * @param afterCleanStop all members have saved at their end and are back, so not even the last seconds may be lost
     */
    void start(Copy winner, List<Copy> offered, boolean afterCleanStop) {
        List<Data> lacked = lackedBy(winner);
        // It makes no difference which of two equal copies wins.
        int currentUntil = offered.stream()
                .filter(other -> other.data() == winner.data() && other.start() == winner.start())
                .mapToInt(Copy::currentUntil)
                .reduce(winner.currentUntil(), Math::max);
        for (Data change : lacked) {
            int at = change.acknowledgedAt;
            if (!afterCleanStop && at >= winner.currentUntil() && at <= currentUntil + MAY_LOSE_SECONDS) {
                mayVanish.add(change);
            }
        }
        for (Copy other : offered) {
            List<Data> missed = missed(other, winner);
            missed.removeAll(leftBehind);
            boolean sameEnd = !other.data().hasKeys() && !winner.data().hasKeys();
            if (!missed.isEmpty() && !sameEnd && other.data().includes(winner.data())) {
                boolean undeletes = !other.data().hasKeys() || missed.stream().allMatch(Data::deletes);
                violation.accept(undeletes ? UNDELETED : OLDER_WINS);
            }
        }
        leftBehind.addAll(lacked);
    }

    /** A copy without keys has nothing that could be kept. Keys that were deleted in its last seconds may come back. */
    void overwrite(Copy copy, Copy master) {
        List<Data> lost = missed(copy, master);
        lost.removeIf(
                change -> change.deletesOneKey() && change.acknowledgedAt >= copy.currentUntil() - MAY_LOSE_SECONDS);
        if (copy.data().hasKeys() && !lost.isEmpty()) {
            violation.accept(ERASED);
        }
    }

    void report(Copy copy, Copy master) {
        if (!master.data().includes(copy.data())) {
            reports.add(TRUE_REPORT);
        } else if (ordinary) {
            violation.accept(ORDINARY_REPORT);
        } else {
            reports.add(FALSE_REPORT);
        }
    }

    private List<Data> missed(Copy copy, Copy other) {
        List<Data> changes = copy.data().beyond(other.data());
        changes.removeAll(mayVanish);
        return changes;
    }

    private List<Data> lackedBy(Copy copy) {
        List<Data> lacked = new ArrayList<>(acknowledged.keySet());
        lacked.removeAll(new HashSet<>(copy.data().beyond(Data.NONE)));
        return lacked;
    }
}
