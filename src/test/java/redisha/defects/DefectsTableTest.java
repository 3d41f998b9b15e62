package redisha.defects;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every known defect of the chart has a row in src/test/defects.md and a test, and there are no others. */
class DefectsTableTest {
    private static final Pattern ROW = Pattern.compile(
            "(?m)^\\| (?<id>[A-Z]\\d\\d) \\| .+ \\| \\*\\*(?:fixed|refused|warned|rendered)\\*\\*.* \\|$");
    private static final Pattern NAME = Pattern.compile("[bruf]\\d\\d_\\w+");

    @Test
    void every_row_has_a_test_and_every_test_a_row() throws IOException {
        Set<String> tested = new ClassFileImporter()
                .importPath(Path.of("target/test-classes/redisha")).stream()
                        .flatMap(type -> type.getMethods().stream())
                        .map(JavaMethod::getName)
                        .filter(NAME.asMatchPredicate())
                        .map(name -> name.substring(0, 3).toUpperCase(Locale.ROOT))
                        .collect(Collectors.toSet());

        assertThat(rows()).isNotEmpty().containsExactlyInAnyOrderElementsOf(tested);
    }

    private static List<String> rows() throws IOException {
        return ROW.matcher(Files.readString(Path.of("src/test/defects.md")))
                .results()
                .map(row -> row.group(1))
                .toList();
    }
}
