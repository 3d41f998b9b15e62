package redisha.redis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words of a line of redis.conf, with the quotes and escapes of Redis (sdssplitargs in sds.c). */
public final class RedisWords {
    private static final Pattern HEX = Pattern.compile("(?:\\\\x\\p{XDigit}{2})++");
    private static final Pattern PLAIN = Pattern.compile("[^\\s\"'\\\\]+");
    private static final String LETTERS = "nrtba";
    private static final String CONTROLS = "\n\r\t\b\007";

    private RedisWords() {}

    /** A quote that is not closed ends with the line. */
    public static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            int start = at;
            StringBuilder word = new StringBuilder();
            while (at < line.length() && " \t\r\n".indexOf(line.charAt(at)) < 0) {
                char next = line.charAt(at++);
                if (next == '"' || next == '\'') {
                    at = readQuoted(line, at, next, word);
                } else {
                    word.append(next);
                }
            }
            if (at > start) {
                words.add(word.toString());
            }
            at++;
        }
        return words;
    }

    /** Whether Redis can split a line: each quote is closed, and ends its word. */
    public static boolean hasBalancedQuotes(String line) {
        int at = 0;
        while (at < line.length()) {
            char next = line.charAt(at++);
            if (next == '"' || next == '\'') {
                at = readQuoted(line, at, next, new StringBuilder());
                if (at > line.length() || at < line.length() && " \t\r\n".indexOf(line.charAt(at)) < 0) {
                    return false;
                }
            }
        }
        return true;
    }

    /** A word as it must be written to be read as one. */
    public static String quoted(String word) {
        return PLAIN.matcher(word).matches()
                ? word
                : '"'
                        + word.replace("\\", "\\\\")
                                .replace("\"", "\\\"")
                                .replace("\n", "\\n")
                                .replace("\r", "\\r")
                        + '"';
    }

    /** Returns the position after the closing quote. */
    private static int readQuoted(String line, int start, char quote, StringBuilder word) {
        Matcher hex = HEX.matcher(line);
        int at = start;
        while (at < line.length() && line.charAt(at) != quote) {
            boolean escape =
                    line.charAt(at) == '\\' && at + 1 < line.length() && (quote == '"' || line.charAt(at + 1) == quote);
            if (!escape) {
                word.append(line.charAt(at++));
            } else if (hex.region(at, line.length()).lookingAt()) {
                word.append(new String(HexFormat.of().withPrefix("\\x").parseHex(hex.group()), StandardCharsets.UTF_8));
                at = hex.end();
            } else {
                int control = LETTERS.indexOf(line.charAt(at + 1));
                word.append(control < 0 ? line.charAt(at + 1) : CONTROLS.charAt(control));
                at += 2;
            }
        }
        return at + 1;
    }
}
