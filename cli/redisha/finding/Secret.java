package redisha.finding;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The one definition of a secret: which names introduce one, and where one stands in a text. A password may have any
 * character, so the rest of its line is hidden with it, unless the syntax around it says where it ends and all
 * that follows is surely harmless.
 */
public final class Secret {
    public static final String MASK = "********";

    /** A regular expression that finds a part of every such name. It suits output that may leave out too much. */
    public static final String WORD =
            "(?:pass|pwd|auth|bearer|secret|token|credential|(?:api|access|private|ssh)[_-]?key)";

    private static final Pattern ANY_WORD = Pattern.compile(WORD, Pattern.CASE_INSENSITIVE);
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");

    // These four match a name whose words are in lower case, with a space around each: " db pwd " for DB_PWD.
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

    /** The beginning of a reference with a default. {@code ${PW:-}}, {@code ${PW:-$OTHER}} and {@code ${PW:?why}} have none. */
    private static final Pattern WITH_DEFAULT = Pattern.compile(String.join(
            "|",
            // Shells, Spring and OpenTelemetry: ${PW:-secret}, ${PW=secret}, ${cache.login:secret}, ${env:PW:-secret}
            "\\$\\{(?:env:|file:)?+(?:\\w++-|[^}:=]*+(?:=|:(?!\\?)[-=+]?+))(?!}|\\$[A-Z_][A-Z0-9_]*+})",
            // Go templates: {{ .login | default "secret" }}
            "\\{\\{[^}]*\\bdefault\\h++\"[^\"]"));

    /** Where another program looks a secret up. */
    private static final String LOOKUP = String.join(
            "|",
            // Datadog: %%env_LOGIN%%, ENC[k8s_secret@shop/cache/login]
            "%%env_\\w++%%|ENC\\[[^\\]\\s]++]",
            // The webhook of Bank-Vaults, and the Vault plugin of Argo CD: vault:kv/cache#login, <path:kv/cache#login>
            "vault:[\\w.-]++/[\\w./-]++#[\\w.#-]++|<path:[^<>\\n]++>",
            // vals and 1Password: ref+vault://kv/cache#/login, op://shop/cache/login
            "(?:ref\\+\\w++|op)://[\\w./#?&=+-]++");

    private static final Pattern ANY_REFERENCE = Pattern.compile("(?:" + REFERENCE + ")(?![\\w])");
    private static final Pattern NO_SECRET = Pattern.compile("[\\\\\"']*(?!" + WITH_DEFAULT.pattern() + ")(?:"
            + REFERENCE + "|" + LOOKUP + "|true|false)(?:\\\\[rn\"]|[\"'])*(?:[\\s;,)@]|(?<=[\"'])[}\\]]|$)");

    /** An option that takes one word as its password: {@code -a }, {@code --requirepass }. */
    private static final String OPTION = "(?:-a|-[\\w-]*pass(?:word)?)[ \\t]+";

    /** What may stand before a password that ends at the next space: an option, or the sign in {@code on >secret}. */
    private static final String BEFORE_WORD = "(?:[ \\t][>#]|" + OPTION + ")";

    /** A regular expression, for Java and Go, that finds each mask after which {@link #hiddenIn} lets a line go on. */
    public static final String MASK_WITHIN_LINE =
            "(?:(?:[=:][ \\t]*|" + OPTION + ")[\"']\\*{8}[\"']|" + BEFORE_WORD + "\\*{8}[ \\t])";

    /** What may stand before a password that ends at its closing quote: {@code password": }, {@code --pass }. */
    private static final Pattern QUOTED_MAY_FOLLOW = Pattern.compile(".*[=:][ \\t]*|" + OPTION);

    private static final Pattern WORD_MAY_FOLLOW = Pattern.compile(BEFORE_WORD);

    /** {@code "a \" b"} or {@code 'a b'}, unless more of the same word follows. */
    private static final Pattern QUOTED =
            Pattern.compile("(?:\"(?:[^\"\\\\]|\\\\.)*+\"|'[^'\\\\]*+')(?=[\\s,;)}\\]]|$)");

    /** A word before a space, without any character that could make that space a part of it. */
    private static final Pattern PLAIN_WORD = Pattern.compile("[^\\s\"'`\\\\({]++(?=[ \\t])");

    /**
     * What may be shown after a password. A line with one password often has a second one, in a form that nothing here
     * recognises, so this lists what is harmless.
     */
    private static final Pattern HARMLESS_REST = Pattern.compile("(?:"
            + String.join(
                    "|",
                    "[\\s,;')}\\]]",
                    // The address in JSON: "host": "%%host%%", "port": 6379
                    "\"(?:host|port)\":\\h*+(?:\\d++|\"[\\w.%$-]*+\")",
                    // The command of a probe, and the rules of a user for all keys, all channels and a category.
                    "(?<=\\h)(?:ping|PING|[~&]\\*|[+-]@[a-z]++)")
            + ")*+");

    private static final Pattern NAME = Pattern.compile("[\\w.-]++");
    private static final Pattern GAP =
            Pattern.compile("(?:(?<sign>[\\\\\"']{0,2}(?:=|:\\h*+|\\h++[=:]\\h++))|[\\\\\"']{0,2}\\h++)(?=.)");
    private static final Pattern GROUP = Pattern.compile("\\S++\\h++(?=.)");
    private static final Pattern USER = Pattern.compile("[\\w.-]++:(?=.)");
    private static final Pattern CLIENT = Pattern.compile("(?i)(cli|benchmark)\\b");
    private static final Pattern ACL = Pattern.compile("(?i)\\b(set)?user\\h|^\\h*(on\\h|off\\h|>)|\\+@|~\\*");

    /** The sign before a password or its hash in the rules of a user. {@code >/tmp/log} is a redirection of a shell. */
    private static final Pattern ACL_PASSWORD =
            Pattern.compile("(?<![^\\s\"'])(?:>(?!\\s|$|&\\d|>? ?/[\\w-]+/)|#(?=\\p{XDigit}{64}))");

    /**
     * The password of {@code redis://shop:secret@cache} or {@code shop:secret@tcp(db)}. Neither {@code host:8443/me@a} nor
     * {@code git@host} has one.
     */
    private static final Pattern LOGIN = Pattern.compile("(://(?:[^\\s:@/]*+:(?!\\d{2,5}/)|(?!git@)(?=[^\\s:@/]++@))"
            + "|\\w:(?!//)(?=[^\\s\"]+@(?:tcp|unix)\\())(\\S+)@");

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

    /** Whether a reference in this text has a default, which may be a password: {@code ${PW:-secret}}. */
    public static boolean hasDefault(String text) {
        return WITH_DEFAULT.matcher(text).find();
    }

    /** Whether a text only refers to a secret, as {@code $PASSWORD} and {@code ENC[login]} do, or is true or false. */
    public static boolean isReference(String text) {
        return NO_SECRET.matcher(text).matches();
    }

    /** Whether the next word of a command is a secret. */
    public static boolean follows(List<String> words) {
        String option = words.isEmpty() ? "" : words.getLast();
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

    /**
     * A text with a mask for each secret in an address, a command line, a setting or the rules of a user: {@code
     * redis-cli -a secret ping} becomes {@code redis-cli -a ******** ping}.
     */
    public static String hiddenIn(String text) {
        String[] lines = text.split("\n", -1);
        boolean isClient = false;
        for (int i = 0; i < lines.length; i++) {
            String line = lines[i];
            BitSet hidden = new BitSet();
            markAfterNames(line, isClient, hidden);
            markInRules(line, hidden);
            LOGIN.matcher(line)
                    .results()
                    .filter(login -> !isReference(login.group(2)))
                    .forEach(login -> hidden.set(login.start(2), login.end(2)));
            lines[i] = masked(line, hidden);
            isClient = line.endsWith("\\") && (isClient || CLIENT.matcher(line).find());
        }
        return String.join("\n", lines);
    }

    /** The line with one mask for each run of hidden characters. */
    private static String masked(String line, BitSet hidden) {
        StringBuilder shown = new StringBuilder();
        int from = 0;
        for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(from)) {
            shown.append(line, from, start).append(MASK);
            from = hidden.nextClearBit(start);
        }
        return shown.append(line, from, line.length()).toString();
    }

    /**
     * Marks the characters of one secret, or the rest of the line if that may have more of it or another one.
     *
     * @param introduction what stands before the secret, from the beginning of its name
     */
    private static void mark(String line, String introduction, int start, BitSet hidden) {
        if (NO_SECRET.matcher(line).region(start, line.length()).lookingAt()) {
            return;
        }
        Matcher quoted = QUOTED.matcher(line).region(start, line.length());
        Matcher word = PLAIN_WORD.matcher(line).region(start, line.length());
        if (QUOTED_MAY_FOLLOW.matcher(introduction).matches()
                && quoted.lookingAt()
                && isHarmlessFrom(line, quoted.end())) {
            hidden.set(start + 1, quoted.end() - 1);
        } else if (WORD_MAY_FOLLOW.matcher(introduction).matches()
                && word.lookingAt()
                && isHarmlessFrom(line, word.end())) {
            hidden.set(start, word.end());
        } else {
            hidden.set(start, line.length());
        }
    }

    private static boolean isHarmlessFrom(String line, int start) {
        return HARMLESS_REST.matcher(line).region(start, line.length()).matches();
    }

    private static void markInRules(String line, BitSet hidden) {
        Matcher sign = ACL_PASSWORD.matcher(line);
        boolean areRules = ACL.matcher(line).find();
        while (areRules && hidden.length() < line.length() && sign.find()) {
            mark(line, line.substring(Math.max(0, sign.start() - 1), sign.end()), sign.end(), hidden);
        }
    }

    /** @param continuesClient whether the line before began a call of redis-cli */
    private static void markAfterNames(String line, boolean continuesClient, BitSet hidden) {
        Matcher name = NAME.matcher(line);
        boolean isClient = continuesClient;
        String before = "";
        while (hidden.length() < line.length() && name.find()) {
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
                mark(line, line.substring(name.start(), start), start, hidden);
            }
            before = name.group();
            isClient = CLIENT.matcher(before).find()
                    || isClient && !line.startsWith(";", name.end()) && !line.startsWith(" &&", name.end());
        }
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
}
