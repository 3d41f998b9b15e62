package redisha.move;

/** How a move talks to the user. */
public interface Dialog {
    /** A line of the result. */
    void say(String line);

    void warn(String line);

    /** Replaced by whatever comes next. */
    void progress(String line);

    /** Whether the user wants an optional step now; false when nobody can be asked. */
    boolean agrees(String question);

    /** @throws redisha.finding.UserError unless the user agrees */
    void confirm(String question);

    /** The command line of this move, without values and step. */
    String command();
}
