package redisha.drill.live;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.drill.stage.ContainerLogs;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.redis.Await;

/** Follows the pods of a release, their events and their logs, and records each at the moment in which it arrives. */
final class ReleaseWatch implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(300);

    private final NamespaceClient client;
    private final LiveRelease release;
    private final Recorder recorder;
    private final Await patient;
    private final Executor parallel;
    private final Map<String, WatchedPod> pods = new ConcurrentSkipListMap<>();
    private final Map<String, StringBuffer> logs = new ConcurrentHashMap<>();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    ReleaseWatch(
            NamespaceClient client, LiveRelease release, Recorder recorder, LongSupplier nanos, Executor parallel) {
        this.client = client;
        this.release = release;
        this.recorder = recorder;
        this.patient = new Await(nanos);
        this.parallel = parallel;
    }

    /** A drill can do without events, but not without pods. */
    void start() {
        client.list(Kind.POD).forEach(pod -> see(LivePod.of(pod), true));
        open.add(client.watch(
                Kind.POD,
                pod -> see(LivePod.of(pod), false),
                pod -> pods.computeIfPresent(pod.name(), (name, known) -> known.is(pod) ? null : known)));
        open.add(Permissions.optional().ask(this::watchEvents, () -> {}));
    }

    private Closeable watchEvents() {
        Set<String> known = new HashSet<>();
        client.list(Kind.EVENT).forEach(event -> known.add(version(event)));
        return client.watch(
                Kind.EVENT,
                event -> {
                    if (known.add(version(event))) {
                        record(event);
                    }
                },
                expired -> {});
    }

    /** Those that exist now, by name. */
    Collection<WatchedPod> pods() {
        return pods.values();
    }

    private static String version(Manifest object) {
        return object.at("metadata", "resourceVersion").textOrEmpty();
    }

    private interface Reading {
        void read() throws IOException;
    }

    /** The server ends every answer some time, and a container that is restarted begins a new log. */
    private void repeat(Reading reading) {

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

    /** @param old its logs are read from now on */
    private void see(LivePod pod, boolean old) {
        if (release.workload(pod).isEmpty() || pod.isOver()) {
            return;
        }
        WatchedPod known = pods.get(pod.name());
        if (known != null && known.is(pod.manifest())) {
            boolean before = known.ready();
            known.update(pod);
            if (known.ready() != before) {
                recorder.happens(pod.name(), Event.Kind.POD, known.ready() ? "is ready" : "is not ready");
            }

            return;
        }
        WatchedPod added = new WatchedPod(release, pod);
        pods.put(pod.name(), added);
        for (Program program : Program.values()) {
            pod.container(program).ifPresent(container -> {
                String[] read = {old ? added.id(container.name()) : ""};
                parallel.execute(() -> repeat(() -> follow(added, container.name(), read)));
            });
        }
    }

    /** @param read the container whose log has been read; a container that was restarted is another one */
    private void follow(WatchedPod pod, String container, String[] read) throws IOException {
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
    public void close() {
        closed = true;
        for (Closeable stream : open) {
            try {
                stream.close();
            } catch (IOException e) {
                // It is closed.
            }
        }
    }
}
