package redisha.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.yaml.YamlDocument;

/** Small repositories, each with what validate must say about it. The cases are in repositories.yaml. */
class RepositoryTest {
    private static final Path CASES = Path.of("src/test/resources/repositories.yaml");

    record Case(Map<String, String> files, List<String> given, List<String> finds) {}

    @SuppressWarnings("unchecked")
    static Stream<Arguments> cases() throws IOException {
        Map<String, Map<String, Object>> all =
                (Map<String, Map<String, Object>>) YamlDocument.split("cases", Files.readAllBytes(CASES))
                        .get(0)
                        .read()
                        .get(0)
                        .plain();
        return all.entrySet().stream()
                .map(each -> Arguments.of(
                        each.getKey(),
                        new Case(
                                (Map<String, String>) each.getValue().get("files"),
                                (List<String>) each.getValue().getOrDefault("given", List.of("")),
                                (List<String>) each.getValue().get("finds"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void only_what_can_be_known_is_an_error(String name, Case example, @TempDir Path top) throws IOException {
        for (Map.Entry<String, String> file : example.files().entrySet()) {
            Files.createDirectories(top.resolve(file.getKey()).getParent());
            Files.writeString(top.resolve(file.getKey()), file.getValue());
        }
        Optional<Path> ignoreFile = Optional.of(top.resolve(".redisha.yaml")).filter(Files::exists);
        Validation validation = new Validation(new ValidationRequest(
                37, List.of("no-schema"), List.of(), ignoreFile, List.of(), false, Optional.empty()));
        List<String> paths = example.given().stream()
                .map(path -> top.resolve(path).toString())
                .toList();

        assertThat(validation
                        .check(validation.read(paths, InputStream.nullInputStream(), List.of()))
                        .findings())
                .map(finding -> finding.severity() + " " + finding.rule() + " "
                        + top.relativize(Path.of(finding.where().source())))
                .containsExactlyInAnyOrderElementsOf(example.finds());
    }
}
