package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.finding.Position;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;

/**
 * Manifests in a few words: {@code set redis replicas(3) sentinel away(app=redis, host)} is a StatefulSet whose pods are
 * labelled {@code app=redis}, and so are {@code deploy}, {@code daemon} and {@code job}; {@code budget redis maxUnavailable(1)}
 * guards its pods. Any other object is written as YAML in braces.
 */
public final class ReleaseNotation {

    private ReleaseNotation() {}

    public static ReleasePods release(String text) {
        return release(text, Cluster.of(List.of()));
    }

    /** The same with what the cluster's LimitRanges add. */
    public static ReleasePods release(String text, Cluster cluster) {
        return ReleasePodsReader.read(manifests(text), "default", 31, cluster.admission());
    }

    /** The same for a cluster that knows no {@code matchLabelKeys} of pod affinity. */
    public static ReleasePods olderRelease(String text) {
        return ReleasePodsReader.read(manifests(text), "default", 30, new Admission());
    }

    private static List<Manifest> manifests(String text) {
        List<Manifest> manifests = new ArrayList<>();
        for (String object : Notation.items(text)) {
            if (object.startsWith("{")) {
                manifests.add(Notation.written(object));
                continue;
            }
            Words words = new Words(object);
            String kind = words.first();
            String name = words.first();
            manifests.add(
                    switch (kind) {
                        case "set" -> manifest("StatefulSet", name, statefulSet(name, words, object));
                        case "deploy" -> manifest("Deployment", name, deployment(name, words, object));
                        case "daemon" -> manifest("DaemonSet", name, daemonSet(name, words, object));
                        case "job" -> job(name, words, object);
                        case "budget" -> manifest("PodDisruptionBudget", name, budget(name, words));
                        default -> throw new IllegalArgumentException(object);
                    });
        }
        return manifests;
    }

    private static Map<String, Object> statefulSet(String name, Words words, String text) {
        Map<String, Object> spec = workload(name, words, text);
        words.calls("claims")
                .forEach(storageClass -> spec.put(
                        "volumeClaimTemplates",
                        List.of(Map.of(
                                "metadata",
                                Map.of("name", "data"),
                                "spec",
                                Map.of(
                                        "storageClassName",
                                        storageClass,
                                        "accessModes",
                                        List.of(words.calls("mode").stream()
                                                .findFirst()
                                                .orElse("ReadWriteOnce")),
                                        "resources",
                                        Map.of("requests", Map.of("storage", "1Gi")))))));
        if (words.has("parallel")) {
            spec.put("podManagementPolicy", "Parallel");
        }
        words.calls("partition")
                .forEach(number -> spec.put(
                        "updateStrategy", Map.of("rollingUpdate", Map.of("partition", Integer.valueOf(number)))));
        return spec;
    }

    private static Map<String, Object> deployment(String name, Words words, String text) {
        Map<String, Object> spec = workload(name, words, text);
        Map<String, Object> rolling = new LinkedHashMap<>();
        words.calls("surge").forEach(share -> rolling.put("maxSurge", number(share)));
        words.calls("unavailable").forEach(share -> rolling.put("maxUnavailable", number(share)));
        spec.put("strategy", words.has("recreate") ? Map.of("type", "Recreate") : Map.of("rollingUpdate", rolling));
        return spec;
    }

    private static Map<String, Object> daemonSet(String name, Words words, String text) {
        Map<String, Object> spec = workload(name, words, text);
        words.calls("surge")
                .forEach(share ->
                        spec.put("updateStrategy", Map.of("rollingUpdate", Map.of("maxSurge", number(share)))));
        return spec;
    }

    private static Manifest job(String name, Words words, String text) {
        Map<String, Object> spec = workload(name, words, text);
        spec.put("suspend", words.has("suspended"));
        Map<String, Object> annotations = new LinkedHashMap<>();
        words.calls("hook").forEach(hook -> annotations.put("helm.sh/hook", hook));
        return Notation.manifest(
                "Job", Map.of("metadata", Map.of("name", name, "annotations", annotations), "spec", spec));
    }

    private static Map<String, Object> workload(String name, Words words, String text) {
        Map<String, Object> pod = PodNotation.object(text.substring(text.indexOf(' ') + 1) + " app=" + name);
        Map<String, Object> spec = new LinkedHashMap<>();
        words.calls("replicas").forEach(number -> spec.put("replicas", Integer.valueOf(number)));
        spec.put("selector", selector(name));
        spec.put("template", pod);
        return spec;
    }

    private static Map<String, Object> budget(String name, Words words) {
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("selector", selector(name));
        words.calls("maxUnavailable").forEach(share -> spec.put("maxUnavailable", number(share)));
        words.calls("minAvailable").forEach(share -> spec.put("minAvailable", number(share)));
        return spec;
    }

    private static Map<String, Object> selector(String name) {
        return Map.of("matchLabels", Map.of("app", name));
    }

    private static Object number(String share) {
        return share.endsWith("%") ? share : (Object) Integer.valueOf(share);
    }

    private static Manifest manifest(String kind, String name, Map<String, Object> spec) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("apiVersion", "v1");
        object.put("kind", kind);
        object.put("metadata", Map.of("name", name));
        object.put("spec", spec);
        return new Manifest("table", (Tree.Mapping) Tree.of(object, Position.of("table")));
    }

    /** Where pods are: {@code a: redis-0 proxy-1, b: redis-1}. */
    public static String picture(Map<String, List<String>> picture) {
        return picture.entrySet().stream()
                .filter(node -> !node.getValue().isEmpty())
                .map(node -> node.getKey() + ": " + String.join(" ", node.getValue()))
                .collect(Collectors.joining(", "));
    }
}
