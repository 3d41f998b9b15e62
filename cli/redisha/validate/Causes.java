package redisha.validate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.manifest.Manifest;
import redisha.validate.rule.RuleText;

/**
 * Finds the value behind each finding: the key that the text of the rule names, if the user set it; otherwise the value
 * without which the finding disappears. The values that look like the faulty field are tried first. Then the objects are
 * rendered without half of the values, without a quarter, and so on down to one value.
 */
final class Causes {
    private static final Pattern WRITTEN_WHOLE =
            Pattern.compile(".*(customConfig|extraConfig|extra\\w*Containers|extraObjects).*");

    private final Validation validation;
    private final Validation.RenderedValues values;
    private final Map<String, Position> causes = new LinkedHashMap<>();

    /** Values without which the whole object disappears; they count only when there is no other cause. */
    private final Map<String, Position> causesOfObjects = new LinkedHashMap<>();

    private final Map<Position, List<Finding>> goneWithoutOriginal = new HashMap<>();

    Causes(Validation validation, Validation.RenderedValues values) {
        this.validation = validation;
        this.values = values;
    }

    List<Finding> added(List<Finding> findings) {
        List<Finding> open = new ArrayList<>();
        for (Finding finding :
                findings.stream().filter(each -> each.cause() == null).toList()) {
            Optional<Position> place = values.place(RuleText.of(finding.rule()).values());
            place.ifPresent(cause -> causes.put(key(finding), cause));
            if (place.isEmpty() && !finding.object().isEmpty()) {
                open.add(finding);
            }
        }
        List<Original> parts = open.isEmpty() && causes.isEmpty() ? List.of() : Original.in(values.tree());
        Map<String, Position> likely = new HashMap<>();
        for (Finding finding : open) {
            List<Original> originals = values.manifests().stream()
                    .filter(object -> object.id().equals(finding.object()))
                    .flatMap(object -> Original.of(finding, object, parts).stream())
                    .toList();
            originals.stream()
                    .filter(original -> isCause(original, finding, open))
                    .findFirst()
                    .ifPresent(original -> causes.put(key(finding), original.placeOf(finding)));
            if (!originals.isEmpty() && finding.severity() == Severity.ERROR) {
                likely.put(key(finding), originals.get(0).placeOf(finding));
            }
        }
        open.removeIf(finding -> causes.containsKey(key(finding)));
        search(List.copyOf(values.places()), open);
        likely.forEach(causes::putIfAbsent);
        causesOfObjects.forEach(causes::putIfAbsent);
        return findings.stream()
                .map(finding ->
                        causes.containsKey(key(finding)) ? causedBy(causes.get(key(finding)), finding, parts) : finding)
                .map(Causes::withAdviceForValues)
                .toList();
    }

    /** A map has the place of its first key, so the innermost part counts. */
    private static Finding causedBy(Position place, Finding finding, List<Original> parts) {
        List<String> paths = parts.stream()
                .filter(part ->
                        part.start().equals(place) || part.value().where().equals(place))
                .map(Original::path)
                .toList();
        String ofRule = RuleText.of(finding.rule()).values();
        return finding.causedBy(
                place, paths.contains(ofRule) ? ofRule : paths.stream().reduce("", (outer, inner) -> inner));
    }

    /** Users cannot edit what is rendered, unless they wrote that configuration or object into their values. */
    private static Finding withAdviceForValues(Finding finding) {
        RuleText rule = RuleText.of(finding.rule());
        if (finding.object().isEmpty() || WRITTEN_WHOLE.matcher(finding.key()).matches()) {
            return finding;
        }
        String hint = finding.hint().equals(rule.remedy()) ? rule.remedyInValues() : finding.hint();
        boolean isClear = rule.keys().stream()
                .anyMatch(key -> hint.contains(key)
                        || finding.key().startsWith(key)
                        || WRITTEN_WHOLE.matcher(key).matches());
        return finding.withHint(
                isClear || rule.keys().isEmpty()
                        ? hint
                        : hint + " The key for that is " + String.join(" or ", rule.keys()) + ".");
    }

    /** Only the schema refuses a section as a whole; for a rule, the search finds the value in it. */
    private boolean isCause(Original original, Finding finding, List<Finding> open) {
        return (!original.isSection() || finding.rule().startsWith("schema/"))
                && goneWithoutOriginal
                        .computeIfAbsent(original.removal(), place -> values.without(Set.of(place))
                                .map(rest -> goneIn(rest, open))
                                .orElse(List.of()))
                        .contains(finding);
    }

    private List<Finding> goneIn(List<Manifest> rest, List<Finding> open) {
        Set<String> rules = open.stream().map(Finding::rule).collect(Collectors.toSet());
        Set<String> left = validation.findings(rest, rules::contains).stream()
                .map(Causes::key)
                .collect(Collectors.toSet());
        return open.stream().filter(finding -> !left.contains(key(finding))).toList();
    }

    private void search(List<Position> places, List<Finding> open) {
        if (places.isEmpty() || open.isEmpty()) {
            return;
        }
        List<Finding> gone = goneWithout(places, open);
        if (places.size() > 1) {
            int half = places.size() / 2;
            search(places.subList(0, half), gone);
            search(places.subList(half, places.size()), gone);
        }
    }

    /** The findings that disappear without these values; all of them when the rest cannot be rendered. */
    private List<Finding> goneWithout(List<Position> places, List<Finding> open) {
        Optional<List<Manifest>> rest = values.without(new LinkedHashSet<>(places));
        if (rest.isEmpty()) {
            return places.size() == 1 ? List.of() : open;
        }
        List<Finding> gone = goneIn(rest.get(), open);
        if (places.size() == 1) {
            Set<String> objects = rest.get().stream().map(Manifest::id).collect(Collectors.toSet());
            gone.forEach(finding -> (objects.contains(finding.object()) ? causes : causesOfObjects)
                    .putIfAbsent(key(finding), places.get(0)));
        }
        return gone;
    }

    private static String key(Finding finding) {
        return finding.rule() + " " + finding.object() + " " + finding.subject();
    }
}
