package redisha.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.advice.GivenValuesFile.tree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import redisha.capacity.schedule.Reason;
import redisha.support.CommandRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A release and a cluster, from a case in {@code cluster-cases/pending.yaml}.
 *
 * @param objects those of the cluster
 * @param sets the values, each as {@code --set} takes it
 * @param manifests in the place of the values; empty for none
 */
record GivenCluster(Path folder, ArrayNode objects, List<String> sets, String manifests) implements Situation {
    private static final Path CASES = Path.of("src/test/resources/cluster-cases/pending.yaml");
    private static final String HOSTNAME = "kubernetes.io/hostname";

    /** With these kinds, a file counts as the complete export of a cluster. */
    private static final String EXPORT =
            """
            [{kind: Namespace, metadata: {name: other}},
             {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: low}},
             {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: other}}]
            """;

    private static final String NODE =
            """
            {kind: Node, metadata: {name: %1$s, labels: {kubernetes.io/hostname: %1$s}}, spec: {},
             status: {allocatable: {cpu: "4", memory: 16Gi, pods: "110"}}}
            """;
    private static final String STATEFUL_SET =
            """
            {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db},
             spec: {replicas: 4, template: {spec: {containers: [{name: db}]}}}}
            """;

    static JsonNode cases(Reason reason) throws IOException {
        return tree(Files.readString(CASES)).path(reason.name());
    }

    static GivenCluster of(JsonNode given, Path folder) {
        ArrayNode objects = (ArrayNode) tree(EXPORT);
        given.path("objects").forEach(object -> objects.add(object.<JsonNode>deepCopy()));
        for (String name : List.of("a", "b", "c")) {
            JsonNode node = tree(NODE.formatted(name));
            for (JsonNode fields : List.of(given.at("/nodes/all"), given.at("/nodes/" + name))) {
                add(node.at("/spec"), fields.path("spec"));
                add(node.at("/metadata/labels"), fields.path("labels"));
                add(node.at("/status/allocatable"), fields.path("allocatable"));
            }
            objects.add(node);
        }
        objects.forEach(object -> ((ObjectNode) object)
                .put("apiVersion", object.path("apiVersion").asString("v1")));
        JsonNode set = tree(STATEFUL_SET);
        add(set.at("/spec/template/spec"), given.path("pod"));
        List<String> sets =
                List.of("persistentVolume.enabled=false", given.path("set").asString("replicas=3"));
        return new GivenCluster(folder, objects, sets, given.has("pod") ? set + "\n---\n" + given.path("job") : "");
    }

    private static void add(JsonNode to, JsonNode fields) {
        if (fields instanceof ObjectNode object) {
            ((ObjectNode) to).setAll(object.deepCopy());
        }
    }

    CommandRun run(String verb, String format) {
        Path cluster = folder.resolve("cluster.json");
        try {
            Files.writeString(cluster, "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": " + objects + "}");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Stream<String> release = manifests.isEmpty()
                ? sets.stream().flatMap(set -> Stream.of("--set", set))
                : Stream.of("--manifests", "-");
        return CommandRun.of(
                manifests,
                Stream.concat(Stream.of(verb, "--cluster", cluster, "-o", format), release)
                        .toArray());
    }

    @Override
    public List<Complaint> check() {
        CommandRun run = run(manifests.isEmpty() ? "check" : "capacity", "json");
        assertThat(run.exitCode()).as(run.errors()).isLessThan(2);
        JsonNode whole = GivenValuesFile.json(run.output());
        JsonNode report = manifests.isEmpty() ? whole.get("capacity") : whole;
        List<Complaint> complaints = GivenValuesFile.complaints(whole, finding -> List::of);
        boolean fits = report.at("/summary/fits").asBoolean();
        for (JsonNode step : report.get("steps")) {
            if (step.get("question").asString().equals("install")) {
                String reason = step.get("reason").asString().toUpperCase(Locale.ROOT);
                complaints.add(new Complaint(reason, "", !fits, reason, () -> items(report.get("advice"))
                        .map(this::followed)
                        .toList()));
            }
        }
        return complaints;
    }

    private Followed followed(JsonNode advice) {
        GivenCluster after = new GivenCluster(folder, objects.deepCopy(), new ArrayList<>(sets), manifests);
        String change = advice.get("change").asString();
        change.lines().forEach(after::apply);
        return new Followed(change + "\n" + advice.get("costs").asString(), after);
    }

    /** Does what a line says. A line of another form fails the test. */
    private void apply(String line) {
        String rest =
                each(line, "--set (?:'([^']*)'|(\\S+))", set -> sets.add(set.group(set.group(1) == null ? 2 : 1)));
        rest = each(
                rest, "add 1 node like (\\S+) in (\\S+=\\S+), where .*", add -> addNode(add.group(1), add.group(2)));
        rest = each(rest, "bring back the node with (\\S+), which .*", back -> addNode("a", back.group(1)));
        rest = each(rest, "(?:add|and) (\\d+) nodes? like (\\S+)( in another zone)?", add -> {
            for (int i = 0; i < Integer.parseInt(add.group(1)); i++) {
                addNode(add.group(2), add.group(3) == null ? "" : "topology.kubernetes.io/zone=another");
            }
        });
        rest = each(rest, "kubectl uncordon (.*)", nodes -> named("Node", nodes.group(1))
                .forEach(node -> node.withObject("/spec").remove("unschedulable")));
        rest = each(rest, "repair what 'kubectl describe node (.*)' .*", nodes -> named("Node", nodes.group(1))
                .forEach(node -> node.withObject("/spec").remove("taints")));
        rest = each(rest, "kubectl label node ([^=]*) (\\S+=.*)", label -> named("Node", label.group(1))
                .forEach(node -> put(node.withObject("/metadata/labels"), label.group(2))));
        rest = each(rest, "kubectl annotate --overwrite storageclass (\\S+) (.*)", mark -> named(
                        "StorageClass", mark.group(1))
                .forEach(each -> put(each.withObject("/metadata/annotations"), mark.group(2))));
        rest = each(rest, "kubectl patch resourcequota (\\S+) -n default -p '(.*)'", patch -> named(
                        "ResourceQuota", patch.group(1))
                .forEach(quota ->
                        add(quota.at("/spec/hard"), tree(patch.group(2)).at("/spec/hard"))));
        rest = each(rest, "give (.*) a new volume, as .*", pods -> Stream.of(
                        pods.group(1).split(" and then "))
                .forEach(this::deletePodAndClaim));
        assertThat(rest).as("what no test knows how to do").isBlank();
    }

    /** What is left of the text. */
    private static String each(String text, String pattern, Consumer<MatchResult> action) {
        Pattern.compile(pattern).matcher(text).results().forEach(action);
        return text.replaceAll(pattern, "");
    }

    private void addNode(String like, String labels) {
        ObjectNode node = named("Node", like).get(0).deepCopy();
        String name = "more-" + objects.size();
        node.withObject("/metadata").put("name", name);
        put(node.withObject("/metadata/labels"), HOSTNAME + "=" + name + " " + labels);
        objects.add(node);
    }

    /** The volume is deleted with its claim. */
    private void deletePodAndClaim(String pod) {
        String volume = named("PersistentVolumeClaim", "data-" + pod)
                .get(0)
                .at("/spec/volumeName")
                .asString();
        List<JsonNode> others = items(objects)
                .filter(each -> !List.of(pod, "data-" + pod, volume)
                        .contains(each.at("/metadata/name").asString()))
                .toList();
        objects.removeAll().addAll(others);
    }

    private static void put(ObjectNode map, String pairs) {
        for (String pair : pairs.split("[ ,]")) {
            map.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
        }
    }

    private List<ObjectNode> named(String kind, String names) {
        return items(objects)
                .filter(each -> each.get("kind").asString().equals(kind)
                        && List.of(names.split(" "))
                                .contains(each.at("/metadata/name").asString()))
                .map(ObjectNode.class::cast)
                .toList();
    }

    private static Stream<JsonNode> items(JsonNode list) {
        return StreamSupport.stream(list.spliterator(), false);
    }
}
