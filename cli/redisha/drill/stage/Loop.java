package redisha.drill.stage;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The one thread on which controllers and the kubelet decide, so that they need no locks, and other threads on which they wait.
 * Tests simulate it with a clock of their own.
 */
interface Loop extends AutoCloseable {

    /** Milliseconds since any moment; they only go forward. */
    long now();

    /** Runs something on the loop's thread, after everything it was given before. */
    default void soon(Runnable what) {
        after(0, what);
    }

    /** Runs something on the loop's thread after so many milliseconds. */
    void after(long millis, Runnable what);

    /** Runs something slow on another thread, and passes its result on, on the loop's thread. */
    <T> void find(Supplier<T> slow, Consumer<T> then);

    /**
     * Waits, on a thread other than the loop's, for something that the loop brings about.
     *
     * @param start begins it, on the loop's thread
     */
    <T> T await(Supplier<CompletableFuture<T>> start);

    /** Returns what a question on the loop's thread answers. */
    default <T> T ask(Supplier<T> question) {
        return await(() -> CompletableFuture.completedFuture(question.get()));
    }

    @Override
    void close();

    /** A loop in real time. */
    final class RealTime implements Loop {
        private static final long NANOS = 1_000_000;

        private final LongSupplier nanos;
        private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
        private final ScheduledThreadPoolExecutor loop = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name("stage").daemon().factory());
        private volatile Throwable failure;
        private final ExecutorService others = Executors.newCachedThreadPool(
                Thread.ofPlatform().name("stage-waits").daemon().factory());

        /** @param nanos a clock that only goes forward */
        RealTime(LongSupplier nanos) {
            this.nanos = nanos;
            loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        }

        @Override
        public long now() {
            return nanos.getAsLong() / NANOS;
        }

        @Override
        public void after(long millis, Runnable what) {
            try {
                loop.schedule(() -> guarded(what), millis, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException closed) {
                // Nothing is decided any more.
            }
        }

        /** What goes wrong on a thread of the loop reaches those who wait for it, now or later. */
        private void guarded(Runnable what) {
            try {
                what.run();
            } catch (RuntimeException | Error e) {
                failure = e;
                waiting.forEach(done -> done.completeExceptionally(e));
            }
        }

        @Override
        public <T> void find(Supplier<T> slow, Consumer<T> then) {
            try {
                others.execute(() -> guarded(() -> {
                    T found = slow.get();
                    soon(() -> then.accept(found));
                }));
            } catch (RejectedExecutionException closed) {
                // The result is not needed any more.
            }
        }

        @Override
        public <T> T await(Supplier<CompletableFuture<T>> start) {
            CompletableFuture<T> done = new CompletableFuture<>();
            waiting.add(done);
            soon(() -> start.get().thenAccept(done::complete));
            if (failure != null) {
                done.completeExceptionally(failure);
            }
            try {
                return done.join();
            } catch (CompletionException e) {
                throw new IllegalStateException("the stage has failed", e.getCause());
            } finally {
                waiting.remove(done);
            }
        }

        @Override
        public void close() {
            loop.shutdownNow();
            others.shutdownNow();
            waiting.forEach(done -> done.completeExceptionally(new IllegalStateException("the stage is closed")));
        }
    }
}
