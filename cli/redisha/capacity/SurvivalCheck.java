package redisha.capacity;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.capacity.RunningPods.Snapshot;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.NodeState;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodNeeds.AffinityTerm;
import redisha.capacity.schedule.PodNeeds.SpreadConstraint;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.ProxyZones;
import redisha.capacity.schedule.ReleasePods.Budget;
import redisha.capacity.schedule.ReleasePods.Member;

/**
 * Takes nodes away, looks at what is left of a release, and puts them back.
 *
 * @param missing pods that have no node before a loss
 */
record SurvivalCheck(RunningPods running, List<String> missing) {
    private static final List<String> WIDER = List.of(Node.ZONE, Node.REGION);
    private static final Snapshot NONE = new Snapshot(List.of(), List.of());

    static SurvivalCheck of(RunningPods running) {
        return new SurvivalCheck(
                running,
                running.complete(running.release().inOrder()).stream()
                        .map(PodPlacement::pod)
                        .toList());
    }

    Survival ask() {
        List<NodeLoss> losses = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (String node : holding()) {
            losses.add(lost(NodeLoss.Kind.NODE_LOST, node, List.of(node)));
            losses.add(drained(node));
        }
        for (String key : widerTopologies()) {
            Map<String, List<String>> places = places(key);
            if (places.size() == 1) {
                notes.add("all nodes have " + key + "="
                        + places.keySet().iterator().next());
            } else {
                places.forEach((place, nodes) -> losses.add(lost(NodeLoss.Kind.PLACE_LOST, key + "=" + place, nodes)));
            }
        }
        standings().stream()
                .filter(standing -> !standing.holds())
                .forEach(standing -> notes.add(standing.left() + " of " + standing.of() + " pods of "
                        + standing.workload() + " run before any loss, and " + standing.least() + " must"));
        notes.addAll(zonesWithOneProxy());
        Fit before = Fit.of(standings().stream().allMatch(NodeLoss.Standing::holds));
        Fit verdict = losses.stream().map(NodeLoss::verdict).reduce(before, Fit::worse);
        return new Survival(verdict, losses, notes);
    }

    private List<String> zonesWithOneProxy() {
        if (!running.release().keepsClientsInZone()) {
            return List.of();
        }
        List<String> proxies = running.release().sets().stream()
                .filter(set -> set.role() == PodSet.Role.PROXY)
                .flatMap(set -> running.of(set).stream())
                .map(Pod::nodeName)
                .toList();
        return ProxyZones.dependingOnOne(
                        running.state().nodes().stream().map(NodeState::node).toList(), proxies)
                .stream()
                .map(zone -> zone + ". Run a proxy on every node, or set haproxy.service.trafficDistribution=none")
                .toList();
    }

    /**
     * The nodes stay in the cluster. Other controllers replace their pods while the old ones are Terminating, but a
     * StatefulSet waits until somebody says that the node is shut down.
     */
    NodeLoss lost(NodeLoss.Kind kind, String what, List<String> nodes) {
        Snapshot before = running.snapshot();
        List<Pod> gone = before.bound().stream()
                .filter(pod -> nodes.contains(pod.nodeName()))
                .toList();
        Map<String, List<Pod>> others = new LinkedHashMap<>();
        for (String node : nodes) {
            List<Pod> there = new ArrayList<>(running.state().lose(node));
            there.removeAll(gone);
            others.put(node, there);
        }
        gone.forEach(running::delete);
        List<NodeLoss.Standing> standings = standings();
        List<PodPlacement> moved = new ArrayList<>(replaced(set -> !set.isNumbered()));
        nodes.forEach(node -> running.state().evict(node, pod -> true));
        moved.addAll(replaced(PodSet::isNumbered));

        running.restore(NONE);
        others.forEach(running.state()::recover);
        running.restore(before);
        NodeLoss loss = loss(kind, what, true, moved, standings, new ArrayList<>());
        gone.stream()
                .filter(pod -> running.release().sets().stream().anyMatch(set -> set.isNumbered() && set.owns(pod)))
                .forEach(pod -> loss.reasons()
                        .add(pod.id() + " stays Terminating until the node is deleted (kubectl delete node "
                                + pod.nodeName() + ") or marked as shut down (kubectl taint node " + pod.nodeName()
                                + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute)"));
        return loss;
    }

    /**
     * All pods of the node are evicted at once, as far as budgets allow; the others follow when the first are
     * replaced. The pods of DaemonSets stay.
     */
    NodeLoss drained(String name) {
        Snapshot before = running.snapshot();
        Node node = running.state().replace(running.state().node(name).node().cordoned());
        List<Pod> others =
                running.state().evict(name, pod -> !running.pods().containsKey(pod.id()) && !pod.isOfDaemonSet());
        Map<String, PodPlacement> moved = new LinkedHashMap<>();
        List<NodeLoss.Standing> worst = standings();
        List<Pod> left = new ArrayList<>(running.on(name));
        left.removeIf(Pod::isOfDaemonSet);
        List<String> reasons = new ArrayList<>();
        while (!left.isEmpty() && reasons.isEmpty()) {
            int count = left.size();
            left.removeIf(pod -> evict(pod, before.bound()));
            if (left.size() == count) {
                left.forEach(pod -> reasons.add(pod.name() + " cannot be evicted: "
                        + guarded(pod, before.bound()).orElseThrow()));
            }
            worst = worse(worst, standings());
            replaced(set -> true).forEach(each -> moved.put(each.pod(), each));
        }
        running.restore(NONE);
        running.state().recover(name, others);
        running.state().replace(node);
        running.restore(before);
        return loss(NodeLoss.Kind.NODE_DRAINED, name, reasons.isEmpty(), List.copyOf(moved.values()), worst, reasons);
    }

    /** The pod of a DaemonSet goes to no other node. */
    private List<PodPlacement> replaced(Predicate<PodSet> which) {
        List<Member> moving = running.release().inOrder().stream()
                .filter(member -> !member.set().isOnEachNode() && which.test(member.set()))
                .toList();
        return running.complete(moving).stream()
                .filter(placement -> !missing.contains(placement.pod()))
                .toList();
    }

    private boolean evict(Pod pod, List<Pod> before) {
        boolean free = guarded(pod, before).isEmpty();
        if (free) {
            running.delete(pod);
        }
        return free;
    }

    private NodeLoss loss(
            NodeLoss.Kind kind,
            String what,
            boolean ends,
            List<PodPlacement> moved,
            List<NodeLoss.Standing> standings,
            List<String> reasons) {
        Fit verdict = Fit.of(ends && standings.stream().allMatch(NodeLoss.Standing::holds));
        for (NodeLoss.Standing standing : standings) {
            if (!standing.holds()) {
                reasons.add(standing.left() + " of " + standing.of() + " pods of " + standing.workload()
                        + " are left, and " + standing.least() + " must be");
            }
        }
        for (PodPlacement each : moved) {
            if (!each.isPlaced()) {
                reasons.add(each.pod() + (each.isWaiting() ? " waits" : " stays Pending")
                        + (each.isHeldByVolume() ? ", as its volume cannot follow" : "") + ": " + each.sentence());
            }
        }
        return new NodeLoss(kind, what, verdict, moved, standings, reasons);
    }

    /** Why the eviction API refuses; empty when it does not. */
    private Optional<String> guarded(Pod pod, List<Pod> before) {
        List<Budget> budgets = running.release().budgetsOf(pod).toList();
        if (budgets.size() > 1) {
            return Optional.of("This pod has more than one PodDisruptionBudget, which the eviction subresource does not"
                    + " support.");
        }
        return budgets.stream()
                .filter(budget -> {
                    int expected = (int) before.stream().filter(budget::covers).count();
                    int healthy = (int) running.pods().values().stream()
                            .filter(budget::covers)
                            .count();
                    return budget.allowed(expected, healthy) == 0;
                })
                .map(budget ->
                        "Cannot evict pod as it would violate the pod's disruption budget " + budget.name() + ".")
                .findFirst();
    }

    private List<NodeLoss.Standing> standings() {
        return running.release().sets().stream()
                .filter(set -> set.least() > 0)
                .map(set -> new NodeLoss.Standing(set.id(), running.of(set).size(), set.replicas(), set.least()))
                .toList();
    }

    private static List<NodeLoss.Standing> worse(List<NodeLoss.Standing> one, List<NodeLoss.Standing> other) {
        List<NodeLoss.Standing> worse = new ArrayList<>();
        for (int each = 0; each < one.size(); each++) {
            worse.add(one.get(each).left() <= other.get(each).left() ? one.get(each) : other.get(each));
        }
        return worse;
    }

    /** The nodes that hold a pod of the release, by name. Those with nothing but pods of DaemonSets count if they hold the last one. */
    private List<String> holding() {
        return List.copyOf(new TreeSet<>(running.release().sets().stream()
                .filter(set -> !set.isOnEachNode() || running.of(set).size() == 1)
                .flatMap(set -> running.of(set).stream())
                .map(Pod::nodeName)
                .toList()));
    }

    /** Zone, region and the topology keys of the release, except the host name. */
    private List<String> widerTopologies() {
        Stream<String> own = running.release().sets().stream()
                .map(set -> set.oneMore().pod().needs())
                .flatMap(needs -> Stream.of(
                                needs.spread().stream().map(SpreadConstraint::topologyKey),
                                needs.affinity().stream().map(AffinityTerm::topologyKey),
                                needs.antiAffinity().stream().map(AffinityTerm::topologyKey))
                        .flatMap(keys -> keys));
        return Stream.concat(WIDER.stream(), own)
                .distinct()
                .filter(key -> !key.equals(Node.HOSTNAME))
                .filter(key -> !places(key).isEmpty())
                .toList();
    }

    /** Nodes by the value of a key. */
    private Map<String, List<String>> places(String key) {
        Map<String, List<String>> places = new TreeMap<>();
        for (NodeState node : running.state().nodes()) {
            String place = node.node().labels().get(key);
            if (place != null) {
                places.computeIfAbsent(place, each -> new ArrayList<>()).add(node.name());
            }
        }
        return places;
    }
}
