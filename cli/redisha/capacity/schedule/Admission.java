package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import redisha.capacity.schedule.PodNeeds.Toleration;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.PodSecurityLevel;
import redisha.manifest.PodSpec;
import redisha.manifest.Selector;
import redisha.manifest.Workload;

/**
 * The objects by which the API server changes or refuses a new pod. The sources are the admission plugins LimitRanger,
 * RuntimeClass, Priority and PodSecurity. All maps are by name.
 *
 * @param labels those of each namespace
 * @param annotations those of each namespace, from which optional plugins and injectors take their settings
 * @param complete the kinds of which every object is here, so that one that is missing does not exist
 */
public record Admission(
        Map<String, LimitRange> limitRanges,
        Map<String, RuntimeClass> runtimeClasses,
        Map<String, PriorityClass> priorityClasses,
        Map<String, List<Mutator>> mutators,
        Map<String, Map<String, String>> labels,
        Map<String, Map<String, String>> annotations,
        Set<ClusterKind> complete) {

    /** Every cluster has these. */
    private static final Map<String, PriorityClass> SYSTEM_CLASSES = Map.of(
            "system-cluster-critical", new PriorityClass("system-cluster-critical", 2_000_000_000, true, false),
            "system-node-critical", new PriorityClass("system-node-critical", 2_000_001_000, true, false));

    /** What a RuntimeClass adds to its pods. */
    record RuntimeClass(Resources overhead, Map<String, String> nodeSelector, List<Toleration> tolerations) {
        static final RuntimeClass NONE = new RuntimeClass(Resources.NONE, Map.of(), List.of());

        /** What it demands of a node, as a sentence; empty for nothing. */
        String demands(String name) {
            List<String> parts = new ArrayList<>();
            if (!overhead.isEmpty()) {
                parts.add("the overhead " + overhead);
            }
            if (!nodeSelector.isEmpty()) {
                parts.add("the node selector " + new Selector(nodeSelector, List.of()));
            }
            return parts.isEmpty()
                    ? ""
                    : "the RuntimeClass '" + name + "' gives each of its pods " + String.join(" and ", parts);
        }
    }

    /**
     * A PriorityClass.
     *
     * @param preempts its pods may evict those of a lower priority
     * @param isDefault for pods that name no class
     */
    record PriorityClass(String name, int value, boolean preempts, boolean isDefault) {}

    /** A mutating webhook or policy that is asked about the new pods which both selectors match. */
    record Mutator(Selector namespaces, Selector pods) {}

    /** Without any objects. */
    public Admission() {
        this(
                new LinkedHashMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                EnumSet.noneOf(ClusterKind.class));
    }

    /** The same with the classes, webhooks and namespaces that are installed together with the pods. */
    Admission with(List<Manifest> manifests) {
        Admission both = new Admission(
                limitRanges,
                new TreeMap<>(runtimeClasses),
                new TreeMap<>(priorityClasses),
                new TreeMap<>(mutators),
                new TreeMap<>(labels),
                new TreeMap<>(annotations),
                complete);
        for (Manifest object : manifests) {
            Optional<ClusterKind> kind = ClusterKind.of(object.apiVersion(), object.kind());
            // A LimitRange lacks its defaults until the API server has stored it.
            if (kind.isPresent() && kind.get() != ClusterKind.LIMIT_RANGES) {
                both.add(kind.get(), object);
            }
        }
        return both;
    }

    /** Adds an object if it is of a kind that admission depends on. */
    void add(ClusterKind kind, Manifest object) {
        switch (kind) {
            case LIMIT_RANGES -> limitRanges.put(object.namespace() + "/" + object.name(), LimitRange.of(object));
            case RUNTIME_CLASSES -> runtimeClasses.put(object.name(), readRuntimeClass(object));
            case PRIORITY_CLASSES -> priorityClasses.put(object.name(), readPriorityClass(object));
            case WEBHOOKS ->
                mutators.put(object.id(), readMutators(object.at("webhooks").items(), "rules"));
            case POLICIES ->
                mutators.put(
                        object.id(), readMutators(List.of(object.at("spec", "matchConstraints")), "resourceRules"));
            case NAMESPACES -> {
                labels.merge(object.name(), object.at("metadata", "labels").texts(), Admission::both);
                annotations.merge(
                        object.name(), object.at("metadata", "annotations").texts(), Admission::both);
            }
            default -> {}
        }
    }

    private static Map<String, String> both(Map<String, String> earlier, Map<String, String> later) {
        Map<String, String> all = new TreeMap<>(earlier);
        all.putAll(later);
        return all;
    }

    private static RuntimeClass readRuntimeClass(Manifest object) {
        return new RuntimeClass(
                Resources.at(object.at("overhead", "podFixed")),
                object.at("scheduling", "nodeSelector").texts(),
                PodReader.tolerations(object.at("scheduling", "tolerations")));
    }

    private static PriorityClass readPriorityClass(Manifest object) {
        return new PriorityClass(
                object.name(),
                object.at("value").integerOr(0),
                !object.at("preemptionPolicy").textOrEmpty().equals("Never"),
                object.at("globalDefault").isTrue());
    }

    private static List<Mutator> readMutators(List<Field> matchers, String rules) {
        return matchers.stream()
                .filter(each -> each.at(rules).items().stream().anyMatch(Admission::isForNewPods))
                .map(each ->
                        new Mutator(Selector.of(each.at("namespaceSelector")), Selector.of(each.at("objectSelector"))))
                .toList();
    }

    private static boolean isForNewPods(Field rule) {
        return includes(rule.at("operations"), "CREATE")
                && includes(rule.at("apiGroups"), "")
                && includes(rule.at("resources"), "pods");
    }

    private static boolean includes(Field list, String word) {
        return list.words().stream().anyMatch(List.of(word, "*", "*/*")::contains);
    }

    List<LimitRange> limitRangesOf(String namespace) {
        return limitRanges.values().stream()
                .filter(range -> range.namespace().equals(namespace))
                .toList();
    }

    Map<String, String> labelsOf(String namespace) {
        return both(labels.getOrDefault(namespace, Map.of()), Map.of("kubernetes.io/metadata.name", namespace));
    }

    Map<String, String> annotationsOf(String namespace) {
        return annotations.getOrDefault(namespace, Map.of());
    }

    /** The class that a pod names; empty when it names none, or none that is here. */
    Optional<RuntimeClass> runtimeClass(PodSpec spec) {
        return Optional.ofNullable(
                runtimeClasses.get(spec.at("runtimeClassName").textOrEmpty()));
    }

    /** The class that a pod names, or else the default one with the lowest value. */
    Optional<PriorityClass> priorityClass(PodSpec spec) {
        String name = spec.at("priorityClassName").textOrEmpty();
        PriorityClass found = priorityClasses.getOrDefault(name, SYSTEM_CLASSES.get(name));
        for (PriorityClass each : priorityClasses.values()) {
            if (name.isEmpty() && each.isDefault && (found == null || each.value < found.value)) {
                found = each;
            }
        }
        return Optional.ofNullable(found);
    }

    /** The webhooks and policies that are asked about a pod, as {@code Kind/name}. */
    List<String> mutatorsOf(String namespace, Map<String, String> podLabels) {
        Map<String, String> namespaceLabels = labelsOf(namespace);
        List<String> names = new ArrayList<>();
        for (Map.Entry<String, List<Mutator>> object : mutators.entrySet()) {
            if (object.getValue().stream()
                    .anyMatch(each -> each.namespaces.matches(namespaceLabels) && each.pods.matches(podLabels))) {
                names.add(object.getKey());
            }
        }
        return names;
    }

    /** Why Pod Security would refuse the pods as they are written; empty when it would not. */
    String securityRefusal(Workload workload, String namespace, int minor) {
        return PodSecurityLevel.refusal(namespace, labelsOf(namespace), workload, minor)
                .map(PodSecurityLevel.Obstacle::problem)
                .orElse("");
    }

    /** Whether Pod Security may see other pods than those written: after a webhook, a policy or OpenShift's constraints. */
    boolean mayChange(Workload workload, String namespace) {
        return !mutatorsOf(namespace, workload.labels()).isEmpty()
                || annotationsOf(namespace).containsKey("openshift.io/sa.scc.uid-range");
    }

    /** Why the API server refuses the pods of a workload; empty when it does not. */
    Optional<Refusal> refusal(Workload workload, String namespace, int minor) {
        return classRefusal(workload.spec()).or(() -> Optional.of(workload)
                .filter(each -> !mayChange(each, namespace))
                .map(each -> securityRefusal(each, namespace, minor))
                .filter(text -> !text.isEmpty())
                .map(Reason.POD_SECURITY::saying));
    }

    /** Why it refuses a pod for the classes that it names, in the server's words. */
    private Optional<Refusal> classRefusal(PodSpec spec) {
        String priority = spec.at("priorityClassName").textOrEmpty();
        if (!priority.isEmpty() && priorityClass(spec).isEmpty() && complete.contains(ClusterKind.PRIORITY_CLASSES)) {
            return Optional.of(Reason.PRIORITY_CLASS.saying("no PriorityClass with name " + priority + " was found"));
        }
        String name = spec.at("runtimeClassName").textOrEmpty();
        RuntimeClass runtime = runtimeClasses.get(name);
        if (runtime == null) {
            return !name.isEmpty() && complete.contains(ClusterKind.RUNTIME_CLASSES)
                    ? Optional.of(Reason.RUNTIME_CLASS.saying("pod rejected: RuntimeClass \"" + name + "\" not found"))
                    : Optional.empty();
        }
        Resources overhead = Resources.at(spec.at("overhead"));
        if (!overhead.isEmpty() && !overhead.equals(runtime.overhead)) {
            return Optional.of(Reason.RUNTIME_CONFLICT.saying(
                    "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead"));
        }
        for (Map.Entry<String, String> label : spec.at("nodeSelector").texts().entrySet()) {
            String ofClass = runtime.nodeSelector.getOrDefault(label.getKey(), label.getValue());
            if (!ofClass.equals(label.getValue())) {
                return Optional.of(Reason.RUNTIME_CONFLICT.saying(
                        "conflict: runtimeClass.scheduling.nodeSelector[%1$s] = %2$s; pod.spec.nodeSelector[%1$s] = %3$s"
                                .formatted(label.getKey(), ofClass, label.getValue())));
            }
        }
        return Optional.empty();
    }
}
