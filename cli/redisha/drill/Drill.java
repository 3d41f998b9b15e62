package redisha.drill;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import redisha.drill.fault.Faults;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings;
import redisha.drill.timeline.Timeline;
import redisha.finding.UserError;
import redisha.redis.Await;

/**
 * Makes runs on one release, as long as it recovers from them.
 *
 * @param progress takes a few words about what happens now
 */
public record Drill(RunningRelease release, Recorder recorder, Await await, Consumer<String> progress) {
    /** Init containers that wait for others, and slow probes, one member after another. */
    private static final Duration START_LIMIT = Duration.ofSeconds(300);

    /** Enough for a Sentinel that was in TILT, and for a replica that has to copy. */
    private static final Duration REST_LIMIT = Duration.ofSeconds(60);

    /**
     * Makes runs until the release does not recover from one; the others need another release.
     *
     * @param settings of a run
     * @param timelines takes each at once; one without {@link Event.Kind#HEALTHY}, or whose members end with different data, is the last
     * @throws UserError when the release does not become healthy on its own, so that no problem could be blamed on a fault
     */
    public void run(
            List<DrillPlan.Run> runs, Function<DrillPlan.Run, RunSettings> settings, Consumer<Timeline> timelines) {
        awaitStart();
        for (DrillPlan.Run run : runs) {
            progress.accept(run.toString());
            Timeline timeline = timeline(settings.apply(run));
            timelines.accept(timeline);
            boolean last = run == runs.getLast();
            boolean recovered = !timeline.events(Event.Kind.HEALTHY).isEmpty()
                    && timeline.events(Event.Kind.OTHER_CONTENTS).isEmpty();
            if (!recovered || !last && !isHealthy()) {
                return;
            }
        }
    }

    private void awaitStart() {
        try {
            await.until("all is well", START_LIMIT, this::problemsAtStart);
        } catch (Await.TimedOut timeout) {
            throw notHealthy(
                    "the release is not well " + START_LIMIT.toSeconds() + " s after its start: " + timeout.seen());
        }
    }

    /** Waiting is no use while a container cannot even start. */
    private String problemsAtStart() {
        release.platform().crashLoop().ifPresent(loop -> {
            throw new UserError(
                    "the release does not start: " + loop,
                    "Correct its command, its script or its configuration. Its log has all of its output.");
        });
        String problems = release.clients().problems();
        progress.accept(("starting the release: " + problems).replaceAll(": $|; .*", ""));
        return problems;
    }

    private Timeline timeline(RunSettings settings) {
        try {
            return new FaultRun(release, Faults.named(settings.scenario()), settings, recorder, await).timeline();
        } catch (Await.TimedOut timeout) {
            throw notHealthy(settings.scenario() + " was not tried: " + timeout.getMessage());
        }
    }

    private boolean isHealthy() {
        try {
            await.until("all is well", REST_LIMIT, release.clients()::problems);
            return true;
        } catch (Await.TimedOut timeout) {
            progress.accept("a new release is needed: " + timeout.seen());
            return false;
        }
    }

    private static UserError notHealthy(String problem) {
        return new UserError(
                problem, "Only a healthy release can be drilled. The logs of its containers may say what is wrong.");
    }
}
