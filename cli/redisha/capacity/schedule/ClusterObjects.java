package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.Cluster.PersistentVolume;
import redisha.capacity.schedule.Cluster.Quota;
import redisha.capacity.schedule.Cluster.StorageClass;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.manifest.Selector.Requirement;

/** Collects the objects of a cluster that matter for scheduling. An object that comes twice counts once, as it came last. */
final class ClusterObjects {
    private static final String UNREADABLE = "cluster/unreadable";
    private static final int MOST_FAULTS = 20;
    private static final String LIST = "List";

    private final PodReader podReader = new PodReader(true, new Admission());
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final Map<String, Pod> pods = new LinkedHashMap<>();
    private final Map<String, Claim> claims = new LinkedHashMap<>();
    private final Map<String, PersistentVolume> volumes = new LinkedHashMap<>();
    private final Map<String, StorageClass> storageClasses = new LinkedHashMap<>();
    private final Map<String, Map<String, String>> namespaces = new LinkedHashMap<>();
    private final Map<String, Quota> quotas = new LinkedHashMap<>();
    private final Admission admission = new Admission();
    private final StorageDrivers drivers = new StorageDrivers();
    private final EnumSet<ClusterKind> seen = EnumSet.noneOf(ClusterKind.class);
    private final List<Finding> faults = new ArrayList<>();
    private final Map<String, String> misspelt = new TreeMap<>();

    /** Adds an object if scheduling depends on its kind. A list says that its kind is known, even when it is empty. */
    void add(Manifest object) {
        boolean list = object.kind().endsWith(LIST);
        String kind = list ? object.kind().substring(0, object.kind().length() - LIST.length()) : object.kind();
        Optional<ClusterKind> known = ClusterKind.of(object.apiVersion(), kind);
        known.ifPresent(seen::add);
        if (!list && known.isPresent()) {
            add(known.get(), object);
        } else if (!list) {
            ClusterKind.resembling(object.group(), kind).ifPresent(meant -> misspelt.put(kind, meant));
        }
    }

    /** The kinds that were not read although they resemble one that matters, each with that one. */
    Map<String, String> misspelt() {
        return misspelt;
    }

    /**
     * Kinds without objects are missing in an export. The kinds that every cluster has show which command made it: earlier
     * versions recommended a shorter one, and policies are in none, since kubectl fails where a server lacks them.
     */
    void exported() {
        if (seen.containsAll(EnumSet.of(ClusterKind.NAMESPACES, ClusterKind.PRIORITY_CLASSES, ClusterKind.CSI_NODES))) {
            seen.addAll(EnumSet.complementOf(EnumSet.of(ClusterKind.POLICIES)));
        } else if (seen.contains(ClusterKind.NAMESPACES)) {
            seen.addAll(EnumSet.range(ClusterKind.NODES, ClusterKind.QUOTAS));
        }
    }

    /** @throws UserError when an object could not be understood */
    Cluster cluster() {
        throwFaults();
        admission.complete().addAll(seen);
        return new Cluster(
                nodes.values().stream().map(drivers::withLimits).toList(),
                List.copyOf(pods.values()),
                List.copyOf(claims.values()),
                List.copyOf(volumes.values()),
                List.copyOf(storageClasses.values()),
                namespaces,
                List.copyOf(quotas.values()),
                admission,
                drivers,
                EnumSet.complementOf(seen));
    }

    private void add(ClusterKind kind, Manifest object) {
        String id = object.namespace() + "/" + object.name();
        try {
            if (object.name().isEmpty()) {
                throw new UserError(
                        "this " + object.kind() + " has no metadata.name", "Give the objects as kubectl prints them.");
            }
            switch (kind) {
                case NODES -> nodes.put(id, node(object));
                case PODS -> pods.put(id, podReader.pod(object));
                case CLAIMS -> claims.put(id, claim(object.root(), object.namespaceOr("default"), object.name()));
                case VOLUMES -> volumes.put(id, volume(object));
                case STORAGE_CLASSES -> storageClasses.put(id, storageClass(object));
                case NAMESPACES ->
                    namespaces.put(
                            object.name(), object.at("metadata", "labels").texts());
                case QUOTAS -> quotas.put(id, quota(object));
                case CSI_NODES -> drivers.addNode(object);
                case CSI_DRIVERS -> drivers.addDriver(object);
                case STORAGE_CAPACITIES -> drivers.addCapacity(object);
                default -> {}
            }
            admission.add(kind, object);
        } catch (UserError error) {
            faults.add(Finding.error(UNREADABLE, object.root().where(), "", error.getMessage(), error.hint()));
            if (faults.size() == MOST_FAULTS) {
                throwFaults();
            }
        }
    }

    private void throwFaults() {
        if (!faults.isEmpty()) {
            throw new UserError(faults);
        }
    }

    private static Node node(Manifest object) {
        Node node = Node.of(object);
        if (node.allocatable().isEmpty()) {
            throw new UserError(
                    "Node/" + node.name() + " has no status.allocatable",
                    "What a node can hold stands there; give what the cluster itself says: kubectl get nodes -o json.");
        }
        return node;
    }

    /** A claim, or a template of claims: it has no name of its own. */
    static Claim claim(Field claim, String namespace, String name) {
        Field spec = claim.at("spec");
        return new Claim(
                namespace,
                name,
                spec.at("storageClassName").text().orElse(null),
                spec.at("accessModes").words(),
                Resources.knownAt(spec.at("resources", "requests")).of("storage"),
                Resources.areKnownIn(spec),
                Selector.of(spec.at("selector"), Selector.EVERYTHING),
                spec.at("volumeName").textOrEmpty(),
                isBlock(spec));
    }

    private static boolean isBlock(Field spec) {
        return spec.at("volumeMode").textOrEmpty().equals("Block");
    }

    private static PersistentVolume volume(Manifest volume) {
        Field spec = volume.at("spec");
        Field claim = spec.at("claimRef");
        String phase = volume.at("status", "phase").textOrEmpty();
        return new PersistentVolume(
                volume.name(),
                volume.at("metadata", "labels").texts(),
                spec.at("storageClassName").textOrEmpty(),
                spec.at("accessModes").words(),
                storage(spec.at("capacity", "storage")),
                NodeSelector.of(spec.at("nodeAffinity", "required")),
                claim.exists()
                        ? claim.at("namespace").textOrEmpty() + "/"
                                + claim.at("name").textOrEmpty()
                        : "",
                !phase.equals("Released") && !phase.equals("Failed"),
                isBlock(spec),
                StorageDrivers.driverOf(spec));
    }

    private static StorageClass storageClass(Manifest storageClass) {
        Map<String, String> annotations =
                storageClass.at("metadata", "annotations").texts();
        return new StorageClass(
                storageClass.name(),
                storageClass.at("provisioner").textOrEmpty(),
                storageClass.at("volumeBindingMode").textOrEmpty().equals("WaitForFirstConsumer"),
                "true".equals(annotations.get("storageclass.kubernetes.io/is-default-class"))
                        || "true".equals(annotations.get("storageclass.beta.kubernetes.io/is-default-class")),
                NodeSelector.ofTopologies(storageClass.at("allowedTopologies")),
                storageClass.at("metadata", "creationTimestamp").written());
    }

    private static Quota quota(Manifest quota) {
        List<Requirement> scopes = new ArrayList<>();
        for (String scope : quota.at("spec", "scopes").words()) {
            scopes.add(new Requirement(scope, "Exists", List.of()));
        }
        for (Field scope : quota.at("spec", "scopeSelector", "matchExpressions").items()) {
            scopes.add(new Requirement(
                    scope.at("scopeName").textOrEmpty(),
                    scope.at("operator").textOrEmpty(),
                    scope.at("values").words()));
        }
        return new Quota(
                quota.namespaceOr("default"),
                quota.name(),
                new Selector(Map.of(), scopes),
                Resources.at(quota.at("spec", "hard")),
                Resources.at(quota.at("status", "used")));
    }

    private static long storage(Field amount) {
        return amount.exists() ? Resources.amount("storage", amount) : 0;
    }
}
