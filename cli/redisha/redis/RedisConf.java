package redisha.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Secret;

/** The directives of redis.conf or sentinel.conf, in their order. Any text can be read; nothing is checked. */
public record RedisConf(List<Line> lines) {
    private static final Pattern BYTES = Pattern.compile("(\\d{1,18})(b|k|kb|m|mb|g|gb|)");

    /** Names from before Redis 5, which it still accepts. */
    private static final Pattern OLD_NAME = Pattern.compile(
            "slaveof|min-slaves-(to-write|max-lag)|repl-ping-slave-period"
                    + "|slave-(read-only|priority|serve-stale-data|lazy-flush|ignore-maxmemory|announce-ip|announce-port)");

    private static final Set<String> REPEATABLE =
            Set.of("save", "client-output-buffer-limit", "rename-command", "loadmodule", "user", "include");

    /**
     * One directive.
     *
     * @param index of its line in the text, from 0
     * @param name in lower case and as it is called today; those of Sentinel have two words, such as {@code sentinel monitor}
     * @param arguments without quotes and escapes
     * @param written the arguments as they stand in the text
     */
    public record Line(int index, String name, List<String> arguments, String written) {

        /** From the words of a command line, without the two dashes; empty when there are none. */
        public static Optional<Line> of(List<String> words) {
            return read(
                    0, String.join(" ", words.stream().map(RedisWords::quoted).toList()));
        }

        /** Empty for a comment or a blank line. */
        public static Optional<Line> read(int index, String text) {
            List<String> words = RedisWords.split(text);
            if (words.isEmpty() || text.strip().startsWith("#")) {
                return Optional.empty();
            }
            int length = words.get(0).equalsIgnoreCase("sentinel") && words.size() > 1 ? 2 : 1;
            String name = currentName(String.join(" ", words.subList(0, length)));
            List<String> arguments = words.subList(length, words.size());
            // One word may hold several values: --replicaof "redis-0 6379".
            if (name.equals("replicaof") && arguments.size() == 1) {
                arguments = RedisWords.split(arguments.get(0));
            }
            String[] parts = text.strip().split("\\s+", length + 1);
            return Optional.of(new Line(index, name, arguments, parts.length > length ? parts[length] : ""));
        }

        /** Empty when there are fewer arguments. */
        public String argument(int position) {
            return position < arguments.size() ? arguments.get(position) : "";
        }

        /** The argument at a position when it is a whole number. */
        public OptionalLong number(int position) {
            return argument(position).matches("\\d{1,18}")
                    ? OptionalLong.of(Long.parseLong(argument(position)))
                    : OptionalLong.empty();
        }

        /** All arguments as one text, as CONFIG SET takes them. */
        public String value() {
            return String.join(" ", arguments);
        }

        /** Whether it adds to earlier lines of its name. Any other line replaces them. */
        public boolean isRepeatable() {
            return REPEATABLE.contains(name);
        }

        /** Whether it holds a password, or the hidden name of a command. */
        public boolean isSecret() {
            return Secret.isDirective(name)
                    || name.endsWith("rename-command") && !argument(1).isEmpty();
        }

        @Override
        public String toString() {
            return isSecret() ? name : name + " " + written;
        }
    }

    public static RedisConf parse(String text) {
        List<String> texts = text.lines().toList();
        List<Line> lines = new ArrayList<>();
        for (int index = 0; index < texts.size(); index++) {
            Line.read(index, texts.get(index)).ifPresent(lines::add);
        }
        return new RedisConf(lines);
    }

    /** Whether a text has a control character, which may begin another directive. */
    public static boolean hasLineBreak(String text) {
        return text.chars().anyMatch(c -> c < ' ' && c != '\t');
    }

    /** In lower case, and {@code replica-priority} for {@code slave-priority}. */
    public static String currentName(String written) {
        String name = written.toLowerCase(Locale.ROOT);
        return OLD_NAME.matcher(name).matches() ? name.replace("slave", "replica") : name;
    }

    /** An amount of memory: {@code 1k} is 1000, {@code 1kb} is 1024. Empty for any other text. */
    public static OptionalLong bytes(String text) {
        Matcher amount = BYTES.matcher(text.toLowerCase(Locale.ROOT));
        if (!amount.matches()) {
            return OptionalLong.empty();
        }
        long factor =
                switch (amount.group(2)) {
                    case "k" -> 1_000L;
                    case "kb" -> 1L << 10;
                    case "m" -> 1_000_000L;
                    case "mb" -> 1L << 20;
                    case "g" -> 1_000_000_000L;
                    case "gb" -> 1L << 30;
                    default -> 1L;
                };
        long number = Long.parseLong(amount.group(1));
        return OptionalLong.of(number > Long.MAX_VALUE / factor ? Long.MAX_VALUE : number * factor);
    }

    public Stream<Line> named(String name) {
        return lines.stream().filter(line -> line.name.equals(name));
    }

    /** The line that counts where Redis takes one value. */
    public Optional<Line> last(String name) {
        return named(name).reduce((earlier, later) -> later);
    }

    /** The first argument of the line that counts; empty when there is none. */
    public String text(String name) {
        return last(name).map(line -> line.argument(0)).orElse("");
    }

    /** The last argument of the line that counts, if a whole number. In a line of Sentinel it follows the group. */
    public OptionalLong number(String name) {
        return last(name)
                .map(line -> line.number(Math.max(0, line.arguments.size() - 1)))
                .orElse(OptionalLong.empty());
    }

    /** The value in effect of each directive that holds no secret, sorted by name. */
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        for (Line line : lines) {
            if (!line.isSecret()) {
                // save "" removes the earlier save points.
                boolean adds = line.isRepeatable() && !line.value().isEmpty();
                settings.merge(
                        line.name, line.value(), (earlier, later) -> adds ? (earlier + " " + later).strip() : later);
            }
        }
        return settings;
    }
}
