package redisha.drill.fault;

import static redisha.drill.timeline.Promise.Kind.LOST_WRITES;
import static redisha.drill.timeline.Promise.Kind.LOST_WRITES_OF_MINORITY;
import static redisha.drill.timeline.Promise.Kind.TWO_MASTERS;
import static redisha.drill.timeline.Promise.Kind.WRITE_PAUSE;
import static redisha.drill.timeline.Promise.Kind.WRITE_PAUSE_AFTER_RETURN;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import redisha.drill.timeline.Prediction;
import redisha.drill.timeline.Promise;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.RunSettings.Timers;

/** How long a fault may take and what it may cost, from the timers of the release and the load. */
final class Limits {
    /** Init containers that wait for others, probes, a full copy; then Sentinel has to notice the replica. */
    static final Duration NEW_POD = Duration.ofSeconds(90);

    /** A Sentinel does nothing for 30 s after it was stopped or its clock jumped (sentinel.c, SENTINEL_TILT_PERIOD). */
    static final Duration TILT = Duration.ofSeconds(35);

    /** A watchdog looks every 60 s by default and acts on what it has seen three times. */
    static final Duration WATCHDOG = Duration.ofSeconds(120);

    /** Sentinel sees within one period of INFO that a master calls itself a replica, and then waits two more (sentinel.c). */
    static final Duration WRONG_ROLE = Duration.ofSeconds(30);

    /** Milliseconds until a replica has what the master acknowledged. */
    private static final int REPLICATION = 10;

    /** Milliseconds between the ends of members that are told to stop together; the last one still takes writes. */
    private static final int STOPPING = 100;

    private static final int SECOND = 1000;

    /** Until the release is healthy: two failovers, should the first fail, and the return of the old master. */
    static Duration failover(Timers timers) {
        return Duration.ofMillis(timers.downAfter() + 2 * timers.failoverTimeout())
                .plus(NEW_POD);
    }

    /** Milliseconds without a write when the guard has to begin a second election. */
    static double twoElections(Timers timers) {
        return timers.downAfter() + 10 * SECOND;
    }

    private static double predicted(String scenario, Timers timers, LoadPlan load) {
        return Prediction.of(scenario, timers, load).orElseThrow().most();
    }

    /** Only the clients of one connection notice, and connect again at once. */
    static List<Promise> unnoticed(Timers timers, LoadPlan load) {
        return atMost(SECOND, 0);
    }

    /** The master hands over while it still runs. */
    static List<Promise> handover(Timers timers, LoadPlan load) {
        return atMost(predicted("planned", timers, load), 0);
    }

    /** The master is gone, and its clients know. */
    static List<Promise> crash(Timers timers, LoadPlan load) {
        return atMost(predicted("crash", timers, load), inFlight(load));
    }

    /** The master does not answer, so that clients and Sentinels wait for a time-out first. */
    static List<Promise> hang(Timers timers, LoadPlan load) {
        return atMost(predicted("freeze", timers, load), inFlight(load));
    }

    /** The master hangs, and answers again at most so many milliseconds after down-after-milliseconds. */
    static List<Promise> stall(Timers timers, LoadPlan load, long longer) {
        return atMost(predicted("freeze", timers, load) + longer, 0);
    }

    /** An isolated master takes writes until max-lag has passed; Redis counts in whole seconds and looks once a second. */
    static List<Promise> partition(Timers timers, LoadPlan load) {
        Stream<Promise> minority = timers.maxLag() == 0
                ? Stream.of()
                : Stream.of(LOST_WRITES_OF_MINORITY.atMost((timers.maxLag() + 2 * SECOND) * load.rate() / SECOND));
        return Stream.concat(hang(timers, load).stream(), minority).toList();
    }

    /** Redis syncs its file to the disk once a second, and the writes of the second before may not be there yet. */
    static List<Promise> powerCut(Timers timers, LoadPlan load) {
        return List.of(
                LOST_WRITES.atMost(within(2 * SECOND, load)),
                WRITE_PAUSE_AFTER_RETURN.atMost(60 * SECOND),
                TWO_MASTERS.never());
    }

    /** @param pause milliseconds; the time-out of a client, 1 s by default, is part of it */
    static List<Promise> atMost(double pause, long lost) {
        return List.of(WRITE_PAUSE.atMost(pause), LOST_WRITES.atMost(lost), TWO_MASTERS.never());
    }

    /** Writes that were acknowledged and may not have reached a replica when their master is gone. */
    static long inFlight(LoadPlan load) {
        return within(REPLICATION, load);
    }

    /** Writes that a master may have acknowledged after its replicas had stopped. */
    static long whileStopping(LoadPlan load) {
        return within(STOPPING, load);
    }

    private static long within(long millis, LoadPlan load) {
        return (load.rate() * millis + SECOND - 1) / SECOND;
    }
}
