package redisha.move;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import redisha.finding.UserError;
import redisha.redis.Await;
import redisha.redis.RedisFailure;
import redisha.redis.RedisInfo;

/** The waits of a move, each with a limit. */
final class Waiting {
    /** Every node learns within a second or two where a Service routes to. */
    static final Duration NODES_LEARN = Duration.ofSeconds(3);

    private static final Duration STALL = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int MOST_RESTARTS = 5;

    private final Await await;
    private final Dialog dialog;
    private final String more;
    private final ReentrantLock pause = new ReentrantLock();

    /**
     * What is going on.
     *
     * @param amount how much of it is done
     * @param unit of the amount; empty when nothing can be counted
     */
    record Activity(String what, long amount, String unit) {
        Activity(String what) {
            this(what, 0, "");
        }

        /** Of a replica without a link. The size of a diskless copy is not known before its end. */
        static Activity ofReplica(String name, RedisInfo replica, Supplier<RedisInfo> master) {
            if (replica.number("loading") + replica.number("async_loading") > 0) {
                return new Activity(name + " loads the data", replica.number("loading_loaded_bytes"), "bytes");
            } else if (replica.number("master_sync_read_bytes") > 0) {
                return new Activity(name + " copies the data", replica.number("master_sync_read_bytes"), "bytes");
            }
            long saved = master.get().number("current_save_keys_processed");
            return saved > 0
                    ? new Activity(name + " waits while its master saves", saved, "keys")
                    : new Activity(name + " has no link to its master");
        }

        @Override
        public String toString() {
            return unit.isEmpty() ? what : what + ", " + amount + " " + unit;
        }
    }

    /** @param more a sentence that says where to look when a wait fails */
    Waiting(Await await, Dialog dialog, String more) {
        this.await = await;
        this.dialog = dialog;
        this.more = more;
    }

    void sleep(Duration time) {
        await.sleep(time);
    }

    /** @param missing empty when all is as expected; a server that does not answer is asked again */
    void until(String expected, Duration limit, Supplier<String> missing) {
        try {
            await.until(expected, limit, () -> {
                try {
                    return missing.get();
                } catch (RedisFailure failure) {
                    return failure.getMessage();
                }
            });
        } catch (Await.TimedOut late) {
            throw failed(late.getMessage());
        }
    }

    /**
     * Waits for as long as there is progress: a new activity, or a larger amount of a known one.
     *
     * @param pending empty at the end
     * @param cause added to the message when there is no progress
     */
    void whileProgressing(Supplier<Optional<Activity>> pending, Supplier<String> cause) {
        Map<String, Long> amounts = new HashMap<>();
        long progressed = await.nanos();
        int restarts = 0;
        for (Optional<Activity> now = pending.get(); now.isPresent(); now = pending.get()) {
            Activity activity = now.get();
            dialog.progress(activity.toString());
            Long before = amounts.put(activity.what, activity.amount);
            if (before == null || activity.amount > before) {
                progressed = await.nanos();
            } else if (activity.amount < before && ++restarts > MOST_RESTARTS) {
                throw failed("the copy starts over again and again: " + activity + cause.get());
            } else if (await.nanos() - progressed > STALL.toNanos()) {
                throw failed("no progress for " + STALL.toMinutes() + " minutes: " + activity + cause.get());
            }
            await.sleep(POLL);
        }
    }

    private UserError failed(String problem) {
        return new UserError(problem, more + " Run the same command again when this is fixed.");
    }

    /** Runs what leaves clients without a writable server for a moment. */
    void pausingWrites(Runnable changes) {
        pause.lock();
        try {
            dialog.progress("writes pause");
            changes.run();
        } finally {
            pause.unlock();
        }
    }

    /** Waits for the end of such a pause, and allows no other. */
    void awaitPause() {
        pause.lock();
    }
}
