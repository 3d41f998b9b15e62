package redisha.report;

import static redisha.report.Json.object;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.validate.ValidationReport;
import redisha.validate.ValidationReport.Releases;
import redisha.validate.rule.RuleText;

/** Findings as JSON, in a form of our own and as SARIF. */
final class FindingsJson {

    private static final String SARIF_SCHEMA = "https://json.schemastore.org/sarif-2.1.0.json";

    /** A summary, the findings and what was suppressed, each with all its places. */
    static Map<String, Object> of(ValidationReport report) {
        Optional<Releases> releases = Optional.of(report.releases()).filter(found -> found.all() > 0);
        return object(
                "summary",
                object(
                        "objects",
                        report.objects().size(),
                        "releases",
                        releases.map(Releases::all),
                        "releasesChecked",
                        releases.map(Releases::checked),
                        "releasesNotChecked",
                        releases.map(Releases::notChecked),
                        "errors",
                        report.count(Severity.ERROR),
                        "warnings",
                        report.count(Severity.WARNING),
                        "notes",
                        report.count(Severity.INFO),
                        "suppressed",
                        report.suppressed().size(),
                        "kubernetes",
                        report.kubeVersion(),
                        "withoutSchema",
                        report.unknownKinds()),
                "findings",
                report.findings().stream().map(FindingsJson::finding).toList(),
                "suppressed",
                report.suppressed().stream().map(FindingsJson::suppressed).toList());
    }

    private static Map<String, Object> suppressed(Suppressed suppressed) {
        Map<String, Object> json = finding(suppressed.finding());
        json.putAll(object("reason", suppressed.reason(), "suppressedAt", place(suppressed.by())));
        return json;
    }

    private static Map<String, Object> finding(Finding finding) {
        return object(
                "rule",
                finding.rule(),
                "severity",
                finding.severity(),
                "object",
                finding.shownObject(),
                "path",
                finding.shownSubject(),
                "key",
                Optional.of(finding.shownKey()).filter(key -> !key.isEmpty()),
                "message",
                finding.problem(),
                "remedy",
                finding.hint(),
                "at",
                place(finding.where()),
                "cause",
                Optional.ofNullable(finding.cause()).map(FindingsJson::place));
    }

    private static Map<String, Object> place(Position where) {
        return where.line() == 0
                ? object("file", where.source())
                : object("file", where.source(), "line", where.line(), "column", where.column());
    }

    /** SARIF 2.1.0 as GitHub's code scanning takes it: every result has a place with a line. */
    static Map<String, Object> sarif(ValidationReport report) {
        List<String> rules = Stream.concat(
                        report.findings().stream(), report.suppressed().stream().map(Suppressed::finding))
                .map(Finding::rule)
                .distinct()
                .sorted()
                .toList();
        List<Map<String, Object>> results = new ArrayList<>();
        for (Finding finding : report.findings()) {
            Map<String, Object> result = result(finding, rules);
            if (!report.suppressed().isEmpty()) {
                // Section 3.27.23: either every result of a run says whether it is suppressed, or none does.
                result.put("suppressions", List.of());
            }
            results.add(result);
        }
        for (Suppressed suppressed : report.suppressed()) {
            Map<String, Object> result = result(suppressed.finding(), rules);
            result.put(
                    "suppressions",
                    List.of(object(
                            "kind",
                            suppressed.inSource() ? "inSource" : "external",
                            "justification",
                            suppressed.reason())));
            results.add(result);
        }
        Map<String, Object> driver = object(
                "name",
                "redisha",
                "rules",
                rules.stream().map(FindingsJson::rule).toList());
        Map<String, Object> run =
                object("tool", object("driver", driver), "results", results, "columnKind", "utf16CodeUnits");
        return object("$schema", SARIF_SCHEMA, "version", "2.1.0", "runs", List.of(run));
    }

    private static Map<String, Object> rule(String id) {
        RuleText about = CapacityFindings.text(id).orElseGet(() -> RuleText.of(id));
        return object(
                "id", id,
                "shortDescription", object("text", about.promise()),
                "fullDescription", object("text", about.why()),
                "help", object("text", about.remedy()));
    }

    private static Map<String, Object> result(Finding finding, List<String> rules) {
        Position where = finding.cause() == null ? finding.where() : finding.cause();
        Map<String, Object> region =
                object("startLine", Math.max(1, where.line()), "startColumn", Math.max(1, where.column()));
        Map<String, Object> place = object("artifactLocation", object("uri", uri(where.source())), "region", region);
        return object(
                "ruleId", finding.rule(),
                "ruleIndex", rules.indexOf(finding.rule()),
                "level", level(finding),
                "message", object("text", finding.textWithoutPlace()),
                "locations", List.of(object("physicalLocation", place)),
                "partialFingerprints",
                        object(
                                "redisha/v1",
                                finding.rule() + "|" + finding.shownObject() + "|" + finding.shownSubject()));
    }

    static String level(Finding finding) {
        return switch (finding.severity()) {
            case ERROR -> "error";
            case WARNING -> "warning";
            case INFO -> "note";
        };
    }

    /** A relative reference with forward slashes; what may not stand in one is escaped, so that no colon makes a scheme. */
    private static String uri(String source) {
        String path = source.replace('\\', '/').replaceFirst("^(\\./)+", "");
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }
}
