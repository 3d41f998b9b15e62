package redisha.capacity.schedule;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import redisha.capacity.schedule.Cluster.StorageClass;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;

/**
 * What CSI drivers tell the scheduler: how many volumes a node can attach, and where there is room for a new one.
 *
 * @param limits by node, under the names of {@link #limitOf}
 * @param reporting the drivers that report their free storage
 * @param free by {@code namespace/name} of the report
 */
public record StorageDrivers(Map<String, Resources> limits, Set<String> reporting, Map<String, Free> free) {
    /** Volume types that Kubernetes once had built in, and whose volumes now count for a CSI driver. */
    private static final Map<String, String> DRIVER_OF_TYPE = Map.of(
            "awsElasticBlockStore", "ebs.csi.aws.com",
            "gcePersistentDisk", "pd.csi.storage.gke.io",
            "azureDisk", "disk.csi.azure.com",
            "cinder", "cinder.csi.openstack.org",
            "vsphereVolume", "csi.vsphere.vmware.com",
            "portworxVolume", "pxd.portworx.com");

    private static final Map<String, String> TYPE_OF_PROVISIONER = Map.of(
            "kubernetes.io/aws-ebs", "awsElasticBlockStore",
            "kubernetes.io/gce-pd", "gcePersistentDisk",
            "kubernetes.io/azure-disk", "azureDisk",
            "kubernetes.io/cinder", "cinder",
            "kubernetes.io/vsphere-volume", "vsphereVolume",
            "kubernetes.io/portworx-volume", "portworxVolume");

    /**
     * A CSIStorageCapacity.
     *
     * @param largest bytes of the largest volume that can be made for these nodes
     * @param total bytes of all new volumes together; 0 when the driver does not say
     */
    record Free(String id, String storageClass, Selector nodes, long largest, long total) {}

    /** Without any objects. */
    StorageDrivers() {
        this(new TreeMap<>(), new TreeSet<>(), new LinkedHashMap<>());
    }

    /** The name under which a node's allocatable resources hold the number of volumes of a driver. */
    static String limitOf(String driver) {
        return "attachable-volumes-csi-" + driver;
    }

    /** The driver of a PersistentVolume's spec, or of a volume in a pod; empty when it has none. */
    static String driverOf(Field volume) {
        for (String type : volume.entries().keySet()) {
            if (DRIVER_OF_TYPE.containsKey(type)) {
                return DRIVER_OF_TYPE.get(type);
            }
        }
        return volume.at("csi", "driver").textOrEmpty();
    }

    /** The driver of a class; empty when its provisioner is none, as the slash in its name shows. */
    static String driverOf(StorageClass storageClass) {
        String provisioner = storageClass.provisioner();
        String type = TYPE_OF_PROVISIONER.get(provisioner);
        if (type != null) {
            return DRIVER_OF_TYPE.get(type);
        }
        return provisioner.contains("/") ? "" : provisioner;
    }

    void addNode(Manifest csiNode) {
        Map<String, Long> counts = new TreeMap<>();
        for (Field driver : csiNode.at("spec", "drivers").items()) {
            counts.put(
                    limitOf(driver.at("name").textOrEmpty()),
                    driver.at("allocatable", "count").integer().orElse(Long.MAX_VALUE));
        }
        limits.put(csiNode.name(), new Resources(counts));
    }

    void addDriver(Manifest driver) {
        if (driver.at("spec", "storageCapacity").isTrue()) {
            reporting.add(driver.name());
        }
    }

    void addCapacity(Manifest report) {
        Field largest = report.at(report.at("maximumVolumeSize").exists() ? "maximumVolumeSize" : "capacity");
        Field total = report.at("capacity");
        String id = report.namespace() + "/" + report.name();
        free.put(
                id,
                new Free(
                        id,
                        report.at("storageClassName").textOrEmpty(),
                        Selector.of(report.at("nodeTopology"), Selector.NOTHING),
                        largest.exists() ? Resources.amount("storage", largest) : 0,
                        total.exists() ? Resources.amount("storage", total) : 0));
    }

    /** The node with its limits among its resources, so that a node that is added like it has them too. */
    Node withLimits(Node node) {
        Resources all = limits.getOrDefault(node.name(), Resources.NONE).orElse(node.allocatable());
        return new Node(node.name(), node.labels(), node.taints(), node.unschedulable(), all);
    }

    /** Whether the scheduler looks at the free storage before a volume of this class is made. */
    boolean reports(StorageClass storageClass) {
        return storageClass.waits() && reporting.contains(storageClass.provisioner());
    }

    /**
     * The pool from which a node gets a new volume; empty when none has room. The scheduler compares each claim with the
     * report alone, but the driver reports less after each volume that it has made, or fails to make the next.
     *
     * @param taken bytes that the volumes before this one have taken from a pool
     */
    Optional<Free> pool(StorageClass storageClass, long bytes, Node node, ToLongFunction<Free> taken) {
        return free.values().stream()
                .filter(pool -> pool.storageClass.equals(storageClass.name())
                        && pool.largest >= bytes
                        && pool.nodes.matches(node.labels())
                        && (pool.total == 0 || pool.total - taken.applyAsLong(pool) >= bytes))
                .findFirst();
    }
}
