package redisha.values.expression;

import java.util.ArrayList;
import java.util.List;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Shown;
import redisha.finding.UserError;

/** The errors of one text with their positions. */
final class ExpressionErrors {
    private static final int MAX_FINDINGS = 20;
    private static final int LONGEST_QUOTE = 80;
    private static final int LONGEST_PROBLEM = 160;

    private final String text;
    private final Position start;
    private final List<Finding> findings = new ArrayList<>();

    ExpressionErrors(String text, Position start) {
        this.text = text;
        this.start = start;
    }

    boolean isEmpty() {
        return findings.isEmpty();
    }

    /** Adds an error inside the action that stands from {@code actionStart} to {@code actionEnd} in the text. */
    void add(int actionStart, int actionEnd, ExpressionError error) {
        String action = text.substring(actionStart, Math.min(actionEnd, actionStart + LONGEST_QUOTE + 1));
        String quote = shortened(Shown.expression(action), LONGEST_QUOTE)
                .replaceAll("\\s+", " ")
                .strip();
        findings.add(Finding.error(
                "values/expression",
                position(error.at(actionStart).offset()),
                "",
                shortened(error.getMessage(), LONGEST_PROBLEM) + " in " + quote,
                error.hint()));
        if (findings.size() == MAX_FINDINGS) {
            throwIfAny();
        }
    }

    void throwIfAny() {
        if (!findings.isEmpty()) {
            throw new UserError(findings);
        }
    }

    private static String shortened(String words, int length) {
        return words.length() <= length ? words : words.substring(0, length) + "...";
    }

    private Position position(int offset) {
        if (start.line() == 0) {
            return start;
        }
        String before = text.substring(0, offset);
        int linesBelow = (int) before.chars().filter(c -> c == '\n').count();
        int column = before.codePointCount(before.lastIndexOf('\n') + 1, before.length());
        return new Position(start.source(), start.line() + linesBelow, column + (linesBelow == 0 ? start.column() : 1));
    }

    /** Why one expression cannot be read or evaluated. */
    static final class ExpressionError extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private static final int UNKNOWN = -1;

        private final int offset;
        private final String hint;

        /** @param offset where in the text, in characters from its start */
        ExpressionError(int offset, String problem, String hint) {
            super(problem, null, false, false);
            this.offset = offset;
            this.hint = hint;
        }

        /** An error whose place only the caller knows; see {@link #at}. */
        ExpressionError(String problem, String hint) {
            this(UNKNOWN, problem, hint);
        }

        /** The same error with a place, unless it has one already. */
        ExpressionError at(int place) {
            return offset == UNKNOWN ? new ExpressionError(place, getMessage(), hint) : this;
        }

        int offset() {
            return offset;
        }

        String hint() {
            return hint;
        }
    }
}
