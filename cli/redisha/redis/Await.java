package redisha.redis;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Waits with a limit, and with a message that says what was expected and what was seen.
 *
 * <p>Every method throws a {@link CancellationException} when the thread is interrupted, and leaves it interrupted.
 */
public final class Await {
    private static final long STEP = Duration.ofMillis(20).toNanos();
    private static final long NANOS_OF_A_MILLISECOND = 1_000_000;

    private final LongSupplier nanos;
    private final LongConsumer sleep;

    /** @param nanos a clock that only goes forward */
    public Await(LongSupplier nanos) {
        this(nanos, Await::sleepNanos);
    }

    /** For tests with a clock of their own. */
    public Await(LongSupplier nanos, LongConsumer sleep) {
        this.nanos = nanos;
        this.sleep = sleep;
    }

    /** What the clock says. */
    public long nanos() {
        return nanos.getAsLong();
    }

    /**
     * Checks again and again until nothing is missing; at least once, and once more at the limit.
     *
     * @param expected {@code every Sentinel lists both replicas}
     * @param missing what is seen instead, {@code the Sentinel of redis-ha-server-1 lists 1}; empty when all is as expected
     * @throws TimedOut when something is still missing at the limit
     */
    public void until(String expected, Duration limit, Supplier<String> missing) {
        long start = nanos();
        String seen = missing.get();
        while (!seen.isEmpty()) {
            long left = limit.toNanos() - (nanos() - start);
            if (left <= 0) {
                throw new TimedOut(expected, seen, limit);
            }
            sleep.accept(Math.min(left, STEP));
            seen = missing.get();
        }
    }

    public void sleep(Duration time) {
        sleepUntil(nanos() + time.toNanos());
    }

    /** Returns at once when the clock is past this moment. */
    public void sleepUntil(long moment) {
        for (long left = moment - nanos(); left > 0; left = moment - nanos()) {
            sleep.accept(left);
        }
    }

    private static void sleepNanos(long nanos) {
        try {
            Thread.sleep(nanos / NANOS_OF_A_MILLISECOND, (int) (nanos % NANOS_OF_A_MILLISECOND));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    /** Something did not happen in time. */
    public static final class TimedOut extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String seen;

        TimedOut(String expected, String seen, Duration limit) {
            super("waited " + Seconds.text(limit.toMillis()) + " until " + expected + "; saw: " + seen);
            this.seen = seen;
        }

        /** What was seen last. */
        public String seen() {
            return seen;
        }
    }
}
