package redisha.pod.simulator;

import java.util.Comparator;

/**
 * What a disk or a Redis really holds. No guard sees this.
 *
 * @param writes one bit for each write
 * @param branch on which the last of them was taken or copied
 */
record Data(long writes, Branch branch) {

    /** Begins whenever Redis loads a disk. Compared by identity. */
    static final class Branch {
        private final Branch parent;
        private final Rank base;

        Branch(Branch parent, Rank base) {
            this.parent = parent;
            this.base = base;
        }
    }

    record Rank(int epoch, boolean wasMaster, int saved) {
        static final Rank NONE = new Rank(0, false, 0);
        static final Comparator<Rank> ORDER = Comparator.comparingInt(Rank::epoch)
                .thenComparing(Rank::wasMaster)
                .thenComparingInt(Rank::saved);

        @Override
        public String toString() {
            return epoch + ":" + (wasMaster ? 1 : 0) + ":" + saved;
        }
    }

    boolean hasKeys() {
        return writes != 0;
    }

    boolean includes(Data other) {
        return (other.writes & ~writes) == 0;
    }

    /**
     * Invariant 2. Writes may go with a failover on one branch, as docs/failover.md says, and with a copy that would have lost
     * against the one from which a later branch began.
     */
    boolean mayReplace(Data other, Rank rank) {
        if (includes(other) || branch == other.branch) {
            return true;
        }
        for (Branch child = branch; child != null; child = child.parent) {
            if (child.parent == other.branch) {
                return Rank.ORDER.compare(rank, child.base) <= 0;
            }
        }
        return false;
    }
}
