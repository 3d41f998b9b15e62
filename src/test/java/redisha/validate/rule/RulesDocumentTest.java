package redisha.validate.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redisha.render.Templates;
import redisha.support.GoldenFile;
import redisha.validate.rule.api.ApiRules;
import redisha.validate.rule.ha.HaRules;

/** The tables of all rules in the documentation come from the rules. */
class RulesDocumentTest {
    private static final Path DOCUMENT = Path.of("docs/reference/rules.md");
    private static final Path LACKING = Path.of("src/test/resources/rules/not-in-the-chart.txt");

    @Test
    void the_document_holds_every_rule() throws IOException {
        GoldenFile.holds(DOCUMENT, document());
    }

    @Test
    void each_rule_that_the_chart_lacks_has_its_reason() throws IOException {
        String ofChart = Templates.source("checks/rules.ftl") + Templates.source("checks/update.ftl");

        assertThat(lacking().values().stream().flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(HaRules.ALL.stream()
                        .map(Rule::id)
                        .filter(id -> !ofChart.contains('"' + id + '"'))
                        .toList());
    }

    /** The ids by their reason. */
    private static Map<String, List<String>> lacking() throws IOException {
        Map<String, List<String>> ids = new LinkedHashMap<>();
        for (String entry :
                Files.readString(LACKING).replaceAll("(?m)^#.*\n", "").split("\n(?=\\S)")) {
            String[] parts = entry.split("\n", 2);
            ids.put(
                    parts[0],
                    Stream.of(parts[1].strip().split("\\s+")).map("ha/"::concat).toList());
        }
        return ids;
    }

    private static String lackingLines() throws IOException {
        return lacking().entrySet().stream()
                .map(entry -> line(
                        entry.getKey(),
                        entry.getValue().stream().map(RulesDocumentTest::code).collect(Collectors.joining(", "))))
                .collect(Collectors.joining());
    }

    private static String document() throws IOException {
        return """
                # Rules

                What `redisha validate` checks beyond the schemas of Kubernetes. `redisha rules NAME` gives the reason with its source,
                and what to write instead. A test writes this file from the rules.

                ## api: what the API server, the controllers and the kubelet require

                %s
                ## ha: what a failover needs

                `values` is the key of redisha's values that fixes the finding.

                %s
                ## The ha rules that the chart lacks

                The chart reports the other `ha/` rules too, from the values alone.

                %s
                ## What manifests do not show

                `validate` does not see the cluster: its other objects, feature gates, address ranges, storage classes, devices and allowed sysctls. Nor does it see images.
                It reports a reference to a missing object only if the input has other objects of that kind.
                [rows.txt](../../src/test/resources/rows.txt) lists each requirement of Kubernetes, with the part that cannot be checked.
                """
                .formatted(
                        table("| rule | severity | requires |", ApiRules.ALL, RulesDocumentTest::apiLine),
                        table("| rule | severity | requires | values |", HaRules.ALL, RulesDocumentTest::haLine),
                        head("| why | rules |") + lackingLines());
    }

    private static String table(String head, List<Rule> rules, Function<RuleText, String> line) {
        return head(head)
                + rules.stream()
                        .map(Rule::text)
                        .sorted(Comparator.comparing(RuleText::id))
                        .map(line)
                        .collect(Collectors.joining());
    }

    private static String apiLine(RuleText about) {
        return line(code(about.id()), severity(about), about.promise());
    }

    private static String haLine(RuleText about) {
        return line(
                code(about.id()),
                severity(about),
                about.promise(),
                about.values().isEmpty() ? "" : code(about.values()));
    }

    private static String head(String cells) {
        return cells + "\n" + cells.replaceAll("[^|]+", "---") + "\n";
    }

    private static String line(String... cells) {
        return Stream.of(cells).map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static String severity(RuleText about) {
        return about.severity().name().toLowerCase(Locale.ROOT);
    }
}
