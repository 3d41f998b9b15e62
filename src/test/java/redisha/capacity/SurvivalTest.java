package redisha.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.capacity.InstallTest.capacity;

import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.ReleaseNotation;

class SurvivalTest {
    private static final String REDIS = "set r replicas(3) sentinel away(app=r, host)";

    /** Columns: cluster, release, the losses that are not survived. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; b; c | set r replicas(3) sentinel away(app=r, host) |
                    a; b | set r replicas(2) sentinel away(app=r, host) | NODE_LOST a, NODE_DRAINED a, NODE_LOST b, NODE_DRAINED b
                    a; b | set r replicas(3) sentinel | NODE_LOST a, NODE_DRAINED a
                    a; b | set r replicas(3) sentinel; budget r maxUnavailable(1) | NODE_LOST a
                    a | set r replicas(3) sentinel | NODE_LOST a, NODE_DRAINED a
                    a; b; c | set r replicas(3) sentinel away(app=r, host); deploy p replicas(1) haproxy | NODE_LOST b, NODE_DRAINED b
                    a; b; c | set r replicas(3) sentinel away(app=r, host); deploy p replicas(2) haproxy away(app=p, host) |
                    a; b; c | deploy w replicas(1) |
                    a zone=1; b zone=2; c zone=3 | set r replicas(3) sentinel away(app=r, host) |
                    a zone=1; b zone=1; c zone=2 | set r replicas(3) sentinel away(app=r, host) | PLACE_LOST topology.kubernetes.io/zone=1
                    a zone=1; b zone=2; c zone=3; d zone=1 | set r replicas(3) sentinel away(app=r, host) |
                    a zone=1; b zone=1; c zone=1 | set r replicas(3) sentinel away(app=r, host) |
                    a rack=1; b rack=1; c rack=2 | set r replicas(3) sentinel away(app=r, host) spread(app=r, rack, maxSkew=9) | PLACE_LOST rack=1
                    a region=1; b region=1; c region=2 | set r replicas(3) sentinel away(app=r, host) | PLACE_LOST topology.kubernetes.io/region=1
                    a; b; c | set r replicas(3) sentinel away(app=r, host); budget r maxUnavailable(0) | NODE_DRAINED a, NODE_DRAINED b, NODE_DRAINED c
                    a; b; c | set r replicas(3) sentinel away(app=r, host); budget r maxUnavailable(1) |
                    a; b; c; pod o@b cpu=3 memory=12Gi; pod p@c cpu=3 memory=12Gi | set r replicas(3) sentinel prefersAway(100, app=r, host) |
                    a x=1; b; c | set r replicas(3) sentinel prefersNode(100, x Exists) | NODE_LOST a, NODE_DRAINED a
                    a; b; c | set r replicas(5) sentinel |
                    a; b | set r replicas(5) sentinel | NODE_LOST a, NODE_DRAINED a
                    a; b | set r replicas(4) sentinel | NODE_LOST a, NODE_DRAINED a, NODE_LOST b, NODE_DRAINED b
                    a; b | daemon p haproxy |
                    a x=1; b | daemon p haproxy select(x=1) | NODE_LOST a
                    a zone=1; b zone=2; c zone=3; d zone=1 | set r replicas(3) sentinel spread(app=r, host) | PLACE_LOST topology.kubernetes.io/zone=1
                    """)
    void a_majority_and_a_proxy_must_be_left(String cluster, String release, String fatal) {
        Survival survival = capacity(cluster, release).survival();

        assertThat(survival.losses().stream()
                        .filter(loss -> loss.verdict() == Fit.DOES_NOT_FIT)
                        .map(loss -> loss.kind() + " " + loss.what())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(Objects.toString(fatal, ""));
        assertThat(survival.verdict()).isEqualTo(fatal == null ? Fit.FITS : Fit.DOES_NOT_FIT);
    }

    /** Columns: cluster with the pods that run, release, how many are left without node a, and of its pods where they go. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; b; c; pod r-0@a app=r; pod r-1@a app=r; pod r-2@b app=r | set r replicas(3) sentinel | 1 | c, b
                    a; b; c; pod r-0@b app=r; pod r-1@a app=r | set r replicas(3) sentinel away(app=r, host) | 2 | none
                    a; b; c; d; pod r-0@a app=r; pod r-1@b app=r; pod r-2@c app=r terminating | set r replicas(3) sentinel away(app=r, host) | 2 | d
                    a; b; pod r-0@a app=r; pod r-1@a app=r; pod r-2@a app=r | set r replicas(3) sentinel cpu=2 | 0 | b, b, none
                    a; b; pod x@a app=p pod-template-hash=1; pod y@a app=p pod-template-hash=1 | deploy p replicas(2) haproxy | 0 | b, b
                    """)
    void pods_that_run_count_where_they_are(String cluster, String release, int left, String places) {
        NodeLoss loss = capacity(cluster, release).without("kubernetes.io/hostname", "a");

        assertThat(loss.standings().get(0).left()).isEqualTo(left);
        assertThat(loss.moved().stream()
                        .map(placement -> placement.isPlaced() ? placement.node() : "none")
                        .collect(Collectors.joining(", ")))
                .isEqualTo(places);
    }

    /** Columns: release, what is lost of three zones with two nodes each, where the pod of node a1 goes. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    deploy p replicas(3) spread(app=p, zone) | topology.kubernetes.io/zone=a | none
                    deploy p replicas(3) spread(app=p, zone) | kubernetes.io/hostname=a1 | a2
                    deploy p replicas(3) spread(app=p, zone) tolerates() | topology.kubernetes.io/zone=a | none
                    set p replicas(3) spread(app=p, zone) | topology.kubernetes.io/zone=a | none
                    deploy p replicas(3) away(app=p, zone) | kubernetes.io/hostname=a1 | none
                    set p replicas(3) away(app=p, zone) | kubernetes.io/hostname=a1 | a2
                    """)
    void a_lost_node_and_its_terminating_pods_still_count(String release, String lost, String place) {
        Capacity capacity = capacity("a1 zone=a; a2 zone=a; b1 zone=b; b2 zone=b; c1 zone=c; c2 zone=c", release);

        NodeLoss loss = capacity.without(lost.split("=")[0], lost.split("=")[1]);

        assertThat(loss.moved().stream().map(each -> each.isPlaced() ? each.node() : "none"))
                .containsExactly(place);
        assertThat(capacity.without(lost.split("=")[0], lost.split("=")[1])).isEqualTo(loss);
    }

    /** Columns: cluster with the pods that run, release, how many are left at the worst moment of a drain of node a. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a; b; pod r-0@a app=r; pod r-1@a app=r; pod r-2@b app=r | set r replicas(3) sentinel | 1
                    a; b; pod r-0@a app=r; pod r-1@a app=r; pod r-2@b app=r | set r replicas(3) sentinel; budget r maxUnavailable(1) | 2
                    a; b; pod r-0@a app=r; pod r-1@a app=r; pod r-2@a app=r | set r replicas(3) sentinel; budget r maxUnavailable(2) | 1
                    a; b; pod r-0@a app=r | set r replicas(1) sentinel tolerates() | 0
                    a zone=1; b zone=1; pod x@a away(app=r, zone); pod r-0@b app=r | set r replicas(1) sentinel | 1
                    """)
    void a_drain_takes_all_pods_at_once_that_budgets_let_go(String cluster, String release, int left) {
        assertThat(capacity(cluster, release).drained("a").standings().get(0).left())
                .isEqualTo(left);
    }

    @Test
    void pods_without_an_owner_leave_a_drained_node_and_those_of_a_daemon_set_stay() {
        String zone = "a zone=1; b zone=1; pod r-0@a app=r; pod x@a away(app=r, zone)";

        assertThat(capacity(zone, "set r replicas(1)")
                        .drained("a")
                        .moved()
                        .get(0)
                        .isPlaced())
                .isTrue();
        assertThat(capacity(zone + " owner(DaemonSet/x)", "set r replicas(1)")
                        .drained("a")
                        .moved()
                        .get(0)
                        .isPlaced())
                .isFalse();
    }

    /** Columns: cluster, release, where the pods of the lost node a go. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a; b; c | set r replicas(3) sentinel away(app=r, host) | default/r-0 stays Pending: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 node(s) didn't match pod anti-affinity rules.
                    a; b; c; d | set r replicas(3) sentinel away(app=r, host) | d
                    a zone=1; b zone=2; c zone=3; d zone=1; class s waits | set r replicas(3) sentinel claims(s) away(app=r, host) | d
                    a zone=1; b zone=2; c zone=3; d zone=2; class s waits | set r replicas(3) sentinel claims(s) away(app=r, host) | default/r-0 stays Pending, as its volume cannot follow: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 node(s) didn't match PersistentVolume's node affinity.
                    a zone=1; b zone=2; c zone=3; d zone=2; class s waits | set r replicas(3) sentinel claims(s) mode(ReadWriteMany) away(app=r, host) | d
                    a; b; class s waits local | set r replicas(1) claims(s) | default/r-0 stays Pending, as its volume cannot follow: 0/2 nodes are available: 1 node(s) didn't match PersistentVolume's node affinity, 1 node(s) had untolerated taint(s).
                    a; b; c; d; class s static waits; volume v class=s on(host In a); volume w class=s on(host In b); volume x class=s on(host In c) | set r replicas(3) sentinel claims(s) | default/r-0 stays Pending, as its volume cannot follow: 0/4 nodes are available: 1 node(s) had untolerated taint(s), 3 node(s) didn't match PersistentVolume's node affinity.
                    a cpu=4; b cpu=4; c cpu=4; pod o@b cpu=2; pod p@c cpu=2; pod q@a cpu=1 | set r replicas(1) cpu=3 | default/r-0 stays Pending: 0/3 nodes are available: 1 node(s) had untolerated taint(s), 2 Insufficient cpu.
                    """)
    void the_pods_go_elsewhere_or_wait(String cluster, String release, String outcome) {
        NodeLoss loss = capacity(cluster, release).survival().losses().get(0);

        assertThat(loss.what()).isEqualTo("a");
        assertThat(
                        loss.moved().stream().allMatch(PodPlacement::isPlaced)
                                ? loss.moved().get(0).node()
                                : loss.reasons().get(0))
                .isEqualTo(outcome);
        assertThat(loss.reasons()).last().asString().startsWith("default/r-0 stays Terminating until");
    }

    @Test
    void a_drain_waits_for_the_budget_after_the_first_pod_that_finds_no_node() {
        String release = "set r replicas(2) sentinel node(x Exists); budget r minAvailable(1)";

        NodeLoss loss = capacity("a x=1; b", release).drained("a");

        assertThat(loss.moved()).extracting(PodPlacement::isPlaced).containsExactly(false);
        assertThat(loss.reasons())
                .contains("r-1 cannot be evicted: Cannot evict pod as it would violate the pod's disruption budget r.");
    }

    @Test
    void a_pod_under_two_budgets_cannot_be_evicted_at_all() {
        NodeLoss loss = capacity(
                        "a; b", REDIS.replace("3", "2") + "; budget r maxUnavailable(1); budget r maxUnavailable(1)")
                .drained("a");

        assertThat(loss.reasons().get(0))
                .isEqualTo("r-0 cannot be evicted: This pod has more than one PodDisruptionBudget, which the eviction"
                        + " subresource does not support.");
    }

    @Test
    void a_drained_node_still_counts_as_a_node_that_refuses() {
        assertThat(capacity("a; b; c", REDIS).drained("a").moved().get(0).sentence())
                .isEqualTo("0/3 nodes are available: 1 node(s) were unschedulable, 2 node(s) didn't match pod"
                        + " anti-affinity rules.");
    }

    @Test
    void a_place_is_lost_with_all_its_nodes() {
        NodeLoss loss = capacity("a zone=1; b zone=1; c zone=2; d zone=2; e zone=2", REDIS)
                .without("topology.kubernetes.io/zone", "1");

        assertThat(loss.moved())
                .extracting(PodPlacement::node)
                .doesNotContain("a", "b")
                .doesNotContain("");
        assertThat(loss.standings())
                .containsExactly(new NodeLoss.Standing(
                        "StatefulSet/default/r", loss.standings().get(0).left(), 3, 2));
    }

    @Test
    void one_place_for_everything_is_told_and_not_asked() {
        assertThat(capacity("a zone=1; b zone=1", "deploy w replicas(1)")
                        .survival()
                        .notes())
                .containsExactly("all nodes have topology.kubernetes.io/zone=1");
    }

    @Test
    void what_does_not_run_survives_nothing() {
        Survival survival = capacity("a cordoned", REDIS).survival();

        assertThat(survival.losses()).isEmpty();
        assertThat(survival.verdict()).isEqualTo(Fit.DOES_NOT_FIT);
        assertThat(survival.notes())
                .containsExactly("0 of 3 pods of StatefulSet/default/r run before any loss, and 2 must");
    }

    @Test
    void the_other_pods_of_a_node_are_back_when_the_next_loss_is_tried() {
        Capacity capacity = capacity("a; b; pod o@a cpu=3", "deploy p cpu=2");

        capacity.drained("a");
        capacity.without("kubernetes.io/hostname", "a");

        assertThat(capacity.drained("b").moved())
                .extracting(PodPlacement::isPlaced)
                .containsExactly(false);
    }

    @Test
    void asking_changes_nothing() {
        Capacity capacity = capacity("a zone=1; b zone=2; c zone=3; d zone=3", REDIS + "; budget r maxUnavailable(1)");
        String before = ReleaseNotation.picture(capacity.picture());

        Survival first = capacity.survival();

        assertThat(ReleaseNotation.picture(capacity.picture())).isEqualTo(before);
        assertThat(capacity.survival()).isEqualTo(first);
    }
}
