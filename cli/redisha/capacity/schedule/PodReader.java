package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.capacity.schedule.Admission.PriorityClass;
import redisha.capacity.schedule.Admission.RuntimeClass;
import redisha.capacity.schedule.PodNeeds.Admitted;
import redisha.capacity.schedule.PodNeeds.AffinityTerm;
import redisha.capacity.schedule.PodNeeds.ContainerNeeds;
import redisha.capacity.schedule.PodNeeds.HostPort;
import redisha.capacity.schedule.PodNeeds.Preferences;
import redisha.capacity.schedule.PodNeeds.Priority;
import redisha.capacity.schedule.PodNeeds.SpreadConstraint;
import redisha.capacity.schedule.PodNeeds.Toleration;
import redisha.capacity.schedule.PodNeeds.Weighted;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.PodSpec;
import redisha.manifest.Selector;
import redisha.manifest.Selector.Requirement;

/**
 * Reads pods for scheduling. Use one reader for a whole cluster: equal labels and needs become one object.
 *
 * <p>A {@link redisha.finding.UserError} is thrown when an amount cannot be understood.
 */
final class PodReader {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    /** What the scheduler's scores take for a container that requests nothing. */
    private static final Resources UNSAID = new Resources(Map.of(Resources.CPU, 100L, Resources.MEMORY, 200L << 20));

    private final boolean labelKeysInAffinity;
    private final Admission admission;
    private final Map<PodNeeds, PodNeeds> knownNeeds = new HashMap<>();
    private final Map<Map<String, String>, Map<String, String>> knownLabels = new HashMap<>();

    /**
     * @param labelKeysInAffinity the API server knows {@code matchLabelKeys} of pod affinity, as from Kubernetes 1.31 on
     * @param admission what changes new pods; pods that exist have these changes
     */
    PodReader(boolean labelKeysInAffinity, Admission admission) {
        this.labelKeysInAffinity = labelKeysInAffinity;
        this.admission = admission;
    }

    /** A pod of a cluster. */
    Pod pod(Manifest pod) {
        String namespace = pod.namespaceOr("default");
        Map<String, String> labels =
                knownLabels.computeIfAbsent(pod.at("metadata", "labels").texts(), each -> each);
        PodSpec spec = new PodSpec(pod.at("spec"));
        return new Pod(
                namespace,
                pod.name(),
                spec.at("nodeName").textOrEmpty(),
                owner(pod),
                labels,
                state(pod),
                needs(spec, namespace, labels, Optional.empty()),
                claims(spec, pod.name()));
    }

    private static String owner(Manifest pod) {
        return pod.at("metadata", "ownerReferences").items().stream()
                .filter(owner -> owner.at("controller").isTrue())
                .map(owner ->
                        owner.at("kind").textOrEmpty() + "/" + owner.at("name").textOrEmpty())
                .findFirst()
                .orElse("");
    }

    private static Pod.State state(Manifest pod) {
        String phase = pod.at("status", "phase").textOrEmpty();
        if (phase.equals("Succeeded") || phase.equals("Failed")) {
            return Pod.State.TERMINATED;
        }
        return pod.at("metadata", "deletionTimestamp").exists() ? Pod.State.TERMINATING : Pod.State.ACTIVE;
    }

    /** The names of the claims that a pod mounts; an ephemeral volume's claim is named after the pod. */
    static List<String> claims(PodSpec spec, String pod) {
        return spec.volumes().stream()
                .filter(volume -> volume.at("persistentVolumeClaim").exists()
                        || volume.at("ephemeral").exists())
                .map(volume -> volume.at("persistentVolumeClaim").exists()
                        ? volume.at("persistentVolumeClaim", "claimName").textOrEmpty()
                        : pod + "-" + volume.at("name").textOrEmpty())
                .toList();
    }

    /**
     * @param labels the pod's own, which {@code matchLabelKeys} looks up
     * @param refusal why the API server does not create the pod; empty when it does
     */
    PodNeeds needs(PodSpec spec, String namespace, Map<String, String> labels, Optional<Refusal> refusal) {
        List<ContainerNeeds> containers = containers(spec, namespace);
        RuntimeClass runtime = admission.runtimeClass(spec).orElse(RuntimeClass.NONE);
        Resources overhead = runtime.overhead().orElse(Resources.at(spec.at("overhead")));
        List<Toleration> tolerations = new ArrayList<>(tolerations(spec.at("tolerations")));
        tolerations.addAll(runtime.tolerations());
        Map<String, String> nodeSelector = new TreeMap<>(runtime.nodeSelector());
        nodeSelector.putAll(spec.at("nodeSelector").texts());
        PodNeeds needs = new PodNeeds(
                containers,
                requests(spec, containers, Resources.NONE).plus(overhead),
                limits(spec, containers, overhead),
                tolerations,
                nodeSelector,
                NodeSelector.of(spec.at("affinity", "nodeAffinity", REQUIRED)),
                terms(spec.at("affinity", "podAffinity", REQUIRED), namespace, labels),
                terms(spec.at("affinity", "podAntiAffinity", REQUIRED), namespace, labels),
                spread(spec, "DoNotSchedule", labels),
                hostPorts(spec),
                preferences(spec, requests(spec, containers, UNSAID).plus(overhead), namespace, labels),
                admitted(spec, containers, runtime, refusal));
        PodNeeds same = knownNeeds.putIfAbsent(needs, needs);
        return same == null ? needs : same;
    }

    private Admitted admitted(
            PodSpec spec, List<ContainerNeeds> containers, RuntimeClass runtime, Optional<Refusal> refusal) {
        PriorityClass priority = admission
                .priorityClass(spec)
                .orElse(new PriorityClass(
                        spec.at("priorityClassName").textOrEmpty(),
                        spec.at("priority").integerOr(0),
                        true,
                        false));
        Resources podLevel = resources(spec, "requests").max(resources(spec, "limits"));
        Resources any = podLevel;
        for (ContainerNeeds container : containers) {
            any = any.max(container.requests()).max(container.limits());
        }
        Map<String, String> scopes = new HashMap<>();
        scopes.put(spec.at("activeDeadlineSeconds").exists() ? "Terminating" : "NotTerminating", "");
        scopes.put(any.of(Resources.CPU) > 0 || any.of(Resources.MEMORY) > 0 ? "NotBestEffort" : "BestEffort", "");
        if (!priority.name().isEmpty()) {
            scopes.put("PriorityClass", priority.name());
        }
        if (looksAtOtherNamespaces(spec)) {
            scopes.put("CrossNamespacePodAffinity", "");
        }
        return new Admitted(
                refusal,
                runtime.demands(spec.at("runtimeClassName").textOrEmpty()),
                new Priority(
                        priority.value(),
                        priority.preempts(),
                        spec.manifest().at("status", "nominatedNodeName").textOrEmpty()),
                scopes,
                !podLevel.isEmpty());
    }

    private static boolean looksAtOtherNamespaces(PodSpec spec) {
        List<Field> terms = new ArrayList<>();
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            terms.addAll(spec.at("affinity", kind, REQUIRED).items());
            for (Field preferred : spec.at("affinity", kind, PREFERRED).items()) {
                terms.add(preferred.at("podAffinityTerm"));
            }
        }
        return terms.stream()
                .anyMatch(term -> !term.at("namespaces").isEmptyOrAbsent()
                        || term.at("namespaceSelector").exists());
    }

    private Preferences preferences(PodSpec spec, Resources requests, String namespace, Map<String, String> labels) {
        Field affinity = spec.at("affinity");
        List<Weighted<AffinityTerm>> pods = new ArrayList<>();
        for (Field near : affinity.at("podAffinity", PREFERRED).items()) {
            pods.add(new Weighted<>(term(near.at("podAffinityTerm"), namespace, labels), weight(near)));
        }
        for (Field away : affinity.at("podAntiAffinity", PREFERRED).items()) {
            pods.add(new Weighted<>(term(away.at("podAffinityTerm"), namespace, labels), -weight(away)));
        }
        return new Preferences(
                requests,
                pods,
                affinity.at("nodeAffinity", PREFERRED).items().stream()
                        .map(each -> new Weighted<>(NodeSelector.ofTerm(each.at("preference")), weight(each)))
                        .toList(),
                spread(spec, "ScheduleAnyway", labels),
                false);
    }

    private static int weight(Field preference) {
        return preference.at("weight").integerOr(1);
    }

    static List<Toleration> tolerations(Field list) {
        return list.items().stream().map(PodReader::toleration).toList();
    }

    private static Toleration toleration(Field toleration) {
        return new Toleration(
                toleration.at("key").textOrEmpty(),
                toleration.at("operator").textOrEmpty().equals("Exists"),
                toleration.at("value").textOrEmpty(),
                toleration.at("effect").textOrEmpty());
    }

    private List<AffinityTerm> terms(Field terms, String namespace, Map<String, String> labels) {
        return terms.items().stream().map(term -> term(term, namespace, labels)).toList();
    }

    private AffinityTerm term(Field term, String namespace, Map<String, String> labels) {
        List<String> namespaces = term.at("namespaces").words();
        boolean own = namespaces.isEmpty() && !term.at("namespaceSelector").exists();
        return new AffinityTerm(
                selector(term, labels, labelKeysInAffinity),
                own ? List.of(namespace) : namespaces,
                Selector.of(term.at("namespaceSelector"), Selector.NOTHING),
                term.at("topologyKey").textOrEmpty());
    }

    /** With the pod's own values of the keys, as the API server adds them; keys that the pod lacks are ignored. */
    private static Selector selector(Field term, Map<String, String> labels, boolean withLabelKeys) {
        Selector selector = Selector.of(term.at("labelSelector"), Selector.NOTHING);
        if (withLabelKeys) {
            for (String key : present(term.at("matchLabelKeys"), labels)) {
                selector = selector.and(Requirement.is(key, labels.get(key)));
            }
            for (String key : present(term.at("mismatchLabelKeys"), labels)) {
                selector = selector.and(Requirement.isNot(key, labels.get(key)));
            }
        }
        return selector;
    }

    private static List<SpreadConstraint> spread(PodSpec spec, String otherwise, Map<String, String> labels) {
        return spec.at("topologySpreadConstraints").items().stream()
                .filter(each -> each.at("whenUnsatisfiable").textOrEmpty().equals(otherwise))
                .map(each -> constraint(each, labels))
                .toList();
    }

    private static SpreadConstraint constraint(Field constraint, Map<String, String> labels) {
        return new SpreadConstraint(
                constraint.at("maxSkew").integerOr(1),
                constraint.at("topologyKey").textOrEmpty(),
                constraint.at("minDomains").integerOr(1),
                selector(constraint, labels, true),
                !constraint.at("nodeAffinityPolicy").textOrEmpty().equals("Ignore"),
                constraint.at("nodeTaintsPolicy").textOrEmpty().equals("Honor"));
    }

    private static List<String> present(Field keys, Map<String, String> labels) {
        return keys.words().stream().filter(labels::containsKey).toList();
    }

    /** On the node's own network a container's port is the node's. */
    private static List<HostPort> hostPorts(PodSpec spec) {
        String key = spec.at("hostNetwork").isTrue() ? "containerPort" : "hostPort";
        return spec.ports().stream()
                .filter(port -> port.field().at(key).integerOr(0) > 0)
                .map(port -> new HostPort(
                        port.field().at("hostIP").text().orElse("0.0.0.0"),
                        port.protocol(),
                        port.field().at(key).integerOr(0)))
                .toList();
    }

    /** Without a request a container asks for its limit, and what is still missing comes from the LimitRanges. */
    private List<ContainerNeeds> containers(PodSpec spec, String namespace) {
        return Stream.concat(
                        spec.initContainers().stream().map(each -> container(spec, each, true, namespace)),
                        spec.containers().stream().map(each -> container(spec, each, false, namespace)))
                .toList();
    }

    private ContainerNeeds container(PodSpec spec, Container container, boolean init, String namespace) {
        Resources limits = resources(container, "limits");
        Resources requests = resources(container, "requests").orElse(limits);
        for (LimitRange range : admission.limitRanges().values()) {
            if (range.namespace().equals(namespace)) {
                requests = requests.orElse(range.defaults(LimitRange.Limit::request));
                limits = limits.orElse(range.defaults(LimitRange.Limit::limit));
            }
        }
        boolean known = Resources.areKnownIn(container) && Resources.areKnownIn(spec);
        return new ContainerNeeds(container.name(), init, init && container.isSidecar(), requests, limits, known);
    }

    /**
     * What a whole pod asks for, without its overhead. The source is {@code k8s.io/component-helpers/resource}.
     *
     * @param unsaid what counts for a container without requests
     */
    private static Resources requests(PodSpec spec, List<ContainerNeeds> containers, Resources unsaid) {
        Resources together = together(containers, each -> each.requests().orElse(unsaid));
        TreeMap<String, Long> onlyLimited =
                new TreeMap<>(resources(spec, "limits").amounts());
        onlyLimited.keySet().removeAll(together.amounts().keySet());
        return resources(spec, "requests").orElse(new Resources(onlyLimited)).orElse(together);
    }

    private static Resources limits(PodSpec spec, List<ContainerNeeds> containers, Resources overhead) {
        Resources limits = resources(spec, "limits").orElse(together(containers, ContainerNeeds::limits));
        return limits.isEmpty() ? limits : limits.plus(overhead);
    }

    /** Containers run together, init containers one after the other, and a sidecar runs beside what starts after it. */
    private static Resources together(List<ContainerNeeds> containers, Function<ContainerNeeds, Resources> amounts) {
        Resources running = Resources.NONE;
        Resources sidecars = Resources.NONE;
        Resources starting = Resources.NONE;
        for (ContainerNeeds container : containers) {
            Resources own = amounts.apply(container);
            if (container.init()) {
                starting = starting.max(own.plus(sidecars));
            } else {
                running = running.plus(own);
            }
            if (container.sidecar()) {
                sidecars = sidecars.plus(own);
            }
        }
        return running.plus(sidecars).max(starting);
    }

    private static Resources resources(Field holder, String what) {
        return Resources.knownAt(holder.at("resources", what));
    }
}
