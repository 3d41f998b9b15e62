package redisha.finding;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one definition of a secret: which names introduce one, and where one stands in a text. A password may have any
 * character, so nothing tells where it ends, and the rest of its line is hidden with it.
 */
public final class Secret {
    public static final String MASK = "********";

    /** A regular expression that finds a part of every such name. It suits output that may leave out too much. */
    public static final String WORD =
            "(?:pass|pwd|auth|bearer|secret|token|credential|(?:api|access|private|ssh)[_-]?key)";

    private static final Pattern ANY_WORD = Pattern.compile(WORD, Pattern.CASE_INSENSITIVE);
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");

    // These four match a name whose words are in lower case, with a space around each.
    private static final Pattern PASSWORD = Pattern.compile("passw|passphrase|(?<! (by|com|no|reset))pass |pwd "
            + "| (master|primary)auth | authorization | bearer |(api|access|private|ssh) ?key ");
    private static final Pattern OTHER_SECRET =
            Pattern.compile("(secret|token|credentials?|(?<! o)auth) |secret ?key ");
    private static final Pattern SWITCH = Pattern.compile("^ (existing|no|skip|disable|enable|use|allow|ask) ");
    private static final Pattern ABOUT_ONE = Pattern.compile(
            " (names?|file|path|dir|ref|id|type|mode|method|class|namespace|enabled|length|(?<!password )user|host|port|clients) $");

    private static final Pattern DIRECTIVE = Pattern.compile("requirepass|masterauth|primaryauth|user|.*-pass");

    /** A variable, an expression, or a text that the chart replaces. */
    private static final String REFERENCE =
            "\\$\\{[^}]+}|\\$\\([^)]+\\)|\\$[A-Z_][A-Z0-9_]*+|\\{\\{.*?}}|replace-default-[\\w-]+";

    private static final Pattern ANY_REFERENCE = Pattern.compile("(?:" + REFERENCE + ")(?![\\w])");
    private static final Pattern NO_SECRET =
            Pattern.compile("[\\\\\"']*(?:" + REFERENCE + "|true|false)(?:\\\\[rn\"]|[\"'])*(?:[\\s;,)@]|$)");

    private static final Pattern NAME = Pattern.compile("[\\w.-]++");
    private static final Pattern GAP = Pattern.compile("[\\\\\"']{0,2}(?:(?<sign>=|:\\h*+|\\h++[=:]\\h++)|\\h++)(?=.)");
    private static final Pattern GROUP = Pattern.compile("\\S++\\h++(?=.)");
    private static final Pattern USER = Pattern.compile("[\\w.-]++:(?=.)");
    private static final Pattern CLIENT = Pattern.compile("(?i)(cli|benchmark)\\b");
    private static final Pattern ACL = Pattern.compile("(?i)\\b(set)?user\\h|^\\h*(on\\h|off\\h|>)|\\+@|~\\*");

    /** In the rules of a user. What looks like a file belongs to a shell. */
    private static final Pattern ACL_PASSWORD =
            Pattern.compile("(?<![^\\s\"'])(?:>(?!\\s|$|&\\d|>? ?/[\\w-]+/)|#(?=\\p{XDigit}{64}))");

    /** A port begins a path, and {@code git} is a user. */
    private static final Pattern LOGIN =
            Pattern.compile("(://(?:[^\\s:@/]*+:(?!\\d{2,5}/)|(?!git@)(?=[^\\s:@/]++@)))(\\S+)@");

    private Secret() {}

    /** Whether a text, such as the path of a value, has anything to do with secrets. */
    public static boolean isMentionedIn(String text) {
        return ANY_WORD.matcher(text).find();
    }

    /** Whether the value of a variable, an option or a header of this name is a secret. */
    public static boolean isName(String name) {
        return isKey(name) || has(OTHER_SECRET, name);
    }

    /** The same for a key of a map. In Kubernetes, keys with words such as "secret" only refer to one. */
    public static boolean isKey(String name) {
        return has(PASSWORD, name);
    }

    /** Whether a directive of Redis or Sentinel may have a password; its name is in lower case. */
    public static boolean isDirective(String name) {
        return DIRECTIVE.matcher(name).matches();
    }

    private static boolean has(Pattern word, String name) {
        if (!isMentionedIn(name)) {
            return false;
        }
        String words = Stream.of(BETWEEN_WORDS.split(name))
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(" ", " ", " "))
                .toLowerCase(Locale.ROOT);
        return word.matcher(words).find()
                && !SWITCH.matcher(words).find()
                && !ABOUT_ONE.matcher(words).find();
    }

    /** Whether something else fills in a part of this text. */
    public static boolean hasReference(String text) {
        return ANY_REFERENCE.matcher(text).find();
    }

    /** Whether a text that stands in the place of a secret is none. */
    public static boolean isReference(String text) {
        return NO_SECRET.matcher(text).matches();
    }

    /** Whether the next word of a command is a secret. */
    public static boolean follows(List<String> words) {
        String option = words.isEmpty() ? "" : words.get(words.size() - 1);
        if (option.equals("-a")) {
            // Without a program, that of the image gets it, which may be redis-cli.
            return words.get(0).startsWith("-") || words.stream().anyMatch(CLIENT.asPredicate());
        }
        // AUTH may have a user before the password.
        return NAME.matcher(option).matches() && (option.startsWith("-") ? isName(option) : isKey(option))
                || words.stream().skip(Math.max(0, words.size() - 2)).anyMatch("AUTH"::equalsIgnoreCase);
    }

    /** Whether a line of a configuration file sets a password of Redis, Sentinel or HAProxy. */
    public static boolean isSetBy(String line) {
        String name = line.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^sentinel\\h+", "")
                .replaceFirst("\\h.*", "");
        return (isDirective(name) || name.equals("stats")) && !hiddenIn(line).equals(line);
    }

    /** A text with a mask for each secret in an address, a command line, a setting or the rules of a user. */
    public static String hiddenIn(String text) {
        String[] lines = text.split("\n", -1);
        boolean isClient = false;
        for (int i = 0; i < lines.length; i++) {
            String line = lines[i];
            int start = Math.min(afterName(line, isClient), inRules(line));
            lines[i] = withoutLogins(line, start);
            isClient = line.endsWith("\\") && (isClient || CLIENT.matcher(line).find());
        }
        return String.join("\n", lines);
    }

    /** @param start of the first other secret; the length of the line if it has none */
    private static String withoutLogins(String line, int start) {
        StringBuilder shown = new StringBuilder();
        Matcher login = LOGIN.matcher(line);
        int from = 0;
        int end = start;
        while (login.find() && login.start(2) <= end) {
            if (!isReference(login.group(2))) {
                shown.append(line, from, login.start(2)).append(MASK);
                from = login.end(2);
                // What looked like a name was a part of this password, so the search begins again after it.
                end = end < from ? from + afterName(line.substring(from), false) : end;
            }
        }
        return shown.append(line, from, end)
                .append(end < line.length() ? MASK : "")
                .toString();
    }

    private static int inRules(String line) {
        Matcher password = ACL_PASSWORD.matcher(line);
        boolean areRules = ACL.matcher(line).find();
        while (areRules && password.find()) {
            if (isSecretAt(line, password.end())) {
                return password.end();
            }
        }
        return line.length();
    }

    /** @param continuesClient whether the line before began a call of redis-cli */
    private static int afterName(String line, boolean continuesClient) {
        Matcher name = NAME.matcher(line);
        boolean isClient = continuesClient;
        String before = "";
        while (name.find()) {
            Matcher gap = GAP.matcher(line).region(name.end(), line.length());
            boolean isPathOrVariable = name.start() > 0 && "/$".indexOf(line.charAt(name.start() - 1)) >= 0;
            if (!isPathOrVariable
                    && gap.lookingAt()
                    && introduces(
                            name.group(),
                            gap.group("sign"),
                            isClient || beginsText(line, name) || before.equals("stats"))) {
                int start = after(
                        name.group().endsWith("auth-pass") ? GROUP : before.equals("stats") ? USER : null,
                        line,
                        gap.end());
                if (isSecretAt(line, start)) {
                    return start;
                }
            }
            before = name.group();
            isClient = CLIENT.matcher(before).find()
                    || isClient && !line.startsWith(";", name.end()) && !line.startsWith(" &&", name.end());
        }
        return line.length();
    }

    /** A text in quotes may be a command for Redis. */
    private static boolean beginsText(String line, Matcher word) {
        return word.start() > 0
                && "\"'".indexOf(line.charAt(word.start() - 1)) >= 0
                && line.startsWith(" ", word.end());
    }

    /** @param sign what stands between name and value; null for a space */
    private static boolean introduces(String name, String sign, boolean isOfClient) {
        if (isOfClient && (name.equals("-a") || name.equalsIgnoreCase("auth")) || name.equals("AUTH")) {
            return true;
        }
        // A bare colon also follows a host or an image, and a space any word of a sentence.
        boolean isSetting = sign == null ? name.startsWith("-") : !sign.equals(":");
        return isSetting ? isName(name) : isKey(name);
    }

    /** The place behind the name of a group or a user, where one stands before the password. */
    private static int after(Pattern owner, String line, int start) {
        Matcher found = owner == null ? null : owner.matcher(line).region(start, line.length());
        return found != null && found.lookingAt() ? found.end() : start;
    }

    private static boolean isSecretAt(String line, int start) {
        return !NO_SECRET.matcher(line).region(start, line.length()).lookingAt();
    }
}
