package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.yaml.YamlReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** starts.txt leaves out no scenario and no key that changes what pods run, and it is right about what is refused. */
@Tag("slow")
class StartCasesTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest(name = "{0}")
    @MethodSource("redisha.drill.stage.StartCase#all")
    void values_render_unless_the_table_says_that_they_are_refused(StartCase start) throws IOException {
        StartCase.Rendering rendering = start.render();

        assertThat(rendering.manifests().isEmpty())
                .as(rendering.messages())
                .isEqualTo(start.outcome().equals("refused"));
    }

    @Test
    void each_scenario_has_a_line() throws IOException {
        assertThat(StartCase.all())
                .extracting(start -> start.name() + ".yaml")
                .contains(StartCase.SCENARIOS.toFile().list());
    }

    @Test
    void each_key_that_changes_what_pods_run_has_a_line() throws IOException {
        List<String> listed = StartCase.all().stream().map(StartCase::name).toList();
        List<JsonNode> usual = whatRuns(alone("replicas", "3"));
        List<StartCase> missing = new ArrayList<>();
        for (StartCase change : changes("", JSON.readTree(new File("schemas/values.schema.json")))
                .toList()) {
            if (listed.stream().noneMatch(name -> (change.name() + ".").startsWith(name + "."))) {
                List<JsonNode> changed = whatRuns(change);
                if (!changed.isEmpty() && !changed.equals(usual)) {
                    missing.add(change);
                }
            }
        }
        assertThat(missing).isEmpty();
    }

    /** Each key with a value that is not its default, as far as the schema suggests one. */
    private static Stream<StartCase> changes(String key, JsonNode schema) {
        if (schema.has("properties")) {
            return schema.get("properties").properties().stream()
                    .flatMap(child -> changes(key + (key.isEmpty() ? "" : ".") + child.getKey(), child.getValue()));
        }
        JsonNode usual = schema.path("default");
        for (JsonNode choice : schema.path("enum")) {
            if (!choice.equals(usual)) {
                return Stream.of(alone(key, choice.toString()));
            }
        }
        JsonNode type = schema.path("type");
        return switch (type.path(0).asString(type.asString(""))) {
            case "boolean" -> Stream.of(alone(key, String.valueOf(!usual.asBoolean(false))));
            case "integer" -> Stream.of(alone(key, String.valueOf(usual.asInt(0) + 1)));
            case "string" -> Stream.of(alone(key, "\"7s\""));
            case "array" -> Stream.of(alone(key, "[\"other\"]"));
            default -> Stream.empty();
        };
    }

    private static StartCase alone(String key, String value) {
        return new StartCase(false, "", key, value, "");
    }

    /** The commands, hooks, variables, mounts and files of the release; nothing if it is refused. */
    private static List<JsonNode> whatRuns(StartCase start) throws IOException {
        return YamlReader.read("manifests", start.render().manifests()).stream()
                .map(object -> JSON.<JsonNode>valueToTree(object.plain()))
                .flatMap(object -> Stream.of("command", "args", "lifecycle", "env", "volumeMounts", "volumes", "data")
                        .flatMap(field -> object.findValues(field).stream()))
                .toList();
    }
}
