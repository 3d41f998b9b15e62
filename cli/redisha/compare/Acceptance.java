package redisha.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Suppressed;
import redisha.update.Update;
import redisha.values.MergedValues;

/** Sorts out the findings about one release that its values accept, and gives the others the line that would accept them. */
final class Acceptance {
    /** After such a change the old members go on serving, since no new one becomes ready or Kubernetes refuses the StatefulSet. */
    static final Set<String> STALLING =
            Set.of("ha/change-splits-members", "api/stateful-set-field-changed", Update.LOGIN_LOST);

    private static final String KEY = "ignoreChecks";

    private final Revision release;
    private final Optional<MergedValues> values;
    private final Optional<MergedValues> earlier;
    private final List<Suppressed> accepted = new ArrayList<>();

    Acceptance(Revision release, Rendering now, Rendering before) {
        this.release = release;
        this.values = valuesOf(now);
        this.earlier = valuesOf(before);
    }

    private static Optional<MergedValues> valuesOf(Rendering rendering) {
        return switch (rendering) {
            case Rendering.OfValues(var wanted, var _, var _, var _) ->
                Optional.of(wanted.values().merged());
            case Rendering.Written _, Rendering.Unknown _ -> Optional.empty();
        };
    }

    List<Suppressed> accepted() {
        return List.copyOf(accepted);
    }

    List<Finding> open(List<Finding> findings) {
        List<Finding> open = new ArrayList<>();
        for (Finding found : findings) {
            Finding finding =
                    found.object().isEmpty() ? found.about(release.name().id()) : found;
            String reason = reasonIn(values, finding);
            if (!reason.isEmpty() && !isSpent(finding)) {
                accepted.add(new Suppressed(finding, values.orElseThrow().where(KEY), false, reason));
            } else {
                open.add(finding);
            }
        }
        String entries = open.stream()
                .filter(finding -> finding.severity() != Severity.INFO && !isSpent(finding))
                .map(finding -> finding.rule() + ": REASON")
                .distinct()
                .collect(Collectors.joining(", ", "{", "}"));
        return open.stream()
                .map(finding -> finding.severity() == Severity.INFO
                        ? finding
                        : finding.withHint((finding.hint() + " " + line(finding, entries)).strip()))
                .toList();
    }

    /** A line that was left in the values must not accept the next change of its kind. */
    private boolean isSpent(Finding finding) {
        return !reasonIn(earlier, finding).isEmpty()
                && reasonIn(earlier, finding).equals(reasonIn(values, finding));
    }

    private static String reasonIn(Optional<MergedValues> values, Finding finding) {
        return values.map(each -> each.reasonToIgnore(finding.rule())).orElse("");
    }

    /** @param entries those for all findings of the release, since a map can have the key only once */
    private String line(Finding finding, String entries) {
        String start = STALLING.contains(finding.rule())
                ? "To accept it, as for the revert of a change that has stalled, "
                : "To accept it, ";
        if (values.isEmpty()) {
            return start + "add this line below 'ignore:' in .redisha.yaml: - {rule: " + finding.rule() + ", objects: ["
                    + finding.object() + "], reason: REASON}";
        }
        if (isSpent(finding)) {
            return start + "give " + finding.rule() + " in " + KEY
                    + " a new reason, since the old one was for an earlier change.";
        }
        return values.get().where(KEY).isBuiltIn()
                ? start + "add this line to the values: " + KEY + ": " + entries
                : start + "add this to " + KEY + " in the values: " + entries;
    }
}
