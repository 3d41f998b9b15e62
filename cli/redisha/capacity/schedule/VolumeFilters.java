package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.Cluster.PersistentVolume;
import redisha.capacity.schedule.Cluster.StorageClass;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.capacity.schedule.Scheduler.Check;

/** The filters that look at the volumes of a pod. Claims, volumes and classes that could not be read count as fitting. */
final class VolumeFilters {
    private static final String OLD_PREFIX = "failure-domain.beta.kubernetes.io/";
    static final List<String> ZONE_KEYS = List.of(Node.ZONE, Node.REGION, OLD_PREFIX + "zone", OLD_PREFIX + "region");

    /**
     * A volume for one pod is not mounted by a second one, and a volume for one node not on a second. The scheduler checks
     * only the former; with the latter a pod stays on its node without starting, in the words of the attach/detach
     * controller.
     */
    static Check restrictions(Pod pod, ClusterState state) {
        List<Claim> used = claims(pod, state).stream()
                .filter(claim -> !state.volumes().users(claim).isEmpty())
                .toList();
        if (used.isEmpty()) {
            return Check.PASSED;
        }
        if (used.stream().anyMatch(Claim::isForOnePod)) {
            return node -> Reason.VOLUME_IN_USE.alone();
        }
        return node -> used.stream()
                        .filter(Claim::isForOneNode)
                        .flatMap(claim -> state.volumes().users(claim).stream())
                        .allMatch(user -> user.nodeName().equals(node.name()))
                ? List.of()
                : Reason.VOLUME_ATTACHED.alone();
    }

    /** A node attaches no more volumes of a CSI driver than its CSINode allows. */
    static Check limits(Pod pod, ClusterState state) {
        Map<String, Set<String>> wanted = new HashMap<>();
        addByDriver(pod, state, wanted);
        if (wanted.isEmpty()) {
            return Check.PASSED;
        }
        return node -> wanted.entrySet().stream().anyMatch(each -> exceeds(node, each.getKey(), each.getValue(), state))
                ? Reason.TOO_MANY_VOLUMES.alone()
                : List.of();
    }

    private static boolean exceeds(NodeState node, String driver, Set<String> wanted, ClusterState state) {
        Long limit = node.node().allocatable().amounts().get(StorageDrivers.limitOf(driver));
        if (limit == null) {
            return false;
        }
        Map<String, Set<String>> attached = new HashMap<>();
        for (Pod other : node.pods()) {
            addByDriver(other, state, attached);
        }
        Set<String> all = attached.getOrDefault(driver, new HashSet<>());
        // A volume that the node has attached already costs nothing, even above the limit.
        return all.addAll(wanted) && all.size() > limit;
    }

    private static void addByDriver(Pod pod, ClusterState state, Map<String, Set<String>> claimsByDriver) {
        for (String name : pod.claims()) {
            Claim claim = state.volumes().claim(pod, name);
            String driver = claim == null ? "" : state.volumes().driver(claim);
            if (!driver.isEmpty()) {
                claimsByDriver.computeIfAbsent(driver, key -> new HashSet<>()).add(claim.id());
            }
        }
    }

    /** Why the pod cannot run on any node, whatever the nodes are like; empty when it depends on the node. */
    static Optional<Refusal> obstacle(Pod pod, ClusterState state) {
        if (state.cluster().knows(ClusterKind.CLAIMS)) {
            for (String name : pod.claims()) {
                if (state.volumes().claim(pod, name) == null) {
                    return Optional.of(Reason.CLAIM_MISSING.saying("persistentvolumeclaim \"" + name + "\" not found"));
                }
            }
        }
        return bindings(pod, state).stream().anyMatch(Binding::isImpossible)
                ? Optional.of(Reason.CLAIM_UNBOUND.saying(Reason.CLAIM_UNBOUND.words()))
                : Optional.empty();
    }

    /** Each claim of the pod has a volume that the node can mount, or can get one there. */
    static Check binding(Pod pod, ClusterState state) {
        List<Binding> bindings = bindings(pod, state);
        return node -> bindings.stream()
                .flatMap(binding -> binding.refusals(node.node()).stream())
                .distinct()
                .toList();
    }

    private static List<Binding> bindings(Pod pod, ClusterState state) {
        List<Binding> bindings = new ArrayList<>();
        Map<String, Long> newBytesByClass = new HashMap<>();
        for (Claim claim : claims(pod, state)) {
            String storageClass = state.volumes().className(claim);
            Binding binding = Binding.of(claim, state, newBytesByClass.getOrDefault(storageClass, 0L));
            if (!claim.isBound() && binding.free().isEmpty()) {
                newBytesByClass.merge(storageClass, claim.storage(), Long::sum);
            }
            bindings.add(binding);
        }
        return bindings;
    }

    /** A volume with labels of a zone or region goes with nodes that have the same; one label may name several zones. */
    static Check zones(Pod pod, ClusterState state) {
        List<PersistentVolume> volumes = claims(pod, state).stream()
                .filter(Claim::isBound)
                .map(claim -> state.volumes().volume(claim))
                .filter(Objects::nonNull)
                .toList();
        return volumes.isEmpty()
                ? Check.PASSED
                : node -> volumes.stream().allMatch(volume -> sameZone(volume, node.node()))
                        ? List.of()
                        : Reason.VOLUME_ZONE.alone();
    }

    static boolean sameZone(PersistentVolume volume, Node node) {
        Map<String, String> labels = node.labels();
        // The scheduler takes a node without any of these labels for one of a cluster with a single zone.
        return ZONE_KEYS.stream().noneMatch(labels::containsKey)
                || ZONE_KEYS.stream().filter(volume.labels()::containsKey).allMatch(key -> Arrays.asList(
                                volume.labels().get(key).split("__"))
                        .contains(labels.getOrDefault(
                                key, labels.get(key.replace(OLD_PREFIX, "topology.kubernetes.io/")))));
    }

    private static List<Claim> claims(Pod pod, ClusterState state) {
        return pod.claims().stream()
                .map(name -> state.volumes().claim(pod, name))
                .filter(Objects::nonNull)
                .toList();
    }

    /**
     * How a claim gets its volume.
     *
     * @param volume the one it is bound to, null when it is unbound or the volume is unknown
     * @param free existing volumes that are suitable
     * @param waits its volume is chosen together with the node
     * @param provisioned nodes for which a volume would be made; null when none would
     * @param hasRoom nodes for which the driver has enough free storage
     * @param complete everything that matters for it could be read
     */
    private record Binding(
            Claim claim,
            PersistentVolume volume,
            List<PersistentVolume> free,
            boolean waits,
            NodeSelector provisioned,
            Predicate<Node> hasRoom,
            boolean complete) {

        /** @param besides bytes of the same class that the pod's earlier claims need */
        static Binding of(Claim claim, ClusterState state, long besides) {
            boolean complete = state.cluster().knows(ClusterKind.VOLUMES)
                    && (claim.isBound() || state.cluster().knows(ClusterKind.STORAGE_CLASSES));
            if (claim.isBound()) {
                return new Binding(claim, state.volumes().volume(claim), List.of(), false, null, null, complete);
            }
            Optional<StorageClass> storageClass = state.volumes().classOf(claim);
            return new Binding(
                    claim,
                    null,
                    state.volumes().free(claim),
                    storageClass.map(StorageClass::waits).orElse(false),
                    storageClass
                            .filter(StorageClass::provisions)
                            .map(StorageClass::allowedTopologies)
                            .orElse(null),
                    node -> state.volumes().hasRoom(claim, node, besides),
                    complete);
        }

        /** The claim should have been bound before its pod, and nothing will bind it. */
        boolean isImpossible() {
            return complete && !claim.isBound() && !waits && provisioned == null && free.isEmpty();
        }

        List<Refusal> refusals(Node node) {
            if (volume != null) {
                return volume.nodeAffinity().matches(node) ? List.of() : Reason.VOLUME_ELSEWHERE.alone();
            }
            if (claim.isBound()) {
                return complete ? Reason.VOLUME_MISSING.alone() : List.of();
            }
            boolean found = free.stream().anyMatch(each -> each.nodeAffinity().matches(node));
            if (found || provisioned == null && !complete) {
                return List.of();
            }
            if (provisioned == null || !provisioned.matches(node)) {
                return Reason.NO_VOLUME.alone();
            }
            return hasRoom.test(node) ? List.of() : Reason.NO_STORAGE.alone();
        }
    }
}
