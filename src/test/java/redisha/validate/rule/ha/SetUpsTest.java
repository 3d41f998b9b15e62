package redisha.validate.rule.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * Sentinel set-ups of many shapes. The comments at the top of each name its expected faults, all and no others. These are
 * model-labelled: no expert has checked them.
 */
class SetUpsTest {
    private static final Path FOLDER = Path.of("src/test/resources/set-ups");
    private static final Pattern FAULT = Pattern.compile("(?m)^# (ha/[a-z0-9-]+): ");

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void the_faults_of_a_set_up_are_found_and_no_others(Path file) throws IOException {
        String text = Files.readString(file);
        List<Manifest> objects = YamlReader.read(file.toString(), text).stream()
                .map(object -> new Manifest(file.toString(), (Tree.Mapping) object))
                .toList();
        List<Finding> findings = Findings.of(new Input(new Manifests(objects), Optional.empty(), 36), HaRules.ALL);
        List<String> found = findings.stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .map(Finding::rule)
                .distinct()
                .toList();
        List<String> faults =
                FAULT.matcher(text).results().map(fault -> fault.group(1)).toList();
        assertThat(found).containsExactlyInAnyOrderElementsOf(faults);
    }
}
