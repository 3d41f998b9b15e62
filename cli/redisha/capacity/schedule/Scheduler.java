package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import redisha.capacity.schedule.Reason.Refusal;

/** Finds nodes for pods as kube-scheduler does. */
public record Scheduler(ClusterState state) {
    /** In the order in which the scheduler runs them; the first that refuses a node gives the reason. */
    private static final List<BiFunction<Pod, ClusterState, Check>> FILTERS = List.of(
            NodeFilters::unschedulable,
            NodeFilters::nodeName,
            NodeFilters::taints,
            NodeFilters::nodeAffinity,
            NodeFilters::ports,
            NodeFilters::resources,
            VolumeFilters::restrictions,
            VolumeFilters::limits,
            VolumeFilters::binding,
            VolumeFilters::zones,
            PodFilters::spread,
            PodFilters::affinity);

    /** Those that depend on nothing but the node itself: a node that passes them is eligible. */
    private static final List<BiFunction<Pod, ClusterState, Check>> ELIGIBILITY = FILTERS.subList(0, 4);

    /** Checks one node after the other for a pod; valid until the state changes. */
    interface Check {
        Check PASSED = node -> List.of();

        /** Why a node is not possible, in the scheduler's words; empty when it is. */
        List<Refusal> refusals(NodeState node);
    }

    /**
     * The node that a pod would get now. The pod is not bound.
     *
     * @param feared decides between equal nodes: the largest comes first
     */
    public PodPlacement find(Pod pod, ToIntFunction<NodeState> feared) {
        Optional<Refusal> obstacle = VolumeFilters.obstacle(pod, state);
        if (obstacle.isPresent()) {
            return PodPlacement.refused(
                    pod.id(),
                    obstacle.get()
                            .reason()
                            .saying("0/" + state.nodes().size() + " nodes are available: "
                                    + obstacle.get().text() + "."));
        }
        List<Check> checks = checks(pod, FILTERS);
        Map<String, List<Refusal>> refusals = new LinkedHashMap<>();
        List<NodeState> fitting = new ArrayList<>();
        for (NodeState node : candidates(pod)) {
            List<Refusal> reasons = refusals(node, checks);
            if (reasons.isEmpty()) {
                fitting.add(node);
            } else {
                refusals.put(node.name(), reasons);
            }
        }
        if (fitting.isEmpty()) {
            return PodPlacement.pending(pod.id(), refusals);
        }
        List<NodeState> best = NodeScores.best(pod, fitting, state).stream()
                .sorted(Comparator.comparingInt(feared).reversed())
                .toList();
        return PodPlacement.placed(pod.id(), best.get(state.choice(best.size())).name(), refusals);
    }

    /** All nodes that could run a pod, by name. */
    public List<NodeState> fitting(Pod pod) {
        return !pod.needs().admitted().isRefused()
                        && VolumeFilters.obstacle(pod, state).isEmpty()
                ? passing(pod, FILTERS).toList()
                : List.of();
    }

    private Stream<NodeState> passing(Pod pod, List<BiFunction<Pod, ClusterState, Check>> filters) {
        List<Check> checks = checks(pod, filters);
        return candidates(pod).stream().filter(node -> refusals(node, checks).isEmpty());
    }

    /** For the pod of a DaemonSet, the scheduler looks at its node alone. */
    private List<NodeState> candidates(Pod pod) {
        return pod.isOfDaemonSet() && !pod.nodeName().isEmpty() ? List.of(state.node(pod.nodeName())) : state.nodes();
    }

    /** The nodes that the pod's selectors, tolerations and topology keys allow, whatever runs on them. */
    public List<NodeState> eligible(Pod pod) {
        return passing(pod, ELIGIBILITY).filter(node -> hasKeys(node, pod)).toList();
    }

    private static boolean hasKeys(NodeState node, Pod pod) {
        return pod.needs().spread().stream().allMatch(each -> node.label(each.topologyKey()) != null)
                && pod.needs().affinity().stream().allMatch(each -> node.label(each.topologyKey()) != null);
    }

    private List<Check> checks(Pod pod, List<BiFunction<Pod, ClusterState, Check>> filters) {
        return filters.stream().map(filter -> filter.apply(pod, state)).toList();
    }

    private static List<Refusal> refusals(NodeState node, List<Check> checks) {
        for (Check check : checks) {
            List<Refusal> refusals = check.refusals(node);
            if (!refusals.isEmpty()) {
                return refusals;
            }
        }
        return List.of();
    }
}
