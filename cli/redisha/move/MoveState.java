package redisha.move;

import java.util.List;
import redisha.finding.UserError;

/** How far a move has come, and which steps are allowed then. The names are stored in the cluster. */
enum MoveState {
    NEW(
            "has not begun",
            "Check the names, or run the command without --back and --finish to begin.",
            Step.COPY,
            Step.SWITCH),
    INSTALLING("has not installed all of the release", "Repeat the first command.", Step.COPY, Step.SWITCH, Step.BACK),
    COPYING("has not switched yet", "Run the command with --switch first.", Step.COPY, Step.SWITCH, Step.BACK),
    /** The guard may have been asked to take over. Only the servers know whether it did. */
    SWITCHING(
            "is in the middle of the switch",
            "Run the command with --switch first.",
            Step.COPY,
            Step.SWITCH,
            Step.BACK),
    SWITCHED("has switched", "", Step.COPY, Step.SWITCH, Step.BACK, Step.FINISH),
    /** The release still has the newest data. */
    COPYING_BACK(
            "is copying the data back",
            "Give --back to go on, or --switch to stay with the release.",
            Step.SWITCH,
            Step.BACK,
            Step.FINISH),
    /** The old server may have taken writes again, so it must not copy the release any more. */
    SWITCHING_BACK(
            "is routing clients back to the old server", "Run the command with --back to complete that.", Step.BACK),
    BACK(
            "was taken back",
            "The release lacks what was written since. To move again, name a new release with --to.",
            Step.BACK),
    FINISHING(
            "is stopping the old server",
            "Run the command with --finish to complete that.",
            Step.COPY,
            Step.SWITCH,
            Step.FINISH),
    FINISHED(
            "is finished",
            "The old server lacks what was written since the switch, and redisha cannot go back to it.",
            Step.COPY,
            Step.SWITCH,
            Step.FINISH);

    private final String description;
    private final String hint;
    private final List<Step> allowed;

    MoveState(String description, String hint, Step... allowed) {
        this.description = description;
        this.hint = hint;
        this.allowed = List.of(allowed);
    }

    /** @throws UserError unless the step is allowed */
    void check(Step step, Source source, String to) {
        if (!allowed.contains(step)) {
            throw new UserError("the move of " + source + " to " + to + " " + description, hint);
        }
    }

    boolean isBefore(MoveState other) {
        return compareTo(other) < 0;
    }

    boolean hasEnded() {
        return this == BACK || this == FINISHED;
    }
}
