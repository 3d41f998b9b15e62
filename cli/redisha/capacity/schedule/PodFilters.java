package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import redisha.capacity.schedule.PodCounts.Group;
import redisha.capacity.schedule.PodNeeds.AffinityTerm;
import redisha.capacity.schedule.PodNeeds.SpreadConstraint;
import redisha.capacity.schedule.Scheduler.Check;

/** The filters that look at the other pods. */
final class PodFilters {
    /** The pods are spread over the domains of a topology key as evenly as the constraint demands. */
    static Check spread(Pod pod, ClusterState state) {
        if (pod.needs().spread().isEmpty()) {
            return Check.PASSED;
        }
        List<Skew> skews = new ArrayList<>();
        pod.needs().spread().forEach(constraint -> skews.add(Skew.of(constraint, pod, state)));
        return node -> {
            for (Skew skew : skews) {
                String place = node.label(skew.constraint.topologyKey());
                if (place == null) {
                    return Reason.SPREAD_LABEL.alone();
                }
                if (skew.after(place) > skew.constraint.maxSkew()) {
                    return Reason.SPREAD.alone();
                }
            }
            return List.of();
        };
    }

    /**
     * By how many pods a domain would exceed the emptiest one.
     *
     * @param counts pods by domain
     * @param least pods in the emptiest domain
     * @param own 1 when the pod itself counts
     */
    private record Skew(SpreadConstraint constraint, Map<String, Integer> counts, long least, int own) {

        static Skew of(SpreadConstraint constraint, Pod pod, ClusterState state) {
            Map<String, Integer> counts = state.counts()
                    .byDomain(
                            Group.of(constraint.selector(), pod.namespace()),
                            constraint.topologyKey(),
                            node -> makesPlace(constraint, pod, node));
            // Without any place there is nothing to be ahead of.
            long least = counts.isEmpty() ? Integer.MAX_VALUE : Collections.min(counts.values());
            return new Skew(
                    constraint,
                    counts,
                    counts.size() < constraint.minDomains() ? 0 : least,
                    constraint.selector().matches(pod.labels()) ? 1 : 0);
        }

        long after(String place) {
            return counts.getOrDefault(place, 0) + own - least;
        }

        private static boolean makesPlace(SpreadConstraint constraint, Pod pod, NodeState node) {
            return pod.needs().spread().stream().allMatch(each -> node.label(each.topologyKey()) != null)
                    && (!constraint.honorsAffinity() || pod.needs().allows(node.node()))
                    && (!constraint.honorsTaints()
                            || pod.needs().untolerated(node.node()).isEmpty());
        }
    }

    /** The pod's required affinity and anti-affinity hold, and so does the anti-affinity of the pods that run already. */
    static Check affinity(Pod pod, ClusterState state) {
        Nearness nearness = Nearness.of(pod, state);
        Map<String, Set<String>> avoided = avoided(pod, state);
        Map<String, Set<String>> forbidden = state.counts().forbiddenFor(pod);
        return node -> {
            if (!nearness.allows(node)) {
                return Reason.POD_AFFINITY.alone();
            }
            if (isIn(avoided, node)) {
                return Reason.ANTI_AFFINITY.alone();
            }
            return isIn(forbidden, node) ? Reason.ANTI_AFFINITY_OF_OTHERS.alone() : List.of();
        };
    }

    private static Map<String, Set<String>> avoided(Pod pod, ClusterState state) {
        Map<String, Set<String>> avoided = new HashMap<>();
        for (AffinityTerm term : pod.needs().antiAffinity()) {
            avoided.computeIfAbsent(term.topologyKey(), key -> new HashSet<>())
                    .addAll(taken(Group.of(List.of(term)), term.topologyKey(), state));
        }
        return avoided;
    }

    /** The values of the topology key where a pod of the group runs. */
    private static Set<String> taken(Group group, String topologyKey, ClusterState state) {
        Map<String, Integer> counts = state.counts().byDomain(group, topologyKey, node -> true);
        counts.values().removeIf(count -> count == 0);
        return counts.keySet();
    }

    private static boolean isIn(Map<String, Set<String>> places, NodeState node) {
        for (Map.Entry<String, Set<String>> each : places.entrySet()) {
            if (each.getValue().contains(node.label(each.getKey()))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Required affinity.
     *
     * @param places where a pod that every term selects runs: label values by topology key
     * @param first no such pod runs yet, and the terms select the pod itself, so that it may be the first
     */
    private record Nearness(Map<String, Set<String>> places, boolean first) {

        static Nearness of(Pod pod, ClusterState state) {
            List<AffinityTerm> terms = pod.needs().affinity();
            Group sought = Group.of(terms);
            Map<String, Set<String>> places = new HashMap<>();
            for (AffinityTerm term : terms) {
                places.computeIfAbsent(term.topologyKey(), key -> taken(sought, key, state));
            }
            boolean alone = places.values().stream().allMatch(Set::isEmpty);
            return new Nearness(places, alone && sought.has(pod, state.cluster().labelsOf(pod.namespace())));
        }

        boolean allows(NodeState node) {
            for (Map.Entry<String, Set<String>> each : places.entrySet()) {
                String place = node.label(each.getKey());
                if (place == null || !(first || each.getValue().contains(place))) {
                    return false;
                }
            }
            return true;
        }
    }
}
