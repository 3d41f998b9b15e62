package redisha.drill;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import redisha.drill.fault.Fault;
import redisha.drill.fault.FaultTarget;
import redisha.drill.stage.Platform;
import redisha.drill.stage.Stage;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.drill.timeline.Timeline;
import redisha.finding.UserError;
import redisha.redis.Await;

/** One run: a fault strikes a healthy release under load, is undone, and the release recovers or does not. */
final class FaultRun implements FaultTarget {
    private static final String DRILL = "drill";

    /** Sentinel promotes the replica with the lowest priority that is not 0 (redis.conf, replica-priority). */
    private static final String PREFERRED_PRIORITY = "1";

    private static final String DEFAULT_PRIORITY = "100";
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration AFTERWARDS = Duration.ofSeconds(3);

    /** Questions take processor time from the release that they wait for. */
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(200);

    /** BusyBox's timeout leaves a process that lives for up to a second and becomes a zombie only then. */
    private static final Duration LEFTOVER_TIME = Duration.ofSeconds(2);

    /** For a release to become healthy after the run before, or after it was prepared. */
    private static final Duration HEALTHY_LIMIT = Duration.ofSeconds(120);

    private final RunningRelease release;
    private final Fault fault;
    private final RunSettings settings;
    private final Recorder recorder;
    private final Await await;
    private final Deque<Runnable> repairs = new ArrayDeque<>();
    private final List<String> deleted = new ArrayList<>();
    private final IntUnaryOperator chance;
    private final AtomicInteger absences = new AtomicInteger();

    /** On the recorder's clock; a release that is not healthy by then has failed the run. */
    private double deadline;

    private Runnable stopReader = () -> {};

    FaultRun(RunningRelease release, Fault fault, RunSettings settings, Recorder recorder, Await await) {
        this.release = release;
        this.fault = fault;
        this.settings = settings;
        this.recorder = recorder;
        this.await = await;
        this.chance = choices();
    }

    /** @throws Await.TimedOut when the release was not healthy before the fault, so that nothing can be blamed on it */
    Timeline timeline() {
        try {
            return record();
        } finally {
            mend();
        }
    }

    private Timeline record() {
        awaitHealthy(HEALTHY_LIMIT);
        fault.prepare(this);
        awaitHealthy(HEALTHY_LIMIT);
        Set<StagePod> minority = fault.minority(this);
        recorder.beginAnew();
        Runnable stopClients = release.clients().start(minority);
        boolean recovered;
        try {
            sleep(WARM_UP.plus(new Jitter(settings.seed()).delay(fault.seededAs(), settings.run())));
            recovered = recover();
        } finally {
            stopClients.run();
            stopReader.run();
        }
        if (recovered && platform() instanceof Stage) {
            countProcesses();
        }
        if (recovered && fault.hasRandomSteps()) {
            new ContentsComparison(release, recorder, await).record();
        }
        deleted.forEach(key -> release.master()
                .filter(master -> redis(master, "EXISTS", key).equals("1"))
                .ifPresent(master ->
                        recorder.happens(master.name(), Event.Kind.UNDELETED, "has the key " + key + " again")));
        return recorder.timeline(settings, written());
    }

    /** The timeline of a run that failed has no {@link Event.Kind#HEALTHY}. */
    private boolean recover() {
        deadline =
                recorder.now() + fault.recoveryLimit(timers(), settings.live()).toMillis();
        try {
            strikeAndMend();
            awaitWrites();
            awaitHealthy(left());
            recorder.happens(DRILL, Event.Kind.HEALTHY, "all is well again");
            sleep(AFTERWARDS);
            return true;
        } catch (Await.TimedOut timeout) {
            recorder.happens(DRILL, Event.Kind.NOTE, timeout.getMessage());
            return false;
        }
    }

    /** After the load, since this takes seconds. */
    private void countProcesses() {
        stage().callProbes(Fault.PROBE_CALLS);
        sleep(LEFTOVER_TIME);
        stage().processes().forEach(count -> recorder.happens(count.container(), Event.Kind.PROCESSES, count.text()));
    }

    private void strikeAndMend() {
        try {
            fault.inject(this);
            if (!fault.refusesWrites(run())) {
                awaitWrites();
            }
            sleep(fault.hold(timers()));
        } finally {
            mend();
        }
    }

    private void mend() {
        while (!repairs.isEmpty()) {
            repairs.pop().run();
        }
    }

    @Override
    public void awaitWrites() {
        double since = recorder.now();
        int writers = settings.load().connections();
        await.until("every writer is served again", left(), () -> {
            int served = recorder.acknowledged(Route.PROXY, since).size();
            return served >= writers ? "" : served + " of " + writers + " writers";
        });
    }

    @Override
    public void awaitHealthy() {
        awaitHealthy(left());
    }

    private void awaitHealthy(Duration limit) {
        await.until("all is well", limit, release.clients()::problems);
    }

    @Override
    public void awaitReplaced(List<StagePod> old) {
        await.until("the deleted members are ready again", left(), () -> {
            List<String> ready = platform().members().stream()
                    .filter(pod -> pod.ready() && !old.contains(pod))
                    .map(StagePod::name)
                    .toList();
            return old.stream()
                    .map(StagePod::name)
                    .filter(name -> !ready.contains(name))
                    .findFirst()
                    .map(name -> name + " is not ready")
                    .orElse("");
        });
    }

    @Override
    public void await(String expected, Duration limit, Supplier<String> missing) {
        await.until(expected, limit, () -> {
            String seen = missing.get();
            if (!seen.isEmpty()) {
                sleep(BETWEEN_QUESTIONS);
            }
            return seen;
        });
    }

    private Duration left() {
        return Duration.ofMillis(Math.max(0, (long) (deadline - recorder.now())));
    }

    /** Unknown without a master. */
    private Map<String, List<Long>> written() {
        Map<String, List<Long>> written =
                release.master().map(release.clients()::written).orElse(Map.of());
        if (!fault.hasRandomSteps() || written.isEmpty()) {
            return written;
        }
        Map<String, List<Long>> withCopies = new SetAsideWrites(stage(), recorder).addTo(written);
        return fault.maySetAside(this) ? withCopies : written;
    }

    @Override
    public Platform platform() {
        return release.platform();
    }

    @Override
    public Timers timers() {
        return settings.timers();
    }

    @Override
    public int run() {
        return settings.run();
    }

    @Override
    public StagePod master() {
        return release.master().orElseThrow(() -> new IllegalStateException("no Sentinel names a master"));
    }

    @Override
    public List<StagePod> replicas() {
        StagePod master = master();
        return platform().members().stream().filter(pod -> pod != master).toList();
    }

    @Override
    public int random(int bound) {
        return chance.applyAsInt(bound);
    }

    @Override
    public IntUnaryOperator choices() {
        return new Jitter(settings.seed()).choices(fault.seededAs(), settings.run());
    }

    @Override
    public String lastMaster() {
        return recorder.lastMaster();
    }

    @Override
    public CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(
                work, Thread.ofPlatform().name("drill step").daemon()::start);
    }

    @Override
    public StagePod proxy() {
        return platform().proxies().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no proxy"));
    }

    @Override
    public String redis(StagePod member, String... command) {
        return String.join("\n", release.clients().redis(member, command));
    }

    @Override
    public String sentinel(StagePod member, String command) {
        return String.join("\n", release.clients().sentinel(member, command));
    }

    @Override
    public Runnable readOldKey(String key) {
        stopReader = release.clients().readThroughSentinel(key);
        return stopReader;
    }

    @Override
    public void command(StagePod member, String... command) {
        String answer = redis(member, command);
        if (answer.isEmpty() || answer.matches(ERROR)) {
            throw new UserError(
                    fault.name() + " was not carried out: to " + command[0] + " " + member.name() + " says "
                            + (answer.isEmpty() ? "nothing" : "'" + answer + "'"),
                    "The scenario needs this command of Redis; it must not be disabled or renamed.");
        }
    }

    @Override
    public void setQuorum(StagePod member, int quorum) {
        List<String> fields = release.clients().sentinel(member, "MASTER");
        if (!fields.contains("quorum")) {
            throw new UserError(
                    fault.name() + " was not carried out: the Sentinel of " + member.name() + " does not answer",
                    "Run the scenario again.");
        }
        String before = fields.get(fields.indexOf("quorum") + 1);
        repairs.push(() -> release.clients().sentinel(member, "SET", "quorum", before));
        release.clients().sentinel(member, "SET", "quorum", Integer.toString(quorum));
    }

    @Override
    public void prefer(StagePod replica) {
        String before = redis(replica, "CONFIG", "GET", "replica-priority").replaceFirst("(?s).*\n", "");
        String restored = before.matches("\\d+") ? before : DEFAULT_PRIORITY;
        repairs.push(() -> redis(replica, "CONFIG", "SET", "replica-priority", restored));
        command(replica, "CONFIG", "SET", "replica-priority", PREFERRED_PRIORITY);
        await.until(
                "all Sentinels know that " + replica.name() + " is preferred",
                HEALTHY_LIMIT,
                () -> release.unawareOfPriority(replica, PREFERRED_PRIORITY));
    }

    @Override
    public void promote(StagePod member) {
        if (master() == member) {
            return;
        }
        prefer(member);
        release.clients().sentinel(member, "FAILOVER");
        await.until(member.name() + " is master", HEALTHY_LIMIT, () -> named(member));
        mend();
        awaitHealthy(HEALTHY_LIMIT);
    }

    private String named(StagePod member) {
        return master() == member ? "" : "the Sentinels name " + master().name();
    }

    @Override
    public void recordFault(StagePod pod, String what) {
        recorder.happens(pod.name(), Event.Kind.FAULT, what);
    }

    @Override
    public void recordRepair(StagePod pod, String what) {
        recorder.happens(pod.name(), Event.Kind.MENDED, what);
    }

    @Override
    public void recordNote(StagePod pod, String what) {
        recorder.happens(pod.name(), Event.Kind.NOTE, what);
    }

    @Override
    public void recordDeposal(String member) {
        recorder.happens(member, Event.Kind.DEPOSED, "a person wants another master");
    }

    @Override
    public void delete(StagePod master, String key) {
        if (redis(master, "DEL", key).equals("1")) {
            recordDeletion(key);
        }
    }

    @Override
    public void recordDeletion(String key) {
        deleted.add(key);
    }

    @Override
    public Runnable recordAbsence(StagePod pod) {
        String number = Integer.toString(absences.incrementAndGet());
        recorder.happens(pod.name(), Event.Kind.ABSENT, number);
        return () -> recorder.happens(pod.name(), Event.Kind.BACK, number);
    }

    @Override
    public void repairLater(StagePod pod, String what, Runnable repair) {
        repairs.push(() -> {
            repair.run();
            recordRepair(pod, what);
        });
    }

    @Override
    public void sleep(Duration time) {
        await.sleep(time);
    }
}
