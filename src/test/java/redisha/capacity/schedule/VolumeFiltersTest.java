package redisha.capacity.schedule;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What volumes allow. Columns: the cluster, the pod that comes, the nodes that take it, what the others say. */
class VolumeFiltersTest {

    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a; b; claim c volume=v; volume v; pod p@a claim(c) | claim(c) | a | Multi-Attach error for volume already used by pod(s) on another node
                    a; b; claim c volume=v mode=ReadWriteMany; volume v; pod p@a claim(c) | claim(c) | a b |
                    a; b; claim c volume=v mode=ReadOnlyMany; volume v; pod p@a claim(c) | claim(c) | a b |
                    a; b; claim c volume=v mode=ReadWriteOncePod; volume v; pod p@a claim(c) | claim(c) |  | unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod
                    a; b; claim c volume=v mode=ReadWriteOncePod; volume v | claim(c) | a b |
                    a; b; claim c volume=v mode=ReadWriteOncePod; volume v; pod p@a claim(c) succeeded | claim(c) | a b |
                    a; b; claim c volume=v mode=ReadWriteOncePod; volume v; claim d volume=w; volume w; pod p@a claim(c) | claim(d) | a b |
                    a; b; claim c volume=v; volume v; pod p@a claim(c) terminating | claim(c) | a | Multi-Attach error for volume already used by pod(s) on another node
                    """)
    void a_volume_in_use_is_not_mounted_again_where_it_may_not_be(
            String cluster, String pod, String fits, String reason) {
        SchedulerTable.holds(cluster, pod, fits, reason);
    }

    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a; b; claim c volume=v; volume v | claim(c) | a b |
                    a; b; claim c volume=v; volume v on(host In a) | claim(c) | a | didn't match PersistentVolume's node affinity
                    a zone=z1; b zone=z2; claim c volume=v; volume v on(zone In z2) | claim(c) | b | didn't match PersistentVolume's node affinity
                    a; claim c volume=v; volume v on(host In gone) | claim(c) |  | didn't match PersistentVolume's node affinity
                    a; b; claim c volume=v; volume v on(host In a); claim d volume=w; volume w on(host In b) | claim(c) claim(d) |  | didn't match PersistentVolume's node affinity
                    a; claim c volume=v | claim(c) |  | unavailable due to one or more pvc(s) bound to non-existent pv(s)
                    a; claim c volume=v; unknown VOLUMES | claim(c) | a |
                    a cpu=1; b; claim c volume=v; volume v on(host In a) | claim(c) cpu=2 |  | a: Insufficient cpu, b: didn't match PersistentVolume's node affinity
                    """)
    void a_bound_claim_goes_where_its_volume_is(String cluster, String pod, String fits, String reason) {
        SchedulerTable.holds(cluster, pod, fits, reason);
    }

    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a | claim(c) |  | 0/1 nodes are available: persistentvolumeclaim "c" not found.
                    a; b | claim(c) |  | 0/2 nodes are available: persistentvolumeclaim "c" not found.
                    a; unknown CLAIMS | claim(c) | a |
                    a; claim c; class s default waits | claim(c) | a |
                    a; claim c class=s; class s waits | claim(c) | a |
                    a; claim c class=s; class s | claim(c) | a |
                    a; claim c | claim(c) |  | 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.
                    a; claim c class=s | claim(c) |  | 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.
                    a; claim c class=s; unknown STORAGE_CLASSES | claim(c) | a |
                    a; claim c class=none; class s default waits | claim(c) |  | 0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.
                    a zone=z1; b zone=z2; claim c class=s; class s waits only(zone=z1) | claim(c) | a | didn't find available persistent volumes to bind
                    a zone=z1; b zone=z2; c zone=z3; claim c class=s; class s waits only(zone=z1,z2) | claim(c) | a b | didn't find available persistent volumes to bind
                    a zone=z1; b; claim c class=s; class s waits only(zone=z1) only(host=b) | claim(c) | a b |
                    a; claim c class=s; class s static waits | claim(c) |  | didn't find available persistent volumes to bind
                    a; b; claim c class=s; class s static waits; volume v class=s on(host In a) | claim(c) | a | didn't find available persistent volumes to bind
                    a; claim c class=s; class s static waits; volume v class=t | claim(c) |  | didn't find available persistent volumes to bind
                    a; claim c class=s size=2Gi; class s static waits; volume v class=s size=1Gi | claim(c) |  | didn't find available persistent volumes to bind
                    a; claim c class=s size=2Gi; class s static waits; volume v class=s size=3Gi | claim(c) | a |
                    a; claim c class=s mode=ReadWriteMany; class s static waits; volume v class=s | claim(c) |  | didn't find available persistent volumes to bind
                    a; claim c class=s; class s static waits; volume v class=s released | claim(c) |  | didn't find available persistent volumes to bind
                    a; claim c class=s; class s static waits; volume v class=s for(other) | claim(c) |  | didn't find available persistent volumes to bind
                    a; claim c class=s; class s static waits; volume v class=s for(c) | claim(c) | a |
                    a; claim c class=s select(x=1); class s static waits; volume v class=s | claim(c) |  | didn't find available persistent volumes to bind
                    a; claim c class=s select(x=1); class s static waits; volume v class=s label(x=1) | claim(c) | a |
                    a; claim c class=none; volume v | claim(c) | a |
                    a; b; claim c class=s; class s static; volume v class=s on(host In b) | claim(c) | b | didn't find available persistent volumes to bind
                    """)
    void an_unbound_claim_goes_where_it_can_get_a_volume(String cluster, String pod, String fits, String reason) {
        SchedulerTable.holds(cluster, pod, fits, reason);
    }

    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a zone=z1; b zone=z2; claim c volume=v; volume v label(zone=z1) | claim(c) | a | had no available volume zone
                    a zone=z1; b zone=z2; c zone=z3; claim c volume=v; volume v label(zone=z1__z2) | claim(c) | a b | had no available volume zone
                    a region=r1; b region=r2; claim c volume=v; volume v label(region=r2) | claim(c) | b | had no available volume zone
                    a zone=z1 region=r1; b zone=z1 region=r2; claim c volume=v; volume v label(zone=z1) label(region=r2) | claim(c) | b | had no available volume zone
                    a; b region=r1; claim c volume=v; volume v label(zone=z1) | claim(c) | a | had no available volume zone
                    a; claim c volume=v; volume v label(x=1) | claim(c) | a |
                    a failure-domain.beta.kubernetes.io/zone=z1; b zone=z2; claim c volume=v; volume v label(failure-domain.beta.kubernetes.io/zone=z1) | claim(c) | a | had no available volume zone
                    """)
    void a_volume_of_a_zone_goes_with_nodes_of_the_zone(String cluster, String pod, String fits, String reason) {
        SchedulerTable.holds(cluster, pod, fits, reason);
    }
}
