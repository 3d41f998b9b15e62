package redisha.drill.fault;

import java.time.Duration;
import redisha.drill.stage.StagePod;

/** A master that was only busy wakes up during the election, and must not take writes that its successor lacks. */
final class Stall extends Fault {
    /** Milliseconds beyond down-after-milliseconds. The Sentinels elect and promote between these two. */
    private static final int SHORTEST = 1000;

    private static final int LONGEST = 2000;

    private static final String SCRIPT =
            """
            local function now() local time = redis.call('TIME') return time[1] * 1000 + time[2] / 1000 end
            if ARGV[2] == 'true' then redis.pcall('INCR', 'redisha-drill:stalls') end
            local stop = now() + ARGV[1]
            while now() < stop do end
            return 0
            """;

    Stall() {
        super(
                "stall",
                "One script keeps the master busy until the election has begun; in even runs Sentinel cannot kill the script.",
                (timers, load) -> Limits.stall(timers, load, LONGEST),
                Limits::failover);
    }

    @Override
    public String variant(int run) {
        return writes(run) ? "a script that writes" : "a script that reads";
    }

    /** Tries the script, since an error during the stall itself may only mean that Sentinel has killed it. */
    @Override
    public void prepare(FaultTarget release) {
        release.command(release.master(), command(Duration.ZERO, false));
    }

    @Override
    public void inject(FaultTarget release) {
        StagePod master = release.master();
        long millis = release.timers().downAfter() + SHORTEST + release.random(LONGEST - SHORTEST);
        release.recordFault(master, "a script keeps its Redis busy for " + millis + " ms");
        release.redis(master, command(Duration.ofMillis(millis), writes(release.run())));
    }

    /** @param writes Sentinel kills the script of a server that it finds down, unless the script has written */
    static String[] command(Duration length, boolean writes) {
        return new String[] {"EVAL", SCRIPT, "0", Long.toString(length.toMillis()), Boolean.toString(writes)};
    }

    private static boolean writes(int run) {
        return run % 2 == 0;
    }
}
