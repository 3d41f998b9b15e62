package redisha.gitops;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.gitops.ChartReference.Maker;
import redisha.validate.NeededSecrets;
import redisha.validate.ReleaseReferences;
import redisha.validate.ValidationReport;
import redisha.validate.ValidationReport.Releases;

/**
 * What the checks of some releases have found. A release is checked with all its values, or has a warning of its own.
 *
 * @param objects the ids of the rendered objects
 */
public record CheckedReleases(
        Releases releases,
        List<Finding> findings,
        List<Suppressed> suppressed,
        List<String> objects,
        List<ReleaseReferences> references,
        List<NeededSecrets.Need> secrets) {

    /**
     * A finding in a layer that several releases share is reported once.
     *
     * @param unknown a warning for each release of which nothing can be read, and notes
     */
    static CheckedReleases of(List<DeclaredRelease> releases, List<Finding> unknown, Judge judge) {
        List<ReleaseCheck> checks = releases.parallelStream()
                .filter(release -> release.maker() != Maker.OTHER)
                .map(release -> new ReleaseCheck(release, judge))
                .toList();
        Map<List<Object>, Finding> shared = new LinkedHashMap<>();
        Stream.concat(
                        checks.stream().flatMap(check -> check.findings().stream()),
                        releases.stream()
                                .filter(release -> release.maker() == Maker.OTHER)
                                .map(ReleaseCheck::otherChart))
                .sorted()
                .forEach(finding ->
                        shared.putIfAbsent(List.of(finding.where(), finding.rule(), finding.subject()), finding));
        List<Finding> warnings = warnings(checks);
        long unread = unknown.stream()
                .filter(finding -> finding.severity() == Severity.WARNING)
                .count();
        List<ValidationReport> reports =
                checks.stream().flatMap(check -> check.report().stream()).toList();
        return new CheckedReleases(
                new Releases(checks.size() - warnings.size(), warnings.size() + (int) unread),
                Stream.of(warnings, unknown, shared.values())
                        .flatMap(Collection::stream)
                        .sorted()
                        .toList(),
                reports.stream()
                        .flatMap(report -> report.suppressed().stream())
                        .distinct()
                        .toList(),
                reports.stream().flatMap(report -> report.objects().stream()).toList(),
                checks.stream().flatMap(check -> check.references().stream()).toList(),
                checks.stream().flatMap(ReleaseCheck::secrets).toList());
    }

    /** Warnings that would be equal begin with a section or a file that only their release has. */
    private static List<Finding> warnings(List<ReleaseCheck> checks) {
        Map<Finding, List<List<String>>> equal = new LinkedHashMap<>();
        checks.forEach(
                check -> check.warning().ifPresent(warning -> equal.computeIfAbsent(warning, key -> new ArrayList<>())
                        .add(check.parts())));
        List<Finding> warnings = new ArrayList<>();
        equal.forEach((warning, all) -> all.forEach(parts -> {
            String own = parts.stream()
                    .filter(part -> !all.stream().allMatch(other -> other.contains(part)))
                    .reduce("", (earlier, later) -> later);
            warnings.add(new Finding(
                    warning.rule(), warning.severity(), warning.where(), own, warning.problem(), warning.hint()));
        }));
        return warnings;
    }
}
