package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import redisha.capacity.schedule.PodNeeds.Toleration;
import redisha.capacity.schedule.PodSet.NewPod;

/** The pods of a DaemonSet: one for each node that its selectors and tolerations allow. */
final class DaemonPods {
    /** The controller adds them to each pod (Kubernetes, DaemonSet, "Taints and tolerations"). */
    private static final List<Toleration> TOLERATIONS = List.of(
            tolerated("not-ready", "NoExecute"),
            tolerated("unreachable", "NoExecute"),
            tolerated("disk-pressure", "NoSchedule"),
            tolerated("memory-pressure", "NoSchedule"),
            tolerated("pid-pressure", "NoSchedule"),
            tolerated("unschedulable", "NoSchedule"));

    private DaemonPods() {}

    /**
     * The set with its pods for a cluster. A pod that runs already keeps its name. If no node is allowed, one pod is wanted
     * all the same, so that the scheduler says why.
     */
    static PodSet in(Cluster cluster, PodSet set) {
        Pod template = set.oneMore().pod();
        PodNeeds needs = template.needs().tolerating(TOLERATIONS);
        List<String> nodes = cluster.nodes().stream()
                .filter(node -> needs.allows(node) && needs.untolerated(node).isEmpty())
                .map(Node::name)
                .sorted()
                .toList();
        Map<String, String> running = new HashMap<>();
        cluster.pods().stream()
                .filter(pod -> pod.state() == Pod.State.ACTIVE && pod.holdsNode() && set.owns(pod))
                .forEach(pod -> running.putIfAbsent(pod.nodeName(), pod.name()));
        List<NewPod> pods = new ArrayList<>();
        List<NewPod> next = new ArrayList<>();
        for (String node : nodes.isEmpty() ? List.of("") : nodes) {
            pods.add(pod(set, running.getOrDefault(node, set.name() + "-" + pods.size()), node, needs));
            next.add(pod(set, set.name() + "-next-" + next.size(), node, needs));
        }
        return new PodSet(
                set.kind(),
                set.namespace(),
                set.name(),
                set.role(),
                set.selector(),
                false,
                set.update(),
                pods,
                next,
                pod(set, set.name() + "-" + pods.size(), "", needs));
    }

    private static NewPod pod(PodSet set, String name, String node, PodNeeds needs) {
        Pod like = set.oneMore().pod();
        return new NewPod(
                new Pod(like.namespace(), name, node, like.owner(), like.labels(), like.state(), needs, like.claims()),
                set.oneMore().claims());
    }

    private static Toleration tolerated(String condition, String effect) {
        return new Toleration("node.kubernetes.io/" + condition, true, "", effect);
    }
}
