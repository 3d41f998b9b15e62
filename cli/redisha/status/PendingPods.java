package redisha.status;

import java.util.Optional;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ClusterSource;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.Scheduler;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LiveRelease;
import redisha.status.Observation.NoNode;

/** Explains why a pod finds no node. */
record PendingPods(ClusterSource source) {
    /** Asks the scheduler of {@code redisha capacity}, which also knows whether opening a node would help. */
    NoNode explain(LiveRelease release, LivePod pod) {
        String said = pod.condition("PodScheduled").at("message").textOrEmpty();
        try {
            Cluster cluster = source.read(null).cluster();
            String id = release.namespace() + "/" + pod.name();
            Optional<Pod> waiting =
                    cluster.pods().stream().filter(each -> each.id().equals(id)).findFirst();
            if (waiting.isEmpty()) {
                return new NoNode(said, "");
            }
            Cluster others = cluster.withPods(cluster.pods().stream()
                    .filter(each -> each != waiting.get())
                    .toList());
            PodPlacement now = place(others, waiting.get());
            String opened = cluster.nodes().stream()
                    .filter(Node::unschedulable)
                    .map(Node::name)
                    .filter(node ->
                            place(opened(others, node), waiting.get()).node().equals(node))
                    .findFirst()
                    .orElse("");
            return new NoNode(now.isPlaced() ? said : now.sentence(), opened);
        } catch (UserError e) {
            return new NoNode(said, "");
        }
    }

    private static PodPlacement place(Cluster cluster, Pod pod) {
        return new Scheduler(new ClusterState(cluster)).find(pod, node -> 0);
    }

    private static Cluster opened(Cluster cluster, String name) {
        return cluster.withNodes(cluster.nodes().stream()
                .map(node -> node.name().equals(name) ? node.uncordoned() : node)
                .toList());
    }
}
