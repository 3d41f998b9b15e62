package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.manifest.ContainerDefaults;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.manifest.SmallestLimits;

/**
 * The objects of a cluster that matter for placing pods.
 *
 * @param namespaces labels by name
 * @param admission what changes or refuses new pods, apart from quotas
 * @param unknown what could not be read; the scheduler's rules about it are skipped, not guessed
 */
public record Cluster(
        List<Node> nodes,
        List<Pod> pods,
        List<Claim> claims,
        List<PersistentVolume> volumes,
        List<StorageClass> storageClasses,
        Map<String, Map<String, String>> namespaces,
        List<Quota> quotas,
        Admission admission,
        StorageDrivers drivers,
        Set<ClusterKind> unknown) {

    /**
     * A PersistentVolumeClaim.
     *
     * @param storageClassName null for the default class, empty for none
     * @param storage requested bytes
     * @param sizeIsKnown no placeholder stands for the requested bytes
     * @param selector the volumes that are suitable
     * @param volumeName the volume it is bound to, empty when it is not
     * @param block it asks for a raw device instead of a file system
     */
    public record Claim(
            String namespace,
            String name,
            String storageClassName,
            List<String> accessModes,
            long storage,
            boolean sizeIsKnown,
            Selector selector,
            String volumeName,
            boolean block) {

        Claim boundTo(String volume) {
            return new Claim(
                    namespace, name, storageClassName, accessModes, storage, sizeIsKnown, selector, volume, block);
        }

        public boolean isBound() {
            return !volumeName.isEmpty();
        }

        /** A second pod that mounts it waits, on any node. */
        boolean isForOnePod() {
            return accessModes.contains("ReadWriteOncePod");
        }

        /** A second node cannot attach its volume. */
        boolean isForOneNode() {
            return !accessModes.contains("ReadWriteMany") && !accessModes.contains("ReadOnlyMany") && !isForOnePod();
        }

        /** {@code namespace/name}. */
        public String id() {
            return namespace + "/" + name;
        }
    }

    /**
     * A PersistentVolume.
     *
     * @param labels those for zone and region bind it to nodes too
     * @param storage its size in bytes
     * @param nodeAffinity the nodes that can mount it
     * @param claim {@code namespace/name} of the claim that it is reserved for, empty when it is free
     * @param available neither released by an earlier claim nor failed
     * @param block it is a raw device
     * @param driver its CSI driver, empty when it has none
     */
    public record PersistentVolume(
            String name,
            Map<String, String> labels,
            String storageClassName,
            List<String> accessModes,
            long storage,
            NodeSelector nodeAffinity,
            String claim,
            boolean available,
            boolean block,
            String driver) {

        public boolean canBeMountedOn(Node node) {
            return nodeAffinity.matches(node) && VolumeFilters.sameZone(this, node);
        }

        /** Labels with which a node can mount it; empty when it names none. */
        public Map<String, String> place() {
            Map<String, String> place = new TreeMap<>();
            VolumeFilters.ZONE_KEYS.stream()
                    .filter(labels::containsKey)
                    .forEach(key -> place.put(key, labels.get(key).split("__", 2)[0]));
            nodeAffinity.terms().stream()
                    .limit(1)
                    .flatMap(term -> term.labels().stream())
                    .filter(each ->
                            each.operator().equals("In") && !each.values().isEmpty())
                    .forEach(each -> place.put(each.key(), each.values().get(0)));
            return place;
        }

        PersistentVolume reservedFor(String newClaim) {
            return new PersistentVolume(
                    name,
                    labels,
                    storageClassName,
                    accessModes,
                    storage,
                    nodeAffinity,
                    newClaim,
                    available,
                    block,
                    driver);
        }
    }

    /**
     * A StorageClass.
     *
     * @param waits a volume is chosen only when a pod is placed ({@code WaitForFirstConsumer})
     * @param isDefault for claims that name no class
     * @param allowedTopologies the nodes for which it makes volumes
     * @param created its timestamp; of several default classes the newest counts
     */
    public record StorageClass(
            String name,
            String provisioner,
            boolean waits,
            boolean isDefault,
            NodeSelector allowedTopologies,
            String created) {

        /** Makes volumes on demand, instead of handing out those that an administrator has made. */
        public boolean provisions() {
            return !provisioner.equals("kubernetes.io/no-provisioner");
        }
    }

    /**
     * A ResourceQuota.
     *
     * @param scopes selects pods by {@link PodNeeds.Admitted#scopes}; empty when it counts every pod of its namespace
     * @param hard the limits by the quota's own names, {@code requests.cpu}, {@code pods}, {@code count/pods}
     * @param used what is used, by the same names
     */
    public record Quota(String namespace, String name, Selector scopes, Resources hard, Resources used) {}

    /** Nodes without any pods, of which nothing else is known. */
    public static Cluster of(List<Node> nodes) {
        Set<ClusterKind> unknown = EnumSet.complementOf(EnumSet.of(ClusterKind.NODES, ClusterKind.PODS));
        return new Cluster(
                nodes,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                new Admission(),
                new StorageDrivers(),
                unknown);
    }

    public boolean knows(ClusterKind kind) {
        return !unknown.contains(kind);
    }

    List<LimitRange> limitRangesOf(String namespace) {
        return admission.limitRangesOf(namespace);
    }

    private Resources defaults(String namespace, Function<LimitRange.Limit, Resources> amounts) {
        return limitRangesOf(namespace).stream()
                .map(range -> range.defaults(amounts))
                .reduce(Resources.NONE, Resources::orElse);
    }

    /**
     * An object with the requests and limits that LimitRanges give to its pods.
     *
     * @param namespace for an object that names none
     */
    public Manifest admitted(Manifest object, String namespace) {
        Resources requests = defaults(object.namespaceOr(namespace), LimitRange.Limit::request);
        Resources limits = defaults(object.namespaceOr(namespace), LimitRange.Limit::limit);
        return requests.isEmpty() && limits.isEmpty()
                ? object
                : new ContainerDefaults(requests.written(), limits.written()).addedTo(object);
    }

    /** The default limits of LimitRanges that containers of Redis and HAProxy get, and that are too small for them. */
    public List<String> smallLimits(ReleasePods release) {
        List<String> notes = new ArrayList<>();
        for (PodSet set : release.sets()) {
            Resources defaults = defaults(set.namespace(), LimitRange.Limit::limit);
            if (set.role() != PodSet.Role.OTHER) {
                set.oneMore()
                        .pod()
                        .needs()
                        .containers()
                        .forEach(container -> notes.addAll(tooSmall(container, defaults)));
            }
        }
        return notes;
    }

    private static List<String> tooSmall(PodNeeds.ContainerNeeds container, Resources defaults) {
        return Stream.of(Resources.CPU, Resources.MEMORY)
                .filter(resource -> container.limits().of(resource) == defaults.of(resource))
                .flatMap(resource -> SmallestLimits.of(container.name())
                        .flatMap(smallest -> smallest.problem(resource, defaults.of(resource)))
                        .map(problem -> "a LimitRange limits " + container.name() + " to "
                                + Resources.written(resource, defaults.of(resource)) + ", but " + problem
                                + "; give it a limit of its own")
                        .stream())
                .toList();
    }

    /** Why pods may stay Pending though the manifests do not look like it: what admission adds, missing classes. */
    public List<String> explanations(ReleasePods release) {
        Stream<String> requests = release.sets().stream()
                .flatMap(set -> limitRangesOf(set.namespace()).stream())
                .distinct()
                .map(range -> range.defaults(LimitRange.Limit::request))
                .filter(defaults -> !defaults.isEmpty())
                .map(defaults -> "a LimitRange gives each container without requests " + defaults);
        List<String> names = storageClasses.stream().map(StorageClass::name).toList();
        Stream<String> classes = release.sets().stream()
                .flatMap(set -> set.oneMore().claims().stream())
                .map(Claim::storageClassName)
                .distinct()
                .filter(name -> knows(ClusterKind.STORAGE_CLASSES)
                        && (name == null
                                ? storageClasses.stream().noneMatch(StorageClass::isDefault)
                                : !name.isEmpty() && !names.contains(name)))
                .map(name ->
                        "a claim needs the " + (name == null ? "default StorageClass" : "StorageClass '" + name + "'")
                                + ", which does not exist; there are: "
                                + (names.isEmpty() ? "none" : String.join(", ", names)));
        Stream<String> runtimes = release.sets().stream()
                .map(set -> set.oneMore().pod().needs().admitted().runtime())
                .filter(sentence -> !sentence.isEmpty())
                .distinct();
        return Stream.concat(Stream.concat(requests, runtimes), classes).toList();
    }

    /** The labels of a namespace; the API server adds its name to them. */
    Map<String, String> labelsOf(String namespace) {
        Map<String, String> labels = new LinkedHashMap<>(namespaces.getOrDefault(namespace, Map.of()));
        labels.put("kubernetes.io/metadata.name", namespace);
        return labels;
    }

    public Cluster withNodes(List<Node> others) {
        return new Cluster(
                others, pods, claims, volumes, storageClasses, namespaces, quotas, admission, drivers, unknown);
    }

    public Cluster withStorageClasses(List<StorageClass> others) {
        return new Cluster(nodes, pods, claims, volumes, others, namespaces, quotas, admission, drivers, unknown);
    }

    public Cluster withStorage(List<Claim> otherClaims, List<PersistentVolume> otherVolumes) {
        return new Cluster(
                nodes,
                pods,
                otherClaims,
                otherVolumes,
                storageClasses,
                namespaces,
                quotas,
                admission,
                drivers,
                unknown);
    }

    public Cluster withQuotas(List<Quota> others) {
        return new Cluster(
                nodes, pods, claims, volumes, storageClasses, namespaces, others, admission, drivers, unknown);
    }

    public Cluster withPods(List<Pod> others) {
        return new Cluster(
                nodes, others, claims, volumes, storageClasses, namespaces, quotas, admission, drivers, unknown);
    }
}
