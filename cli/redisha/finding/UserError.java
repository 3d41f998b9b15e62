package redisha.finding;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * The run cannot go on until the user changes something; {@code Main} prints it and answers exit code 2.
 *
 * <p>It carries either one problem with a hint, or all the findings that make the input unusable.
 */
public class UserError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String hint;
    private final transient Finding placed;
    private final transient List<Finding> findings;

    /**
     * @param problem what is wrong and where, a clause without a final full stop
     * @param hint how to fix it, a whole sentence; may be empty
     */
    public UserError(String problem, String hint) {
        super(problem);
        this.hint = hint;
        this.placed = null;
        this.findings = List.of();
    }

    /**
     * One problem at a place in something the user wrote.
     *
     * @param problem what is wrong there, a clause without a final full stop
     * @param hint how to fix it, a whole sentence; may be empty
     */
    public UserError(Position where, String problem, String hint) {
        super(where + ": " + problem);
        this.hint = hint;
        this.placed = Finding.error("", where, "", problem, hint);
        this.findings = List.of();
    }

    /** Several problems at once; the list holds at least one error. */
    public UserError(List<Finding> findings) {
        super(findings.size() + " problems");
        this.hint = "";
        this.placed = null;
        this.findings = List.copyOf(findings);
    }

    /** A file, folder or stream that cannot be read. */
    public static UserError cannotRead(String name, IOException e) {
        String reason = e instanceof NoSuchFileException
                ? "no such file"
                : e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
        return new UserError("cannot read " + name + ": " + reason, "Give the path of a readable file.");
    }

    public String hint() {
        return hint;
    }

    /** {@code redisha: cannot read values.yaml: no such file. Give the path of an existing file.} */
    public String text() {
        return "redisha: " + Finding.sentences(getMessage(), hint);
    }

    /** Empty when this is a single problem with a hint. */
    public List<Finding> findings() {
        return findings == null ? List.of() : findings;
    }

    /** The same as findings of one rule, for a run that goes on; a problem without a place is about the whole source. */
    public List<Finding> asFindings(String rule, String source) {
        List<Finding> all = placed == null ? findings() : List.of(placed);
        return all.isEmpty()
                ? List.of(Finding.error(rule, Position.of(source), "", getMessage(), hint))
                : all.stream()
                        .map(each -> Finding.error(rule, each.where(), each.subject(), each.problem(), each.hint()))
                        .toList();
    }

    /** The same as findings that keep their rules and severities; a problem without a place gets this one. */
    public List<Finding> asFindings(Position place) {
        List<Finding> all = placed == null ? findings() : List.of(placed);
        return (all.isEmpty() ? List.of(Finding.error("", place, "", getMessage(), hint)) : all)
                .stream()
                        .map(each -> each.rule().matches("|yaml/.*")
                                ? Finding.error(
                                        "input/unreadable", each.where(), each.subject(), each.problem(), each.hint())
                                : each)
                        .toList();
    }
}
