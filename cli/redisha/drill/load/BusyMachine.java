package redisha.drill.load;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.function.DoubleSupplier;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.redis.Await;

/**
 * Records when this machine was too busy for anything to happen in time: no processor was idle, or this thread came late.
 *
 * @param load of all processors since the last call; 1 is all of their time
 */
record BusyMachine(Recorder recorder, Await await, DoubleSupplier load) implements Runnable {
    private static final Duration PERIOD = Duration.ofMillis(200);
    private static final double LATEST = 250;
    private static final double FULL = 0.95;

    @Override
    public void run() {
        try {
            for (double last = recorder.now(), now; true; last = now) {
                await.sleep(PERIOD);
                now = recorder.now();
                if (load.getAsDouble() > FULL || now - last > LATEST) {
                    recorder.happens("drill", Event.Kind.BUSY, Long.toString(Math.round(now - last)));
                }
            }
        } catch (CancellationException e) {
            // Interrupted: this is how it ends.
        }
    }
}
