package redisha.compare;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.compare.Revision.Kind;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.repository.Base;
import redisha.repository.BaseCommit;
import redisha.repository.WorkTree;

/** Compares the releases of an input with those of a commit. */
public record BaseComparison(Releases releases, Comparer comparer) {
    private static final String WITH_FROM =
            "Give its earlier values with --from, or move and change it in separate merges.";

    /** One result for each release that the input has or had. */
    public List<Comparison> with(Base base) {
        List<Revision> now = releases.now();
        List<Revision> asked = now.stream()
                .filter(each -> each.files().stream().anyMatch(releases::isInput))
                .toList();
        return switch (base) {
            case Base.Missing(String reason, String remedy) ->
                asked.stream()
                        .filter(each -> each.kind() != Kind.OTHER_CHART)
                        .map(each -> comparer.withoutBase(each, reason, remedy))
                        .toList();
            case BaseCommit commit -> with(commit, asked, new Pairing(now, releases.in(commit), commit::present));
        };
    }

    private List<Comparison> with(BaseCommit commit, List<Revision> asked, Pairing pairing) {
        // A new release may be one that is gone elsewhere, under another name.
        boolean hasNewOne = asked.stream().anyMatch(pairing::isAdded);
        Stream<Comparison> gone = pairing.gone().stream()
                .filter(old -> old.kind() != Kind.OTHER_CHART)
                .filter(old -> hasNewOne
                        || old.files().stream()
                                .flatMap(file -> Stream.of(commit.former(file), commit.present(file)))
                                .anyMatch(releases::isInput))
                .map(old -> comparer.gone(old.at(formerPlace(old.where(), commit))));
        List<Comparison> present = asked.parallelStream()
                .filter(each -> each.kind() != Kind.OTHER_CHART
                        || pairing.earlier(each)
                                .filter(old -> old.kind() != Kind.OTHER_CHART)
                                .isPresent())
                .map(each -> pairing.earlier(each)
                        .map(old -> changed(old, each, commit))
                        .orElseGet(() -> withoutPartner(each, pairing.isAdded(each), commit)))
                .toList();
        return Stream.concat(present.stream(), gone)
                .map(result -> ofTip(result, commit))
                .toList();
    }

    private Comparison changed(Revision old, Revision now, BaseCommit commit) {
        List<Path> earlier = old.overlay().stream().map(commit::present).toList();
        int kept = now.overlay().size();
        if (kept < earlier.size() && earlier.subList(0, kept).equals(now.overlay())) {
            return comparer.notMade(
                    now,
                    shown(earlier.getLast()) + " no longer applies it, so a tool that prunes may delete it",
                    "List it in the resources again.");
        }
        Comparison result = comparer.compare(old, now, commit::shown);
        return result instanceof Comparison.Unsafe
                ? new Reverts(releases, comparer, commit).judge(old, now).orElse(result)
                : result;
    }

    private Comparison withoutPartner(Revision now, boolean isAdded, BaseCommit commit) {
        if (!isAdded) {
            return comparer.notMade(
                    now, "several releases of that name have moved, and Git does not tell which was which", WITH_FROM);
        }
        return switch (commit.tracking(now.place().getFirst())) {
            case TRACKED ->
                releases.whyNotNew(now, commit)
                        .map(reason -> comparer.notMade(now, reason, WITH_FROM))
                        .orElseGet(() -> added(now, commit));
            case IN_SAME_SUBMODULE -> new Comparison.Safe(now, "is in a submodule that is as in " + commit.revision());
            case IN_CHANGED_SUBMODULE ->
                comparer.notMade(now, "it is in a submodule that has changed", "Run the step in that repository.");
            case UNTRACKED ->
                comparer.notMade(
                        now,
                        "Git does not track its file, so nothing shows what it was",
                        "If the release is new, add the file to Git. If the file is generated, give the earlier one with --from.");
        };
    }

    private static Comparison added(Revision now, BaseCommit commit) {
        boolean mayBeLayer = now.name().chart().isEmpty() && now.files().size() > 1;
        return new Comparison.Safe(
                now,
                "is new, since " + commit.revision() + " has no such release in "
                        + shown(now.place().getLast())
                        + (mayBeLayer
                                ? ". If that file is a new layer of an existing release, compare with --from"
                                : ""));
    }

    /** The tip may have changes that the branch has not made, and the advice for those would do harm. */
    private Comparison ofTip(Comparison result, BaseCommit commit) {
        if (commit.isWhereItBegan() || !(result instanceof Comparison.Unsafe)) {
            return result;
        }
        String problems = result.findings().stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .map(Finding::problem)
                .collect(Collectors.joining("; "));
        return comparer.withoutBase(
                result.release(),
                "this shallow clone lacks the commit at which the branch began. Either side may have made this difference: "
                        + problems,
                BaseCommit.DEEPEN);
    }

    private static Position formerPlace(Position where, BaseCommit commit) {
        return new Position(shown(commit.former(WorkTree.absolute(where.source()))), where.line(), where.column());
    }

    private static String shown(Path file) {
        Path current = WorkTree.absolute("");
        return (file.startsWith(current) ? current.relativize(file) : file).toString();
    }
}
