package redisha.yaml;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Writes YAML as kubectl prints it and people like to read it: block style, order kept, lists flush with their key,
 * texts of several lines as literal blocks, quotes only where some YAML reader would take a text for something else.
 *
 * <p>{@link YamlReader} reads back what was written, every string character for character. Whole doubles come back as
 * integers.
 */
public final class YamlWriter {

    /** YAML wants {@code ? key} for keys of more than 1,024 characters. */
    private static final int LONGEST_SIMPLE_KEY = 1000;

    /** No manifest comes near; a structure that contains itself does. */
    private static final int MAX_DEPTH = 1000;

    private static final String INDENT = "  ";

    /** What YAML 1.1, 1.2 or one of their readers takes for a boolean, null, merge key or default key. */
    private static final Set<String> WORDS =
            Set.of("y", "n", "yes", "no", "on", "off", "true", "false", "null", "~", "<<", "=");

    /**
     * Numbers and dates of every YAML version, such as base 60 ({@code 190:20:30}), {@code 1_000}, {@code 1.}, {@code 0o17}.
     * Only characters are repeated, never groups: a long text would use up the stack.
     */
    private static final Pattern NUMBER_OR_DATE = Pattern.compile(
            "[-+]?(?:0x[0-9a-f_]*|0o[0-7_]*|0b[01_]*"
                    + "|[0-9][0-9_,:]*(?:\\.[0-9_]*)?(?:e[-+]?[0-9_]*)?"
                    + "|\\.[0-9_]*(?:e[-+]?[0-9_]*)?"
                    + "|\\.?(?:inf|nan|infinity))"
                    + "|[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}.*",
            Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

    /** What has a meaning for YAML at the start or at the end of a text, or within it. */
    private static final Pattern SYNTAX = Pattern.compile(
            "[ ?:,\\[\\]{}#&*!|>'\"%@`].*|-|- .*|---.*|\\.\\.\\..*|.*(?:: | #).*|.*[ :]", Pattern.DOTALL);

    private final StringBuilder out = new StringBuilder();

    private YamlWriter() {}

    public static String write(Tree tree) {
        return write(tree.plain());
    }

    /**
     * One document, without {@code ---}, ending with a line feed.
     *
     * @param plain {@code null}, strings, booleans, numbers, lists, maps with string keys
     * @throws IllegalArgumentException for anything else, for NaN and infinities, and for endless nesting
     */
    public static String write(Object plain) {
        YamlWriter writer = new YamlWriter();
        writer.value(plain, 0);
        return writer.out.toString();
    }

    /** Starts where the first key or dash goes: at the start of a line, or behind the dash of a list. */
    private void value(Object value, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("nested more than " + MAX_DEPTH + " levels deep");
        }
        String lineStart = "";
        if (value instanceof Tree tree) {
            value(tree.plain(), depth);
        } else if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                out.append(lineStart);
                lineStart = INDENT.repeat(depth);
                key(entry.getKey(), lineStart);
                valueOfKey(entry.getValue(), depth);
            }
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            for (Object item : list) {
                out.append(lineStart).append("- ");
                lineStart = INDENT.repeat(depth);
                value(item, depth + 1);
            }
        } else {
            scalar(value, depth);
        }
    }

    private void key(Object key, String indent) {
        if (!(key instanceof String text)) {
            throw new IllegalArgumentException("no YAML key: " + key);
        }
        String written = line(text);
        if (written.length() > LONGEST_SIMPLE_KEY) {
            out.append("? ").append(written).append('\n').append(indent);
            written = "";
        }
        out.append(written).append(':');
    }

    private void valueOfKey(Object value, int depth) {
        if (value instanceof Tree tree) {
            valueOfKey(tree.plain(), depth);
        } else if (value instanceof Map<?, ?> map && !map.isEmpty()) {
            out.append('\n').append(INDENT.repeat(depth + 1));
            value(map, depth + 1);
        } else if (value instanceof List<?> list && !list.isEmpty()) {
            out.append('\n').append(INDENT.repeat(depth));
            value(list, depth);
        } else {
            out.append(' ');
            scalar(value, depth + 1);
        }
    }

    /** @param depth where the lines of a block go */
    private void scalar(Object value, int depth) {
        if (value instanceof String text) {
            out.append(isBlock(text, depth) ? block(text, INDENT.repeat(Math.max(depth, 1))) : line(text));
        } else if (value instanceof Number number) {
            out.append(NumberText.of(number));
        } else if (value == null || value instanceof Boolean) {
            out.append(value);
        } else if (value instanceof Map || value instanceof List) {
            out.append(value instanceof Map ? "{}" : "[]");
        } else {
            throw new IllegalArgumentException(
                    "no YAML value: " + value.getClass().getName());
        }
        out.append('\n');
    }

    /** Bare where every YAML reader takes it for text, in quotes otherwise. */
    private static String line(String text) {
        boolean plain = text.codePoints().allMatch(JsonWriter::isPlain);
        boolean bare = plain
                && !text.isEmpty()
                && !LookAlikes.surround(text)
                && !SYNTAX.matcher(text).matches()
                && !WORDS.contains(text.toLowerCase(Locale.ROOT))
                && !NUMBER_OR_DATE.matcher(text).matches();
        if (bare) {
            return text;
        }
        // Single quotes read best where double ones would need backslashes.
        boolean single = plain && (text.indexOf('"') >= 0 || text.indexOf('\\') >= 0);
        return single ? "'" + text.replace("'", "''") + "'" : JsonWriter.quoted(text);
    }

    /** @param depth levels the block is indented; at 0 readers differ on what an indentation indicator means */
    private static boolean isBlock(String text, int depth) {
        return text.indexOf('\n') >= 0
                && !text.chars().allMatch(c -> c == '\n')
                && (depth > 0 || !startsIndented(text))
                && text.codePoints().allMatch(c -> c == '\n' || c == '\t' || JsonWriter.isPlain(c));
    }

    /** The text as it stands, behind {@code |}, without the last line feed. */
    private static String block(String text, String indent) {
        String end = !text.endsWith("\n") ? "-" : text.endsWith("\n\n") ? "+" : "";
        String body = text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
        return "|" + (startsIndented(text) ? "2" : "") + end + "\n" + body.replaceAll("(?md)^(?=.)", indent);
    }

    /** Readers take the indentation from the first line that is not empty, which must not be indented itself then. */
    private static boolean startsIndented(String text) {
        return " \t\n".indexOf(text.charAt(0)) >= 0;
    }
}
