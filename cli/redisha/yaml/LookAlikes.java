package redisha.yaml;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Characters from input methods and web pages that look like a space or a colon, or are invisible. To YAML they are text. */
public final class LookAlikes {
    private static final String SPACE = "[\\u00A0\\u2000-\\u200B\\u202F\\u205F\\u2060\\u3000]";
    private static final Pattern ANY = Pattern.compile(SPACE + "|\\uFF1A");
    private static final Pattern AT_EDGE = Pattern.compile("^" + SPACE + "|" + SPACE + "$");

    private LookAlikes() {}

    /** A sentence that names the first such character of a text. */
    public static Optional<String> hint(String text) {
        return ANY.matcher(text).results().findFirst().map(match -> {
            int c = match.group().charAt(0);
            return "Replace U+%04X (%s) with an ordinary %s."
                    .formatted(
                            c,
                            Character.getName(c).toLowerCase(Locale.ROOT),
                            c == 0xFF1A ? "colon and a space" : "space");
        });
    }

    /** Whether a text begins or ends with such a space. */
    static boolean surround(String text) {
        return !text.isEmpty()
                && (text.charAt(0) > '~' || text.charAt(text.length() - 1) > '~')
                && AT_EDGE.matcher(text).find();
    }
}
