package redisha.upstream;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.yaml.YamlReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The objects of a release by their kind and name, and what an adoption has to keep of them. */
record Rendering(Map<String, Object> objects) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern MOUNTED = Pattern.compile("/(readonly-config|readonly|health)/([\\w.-]+)");

    static Rendering of(String yaml) {
        Map<String, Object> objects = new TreeMap<>();
        YamlReader.read("manifests", yaml).forEach(document -> {
            JsonNode object = JSON.valueToTree(document.plain());
            objects.put(
                    object.path("kind").asString() + "/"
                            + object.at("/metadata/name").asString(),
                    document.plain());
        });
        return new Rendering(objects);
    }

    String json() {
        return JSON.writeValueAsString(Map.of("apiVersion", "v1", "kind", "List", "items", objects.values()));
    }

    /** The files of ConfigMaps that the pods name, or the scripts that they name, and that the other release does not have there. */
    List<String> calledFilesMissingIn(Rendering other) {
        Set<String> called = new TreeSet<>();
        all("StatefulSet|Deployment").flatMap(pods -> mounted(pods.toString())).forEach(called::add);
        List.copyOf(called).stream()
                .flatMap(path -> mounted(file(path).asString("")))
                .forEach(called::add);
        return called.stream()
                .filter(path -> !file(path).isMissingNode() && other.file(path).isMissingNode())
                .toList();
    }

    /** What the other release would do to the data and the programs of this one. */
    List<String> harmBy(Rendering other) {
        Map<String, String> kept = other.lasting();
        Stream<String> changed = lasting().entrySet().stream()
                .filter(fact -> !fact.getValue().equals(kept.get(fact.getKey())))
                .map(fact ->
                        "changes %s from %s to %s".formatted(fact.getKey(), fact.getValue(), kept.get(fact.getKey())));
        Stream<String> lowered = Stream.of("redis", "haproxy")
                .filter(name -> !other.tag(name).isEmpty() && isOlder(other.tag(name), tag(name)))
                .map(name -> "lowers %s from %s to %s".formatted(name, tag(name), other.tag(name)));
        return Stream.concat(changed, lowered).toList();
    }

    static boolean isOlder(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    Map<String, String> lasting() {
        JsonNode set = all("StatefulSet").findFirst().orElseThrow();
        JsonNode policy = set.at("/spec/persistentVolumeClaimRetentionPolicy");
        return new TreeMap<>(Map.of(
                "the StatefulSet",
                set.at("/metadata/name").asString(),
                "the claims",
                set.at("/spec/volumeClaimTemplates").findValuesAsString("name").toString(),
                "the claims' policy",
                policy.path("whenDeleted").asString("Retain") + "/"
                        + policy.path("whenScaled").asString("Retain"),
                "the headless Services",
                all("Service")
                        .filter(service ->
                                service.at("/spec/clusterIP").asString("").equals("None"))
                        .map(service -> service.at("/metadata/name").asString())
                        .toList()
                        .toString()));
    }

    String tag(String container) {
        return all("StatefulSet|Deployment")
                .flatMap(pods -> pods.at("/spec/template/spec/containers").valueStream())
                .filter(each -> each.path("name").asString().equals(container))
                .map(each -> each.path("image").asString().replaceAll("@.*", "").replaceAll(".*:", ""))
                .findFirst()
                .orElse("");
    }

    private static int[] numbers(String version) {
        return Stream.of(version.replaceAll("[^\\d.].*", "").split("\\."))
                .filter(part -> !part.isEmpty())
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private static Stream<String> mounted(String text) {
        return MOUNTED.matcher(text).results().map(match -> match.group());
    }

    private JsonNode file(String path) {
        String name = all("StatefulSet")
                        .findFirst()
                        .orElseThrow()
                        .at("/spec/serviceName")
                        .asString()
                + (path.startsWith("/health/") ? "-health-configmap" : "-configmap");
        return JSON.valueToTree(objects.getOrDefault("ConfigMap/" + name, Map.of()))
                .path("data")
                .path(path.replaceAll(".*/", ""));
    }

    private Stream<JsonNode> all(String kinds) {
        return objects.entrySet().stream()
                .filter(object -> object.getKey().matches("(" + kinds + ")/.*"))
                .map(object -> JSON.valueToTree(object.getValue()));
    }
}
