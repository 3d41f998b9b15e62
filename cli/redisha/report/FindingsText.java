package redisha.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.Shown;
import redisha.report.Style.Colour;
import redisha.validate.ValidationReport;
import redisha.validate.input.Unchecked;
import redisha.validate.rule.RuleText;

/** For people: findings by object or by file of values, then one line with their number. */
final class FindingsText {
    /** More notes about what was not checked would hide the findings. */
    private static final int MOST_NOTES = 5;

    /** A report with more findings than these shows only the first of each rule, and counts the others. */
    private static final int MOST_FINDINGS = 20;

    private static final Map<Severity, Integer> MOST_OF_A_RULE =
            Map.of(Severity.ERROR, 10, Severity.WARNING, 2, Severity.INFO, 0);

    static String write(ValidationReport report, Style style) {
        StringBuilder text = new StringBuilder();
        boolean isVerbose = style.detail() == Style.Detail.VERBOSE;
        List<Finding> unchecked = report.findings().stream()
                .filter(finding -> Unchecked.of(finding).isPresent())
                .toList();
        boolean isBrief = unchecked.size() > MOST_NOTES && !isVerbose;
        long safe = report.findings().stream().filter(FindingsText::isSafe).count();
        boolean isLong = report.findings().size() - unchecked.size() - safe > MOST_FINDINGS && !isVerbose;
        Map<String, Integer> counts = new HashMap<>();
        List<Finding> shown = new ArrayList<>();
        List<Finding> more = new ArrayList<>();
        List<Finding> advice = new ArrayList<>();
        for (Finding finding : report.findings()) {
            if (finding.rule().equals(ValidationReport.ONE_FOLDER)) {
                advice.add(finding);
            } else if (isSafe(finding)) {
                (safe > MOST_NOTES && !isVerbose ? more : shown).add(finding);
            } else if (Unchecked.of(finding).isEmpty()) {
                int count = counts.merge(finding.severity() + finding.rule(), 1, Integer::sum);
                boolean isOwnLine =
                        finding.rule().equals(ValidationReport.RELEASE) && finding.severity() == Severity.WARNING;
                (isLong && !isOwnLine && count > MOST_OF_A_RULE.get(finding.severity()) ? more : shown).add(finding);
            } else if (!isBrief) {
                shown.add(finding);
            }
        }
        Set<String> withFindings =
                report.findings().stream().map(Finding::shownObject).collect(Collectors.toSet());
        shown.sort(Comparator.comparing(FindingsText::place));
        shown.stream()
                .collect(Collectors.groupingBy(FindingsText::heading, LinkedHashMap::new, Collectors.toList()))
                .forEach((object, findings) -> {
                    text.append(style.paint(Text.oneLine(object), Colour.BOLD)).append('\n');
                    findings.forEach(finding -> text.append(lines(finding, why(finding, style), style)));
                    text.append('\n');
                });
        if (!more.isEmpty()) {
            text.append(counted(more, style));
        }
        if (isBrief) {
            text.append(brief(unchecked, style));
        }
        advice.forEach(note -> text.append(Text.oneLine(note.text())).append("\n\n"));
        if (isVerbose) {
            report.objects().stream()
                    .map(Shown::object)
                    .filter(object -> !withFindings.contains(object))
                    .forEach(object -> text.append(Text.oneLine(object))
                            .append(style.paint(": no findings", Colour.DIM))
                            .append('\n'));
        }
        return style.detail() == Style.Detail.QUIET
                ? text.toString()
                : text.append(Text.oneLine(report.summary())).append('\n').toString();
    }

    private static boolean isSafe(Finding finding) {
        return finding.rule().equals(ValidationReport.SAFE);
    }

    /** One line for each severity and rule, with the number of findings and the first place. */
    private static String counted(List<Finding> findings, Style style) {
        StringBuilder text = new StringBuilder(style.paint("More findings", Colour.BOLD) + " (--verbose lists all)\n");
        findings.stream()
                .sorted(Comparator.comparing(Finding::severity).thenComparing(Finding::rule))
                .collect(Collectors.groupingBy(
                        finding -> finding.severity() + finding.rule(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(all -> text.append("  " + level(all.get(0), style) + " "
                                + all.get(0).rule() + ": " + all.size())
                        .append(style.paint(
                                Text.oneLine(", such as " + all.get(0).where()), Colour.DIM))
                        .append('\n'));
        return text.append('\n').toString();
    }

    private static String level(Finding finding, Style style) {
        return style.paint(String.format("%-7s", FindingsJson.level(finding)), colour(finding.severity()));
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

    /** Where the user can correct it. */
    private static Position place(Finding finding) {
        return finding.key().isEmpty() || finding.cause() == null ? finding.where() : finding.cause();
    }

    /** A finding that comes from a value stands under the file of that value. */
    private static String heading(Finding finding) {
        return finding.key().isEmpty() && !finding.object().isEmpty()
                ? finding.shownObject()
                : place(finding).source();
    }

    /** A finding without an object belongs to its file. */
    static Map<String, List<Finding>> byObject(ValidationReport report) {
        return report.findings().stream()
                .collect(Collectors.groupingBy(
                        finding -> finding.shownObject().isEmpty()
                                ? finding.where().source()
                                : finding.shownObject(),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private static String why(Finding finding, Style style) {
        return style.detail() == Style.Detail.VERBOSE
                ? RuleText.of(finding.rule()).why()
                : "";
    }

    private static String lines(Finding finding, String why, Style style) {
        String subject = finding.key().isEmpty() ? finding.shownSubject() : finding.shownKey();
        StringBuilder lines = new StringBuilder("  ")
                .append(level(finding, style))
                .append(' ')
                .append(subject.isEmpty() ? "" : Text.oneLine(subject) + ": ")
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
        lines.append("          ").append(style.paint(Text.oneLine("at " + place(finding)), Colour.DIM));
        if (!finding.key().isEmpty()) {
            lines.append(style.paint(
                    Text.oneLine(", for " + finding.shownObject() + " " + finding.shownSubject()), Colour.DIM));
        } else if (finding.cause() != null) {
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
