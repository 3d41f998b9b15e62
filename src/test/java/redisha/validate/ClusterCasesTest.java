package redisha.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestWriter;
import redisha.support.Namespace;
import redisha.support.ObjectEdit;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** What a real API server answered, in {@code src/test/resources/cluster-cases}; redisha has to find the same errors. */
@Tag("slow")
class ClusterCasesTest {
    private static final Path FOLDER = Path.of("src/test/resources/cluster-cases");
    private static final int MINOR = 36;

    /** An object that differs in one thing from one that the server accepts. */
    private record Case(Field edit, Manifest object, boolean refused) {
        @Override
        public String toString() {
            return object.kind() + " " + edit.plain();
        }
    }

    static List<Case> objects() throws IOException {
        List<Case> cases = new ArrayList<>();
        for (Tree group : ((Tree.Sequence) trees(FOLDER.resolve("objects.yaml")).get(0)).items()) {
            Field field = new Field(null, "", group, group.where());
            List<Manifest> of =
                    List.of(new Manifest("", (Tree.Mapping) field.at("of").tree()));
            for (String verdict : List.of("accepts", "refuses")) {
                for (Field edit : field.at(verdict).items()) {
                    Manifest object = ObjectEdit.objects(of, edit).get(0);
                    cases.add(new Case(edit, object, verdict.equals("refuses")));
                }
            }
        }
        return cases;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("objects")
    void a_change_is_an_error_when_the_server_refuses_it(Case each) {
        assertThat(errors(List.of(each.object())).isEmpty()).isEqualTo(!each.refused());
    }

    /** {@code ./verify -Pcluster} asks again, as another version may answer otherwise. */
    @Test
    @Tag("cluster")
    void the_server_still_answers_the_same() throws IOException {
        List<Case> cases = objects();
        List<Manifest> named = new ArrayList<>();
        for (Case each : cases) {
            Field name = new Field(
                    null,
                    "",
                    YamlReader.read("", "metadata.name: case-" + named.size()).get(0),
                    null);
            named.add(ObjectEdit.objects(List.of(each.object()), name).get(0));
        }
        String accepted = Namespace.run(
                ManifestWriter.yaml(named), "sh -c 'kubectl apply --dry-run=server --validate=strict -f - || true'");
        for (Case each : cases) {
            if (!each.edit().at("metadata.name").exists()) {
                assertThat(accepted.contains("/case-" + cases.indexOf(each) + " "))
                        .as(each.toString())
                        .isEqualTo(!each.refused());
            }
        }
    }

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER.resolve("validate"))) {
            return files.sorted().toList();
        }
    }

    /** The first line says which objects the server refused. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void a_file_has_the_errors_of_the_server(Path file) throws IOException {
        String answer = Files.readAllLines(file).get(0).replaceAll(".*: ", "");
        List<Manifest> manifests = trees(file).stream()
                .map(tree -> new Manifest(file.toString(), (Tree.Mapping) tree))
                .toList();
        Set<String> refused = errors(manifests).stream().map(Finding::object).collect(Collectors.toSet());
        assertThat(refused).containsExactlyInAnyOrder(answer.equals("nothing") ? new String[0] : answer.split(" "));
    }

    private static List<Finding> errors(List<Manifest> manifests) {
        ValidationRequest request = new ValidationRequest(
                MINOR, List.of(), List.of("schema", "api"), Optional.empty(), List.of(), false, Optional.empty());
        return new Validation(request)
                .check(manifests, List.of()).findings().stream()
                        .filter(finding -> finding.severity() == Severity.ERROR)
                        .toList();
    }

    private static List<Tree> trees(Path file) throws IOException {
        return YamlReader.read(file.toString(), Files.readString(file));
    }
}
