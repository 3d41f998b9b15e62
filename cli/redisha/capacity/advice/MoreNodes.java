package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import redisha.capacity.advice.Change.Steps;
import redisha.capacity.schedule.ClusterState;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.PodSet.Role;
import redisha.capacity.schedule.Resources;
import redisha.capacity.schedule.Scheduler;

/** More nodes like those that the pods may use: in the zones that have the fewest of them, or in a zone of their own. */
final class MoreNodes {
    /** More nodes than that are no small change. */
    static final int MOST = 20;

    /** Empty when the release could not use any node. */
    static List<Steps> of(ReleaseInCluster trial) {
        Map<String, List<Node>> zones = byZone(eligible(trial));
        if (zones.isEmpty()) {
            return List.of();
        }
        int most = Math.min(MOST, trial.mostReplicas() + 1);
        List<Steps> all = new ArrayList<>();
        all.add(new Steps(steps(zones, most)));
        if (!zones.containsKey("")) {
            Change elsewhere = elsewhere(zones);
            all.add(new Steps(
                    trial.values().isPresent() && trial.has(Role.REDIS)
                            ? List.of(elsewhere, elsewhere.and(ValuesChanges.EVEN_ZONES))
                            : List.of(elsewhere)));
        }
        return all;
    }

    /** The nodes that every workload may use; if there are none, those that most workloads may use. */
    static List<Node> eligible(ReleaseInCluster trial) {
        Scheduler scheduler = new Scheduler(new ClusterState(trial.cluster()));
        Map<Node, Integer> workloads = new LinkedHashMap<>();
        for (PodSet workload : trial.release().sets()) {
            scheduler.eligible(workload.oneMore().pod()).forEach(node -> workloads.merge(node.node(), 1, Integer::sum));
        }
        int most = workloads.values().stream().max(Integer::compare).orElse(0);
        return workloads.keySet().stream()
                .filter(node -> workloads.get(node) == most)
                .toList();
    }

    /** The largest node of each zone first. */
    private static Map<String, List<Node>> byZone(List<Node> nodes) {
        Map<String, List<Node>> zones = new TreeMap<>();
        nodes.forEach(
                node -> zones.computeIfAbsent(node.labels().getOrDefault(Node.ZONE, ""), zone -> new ArrayList<>())
                        .add(node));
        Comparator<Node> bySize = Comparator.comparing(
                        (Node node) -> node.allocatable().of(Resources.CPU))
                .thenComparing(node -> node.allocatable().of(Resources.MEMORY));
        zones.values().forEach(each -> each.sort(bySize.reversed().thenComparing(Node::name)));
        return zones;
    }

    /** Each node is added to the zone that has the fewest nodes at that point. */
    private static List<Change> steps(Map<String, List<Node>> zones, int most) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        zones.forEach((zone, nodes) -> counts.put(zone, nodes.size()));
        Map<String, Integer> added = new LinkedHashMap<>();
        List<Node> nodes = new ArrayList<>();
        List<Change> steps = new ArrayList<>();
        for (int count = 1; count <= most; count++) {
            String zone = counts.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .orElseThrow()
                    .getKey();
            counts.merge(zone, 1, Integer::sum);
            Node like = zones.get(zone).get(0);
            added.merge(like.name(), 1, Integer::sum);
            nodes.add(copy(like, zone, count));
            steps.add(Change.ofNodes(List.copyOf(nodes), words(added), Change.NOTHING));
        }
        return steps;
    }

    private static Change elsewhere(Map<String, List<Node>> zones) {
        Node like = zones.values().iterator().next().get(0);
        return Change.ofNodes(
                List.of(copy(like, "another zone", 1)),
                "add 1 node like " + like.name() + " in another zone",
                Change.NOTHING);
    }

    private static String words(Map<String, Integer> added) {
        StringBuilder words = new StringBuilder();
        added.forEach((like, count) -> words.append(words.length() == 0 ? "add " : " and ")
                .append(count)
                .append(count == 1 ? " node like " : " nodes like ")
                .append(like));
        return words.toString();
    }

    private static Node copy(Node like, String zone, int number) {
        // No node of a cluster has a name with '_'.
        String name = "another_" + number;
        Map<String, String> labels = new LinkedHashMap<>(like.labels());
        labels.put(Node.HOSTNAME, name);
        if (!zone.isEmpty()) {
            labels.put(Node.ZONE, zone);
        }
        return new Node(name, labels, like.taints(), false, like.allocatable());
    }
}
