package redisha.pod;

import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What can go wrong in a {@link PairStory}. Unlike a {@link PairEvent}, a trouble only begins, and expects nothing of the pair. So it
 * can begin while another one lasts.
 */
enum PairTrouble {
    SLOW_FULL_SYNC(Writes.NEEDED, PairTrouble::slowFullSync),
    STANDBY_FALLS_BEHIND(Writes.NEEDED, PairTrouble::standbyFallsBehind),
    STANDBY_REJECTS_COMMAND(Writes.NEEDED, PairTrouble::standbyRejectsCommand),
    STANDBY_LOSES_POD(Writes.GO_ON, PairTrouble::standbyLosesPod),
    STANDBY_RESTARTS(Writes.GO_ON, pair -> restart(pair, pair.standby)),
    LINK_IS_CUT(Writes.GO_ON, PairTrouble::linkIsCut),
    SWITCHOVER(Writes.GO_ON, PairTrouble::switchover),
    MASTER_IS_REPLACED(Writes.GO_ON, PairTrouble::masterIsReplaced),
    MASTER_CRASHES(Writes.GO_ON, PairTrouble::masterCrashes),
    REPLICAS_RETURN_EMPTY(Writes.GO_ON, PairTrouble::replicasReturnEmpty),
    SOURCE_RESTARTS(Writes.GO_ON, pair -> restart(pair, pair.source)),
    REPLICAS_LOSE_REDIS(Writes.STOP, PairTrouble::replicasLoseRedis),
    SOURCE_LOSES_TWO_PODS(Writes.STOP, PairTrouble::sourceLosesTwoPods);

    /** Far more than the buffers of a link hold. */
    private static final int MEGABYTES = 30;

    /** At this rate, those megabytes take five minutes. */
    private static final int BYTES_PER_SECOND = 100_000;

    /** A trouble needs a source that takes writes, lets it go on sooner or later, or stops its writes for as long as it lasts. */
    private enum Writes {
        NEEDED,
        GO_ON,
        STOP
    }

    private interface Start {
        boolean begin(Pair pair) throws IOException;
    }

    private final Writes writes;
    private final Start start;

    PairTrouble(Writes writes, Start start) {
        this.writes = writes;
        this.start = start;
    }

    boolean canFollow(PairTrouble first) {
        return this != first && !(first.writes == Writes.STOP && writes == Writes.NEEDED);
    }

    /** False if the state of the pair does not allow this trouble. */
    boolean begin(Pair pair) throws IOException {
        pair.tell("%s", this);
        boolean hasBegun = (writes != Writes.NEEDED || soon(pair, pair.source::takesWrites)) && start.begin(pair);
        pair.tell("  that %s", hasBegun ? "has begun" : "could not begin");
        return hasBegun;
    }

    private static boolean soon(Pair pair, BooleanSupplier condition) {
        return pair.within(Pair.LIMIT_SECONDS, condition);
    }

    private static boolean slowFullSync(Pair pair) {
        return soon(pair, PairEvent.provokeFullSync(pair, MEGABYTES, () -> pair.standby.link.limit(BYTES_PER_SECOND)));
    }

    private static boolean standbyFallsBehind(Pair pair) {
        pair.standby.link.limit(BYTES_PER_SECOND);
        String load = "for i = 1, ARGV[1] do redis.call('set', 'filler', string.rep('x', 1000000)) end return 'done'";
        return pair.source.askMaster("EVAL", load, "0", "" + MEGABYTES).equals("done");
    }

    /** Only the values of the source allow FLUSHDB. */
    private static boolean standbyRejectsCommand(Pair pair) {
        pair.source.askMaster("EVAL", "redis.call('select', 5) redis.call('flushdb')", "0");
        return soon(pair, () -> pair.standby.alarms("DIVERGED") > 0);
    }

    /**
     * Member 1 is the first to copy the source. In tests it also has the address of standby.host, so it would compare itself with
     * itself after a rejected command, and get no mark.
     */
    private static boolean standbyLosesPod(Pair pair) {
        pair.standby.crash(List.of(1));
        return true;
    }

    private static boolean restart(Pair pair, Site site) {
        crashBetweenWrites(pair, site, site.running());
        site.start();
        return true;
    }

    private static boolean linkIsCut(Pair pair) {
        pair.both().forEach(site -> site.link.cut());
        return true;
    }

    private static boolean switchover(Pair pair) throws IOException {
        pair.raiseTakeOver(pair.standby);
        return true;
    }

    private static boolean masterIsReplaced(Pair pair) {
        int master = pair.source.master();
        if (master >= 0) {
            pair.source.stop(master);
            pair.source.start();
        }
        return master >= 0;
    }

    private static boolean masterCrashes(Pair pair) {
        int master = pair.source.master();
        if (master >= 0) {
            crashBetweenWrites(pair, pair.source, List.of(master));
        }
        return master >= 0;
    }

    /** Whether the write of that very moment survives is a matter of luck in every version, and would spoil a comparison. */
    private static void crashBetweenWrites(Pair pair, Site site, List<Integer> pods) {
        pair.source.client.pause();
        pair.pass(1);
        site.crash(pods);
        pair.source.client.resume();
    }

    /** Without a master, that would erase every copy in the source. */
    private static boolean replicasReturnEmpty(Pair pair) {
        if (!soon(pair, pair.source::hasMaster)) {
            return false;
        }
        List<Integer> replicas = pair.source.replicas();
        pair.source.crash(replicas);
        replicas.forEach(pair.source.members::emptyDisk);
        pair.source.start();
        return true;
    }

    private static boolean replicasLoseRedis(Pair pair) {
        pair.source.replicas().forEach(pair.source::keepRedisDown);
        return true;
    }

    private static boolean sourceLosesTwoPods(Pair pair) {
        pair.source.crash(pair.source.replicas().stream().limit(2).toList());
        return true;
    }
}
