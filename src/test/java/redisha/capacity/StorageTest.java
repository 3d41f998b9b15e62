package redisha.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.capacity.InstallTest.capacity;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What storage classes and their drivers allow. */
class StorageTest {
    private static final String STORAGE = "{apiVersion: storage.k8s.io/v1, ";

    /** Columns: provisioner, whether its volume can follow a pod to another node of the zone. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ebs.csi.aws.com | true
                    rancher.io/local-path | false
                    topolvm.io | false
                    lvm.csi.metal-stack.io | false
                    openebs.io/local | false
                    microk8s.io/hostpath | false
                    zfs.csi.openebs.io | false
                    """)
    void a_volume_on_the_disk_of_a_node_stays_there(String provisioner, boolean follows) {
        Capacity capacity = capacity("a zone=1; b zone=1; class s waits by(" + provisioner + ")", "set r claims(s)");

        assertThat(capacity.drained("a").moved().get(0).isPlaced()).isEqualTo(follows);
    }

    /** Columns: provisioner, the source in its volumes, the CSI driver that attaches them. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    ebs.csi.aws.com | csi: {driver: ebs.csi.aws.com} | ebs.csi.aws.com
                    kubernetes.io/aws-ebs | awsElasticBlockStore: {} | ebs.csi.aws.com
                    kubernetes.io/gce-pd | gcePersistentDisk: {} | pd.csi.storage.gke.io
                    kubernetes.io/azure-disk | azureDisk: {} | disk.csi.azure.com
                    kubernetes.io/cinder | cinder: {} | cinder.csi.openstack.org
                    kubernetes.io/vsphere-volume | vsphereVolume: {} | csi.vsphere.vmware.com
                    kubernetes.io/portworx-volume | portworxVolume: {} | pxd.portworx.com
                    """)
    void a_node_attaches_only_so_many_volumes(String provisioner, String source, String driver) {
        String cluster = "a; class s waits by(" + provisioner + "); claim c volume=v; pod o@a claim(c);"
                + "{apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {" + source + "}};"
                + STORAGE + "kind: CSINode, metadata: {name: a}, spec: {drivers: [{name: " + driver
                + ", allocatable: {count: 3}}]}}";

        assertThat(placed(cluster, "set r replicas(5) claims(s)")).isEqualTo(2);
    }

    /** Columns: what the driver reports, how many of three volumes of 1Gi can be made. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    storageClassName: s, nodeTopology: {}, capacity: 3Gi | 3
                    storageClassName: s, nodeTopology: {}, capacity: 2Gi | 2
                    storageClassName: s, nodeTopology: {}, capacity: 1Gi | 1
                    storageClassName: s, nodeTopology: {}, capacity: 1023Mi | 0
                    storageClassName: s, nodeTopology: {}, capacity: 9Gi, maximumVolumeSize: 1023Mi | 0
                    storageClassName: s, nodeTopology: {}, maximumVolumeSize: 1Gi | 3
                    storageClassName: s, nodeTopology: {} | 0
                    storageClassName: t, nodeTopology: {}, capacity: 9Gi | 0
                    storageClassName: s, nodeTopology: {matchLabels: {rack: other}}, capacity: 9Gi | 0
                    storageClassName: s, capacity: 9Gi | 0
                    """)
    void new_volumes_need_free_storage(String report, int volumes) {
        assertThat(placed(reporting(report), "set r replicas(3) claims(s)")).isEqualTo(volumes);
    }

    @Test
    void each_node_has_a_pool_of_its_own() {
        String pool = "storageClassName: s, capacity: 2Gi, nodeTopology: {matchLabels: {kubernetes.io/hostname: %s}}";
        String cluster = "b;" + reporting(pool.formatted("a")) + ";" + STORAGE
                + "kind: CSIStorageCapacity, metadata: {name: b}, " + pool.formatted("b") + "}";

        assertThat(placed(cluster, "set r replicas(5) claims(s)")).isEqualTo(4);
    }

    @Test
    void the_volumes_of_one_pod_share_a_pool() {
        String claims = "; claim c class=s; claim d class=s";
        String pool = "storageClassName: s, nodeTopology: {}, capacity: ";

        assertThat(placed(reporting(pool + "2Gi") + claims, "set r claim(c) claim(d)"))
                .isOne();
        assertThat(placed(reporting(pool + "2047Mi") + claims, "set r claim(c) claim(d)"))
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"
            })
    void a_claim_without_a_class_gets_the_newest_default_class(String annotation) {
        String storageClass = STORAGE + "kind: StorageClass, volumeBindingMode: WaitForFirstConsumer, provisioner: %s,"
                + " metadata: {name: %s, creationTimestamp: '%s-01-01T00:00:00Z', annotations: {" + annotation
                + ": 'true'}}};";
        String cluster = "a; claim c;" + storageClass.formatted("kubernetes.io/no-provisioner", "manual", 2024);

        assertThat(placed(cluster + storageClass.formatted("disk.org", "new", 2025), "set r claim(c)"))
                .isOne();
        assertThat(placed(cluster + storageClass.formatted("disk.org", "old", 2023), "set r claim(c)"))
                .isZero();
    }

    /** Columns: cluster, release, how many pods find a node. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a zone=1; b zone=2; class s only(zone=2) | set r replicas(2) claims(s) away(app=r, host) | 1
                    a zone=1; b zone=2; class s; volume old on(zone In 1); volume older on(zone In 1) | set r replicas(2) claims(s) away(app=r, host) | 2
                    a; b; class s static waits; volume v class=s on(host In b); volume w class=s on(host In a) | set r replicas(2) claims(s) away(app=r, host) | 2
                    a; volume v class=manual | set r claims(manual) | 1
                    a; volume v class=other | set r claims(manual) | 0
                    a; {apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {storageClassName: s, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}, status: {phase: Failed}} | set r claims(s) | 0
                    a; {apiVersion: v1, kind: PersistentVolume, metadata: {name: v}, spec: {storageClassName: s, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, volumeMode: Block}} | set r claims(s) | 0
                    a region=1; claim c volume=v; volume v label(failure-domain.beta.kubernetes.io/region=2) | set r claim(c) | 0
                    a; b; class s waits; claim c class=s | deploy p replicas(2) claim(c) away(app=p, host) | 1
                    a; class s waits | deploy p claim(own); {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: own}, spec: {storageClassName: s}} | 1
                    """)
    void each_pod_needs_a_volume_that_its_node_can_mount(String cluster, String release, int pods) {
        assertThat(placed(cluster, release)).isEqualTo(pods);
    }

    private static String reporting(String report) {
        return "a; class s waits by(disk.org);"
                + STORAGE + "kind: CSIDriver, metadata: {name: disk.org}, spec: {storageCapacity: true}};"
                + STORAGE + "kind: CSIStorageCapacity, metadata: {name: a}, " + report + "}";
    }

    private static int placed(String cluster, String release) {
        return capacity(cluster, release).install().workloads().get(0).fits();
    }
}
