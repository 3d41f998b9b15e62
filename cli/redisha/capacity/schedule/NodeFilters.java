package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.capacity.schedule.Node.Taint;
import redisha.capacity.schedule.Reason.Refusal;
import redisha.capacity.schedule.Scheduler.Check;

/** The filters that look at one node at a time: its name, labels, taints, ports and resources. */
final class NodeFilters {
    private static final List<String> FIRST_RESOURCES =
            List.of(Resources.CPU, Resources.MEMORY, Resources.EPHEMERAL_STORAGE);

    /** A cordoned node takes no pod, unless the pod tolerates the taint that goes with it. */
    static Check unschedulable(Pod pod, ClusterState state) {
        return pod.needs().tolerates(Taint.UNSCHEDULABLE)
                ? Check.PASSED
                : refuse(Reason.CORDONED, node -> node.node().unschedulable());
    }

    /** A pod whose spec names a node goes nowhere else. */
    static Check nodeName(Pod pod, ClusterState state) {
        return pod.nodeName().isEmpty()
                ? Check.PASSED
                : refuse(Reason.NODE_NAME, node -> !node.name().equals(pod.nodeName()));
    }

    /** The pod tolerates all taints of the node; otherwise the first that it does not tolerate is named. */
    static Check taints(Pod pod, ClusterState state) {
        return node -> pod.needs()
                .untolerated(node.node())
                // A pod that tolerates every taint would not start on a lost node either.
                .or(() -> Optional.of(Taint.UNREACHABLE).filter(taint -> node.isLost()))
                .map(taint -> {
                    Reason reason = node.isLost() || taint.isOfCondition() ? Reason.NODE_DOWN : Reason.TAINT;
                    return List.of(reason.saying(reason.words() + " " + taint));
                })
                .orElse(List.of());
    }

    /** The pod's node selector and its required node affinity both match. */
    static Check nodeAffinity(Pod pod, ClusterState state) {
        return refuse(Reason.NODE_SELECTOR, node -> !pod.needs().allows(node.node()));
    }

    /** The ports that a pod takes on its node are free there. */
    static Check ports(Pod pod, ClusterState state) {
        return pod.needs().hostPorts().isEmpty()
                ? Check.PASSED
                : refuse(Reason.PORTS, node -> node.pods().stream().anyMatch(other -> conflict(pod, other)));
    }

    private static boolean conflict(Pod pod, Pod other) {
        return pod.needs().hostPorts().stream()
                .anyMatch(port -> other.needs().hostPorts().stream().anyMatch(port::conflictsWith));
    }

    /** The node has enough left of what the pod requests, and room for one more pod. */
    static Check resources(Pod pod, ClusterState state) {
        Resources requests = pod.needs().requests();
        List<String> requested = Stream.concat(
                        FIRST_RESOURCES.stream(),
                        requests.amounts().keySet().stream().filter(each -> !FIRST_RESOURCES.contains(each)))
                .filter(each -> requests.of(each) > 0)
                .toList();
        return node -> {
            List<Refusal> refusals = new ArrayList<>(1);
            if (node.pods().size() >= node.node().allocatable().of(Resources.PODS)) {
                refusals.addAll(Reason.TOO_MANY_PODS.alone());
            }
            for (String resource : requested) {
                if (requests.of(resource) > node.node().allocatable().of(resource) - node.requested(resource)) {
                    refusals.add(Reason.RESOURCES.saying("Insufficient " + resource));
                }
            }
            return refusals;
        };
    }

    private static Check refuse(Reason reason, Predicate<NodeState> refused) {
        return node -> refused.test(node) ? reason.alone() : List.of();
    }
}
