package redisha.capacity.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Preferences decide where members run, and so whether the loss of a node costs the majority. */
class NodeScoresTest {

    /** Columns: cluster, pod, the nodes that the scheduler likes best. */
    @ParameterizedTest(name = "{0} | {1}")
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    a; b; pod o@a cpu=2 memory=8Gi | cpu=1 memory=4Gi | b
                    a cpu=8 memory=32Gi; b | cpu=1 memory=4Gi | a
                    a cpu=8 memory=32Gi; b; pod o@a cpu=2 memory=8Gi | cpu=3 memory=12Gi | a
                    a cpu=8 memory=32Gi; b; pod o@a cpu=2 memory=8Gi | cpu=1 memory=4Gi | b
                    a; b; pod o@a | cpu=0 | b
                    a; b; pod o@a cpu=2 memory=0; pod p@b cpu=0 memory=8Gi | cpu=1 memory=0 | b
                    a; b; pod o@a cpu=2 memory=0; pod p@b cpu=0 memory=8Gi | cpu=0 memory=4Gi | a
                    a; b; pod o@a cpu=2 memory=0; pod p@b cpu=0 memory=8Gi | cpu=0 memory=0 | a b
                    a taint(k:PreferNoSchedule); b; pod o@b cpu=3 memory=12Gi | cpu=1 | b
                    a taint(k:PreferNoSchedule); b | tolerates(k) | a b
                    a taint(k:PreferNoSchedule) taint(l:PreferNoSchedule); b taint(k:PreferNoSchedule) | cpu=1 | b
                    a x=1 taint(k:PreferNoSchedule); b | prefersNode(100, x Exists) | b
                    a x=1; b; pod o@a cpu=3 memory=12Gi | prefersNode(1, x Exists) | a
                    a x=1; b y=1 | prefersNode(10, x Exists) prefersNode(90, y Exists) | b
                    a x=1; b y=1; pod o@b cpu=3 memory=12Gi | prefersNode(89, x Exists) prefersNode(90, y Exists) | a
                    a; b; pod o@a app=x; pod p@b cpu=3 memory=12Gi | prefersAway(1, app=x, host) | b
                    a; b; pod o@a app=x cpu=3 memory=12Gi | prefersNear(1, app=x, host) | a
                    a zone=1; b zone=1; c zone=2; pod o@a app=x; pod p@c | prefersAway(1, app=x, zone) | c
                    a; b; pod o@a app=x; pod p@b app=y | prefersAway(10, app=x, host) prefersAway(90, app=y, host) | a
                    a; b; pod o@a app=x; pod p@a app=x; pod q@b app=y cpu=2 | prefersAway(60, app=x, host) prefersAway(90, app=y, host) | b
                    a; b; pod o@a app=x; pod p@a app=x; pod q@b app=x cpu=3 memory=12Gi | prefersAway(100, app=x, host) | b
                    a taint(k:PreferNoSchedule); b; pod o@b app=x | prefersAway(100, app=x, host) | b
                    a; b; pod o@a prefersAway(1, app=w, host); pod p@b cpu=2 | app=w | b
                    a; b; pod o@a prefersAway(1, app=w, host); pod p@b cpu=2 | app=v | a
                    a; b; pod o@a prefersAway(10, app=w, host) cpu=2; pod p@b prefersAway(90, app=w, host) | app=w | a
                    a; b; pod o@a near(app=w, host) cpu=2 | app=w | a
                    a zone=1; b zone=2; pod o@a app=x; pod p@b cpu=3 memory=12Gi | app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway) | b
                    a zone=1; b zone=2; pod o@a app=x; pod p@b cpu=3 memory=12Gi | app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway, maxSkew=9) | a
                    a zone=1; b zone=2; pod o@a app=x; pod p@a app=x; pod q@b app=x cpu=2 | app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway) | b
                    a zone=1; b; pod o@a app=x | app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway) | a
                    a zone=1 y=1; b zone=2 y=1; c zone=2; pod o@c app=x; pod p@a | select(y=1) app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway) | b
                    a zone=1 y=1; b zone=2 y=1; c zone=2; pod o@c app=x; pod p@a | select(y=1) app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway, nodeAffinityPolicy=Ignore) | a
                    a zone=1; b zone=2; c zone=2 taint(k:NoSchedule); pod o@c app=x; pod p@a | app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway) | a
                    a zone=1; b zone=2; c zone=2 taint(k:NoSchedule); pod o@c app=x; pod p@a | app=x spread(app=x, zone, whenUnsatisfiable=ScheduleAnyway, nodeTaintsPolicy=Honor) | b
                    """)
    void the_scheduler_prefers_nodes_as_its_plugins_do(String cluster, String wanted, String best) {
        ClusterState state = new ClusterState(Notation.cluster(cluster));
        Pod pod = Notation.pod("wanted " + wanted);

        assertThat(NodeScores.best(pod, new Scheduler(state).fitting(pod), state))
                .extracting(NodeState::name)
                .containsExactly(best.split(" "));
    }
}
