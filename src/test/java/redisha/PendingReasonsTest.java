package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.capacity.schedule.Reason;
import redisha.yaml.YamlReader;

/** Each reason for which {@code capacity} says Pending comes with a step. A reason without a case fails. */
@Tag("slow")
class PendingReasonsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path CASES = Path.of("src/test/resources/cluster-cases/pending.yaml");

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

    @TempDir
    private Path folder;

    /** A cluster without nodes is refused when it is read. */
    @ParameterizedTest
    @EnumSource(value = Reason.class, mode = EnumSource.Mode.EXCLUDE, names = "NO_NODES")
    void each_reason_has_a_step_and_the_cheapest_change_comes_first(Reason reason) throws IOException {
        JsonNode cases = tree(Files.readString(CASES)).path(reason.name());

        assertThat(cases).isNotEmpty();
        for (JsonNode each : cases) {
            CommandRun run = capacity(each, "json");
            assertThat(run.exitCode()).as(run.output()).isOne();
            JsonNode report = JSON.readTree(Files.readString(folder.resolve("report")));

            assertThat(report.get("steps"))
                    .filteredOn(step ->
                            step.get("reason").asText().equals(reason.name().toLowerCase(Locale.ROOT)))
                    .anySatisfy(step -> assertThat(step.get("step").asText())
                            .contains(each.get("step").asText()));
            assertThat(report.at("/advice/0/change").asText())
                    .matches(Pattern.quote(each.path("first").asText()).replace("...", "\\E.*\\Q"));
        }
    }

    @Test
    void the_text_has_the_step_where_no_change_was_found() throws IOException {
        capacity(tree("pod: {nodeName: d}"), "text");

        assertThat(folder.resolve("report"))
                .content()
                .contains("didn't match the requested node name\n    Remove nodeName");
    }

    private CommandRun capacity(JsonNode given, String format) throws IOException {
        ArrayNode objects = (ArrayNode) tree(EXPORT);
        given.path("objects").forEach(objects::add);
        for (String name : List.of("a", "b", "c")) {
            JsonNode node = tree(NODE.formatted(name));
            for (JsonNode fields : List.of(given.at("/nodes/all"), given.at("/nodes/" + name))) {
                add(node.at("/spec"), fields.path("spec"));
                add(node.at("/metadata/labels"), fields.path("labels"));
                add(node.at("/status/allocatable"), fields.path("allocatable"));
            }
            objects.add(node);
        }
        for (JsonNode object : objects) {
            ((ObjectNode) object).put("apiVersion", object.path("apiVersion").asText("v1"));
        }
        Path cluster = Files.writeString(
                folder.resolve("cluster.json"),
                "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": " + objects + "}");
        List<String> arguments = new ArrayList<>(
                List.of("capacity", "--cluster", cluster.toString(), "-o", format + "=" + folder.resolve("report")));
        JsonNode set = tree(STATEFUL_SET);
        add(set.at("/spec/template/spec"), given.path("pod"));
        arguments.addAll(
                given.has("pod")
                        ? List.of("--manifests", "-")
                        : List.of(
                                "--set",
                                "persistentVolume.enabled=false",
                                "--set",
                                given.path("set").asText("replicas=3")));
        return CommandRun.of(set.toString(), arguments.toArray());
    }

    private static void add(JsonNode to, JsonNode fields) {
        if (fields instanceof ObjectNode object) {
            ((ObjectNode) to).setAll(object);
        }
    }

    private static JsonNode tree(String text) {
        return JSON.valueToTree(YamlReader.read("case", text).get(0).plain());
    }
}
