package redisha.upstream;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.yaml.YamlReader;
import tools.jackson.databind.JsonNode;

/** The dotted keys of a chart: those of its values.yaml, and those that only its templates name. */
record ChartKeys(Set<String> paths) {
    private static final Pattern IN_TEMPLATE = Pattern.compile("\\.Values\\.([\\w.]+)");

    static ChartKeys of(Path chart) throws IOException {
        Set<String> paths = new TreeSet<>(in(chart.resolve("values.yaml")));
        try (Stream<Path> files = Files.walk(chart.resolve("templates"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                IN_TEMPLATE.matcher(Files.readString(file)).results().forEach(match -> paths.add(match.group(1)));
            }
        }
        return new ChartKeys(paths);
    }

    List<String> unknownTo(JsonNode schema) {
        return paths.stream().filter(path -> !allows(schema, path)).toList();
    }

    /** Whether the chart reads all that a values file sets. */
    boolean cover(Path values) {
        return in(values).stream().allMatch(given -> paths.stream()
                .anyMatch(path -> (given + ".").startsWith(path + ".") || path.startsWith(given + ".")));
    }

    private static boolean allows(JsonNode schema, String path) {
        JsonNode key = schema;
        for (String name : path.split("\\.")) {
            if (!key.path("properties").has(name)) {
                return key.path("additionalProperties").asBoolean(true);
            }
            key = key.path("properties").path(name);
        }
        return true;
    }

    private static List<String> in(Path values) {
        return YamlReader.read(values).stream()
                .flatMap(document -> leaves("", document.plain()))
                .filter(path -> !path.isEmpty())
                .toList();
    }

    private static Stream<String> leaves(String path, Object value) {
        return value instanceof Map<?, ?> map && !map.isEmpty()
                ? map.entrySet().stream()
                        .flatMap(entry -> leaves((path.isEmpty() ? "" : path + ".") + entry.getKey(), entry.getValue()))
                : Stream.of(path);
    }
}
