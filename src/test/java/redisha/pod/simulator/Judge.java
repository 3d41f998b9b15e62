package redisha.pod.simulator;

import java.util.List;

/** Invariant 2, judged by what users know: which writes were acknowledged when, and which copy has them. A write is one bit. */
final class Judge {
    /** A plain failover may lose the writes of so many seconds, so a start may too. */
    private static final int MAY_LOSE_SECONDS = 2;

    private final int[] acknowledgedAt = new int[Long.SIZE];

    /** The first write is that of the dump which a source under 'restore' gives. */
    private int count = 1;

    /** The writes that a failover has lost, or that a restore has replaced. */
    private long givenUp;

    /** The writes without which the release has run since a start. Their copy is to be kept, but it need not win the next start. */
    private long leftBehind;

    private Member master;
    private long ofMaster;

    /** Returns the bit of the new write; none when all are used. */
    long acknowledge(Member by, int now) {
        if (count == Long.SIZE) {
            return 0;
        }
        acknowledgedAt[count] = now;
        long write = 1L << count++;
        if (by == master) {
            ofMaster |= write;
        } else {
            givenUp |= write;
        }
        return write;
    }

    /** A running member takes the place of the master. */
    void failOver(Member successor) {
        givenUp |= ofMaster & ~successor.redis.data.writes();
        lead(successor, successor.redis.data);
    }

    void restore(Member member, Data dump) {
        givenUp |= ofMaster & ~dump.writes();
        lead(member, dump);
    }

    /** A member starts as master from its disk. Returns whether one of the copies that were offered should have won instead. */
    boolean start(Member member, Data data, int currentUntil, List<Data> offered) {
        for (int write = 1; write < count; write++) {
            int later = acknowledgedAt[write] - currentUntil;
            if (later >= 0 && later <= MAY_LOSE_SECONDS) {
                givenUp |= 1L << write & ~data.writes();
            }
        }
        boolean isBeaten = offered.stream()
                .anyMatch(other -> other.includes(data) && misses(other, new Data(data.writes() | leftBehind, 0)));
        leftBehind |= -1L >>> Long.SIZE - count & ~data.writes();
        lead(member, data);
        return isBeaten;
    }

    private void lead(Member member, Data data) {
        master = member;
        ofMaster = data.writes();
    }

    /** Whether users would miss a write if the copy were replaced by the other. */
    boolean misses(Data copy, Data other) {
        return (copy.writes() & ~other.writes() & ~givenUp) != 0;
    }
}
