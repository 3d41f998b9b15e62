package redisha.values;

import java.io.File;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import redisha.finding.Position;
import redisha.finding.Shown;
import redisha.finding.UserError;
import redisha.values.SetExpression.Assignment;
import redisha.values.SetExpression.Assignment.Step;
import redisha.yaml.JsonReader;
import redisha.yaml.Tree;

/**
 * Reads Helm's grammar, with Helm's limits: {@code a.b=c,d[0]=e,f={x,y}}; a backslash takes the special meaning from the
 * character after it.
 */
final class SetReader {
    private static final int MAX_DEPTH = 30;
    private static final int LARGEST_INDEX = 65536;

    private final SetOption option;
    private final String text;
    private final Predicate<String> secret;
    private final UnaryOperator<String> files;
    private int at;

    SetReader(SetOption option, String text, Predicate<String> secret, UnaryOperator<String> files) {
        this.option = option;
        this.text = text;
        this.secret = secret;
        this.files = files;
    }

    SetExpression read() {
        if (option == SetOption.JSON && text.strip().startsWith("{")) {
            Tree.Mapping whole = (Tree.Mapping) json(Position.of(option.flag()));
            if (!text.substring(at).isBlank()) {
                throw error("", "there is more text after the object", "Give one JSON object, or key=json pairs.");
            }
            return new SetExpression(option, whole, List.of());
        }
        List<Assignment> assignments = new ArrayList<>();
        while (at < text.length()) {
            List<Step> path = path();
            assignments.add(option == SetOption.JSON ? json(path) : plain(path));
        }
        if (assignments.isEmpty()) {
            throw error("", "nothing to set", option.example("replicas"));
        }
        return new SetExpression(option, null, assignments);
    }

    private Tree json(Position where) {
        try {
            JsonReader.Part json = JsonReader.read(text, at, where);
            at = json.end();
            return json.value();
        } catch (IllegalArgumentException e) {
            throw new UserError(
                    where + ": " + e.getMessage(), "Put texts in double quotes: --set-json 'key=\"text\"'.");
        }
    }

    private List<Step> path() {
        boolean isFirst = at == 0;
        List<Step> path = new ArrayList<>();
        while (true) {
            String name = word(".[=,");
            path.add(new Step.Name(name));
            char end = next();
            String key = Assignment.text(path);
            if (end == ',' && !isFirst && !name.isEmpty()) {
                throw error(
                        "", "no value for what follows a comma", "Write key=value, or \\, for a comma inside a value.");
            }
            if (end == ',') {
                throw error(
                        name.isEmpty() ? "" : key,
                        "no value",
                        option.example(name.isEmpty() ? "replicas" : Shown.name(key)));
            }
            if (name.isEmpty()) {
                throw error(key, "a key is empty", "A dot separates two names; write \\. for a dot inside a name.");
            }
            while (end == '[') {
                path.add(index(path));
                end = next();
            }
            if (end == '=') {
                return path;
            }
            if (end != '.') {
                throw error(
                        Assignment.text(path),
                        "unexpected '" + end + "' after the index",
                        "After an index comes =, a dot or another index.");
            }
            checkDepth(path);
        }
    }

    /** The next character; a comma at the end of the text, which ends an assignment too. */
    private char next() {
        return at < text.length() ? text.charAt(at++) : ',';
    }

    private void checkDepth(List<Step> path) {
        if (path.size() > MAX_DEPTH) {
            throw error(
                    Assignment.text(path.subList(0, 3)) + "...",
                    "more than " + MAX_DEPTH + " levels",
                    "No key lies that deep; check the dots.");
        }
    }

    private Step index(List<Step> path) {
        checkDepth(path);
        String key = Assignment.text(path);
        String digits = word("]");
        if (at == text.length()) {
            throw error(key, "the index has no closing ]", option.example(key + "[0]"));
        }
        at++;
        if (!digits.matches("[+-]?[0-9]+")) {
            throw error(
                    key,
                    "the index '" + digits + "' is not a number",
                    "List items are counted from 0: " + key + "[0].");
        }
        BigInteger index = new BigInteger(digits);
        if (index.signum() < 0 || index.bitLength() > Integer.SIZE - 1 || index.intValue() > LARGEST_INDEX) {
            String problem = index.signum() < 0 ? " is negative" : " is larger than " + LARGEST_INDEX;
            throw error(key, "the index " + index + problem, "List items are counted from 0.");
        }
        return new Step.Item(index.intValue());
    }

    private Assignment plain(List<Step> path) {
        String key = Assignment.text(path);
        int start = at;
        if (at < text.length() && text.charAt(at) == '{') {
            at++;
            List<String> words = words(key);
            Position where = where(key, text.substring(start, at));
            skipComma(key);
            List<Tree> items =
                    words.stream().map(word -> value(key, word, where)).toList();
            return new Assignment(path, new Tree.Sequence(items, where), where);
        }
        String word = word(",");
        Position where = where(key, text.substring(start, at));
        at++;
        // An empty file name is an empty value, as in Helm.
        return new Assignment(path, word.isEmpty() ? Tree.of(word, where) : value(key, word, where), where);
    }

    private List<String> words(String key) {
        List<String> words = new ArrayList<>();
        while (true) {
            words.add(word(",}"));
            if (at == text.length()) {
                throw error(key, "the list has no closing }", "Write " + option.flag() + " '" + key + "={a,b}'.");
            }
            if (text.charAt(at++) == '}') {
                return words;
            }
        }
    }

    private Assignment json(List<Step> path) {
        String key = Assignment.text(path);
        Position where = Position.of(option.flag() + " " + key);
        skipSpaces();
        if (at == text.length() || text.charAt(at) == ',') {
            at++;
            return new Assignment(path, Tree.of(null, where), where);
        }
        Tree value = json(where);
        skipSpaces();
        skipComma(key);
        return new Assignment(path, value, where);
    }

    private void skipSpaces() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private void skipComma(String key) {
        if (at < text.length() && text.charAt(at) != ',') {
            throw error(
                    key,
                    "unexpected '" + text.charAt(at) + "' after the value",
                    "A comma separates one key=value from the next.");
        }
        at++;
    }

    /** The characters up to one of the given ones or the end; a backslash takes the meaning from the next one. */
    private String word(String stops) {
        StringBuilder word = new StringBuilder();
        while (at < text.length() && stops.indexOf(text.charAt(at)) < 0) {
            if (text.charAt(at) == '\\') {
                at++;
            }
            if (at < text.length()) {
                word.appendCodePoint(text.codePointAt(at));
                at += Character.charCount(text.codePointAt(at));
            }
        }
        return word.toString();
    }

    private Tree value(String key, String word, Position where) {
        return switch (option) {
            case STRING -> Tree.of(word, where);
            case FILE -> Tree.of(file(key, word), Position.of(option.flag() + " " + key + "=" + word));
            case TYPED, JSON -> new Tree.Scalar(typed(word), word, false, where);
        };
    }

    /** The password itself may stand where the name of its file belongs. */
    private String file(String key, String name) {
        try {
            return files.apply(name);
        } catch (UserError unreadable) {
            throw secret.test(key) && !name.equals("-") && !new File(name).exists()
                    ? error(key, "cannot read its file: no such file", unreadable.hint())
                    : unreadable;
        }
    }

    /** Helm's reading of a bare word: a number with a leading zero, a fraction or too many digits stays text. */
    private static Object typed(String word) {
        switch (word.toLowerCase(Locale.ROOT)) {
            case "true":
                return true;
            case "false":
                return false;
            case "null":
                return null;
            default:
        }
        if (!word.equals("0") && !word.matches("[+-][0-9]+|[1-9][0-9]*")) {
            return word;
        }
        try {
            return Long.parseLong(word);
        } catch (NumberFormatException tooLong) {
            return word;
        }
    }

    private Position where(String key, String value) {
        return Position.of(
                option.flag() + " " + Shown.name(key) + "=" + (secret.test(key) ? "***" : Shown.value(value)));
    }

    private UserError error(String key, String problem, String hint) {
        return new UserError(option.flag() + (key.isEmpty() ? "" : " " + Shown.name(key)) + ": " + problem, hint);
    }
}
