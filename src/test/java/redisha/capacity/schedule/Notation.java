package redisha.capacity.schedule;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * Objects of a cluster in a few words, set apart by semicolons: {@code a zone=z1 cpu=2 taint(k=v:NoSchedule)} is a node, and
 * so are {@code pod}, {@code volume}, {@code claim}, {@code class}, {@code namespace} {@code quota} and {@code limits} with a
 * word in front. They become objects of the API and are read as such. Any other object is written as YAML in braces.
 */
public final class Notation {
    private final ClusterObjects objects = new ClusterObjects();
    private final Set<ClusterKind> unknown = EnumSet.noneOf(ClusterKind.class);

    /** A whole cluster; {@code unknown CLAIMS} is a part that could not be read. */
    public static Cluster cluster(String text) {
        Notation notation = new Notation();
        items(text).forEach(notation::add);
        Cluster read = notation.objects.cluster();
        return new Cluster(
                read.nodes(),
                read.pods(),
                read.claims(),
                read.volumes(),
                read.storageClasses(),
                read.namespaces(),
                read.quotas(),
                read.admission(),
                read.drivers(),
                notation.unknown);
    }

    /** A pod; {@code web@a app=x} is on node a. */
    public static Pod pod(String text) {
        return new PodReader(true, new Admission()).pod(manifest("Pod", PodNotation.object(text)));
    }

    /** An object as the API gives it. */
    static Manifest manifest(String kind, Map<String, ?> fields) {
        Map<String, Object> object = new LinkedHashMap<>(fields);
        object.put("apiVersion", kind.equals("StorageClass") ? "storage.k8s.io/v1" : "v1");
        object.put("kind", kind);
        return new Manifest("table", (Tree.Mapping) Tree.of(object, Position.of("table")));
    }

    /** An object that is written as YAML. */
    static Manifest written(String yaml) {
        return new Manifest(
                "table", (Tree.Mapping) YamlReader.read("table", yaml).get(0));
    }

    private void add(String text) {
        if (text.startsWith("{")) {
            objects.add(written(text));
            return;
        }
        Words words = new Words(text);
        String first = words.first();
        switch (first) {
            case "pod" -> add("Pod", PodNotation.object(text.substring("pod".length())));
            case "claim" -> add("PersistentVolumeClaim", claim(words));
            case "volume" -> add("PersistentVolume", volume(words));
            case "class" -> add("StorageClass", storageClass(words));
            case "namespace" ->
                add("Namespace", Map.of("metadata", Map.of("name", words.first(), "labels", words.labels())));
            case "quota" -> add("ResourceQuota", quota(words));
            case "limits" -> add("LimitRange", limits(words));
            case "unknown" -> unknown.add(ClusterKind.valueOf(words.first()));
            default -> add("Node", node(first, words));
        }
    }

    private void add(String kind, Map<String, ?> fields) {
        objects.add(manifest(kind, fields));
    }

    private static Map<String, Object> node(String name, Words words) {
        Map<String, Object> labels = new LinkedHashMap<>(words.labels());
        if (!words.has("nohost")) {
            labels.putIfAbsent(Node.HOSTNAME, name);
        }
        Map<String, Object> allocatable = new LinkedHashMap<>(Map.of("cpu", "4", "memory", "16Gi", "pods", "110"));
        allocatable.putAll(words.amounts());
        return Map.of(
                "metadata",
                Map.of("name", name, "labels", labels),
                "spec",
                Map.of(
                        "unschedulable",
                        words.has("cordoned"),
                        "taints",
                        words.calls("taint").stream().map(Notation::taint).toList()),
                "status",
                Map.of("allocatable", allocatable));
    }

    private static Map<String, Object> taint(String text) {
        String[] parts = text.split(":");
        String[] pair = parts[0].split("=", 2);
        return Map.of("key", pair[0], "value", pair.length == 2 ? pair[1] : "", "effect", parts[1]);
    }

    private static Map<String, Object> claim(Words words) {
        String name = words.first();
        Map<String, Object> spec = new LinkedHashMap<>();
        if (!words.value("class", "-").equals("-")) {
            spec.put("storageClassName", words.value("class", "").replace("none", ""));
        }
        spec.put("accessModes", List.of(words.value("mode", "ReadWriteOnce")));
        spec.put("volumeName", words.value("volume", ""));
        spec.put("resources", Map.of("requests", Map.of("storage", words.value("size", "1Gi"))));
        words.calls("select").forEach(label -> spec.put("selector", Map.of("matchLabels", Words.pair(label))));
        return Map.of("metadata", Map.of("name", name), "spec", spec);
    }

    private static Map<String, Object> volume(Words words) {
        String name = words.first();
        Map<String, Object> spec = new LinkedHashMap<>(Map.of(
                "storageClassName",
                words.value("class", ""),
                "accessModes",
                List.of(words.value("mode", "ReadWriteOnce")),
                "capacity",
                Map.of("storage", words.value("size", "1Gi"))));
        Map<String, Object> labels = new LinkedHashMap<>();
        words.calls("label").forEach(label -> labels.putAll(Words.pair(label)));
        words.calls("on")
                .forEach(affinity -> spec.put("nodeAffinity", Map.of("required", PodNotation.terms(affinity))));
        words.calls("for").forEach(claim -> spec.put("claimRef", Map.of("namespace", "default", "name", claim)));
        return Map.of(
                "metadata",
                Map.of("name", name, "labels", labels),
                "spec",
                spec,
                "status",
                Map.of("phase", words.has("released") ? "Released" : "Available"));
    }

    private static Map<String, Object> storageClass(Words words) {
        String name = words.first();
        Map<String, Object> object = new LinkedHashMap<>(Map.of(
                "metadata",
                Map.of(
                        "name",
                        name,
                        "annotations",
                        Map.of("storageclass.kubernetes.io/is-default-class", String.valueOf(words.has("default")))),
                "provisioner",
                words.has("static")
                        ? "kubernetes.io/no-provisioner"
                        : words.has("local") ? "rancher.io/local-path" : "ebs.csi.aws.com",
                "volumeBindingMode",
                words.has("waits") ? "WaitForFirstConsumer" : "Immediate"));
        words.calls("by").forEach(provisioner -> object.put("provisioner", provisioner));
        List<Map<String, Object>> allowed = words.calls("only").stream()
                .map(pair -> {
                    String[] parts = pair.split("=", 2);
                    return Map.<String, Object>of(
                            "matchLabelExpressions",
                            List.of(Map.of("key", Words.key(parts[0]), "values", List.of(parts[1].split(",")))));
                })
                .toList();
        object.put("allowedTopologies", allowed);
        return object;
    }

    private static Map<String, Object> quota(Words words) {
        String name = words.first();
        return Map.of(
                "metadata",
                Map.of("name", name, "namespace", words.value("in", "default")),
                "spec",
                Map.of("hard", pairs(words.calls("hard")), "scopes", words.calls("scope")),
                "status",
                Map.of("used", pairs(words.calls("used"))));
    }

    /** For a type of object: {@code limits Container max(cpu=1) request(cpu=100m)}. */
    private static Map<String, Object> limits(Words words) {
        String type = words.first();
        Map<String, Object> limit = new LinkedHashMap<>(Map.of("type", type));
        Map.of(
                        "defaultRequest", "request",
                        "default", "limit",
                        "min", "min",
                        "max", "max",
                        "maxLimitRequestRatio", "ratio")
                .forEach((key, word) -> limit.put(key, pairs(words.calls(word))));
        return Map.of(
                "metadata",
                Map.of("name", type, "namespace", words.value("in", "default")),
                "spec",
                Map.of("limits", List.of(limit)));
    }

    private static Map<String, Object> pairs(List<String> texts) {
        Map<String, Object> pairs = new LinkedHashMap<>();
        texts.forEach(each -> pairs.putAll(Words.pair(each)));
        return pairs;
    }

    static List<String> items(String text) {
        return Stream.of(text == null ? "" : text)
                .flatMap(all -> Arrays.stream(all.split(";")))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }
}
