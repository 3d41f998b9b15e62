package redisha.report;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.validate.ValidationReport;

/** The formats with one line per result: workflow commands, which GitHub turns into annotations, and TAP. */
final class LineFormats {

    static String github(ValidationReport report) {
        return report.findings().stream().map(LineFormats::github).collect(Collectors.joining())
                + Text.oneLine(report.summary())
                + "\n";
    }

    /** The annotation is where the user can fix it: at the value, if there is one. */
    private static String github(Finding finding) {
        Position where = finding.cause() == null ? finding.where() : finding.cause();
        String place = "file=" + property(where.source())
                + (where.line() == 0 ? "" : ",line=" + where.line() + ",col=" + where.column());
        return github(level(finding), place + ",title=" + property(finding.rule()), finding.textWithoutPlace());
    }

    private static String level(Finding finding) {
        return switch (finding.severity()) {
            case ERROR -> "error";
            case WARNING -> "warning";
            case INFO -> "notice";
        };
    }

    /** One for each answer that is not as it should be: an error where the question is required, else a warning. */
    static String github(CapacityReport report) {
        return CapacityFindings.of(report, Position.of("")).stream()
                        .map(finding -> github(
                                level(finding),
                                "title=" + property(finding.rule()),
                                (finding.subject() + " " + finding.problem()).stripLeading()))
                        .collect(Collectors.joining())
                + report.summary() + "\n";
    }

    private static String github(String level, String properties, String message) {
        return "::" + level + " " + properties + "::" + data(message) + "\n";
    }

    private static String data(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String property(String text) {
        return data(text).replace(":", "%3A").replace(",", "%2C");
    }

    /**
     * The Test Anything Protocol, version 13.
     *
     * @param failing has the findings that are not ok
     */
    static String tap(ValidationReport report, ValidationReport failing) {
        Set<Finding> fail = new HashSet<>(failing.findings());
        List<Finding> findings = report.findings();
        StringBuilder text = new StringBuilder("TAP version 13\n");
        if (findings.isEmpty()) {
            text.append("1..1\nok 1 - " + tapLine(report.objects().size() + " objects") + "\n");
        } else {
            text.append("1.." + findings.size() + "\n");
        }
        for (int i = 0; i < findings.size(); i++) {
            Finding finding = findings.get(i);
            text.append(fail.contains(finding) ? "not ok " : "ok ")
                    .append(i + 1)
                    .append(" - ")
                    .append(tapLine(finding.rule() + " " + finding.subjectAndProblem() + " (" + finding.where() + ")"))
                    .append('\n');
        }
        return text.append("# " + tapLine(report.summary()) + "\n").toString();
    }

    /** Each line of a text is a clause of its own. A hash sign would begin a directive. */
    private static String tapLine(String text) {
        return text.replaceAll("\\.?\n", "; ").replaceAll("\\s+", " ").replace("#", "\\#");
    }
}
