package redisha.report;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.validate.ValidationReport;

/** The formats of findings and an answer about capacity in one report, named as on the command line. */
public enum CheckFormat {
    text,
    json,
    junit,
    sarif,
    github,
    tap;

    /**
     * @param failing the same report with only the findings that fail the command
     * @param capacity empty when no cluster was asked
     * @param values the place that answers about capacity get where a format needs one
     * @param style only matters for {@link #text}
     */
    public String write(
            ValidationReport findings,
            ValidationReport failing,
            Optional<CapacityReport> capacity,
            Position values,
            Style style) {
        return switch (this) {
            case text -> {
                String first = FindingsText.write(style.detail() == Style.Detail.QUIET ? failing : findings, style);
                String second = capacity.map(report -> CapacityText.answers(report, style))
                        .orElse("");
                boolean apart = first.isEmpty() || second.isEmpty() || first.endsWith("\n\n");
                yield first + (apart ? "" : "\n") + second + Conclusion.of(findings, failing, capacity, style);
            }
            case json ->
                Json.write(Json.object(
                        "validate",
                        FindingsJson.of(findings),
                        "capacity",
                        capacity.map(CapacityJson::of).orElse(null)));
            case junit -> Junit.both(findings, failing, capacity);
            case github ->
                LineFormats.github(findings) + capacity.map(LineFormats::github).orElse("");
            case sarif -> Json.write(FindingsJson.sarif(joined(findings, capacity, values, answer -> true)));
            case tap ->
                LineFormats.tap(
                                joined(findings, capacity, values, answer -> true),
                                joined(failing, capacity, values, answer -> answer.severity() == Severity.ERROR))
                        + capacity.map(report -> "# " + report.summary() + "\n").orElse("");
        };
    }

    private static ValidationReport joined(
            ValidationReport findings, Optional<CapacityReport> capacity, Position values, Predicate<Finding> wanted) {
        Stream<Finding> answers = capacity.stream()
                .flatMap(report -> CapacityFindings.of(report, values).stream())
                .filter(wanted);
        return findings.with(
                Stream.concat(findings.findings().stream(), answers).toList());
    }
}
