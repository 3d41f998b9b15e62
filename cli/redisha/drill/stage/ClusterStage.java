package redisha.drill.stage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.drill.release.DrillRelease;
import redisha.drill.release.DrillWorkload;
import redisha.drill.stage.ContainerRuntime.Signal;
import redisha.drill.stage.Stage.Endpoint;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Event.ProcessCount;
import redisha.drill.timeline.Recorder;

/** Runs a release under a small control plane: controllers, Services and a kubelet, all on one loop. */
public final class ClusterStage implements Stage {
    /** The number of the first node for pods of the Deployment; members have others. */
    private static final int FIRST_PROXY_NODE = 100;

    private static final int OLD_NODE = 99;
    private static final int OUTSIDE_NODE = 98;
    private static final Duration EXEC_LIMIT = Duration.ofMinutes(1);

    private final PodRun.Node node;
    private final DrillRelease release;
    private final Services services;
    private final StatefulSetController members;
    private final Optional<StatefulSetController> old;
    private final List<PodRun> proxies = new ArrayList<>();
    private int newProxies;
    private int outsideReplicas;
    private int neighbours;

    private ClusterStage(PodRun.Node node, DrillRelease release, Map<String, String> serviceAddresses) {
        this.node = node;
        this.release = release;
        this.services =
                new Services(node.runtime(), release.namespace(), release.services(), serviceAddresses, this::pods);
        this.members = new StatefulSetController(release.members(), node.loop(), this::member);
        this.old = release.old()
                .map(workload -> new StatefulSetController(
                        workload,
                        node.loop(),
                        (ordinal, revision) -> pod(workload, workload.name(), -1, OLD_NODE, revision)));
    }

    /**
     * Starts a release inside {@link Namespaces}, and returns at once.
     *
     * @param serviceAddresses of Services by name; the others get any
     * @param nanos a clock that only goes forward
     */
    public static Stage start(
            Programs programs,
            DrillRelease release,
            Map<String, String> serviceAddresses,
            Recorder recorder,
            LongSupplier nanos) {
        Loop loop = new Loop.RealTime(nanos);
        ContainerLogs logs = new ContainerLogs(loop, recorder);
        PodRun.Node node =
                new PodRun.Node(LinuxRuntime.open(programs), loop, recorder, ProbeRequests::overNetwork, logs::follow);
        logs.start();
        return start(node, release, serviceAddresses);
    }

    static ClusterStage start(PodRun.Node node, DrillRelease release, Map<String, String> serviceAddresses) {
        ClusterStage stage = new ClusterStage(node, release, serviceAddresses);
        release.notes().forEach(note -> node.recorder().happens("drill", Event.Kind.NOTE, note));
        node.loop().soon(stage::reconcile);
        return stage;
    }

    private PodRun member(int ordinal, int revision) {
        return pod(release.members(), release.members().name() + "-" + ordinal, ordinal, ordinal, revision);
    }

    private PodRun proxy(DrillWorkload proxy, int number) {
        int node = FIRST_PROXY_NODE + number % Math.max(1, proxy.replicas());
        return pod(proxy, proxy.name() + "-" + number, -1, node, 1);
    }

    private PodRun pod(DrillWorkload workload, String name, int ordinal, int nodeNumber, int revision) {
        return pod(workload, name, ordinal, services.podAddress(nodeNumber), revision);
    }

    private PodRun pod(DrillWorkload workload, String name, int ordinal, String address, int revision) {
        PodPlan plan = new PodPlan(
                release.namespace(),
                name,
                ordinal,
                address,
                services.announcing(name),
                workload.template(),
                release.access(),
                revision);
        return new PodRun(node, plan, services.variables(), () -> node.loop().soon(this::reconcile));
    }

    private List<PodRun> pods() {
        List<PodRun> all = new ArrayList<>(members.pods());
        all.addAll(proxies);
        old.ifPresent(server -> all.addAll(server.pods()));
        return all;
    }

    /** Services come first, so that new pods find them, and last, to include new pods. */
    private void reconcile() {
        services.update();
        old.ifPresent(StatefulSetController::reconcile);
        members.reconcile();
        release.proxies().ifPresent(this::reconcileProxies);
        services.update();
    }

    /** A Deployment replaces a pod as soon as it is deleted, by one with another name. */
    private void reconcileProxies(DrillWorkload workload) {
        proxies.removeIf(PodRun::gone);
        while (proxies.stream().filter(pod -> !pod.deleted()).count() < workload.replicas()) {
            PodRun pod = proxy(workload, newProxies++);
            proxies.add(pod);
            pod.start();
        }
    }

    @Override
    public List<StagePod> members() {
        return node.loop().ask(() -> List.<StagePod>copyOf(members.pods()));
    }

    @Override
    public List<StagePod> proxies() {
        return node.loop().ask(() -> List.<StagePod>copyOf(proxies));
    }

    @Override
    public Optional<StagePod> old() {
        return node.loop()
                .ask(() -> old.flatMap(server -> server.pods().stream().findFirst()));
    }

    @Override
    public StagePod addOutsideReplica() {
        DrillRelease.ProxyService service = release.proxyService().orElseThrow();
        return node.loop()
                .ask(() -> outsideReplica(
                        services.addressOf(service.name()),
                        services.targetPort(service.name(), service.port(), proxies.get(0))));
    }

    @Override
    public StagePod addOutsideReplica(StagePod member) {
        return node.loop().ask(() -> outsideReplica(member.announceAddress(), member.redisPort()));
    }

    private StagePod outsideReplica(String address, int port) {
        DrillWorkload workload = OutsideReplica.of(release.access(), address, port);
        PodRun pod = pod(workload, workload.name() + "-" + outsideReplicas++, -1, OUTSIDE_NODE, 1);
        pod.start();
        return pod;
    }

    @Override
    public StagePod addNeighbour(Neighbour neighbour) {
        return node.loop().ask(() -> {
            String address = services.podAddress(OUTSIDE_NODE);
            DrillWorkload workload = neighbour.workload(release.access(), address);
            PodRun pod = pod(workload, workload.name() + "-" + neighbours++, -1, address, 1);
            pod.start();
            return pod;
        });
    }

    @Override
    public Runnable misroute(StagePod member, StagePod other) {
        ask(() -> services.misroute(member.announceAddress(), run(other)));
        return () -> ask(() -> services.correct(member.announceAddress()));
    }

    @Override
    public List<String> containers(StagePod pod) {
        return run(pod).containerNames();
    }

    @Override
    public String exec(StagePod pod, String container, String... command) {
        return node.loop()
                .ask(() -> run(pod).container(container).process())
                .map(process -> process.exec(List.of(command), EXEC_LIMIT).output())
                .orElse("");
    }

    @Override
    public List<Endpoint> endpoints(String service, String port) {
        return node.loop().ask(() -> services.endpoints(service, port));
    }

    @Override
    public void delete(StagePod pod) {
        node.loop().await(() -> run(pod).delete());
    }

    @Override
    public void lose(StagePod... pods) {
        node.loop()
                .await(() -> CompletableFuture.allOf(
                        Stream.of(pods).map(pod -> run(pod).lose()).toArray(CompletableFuture[]::new)));
    }

    @Override
    public void recover(StagePod pod) {
        act(pod, PodRun::recover);
    }

    @Override
    public void crash(StagePod pod, String container) {
        act(pod, run -> run.signal(Signal.KILL, container));
    }

    @Override
    public void halt(StagePod pod, String container) {
        node.loop().await(() -> run(pod).halt(container));
    }

    @Override
    public void resume(StagePod pod, String container) {
        act(pod, run -> run.resume(container));
    }

    @Override
    public void wipe(StagePod pod) {
        act(pod, PodRun::wipe);
    }

    @Override
    public Runnable snapshot(StagePod pod) {
        List<Runnable> volumes = node.loop().ask(() -> run(pod).snapshot());
        return () -> ask(() -> volumes.forEach(Runnable::run));
    }

    @Override
    public void freeze(StagePod pod, String... containers) {
        act(pod, run -> run.signal(Signal.STOP, containers));
    }

    @Override
    public void thaw(StagePod pod, String... containers) {
        act(pod, run -> run.signal(Signal.CONT, containers));
    }

    private void act(StagePod pod, Consumer<PodRun> action) {
        ask(() -> action.accept(run(pod)));
    }

    private void ask(Runnable action) {
        node.loop().ask(() -> {
            action.run();
            return true;
        });
    }

    private static PodRun run(StagePod pod) {
        return (PodRun) pod;
    }

    @Override
    public void cut(Set<StagePod> minority) {
        ask(() -> node.runtime()
                .cut(minority.stream().map(pod -> run(pod).sandbox()).collect(Collectors.toSet())));
    }

    @Override
    public void rollOut() {
        node.loop().await(members::rollOut);
    }

    @Override
    public void scale(int number) {
        node.loop().await(() -> members.scale(number));
    }

    @Override
    public void startRedisWith(Map<String, String> settings) {
        node.runtime().startRedisWith(settings);
    }

    @Override
    public void callProbes(int times) {
        node.loop().ask(() -> pods().stream().flatMap(PodRun::probeCalls).toList()).parallelStream()
                .forEach(calls -> IntStream.range(0, times).forEach(i -> calls.run()));
    }

    @Override
    public List<ProcessCount> processes() {
        return node.loop().ask(() -> pods().stream().flatMap(PodRun::processes).toList());
    }

    @Override
    public Optional<String> crashLoop() {
        // What waits for other pods may end again and again until they are ready.
        return node.loop()
                .ask(() -> pods().stream().anyMatch(pod -> pod.ready() && !pod.readyFor(60_000))
                        ? Optional.empty()
                        : pods().stream().flatMap(PodRun::crashLoops).findFirst());
    }

    @Override
    public Path logs() {
        return node.runtime().logs();
    }

    @Override
    public void close() {
        node.loop().close();
        node.runtime().close();
    }
}
