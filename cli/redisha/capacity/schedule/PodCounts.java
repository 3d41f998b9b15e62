package redisha.capacity.schedule;

import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.capacity.schedule.PodNeeds.AffinityTerm;
import redisha.capacity.schedule.PodNeeds.Weighted;
import redisha.manifest.Selector;

/**
 * How many pods of a group are on each node: counted when first asked for, and updated from then on, so that a large cluster
 * can be asked many times.
 */
final class PodCounts {
    private final Cluster cluster;
    private final List<NodeState> nodes;
    private final Map<Group, int[]> counts = new HashMap<>();

    /**
     * The nodes of pods that want to be near others, or away from them. Pods of one workload share their needs;
     * where they do not, only time is lost.
     */
    private final Map<PodNeeds, Map<NodeState, Integer>> affine = new IdentityHashMap<>();

    PodCounts(Cluster cluster, List<NodeState> nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
    }

    /**
     * Pods that are counted together.
     *
     * @param terms all of them must select the pod; their topology keys are ignored
     * @param withTerminating pods that are being deleted count too
     */
    record Group(List<AffinityTerm> terms, boolean withTerminating) {

        static Group of(List<AffinityTerm> terms) {
            return new Group(terms, true);
        }

        /** Pods of one namespace that are not being deleted. */
        static Group of(Selector selector, String namespace) {
            return new Group(List.of(new AffinityTerm(selector, List.of(namespace), Selector.NOTHING, "")), false);
        }

        /** @param namespace labels of the pod's namespace */
        boolean has(Pod pod, Map<String, String> namespace) {
            if (!withTerminating && pod.state() == Pod.State.TERMINATING) {
                return false;
            }
            for (AffinityTerm term : terms) {
                if (!term.selects(pod, namespace)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Pods of the group on each node, by the node's index. The array is updated later, and must not be changed. */
    int[] byNode(Group group) {
        return counts.computeIfAbsent(group, this::count);
    }

    /** Pods of the group by the value of the topology key, 0 included. */
    Map<String, Integer> byDomain(Group group, String topologyKey, Predicate<NodeState> counted) {
        int[] count = byNode(group);
        Map<String, Integer> domains = new HashMap<>();
        for (NodeState node : nodes) {
            String domain = node.label(topologyKey);
            if (domain != null && counted.test(node)) {
                domains.merge(domain, count[node.index()], Integer::sum);
            }
        }
        return domains;
    }

    /** Where the required anti-affinity of running pods forbids a new pod: label values by topology key. */
    Map<String, Set<String>> forbiddenFor(Pod newPod) {
        Map<String, String> namespace = cluster.labelsOf(newPod.namespace());
        Map<String, Set<String>> forbidden = new HashMap<>();
        affine.forEach((needs, on) -> {
            for (AffinityTerm term : needs.antiAffinity()) {
                if (!on.isEmpty() && term.selects(newPod, namespace)) {
                    Set<String> domains = forbidden.computeIfAbsent(term.topologyKey(), key -> new HashSet<>());
                    on.keySet().stream()
                            .map(node -> node.label(term.topologyKey()))
                            .filter(Objects::nonNull)
                            .forEach(domains::add);
                }
            }
        });
        return forbidden;
    }

    /** How much the running pods want a new one near them: by topology key and label value. Required affinity counts as 1. */
    Map<String, Map<String, Long>> wanting(Pod newPod) {
        Map<String, String> namespace = cluster.labelsOf(newPod.namespace());
        Map<String, Map<String, Long>> wanting = new HashMap<>();
        affine.forEach((needs, on) -> Stream.concat(
                        needs.affinity().stream().map(term -> new Weighted<>(term, 1)), needs.prefers().pods().stream())
                .filter(term -> term.preferred().selects(newPod, namespace))
                .forEach(term -> {
                    String key = term.preferred().topologyKey();
                    Map<String, Long> places = wanting.computeIfAbsent(key, each -> new HashMap<>());
                    on.forEach((node, count) ->
                            places.merge(String.valueOf(node.label(key)), (long) count * term.weight(), Long::sum));
                }));
        return wanting;
    }

    /** @param by 1 for a pod that came to a node, -1 for one that left */
    void changed(Pod pod, NodeState node, int by) {
        Map<String, String> namespace = counts.isEmpty() ? Map.of() : cluster.labelsOf(pod.namespace());
        counts.forEach((group, count) -> {
            if (group.has(pod, namespace)) {
                count[node.index()] += by;
            }
        });
        if (!(pod.needs().antiAffinity().isEmpty()
                && pod.needs().affinity().isEmpty()
                && pod.needs().prefers().pods().isEmpty())) {
            affine.computeIfAbsent(pod.needs(), key -> new HashMap<>())
                    .merge(node, by, (old, more) -> old + more == 0 ? null : Integer.valueOf(old + more));
        }
    }

    private int[] count(Group group) {
        int[] count = new int[nodes.size()];
        Map<String, Map<String, String>> namespaces = new HashMap<>();
        for (NodeState node : nodes) {
            for (Pod pod : node.pods()) {
                if (group.has(pod, namespaces.computeIfAbsent(pod.namespace(), cluster::labelsOf))) {
                    count[node.index()]++;
                }
            }
        }
        return count;
    }
}
