package redisha.capacity.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.capacity.Capacity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Admission and the filters of volumes, against what a real API server and scheduler did. */
class RecordedFiltersTest {
    private static final Path FOLDER = Path.of("src/test/resources/cluster-cases/filters");
    private static final Cluster CLUSTER = new ClusterSource.Files(List.of(FOLDER + "/cluster.yaml"))
            .read(InputStream.nullInputStream())
            .cluster();

    static Stream<Arguments> cases() throws IOException {
        Tree cases = YamlReader.read("cases.yaml", Files.readString(FOLDER.resolve("cases.yaml")))
                .get(0);
        return new Manifest("cases.yaml", (Tree.Mapping) cases)
                .root().entries().entrySet().stream().map(each -> Arguments.of(each.getKey(), each.getValue()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void a_pod_is_placed_or_refused_as_in_the_cluster(String name, Field given) {
        ReleasePods release = ReleasePodsReader.read(
                List.of(statefulSet(name, given)), given.at("namespace").textOr("plain"), 37, CLUSTER.admission());

        PodPlacement placement =
                new Capacity(CLUSTER, release).install().placements().get(0);

        assertThat(placement.sentence()).contains(given.at("refused").textOrEmpty());
        assertThat(placement.isPlaced())
                .as(placement.sentence())
                .isEqualTo(!given.at("refused").exists());
    }

    private static Manifest statefulSet(String name, Field given) {
        Object pod = merged(Map.of("containers", List.of(Map.of("name", "c"))), given.at("pod"));
        Object claim = merged(
                Map.of(
                        "accessModes",
                        List.of("ReadWriteOnce"),
                        "resources",
                        Map.of("requests", Map.of("storage", "1Gi"))),
                given.at("claim"));
        Map<String, Object> spec = Map.of(
                "template",
                Map.of("spec", pod),
                "volumeClaimTemplates",
                given.at("claim").exists()
                        ? List.of(Map.of("metadata", Map.of("name", "data"), "spec", claim))
                        : List.of());
        return Notation.manifest("StatefulSet", Map.of("metadata", Map.of("name", name), "spec", spec));
    }

    private static Map<String, Object> merged(Map<String, Object> defaults, Field given) {
        Map<String, Object> all = new HashMap<>(defaults);
        given.entries().forEach((key, value) -> all.put(key, value.plain()));
        return all;
    }
}
