package redisha.drill.fault;

import java.time.Duration;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.RunSettings.Timers;

/** A replica that copies a large data set is slow, but neither dead nor broken. */
final class SlowSync extends Fault {
    private static final int KEYS = 20_000;

    /** Redis waits so long after each key that it saves: with all keys, some 30 s. */
    private static final int MICROSECONDS_PER_KEY = 1500;

    /** A setting that Redis has for its own tests. */
    static final String DELAY = "rdb-key-save-delay";

    SlowSync() {
        super(
                "slow-sync",
                "A replica loses its disk and takes half a minute to copy the data: writes go on, and nothing is restarted.",
                Limits::unnoticed,
                timers -> Limits.NEW_POD.plusSeconds(60));
    }

    /** Until the copy has begun; it keeps its pace from then on. */
    @Override
    public Duration hold(Timers timers) {
        return Duration.ofSeconds(20);
    }

    @Override
    public void prepare(FaultTarget release) {
        fill(release, KEYS);
    }

    static void fill(FaultTarget release, int keys) {
        release.command(
                release.master(),
                "EVAL",
                "for i = 1, tonumber(ARGV[1]) do redis.call('SET', 'redisha-drill:' .. i, i) end",
                "0",
                Integer.toString(keys));
    }

    @Override
    public void inject(FaultTarget release) {
        StagePod master = release.master();
        StagePod replica = release.replicas().get(0);
        release.command(master, "CONFIG", "SET", DELAY, Integer.toString(MICROSECONDS_PER_KEY));
        release.repairLater(
                master, "its data set copies at full speed", () -> release.redis(master, "CONFIG", "SET", DELAY, "0"));
        release.stage().wipe(replica);
        release.recordFault(replica, "its disk is lost and its pod is deleted; it has to copy " + KEYS + " keys");
        release.stage().delete(replica);
    }
}
