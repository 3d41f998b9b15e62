package redisha.report.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import redisha.drill.timeline.Event.Kind;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.drill.timeline.Timeline;
import redisha.report.Style;

/** The page of a drill, as a parser that is not of redisha reads it. */
class DrillHtmlTest {
    private static final List<DrillCase> CASES = DrillCase.ALL;
    private static final String NASTY = "<script>alert('&\u0007 \"]]>')</script>";
    private static final Timers TIMERS = new Timers(5000, 30000, 5000, 1000, 1000);

    @ParameterizedTest
    @FieldSource("CASES")
    void the_page_loads_nothing_from_the_network(DrillCase each) throws Exception {
        String page = DrillReport.Format.html.write(each.report(), Style.PLAIN);

        assertThat(page).startsWith("<!DOCTYPE html>").doesNotContain("http", "url(", "@import", " src=", " href=");
        assertThat(elements(parse(page), "script", "link", "img", "iframe")).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void every_run_has_a_chart_and_a_timeline(DrillCase each) throws Exception {
        Document page = parse(DrillReport.Format.html.write(each.report(), Style.PLAIN));
        int runs = each.report().runs().size();

        assertThat(elements(page, "figure")).hasSize(runs);
        assertThat(elements(page, "details")).hasSize(runs);
        assertThat(elements(page, "section")).hasSize(each.report().scenarios().size());
    }

    @Test
    void of_several_runs_the_worst_is_shown_first_and_a_broken_promise_is_marked() throws Exception {
        Document page = pageOf("several-runs");

        assertThat(texts(page, "//section[1]/figure/svg/title"))
                .containsExactly("crash, recommended, run 3 of 3, seed 7");
        assertThat(texts(page, "//section[1]/details/figure/svg/title"))
                .containsExactly("crash, recommended, run 1 of 3, seed 7", "crash, recommended, run 2 of 3, seed 7");
        assertThat(texts(page, "//p[@class='broken']"))
                .containsExactly("1 of 2 scenarios as promised (4 runs, seed 7)");
        assertThat(texts(page, "//h2[span/@class='broken']")).containsExactly("crash, recommended broken");
        assertThat(texts(page, "//td[@class='broken']")).containsExactly("broken");
    }

    @Test
    void a_comparison_has_a_section_for_each_scenario_of_each_release_and_a_column_for_each_release() throws Exception {
        Document page = pageOf("compared");

        assertThat(texts(page, "//h1")).containsExactly("redisha drill: chart-shape, recommended");
        assertThat(texts(page, "//section/h2"))
                .containsExactly(
                        "crash, chart-shape broken",
                        "planned, chart-shape broken",
                        "crash, recommended kept",
                        "partition, recommended kept",
                        "cold-start, recommended kept");
        assertThat(texts(page, "//section[2]//li[span/@class='broken']"))
                .containsExactly(
                        "broken: writes pause for at most 1.5 s: the longest pause was 7.72 s",
                        "broken: no acknowledged write is lost: 95 of 650 were");
        assertThat(texts(page, "//body/table//th")).containsExactly("Scenario", "chart-shape", "recommended");
        assertThat(texts(page, "//body/table//tr[2]/td")).containsExactly("planned", "7.72 s, 95 lost, broken", "-");
    }

    @Test
    void a_chart_has_bars_for_lost_writes_and_for_two_masters() throws Exception {
        assertThat(texts(pageOf("compared"), "//section[4]//rect[@class='outage']/title"))
                .containsExactly(
                        "no write: -0.02 s to +6.20 s",
                        "no read: -0.02 s to +6.20 s",
                        "lost: -2.40 s to +7.98 s",
                        "two masters: +6.20 s to +7.98 s");
    }

    @Test
    void the_style_has_no_characters_that_xml_escapes() {
        assertThat(DrillHtml.STYLE).doesNotContain("<", ">", "&");
    }

    @Test
    void whatever_text_is_in_a_timeline_stays_text() throws Exception {
        Timeline timeline = new TimelineBuilder()
                .served(NASTY, 0)
                .refused(NASTY, 1000)
                .served(NASTY, 3000)
                .event(0, NASTY, Kind.FAULT, NASTY)
                .event(500, NASTY, Kind.SENTINEL, NASTY)
                .event(600, NASTY, Kind.MASTERS, "a-<b> c&d")
                .timeline(NASTY, NASTY, 1, TIMERS);
        DrillReport report = new DrillReport(List.of(RunReport.of(timeline, List.of())), List.of(NASTY));

        Document page = parse(DrillReport.Format.html.write(report, Style.PLAIN));

        assertThat(elements(page, "script")).isEmpty();
        assertThat(elements(page, "h1").get(0).getTextContent()).contains("<script>alert('&? \"]]>')</script>");
        assertThat(elements(page, "text")).extracting(Element::getTextContent).contains("a-<b>", "c&d");
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void labels_of_a_chart_do_not_overlap_and_stay_on_the_paper(DrillCase each) {
        for (RunReport run : each.report().runs()) {
            ChartLabels labels = new ChartLabels(RunLog.of(run), SvgChart.axis(run));

            assertThat(labels.widths()).hasSizeGreaterThan(3).allMatch(label -> label.to() <= 600 + 150);
            for (int one = 0; one < labels.widths().size(); one++) {
                for (int other = 0; other < one; other++) {
                    boolean apart = labels.widths().get(one).to()
                                    < labels.widths().get(other).from()
                            || labels.widths().get(other).to()
                                    < labels.widths().get(one).from();
                    assertThat(apart
                                    || !labels.rows()
                                            .get(one)
                                            .equals(labels.rows().get(other)))
                            .isTrue();
                }
            }
        }
    }

    @Test
    void a_run_without_any_record_has_a_page_too() throws Exception {
        Timeline nothing = new TimelineBuilder().timeline("crash", "nothing", 1, TIMERS);
        DrillReport report = new DrillReport(List.of(RunReport.of(nothing, List.of())), List.of());

        for (DrillReport.Format format : DrillReport.Format.values()) {
            assertThat(format.write(report, Style.PLAIN)).contains("crash");
        }
        assertThat(elements(parse(DrillReport.Format.html.write(report, Style.PLAIN)), "figure"))
                .hasSize(1);
    }

    private static Document pageOf(String name) throws Exception {
        return parse(DrillReport.Format.html.write(DrillReportTest.named(name), Style.PLAIN));
    }

    private static List<String> texts(Document page, String path) throws Exception {
        List<Element> found = new ArrayList<>();
        addAll((NodeList) XPathFactory.newInstance().newXPath().evaluate(path, page, XPathConstants.NODESET), found);
        return found.stream()
                .map(element -> element.getTextContent().replaceAll("\\s+", " ").strip())
                .toList();
    }

    private static Document parse(String page) throws Exception {
        DocumentBuilder builder = DocumentBuilderFactory.newInstance().newDocumentBuilder();
        return builder.parse(new ByteArrayInputStream(page.getBytes(UTF_8)));
    }

    private static List<Element> elements(Document page, String... names) {
        List<Element> elements = new ArrayList<>();
        Stream.of(names).map(page::getElementsByTagName).forEach(nodes -> addAll(nodes, elements));
        return elements;
    }

    private static void addAll(NodeList nodes, List<Element> elements) {
        for (int each = 0; each < nodes.getLength(); each++) {
            elements.add((Element) nodes.item(each));
        }
    }
}
