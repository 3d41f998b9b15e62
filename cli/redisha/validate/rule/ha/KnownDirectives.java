package redisha.validate.rule.ha;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.finding.Severity;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.redis.DirectiveTable;
import redisha.redis.RedisConf;
import redisha.redis.RedisWords;
import redisha.yaml.Placeholder;

/** What one version of Redis or Valkey accepts in redis.conf and sentinel.conf; {@code schemas/directives.txt} explains the kinds. */
final class KnownDirectives {
    private static final Map<String, KnownDirectives> BY_IMAGE = new ConcurrentHashMap<>();

    /** Images with other names have version numbers of their own. */
    private static final Pattern IMAGE =
            Pattern.compile("(?:.*/)?(?:redis|valkey):v?(\\d{1,3})(?:\\.(\\d{1,3}))?(?!\\d).*");

    private static final Pattern KUBERNETES_MEMORY = Pattern.compile("(\\d+)([KkMmGg])i[Bb]?");

    /** The oldest version in the table; older ones are taken for it. */
    private static final int FIRST = 600;

    /** Valkey began as this version of Redis. */
    private static final int FORK = 702;

    /** With more mistakes it may be a directive that is newer than the table. */
    private static final int MISTAKES = 2;

    private final Map<String, String> kinds = new HashMap<>();
    private final Map<String, String> later = new HashMap<>();

    /** Whether the server may know more than the table. */
    private final boolean open;

    /**
     * Why a line is refused.
     *
     * @param ofName whether the name is wrong, not what follows it
     * @param severity an error when it is certain, a warning when redisha may be too old to know the directive
     * @param problem what is wrong, a clause about the directive; it never shows a password
     * @param hint how to fix it, a whole sentence
     */
    record Fault(boolean ofName, Severity severity, String problem, String hint) {}

    /**
     * The directives of a server.
     *
     * @param image that runs it, with its tag; the newest version counts when it does not tell
     * @param modules whether the server loads modules, which have directives of their own
     */
    static KnownDirectives of(String image, boolean modules) {
        return BY_IMAGE.computeIfAbsent(modules + image, key -> new KnownDirectives(image, modules));
    }

    private KnownDirectives(String image, boolean modules) {
        String product = image.contains("valkey") ? "valkey" : "redis";
        Matcher tag = IMAGE.matcher(image);
        boolean tagged = tag.matches();
        int oldest = tagged ? number(tag.group(1) + "." + (tag.group(2) == null ? "0" : tag.group(2))) : 0;
        int version = !tagged ? Integer.MAX_VALUE : Math.max(tag.group(2) == null ? oldest + 99 : oldest, FIRST);
        int newest = number(DirectiveTable.NEWEST.get(product));
        int fork = product.equals("valkey") ? FORK : 0;
        DirectiveTable.BY_NAME.forEach((name, entries) -> entries.forEach(entry -> {
            boolean own = entry.product().equals(product);
            if (number(entry.version()) <= (own ? version : fork)) {
                kinds.put(name, entry.kinds());
            } else if (own) {
                later.putIfAbsent(name, entry.version());
            }
        }));
        open = modules || oldest > newest || image.contains("stack") || image.contains("bundle");
    }

    private static int number(String version) {
        int dot = version.indexOf('.');
        return Integer.parseInt(version.substring(0, dot)) * 100 + Integer.parseInt(version.substring(dot + 1));
    }

    /** Whether this version has a directive. */
    boolean knows(String name) {
        return kinds.containsKey(name);
    }

    /** Why the server does not start with a line. What is filled in later, such as a Helm expression, has no fault. */
    Optional<Fault> fault(String name, List<String> values) {
        // Modules call their settings module.setting.
        if (name.contains(".")
                || name.contains("$")
                || (name + values).contains("{{")
                || Placeholder.isIn(name + values)) {
            return Optional.empty();
        }
        String kind = kinds.get(name);
        if (kind == null && name.contains("-")) {
            kind = kinds.get(name.substring(0, name.indexOf('-')) + "-*");
        }
        return kind == null || kind.equals("-") ? Optional.of(unknown(name)) : wrong(kind.split(" "), values);
    }

    private Fault unknown(String name) {
        if (later.containsKey(name)) {
            String problem = "is new in version " + later.get(name) + ", and the image is older";
            return new Fault(true, Severity.ERROR, problem, "Take it out, or use a newer image.");
        }
        if (kinds.containsKey(name)) {
            return new Fault(true, Severity.ERROR, "no longer exists in this version", "Take it out.");
        }
        String prefix = name.startsWith("sentinel ") ? "sentinel " : "";
        String own = name.substring(prefix.length());
        Optional<String> similar = SimilarWord.of(
                own,
                kinds.keySet().stream()
                        .filter(each -> each.startsWith(prefix) && !each.startsWith("sentinel ", prefix.length()))
                        .map(each -> each.substring(prefix.length()))
                        .sorted()
                        .toList());
        boolean typo = !open && similar.isPresent() && SimilarWord.distance(own, similar.get()) <= MISTAKES;
        return new Fault(
                true,
                typo ? Severity.ERROR : Severity.WARNING,
                typo
                        ? "is no directive, and Redis does not start with it"
                        : "is unknown to redisha; Redis does not start with it, unless it is new or of a module",
                similar.map(word -> "Did you mean '" + word + "'?").orElse(""));
    }

    private static Optional<Fault> wrong(String[] kinds, List<String> given) {
        String last = kinds[kinds.length - 1];
        boolean repeated = last.equals("...");
        boolean any = last.equals("words");
        int count = repeated || any ? kinds.length - 1 : kinds.length;
        // One text in quotes may hold them all.
        List<String> values = given.size() == 1 && repeated ? RedisWords.split(given.get(0)) : given;
        if (any ? values.size() < count : repeated ? values.size() % count != 0 : values.size() != count) {
            return fault(
                    "takes " + count + (count == 1 ? " value" : " values") + (repeated ? " each time" : "") + ", not "
                            + values.size(),
                    adviceOnCount(kinds[0], count, values));
        }
        for (int i = 0; i < values.size() && !any; i++) {
            String value = values.get(i);
            String wanted = value.contains("$") ? "" : wanted(kinds[i % count], value);
            if (!wanted.isEmpty()) {
                String hint = hint(kinds[i % count], value);
                boolean isKnown = Shown.isHarmless(value) || !hint.isEmpty();
                return fault("takes " + wanted + (isKnown ? ", not '" + value + "'" : ""), hint);
            }
        }
        return Optional.empty();
    }

    private static String adviceOnCount(String firstKind, int count, List<String> values) {
        if (values.stream().anyMatch(value -> value.startsWith("#"))) {
            return "Give the comment a line of its own.";
        }
        if (firstKind.equals("master") && values.size() < count) {
            return "Begin with the name of the master, such as mymaster.";
        }
        if (count > 1) {
            return "Write all of them, with blanks between.";
        }
        if (!values.isEmpty()) {
            return "Put a text with blanks in double quotes.";
        }
        return wanted(firstKind, "").isEmpty()
                ? "For an empty text, write \"\"."
                : "Add the value, or remove the setting.";
    }

    private static Optional<Fault> fault(String problem, String hint) {
        return Optional.of(new Fault(false, Severity.ERROR, problem, hint));
    }

    /** What a kind of value is, in words; empty when this is one. */
    private static String wanted(String kind, String value) {
        if (kind.equals("text") || kind.equals("master")) {
            return "";
        }
        if (kind.startsWith("[")) {
            return value.matches(kind) ? "" : "text of the form " + kind;
        }
        if (kind.contains("|")) {
            List<String> words = List.of(kind.split("\\|"));
            return words.stream().anyMatch(value::equalsIgnoreCase)
                    ? ""
                    : words.size() == 2 ? String.join(" or ", words) : "one of " + String.join(", ", words);
        }
        int dots = kind.indexOf("..");
        String end = dots < 0 ? kind : kind.substring(dots + 2);
        boolean memory = end.startsWith("memory");
        long least = dots < 0 ? 0 : Long.parseLong(kind.substring(0, dots));
        long most = memory || end.isEmpty() ? Long.MAX_VALUE : Long.parseLong(end);
        OptionalLong number = memory && !value.startsWith("-") ? RedisConf.bytes(value) : whole(value);
        if (number.isPresent() && number.getAsLong() >= least && number.getAsLong() <= most
                || end.endsWith("%") && value.matches("\\d+%")) {
            return "";
        }
        String words = memory ? "an amount of memory such as 512mb" : "a whole number";
        return number.isEmpty()
                ? words
                : words + (most == Long.MAX_VALUE ? ", at least " + least : " from " + least + " to " + most);
    }

    /** As Redis reads it, without a sign for more than 0 and without zeros in front. */
    private static OptionalLong whole(String text) {
        return text.matches("0|-?[1-9]\\d{0,17}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    private static String hint(String kind, String value) {
        Matcher memory = KUBERNETES_MEMORY.matcher(value);
        if (kind.contains("memory") && memory.matches()) {
            return "Write " + memory.group(1) + memory.group(2).toLowerCase(Locale.ROOT) + "b.";
        }
        if (kind.equals("yes|no") && value.matches("(?i)on|off|true|false|0|1")) {
            return "Write " + (value.matches("(?i)on|true|1") ? "yes." : "no.");
        }
        return SimilarWord.didYouMean(value, List.of(kind.split("\\|"))).orElse("");
    }
}
