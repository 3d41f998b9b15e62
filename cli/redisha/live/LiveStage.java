package redisha.live;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.drill.stage.ContainerLogs;
import redisha.drill.stage.Platform;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.redis.Await;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * A release in a cluster under a drill. It follows the pods, their events and the logs of Sentinel and HAProxy, and records what
 * they say at the moment in which it arrives.
 */
final class LiveStage implements Platform {
    /** Grace periods, hooks, and a new pod that waits for the others. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final int MILLIS = 10_000;

    /**
     * Process 1 of a container cannot be killed from inside it. Redis ends at once, without saving, when it is interrupted
     * twice (server.c, sigShutdownHandler).
     */
    private static final String KILL =
            """
            for process in /proc/[0-9]*; do
                read -r name <$process/comm || continue
                case $name in redis-server | valkey-server | keydb-server)
                    kill -KILL ${process#/proc/}
                    while kill -INT ${process#/proc/}; do :; done ;;
                esac
            done 2>/dev/null""";

    private final NamespaceClient client;
    private final LiveRelease release;
    private final Recorder recorder;
    private final Await await;
    private final Executor parallel;
    private final long start;
    private final Map<String, Pod> pods = new ConcurrentSkipListMap<>();
    private final Map<String, StringBuffer> logs = new ConcurrentHashMap<>();
    private final Set<InputStream> open = ConcurrentHashMap.newKeySet();
    private final Set<String> cordoned = new ConcurrentSkipListSet<>();
    private volatile boolean closed;

    /**
     * Starts to follow a release.
     *
     * @param start seconds since 1970
     */
    LiveStage(
            NamespaceClient client,
            LiveRelease release,
            Recorder recorder,
            Await await,
            Executor parallel,
            long start) {
        this.client = client;
        this.release = release;
        this.recorder = recorder;
        this.await = await;
        this.parallel = parallel;
        this.start = start;
        release.pods().forEach(pod -> see(pod, true));
        parallel.execute(() -> repeat(this::watchPods));
        Set<String> known = new HashSet<>();
        client.list(Kind.EVENT).forEach(event -> known.add(version(event)));
        parallel.execute(() -> repeat(() -> read(client.watch(Kind.EVENT), line -> {
            Manifest event = object(line);
            if (known.add(version(event))) {
                record(event);
            }
        })));
    }

    private static String version(Manifest object) {
        return object.at("metadata", "resourceVersion").textOrEmpty();
    }

    private interface Reading {
        void read() throws IOException;
    }

    /** The server ends every answer some time, and a container that is restarted begins a new log. */
    private void repeat(Reading reading) {
        Await patient = new Await(await::nanos);
        try {
            while (!closed) {
                try {
                    reading.read();
                } catch (IOException e) {
                    // It is tried again.
                }
                patient.sleep(PAUSE);
            }
        } catch (CancellationException e) {
            // The process ends.
        }
    }

    private void read(InputStream stream, Consumer<String> lines) throws IOException {
        open.add(stream);
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null && !closed; line = reader.readLine()) {
                lines.accept(line);
            }
        } finally {
            open.remove(stream);
        }
    }

    private static Manifest object(String change) {
        Tree.Mapping line = (Tree.Mapping) YamlReader.read("watch", change).get(0);
        return new Manifest("watch", (Tree.Mapping) line.get("object"));
    }

    /** The uninteresting ones, of a container, have its name after that of the pod, so that short reports leave them out. */
    private void record(Manifest event) {
        Field about = event.at("involvedObject");
        String name = about.at("name").textOrEmpty();
        boolean ours = pods.containsKey(name)
                || release.workloads().stream().anyMatch(each -> each.name().equals(name));
        if (ours) {
            String container = about.at("fieldPath").textOrEmpty().replaceFirst(".*\\{(.*)}", "/$1");
            recorder.happens(
                    name + container,
                    Event.Kind.POD,
                    event.at("reason").textOrEmpty() + ": "
                            + event.at("message").textOrEmpty().replaceFirst("(?s)\\.\\s.*", ""));
        }
    }

    private void watchPods() throws IOException {
        Set<String> listed = new HashSet<>();
        for (Manifest pod : client.list(Kind.POD)) {
            listed.add(pod.name());
            see(LivePod.of(pod), false);
        }
        pods.keySet().retainAll(listed);
        read(client.watch(Kind.POD), line -> {
            Manifest pod = object(line);
            if (line.startsWith("{\"type\":\"DELETED\"")) {
                pods.computeIfPresent(pod.name(), (name, known) -> known.is(pod) ? null : known);
            } else {
                see(LivePod.of(pod), false);
            }
        });
    }

    /** @param old its logs are read from now on */
    private void see(LivePod pod, boolean old) {
        if (release.workload(pod).isEmpty() || pod.isOver()) {
            return;
        }
        Pod known = pods.get(pod.name());
        if (known != null && known.is(pod.manifest())) {
            if (known.ready() != ready(pod)) {
                recorder.happens(pod.name(), Event.Kind.POD, ready(pod) ? "is ready" : "is not ready");
            }
            known.now = pod;
            return;
        }
        Pod added = new Pod(pod);
        pods.put(pod.name(), added);
        for (Program program : Program.values()) {
            pod.container(program).ifPresent(container -> {
                String[] read = {old ? added.id(container.name()) : ""};
                parallel.execute(() -> repeat(() -> follow(added, container.name(), read)));
            });
        }
    }

    private static boolean ready(LivePod pod) {
        return pod.ready() && !pod.state().equals("Terminating");
    }

    /** @param read the container whose log has been read; a container that was restarted is another one */
    private void follow(Pod pod, String container, String[] read) throws IOException {
        String id = pod.id(container);
        if (pods.get(pod.name()) != pod || id.isEmpty()) {
            return;
        }
        boolean fromNow = id.equals(read[0]);
        read[0] = id;
        String name = pod.name() + "/" + container;
        read(client.follow(pod.name(), container, fromNow), text -> {
            if (text.startsWith("unable to retrieve container logs")) {
                return;
            }
            logs.computeIfAbsent(name, key -> new StringBuffer()).append(text).append('\n');
            ContainerLogs.Line.of(text).ifPresent(line -> recorder.happens(name, line.kind(), line.text()));
        });
    }

    /** What containers have written since the drill began, by {@code POD/CONTAINER}. */
    Map<String, String> logs() {
        Map<String, String> texts = new TreeMap<>();
        logs.forEach((container, text) -> texts.put(container, text.toString()));
        return texts;
    }

    @Override
    public List<StagePod> members() {
        return running(Program.REDIS);
    }

    @Override
    public List<StagePod> proxies() {
        return running(Program.HAPROXY);
    }

    private List<StagePod> running(Program program) {
        return pods.values().stream()
                .filter(pod -> pod.now.runs(program))
                .sorted(Comparator.comparing(Pod::ordinal))
                .map(StagePod.class::cast)
                .toList();
    }

    int expectedMembers() {
        return expected(Program.REDIS);
    }

    int expectedProxies() {
        return expected(Program.HAPROXY);
    }

    private int expected(Program program) {
        return release.running(program).stream()
                .limit(1)
                .flatMap(pod -> release.workload(pod).stream())
                .mapToInt(workload -> workload.at("spec", "replicas").integerOr(1))
                .sum();
    }

    @Override
    public void delete(StagePod pod) {
        allowed(client.delete(Kind.POD, pod.name()), "delete " + pod.name());
        awaitEnd(pod);
    }

    private void awaitEnd(StagePod pod) {
        await.until(pod.name() + " is gone", LIMIT, () -> pods.get(pod.name()) == pod ? "it still exists" : "");
    }

    /** @throws UserError when it was not */
    void allowed(boolean done, String what) {
        if (!done) {
            throw new UserError(
                    "the API server refused to " + what,
                    client.missing().isEmpty()
                            ? "Try the same with kubectl, which shows its reason."
                            : "The drill needs a role that allows: " + client.missing() + ".");
        }
    }

    @Override
    public void crash(StagePod pod, String container) {
        Pod crashed = (Pod) pod;
        String redis = crashed.now.container(Program.REDIS).orElseThrow().name();
        String before = crashed.id(redis);
        client.exec(pod.name(), redis, MILLIS, "sh", "-c", KILL);
        allowed(client.missing().isEmpty(), "run a command in " + pod.name());
        await.until(
                "the kubelet restarts " + redis + " of " + pod.name(),
                LIMIT,
                () -> crashed.id(redis).equals(before) ? "it runs as before" : "");
    }

    @Override
    public void rollOut() {
        List<StagePod> old = members();
        Manifest workload = release.workload(((Pod) old.get(0)).now).orElseThrow();
        Instant now = Instant.ofEpochSecond(start).plusNanos(await.nanos());
        allowed(
                client.patch(
                        Kind.STATEFUL_SET,
                        workload.name(),
                        "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"kubectl.kubernetes.io/restartedAt\":\""
                                + now + "\"}}}}}"),
                "restart " + workload.name());
        await.until("all members are replaced", LIMIT, () -> {
            List<StagePod> members = members();
            long done = members.stream()
                    .filter(pod -> !old.contains(pod) && pod.ready())
                    .count();
            return done == old.size() && members.size() == old.size() ? "" : done + " of " + old.size() + " are";
        });
    }

    @Override
    public void drain(StagePod master) {
        String node = ((Pod) master).now.node();
        boolean closedBefore = client.get(Kind.NODE, node)
                .map(each -> each.at("spec", "unschedulable").isTrue())
                .orElse(false);
        if (!closedBefore) {
            cordoned.add(node);
            allowed(client.cordon(node, true), "cordon " + node);
        }
        List<Pod> evicted = pods.values().stream()
                .filter(pod -> pod.now.node().equals(node))
                .toList();
        for (Pod pod : evicted) {
            await.until(pod.name() + " may be evicted", LIMIT, () -> {
                boolean accepted = client.evict(pod.name());
                allowed(accepted || client.missing().isEmpty(), "evict " + pod.name());
                return accepted ? "" : "its disruption budget does not allow it";
            });
        }
        evicted.forEach(this::awaitEnd);
    }

    @Override
    public void reopen() {
        for (String node : cordoned) {
            if (client.cordon(node, false)) {
                cordoned.remove(node);
            }
        }
    }

    /** The nodes that this drill has cordoned and not opened again. */
    Set<String> cordoned() {
        return cordoned;
    }

    @Override
    public Optional<String> crashLoop() {
        return Optional.empty();
    }

    @Override
    public void close() {
        reopen();
        closed = true;
        for (InputStream stream : open) {
            try {
                stream.close();
            } catch (IOException e) {
                // It is closed.
            }
        }
    }

    /** A pod and the newest that is known of it. Connections to it are opened by its name. */
    private final class Pod implements StagePod {
        private volatile LivePod now;

        Pod(LivePod now) {
            this.now = now;
        }

        boolean is(Manifest other) {
            return now.manifest()
                    .at("metadata", "uid")
                    .textOrEmpty()
                    .equals(other.at("metadata", "uid").textOrEmpty());
        }

        boolean is(LivePod other) {
            return is(other.manifest());
        }

        /** Of a running container; each start gives another one. */
        String id(String container) {
            return now.manifest().at("status", "containerStatuses").items().stream()
                    .filter(status -> status.at("name").textOrEmpty().equals(container))
                    .filter(status -> status.at("state", "running").exists())
                    .map(status -> status.at("containerID").textOrEmpty())
                    .findFirst()
                    .orElse("");
        }

        @Override
        public String name() {
            return now.name();
        }

        @Override
        public int ordinal() {
            String number = name().replaceFirst(".*-", "");
            return now.runs(Program.REDIS) && number.matches("\\d{1,9}") ? Integer.parseInt(number) : -1;
        }

        @Override
        public String address() {
            return name();
        }

        @Override
        public String announceAddress() {
            return release.announceService(name())
                    .map(service -> service.at("spec", "clusterIP").textOrEmpty())
                    .orElse(now.address());
        }

        @Override
        public boolean isAt(String address) {
            return release.isAt(now, address);
        }

        @Override
        public boolean ready() {
            return LiveStage.ready(now);
        }

        @Override
        public int redisPort() {
            return release.access().redisPort();
        }

        @Override
        public int sentinelPort() {
            return release.access().sentinelPort();
        }
    }
}
