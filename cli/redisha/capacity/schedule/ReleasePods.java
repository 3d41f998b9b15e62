package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.manifest.IntOrPercent;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;

/**
 * The pods that a release puts into a cluster.
 *
 * @param sets in the order of the manifests
 * @param jobs the pods that run only for a while
 * @param claims those that are objects of their own
 * @param keepsClientsInZone whether a Service of its proxies does; see {@link ProxyZones}
 * @param manifests all that it was read from, for {@link NotJudged}
 * @param minor the minor release of Kubernetes 1 that it was read for
 */
public record ReleasePods(
        List<PodSet> sets,
        List<JobPod> jobs,
        List<Budget> budgets,
        List<Claim> claims,
        boolean keepsClientsInZone,
        List<Manifest> manifests,
        int minor) {

    /**
     * A PodDisruptionBudget.
     *
     * @param minAvailable empty when it says {@code maxUnavailable}
     * @param maxUnavailable empty when it says {@code minAvailable}
     */
    public record Budget(
            String namespace,
            String name,
            Selector selector,
            Optional<IntOrPercent> minAvailable,
            Optional<IntOrPercent> maxUnavailable) {

        public boolean covers(Pod pod) {
            return pod.namespace().equals(namespace) && selector.matches(pod.labels());
        }

        /** How many of its pods must stay healthy; both percentages are rounded up, as the disruption controller does. */
        int desired(int expected) {
            return maxUnavailable
                    .map(most -> Math.max(0, expected - PodSet.count(most.roundedUp(expected))))
                    .or(() -> minAvailable.map(least -> PodSet.count(least.roundedUp(expected))))
                    .orElse(0);
        }

        /** How many of its pods may be evicted now. */
        public int allowed(int expected, int healthy) {
            return Math.max(0, healthy - desired(expected));
        }

        /** {@code PodDisruptionBudget/default/redis-ha}. */
        public String id() {
            return "PodDisruptionBudget/" + namespace + "/" + name;
        }
    }

    /** A wanted pod with the set that it belongs to. */
    public record Member(PodSet set, PodSet.NewPod wanted) {}

    /** The same with the pods that its DaemonSets want in a cluster. */
    public ReleasePods in(Cluster cluster) {
        return new ReleasePods(
                sets.stream()
                        .map(set -> set.isOnEachNode() ? DaemonPods.in(cluster, set) : set)
                        .toList(),
                jobs,
                budgets,
                claims,
                keepsClientsInZone,
                manifests,
                minor);
    }

    /** Whether a pod of the cluster belongs to it from an earlier install. */
    public boolean owns(Pod pod) {
        return sets.stream().anyMatch(set -> set.owns(pod));
    }

    public Stream<Budget> budgetsOf(Pod pod) {
        return budgets.stream().filter(budget -> budget.covers(pod));
    }

    /**
     * The pods in the order in which the controllers create them: all pods of a Deployment at once, those of an ordered
     * StatefulSet one per round.
     */
    public List<Member> inOrder() {
        List<Member> members = new ArrayList<>();
        int rounds = sets.stream().mapToInt(PodSet::replicas).max().orElse(0);
        for (int round = 0; round < rounds; round++) {
            for (PodSet set : sets) {
                if (set.ordered() && round < set.replicas()) {
                    members.add(new Member(set, set.pods().get(round)));
                } else if (!set.ordered() && round == 0) {
                    set.pods().forEach(pod -> members.add(new Member(set, pod)));
                }
            }
        }
        return members;
    }
}
