package redisha.gitops;

import redisha.finding.Finding;
import redisha.finding.Position;

/** Whether a release was checked. There is no third answer: a release with one unseen layer was not. */
sealed interface Coverage {
    String RULE = "input/release";

    /** All its layers of values were read, and it was rendered or refused with them. */
    record Whole() implements Coverage {}

    /**
     * @param reason a clause
     * @param command checks the release whole
     */
    record NotChecked(Position where, String reason, String command) implements Coverage {
        Finding warning() {
            return Finding.warning(
                    RULE,
                    where,
                    "",
                    "this release is not checked, because " + GoTemplate.shown(reason),
                    "To check it, run '" + command + "'.");
        }
    }
}
