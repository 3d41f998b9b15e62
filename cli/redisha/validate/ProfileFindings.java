package redisha.validate;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.validate.rule.RuleText;
import redisha.yaml.Tree;

/** The profile redis-ha keeps the defaults of another chart on purpose, so what the rules find in them is one note. */
public final class ProfileFindings {
    private static final Position PROFILE = Position.of("profile redis-ha");

    private ProfileFindings() {}

    /** Makes a note of each finding that the profile also has alone, unless the user has set its key or asks for its rule. */
    static List<Finding> marked(
            List<Finding> findings,
            Validation validation,
            Validation.RenderedValues values,
            Predicate<String> isAskedFor) {
        if (((Tree.Mapping) values.tree())
                .entries().values().stream()
                        .noneMatch(entry -> entry.where().source().equals(PROFILE.source()))) {
            return findings;
        }
        Set<Position> places = new LinkedHashSet<>(values.places());
        if (values.place("haproxy.customConfig").isEmpty()) {
            // The profile has defaults for the proxies too.
            values.place("haproxy.enabled").ifPresent(places::remove);
        }
        Set<String> rules =
                findings.stream().map(Finding::rule).filter(isAskedFor.negate()).collect(Collectors.toSet());
        Set<String> alone = values.without(places).stream()
                .flatMap(objects -> validation.findings(objects, rules::contains).stream())
                .map(ProfileFindings::kind)
                .collect(Collectors.toSet());
        List<String> written =
                Original.in(values.tree()).stream().map(Original::path).toList();
        return findings.stream()
                .map(finding -> {
                    List<String> keys = RuleText.of(finding.rule()).keys();
                    return finding.severity() != Severity.ERROR
                                    && alone.contains(kind(finding))
                                    && Collections.disjoint(keys, written)
                            ? finding.asNote().causedBy(PROFILE, keys.size() == 1 ? keys.get(0) : "")
                            : finding;
                })
                .toList();
    }

    private static String kind(Finding finding) {
        return finding.rule() + " " + finding.severity() + " " + finding.subject();
    }

    /** The same report with one note for those that were marked, in their place or beside them. */
    public static ValidationReport summarised(ValidationReport report, boolean keepsEach) {
        Predicate<Finding> isMarked = finding -> PROFILE.equals(finding.cause());
        Optional<Finding> first = report.findings().stream().filter(isMarked).findFirst();
        if (first.isEmpty()) {
            return report;
        }
        Finding note = new Finding(
                "values/profile",
                Severity.INFO,
                first.get().where(),
                "",
                "the profile redis-ha keeps defaults of DandyDeveloper's chart 4.39.0 that redisha's rules advise against",
                "--verbose lists them, each with the key to set.");
        // Programs take a cause for a file, and the profile is none.
        Stream<Finding> kept = report.findings().stream()
                .filter(finding -> keepsEach || !isMarked.test(finding))
                .map(finding -> isMarked.test(finding) ? finding.causedBy(null, finding.key()) : finding);
        return report.with(Stream.concat(kept, Stream.of(note)).toList());
    }
}
