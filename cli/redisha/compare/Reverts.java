package redisha.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Severity;
import redisha.model.Target;
import redisha.repository.Base;
import redisha.repository.BaseCommit;

/** Recognises the revert of a change that has stalled. The members never took that change, so the history tells what they run. */
record Reverts(Releases releases, Comparer comparer, BaseCommit base) {
    /** Each takes a checkout of the whole repository. */
    private static final int MOST_COMMITS = 10;

    /**
     * Empty unless the members still run an earlier revision than that of the base, and can take today's.
     *
     * @param old the revision of the base
     */
    Optional<Comparison> judge(Revision old, Revision now) {
        Optional<Target> target = now.rendering() instanceof Rendering.OfValues values
                ? Optional.of(values.wanted().target())
                : Optional.empty();
        List<Revision> history = new ArrayList<>(List.of(old));
        boolean isComplete = false;
        List<Path> files =
                Stream.concat(old.files().stream(), old.place().stream()).toList();
        for (String commit : base.beforeChangesOf(files, MOST_COMMITS)) {
            Optional<Revision> earlier = commit.isEmpty() ? Optional.empty() : revisionIn(commit, now, target);
            if (earlier.isEmpty()) {
                isComplete = true;
                break;
            } else if (!earlier.get().content().equals(history.getFirst().content())) {
                history.addFirst(earlier.get());
                if (history.size() == 2 && !mayRevertTo(earlier.get(), old, now)) {
                    return Optional.empty();
                }
            }
        }
        return running(history, isComplete)
                .filter(running -> running != old)
                .map(running -> comparer.compare(running, now))
                .flatMap(result ->
                        result instanceof Comparison.Safe safe ? Optional.of(asRevert(safe)) : Optional.empty());
    }

    private boolean mayRevertTo(Revision earlier, Revision old, Revision now) {
        return stalls(earlier, old) && comparer.compare(earlier, now) instanceof Comparison.Safe;
    }

    /** Plays the history from its oldest revision. That may have stalled itself, unless the release began with it. */
    private Optional<Revision> running(List<Revision> history, boolean isComplete) {
        Revision running = history.getFirst();
        boolean isKnown = isComplete;
        for (Revision next : history.subList(1, history.size())) {
            if (!stalls(running, next)) {
                running = next;
                isKnown = true;
            }
        }
        return isKnown ? Optional.of(running) : Optional.empty();
    }

    /** A change that its values accept has been finished by hand. */
    private boolean stalls(Revision from, Revision to) {
        return comparer.compare(from, to) instanceof Comparison.Unsafe(var _, var found, var _)
                && found.stream()
                        .anyMatch(finding ->
                                finding.severity() == Severity.ERROR && Acceptance.STALLING.contains(finding.rule()));
    }

    /** It is rendered at once, since its files do not last. A commit that cannot be read has a revision that compares with none. */
    private Optional<Revision> revisionIn(String commit, Revision now, Optional<Target> target) {
        try (Base earlier = base.at(commit)) {
            return switch (earlier) {
                case BaseCommit files ->
                    new Pairing(releases.now(), releases.in(files), files::present)
                            .earlier(now)
                            .map(found -> rendered(
                                    found, found.content(), found.renderer().apply(target)));
                case Base.Missing(String reason, var _) ->
                    Optional.of(rendered(now, commit, new Rendering.Unknown(reason)));
            };
        }
    }

    private static Revision rendered(Revision of, Object content, Rendering rendering) {
        return new Revision(
                of.name(), of.destination(), of.where(), of.place(), of.files(), of.kind(), content, _ -> rendering);
    }

    private Comparison asRevert(Comparison.Safe safe) {
        return new Comparison.Safe(
                safe.release(),
                "returns to its state before the last change in " + base.revision()
                        + ", which must have stalled. If that change was"
                        + " finished with a downtime, this one needs a downtime too",
                safe.warnings(),
                safe.accepted());
    }
}
