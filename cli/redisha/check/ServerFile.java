package redisha.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.redis.RedisConf;
import redisha.redis.RedisWords;
import redisha.values.MergedValues;
import redisha.yaml.KeyPath;
import redisha.yaml.LiteralBlock;
import redisha.yaml.Tree;

/**
 * The lines that the user adds to redis.conf or sentinel.conf: those of {@code config}, or those of {@code customConfig}.
 *
 * @param name {@code redis} or {@code sentinel}
 * @param custom whether the lines are those of {@code customConfig}
 * @param broken the keys of {@code config} that have a line break
 * @param names of the lines, each between line breaks
 * @param complete whether the server certainly gets no more lines, from another file or its command line
 */
public record ServerFile(
        String name,
        boolean custom,
        List<Line> lines,
        List<String> broken,
        String names,
        boolean complete,
        Login login) {

    /** Several times as many as Redis has. */
    private static final int MOST = 2000;

    /**
     * One line.
     *
     * @param key of the values that it comes from
     * @param label how a message begins to say which line it is; empty in {@code config}
     * @param directive its name in lower case
     * @param name the same as it is called today, without the word {@code sentinel}
     * @param certain false when a Helm expression changes it, or may leave it out
     * @param at the place of the key's value, for a finding; {@link #nameAt} and {@link #valueAt} are more exact
     */
    public record Line(
            String key,
            String label,
            String directive,
            String name,
            List<String> arguments,
            String text,
            boolean certain,
            String at) {

        public String first() {
            return arguments.isEmpty() ? "" : arguments.get(0);
        }

        /** The last argument; in a line of Sentinel it follows the group. */
        public String value() {
            return arguments.isEmpty() ? "" : arguments.getLast();
        }

        /** The words in the first argument. */
        public List<String> innerWords() {
            return RedisWords.split(first());
        }

        public boolean balanced() {
            return RedisWords.hasBalancedQuotes(text);
        }

        public String nameAt() {
            return at + " name";
        }

        public String valueAt() {
            return at + " value";
        }
    }

    /**
     * The password of a server.
     *
     * @param prefix of the keys {@code auth} and {@code existingSecret}
     * @param key of the password itself
     * @param mark the text that the scripts replace with it
     */
    public record Login(String prefix, String key, String mark, boolean required, boolean inSecret, String literal) {
        static Login of(MergedValues values, String prefix, String key, String mark) {
            return new Login(
                    prefix,
                    key,
                    mark,
                    values.truthy(prefix + "auth"),
                    values.truthy(prefix + "existingSecret"),
                    values.text(key));
        }

        /** Never shows the password. */
        @Override
        public String toString() {
            return "Login[" + key + "]";
        }
    }

    /** The names in its lines {@code user}. */
    public List<String> users() {
        return lines.stream()
                .filter(line -> line.name().equals("user"))
                .map(Line::first)
                .toList();
    }

    static ServerFile of(MergedValues values, String server, Map<String, Position> places) {
        boolean custom = values.truthy(server + ".customConfig");
        List<String> broken = new ArrayList<>();
        List<Line> ofConfig = ofConfig(values, server + ".config", broken, places);
        List<Line> lines = custom ? ofFile(values, server + ".customConfig", places) : ofConfig;
        if (lines.size() > MOST) {
            throw new UserError(
                    values.where(server),
                    server + " has more than " + MOST + " directives",
                    "Mount them as a file, and name it with 'include'.");
        }
        String names = lines.stream().map(line -> line.name() + "\n").collect(Collectors.joining("", "\n", ""));
        boolean more = values.truthy(server + ".customArgs")
                || values.truthy(server + ".customCommand")
                || names.contains("\ninclude\n")
                || names.contains("{{");
        Login login = server.equals("redis")
                ? Login.of(values, "", "redisPassword", "replace-default-auth")
                : Login.of(values, "sentinel.", "sentinel.password", "replace-default-sentinel-auth");
        return new ServerFile(server, custom, lines, broken, names, !more, login);
    }

    private static List<Line> ofConfig(
            MergedValues values, String path, List<String> broken, Map<String, Position> places) {
        List<Line> lines = new ArrayList<>();
        if (!(values.at(path) instanceof Tree.Mapping config)) {
            return lines;
        }
        for (Tree.Entry entry : config.entries().values()) {
            String key = KeyPath.child(path, entry.key());
            for (Tree item : entry.value() instanceof Tree.Sequence list ? list.items() : List.of(entry.value())) {
                if (item.where().isBuiltIn() || !(item instanceof Tree.Scalar value) || value.value() == null) {
                    continue;
                }
                String text = entry.key() + " " + MergedValues.asDirective(value);
                if (RedisConf.hasLineBreak(text)) {
                    broken.add(key);
                    continue;
                }
                RedisConf.Line.read(0, text).ifPresent(read -> {
                    Line line = line(key, "", entry.key().toLowerCase(Locale.ROOT), read, true, lines.size());
                    places.putAll(Map.of(line.at(), item.where(), line.valueAt(), item.where()));
                    places.put(line.nameAt(), entry.where());
                    lines.add(line);
                });
            }
        }
        return lines;
    }

    private static List<Line> ofFile(MergedValues values, String key, Map<String, Position> places) {
        Tree file = values.at(key);
        boolean block = LiteralBlock.is(file, values.root());
        boolean conditional = Pattern.compile("\\{\\{-?\\s*(if|with|range|/\\*)")
                .matcher(values.text(key))
                .find();
        List<Line> lines = new ArrayList<>();
        for (RedisConf.Line read : RedisConf.parse(values.text(key)).lines()) {
            boolean certain = !conditional && !(read.name() + read.written()).contains("{{");
            Line line = line(key, "its line " + (read.index() + 1) + " ", read.name(), read, certain, lines.size());
            Position exact = block ? LiteralBlock.line(file.where(), read.index()) : file.where();
            places.putAll(Map.of(line.at(), file.where(), line.nameAt(), exact, line.valueAt(), exact));
            lines.add(line);
        }
        return lines;
    }

    private static Line line(
            String key, String label, String directive, RedisConf.Line read, boolean certain, int index) {
        String name = read.name().replace("sentinel ", "");
        return new Line(key, label, directive, name, read.arguments(), read.written(), certain, key + " " + index);
    }
}
