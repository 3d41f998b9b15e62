package redisha.capacity.schedule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.capacity.schedule.Node.Taint;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.manifest.Selector;

/**
 * What a pod's spec demands of a node and of the pods around it. Pods of one workload share one instance.
 *
 * @param containers init containers first, each kind in its order
 * @param requests of the whole pod: containers, init containers, overhead
 * @param limits of the whole pod, for quotas
 * @param nodeAffinity only what is required, here and in the terms below
 * @param prefers decides between nodes that do
 */
public record PodNeeds(
        List<ContainerNeeds> containers,
        Resources requests,
        Resources limits,
        List<Toleration> tolerations,
        Map<String, String> nodeSelector,
        NodeSelector nodeAffinity,
        List<AffinityTerm> affinity,
        List<AffinityTerm> antiAffinity,
        List<SpreadConstraint> spread,
        List<HostPort> hostPorts,
        Preferences prefers,
        Admitted admitted) {

    public static final PodNeeds NONE = new PodNeeds(
            List.of(),
            Resources.NONE,
            Resources.NONE,
            List.of(),
            Map.of(),
            NodeSelector.EVERY_NODE,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            new Preferences(Resources.NONE, List.of(), List.of(), List.of(), false),
            new Admitted(
                    Optional.empty(),
                    "",
                    new Priority(0, true, ""),
                    Map.of("NotTerminating", "", "BestEffort", ""),
                    false));

    /**
     * What the API server makes of a pod.
     *
     * @param refusal why it does not create the pod for the classes that it names; empty when it does
     * @param runtime what the RuntimeClass demands of a node, as a sentence; empty for nothing
     * @param scopes the scopes of quotas that the pod is in; that of PriorityClass has the name of the class as its value
     * @param podLevel the pod has resources as a whole, so that quotas ask its containers for none
     */
    public record Admitted(
            Optional<Refusal> refusal,
            String runtime,
            Priority priority,
            Map<String, String> scopes,
            boolean podLevel) {
        boolean isRefused() {
            return refusal.isPresent();
        }
    }

    /**
     * What preemption depends on.
     *
     * @param preempts the pod may evict those of a lower priority
     * @param nominatedNode where the scheduler keeps room for a pod that waits; else empty
     */
    public record Priority(int value, boolean preempts, String nominatedNode) {}

    /** How much a preference counts. */
    public record Weighted<T>(T preferred, int weight) {}

    /**
     * What the scheduler's scores depend on.
     *
     * @param requests those of the pod, where a container without one counts as 100m of cpu and 200 MiB of memory
     * @param pods those to be near to; to be away from when the weight is negative
     * @param spread constraints with {@code ScheduleAnyway}
     * @param spreadByDefault the pod has no constraint of its own, and {@code spread} is what the scheduler takes instead
     */
    public record Preferences(
            Resources requests,
            List<Weighted<AffinityTerm>> pods,
            List<Weighted<NodeSelector>> nodes,
            List<SpreadConstraint> spread,
            boolean spreadByDefault) {}

    /**
     * What a container asks for.
     *
     * @param init it runs before the ordinary ones
     * @param sidecar an init container that goes on running
     * @param known no placeholder stands in its resources, or in those of its pod as a whole
     */
    public record ContainerNeeds(
            String name, boolean init, boolean sidecar, Resources requests, Resources limits, boolean known) {}

    /**
     * A taint that a pod accepts.
     *
     * @param key empty for every key
     * @param exists any value is accepted
     * @param value what the taint's value must be, unless any is accepted
     * @param effect empty for every effect
     */
    public record Toleration(String key, boolean exists, String value, String effect) {
        public boolean tolerates(Taint taint) {
            return (effect.isEmpty() || effect.equals(taint.effect()))
                    && (key.isEmpty() ? exists : key.equals(taint.key()))
                    && (exists || value.equals(taint.value()));
        }
    }

    /**
     * Pods that a pod must be near to, or away from. {@code matchLabelKeys} and {@code mismatchLabelKeys} are part of the
     * selector here, as the API server writes them.
     *
     * @param selector labels of those pods
     * @param namespaces where those pods are; the pod's own namespace when the object names none
     * @param namespaceSelector labels of more namespaces where they are
     * @param topologyKey the node label whose value two pods share when they are near each other
     */
    public record AffinityTerm(
            Selector selector, List<String> namespaces, Selector namespaceSelector, String topologyKey) {
        /** @param namespace labels of the pod's namespace */
        public boolean selects(Pod pod, Map<String, String> namespace) {
            return (namespaces.contains(pod.namespace()) || namespaceSelector.matches(namespace))
                    && selector.matches(pod.labels());
        }
    }

    /**
     * A topology spread constraint. {@code matchLabelKeys} are part of the selector here.
     *
     * @param maxSkew how many more pods than the emptiest domain a domain may hold
     * @param topologyKey the node label whose values are the domains
     * @param minDomains with fewer domains than this, the emptiest counts as empty
     * @param selector the pods that are counted, in the pod's own namespace
     * @param honorsAffinity only nodes that the pod's node affinity and selector allow make domains
     * @param honorsTaints only nodes whose taints the pod tolerates make domains
     */
    public record SpreadConstraint(
            int maxSkew,
            String topologyKey,
            int minDomains,
            Selector selector,
            boolean honorsAffinity,
            boolean honorsTaints) {}

    /** A port that a pod takes on its node; the address {@code 0.0.0.0} is every address. */
    public record HostPort(String address, String protocol, int port) {
        private static final String EVERY_ADDRESS = "0.0.0.0";

        public boolean conflictsWith(HostPort other) {
            return port == other.port
                    && protocol.equals(other.protocol)
                    && (address.equals(other.address)
                            || address.equals(EVERY_ADDRESS)
                            || other.address.equals(EVERY_ADDRESS));
        }
    }

    /** The same for a pod without spread constraints, whose workload the scheduler spreads of its own accord. */
    PodNeeds spreadByDefault(Selector workload) {
        List<SpreadConstraint> constraints = List.of(
                new SpreadConstraint(3, Node.HOSTNAME, 1, workload, true, false),
                new SpreadConstraint(5, Node.ZONE, 1, workload, true, false));
        return new PodNeeds(
                containers,
                requests,
                limits,
                tolerations,
                nodeSelector,
                nodeAffinity,
                affinity,
                antiAffinity,
                spread,
                hostPorts,
                new Preferences(prefers.requests, prefers.pods, prefers.nodes, constraints, true),
                admitted);
    }

    /** The same with more tolerations. */
    PodNeeds tolerating(List<Toleration> more) {
        return new PodNeeds(
                containers,
                requests,
                limits,
                Stream.concat(tolerations.stream(), more.stream()).toList(),
                nodeSelector,
                nodeAffinity,
                affinity,
                antiAffinity,
                spread,
                hostPorts,
                prefers,
                admitted);
    }

    public boolean tolerates(Taint taint) {
        return tolerations.stream().anyMatch(each -> each.tolerates(taint));
    }

    /** The first taint that keeps the pod off a node. */
    public Optional<Taint> untolerated(Node node) {
        return node.taints().stream()
                .filter(taint -> taint.isBinding() && !tolerates(taint))
                .findFirst();
    }

    /** Whether the node selector and the required node affinity both match a node. */
    public boolean allows(Node node) {
        return nodeSelector.entrySet().stream()
                        .allMatch(label -> label.getValue().equals(node.labels().get(label.getKey())))
                && nodeAffinity.matches(node);
    }
}
