package redisha.schemas;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The file with all schemas. The same models and facts give the same bytes on every JDK. */
final class SchemaFile {
    static final Path FILE = Path.of("schemas/kubernetes.json");

    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();
    private static final Path FACTS = Path.of("src/schemas");
    private static final String MONITORING = "monitoring.coreos.com/v1";

    /** The definitions of several minors: each with the first and the last minor that has it. */
    private record Line(String name, String definition, int first, int last) {}

    /**
     * @param jars where the build has put the models: {@code kubernetes/1.28} and so on, {@code monitoring}, {@code
     *     libraries}
     */
    static String made(Path jars) throws IOException {
        Map<String, Map<String, Object>> read = new TreeMap<>(read("closed-values.json"));
        read.putAll(read("service-monitor.json"));
        Facts facts = new Facts(read);
        Map<String, List<Line>> lines = new TreeMap<>();
        for (Minor minor : Minor.all()) {
            for (Map.Entry<String, Object> each :
                    definitions(jars, facts, minor).entrySet()) {
                add(lines.computeIfAbsent(each.getKey(), name -> new ArrayList<>()), each, minor.number());
            }
        }
        if (!facts.unused().isEmpty()) {
            throw new IllegalStateException("no model has the fields " + facts.unused());
        }
        return text(lines.values().stream().flatMap(List::stream).toList());
    }

    private static void add(List<Line> lines, Map.Entry<String, Object> definition, int minor) {
        String json = JSON.writeValueAsString(definition.getValue());
        Line last = lines.isEmpty() ? null : lines.get(lines.size() - 1);
        boolean same = last != null && last.definition.equals(json) && last.last == minor - 1;
        if (same) {
            lines.remove(last);
        }
        lines.add(new Line(definition.getKey(), json, same ? last.first : minor, minor));
    }

    private static Map<String, Object> definitions(Path jars, Facts facts, Minor minor) throws IOException {
        Definitions definitions = new Definitions(facts, minor);
        facts.forms().forEach(definitions::put);
        Map<String, Map<String, Object>> more =
                minor.more().isPresent() ? read(minor.more().get()) : Map.of();
        try (ModelJar jar = new ModelJar(
                "io.kubernetes.client.openapi.models",
                "com.google.gson.annotations.SerializedName",
                jars.resolve("kubernetes").resolve(minor.models()),
                jars.resolve("libraries"))) {
            for (Kind kind : Kind.ALL) {
                for (String model : kind.models()) {
                    boolean isThere = jar.hasKind(model) && !minor.without().contains(model);
                    if (isThere) {
                        definitions.add(jar, model);
                    }
                    if (isThere || more.containsKey(model)) {
                        definitions.put(kind.definition(), kind.document(model));
                    }
                }
            }
        }
        more.forEach(definitions::extend);
        read("prometheus-rule.json").forEach(definitions::put);
        try (ModelJar jar = new ModelJar(
                "io.fabric8.openshift.api.model.monitoring.v1",
                "com.fasterxml.jackson.annotation.JsonProperty",
                jars.resolve("monitoring"))) {
            definitions.add(jar, "ServiceMonitor");
        }
        for (String name : List.of("PrometheusRule", "ServiceMonitor")) {
            Kind kind = new Kind(MONITORING, name);
            definitions.put(kind.definition(), kind.document(name));
        }
        return definitions.all();
    }

    private static Map<String, Map<String, Object>> read(String file) throws IOException {
        return JSON.readValue(FACTS.resolve(file).toFile(), new TypeReference<>() {});
    }

    /** One definition per line: small, and a difference can be read. */
    private static String text(List<Line> lines) {
        List<String> texts = new ArrayList<>();
        for (Line line : lines) {
            boolean always = line.first == Minor.OLDEST && line.last == Minor.NEWEST;
            String minors = always ? "" : " " + line.first + "-" + line.last;
            texts.add(JSON.writeValueAsString(line.name + minors) + ":" + line.definition);
        }
        return "{\n" + String.join(",\n", texts) + "\n}\n";
    }
}
