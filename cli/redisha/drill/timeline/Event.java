package redisha.drill.timeline;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Something that happened during a run, except what clients did.
 *
 * @param at in milliseconds since the origin of the timeline
 * @param where a pod ({@code redis-ha-server-0}), a container of one ({@code redis-ha-server-0/sentinel}), or {@code drill}
 * @param text what happened, for {@link Kind#MASTERS} the pods whose Redis says that it is a master, with blanks between
 */
public record Event(double at, String where, Kind kind, String text) {

    public enum Kind {
        /** Something is broken; a fault of several steps has an event for each. */
        FAULT,
        /** Something was repaired. */
        MENDED,
        /** A line of Sentinel's log, beginning with its event: {@code +sdown master mymaster 10.43.0.1 6379}. */
        SENTINEL,
        /** A line of HAProxy's log about a server or a backend. */
        PROXY,
        /** A pod or a container started, became ready or unready, ended. */
        POD,
        /** Which members say that they are masters, whenever that changes. */
        MASTERS,
        /** The release is healthy: every Sentinel lists all replicas and peers, every replica follows, every proxy is ready. */
        HEALTHY,
        /** What a container has at the end of a run: {@code 12 processes, 7 zombies}. */
        PROCESSES,
        /** This machine was too busy to keep time; the text has the milliseconds up to this moment. */
        BUSY,
        /** A member is dead, stopped or cut off, and passes no write to its replicas; the text numbers these events. */
        ABSENT,
        /** The absence of this number is about to end. A member that died has no such event. */
        BACK,
        /** A replica has every write that this member acknowledged up to the moment in the text. */
        REPLICATED,
        /** A person has ordered that this member is no longer the master, with SENTINEL FAILOVER or REPLICAOF. */
        DEPOSED,
        /** A replica that Sentinel offers begins to say that an old key does not exist. */
        KEY_MISSING,
        /** How many reads of that key were answered, rightly or wrongly. */
        OLD_KEY_READS,
        /** A member reports a copy that it has set aside, although the master has all its writes. */
        FALSE_ALARM,
        /** A key is back whose deletion every member had. */
        UNDELETED,
        /** At the end, all members have the same keys and values. */
        SAME_CONTENTS,
        /** They do not, or one of them does not answer. */
        OTHER_CONTENTS,
        /** Everything else worth knowing. */
        NOTE;

        /** Whether it only serves to judge the run, so that reports leave it out. */
        public boolean isEvidence() {
            return this == ABSENT || this == BACK || this == REPLICATED || this == DEPOSED || this == OLD_KEY_READS;
        }
    }

    /**
     * How many processes a container has.
     *
     * @param container {@code redis-ha-server-0/redis}
     * @param zombies processes that have ended and that process 1 of the container has not reaped
     */
    public record ProcessCount(String container, int processes, int zombies) {
        private static final Pattern TEXT = Pattern.compile("(\\d+) process(?:es)?, (\\d+) zombies?");

        /** @param states a letter for each process, as in proc(5) */
        public static ProcessCount of(String container, List<String> states) {
            return new ProcessCount(container, states.size(), (int)
                    states.stream().filter("Z"::equals).count());
        }

        /** What an event of {@link Kind#PROCESSES} says; empty when it says something else. */
        static Optional<ProcessCount> of(Event event) {
            Matcher text = TEXT.matcher(event.text());
            return text.matches()
                    ? Optional.of(new ProcessCount(
                            event.where(), Integer.parseInt(text.group(1)), Integer.parseInt(text.group(2))))
                    : Optional.empty();
        }

        /** {@code 12 processes, 7 zombies} */
        public String text() {
            return processes
                    + (processes == 1 ? " process, " : " processes, ")
                    + zombies
                    + (zombies == 1 ? " zombie" : " zombies");
        }
    }
}
