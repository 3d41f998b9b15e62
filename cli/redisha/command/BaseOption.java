package redisha.command;

import static redisha.command.Options.single;

import java.util.List;
import redisha.compare.BaseComparison;
import redisha.compare.Comparer;
import redisha.compare.Comparison;
import redisha.compare.Releases;
import redisha.compare.Revision;
import redisha.finding.Position;
import redisha.repository.Base;
import redisha.repository.BaseCommit;
import redisha.repository.WorkTree;

/** {@code --base}: the commit with which a change is compared. */
final class BaseOption {
    private String revision;

    void addTo(Command owner) {
        owner.add(single(String.class, given -> revision = given, "--base")
                .paramLabel("REVISION")
                .description(
                        "Compare each release with its state in Git, such as origin/main. Fails for a change that a"
                                + " running release does not survive, and if it cannot compare."));
    }

    boolean used() {
        return revision != null;
    }

    String revision() {
        return revision;
    }

    /** @param files of the input; the base is that of the repository which the first is in */
    List<Comparison> compare(Releases releases, List<String> files, Comparer comparer) {
        if (files.isEmpty() || files.contains("-")) {
            Revision input = Revisions.unread(Position.of(files.isEmpty() ? "values" : "standard input"));
            return List.of(comparer.notMade(
                    input, "not all of the input is in files", "Give the earlier state with --from instead."));
        }
        try (Base base = BaseCommit.of(revision, WorkTree.absolute(files.getFirst()))) {
            List<Comparison> results = new BaseComparison(releases, comparer).with(base);
            // Without a base, nothing shows whether a release is gone.
            return results.isEmpty() && base instanceof Base.Missing(String reason, String remedy)
                    ? List.of(comparer.notMade(Revisions.unread(Position.of(files.getFirst())), reason, remedy))
                    : results;
        }
    }
}
