package redisha.validate.rule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.manifest.Container;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Selector;
import redisha.manifest.Workload;

/** What rules read. Safe for several threads. */
public final class Input {
    private static final List<String> OF_ONE_POD =
            List.of("statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index");

    private final Manifests manifests;
    private final Optional<Manifests> before;
    private final int minor;
    private final Map<Class<?>, Object> readings = new HashMap<>();
    private final List<Workload> workloads;
    private final List<Workload> withoutPods;
    private final Map<Manifest, Workload> byManifest = new IdentityHashMap<>();

    /** The workloads by the labels of their pods, as folders may have thousands of releases. */
    private final Map<Map.Entry<String, String>, List<Workload>> byLabel = new HashMap<>();

    /** Found once, for many rules ask about the same Services and policies. */
    private final Map<Selector, List<Workload>> selected = new ConcurrentHashMap<>();

    /**
     * @param manifests the objects that would be applied
     * @param before the objects that are installed now, when the user gave them
     * @param minor the minor release of Kubernetes 1
     */
    public Input(Manifests manifests, Optional<Manifests> before, int minor) {
        this.manifests = manifests;
        this.before = before;
        this.minor = minor;
        this.workloads = manifests.all().stream()
                .flatMap(manifest -> Workload.of(manifest).stream())
                .filter(Workload::hasCompleteTemplate)
                .toList();
        this.withoutPods =
                workloads.stream().filter(workload -> workload.pods().isEmpty()).toList();
        for (Workload workload : workloads) {
            byManifest.put(workload.manifest(), workload);
            workload.pods().stream()
                    .flatMap(pod -> pod.entrySet().stream())
                    .distinct()
                    .forEach(label -> byLabel.computeIfAbsent(label, key -> new ArrayList<>())
                            .add(workload));
        }
    }

    public Manifests manifests() {
        return manifests;
    }

    public Optional<Manifests> before() {
        return before;
    }

    public int minor() {
        return minor;
    }

    /** The pods, and everything that makes pods from a complete template. */
    public List<Workload> workloads() {
        return workloads;
    }

    /** The containers of all workloads, init containers included. */
    public Stream<Container> containers() {
        return workloads.stream().flatMap(workload -> workload.spec().allContainers().stream());
    }

    /** The workload that an object is, if it is one. */
    public Optional<Workload> workload(Manifest manifest) {
        return Optional.ofNullable(byManifest.get(manifest));
    }

    /**
     * The workloads of a namespace whose pods a selector matches, in the order of the input, those scaled down to nothing
     * last.
     */
    public List<Workload> selected(String namespace, Selector selector) {
        return selected.computeIfAbsent(selector, this::find).stream()
                .filter(workload -> Manifests.sameNamespace(workload.manifest().namespace(), namespace))
                .toList();
    }

    private List<Workload> find(Selector selector) {
        List<Workload> candidates = selector.labels().entrySet().stream()
                .map(label -> byLabel.getOrDefault(label, List.of()))
                .min(Comparator.comparingInt(List::size))
                .orElse(workloads);
        return Stream.concat(
                        candidates.stream()
                                .filter(workload -> workload.pods().stream().anyMatch(selector::matches)),
                        withoutPods.stream().filter(workload -> wouldMatch(workload, selector)))
                .toList();
    }

    /** Whether a selector means pods that come back when the workload is scaled up again. */
    private static boolean wouldMatch(Workload workload, Selector selector) {
        Map<String, String> pod = new HashMap<>(workload.labels());
        OF_ONE_POD.stream()
                .filter(selector.labels()::containsKey)
                .forEach(key -> pod.put(key, selector.labels().get(key)));
        return selector.matches(pod);
    }

    /** What a layer reads out of this input for all of its rules; made once, for the first rule that asks. */
    public synchronized <T> T reading(Class<T> type, Function<Input, T> make) {
        if (!readings.containsKey(type)) {
            readings.put(type, make.apply(this));
        }
        return type.cast(readings.get(type));
    }
}
