package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.Cluster.PersistentVolume;
import redisha.capacity.schedule.Cluster.StorageClass;
import redisha.capacity.schedule.StorageDrivers.Free;

/** Which claim has which volume, and who mounts it. */
final class Volumes {
    /** Provisioners whose volumes are a directory or disk of one node. */
    private static final List<String> LOCAL =
            List.of("rancher.io/local-path", "topolvm", "lvm", "openebs.io/local", "hostpath", "zfs");

    private static final Comparator<StorageClass> NEWEST_FIRST =
            Comparator.comparing(StorageClass::created).reversed().thenComparing(StorageClass::name);

    private final Cluster cluster;
    private final Map<String, Claim> claims = new HashMap<>();
    private final Map<String, PersistentVolume> given = new HashMap<>();
    private final Map<String, PersistentVolume> volumes = new TreeMap<>();
    private final Map<String, StorageClass> classes = new HashMap<>();
    private final Map<String, List<Pod>> users = new HashMap<>();
    private final Map<String, List<Claim>> boundFor = new HashMap<>();

    /** The pool of each claim whose volume is new, and so is not yet missing in the report of its driver. */
    private final Map<String, Free> pools = new HashMap<>();

    Volumes(Cluster cluster) {
        this.cluster = cluster;
        cluster.claims().forEach(claim -> claims.put(claim.id(), claim));
        cluster.volumes().forEach(volume -> given.put(volume.name(), volume));
        volumes.putAll(given);
        cluster.storageClasses().forEach(each -> classes.put(each.name(), each));
    }

    void add(Claim claim) {
        claims.putIfAbsent(claim.id(), claim);
    }

    boolean has(Claim claim) {
        return claims.containsKey(claim.id());
    }

    /** A claim of a pod, null when there is none. */
    Claim claim(Pod pod, String name) {
        return claims.get(pod.namespace() + "/" + name);
    }

    /** The volume of a claim, null when it is not known. */
    PersistentVolume volume(Claim claim) {
        return volumes.get(claim.volumeName());
    }

    /** The pods on nodes that mount a claim. */
    List<Pod> users(Claim claim) {
        return users.getOrDefault(claim.id(), List.of());
    }

    /** The class of a claim; empty when it has none, or none that is known. */
    Optional<StorageClass> classOf(Claim claim) {
        return claim.storageClassName() == null
                ? cluster.storageClasses().stream()
                        .filter(StorageClass::isDefault)
                        .min(NEWEST_FIRST)
                : Optional.ofNullable(classes.get(claim.storageClassName()));
    }

    /** The CSI driver of a claim's volume, or else of its class; empty when there is none, or none that is known. */
    String driver(Claim claim) {
        PersistentVolume volume = volume(claim);
        return volume != null
                ? volume.driver()
                : classOf(claim).map(StorageDrivers::driverOf).orElse("");
    }

    /** The free volumes that are suitable for a claim, the smallest first. */
    List<PersistentVolume> free(Claim claim) {
        return volumes.values().stream()
                .filter(volume -> suits(volume, claim))
                .sorted(Comparator.comparingLong(PersistentVolume::storage))
                .toList();
    }

    /**
     * Claims of a class that does not wait for a pod's node get the smallest volume, or a new one anywhere: in the
     * zone that has the fewest of the new ones, as CSI provisioners spread the claims of a StatefulSet.
     */
    void bindAtOnce(Pod pod, ClusterState state) {
        for (String name : cluster.knows(ClusterKind.STORAGE_CLASSES) ? pod.claims() : List.<String>of()) {
            Claim claim = claim(pod, name);
            if (claim == null
                    || claim.isBound()
                    || classOf(claim).map(StorageClass::waits).orElse(false)) {
                continue;
            }
            List<PersistentVolume> free = free(claim);
            if (!free.isEmpty()) {
                long least = free.get(0).storage();
                int equal = (int)
                        free.stream().filter(each -> each.storage() == least).count();
                bindFor(pod, claim, free.get(state.choice(equal)));
            } else if (classOf(claim).filter(StorageClass::provisions).isPresent()) {
                List<PersistentVolume> others = volumes.values().stream()
                        .filter(volume -> !given.containsKey(volume.name()))
                        .toList();
                Map<Long, List<NodeState>> nodes = state.nodes().stream()
                        .filter(node ->
                                classOf(claim).orElseThrow().allowedTopologies().matches(node.node()))
                        .collect(Collectors.groupingBy(
                                node -> others.stream()
                                        .filter(volume -> volume.nodeAffinity().matches(node.node()))
                                        .count(),
                                TreeMap::new,
                                Collectors.toList()));
                nodes.values().stream()
                        .findFirst()
                        .ifPresent(few -> bindFor(pod, claim, made(claim, few.get(state.choice(few.size())))));
            }
        }
    }

    private void bindFor(Pod pod, Claim claim, PersistentVolume volume) {
        boundFor.computeIfAbsent(pod.id(), key -> new ArrayList<>()).add(claim);
        bind(claim, volume);
    }

    /** An unbound claim gets its volume together with the pod's node: a free one, or a new one. */
    void mount(Pod pod, NodeState node) {
        for (String name : pod.claims()) {
            Claim claim = claim(pod, name);
            if (claim == null) {
                continue;
            }
            users.computeIfAbsent(claim.id(), key -> new ArrayList<>()).add(pod);
            if (!claim.isBound()) {
                Optional<PersistentVolume> existing = free(claim).stream()
                        .filter(volume -> volume.nodeAffinity().matches(node.node()))
                        .findFirst();
                if (existing.isEmpty()) {
                    pool(claim, node.node(), 0).ifPresent(pool -> pools.put(claim.id(), pool));
                }
                bindFor(pod, claim, existing.orElseGet(() -> made(claim, node)));
            }
        }
    }

    /**
     * Whether the driver has enough free storage for a new volume on a node, as far as that is known.
     *
     * @param besides bytes of the same class that the pod's other claims need
     */
    boolean hasRoom(Claim claim, Node node, long besides) {
        return !cluster.knows(ClusterKind.STORAGE_CAPACITIES)
                || classOf(claim).filter(cluster.drivers()::reports).isEmpty()
                || pool(claim, node, besides).isPresent();
    }

    private Optional<Free> pool(Claim claim, Node node, long besides) {
        return classOf(claim).flatMap(storageClass -> cluster.drivers()
                .pool(storageClass, claim.storage(), node, pool -> besides + taken(pool)));
    }

    /** A volume that no pod mounts is left out, since an ephemeral one is deleted with its pod. */
    private long taken(Free pool) {
        return pools.entrySet().stream()
                .filter(each -> each.getValue().equals(pool))
                .map(each -> claims.get(each.getKey()))
                .filter(claim -> !users(claim).isEmpty())
                .mapToLong(Claim::storage)
                .sum();
    }

    /** After a pod was deleted; its claims keep their volumes. */
    void unmount(Pod pod) {
        for (String name : pod.claims()) {
            users.getOrDefault(pod.namespace() + "/" + name, new ArrayList<>()).remove(pod);
        }
    }

    /** Frees the volumes that the pod's claims got with it. */
    void forget(Pod pod) {
        for (Claim claim : boundFor.getOrDefault(pod.id(), List.of())) {
            String volume = claims.put(claim.id(), claim).volumeName();
            volumes.compute(volume, (name, made) -> given.get(name));
            pools.remove(claim.id());
        }
        boundFor.remove(pod.id());
    }

    private boolean suits(PersistentVolume volume, Claim claim) {
        return volume.available()
                && (volume.claim().isEmpty() || volume.claim().equals(claim.id()))
                && volume.storageClassName().equals(className(claim))
                && volume.storage() >= claim.storage()
                && volume.block() == claim.block()
                && volume.accessModes().containsAll(claim.accessModes())
                && claim.selector().matches(volume.labels());
    }

    String className(Claim claim) {
        return classOf(claim)
                .map(StorageClass::name)
                .orElse(claim.storageClassName() == null ? "" : claim.storageClassName());
    }

    private void bind(Claim claim, PersistentVolume volume) {
        volumes.put(volume.name(), volume.reservedFor(claim.id()));
        claims.put(claim.id(), claim.boundTo(volume.name()));
    }

    private PersistentVolume made(Claim claim, NodeState node) {
        return new PersistentVolume(
                "pvc-" + claim.id(),
                Map.of(),
                className(claim),
                claim.accessModes(),
                claim.storage(),
                reach(claim, node),
                "",
                true,
                claim.block(),
                driver(claim));
    }

    /**
     * The nodes that could mount a new volume. No object says so beforehand, but a cloud's disks stay in their zone, and a
     * volume that many nodes can mount is not a disk.
     */
    private NodeSelector reach(Claim claim, NodeState node) {
        if (!claim.isForOneNode() && !claim.isForOnePod()) {
            return NodeSelector.EVERY_NODE;
        }
        String provisioner = classOf(claim).map(StorageClass::provisioner).orElse("");
        if (LOCAL.stream().anyMatch(provisioner::contains)) {
            return NodeSelector.ofName(node.name());
        }
        String zone = node.label(Node.ZONE);
        return zone == null ? NodeSelector.EVERY_NODE : NodeSelector.ofLabel(Node.ZONE, zone);
    }
}
