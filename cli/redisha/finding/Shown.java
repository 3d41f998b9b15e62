package redisha.finding;

import java.util.regex.Pattern;

/**
 * What a message may repeat of a text that the user wrote. A slip can put a password anywhere, so each method keeps
 * only what is known to be harmless. {@code templates/checks/lib.ftl} has the same for the checks of values.
 */
public final class Shown {
    /** Nothing, a switch, or a short number with a unit. Go reads this and {@link #AFTER_NAME} too. */
    public static final String HARMLESS =
            "(?i)|true|false|y(es)?|no?|on|off|null|[-+]?\\d{1,5}([.,]\\d{1,3})? ?([kmgtp]i?b?|b|[mun]?s|sec|min|h|d|%)?";

    /** A slip joins a name and a password with one of these characters. */
    public static final String AFTER_NAME = "(?s)([\\s:=>]).+";

    private static final Pattern VALUE = Pattern.compile(HARMLESS);
    private static final Pattern REST = Pattern.compile(AFTER_NAME);

    /** These have such a character, but no password: a schedule, an IPv6 address, an image with a version, a name of RBAC. */
    private static final Pattern WHOLE =
            Pattern.compile("(?:\\d{1,2}\\b|[ *?,/-])*+|(?:\\p{XDigit}{0,4}:){2,8}\\p{XDigit}{0,4}(/\\d{1,3})?"
                    + "|[\\w./-]*:(latest|v?\\d{1,3}(\\.\\d{1,3}){0,3}(-[a-z]+\\d{0,2})?)|system:[a-z:-]+");

    /** The name of a template, or any other text in quotes. */
    private static final Pattern TEXT =
            Pattern.compile("((?:include|template) +\"[\\w.-]+\")|\"(?:[^\"\\\\]|\\\\.)*+\"?|'[^']*'?|`[^`]*`?");

    private Shown() {}

    /** Whether a value may be quoted, whatever its key is. */
    public static boolean isHarmless(String value) {
        return VALUE.matcher(value).matches();
    }

    /** A value, or three dots. */
    public static String value(String text) {
        return isHarmless(text) ? text : "...";
    }

    /** A text that stands where a name, a key or a path belongs: {@code password:...} for {@code password:secret}. */
    public static String name(String text) {
        return isHarmless(text) || WHOLE.matcher(text).matches()
                ? text
                : REST.matcher(text).replaceFirst("$1...");
    }

    /** The id of an object. Only the names of roles and their bindings may have colons. */
    public static String object(String id) {
        return id.matches("(Cluster)?Role(Binding)?/[\\w./:-]*") ? id : name(id);
    }

    /** An expression of a template, without its texts and without further lines. */
    public static String expression(String action) {
        String own = action.endsWith("}}") ? action : action.lines().findFirst().orElse("");
        return TEXT.matcher(own).replaceAll(text -> text.group(1) == null ? "\"...\"" : "$1");
    }
}
