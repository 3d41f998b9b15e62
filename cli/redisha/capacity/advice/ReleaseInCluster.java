package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.Capacity;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.ReleasePods;

/**
 * A release and a cluster, as they are and as they would be after a change.
 *
 * @param values empty when only the manifests are known
 */
public record ReleaseInCluster(Cluster cluster, ReleasePods release, Optional<ReleaseValues> values) {

    /**
     * The capacity after a change; empty when the values contradict it.
     *
     * @param thorough takes longer, and finds out whether it depends on luck
     */
    Optional<Capacity> after(Change change, boolean thorough) {
        return with(change).map(then -> Capacity.after(then.cluster, then.release, thorough, change.isOfValues()));
    }

    /** Cluster and release after a change, with the values as they were before it. */
    Optional<ReleaseInCluster> with(Change change) {
        Cluster edited = cluster;
        for (Change.Action action : change.actions()) {
            edited = action.effect().apply(edited);
        }
        List<Node> nodes = new ArrayList<>(edited.nodes());
        nodes.addAll(change.nodes());
        Cluster then = edited.withNodes(nodes);
        return changed(change).map(each -> new ReleaseInCluster(then, each, values));
    }

    private Optional<ReleasePods> changed(Change change) {
        return change.settings().isEmpty()
                ? Optional.of(release)
                : values.flatMap(each -> each.with(change.settings()));
    }

    /**
     * The command that deletes the pods that wait for a node: a StatefulSet that starts one pod after the other does not
     * replace them when its template changes. Null when the change needs none.
     */
    String afterwards(Change change) {
        Set<String> wanted = changed(change).stream()
                .flatMap(changed -> changed.sets().stream())
                .filter(PodSet::ordered)
                .flatMap(set -> set.pods().stream())
                .map(each -> each.pod().id())
                .collect(Collectors.toSet());
        List<Pod> waiting = cluster.pods().stream()
                .filter(pod -> pod.nodeName().isEmpty() && pod.state() == Pod.State.ACTIVE && wanted.contains(pod.id()))
                .toList();
        return waiting.isEmpty() || !change.isOfValues()
                ? null
                : "kubectl delete pod " + waiting.stream().map(Pod::name).collect(Collectors.joining(" ")) + " -n "
                        + waiting.get(0).namespace();
    }

    /** The claims of the release that exist. */
    Stream<Cluster.Claim> existingClaims() {
        Set<String> ids = release.inOrder().stream()
                .flatMap(member -> member.wanted().claims().stream())
                .map(Cluster.Claim::id)
                .collect(Collectors.toSet());
        return cluster.claims().stream().filter(claim -> ids.contains(claim.id()));
    }

    /** Whether a pod or a claim of the release exists, so that the StatefulSet's volumes can no longer be changed. */
    boolean isInstalled() {
        return cluster.pods().stream().anyMatch(release::owns)
                || existingClaims().findAny().isPresent();
    }

    /** Whether a Redis pod runs, or has a volume. */
    boolean mayHoldData() {
        return existingClaims().anyMatch(Cluster.Claim::isBound)
                || cluster.pods().stream().filter(Pod::holdsNode).anyMatch(pod -> release.sets().stream()
                        .anyMatch(set -> set.role() == Role.REDIS && set.owns(pod)));
    }

    boolean has(Role role) {
        return release.sets().stream().anyMatch(workload -> workload.role() == role);
    }

    int mostReplicas() {
        return release.sets().stream().mapToInt(PodSet::replicas).max().orElse(0);
    }
}
