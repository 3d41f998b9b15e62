package redisha.report;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.report.Style.Colour;
import redisha.validate.ValidationReport;
import redisha.validate.repository.Unchecked;
import redisha.validate.rule.RuleText;

/** For people: findings by object, then one line with their number. */
final class FindingsText {
    /** More notes about what was not checked would hide the findings. */
    private static final int MOST_NOTES = 5;

    static String write(ValidationReport report, Style style) {
        StringBuilder text = new StringBuilder();
        List<Finding> unchecked = report.findings().stream()
                .filter(finding -> Unchecked.of(finding).isPresent())
                .toList();
        boolean isBrief = unchecked.size() > MOST_NOTES && style.detail() != Style.Detail.VERBOSE;
        Map<String, List<Finding>> byObject =
                byObject(isBrief ? report.only(finding -> Unchecked.of(finding).isEmpty()) : report);
        byObject.forEach((object, findings) -> {
            text.append(style.paint(Text.oneLine(object), Colour.BOLD)).append('\n');
            findings.forEach(finding -> text.append(lines(finding, why(finding, style), style)));
            text.append('\n');
        });
        if (isBrief) {
            text.append(brief(unchecked, style));
        }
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

    /** One line for each reason, with the number of notes and the first place. */
    private static String brief(List<Finding> notes, Style style) {
        StringBuilder text = new StringBuilder(
                style.paint("Not checked, or only in part", Colour.BOLD) + " (--verbose lists all)\n");
        notes.stream()
                .collect(Collectors.groupingBy(
                        note -> Unchecked.of(note).orElseThrow(), TreeMap::new, Collectors.toList()))
                .forEach((reason, all) -> text.append("  " + reason.plural() + ": " + all.size())
                        .append(style.paint(
                                Text.oneLine(", such as " + all.get(0).where().source()), Colour.DIM))
                        .append('\n'));
        return text.append('\n').toString();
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
