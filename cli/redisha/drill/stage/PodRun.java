package redisha.drill.stage;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.drill.release.ContainerEnvironment;
import redisha.drill.release.DrillContainer;
import redisha.drill.release.DrillWorkload.Volume;
import redisha.drill.stage.ContainerRuntime.Signal;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Event.ProcessCount;
import redisha.drill.timeline.Recorder;

/** A pod as the kubelet runs it, from its sandbox to its end. Called on the loop's thread, except for the methods of StagePod. */
final class PodRun implements StagePod {
    private final Node node;
    private final PodPlan plan;
    private final Runnable observer;
    private final ContainerRuntime.Sandbox sandbox;
    private final List<ContainerRun> init;
    private final List<ContainerRun> containers;

    /** Init containers and the others. */
    private final List<ContainerRun> all;

    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private final Set<String> halted = new HashSet<>();
    private volatile boolean ready;
    private boolean deleted;
    private boolean lost;
    private boolean initialised;
    private long readySince;

    /** @param observer is called whenever the pod has become ready, not ready, deleted or gone */
    PodRun(Node node, PodPlan plan, Map<String, String> services, Runnable observer) {
        this.node = node;
        this.plan = plan;
        this.observer = observer;
        this.sandbox = node.runtime().sandbox(plan.sandbox());
        this.init = runs(plan.template().init(), services);
        this.containers = runs(plan.template().containers(), services);
        this.all = Stream.concat(init.stream(), containers.stream()).toList();
    }

    private List<ContainerRun> runs(List<DrillContainer> wanted, Map<String, String> services) {
        return wanted.stream()
                .map(each -> new ContainerRun(
                        node, this, each, new ContainerEnvironment(services, each.environment(), plan.fields())))
                .toList();
    }

    void start() {
        startFrom(0);
    }

    private void startFrom(int initContainer) {
        initialised = initContainer >= init.size();
        if (!initialised) {
            init.get(initContainer).start();
        } else {
            containers.stream().filter(each -> !halted.contains(each.name())).forEach(ContainerRun::start);
        }
    }

    /** Whether a container is one of those that run before the others. */
    boolean initialises(ContainerRun container) {
        return init.contains(container);
    }

    /** A container ended by itself; answers whether it is to be started again. */
    boolean ended(ContainerRun container, int code) {
        int step = init.indexOf(container);
        if (step >= 0 && code == 0) {
            container.kill();
            startFrom(step + 1);
            return false;
        }
        return true;
    }

    /** A container has become ready or not ready, or has ended. */
    void changed() {
        boolean now = !deleted && !lost && containers.stream().allMatch(ContainerRun::ready);
        if (now != ready) {
            ready = now;
            readySince = node.loop().now();
            node.record(name(), now ? "ready" : "not ready");
        }
        observer.run();
    }

    /** Ends the pod as a deletion does; completes when it is gone. */
    CompletableFuture<Void> delete() {
        if (!deleted) {
            deleted = true;
            node.record(name(), "is deleted");
            changed();
            forAll(container -> container.stop(grace())).thenRun(this::remove);
        }
        return gone;
    }

    private void remove() {
        sandbox.remove();
        node.record(name(), "is gone");
        gone.complete(null);
        observer.run();
    }

    /** Its node is gone, and so are all of its processes. */
    boolean down() {
        return lost
                && containers.stream().allMatch(container -> container.process().isEmpty());
    }

    /** Its node is gone; completes when its processes are. */
    CompletableFuture<Void> lose() {
        lost = true;
        node.record(name(), "its node is lost");
        CompletableFuture<Void> dead = forAll(ContainerRun::kill);
        changed();
        return dead;
    }

    void recover() {
        if (lost && !deleted) {
            lost = false;
            node.record(name(), "its node is back");
            observer.run();
            start();
        }
    }

    CompletableFuture<Void> halt(String container) {
        halted.add(container);
        return container(container).kill();
    }

    void resume(String container) {
        halted.remove(container);
        if (initialised && !lost && !deleted) {
            container(container).start();
        }
    }

    List<String> containerNames() {
        return containers.stream().map(ContainerRun::name).toList();
    }

    private CompletableFuture<Void> forAll(Function<ContainerRun, CompletableFuture<Void>> action) {
        return CompletableFuture.allOf(all.stream().map(action).toArray(CompletableFuture[]::new));
    }

    /** Sends a signal to those of these containers that run; without names to all that run. */
    void signal(Signal signal, String... names) {
        if (names.length == 0) {
            all.forEach(container -> container.process().ifPresent(process -> process.signal(signal)));
        }
        for (String name : names) {
            container(name).process().ifPresent(process -> process.signal(signal));
        }
    }

    void wipe() {
        claims().forEach(sandbox::wipe);
    }

    List<Runnable> snapshot() {
        return claims().map(sandbox::snapshot).toList();
    }

    private Stream<String> claims() {
        return plan.template().volumes().keySet().stream()
                .filter(name -> plan.template().volumes().get(name) instanceof Volume.Claim);
    }

    ContainerRun container(String name) {
        return containers.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(name() + " has no container " + name));
    }

    /** For each container that runs, a call of all its probes that run a command. */
    Stream<Runnable> probeCalls() {
        return containers.stream().flatMap(container -> container.probeCalls().stream());
    }

    Stream<ProcessCount> processes() {
        return containers.stream().flatMap(container -> container.process().stream()
                .map(process -> ProcessCount.of(name() + "/" + container.name(), process.processStates())));
    }

    /** Describes containers that keep ending with an error. */
    Stream<String> crashLoops() {
        return all.stream().flatMap(container -> container.crashLoop().stream());
    }

    PodPlan plan() {
        return plan;
    }

    ContainerRuntime.Sandbox sandbox() {
        return sandbox;
    }

    int grace() {
        return plan.template().grace();
    }

    /** It is ending, or gone. */
    boolean deleted() {
        return deleted;
    }

    boolean gone() {
        return gone.isDone();
    }

    /** Ready for so many milliseconds. */
    boolean readyFor(long millis) {
        return ready && node.loop().now() - readySince >= millis;
    }

    @Override
    public String name() {
        return plan.name();
    }

    @Override
    public int ordinal() {
        return plan.ordinal();
    }

    @Override
    public String address() {
        return plan.address();
    }

    @Override
    public String announceAddress() {
        return plan.announce().orElse(plan.address());
    }

    @Override
    public boolean ready() {
        return ready;
    }

    @Override
    public int redisPort() {
        return plan.template().port("redis").orElse(plan.access().redisPort());
    }

    @Override
    public int sentinelPort() {
        return plan.access().sentinelPort();
    }

    @Override
    public String toString() {
        return name();
    }

    /**
     * What the kubelet needs to run pods.
     *
     * @param requests how it reaches ports of pods
     * @param logs takes a container, {@code redis-ha-server-0/sentinel}, and the log that it writes from now on
     */
    record Node(
            ContainerRuntime runtime,
            Loop loop,
            Recorder recorder,
            ProbeRequests requests,
            BiConsumer<String, Path> logs) {

        /** Records an event of a pod or a container. */
        void record(String where, String what) {
            recorder.happens(where, Event.Kind.POD, what);
        }
    }
}
