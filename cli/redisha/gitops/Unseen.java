package redisha.gitops;

import java.util.List;
import redisha.finding.Position;
import redisha.yaml.Tree;

/**
 * A part of a release that cannot be read.
 *
 * @param reason a clause
 * @param below the values that it may replace
 */
record Unseen(Position where, String reason, Reach reach, List<Tree.Mapping> below) {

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
}
