package redisha.gitops;

import java.util.List;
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
 * @param isGuess the reason rests on a file that Git may not track
 */
record Unseen(Position where, String reason, Reach reach, List<Tree.Mapping> below, boolean isGuess) {

    static final String FILLED = "another tool fills in a value";

    /** Which findings the part could undo. */
    enum Reach {
        /** It is one value, or the tool does not read it either. */
        NOTHING,
        /** Warnings, since they are about a file that Git may not track. All its values were read. */
        PRIVATE,
        /** Those about the rendered objects. */
        OBJECTS,
        /** Those that depend on several values, and those about the values below it. */
        VALUES,
        /** The same, but files of this repository were read in its place. They are the last of the values below it. */
        STAND_IN,
        /** The values that were read may not apply at all. */
        EVERYTHING;

        boolean mayChangeRelease() {
            return this == OBJECTS || this == VALUES || this == EVERYTHING;
        }
    }

    Unseen(Position where, String reason, Reach reach) {
        this(where, reason, reach, List.of());
    }

    Unseen(Position where, String reason, Reach reach, List<Tree.Mapping> below) {
        this(where, reason, reach, below, false);
    }

    Unseen asGuessIf(boolean condition) {
        return new Unseen(where, reason, reach, below, condition);
    }

    boolean mayHaveValues() {
        return reach == Reach.VALUES || reach == Reach.EVERYTHING;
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
