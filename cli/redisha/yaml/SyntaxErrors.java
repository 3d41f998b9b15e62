package redisha.yaml;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import redisha.finding.Finding;

/** Says what SnakeYAML's syntax errors mean for the user, and what to do about them. */
final class SyntaxErrors {

    private static final String CORRECT_THE_LINE = "Correct the line.";

    private static final Pattern FOUND = Pattern.compile("(?:found|got) '?(<.*>|[^' ])'?(?: .*)?$", Pattern.DOTALL);
    private static final Pattern JSON_COMMENT = Pattern.compile("(?m)(^|[,{\\[]|[\"\\d] )\\s*(//|/\\* )[^\"]*$");
    private static final Pattern BARE_TEMPLATE = Pattern.compile("(^|[-:,\\[{]\\s)\\s*\\{\\{");

    /** The first that fits is used. */
    private static final List<Known> KNOWN = List.of(
            problem(
                    "found character '\\t",
                    "a tab in the indentation",
                    "Indent with spaces; YAML does not allow tabs there."),
            context(
                    "while scanning a simple key",
                    "no ': ' follows this key",
                    "Write 'key: value' with a space after the colon, or indent the line as part of the text above."),
            problem(
                    "mapping values are not allowed",
                    "a ': ' where no key is allowed",
                    "Put text that contains ': ' in quotes, or correct the indentation of this line or the one above."),
            problem(
                    "sequence entries are not allowed",
                    "a list item where none is allowed",
                    "Start the list on the line below its key."),
            problem(
                    "mapping keys are not allowed",
                    "a '? ' where no key is allowed",
                    "Put text that starts with '? ' in quotes."),
            context("while scanning a quoted", "the quote that opens here is never closed", "Add the closing quote."),
            new Known(
                    "while scanning a double-quoted",
                    "",
                    false,
                    "unknown escape in double quotes",
                    "Write \\\\ for a backslash, or use single quotes."),
            new Known(
                    "while scanning a block scalar",
                    "",
                    false,
                    "only '+', '-', a digit or a comment can follow '|' and '>'",
                    "Start the text on the next line, or put a value that starts with '|' or '>' in quotes."),
            context(
                    "while scanning an alias",
                    "'*' starts an alias, but no valid name follows",
                    "Put a value that starts with '*' in quotes."),
            context(
                    "while scanning an anchor",
                    "'&' starts an anchor, but no valid name follows",
                    "Put a value that starts with '&' in quotes."),
            context(
                    "while scanning a tag",
                    "'!' starts a tag, but no valid name follows",
                    "Put a value that starts with '!' in quotes."),
            problem(
                    "found undefined tag handle",
                    "'!' starts a tag, but this one is not declared",
                    "Put a value that starts with '!' in quotes."),
            context(
                    "while scanning a directive",
                    "'%' at the start of a line makes it a directive, but this one is unknown",
                    "Put text that starts with '%' in quotes."),
            problem("found incompatible YAML", "this version of YAML is not supported", "Remove the %YAML line."),
            problem(
                    "expected '<document start>'",
                    "this line does not continue the value above",
                    "Correct the indentation here or above, or put the text above in quotes."));

    private SyntaxErrors() {}

    /**
     * One kind of error.
     *
     * @param context how SnakeYAML's context starts; empty for any
     * @param start how SnakeYAML's problem starts; empty for any
     * @param atStart whether the user should look where the wrong part starts, not where reading stopped
     */
    private record Known(String context, String start, boolean atStart, String problem, String hint) {

        boolean fits(MarkedYAMLException e) {
            return String.valueOf(e.getContext()).startsWith(context)
                    && e.getProblem().startsWith(start);
        }
    }

    private static Known context(String context, String problem, String hint) {
        return new Known(context, "", true, problem, hint);
    }

    private static Known problem(String start, String problem, String hint) {
        return new Known("", start, false, problem, hint);
    }

    static Finding finding(RuntimeException thrown, SourceText text) {
        if (!(thrown instanceof MarkedYAMLException e)) {
            // SnakeYAML lets some other exceptions out, such as NumberFormatException for "\U80000000".
            return Finding.error(
                    "yaml/syntax", text.position(text.reader().getMark()), "", "not valid YAML", CORRECT_THE_LINE);
        }
        Optional<Mark> comment = Stream.of(e.getProblemMark(), e.getContextMark())
                .filter(mark -> mark != null && String.valueOf(e.getContext()).contains("flow"))
                .filter(mark -> JSON_COMMENT
                        .matcher(text.line(mark) + "\n" + text.lineAbove(mark))
                        .find())
                .findFirst();
        if (comment.isPresent() || text.beginsWith("//")) {
            return finding(
                    text,
                    comment.orElse(e.getProblemMark()),
                    "JSON has no comments, but one is in or above this line",
                    "Remove it.");
        }
        String problem = e.getProblem();
        if (problem.startsWith("expected <block end>")) {
            return outOfBlock(e, text);
        }
        if (problem.startsWith("expected ','")) {
            return insideBrackets(e, text);
        }
        if (problem.startsWith("expected the node content")) {
            return noValue(e, text);
        }
        return KNOWN.stream()
                .filter(known -> known.fits(e))
                .findFirst()
                .map(known -> finding(
                        text, known.atStart() ? e.getContextMark() : e.getProblemMark(), known.problem(), known.hint()))
                .orElseGet(() -> other(e, text));
    }

    private static Finding finding(SourceText text, Mark mark, String problem, String hint) {
        boolean template = BARE_TEMPLATE.matcher(text.line(mark)).find();
        return Finding.error(
                "yaml/syntax",
                text.position(mark),
                "",
                problem,
                template
                        ? "Put a value that starts with '{{' in quotes."
                        : LookAlikes.hint(text.line(mark))
                                .or(() -> LookAlikes.hint(text.lineAbove(mark))
                                        .map(above -> "In the line above: " + above))
                                .map(special -> special + " " + hint)
                                .orElse(hint));
    }

    private static Finding outOfBlock(MarkedYAMLException e, SourceText text) {
        String found = found(e);
        Mark mark = e.getProblemMark();
        if (found.length() == 1 && ",]}:".contains(found)) {
            String problem = found.equals(":") ? "a ':' without a key" : "a '" + found + "' that nothing opens";
            return finding(text, mark, problem, "Remove it, or put the value that contains it in quotes.");
        }
        String kind = e.getContext().endsWith("mapping") ? "map" : "list";
        String block = "the " + kind + " that starts at " + text.position(e.getContextMark());
        if (found.equals("-") && kind.equals("map")) {
            return finding(
                    text,
                    mark,
                    "a list item among the keys of " + block,
                    "Put the list below a key that has no other value.");
        }
        if (text.lineBefore(mark).isBlank()) {
            return finding(
                    text,
                    mark,
                    "the indentation fits neither " + block + " nor the lines around it",
                    "Indent the line like its neighbours.");
        }
        return finding(
                text, mark, "text after the end of the value", "Put the whole value in quotes, or start a new line.");
    }

    private static Finding insideBrackets(MarkedYAMLException e, SourceText text) {
        boolean list = e.getProblem().contains("']'");
        String open = list ? "'['" : "'{'";
        String close = list ? "']'" : "'}'";
        if (found(e).equals("<stream end>")) {
            return finding(
                    text,
                    e.getContextMark(),
                    "the " + open + " that opens here is never closed",
                    "Add the " + close + ".");
        }
        return finding(
                text,
                e.getProblemMark(),
                "a ',' or the " + close + " is missing for the " + open + " at " + text.position(e.getContextMark()),
                "Add it, or put text that contains any of { } [ ] , ? in quotes.");
    }

    private static Finding noValue(MarkedYAMLException e, SourceText text) {
        String found = found(e);
        if (found.equals("<stream end>")) {
            return finding(
                    text,
                    e.getProblemMark(),
                    "the text ends inside a '{' or '['",
                    "Close what was opened, or put it in quotes.");
        }
        if (found.startsWith("<")) {
            return finding(text, e.getProblemMark(), "a value is missing here", CORRECT_THE_LINE);
        }
        return finding(
                text,
                e.getProblemMark(),
                "'" + found + "' where a value belongs",
                "Remove it, or put a value that starts with '" + found + "' in quotes.");
    }

    private static Finding other(MarkedYAMLException e, SourceText text) {
        Mark mark = e.getProblemMark();
        if (!e.getProblem().startsWith("found character")) {
            return finding(text, mark, "not valid YAML (" + Problems.quote(e.getProblem()) + ")", CORRECT_THE_LINE);
        }
        String rest = text.line(mark).substring(text.lineBefore(mark).length());
        String character = rest.isEmpty() ? "" : Character.toString(rest.codePointAt(0));
        return finding(
                text,
                mark,
                "text cannot start with '" + character + "'",
                "Put a value that starts with '" + character + "' in quotes.");
    }

    private static String found(MarkedYAMLException e) {
        Matcher matcher = FOUND.matcher(e.getProblem());
        return matcher.find() ? matcher.group(1) : "";
    }
}
