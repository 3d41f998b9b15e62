package redisha.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.support.Checkout;
import redisha.support.CommandRun;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** What the rules {@code kustomize/} call an error, kustomize refuses. It needs no cluster, but the kubectl of that suite. */
@Tag("cluster")
class KustomizeErrorsTest {
    /** kustomize would download these. */
    private static final Pattern REMOTE = Pattern.compile("://|git@|git::|\\w\\.(com|org|net|git)\\b|[?&]ref=");

    @TempDir
    Path top;

    static Stream<Arguments> faults() {
        Field all = read("kustomize-errors.yaml");
        return Stream.of("ERROR", "WARNING").flatMap(severity -> all.at(severity).words().stream()
                .map(text -> Arguments.of(text, severity, all.at("files").texts())));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("faults")
    void a_single_fault_is_an_error_only_if_it_stops_the_build(
            String kustomization, String severity, Map<String, String> files) throws Exception {
        write(files);
        write(Map.of("kustomization.yaml", kustomization));

        assertThat(placesOf(severity)).isNotEmpty();
        assertRefused(placesOf("ERROR"));
    }

    static Stream<Arguments> repositories() {
        return read("repositories.yaml").entries().entrySet().stream()
                .filter(each -> each.getValue().at("finds").words().toString().contains("ERROR kustomize/"))
                .map(each ->
                        Arguments.of(each.getKey(), each.getValue().at("files").texts()))
                .filter(each -> !REMOTE.matcher(each.get()[1].toString()).find());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("repositories")
    void the_errors_in_the_cases_of_repositories_stop_it_too(String name, Map<String, String> files) throws Exception {
        write(files);

        assertThat(placesOf("ERROR")).isNotEmpty();
        assertRefused(placesOf("ERROR"));
    }

    /** The folders of the kustomizations with findings of this severity. */
    private List<Path> placesOf(String severity) {
        String report = CommandRun.of("", "validate", top, "-o", "json").output();
        return root(YamlReader.read("report", report))
                .at("findings")
                .children()
                .filter(each -> each.at("rule").written().startsWith("kustomize/")
                        && each.at("severity").written().equalsIgnoreCase(severity))
                .map(each -> Stream.iterate(Path.of(each.at("at", "file").written()), Objects::nonNull, Path::getParent)
                        .filter(folder -> Files.exists(folder.resolve("kustomization.yaml")))
                        .findFirst()
                        .orElseThrow())
                .distinct()
                .toList();
    }

    /** Flux builds without the restriction to files below the folder. */
    private static void assertRefused(List<Path> folders) throws IOException, InterruptedException {
        for (Path folder : folders) {
            Checkout.Outcome build = Checkout.run(
                    folder,
                    Map.of(),
                    new byte[0],
                    List.of("kubectl", "kustomize", "--load-restrictor=LoadRestrictionsNone"));
            assertThat(build.exitCode())
                    .as("the exit code of kustomize in " + folder)
                    .isNotZero();
            assertThat(build.err()).doesNotContain("--help");
        }
    }

    private void write(Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.createDirectories(top.resolve(file.getKey()).getParent());
            Files.writeString(top.resolve(file.getKey()), file.getValue());
        }
    }

    private static Field read(String name) {
        return root(YamlReader.read(Path.of("src/test/resources", name)));
    }

    private static Field root(List<Tree> documents) {
        return new Manifest("", (Tree.Mapping) documents.get(0)).root();
    }
}
