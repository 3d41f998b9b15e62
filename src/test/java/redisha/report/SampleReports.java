package redisha.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.validate.ValidationReport;

/** Reports in which every part of a finding comes in every shape, and holds what the forms must escape. */
final class SampleReports {
    private static final List<Position> PLACES = List.of(
            new Position("m.yaml", 3, 5),
            Position.of("<stdin>"),
            new Position("./my dir/größe, 100%.yaml", 1, 1),
            new Position("a:b#c?d.yaml", 7, 1),
            Position.of("--set replicas=5"));
    private static final List<String> TEXTS =
            List.of("plain", "", "<a&\"b\">: 100% #1, 'x' \\ ü😀", "two\r\nlines\0\u001b");

    static final ValidationReport EMPTY = report(List.of());
    static final ValidationReport ALL = report(findings());

    private SampleReports() {}

    private static List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        for (Severity severity : Severity.values()) {
            for (Position where : PLACES) {
                for (String text : TEXTS) {
                    String object = text.isEmpty() ? "" : "Service/" + text;
                    findings.add(
                            new Finding("api/bad-image", severity, where, object, text, "is wrong" + text, text, null));
                    findings.add(
                            new Finding("input/unreadable", severity, where, "", text, "no", "Yes.", PLACES.get(2)));
                }
            }
        }
        return findings;
    }

    private static ValidationReport report(List<Finding> findings) {
        List<Suppressed> suppressed = findings.stream()
                .map(each -> new Suppressed(each, PLACES.get(2), each.cause() == null, "we \"know\""))
                .toList();
        return new ValidationReport(
                findings,
                suppressed,
                List.of("Service/plain", "Pod/fine"),
                ValidationReport.Releases.NONE,
                Map.of(),
                "1.36",
                -1);
    }
}
