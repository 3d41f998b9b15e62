package redisha.yaml;

import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Writes JSON that is valid YAML too: what YAML forbids or would break lines at (U+0085, U+2028, DEL, lone surrogates)
 * is escaped, other characters stand as they are. Only keys of more than 1,000 characters are too long for YAML.
 */
public final class JsonWriter {

    private static final int DEEPEST = 1000;

    private final StringBuilder out = new StringBuilder();
    private final boolean pretty;

    private JsonWriter(boolean pretty) {
        this.pretty = pretty;
    }

    /**
     * Indented by two spaces, ending with a line feed.
     *
     * @param plain as for {@link YamlWriter#write(Object)}
     * @throws IllegalArgumentException as there
     */
    public static String write(Object plain) {
        return text(plain, true) + "\n";
    }

    /** The same on one line, without a line feed: <code>{"a": 1, "b": [2, 3]}</code>. */
    public static String compact(Object plain) {
        return text(plain, false);
    }

    private static String text(Object plain, boolean pretty) {
        JsonWriter writer = new JsonWriter(pretty);
        writer.value(plain, 0);
        return writer.out.toString();
    }

    private void value(Object value, int depth) {
        if (depth > DEEPEST) {
            throw new IllegalArgumentException("nested more than " + DEEPEST + " levels deep");
        }
        if (value instanceof Map<?, ?> map) {
            object(map, depth);
        } else if (value instanceof List<?> list) {
            array(list, depth);
        } else if (value instanceof String text) {
            out.append(quoted(text));
        } else if (value instanceof Number number) {
            out.append(NumberText.of(number));
        } else if (value == null || value instanceof Boolean) {
            out.append(value);
        } else if (value instanceof Tree tree) {
            value(tree.plain(), depth);
        } else {
            throw new IllegalArgumentException(
                    "no JSON value: " + value.getClass().getName());
        }
    }

    private void object(Map<?, ?> map, int depth) {
        out.append('{');
        String separator = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (!(entry.getKey() instanceof String key)) {
                throw new IllegalArgumentException("no JSON key: " + entry.getKey());
            }
            out.append(separator);
            newLine(depth + 1);
            out.append(quoted(key)).append(": ");
            value(entry.getValue(), depth + 1);
            separator = pretty ? "," : ", ";
        }
        if (!map.isEmpty()) {
            newLine(depth);
        }
        out.append('}');
    }

    private void array(List<?> list, int depth) {
        out.append('[');
        String separator = "";
        for (Object item : list) {
            out.append(separator);
            newLine(depth + 1);
            value(item, depth + 1);
            separator = pretty ? "," : ", ";
        }
        if (!list.isEmpty()) {
            newLine(depth);
        }
        out.append(']');
    }

    private void newLine(int depth) {
        if (pretty) {
            out.append('\n').append("  ".repeat(depth));
        }
    }

    /** Text in double quotes, the same for JSON and YAML: on one line, without characters that YAML forbids. */
    static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            switch (c) {
                case '"' -> quoted.append("\\\"");
                case '\\' -> quoted.append("\\\\");
                case '\n' -> quoted.append("\\n");
                case '\t' -> quoted.append("\\t");
                case '\r' -> quoted.append("\\r");
                case '\b' -> quoted.append("\\b");
                case '\f' -> quoted.append("\\f");
                default -> {
                    if (isPlain(c)) {
                        quoted.appendCodePoint(c);
                    } else {
                        quoted.append(String.format("\\u%04x", c));
                    }
                }
            }
        });
        return quoted.append('"').toString();
    }

    /** Whether a character may stand unescaped within a line of YAML. */
    static boolean isPlain(int c) {
        return c >= ' ' && c <= '~' || StreamReader.isPrintable(c) && "\n\r\t\u0085\u2028\u2029\uFEFF".indexOf(c) < 0;
    }
}
