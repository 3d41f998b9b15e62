package redisha.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.capacity.InstallTest.capacity;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.capacity.schedule.ReleaseNotation;

/** A DaemonSet wants a pod on each node that it may use. */
class DaemonSetTest {

    /** Columns: the taint of a node, whether the DaemonSet wants a pod there without a toleration of its own. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    node.kubernetes.io/not-ready:NoExecute | true
                    node.kubernetes.io/unreachable:NoExecute | true
                    node.kubernetes.io/disk-pressure:NoSchedule | true
                    node.kubernetes.io/memory-pressure:NoSchedule | true
                    node.kubernetes.io/pid-pressure:NoSchedule | true
                    node.kubernetes.io/unschedulable:NoSchedule | true
                    node.kubernetes.io/not-ready:NoSchedule | false
                    node-role.kubernetes.io/control-plane:NoSchedule | false
                    """)
    void its_controller_adds_tolerations(String taint, boolean wanted) {
        assertThat(capacity("a; b taint(" + taint + ")", "daemon p").picture().get("b"))
                .hasSize(wanted ? 1 : 0);
    }

    /** Columns: cluster, release, install, roll-out, where its pods are. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a; b | daemon p cpu=3 | FITS | FITS | a: p-0, b: p-1
                    a; b | daemon p cpu=3 surge(0) | FITS | FITS | a: p-0, b: p-1
                    a; b | daemon p cpu=3 surge(10%) | FITS | DOES_NOT_FIT | a: p-0, b: p-1
                    a; b cpu=3 | daemon p cpu=2 surge(1) | FITS | DOES_NOT_FIT | a: p-0, b: p-1
                    a; b | daemon p cpu=2 surge(1) | FITS | FITS | a: p-0, b: p-1
                    a; b; quota q hard(pods=3) | daemon p surge(1) | FITS | FITS | a: p-0, b: p-1
                    a; b | daemon p hostNetwork port(80) surge(1) | FITS | DOES_NOT_FIT | a: p-0, b: p-1
                    a; b cpu=1 | daemon p cpu=2 | DOES_NOT_FIT | DOES_NOT_FIT | a: p-0
                    a x=1; b | daemon p select(x=1) | FITS | FITS | a: p-0
                    a; b | daemon p select(x=1) | DOES_NOT_FIT | DOES_NOT_FIT |
                    a; b; pod o@b; pod p-x@b cpu=3 owner(DaemonSet/p) | daemon p cpu=3 | FITS | FITS | a: p-0, b: p-x
                    a; pod p-x@a cpu=3 app=p | daemon p cpu=3 | FITS | FITS | a: p-x
                    a; pod p-x@a cpu=3 app=p owner(DaemonSet/other) | daemon p cpu=3 | DOES_NOT_FIT | DOES_NOT_FIT |
                    """)
    void its_pods_are_placed_and_replaced_on_their_nodes(
            String cluster, String release, Fit install, Fit rollout, String picture) {
        Capacity capacity = capacity(cluster, release);

        assertThat(capacity.install().verdict()).isEqualTo(install);
        assertThat(capacity.rollout().verdict()).isEqualTo(rollout);
        assertThat(ReleaseNotation.picture(capacity.picture())).isEqualTo(picture == null ? "" : picture);
    }
}
