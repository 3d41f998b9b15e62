package redisha.capacity;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.NodeState;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.NewPod;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.capacity.schedule.ReleasePods;
import redisha.capacity.schedule.ReleasePods.Member;
import redisha.capacity.schedule.Scheduler;

/** The pods of a release, those with a node and those that wait for one, by id, and the cluster around them. */
record RunningPods(
        ClusterState state, Scheduler scheduler, ReleasePods release, Map<String, Pod> pods, Map<String, Pod> pending) {
    RunningPods(ClusterState state, ReleasePods release) {
        this(state, new Scheduler(state), release, new LinkedHashMap<>(), new LinkedHashMap<>());
    }

    /** Pods with a node, and pods that wait for one. */
    record Snapshot(List<Pod> bound, List<Pod> pending) {}

    /**
     * Does what controllers and scheduler do about missing pods: those without a node are tried again whenever
     * another one has got a node, and those of an ordered workload are created when the one before runs.
     *
     * @param members all pods of the release, in their order
     * @return what became of the pods that had no node, in the order in which they were tried last
     */
    List<PodPlacement> complete(List<Member> members) {
        Map<String, PodPlacement> placements = new LinkedHashMap<>();
        boolean again;
        do {
            again = false;
            Set<String> halted = new HashSet<>();
            for (Member member : members) {
                PodSet set = member.set();
                String id = member.wanted().pod().id();
                if (!runs(member.wanted())
                        && (pending.containsKey(id) || set.isOnEachNode() || count(set) < set.replicas())) {
                    boolean waits = set.ordered() && halted.contains(set.id());
                    PodPlacement placement = waits ? PodPlacement.waiting(id) : place(member.wanted());
                    placements.remove(id);
                    placements.put(id, placement);
                    if (!placement.isPlaced()) {
                        halted.add(set.id());
                    }
                    again |= placement.isPlaced() && !halted.isEmpty();
                }
            }
        } while (again);
        return List.copyOf(placements.values());
    }

    private long count(PodSet set) {
        return Stream.concat(pods.values().stream(), pending.values().stream())
                .filter(set::owns)
                .count();
    }

    /**
     * Creates a pod, unless it waits for a node already, and binds it when there is one. Where the scheduler takes
     * any of several nodes, it is the worst for the survival of the release: the zone that holds the most of its
     * pods.
     */
    PodPlacement place(NewPod wanted) {
        Pod pod = wanted.pod();
        if (!pending.containsKey(pod.id())) {
            Optional<Refusal> refusal = state.refusal(pod, wanted.claims());
            if (refusal.isPresent()) {
                return PodPlacement.refused(pod.id(), refusal.get());
            }
            state.create(pod, wanted.claims());
            pending.put(pod.id(), pod);
        }
        Map<String, Integer> zones = new HashMap<>();
        pods.values().stream()
                .filter(other -> !pod.isOfDaemonSet() && other.owner().equals(pod.owner()))
                .forEach(other -> zones.merge(zone(state.node(other.nodeName())), 1, Integer::sum));
        PodPlacement placement = scheduler.find(pod, node -> zones.getOrDefault(zone(node), 0));
        if (placement.isPlaced()) {
            bind(pod, state.node(placement.node()));
        }
        return placement;
    }

    private static String zone(NodeState node) {
        return node.node().labels().getOrDefault(Node.ZONE, "");
    }

    /** Creates a pod on a node; false when it does not fit there. */
    boolean keep(NewPod wanted, String node) {
        state.create(wanted.pod(), wanted.claims());
        boolean fits = scheduler.fitting(wanted.pod()).contains(state.node(node));
        if (fits) {
            bind(wanted.pod(), state.node(node));
        } else {
            state.delete(wanted.pod());
        }
        return fits;
    }

    /** Deletes a pod, with or without a node. */
    void delete(Pod pod) {
        Pod there = pods.containsKey(pod.id()) ? pods.remove(pod.id()) : pending.remove(pod.id());
        if (there != null) {
            state.delete(there);
        }
    }

    /** Deletes all pods, and frees the volumes that they were given. */
    void clear() {
        Snapshot all = snapshot();
        restore(new Snapshot(List.of(), List.of()));
        all.bound().forEach(state::forget);
        all.pending().forEach(state::forget);
    }

    List<Pod> of(PodSet set) {
        return pods.values().stream().filter(set::owns).toList();
    }

    boolean runs(NewPod wanted) {
        return pods.containsKey(wanted.pod().id());
    }

    /** The pods of the release on a node. */
    List<Pod> on(String node) {
        return pods.values().stream().filter(pod -> pod.nodeName().equals(node)).toList();
    }

    /** The pods that there are now, for {@link #restore}. */
    Snapshot snapshot() {
        return new Snapshot(List.copyOf(pods.values()), List.copyOf(pending.values()));
    }

    /** Afterwards there are these pods of the release, and no others. Their claims exist. */
    void restore(Snapshot snapshot) {
        List.copyOf(pods.values()).forEach(this::delete);
        List.copyOf(pending.values()).forEach(this::delete);
        for (Pod pod : snapshot.bound()) {
            state.create(pod, List.of());
            bind(pod, state.node(pod.nodeName()));
        }
        for (Pod pod : snapshot.pending()) {
            state.create(pod, List.of());
            pending.put(pod.id(), pod);
        }
    }

    private void bind(Pod pod, NodeState node) {
        pending.remove(pod.id());
        pods.put(pod.id(), state.bind(pod, node));
    }
}
