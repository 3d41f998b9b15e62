package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import redisha.capacity.advice.Change.Cost;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.Node.Taint;
import redisha.capacity.schedule.ReleasePods.Member;
import redisha.capacity.schedule.Scheduler;

/** Changes by which nodes that the cluster has take pods of the release, one more node with each step. */
record OpenNodes(ReleaseInCluster trial) {

    /** Cordoned nodes, and those with a problem. */
    static List<Steps> of(ReleaseInCluster trial) {
        OpenNodes nodes = new OpenNodes(trial);
        return Stream.concat(
                        nodes.steps(
                                Cost.UNCORDON,
                                "no availability is given up, if nobody works on the node",
                                node -> node.unschedulable() ? node.uncordoned() : node,
                                names -> "kubectl uncordon " + names),
                        nodes.steps(
                                Cost.REPAIR,
                                Change.NOTHING,
                                OpenNodes::repaired,
                                names -> "repair what 'kubectl describe node " + names + "' reports under Conditions"))
                .toList();
    }

    private static Node repaired(Node node) {
        List<Taint> others = node.taints().stream()
                .filter(taint -> !taint.isOfCondition() || taint.equals(Taint.UNSCHEDULABLE))
                .toList();
        return new Node(node.name(), node.labels(), others, node.unschedulable(), node.allocatable());
    }

    /** No label is overwritten, and none is set that Kubernetes sets itself. */
    Stream<Steps> labelled(Map<String, String> selector) {
        List<String> labels = new ArrayList<>();
        Map<String, String> own = new LinkedHashMap<>(selector);
        own.keySet().removeIf(key -> key.matches("(?!node-role\\.)(.*\\.)?(kubernetes|k8s)\\.io/.*"));
        own.forEach((key, value) -> labels.add(key + "=" + value));
        return steps(
                Cost.FOREIGN_NODES,
                "pods run on nodes that did not have " + String.join(", ", labels),
                node -> {
                    Map<String, String> all = new LinkedHashMap<>(node.labels());
                    own.forEach(all::putIfAbsent);
                    return all.entrySet().containsAll(selector.entrySet())
                            ? new Node(node.name(), all, node.taints(), node.unschedulable(), node.allocatable())
                            : node;
                },
                names -> "kubectl label node " + names + " " + String.join(" ", labels));
    }

    private Stream<Steps> steps(Cost cost, String costs, UnaryOperator<Node> opened, Function<String, String> words) {
        List<String> names = mostUseful(opened);
        List<Change> steps = new ArrayList<>();
        for (int count = 1; count <= names.size(); count++) {
            List<String> some = names.subList(0, count).stream().sorted().toList();
            steps.add(Change.ofCluster(
                    cost,
                    costs,
                    words.apply(String.join(" ", some)),
                    cluster -> with(cluster, node -> some.contains(node.name()) ? opened.apply(node) : node)));
        }
        return Steps.of(steps);
    }

    /** The nodes that the change alters: first those on which the most pods would fit, one of each zone in turn. */
    private List<String> mostUseful(UnaryOperator<Node> opened) {
        Map<String, Integer> inZone = new HashMap<>();
        Map<String, Integer> turn = new LinkedHashMap<>();
        trial.cluster().nodes().stream()
                .sorted(Comparator.comparing((Node node) -> !opened.apply(node).equals(node))
                        .thenComparing(Node::name))
                .forEach(node -> {
                    int number = inZone.merge(node.labels().getOrDefault(Node.ZONE, ""), 1, Integer::sum);
                    if (!opened.apply(node).equals(node)) {
                        turn.put(node.name(), number);
                    }
                });
        if (turn.isEmpty()) {
            return List.of();
        }
        Cluster cluster = with(trial.cluster(), opened);
        ClusterState state = new ClusterState(cluster.withPods(cluster.pods().stream()
                .filter(pod -> !trial.release().owns(pod))
                .toList()));
        Map<String, Integer> fitting = new HashMap<>();
        for (Member member : trial.release().inOrder()) {
            member.wanted().claims().forEach(state::claim);
            new Scheduler(state)
                    .fitting(member.wanted().pod())
                    .forEach(node -> fitting.merge(node.name(), 1, Integer::sum));
        }
        return turn.keySet().stream()
                .sorted(Comparator.comparing((String name) -> -fitting.getOrDefault(name, 0))
                        .thenComparing(turn::get))
                .limit(MoreNodes.MOST)
                .toList();
    }

    private static Cluster with(Cluster cluster, UnaryOperator<Node> change) {
        return cluster.withNodes(cluster.nodes().stream().map(change).toList());
    }
}
