package redisha.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import redisha.drill.fault.Fault;
import redisha.drill.fault.Faults;

/** What the pages about a failover name is there: keys, scripts, scenarios. */
class FailoverDocumentTest {
    private static final Path DOCUMENT = Path.of("docs/failover.md");
    private static final Path RARE = Path.of("docs/reference/rare-failures.md");
    private static final Path INTERNALS = Path.of("docs/internals/guard.md");

    @Test
    void each_key_that_is_linked_stands_in_the_section_of_the_values_that_the_link_leads_to() throws IOException {
        String values = Files.readString(Path.of("docs/reference/values.md"));

        assertThat(named("\\[`([\\w.-]+)[^`]*`]\\(reference/values\\.md#(\\w+)\\)"))
                .isNotEmpty()
                .allSatisfy(link -> assertThat(section(values, link.group(2))).contains("| `" + link.group(1) + "` |"));
    }

    @Test
    void each_script_is_rendered() throws IOException {
        assertThat(named("`([\\w-]+\\.sh)`")).isNotEmpty().allSatisfy(script -> assertThat(Path.of("templates/scripts"))
                .isDirectoryRecursivelyContaining("glob:**/" + script.group(1)));
    }

    @Test
    void each_scenario_can_be_drilled() throws IOException {
        assertThat(named("scenarios? `([a-z-]+)`")).isNotEmpty().allSatisfy(scenario -> assertThat(
                        Faults.every().map(Fault::name))
                .contains(scenario.group(1)));
    }

    private static List<MatchResult> named(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(DOCUMENT) + Files.readString(RARE) + Files.readString(INTERNALS))
                .results()
                .toList();
    }

    /** The anchor of a heading has no capitals. */
    private static String section(String document, String anchor) {
        return Pattern.compile("(?m)^## ")
                .splitAsStream(document)
                .filter(section -> section.lines().findFirst().orElse("").equalsIgnoreCase(anchor))
                .findFirst()
                .orElse("");
    }
}
