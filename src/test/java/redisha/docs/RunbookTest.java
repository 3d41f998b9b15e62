package redisha.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import redisha.alerts.AlertsTest;
import redisha.support.RenderResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Each alert leads to a section of docs/runbook.md, and the page uses only files that a member has. */
class RunbookTest {
    private static final Path PAGE = Path.of("docs/runbook.md");
    private static final String URL = "https://wiki.example.com/runbook";

    @Test
    void each_alert_names_and_links_a_section_that_exists() {
        assertThat(annotations("prometheusRule.runbookUrl=" + URL))
                .hasSizeGreaterThan(1)
                .allSatisfy(alert -> {
                    String link = alert.path("runbook_url").asString();
                    assertThat(link).startsWith(URL + "#");
                    String section = link.substring(URL.length() + 1);
                    assertThat(LinksTest.anchors(PAGE)).contains(section);
                    assertThat(alert.path("description").asString()).contains(PAGE + "#" + section + " ");
                });
    }

    @Test
    void without_an_address_an_alert_has_no_dead_link() {
        assertThat(annotations("prometheusRule.runbookUrl=")).isNotEmpty().noneMatch(alert -> alert.has("runbook_url"));
    }

    @Test
    void each_script_that_the_page_calls_is_in_a_default_release() throws IOException {
        String scripts = RenderResult.of("{}").objects().toString();

        assertThat(Pattern.compile("/readonly-config/([\\w.-]+)")
                        .matcher(Files.readString(PAGE))
                        .results())
                .isNotEmpty()
                .allSatisfy(script -> assertThat(scripts).contains(script.group(1) + "="));
    }

    private static List<JsonNode> annotations(String setting) {
        Object rules = RenderResult.with("--set", setting).of(AlertsTest.VALUES).at("PrometheusRule/redis-ha", "spec");
        return new ObjectMapper().<JsonNode>valueToTree(rules).findValues("annotations");
    }
}
