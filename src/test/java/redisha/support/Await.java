package redisha.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for what another process or thread does. Every wait has a limit, and its failure says what it waited for. */
public final class Await {
    /** For work that waits. On two processors the common pool has one thread, and {@link Process#onExit} needs that too. */
    public static final Executor OWN_THREAD =
            work -> Thread.ofPlatform().daemon().start(work);

    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final int ANSWER_MILLIS = 5000;
    private static final long STEP_MILLIS = 50;

    private Await() {}

    /** The limit of one call to a server. The gate never takes a slow answer for none, so its limit only ends a hang. */
    public static int millisForAnswer() {
        return SuiteRules.isInGate() ? (int) LIMIT.toMillis() : ANSWER_MILLIS;
    }

    /** Waits for a value. For a yes or no, use {@link #until}. */
    public static void seen(Object expected, Supplier<?> sight) {
        seen(LIMIT, expected, sight);
    }

    public static void seen(Duration limit, Object expected, Supplier<?> sight) {
        poll(limit, "for '" + expected + "'", sight, expected::equals);
    }

    /** Waits for a text that contains {@code part}. */
    public static void containing(String part, Supplier<String> sight) {
        poll(LIMIT, "for a text with '" + part + "'", sight, text -> text.contains(part));
    }

    /** @param what continues "waited until": {@code Sentinel 1 has ended} */
    public static void until(String what, BooleanSupplier condition) {
        poll(LIMIT, "until " + what, condition::getAsBoolean, Boolean::booleanValue);
    }

    /** Waits for the end of a process and returns its exit code. A process that does not end is killed. */
    public static int exitCode(String name, Process process) {
        try {
            return result(name + " has ended", process.onExit()).exitValue();
        } catch (AssertionError e) {
            process.destroyForcibly();
            throw e;
        }
    }

    /** @param what continues "waited until": {@code the write is answered} */
    public static <T> T result(String what, CompletableFuture<T> work) {
        try {
            return work.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException | InterruptedException e) {
            throw new AssertionError("waited in vain until " + what, e);
        } catch (ExecutionException e) {
            throw new AssertionError("waited until " + what + ", but it failed: " + e.getCause(), e.getCause());
        }
    }

    private static <T> void poll(Duration limit, String what, Supplier<T> sight, Predicate<? super T> isGood) {
        long end = System.nanoTime() + limit.toNanos();
        T seen = sight.get();
        while (!isGood.test(seen)) {
            if (System.nanoTime() > end || !pause()) {
                String last = seen instanceof Boolean ? "" : "; last saw '" + seen + "'";
                throw new AssertionError("waited in vain " + what + last);
            }
            seen = sight.get();
        }
    }

    /** False when the test's time limit has interrupted it. The interrupt is used up, so that the test can still clean up. */
    private static boolean pause() {
        try {
            Thread.sleep(STEP_MILLIS);
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }
}
