package redisha.validate;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Suppressed;

/**
 * The result of a validation.
 *
 * @param findings sorted
 * @param suppressed findings that the user ignores, sorted
 * @param objects the ids of the objects that were checked, in the order of the input
 * @param releases how many releases were found in the input
 * @param unknownKinds how many objects of each kind had no schema
 * @param kubeVersion such as {@code 1.37}
 * @param millis how long the run took, or {@link #NOT_MEASURED}
 */
public record ValidationReport(
        List<Finding> findings,
        List<Suppressed> suppressed,
        List<String> objects,
        Releases releases,
        Map<String, Integer> unknownKinds,
        String kubeVersion,
        long millis) {

    public static final long NOT_MEASURED = -1;

    /** The id of the note that suggests leaving out a folder. */
    public static final String ONE_FOLDER = "input/one-folder";

    /** The id of the warning that a release is not checked. */
    public static final String RELEASE = "input/release";

    /** The id of the note that a release was compared, and survives the change. */
    public static final String SAFE = "update/safe";

    /** The id of the error that a comparison was not made. */
    public static final String NOT_COMPARED = "update/not-compared";

    /** The summary is one line, so it names no more kinds than these. */
    private static final int MOST_KINDS = 8;

    /** @param checked those that were checked with all their values */
    public record Releases(int checked, int notChecked) {
        public static final Releases NONE = new Releases(0, 0);

        public int all() {
            return checked + notChecked;
        }
    }

    /** One report for several releases of one cluster, at least one, in their order. */
    public static ValidationReport joined(List<ValidationReport> reports) {
        List<Finding> findings = new ArrayList<>();
        List<Suppressed> suppressed = new ArrayList<>();
        List<String> objects = new ArrayList<>();
        Map<String, Integer> unknownKinds = new TreeMap<>();
        for (ValidationReport report : reports) {
            findings.addAll(report.findings);
            suppressed.addAll(report.suppressed);
            objects.addAll(report.objects);
            report.unknownKinds.forEach((kind, count) -> unknownKinds.merge(kind, count, Integer::sum));
        }
        return new ValidationReport(
                findings, suppressed, objects, Releases.NONE, unknownKinds, reports.get(0).kubeVersion, NOT_MEASURED);
    }

    public long count(Severity severity) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .count();
    }

    /** The same report with some of the findings. */
    public ValidationReport only(Predicate<Finding> wanted) {
        return with(findings.stream().filter(wanted).toList());
    }

    /** The same report with other findings, sorted. */
    public ValidationReport with(List<Finding> others) {
        return new ValidationReport(others, suppressed, objects, releases, unknownKinds, kubeVersion, millis);
    }

    /** The same report, in which more findings are suppressed. */
    public ValidationReport suppressing(Function<Finding, Optional<Suppressed>> suppression) {
        List<Finding> left = new ArrayList<>();
        List<Suppressed> all = new ArrayList<>(suppressed);
        findings.forEach(finding -> suppression.apply(finding).ifPresentOrElse(all::add, () -> left.add(finding)));
        return new ValidationReport(left, all, objects, releases, unknownKinds, kubeVersion, millis);
    }

    public ValidationReport errors() {
        return only(finding -> finding.severity() == Severity.ERROR);
    }

    /** The same report with the number of its releases, and what their values ignore. */
    public ValidationReport withReleases(Releases count, List<Suppressed> ignored) {
        List<Suppressed> all =
                Stream.concat(suppressed.stream(), ignored.stream()).toList();
        return new ValidationReport(findings, all, objects, count, unknownKinds, kubeVersion, millis);
    }

    /** The same report with a change to each finding that is suppressed. */
    public ValidationReport withSuppressed(UnaryOperator<Finding> change) {
        List<Suppressed> all = suppressed.stream()
                .map(each -> new Suppressed(change.apply(each.finding()), each.by(), each.inSource(), each.reason()))
                .toList();
        return new ValidationReport(findings, all, objects, releases, unknownKinds, kubeVersion, millis);
    }

    /** The same report about other objects. */
    public ValidationReport withObjects(List<String> ids) {
        return new ValidationReport(findings, suppressed, ids, releases, unknownKinds, kubeVersion, millis);
    }

    /** The same report with the time that the run took. */
    public ValidationReport took(long duration) {
        return new ValidationReport(findings, suppressed, objects, releases, unknownKinds, kubeVersion, duration);
    }

    /** {@code 18 objects, 2 errors, 1 warning (Kubernetes 1.32, 41 ms)}. */
    public String summary() {
        List<String> parts = new ArrayList<>(List.of(
                amount(count(Severity.ERROR), "error"),
                amount(count(Severity.WARNING), "warning"),
                amount(count(Severity.INFO), "note")));
        parts.removeIf(part -> part.startsWith("0 "));
        if (releases.notChecked() > 0) {
            parts.add(0, releases.notChecked() + " not checked");
        }
        if (releases.all() > 0) {
            parts.add(0, amount(releases.checked(), "release") + " checked");
        }
        parts.add(0, amount(objects.size(), "object"));
        if (findings.isEmpty()) {
            parts.add("no findings");
        }
        if (!suppressed.isEmpty()) {
            parts.add(suppressed.size() + " ignored");
        }
        if (!unknownKinds.isEmpty()) {
            parts.add("without a schema: " + withoutSchema());
        }
        return String.join(", ", parts) + " (Kubernetes " + kubeVersion
                + (millis < 0 ? "" : String.format(Locale.ROOT, ", %,d ms", millis)) + ")";
    }

    private String withoutSchema() {
        if (unknownKinds.size() > MOST_KINDS) {
            return unknownKinds.values().stream().mapToInt(count -> count).sum() + " of " + unknownKinds.size()
                    + " kinds";
        }
        return unknownKinds.entrySet().stream()
                .map(kind -> kind.getValue() + " " + kind.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String amount(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
