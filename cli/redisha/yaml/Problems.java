package redisha.yaml;

import java.util.ArrayList;
import java.util.List;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.UserError;

/** What is wrong with one text. Reading goes on where it can, so that one run reports all problems. */
final class Problems {

    /** With more problems the text is probably not YAML at all. */
    private static final int MAX = 100;

    private static final int LONGEST_QUOTE = 60;

    private final List<Finding> found = new ArrayList<>();
    private final List<RepeatedKey> repeated = new ArrayList<>();

    /** A problem after which the rest of the text can still be read. */
    void add(Position where, String problem, String hint) {
        found.add(Finding.error("yaml/value", where, "", problem, hint));
        if (found.size() >= MAX) {
            throw error();
        }
    }

    void addRepeated(String key, Position where, String problem, String hint) {
        add(where, problem, hint);
        repeated.add(new RepeatedKey(key, found.getLast()));
    }

    /** A problem after which nothing can be read; to be thrown. */
    UserError fatal(Position where, String problem, String hint) {
        return fatal(Finding.error("yaml/syntax", where, "", problem, hint));
    }

    /** The same; left out where an earlier problem of the same line is the cause. */
    UserError fatal(Finding problem) {
        if (found.isEmpty() || found.getLast().where().line() != problem.where().line()) {
            found.add(problem);
        }
        return error();
    }

    /** Throws, unless there are no other problems than these. */
    List<RepeatedKey> onlyRepeatedKeys() {
        if (found.size() > repeated.size()) {
            throw error();
        }
        return repeated;
    }

    /** The user's own words for a message, short and on one line. */
    static String quote(String text) {
        int end = text.offsetByCodePoints(0, Math.min(LONGEST_QUOTE, text.codePointCount(0, text.length())));
        String quoted = JsonWriter.quoted(text.substring(0, end));
        String shown = quoted.substring(1, quoted.length() - 1).replace("\\\"", "\"");
        return end < text.length() ? shown + "..." : shown;
    }

    private UserError error() {
        return error(found);
    }

    static UserError error(List<Finding> found) {
        if (found.size() > 1) {
            return new UserError(found);
        }
        Finding only = found.get(0);
        return new UserError(only.where(), only.problem(), only.hint());
    }
}
