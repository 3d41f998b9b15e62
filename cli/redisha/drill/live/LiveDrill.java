package redisha.drill.live;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.drill.Drill;
import redisha.drill.DrillPlan;
import redisha.drill.RunResult;
import redisha.drill.RunningRelease;
import redisha.drill.TimersReader;
import redisha.drill.fault.Faults;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Reference;
import redisha.redis.Await;
import redisha.redis.Connections;
import redisha.status.Diagnosis;
import redisha.status.Observation;
import redisha.status.Observer;
import redisha.status.Trouble;

/** Drills a release that runs in a cluster, and leaves the cluster as it was. */
public final class LiveDrill implements AutoCloseable {
    private static final int FEWEST_MEMBERS = 3;
    private static final int MOST_LOOKS = 5;
    private static final long LOOK_NANOS = 100_000_000;

    /** Milliseconds; a connection goes through the API server, which may be far away. */
    private static final int TIMEOUT = 5000;

    /** For the start of a writer, a handover before the fault, and what follows the recovery. */
    private static final Duration BESIDE_RECOVERY = Duration.ofMinutes(5);

    private static final int CLEANING_MINUTES = 3;
    private static final Pattern VERSION = Pattern.compile("\\d+(\\.\\d+)+");

    private final NamespaceClient client;
    private final Observation seen;
    private final Executor parallel;
    private final LongSupplier nanos;
    private final Consumer<String> progress;
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private final CountDownLatch over = new CountDownLatch(1);
    private final List<String> leftovers = new ArrayList<>();

    /**
     * Looks at a release, and does nothing to it yet.
     *
     * @param wanted the name of the release; empty for the only one
     * @param now seconds since 1970
     * @param nanos a clock that only goes forward
     * @throws UserError when the release is not fit for a drill
     */
    public LiveDrill(Observer observer, String wanted, long now, LongSupplier nanos, Consumer<String> progress) {
        this.client = observer.client();
        this.parallel = observer.parallel();
        this.nanos = nanos;
        this.progress = progress;
        Observation last = observer.look(wanted, now);
        Optional<UserError> unfit = unfit(last);
        // A pod that is busy for a moment is not ill.
        for (int looks = 1; unfit.isPresent() && looks < MOST_LOOKS; looks++) {
            last = observer.look(wanted, now);
            unfit = unfit(last);
        }
        if (unfit.isPresent()) {
            throw unfit.get();
        }
        this.seen = last;
    }

    private Optional<UserError> unfit(Observation seen) {
        String name = seen.release().name();
        if (seen.pair().isStandby()) {
            return Optional.of(new UserError(
                    name + " is a standby: it has no master, and the writes of a drill would go to the source",
                    "Drill its values on this machine, without --live, or see \"Rehearse\" in docs/standby.md."));
        }
        int members = seen.members().size();
        if (members < FEWEST_MEMBERS) {
            return Optional.of(new UserError(
                    name + " has " + members + " member(s), and a drill would leave too few",
                    "Scale it to three, or drill its manifests on this machine, without --live."));
        }
        List<Trouble> troubles = Diagnosis.of(seen, client.kubectl()).present();
        if (!troubles.isEmpty()) {
            return Optional.of(new UserError(
                    name + " is not healthy: "
                            + troubles.stream()
                                    .map(trouble ->
                                            trouble.state().state() + " (" + String.join(" ", trouble.details()) + ")")
                                    .collect(Collectors.joining("; ")),
                    "Only a healthy release can be drilled. 'redisha status' shows what helps."));
        }
        boolean served = seen.writes().taken().orElse(false);
        return served
                ? Optional.empty()
                : Optional.of(new UserError(
                        "it is not known that " + name + " takes writes" + reason(seen),
                        "'redisha status' shows more."));
    }

    private static String reason(Observation seen) {
        return seen.missing().isEmpty()
                ? ": " + seen.writes().reason()
                : ", since you may not " + seen.missing().iterator().next();
    }

    /** What the runs will do to what, for the user to agree to. */
    public String announcement(List<DrillPlan.Run> runs) {
        Map<String, Long> times = runs.stream()
                .collect(Collectors.groupingBy(DrillPlan.Run::scenario, LinkedHashMap::new, Collectors.counting()));
        return "This breaks the release " + seen.release().name() + " in namespace "
                + seen.release().namespace() + " (" + client.cluster() + ") on purpose. Its clients will notice.\n"
                + times.entrySet().stream()
                        .map(each -> "  " + each.getKey() + ", " + each.getValue() + " time(s): "
                                + Faults.named(each.getKey()).live() + "\n")
                        .collect(Collectors.joining())
                + "A pod of the same image writes to keys that begin with " + WriterJob.NAME
                + ". It and they are removed in the end.\n";
    }

    /**
     * Makes all runs of a plan, or those until the release does not recover.
     *
     * @param results takes the result of each run at once
     * @return 0
     * @throws CancellationException when it was interrupted
     */
    public int run(DrillPlan plan, Consumer<RunResult> results) {
        if (plan.runs().isEmpty()) {
            return 0;
        }
        LiveRelease release = seen.release();
        Recorder recorder = new Recorder(nanos);
        Await await = new Await(nanos, this::sleep);
        Timers timers = timers();
        Duration longest = plan.runs().stream()
                .map(run -> Faults.named(run.scenario()).recoveryLimit(timers, true))
                .max(Duration::compareTo)
                .orElseThrow()
                .plus(BESIDE_RECOVERY);
        Connections connections = new Connections(
                release.access(),
                plan.load().timeout(),
                (pod, port, millis) -> client.connect(pod, port, Math.max(millis, TIMEOUT)));
        WriterJob job = new WriterJob(client, release, connections, plan.load(), longest);
        ReleaseWatch watch = new ReleaseWatch(client, release, recorder, nanos, parallel);
        LiveStage stage = new LiveStage(client, release, watch, await, seen.now());
        LiveClients clients = new LiveClients(stage, job, recorder, await, parallel, WriterJob.NAME + "-" + seen.now());
        Map<String, String> versions = versions();
        RunningRelease running = new RunningRelease(stage, clients);
        try {
            watch.start();
            new Drill(running, recorder, await, progress)
                    .run(
                            plan.runs(),
                            run -> plan.settings(run, timers, versions),
                            timeline -> results.accept(new RunResult(Optional.of(timeline), watch.logs())));
        } finally {
            clean(stage, clients);
        }
        return 0;
    }

    /** Every look is a request to the API server, so looks are less often than on one machine. */
    private void sleep(long step) {
        try {
            if (interrupted.await(Math.max(step, LOOK_NANOS), TimeUnit.NANOSECONDS)) {
                throw new CancellationException("interrupted");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted");
        }
    }

    /** Ends the drill from another thread, and returns when {@link #close} has been called. */
    public void interrupt() {
        interrupted.countDown();
        try {
            over.await(CLEANING_MINUTES, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        over.countDown();
    }

    /** A run removes what it made, also when it is interrupted; this is for what it could not. */
    private void clean(LiveStage stage, LiveClients clients) {
        if (!done(clients::removeWriter)) {
            leftovers.add("The Job " + clients.writer() + " is left. Please run: " + client.kubectl() + " delete job "
                    + clients.writer());
        }
        if (!done(clients::deleteLists)) {
            leftovers.add("Keys that begin with " + WriterJob.NAME + " are left. They expire within an hour.");
        }
        done(stage::close);
        stage.cordoned()
                .forEach(node -> leftovers.add(
                        "The node " + node + " is cordoned. Please run: " + client.kubectl() + " uncordon " + node));
    }

    private static boolean done(Runnable step) {
        try {
            step.run();
            return true;
        } catch (UserError | Await.TimedOut e) {
            return false;
        }
    }

    /** What the drill could not remove, and what to do about it; usually nothing. */
    public List<String> leftovers() {
        return leftovers;
    }

    /** From the configurations that the pods mount. */
    private Timers timers() {
        List<Manifest> configs = Stream.of(Program.REDIS, Program.HAPROXY)
                .flatMap(program -> seen.release().running(program).stream().limit(1))
                .flatMap(pod -> pod.spec().volumes().stream())
                .flatMap(volume -> Reference.configMapsOf(volume).stream())
                .distinct()
                .flatMap(map ->
                        Permissions.optional()
                                .ask(() -> client.get(Kind.CONFIG_MAP, map), Optional.<Manifest>empty())
                                .stream())
                .toList();
        return TimersReader.read(new Manifests(configs));
    }

    private Map<String, String> versions() {
        Map<String, String> versions = new LinkedHashMap<>();
        LivePod master = seen.master().orElseThrow();
        // Valkey names as its redis_version the Redis that it is compatible with.
        String valkey = seen.of(master).redis("valkey_version");
        versions.put(
                valkey.isEmpty() ? "redis-server" : "valkey-server",
                valkey.isEmpty() ? seen.of(master).redis("redis_version") : valkey);
        seen.proxies().stream()
                .limit(1)
                .map(pod -> VERSION.matcher(
                        pod.container(Program.HAPROXY).orElseThrow().image()))
                .filter(Matcher::find)
                .forEach(version -> versions.put("haproxy", version.group()));
        versions.put(
                RunSettings.KUBERNETES,
                Permissions.optional()
                        .ask(() -> client.get(Kind.NODE, master.node()), Optional.<Manifest>empty())
                        .map(node -> node.at("status", "nodeInfo", "kubeletVersion")
                                .textOrEmpty()
                                .replace("v", ""))
                        .orElse("?"));
        return versions;
    }
}
