package redisha.gitops;

import java.util.List;
import redisha.check.Basis;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.repository.GoTemplate;
import redisha.validate.ValidationReport;
import redisha.yaml.Tree;

/**
 * A part of a release that cannot be read.
 *
 * @param reason a clause
 * @param below the values that it may replace
 */
record Unseen(Position where, String reason, Reach reach, List<Tree.Mapping> below) {

    static final String FILLED = "another tool fills in a value";

    /** Which findings the part could undo. */
    enum Reach {
        /** It is one value, or the tool does not read it either. */
        NOTHING,
        /** Those about the rendered objects. */
        OBJECTS,
        /** Those that depend on several values, and those about the values below it. */
        VALUES,
        /** The values that were read may not apply at all. */
        EVERYTHING
    }

    Unseen(Position where, String reason, Reach reach) {
        this(where, reason, reach, List.of());
    }

    boolean mayHaveValues() {
        return reach == Reach.VALUES || reach == Reach.EVERYTHING;
    }

    boolean mayUndo(Finding finding) {
        Basis basis = Basis.of(finding);
        return switch (reach) {
            case NOTHING -> false;
            case OBJECTS -> !finding.object().isEmpty();
            case VALUES ->
                basis == Basis.VALUE
                        ? below.stream().flatMap(Trees::places).anyMatch(finding.where()::equals)
                        : basis != Basis.KEY;
            case EVERYTHING -> true;
        };
    }

    /** @param command checks the release whole */
    Finding warning(String command) {
        String problem = "this release is not checked, because " + GoTemplate.shown(reason);
        return Finding.warning(ValidationReport.RELEASE, where, "", problem, "To check it, run '" + command + "'.");
    }

    static Finding note(Position where, String problem, String hint) {
        return new Finding(ValidationReport.RELEASE, Severity.INFO, where, "", problem, hint);
    }
}
