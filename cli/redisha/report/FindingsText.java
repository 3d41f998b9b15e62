package redisha.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.report.Style.Colour;
import redisha.validate.ValidationReport;
import redisha.validate.rule.RuleText;

/** For people: findings by object, then one line with their number. */
final class FindingsText {

    static String write(ValidationReport report, Style style) {
        StringBuilder text = new StringBuilder();
        Map<String, List<Finding>> byObject = byObject(report);
        byObject.forEach((object, findings) -> {
            text.append(style.paint(Text.oneLine(object), Colour.BOLD)).append('\n');
            findings.forEach(finding -> text.append(lines(finding, why(finding, style), style)));
            text.append('\n');
        });
        if (style.detail() == Style.Detail.VERBOSE) {
            report.objects().stream()
                    .filter(object -> !byObject.containsKey(object))
                    .forEach(object -> text.append(Text.oneLine(object))
                            .append(style.paint(": no findings", Colour.DIM))
                            .append('\n'));
        }
        return style.detail() == Style.Detail.QUIET
                ? text.toString()
                : text.append(Text.oneLine(report.summary())).append('\n').toString();
    }

    /** A finding without an object belongs to its file. */
    static Map<String, List<Finding>> byObject(ValidationReport report) {
        return report.findings().stream()
                .collect(Collectors.groupingBy(
                        finding -> finding.object().isEmpty() ? finding.where().source() : finding.object(),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private static String why(Finding finding, Style style) {
        return style.detail() == Style.Detail.VERBOSE
                ? RuleText.of(finding.rule()).why()
                : "";
    }

    private static String lines(Finding finding, String why, Style style) {
        StringBuilder lines = new StringBuilder("  ")
                .append(style.paint(String.format("%-7s", FindingsJson.level(finding)), colour(finding.severity())))
                .append(' ')
                .append(finding.subject().isEmpty() ? "" : Text.oneLine(finding.subject()) + ": ")
                .append(Text.oneLine(finding.problem()))
                .append("  ")
                .append(style.paint("[" + finding.rule() + "]", Colour.DIM))
                .append('\n');
        if (!finding.hint().isEmpty()) {
            lines.append("          ").append(Text.oneLine(finding.hint())).append('\n');
        }
        if (!why.isEmpty()) {
            lines.append("          Why: ").append(why).append('\n');
        }
        lines.append("          ").append(style.paint(Text.oneLine("at " + finding.where()), Colour.DIM));
        if (finding.cause() != null) {
            lines.append(style.paint(Text.oneLine(", from " + finding.cause()), Colour.DIM));
        }
        return lines.append('\n').toString();
    }

    private static Colour colour(Severity severity) {
        return switch (severity) {
            case ERROR -> Colour.RED;
            case WARNING -> Colour.YELLOW;
            case INFO -> Colour.CYAN;
        };
    }
}
