package redisha.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import redisha.capacity.Question;
import redisha.report.CapacityReport.Answer;
import redisha.support.GoldenFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code src/test/resources/report/capacity/CASE} holds what is written; {@code -Dgolden.update=true} writes it. */
class CapacityReportTest {
    private static final Path FOLDER = Path.of("src/test/resources/report/capacity");
    private static final List<CapacityCase> CASES = CapacityCase.ALL;
    private static final Style VERBOSE = new Style(false, Style.Detail.VERBOSE);
    private static final Style QUIET = new Style(false, Style.Detail.QUIET);

    @ParameterizedTest
    @FieldSource("CASES")
    void the_text_is_as_expected(CapacityCase each) throws IOException {
        golden(each.name(), "text.txt", CapacityReport.Format.text.write(each.report(), Style.PLAIN));
        golden(each.name(), "verbose.txt", CapacityReport.Format.text.write(each.report(), VERBOSE));
    }

    @ParameterizedTest
    @CsvSource({"too-few-nodes", "no-nodes-for-it"})
    void the_quiet_text_is_as_expected(String name) throws IOException {
        golden(name, "quiet.txt", CapacityReport.Format.text.write(named(name).report(), QUIET));
    }

    @ParameterizedTest
    @CsvSource({"too-few-nodes", "deadlock"})
    void the_formats_for_programs_are_as_expected(String name) throws IOException {
        golden(name, "report.json", CapacityReport.Format.json.write(named(name).report(), VERBOSE));
        golden(name, "junit.xml", CapacityReport.Format.junit.write(named(name).report(), VERBOSE));
        golden(
                name,
                "github.txt",
                CapacityReport.Format.github.write(named(name).report(), VERBOSE));
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void json_has_every_answer(CapacityCase each) throws IOException {
        CapacityReport report = each.report();

        JsonNode json = new ObjectMapper().readTree(CapacityReport.Format.json.write(report, Style.PLAIN));

        assertThat(json.at("/summary/fits").booleanValue()).isEqualTo(report.fits());
        assertThat(json.at("/summary/nodes").intValue())
                .isEqualTo(report.picture().size())
                .isEqualTo(json.get("picture").size());
        assertThat(json.at("/install/workloads")).hasSameSizeAs(report.install().workloads());
        assertThat(json.at("/install/placements"))
                .hasSameSizeAs(report.install().placements())
                .allSatisfy(pod -> assertThat(pod.has("node")).isNotEqualTo(pod.has("sentence")));
        assertThat(json.at("/survival/losses")).hasSameSizeAs(report.survival().losses());
        assertThat(json.get("asked")).hasSameSizeAs(each.drained());
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void github_gets_one_line_for_each_failed_answer(CapacityCase each) {
        CapacityReport report = each.report();
        Stream<Answer> wrong = report.answers().stream().filter(answer -> !answer.fits());

        List<String> lines =
                CapacityReport.Format.github.write(report, Style.PLAIN).lines().toList();

        assertThat(lines).hasSize((int) wrong.count() + 1).endsWith(report.summary());
        assertThat(lines.subList(0, lines.size() - 1))
                .allMatch(
                        line -> line.matches("::(error|warning) title=capacity/(install|rollout|survive)::[^:]+: .*"));
    }

    @ParameterizedTest
    @CsvSource({
        "fits, true",
        "too-few-nodes, false",
        "deadlock, true",
        "luck, false",
        "a-zone-too-big, false",
        "drain, true"
    })
    void only_what_is_required_decides_and_luck_is_not_enough(String name, boolean fits) {
        assertThat(named(name).report().fits()).isEqualTo(fits);
    }

    @ParameterizedTest
    @FieldSource("CASES")
    void every_failed_question_has_a_failed_answer(CapacityCase each) {
        CapacityReport report = each.report();

        for (Question question : Question.values()) {
            assertThat(report.answers())
                    .filteredOn(answer -> answer.question() == question)
                    .isNotEmpty()
                    .extracting(Answer::verdict)
                    .contains(report.verdict(question));
        }
    }

    @Test
    void colours_change_nothing_but_the_colour() {
        CapacityReport report = named("too-few-nodes").report();

        String text = CapacityReport.Format.text.write(report, new Style(true, Style.Detail.VERBOSE));

        assertThat(text).contains("\u001b[31mdoes not fit\u001b[0m");
        assertThat(text.replaceAll("\u001b\\[\\d+m", "")).isEqualTo(CapacityReport.Format.text.write(report, VERBOSE));
    }

    private static CapacityCase named(String name) {
        return CASES.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void golden(String name, String file, String written) throws IOException {
        GoldenFile.holds(FOLDER.resolve(name).resolve(file), written);
    }
}
