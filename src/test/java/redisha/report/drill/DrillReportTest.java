package redisha.report.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import redisha.report.Style;
import redisha.support.GoldenFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code src/test/resources/report/drill/CASE} holds what is written; {@code -Dgolden.update=true} writes it. */
class DrillReportTest {
    private static final Path FOLDER = Path.of("src/test/resources/report/drill");
    private static final List<DrillCase> CASES = DrillCase.ALL;

    @ParameterizedTest
    @FieldSource("CASES")
    void the_text_is_as_expected(DrillCase each) throws IOException {
        golden(each.name(), "text.txt", DrillReport.Format.text.write(each.report(), Style.PLAIN));
    }

    /** {@link DrillHtmlTest} has what differs in the pages of the other cases. */
    @Test
    void the_html_page_is_as_expected() throws IOException {
        golden(
                "crash",
                "page.html",
                DrillReport.Format.html.write(named("crash"), Style.PLAIN).replace(DrillHtml.STYLE, ""));
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void the_markdown_tables_are_as_expected(DrillCase each) throws IOException {
        golden(each.name(), "table.md", DrillReport.Format.markdown.write(each.report(), Style.PLAIN));
    }

    @Test
    void the_json_report_is_as_expected() throws IOException {
        golden("compared", "report.json", DrillReport.Format.json.write(named("compared"), Style.PLAIN));
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void json_has_every_run_with_every_event(DrillCase each) throws IOException {
        DrillReport report = each.report();

        JsonNode json = new ObjectMapper().readTree(DrillReport.Format.json.write(report, Style.PLAIN));

        assertThat(json.at("/summary/kept").booleanValue()).isEqualTo(report.kept());
        assertThat(json.findValuesAsString("seed")).hasSize(report.runs().size());
        assertThat(json.findValues("events").stream().mapToInt(JsonNode::size).sum())
                .isEqualTo(report.runs().stream()
                        .mapToInt(run -> run.timeline().events().size())
                        .sum());
        assertThat(json.findValues("acknowledged").stream()
                        .filter(JsonNode::isArray)
                        .mapToInt(DrillReportTest::sum)
                        .sum())
                .isPositive();
    }

    @Test
    void colours_change_nothing_but_the_colour() {
        DrillReport report = named("several-runs");

        String text = DrillReport.Format.text.write(report, new Style(true, Style.Detail.NORMAL));

        assertThat(text).contains("\u001b[31mbroken\u001b[0m", "\u001b[32mkept\u001b[0m");
        assertThat(text.replaceAll("\u001b\\[\\d+m", "")).isEqualTo(DrillReport.Format.text.write(report, Style.PLAIN));
    }

    @Test
    void a_quiet_report_has_only_broken_promises() {
        Style quiet = new Style(false, Style.Detail.QUIET);

        assertThat(DrillReport.Format.text.write(named("several-runs"), quiet))
                .startsWith("crash, recommended: broken\n")
                .doesNotContain("planned");
        assertThat(DrillReport.Format.text.write(named("crash"), quiet)).isEmpty();
    }

    @Test
    void a_verbose_report_has_every_run() {
        Style verbose = new Style(false, Style.Detail.VERBOSE);

        assertThat(DrillReport.Format.text.write(named("several-runs"), verbose))
                .contains("run 1, one of 3", "run 2, one of 3", "run 3, one of 3", "-2.40 s  drill");
    }

    private static int sum(JsonNode numbers) {
        int sum = 0;
        for (JsonNode number : numbers) {
            sum += number.intValue();
        }
        return sum;
    }

    static DrillReport named(String name) {
        return CASES.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow()
                .report();
    }

    private static void golden(String name, String file, String written) throws IOException {
        GoldenFile.holds(FOLDER.resolve(name).resolve(file), written);
    }
}
