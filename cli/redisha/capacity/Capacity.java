package redisha.capacity;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.capacity.RunningPods.Snapshot;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.NodeState;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.ReleasePods;

/**
 * Whether a cluster has room for a release. Pods that run already count where they are; for those that are missing, the
 * scheduler's rules say where they would go.
 *
 * <p>The same cluster and release always give the same result.
 */
public final class Capacity {
    private final RunningPods running;
    private final Install install;
    private final Snapshot installed;
    private final boolean changed;

    public Capacity(Cluster cluster, ReleasePods release) {
        this(cluster, release, true, false);
    }

    private Capacity(Cluster cluster, ReleasePods given, boolean thorough, boolean changed) {
        ReleasePods release = given.in(cluster);
        Map<Boolean, List<Pod>> pods = cluster.pods().stream()
                .filter(pod -> pod.state() != Pod.State.TERMINATED)
                .collect(Collectors.partitioningBy(release::owns));
        List<Pod> owned = pods.get(true);
        this.changed = changed;
        this.running = new RunningPods(new ClusterState(cluster.withPods(pods.get(false))), release);
        // They are counted in the quotas.
        owned.forEach(running.state()::delete);
        List<Pod> active = owned.stream()
                .filter(pod ->
                        pod.state() == Pod.State.ACTIVE && running.state().node(pod.nodeName()) != null)
                .toList();
        List<Pod> live = release.sets().stream()
                .flatMap(set -> set.kept(active).stream())
                .toList();
        this.install = InstallCheck.ask(running, live, thorough);
        this.installed = running.snapshot();
        if (!live.isEmpty()) {
            running.restore(new Snapshot(live, List.of()));
            running.complete(release.inOrder());
        }
    }

    /**
     * After a change that is only considered.
     *
     * @param thorough looks for luck; without it, many changes can be tried
     * @param changed the release differs from the one that runs: it has to survive as it is after its roll-out
     */
    public static Capacity after(Cluster cluster, ReleasePods release, boolean thorough, boolean changed) {
        return new Capacity(cluster, release, thorough, changed);
    }

    /** Whether all pods find a node. */
    public Install install() {
        return install;
    }

    /** Whether the next change of the pod templates gets through, from the pods that run, or would after an install. */
    public Rollout rollout() {
        return RolloutCheck.ask(running);
    }

    /** Whether the release keeps serving after the loss of any node or zone. */
    public Survival survival() {
        Snapshot now = running.snapshot();
        running.restore(changed ? installed : now);
        Survival survival = SurvivalCheck.of(running).ask();
        running.restore(now);
        return survival;
    }

    /** What draining one node does; the node exists. */
    public NodeLoss drained(String node) {
        return SurvivalCheck.of(running).drained(node);
    }

    /** What losing all nodes with a label does, and what it takes until the pods are replaced. */
    public NodeLoss without(String topologyKey, String value) {
        List<String> nodes = running.state().nodes().stream()
                .filter(node -> value.equals(node.node().labels().get(topologyKey)))
                .map(NodeState::name)
                .toList();
        return SurvivalCheck.of(running).lost(NodeLoss.Kind.PLACE_LOST, topologyKey + "=" + value, nodes);
    }

    /** The pods of the release by node, by name; nodes without any are among them. */
    public Map<String, List<String>> picture() {
        Map<String, List<String>> picture = new TreeMap<>();
        running.state()
                .nodes()
                .forEach(node -> picture.put(
                        node.name(),
                        running.on(node.name()).stream().map(Pod::name).toList()));
        return picture;
    }
}
