package redisha.validate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.finding.Finding;
import redisha.yaml.YamlDocument;

/** Small repositories, each with what validate must say about it. The cases are in repositories.yaml. */
@Tag("slow")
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

        assertThat(findings(top, example.given()))
                .map(finding -> finding.severity() + " " + finding.rule() + " "
                        + top.relativize(Path.of(finding.where().source())))
                .containsExactlyInAnyOrderElementsOf(example.finds());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "secretGenerator: A=hunter2",
                "secretGenerator: [A=hunter2]",
                "secretGenerator: [{name: a, literals: A=hunter2}]",
                "secretGenerator: [{name: a, literals: [2468]}]",
                "secretGenerator: [{name: a, envs: A=hunter2}]",
                "secretGenerator: [{name: a, envs: [A=hunter2]}]",
                "secretGenerator: [{name: a, files: [A=hunter2]}]",
                "patches: [{patch: 'stringData: {a: *hunter2}'}]",
                "patches: [{patch: 'stringData: {a: !hunter2 , b: c}'}]"
            })
    void a_misplaced_password_is_not_quoted(String kustomization, @TempDir Path top) throws IOException {
        Files.writeString(top.resolve("kustomization.yaml"), kustomization);

        assertThat(findings(top, List.of("")))
                .map(finding -> finding.subject() + finding.problem() + finding.hint())
                .isNotEmpty()
                .noneMatch(text -> text.contains("hunter2") || text.contains("2468"));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void links_that_lead_back_are_not_followed_for_ever(@TempDir Path top) throws IOException {
        Files.writeString(top.resolve("kustomization.yaml"), "resources: [a, b, lost.yaml]");
        Path other = Files.createDirectory(top.resolve("other"));
        Files.writeString(other.resolve("kustomization.yaml"), "resources: [a, b]");
        Path third = Files.createDirectory(top.resolve("third"));
        Files.writeString(third.resolve("kustomization.yaml"), "resources: [a, b]");
        for (String name : List.of("a", "b")) {
            Files.createSymbolicLink(top.resolve(name), top);
            Files.createSymbolicLink(other.resolve(name), third);
            Files.createSymbolicLink(third.resolve(name), other);
        }

        assertThat(findings(top, List.of("")))
                .map(Finding::rule)
                .contains("kustomize/missing-file", "kustomize/bad-entry");
    }

    private static List<Finding> findings(Path top, List<String> given) {
        Optional<Path> ignoreFile = Optional.of(top.resolve(".redisha.yaml")).filter(Files::exists);
        Validation validation = new Validation(new ValidationRequest(
                37, List.of("no-schema"), List.of(), ignoreFile, List.of(), false, Optional.empty()));
        List<String> paths =
                given.stream().map(path -> top.resolve(path).toString()).toList();
        return validation
                .check(validation.read(
                        validation.workTree(paths, List.of()), InputStream.nullInputStream(), List.of(), Set.of()))
                .findings();
    }
}
