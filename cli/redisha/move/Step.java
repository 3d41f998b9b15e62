package redisha.move;

/** What the user asks of a move. */
public enum Step {
    COPY,
    SWITCH,
    BACK,
    FINISH;

    /** Whether it begins a move where there is none. */
    boolean begins() {
        return this == COPY || this == SWITCH;
    }
}
