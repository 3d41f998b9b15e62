package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;

/** Nodes for {@code --nodes 3} or {@code --nodes zone-a:2,zone-b:1}. */
final class PlainNodes {
    private static final String OPTION = "--nodes";
    private static final String HINT =
            "Write how many, as in --nodes 3, or how many in each zone, as in --nodes a:2,b:1."
                    + " Give a file of nodes with --cluster.";

    /** The largest cluster that Kubernetes supports: kubernetes.io/docs/setup/best-practices/cluster-large. */
    private static final int MOST = 5_000;

    private static final String OTHER_NODES =
            "Name zones, as in --nodes a:1,b:1,c:1, or describe the nodes in a file and give it with --cluster.";

    /** Labels whose values the user gave. */
    private static final List<String> GIVEN = List.of(Node.HOSTNAME, Node.ZONE);

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?");

    private static final Resources SIZE = new Resources(Map.of(
            Resources.CPU,
            4_000L,
            Resources.MEMORY,
            16L << 30,
            Resources.EPHEMERAL_STORAGE,
            100L << 30,
            Resources.PODS,
            110L));
    private static final String SIZE_IN_WORDS = "4 CPU, 16 GiB of memory, 100 GiB of disk and room for 110 pods";

    static ClusterSource.Snapshot read(String text) {
        List<Node> nodes = new ArrayList<>();
        zones(text).forEach((zone, count) -> addNodes(nodes, zone, count));
        String names = nodes.size() == 1
                ? nodes.get(0).name()
                : nodes.get(0).name() + " to " + nodes.getLast().name();
        String source = OPTION + " " + text;
        return new ClusterSource.Snapshot(
                source,
                Cluster.of(nodes),
                List.of(assumed(source, "assumed: " + names + ", each empty, with " + SIZE_IN_WORDS, "")),
                Map.of(),
                true);
    }

    private static Finding assumed(String source, String what, String hint) {
        return new Finding("cluster/assumed", Severity.INFO, Position.of(source), "", what, hint);
    }

    /**
     * The nodes with the labels that the pods select, as somebody would set them up for the release; of several values, each
     * in its turn. What the pods are spread over is not assumed, since the answers depend on it.
     */
    static ClusterSource.Snapshot labelled(ClusterSource.Snapshot plain, ReleasePods release) {
        Map<String, List<String>> selected = selected(release);
        Set<String> added = new TreeSet<>();
        List<Node> nodes = new ArrayList<>();
        for (Node node : plain.cluster().nodes()) {
            Map<String, String> labels = new LinkedHashMap<>(node.labels());
            selected.forEach((key, values) -> {
                if (!labels.containsKey(key) || !GIVEN.contains(key) && !values.contains(labels.get(key))) {
                    labels.put(key, values.get(nodes.size() % values.size()));
                    added.add(key + "=" + String.join(" or ", values));
                }
            });
            nodes.add(new Node(node.name(), labels, node.taints(), node.unschedulable(), node.allocatable()));
        }
        List<Finding> notes = new ArrayList<>(plain.notes());
        if (!added.isEmpty()) {
            String labels = String.join(", ", added);
            notes.add(assumed(
                    plain.source(), "assumed: these nodes have the labels that the pods select: " + labels, ""));
        }
        release.sets().stream()
                .map(set -> missing(set, nodes))
                .filter(missing -> !missing.isEmpty())
                .forEach(missing -> notes.add(assumed(plain.source(), missing, OTHER_NODES)));
        return new ClusterSource.Snapshot(plain.source(), plain.cluster().withNodes(nodes), notes, Map.of(), true);
    }

    /** The possible values of each label; where two workloads disagree, the first one's. */
    private static Map<String, List<String>> selected(ReleasePods release) {
        Map<String, List<String>> selected = new TreeMap<>();
        for (PodSet set : release.sets()) {
            PodNeeds needs = set.oneMore().pod().needs();
            needs.nodeSelector().forEach((key, value) -> selected.putIfAbsent(key, List.of(value)));
            needs.nodeAffinity().terms().stream()
                    .limit(1)
                    .flatMap(term -> term.labels().stream())
                    .forEach(label -> {
                        List<String> values = label.operator().equals("Exists") ? List.of("true") : label.values();
                        if (List.of("In", "Exists").contains(label.operator()) && !values.isEmpty()) {
                            selected.putIfAbsent(label.key(), values);
                        }
                    });
        }
        return selected;
    }

    /** What keeps a workload off all of the nodes, or lets it ignore where they are; empty for nothing. */
    private static String missing(PodSet set, List<Node> nodes) {
        PodNeeds needs = set.oneMore().pod().needs();
        String keys = Stream.concat(
                        needs.spread().stream().map(PodNeeds.SpreadConstraint::topologyKey),
                        Stream.concat(needs.affinity().stream(), needs.antiAffinity().stream())
                                .map(PodNeeds.AffinityTerm::topologyKey))
                .filter(key -> nodes.stream().noneMatch(node -> node.labels().containsKey(key)))
                .distinct()
                .collect(Collectors.joining(", "));
        if (!keys.isEmpty()) {
            return set.id() + " places its pods by " + keys + ", a label that these nodes do not have";
        }
        return nodes.stream().anyMatch(needs::allows) ? "" : set.id() + " selects labels that these nodes cannot have";
    }

    /** How many nodes in each zone; an empty name stands for no zone. */
    private static Map<String, Integer> zones(String text) {
        Map<String, Integer> zones = new LinkedHashMap<>();
        for (String part : text.split(",", -1)) {
            int colon = part.indexOf(':');
            String zone = part.substring(0, Math.max(0, colon));
            if (colon < 0 ? text.contains(",") : !LABEL.matcher(zone).matches()) {
                throw wrong(text, "'" + part + "' is not a zone with a number");
            }
            if (zones.put(zone, count(text, part.substring(colon + 1))) != null) {
                throw wrong(text, "zone '" + zone + "' is there twice");
            }
        }
        if (zones.values().stream().mapToLong(Integer::longValue).sum() > MOST) {
            throw wrong(text, "Kubernetes itself ends at " + MOST + " nodes");
        }
        return zones;
    }

    private static int count(String text, String number) {
        if (!NUMBER.matcher(number).matches() || Integer.parseInt(number) == 0) {
            throw wrong(text, "'" + number + "' is not a number from 1 to " + MOST);
        }
        return Integer.parseInt(number);
    }

    private static void addNodes(List<Node> nodes, String zone, int count) {
        for (int i = 1; i <= count; i++) {
            String name = (zone.isEmpty() ? "node" : zone) + "-" + i;
            nodes.add(new Node(name, labels(name, zone), List.of(), false, SIZE));
        }
    }

    private static Map<String, String> labels(String name, String zone) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("kubernetes.io/arch", "amd64");
        labels.put(Node.HOSTNAME, name);
        labels.put("kubernetes.io/os", "linux");
        if (!zone.isEmpty()) {
            labels.put(Node.ZONE, zone);
        }
        return labels;
    }

    private static UserError wrong(String text, String problem) {
        return new UserError(OPTION + " " + text + ": " + problem, HINT);
    }
}
