package redisha.values;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;

/** Values of another chart, translated by the tables in {@code schemas/other-charts.yaml}, which explain themselves. */
public final class Conversion {
    private static final String TABLES = "/schemas/other-charts.yaml";
    private static final String CONFIG = "redis.config";
    private static final Pattern ALTERNATIVES = Pattern.compile("\\(([^)]*)\\)");

    private static final Pattern FOREIGN_TEMPLATE = Pattern.compile("\\{\\{[^}]*(include |template |\\.Values)");

    /** Settings that redisha makes itself, and those that name files of another image. */
    private static final Pattern NOT_COPIED = Pattern.compile("bind|port|tls-.*|dir|protected-mode|daemonize|pidfile"
            + "|logfile|unixsocket.*|include|loadmodule|aclfile|user|rename-command|requirepass|master(auth|user)"
            + "|(replica|slave)(of|-announce-.*)|cluster-.*");

    private final ValuesSchema schema = ValuesSchema.load();
    private final MergedValues standard = MergedValues.of(schema, Profile.layers(List.of()));
    private final Tree.Mapping given;
    private final Map<String, Tree> table;

    /** What differs from the defaults: dotted keys that hold no others. */
    private final Map<String, Tree> values = new LinkedHashMap<>();

    /** Each with the keys that it is about. */
    private final Map<String, List<String>> comments = new LinkedHashMap<>();

    /**
     * Converts a file.
     *
     * @param file a path, or {@code -} for the standard input
     * @param under the key that holds the values; empty for the whole file
     * @throws UserError when these are not values of a known chart
     */
    public Conversion(String file, InputStream stdin, String under) {
        given = ValuesFile.read(
                        file,
                        stdin,
                        under,
                        new SearchedChart("redis-ha", "redis-ha"::equals, map -> false, map -> false))
                .below(under);
        Tree.Mapping charts = ValuesFile.map(TABLES, YamlReader.read(TABLES, ValuesFile.bundled(TABLES)));
        String chart = charts.entries().keySet().stream()
                .max(Comparator.comparing(name -> used(table(charts, name).keySet().stream())))
                .orElseThrow();
        table = table(charts, chart);
        if (used(table.keySet().stream()) <= used(schema.keys().stream().map(Key::path))) {
            throw new UserError(
                    given.where().source() + ": these are not values of a chart that redisha can convert",
                    "It can convert values of Bitnami's and CloudPirates' redis charts and of the official Valkey chart."
                            + " If they are below a key, name it with --under. Values of redis-ha need no conversion.");
        }
        comment("Converted from values of " + text(at(charts, chart + ".title")) + ".", "");
        table.forEach((key, action) -> {
            Tree value = at(given, key);
            Tree counts = isEmpty(value, false) ? at(charts, chart + ".defaults." + key) : value;
            if (!isEmpty(counts, false)) {
                convert(key, counts, action);
            }
        });
        explainOthers("", given);
    }

    private static Map<String, Tree> table(Tree.Mapping charts, String chart) {
        Map<String, Tree> table = new LinkedHashMap<>();
        for (String name : List.of("every", chart)) {
            Tree.Mapping keys = (Tree.Mapping) at(charts, name + ".keys");
            keys.entries().forEach((key, entry) -> alternatives(key).forEach(one -> table.put(one, entry.value())));
        }
        return table;
    }

    private static Stream<String> alternatives(String key) {
        Matcher group = ALTERNATIVES.matcher(key);
        return group.find()
                ? Stream.of(group.group(1).split("\\|"))
                        .flatMap(
                                one -> alternatives(key.substring(0, group.start()) + one + key.substring(group.end())))
                : Stream.of(key);
    }

    private long used(Stream<String> keys) {
        return keys.filter(key -> at(given, key) != null).count();
    }

    /** The value of a key; null when there is none, or when something above it is switched off. */
    private static Tree at(Tree tree, String path) {
        Tree value = tree;
        for (String key : KeyPath.keys(path)) {
            boolean counts = value == tree || key.equals("enabled") || !isOff(value);
            value = value instanceof Tree.Mapping map && counts ? map.get(key) : null;
        }
        return value;
    }

    private static boolean isOff(Tree tree) {
        return tree instanceof Tree.Mapping map
                && Stream.of("enabled", "create")
                        .map(map::get)
                        .anyMatch(flag -> flag != null && Boolean.FALSE.equals(flag.plain()));
    }

    /** @param off whether this includes what is switched off */
    private static boolean isEmpty(Tree tree, boolean off) {
        if (tree instanceof Tree.Mapping map) {
            return off && isOff(map) || map.entries().values().stream().allMatch(entry -> isEmpty(entry.value(), off));
        }
        Object value = tree == null ? null : tree.plain();
        return value == null || value.equals("") || value.equals(List.of()) || off && value.equals(false);
    }

    /** @param action what the table says; null when it says nothing about this value */
    private void convert(String key, Tree value, Tree action) {
        String text = text(action);
        if (action instanceof Tree.Sequence several) {
            several.items().forEach(one -> convert(key, value, one));
        } else if (action instanceof Tree.Mapping choices) {
            Tree choice = choices.get(text(value));
            if (choice instanceof Tree.Mapping ours) {
                put("", ours);
            } else {
                convert(key, value, choice == null ? choices.get("else") : choice);
            }
        } else if (text.isEmpty() || text.contains(" ")) {
            explain(key, value, text);
        } else if (FOREIGN_TEMPLATE.matcher(String.valueOf(value.plain())).find()) {
            explain(key, value, "Its template belongs to the other chart.");
        } else if (text.equals(CONFIG)) {
            putSettings(key, value);
        } else {
            put(text, value);
        }
    }

    private void put(String path, Tree value) {
        if (value instanceof Tree.Mapping map) {
            map.entries().forEach((name, entry) -> put(KeyPath.child(path, name), entry.value()));
        } else if (value.plain() == null || value.plain().equals(standard.plain(path))) {
            values.remove(path);
        } else {
            values.put(path, value);
        }
    }

    /** @param lines of a redis.conf, or a list of options such as {@code --maxmemory 1gb} */
    private void putSettings(String key, Tree lines) {
        String text = text(lines);
        if (lines instanceof Tree.Sequence options) {
            List<String> words = options.items().stream().map(Conversion::text).toList();
            text = String.join(" ", words).replaceAll("(^| )--", "\n");
        }
        Map<String, List<Object>> settings = new LinkedHashMap<>();
        text.lines().map(line -> line.strip().split("\\s+", 2)).forEach(words -> {
            if (NOT_COPIED.matcher(words[0]).matches()) {
                explain(key + ": " + words[0], lines, "redisha sets this itself, or it needs other files here.");
            } else if (words.length == 2 && !words[0].startsWith("#")) {
                Object value = words[1].matches("\\d{1,15}") ? Long.valueOf(words[1]) : words[1];
                settings.computeIfAbsent(words[0], name -> new ArrayList<>()).add(value);
            }
        });
        settings.forEach((name, all) ->
                put(KeyPath.child(CONFIG, name), Tree.of(all.size() == 1 ? all.get(0) : all, lines.where())));
    }

    private void explainOthers(String path, Tree tree) {
        boolean above = path.isEmpty() || table.keySet().stream().anyMatch(key -> key.startsWith(path + "."));
        if (table.containsKey(path) || tree != given && isOff(tree)) {
            return;
        }
        if (above && tree instanceof Tree.Mapping map) {
            map.entries().forEach((name, entry) -> explainOthers(KeyPath.child(path, name), entry.value()));
        } else {
            explain(path, tree, "");
        }
    }

    private void explain(String key, Tree value, String comment) {
        if (!isEmpty(value, true)) {
            String line = value.where().source().equals(TABLES)
                    ? ""
                    : " (line " + value.where().line() + ")";
            comment(comment.isEmpty() ? "There is no counterpart." : comment, key + line);
        }
    }

    private void comment(String comment, String key) {
        comments.computeIfAbsent(comment, text -> new ArrayList<>()).add(key);
    }

    /** Leaves out what makes no sense in redisha, with a comment; false when there is nothing like that. */
    public boolean leaveOut(List<Finding> findings) {
        int before = values.size();
        for (Finding finding : findings) {
            String path = finding.subject();
            boolean wrong =
                    finding.severity() == Severity.ERROR || finding.rule().equals("values/meaning");
            if (wrong && values.keySet().removeIf(key -> key.equals(path) || key.startsWith(path + "."))) {
                comment("Left out: " + finding.problem() + ".", path);
            }
        }
        return values.size() < before;
    }

    /** A values file that begins with the comments. No password is in it. */
    public String text() {
        Map<String, Tree> sorted = new LinkedHashMap<>();
        schema.root()
                .properties()
                .keySet()
                .forEach(top -> values.forEach((key, value) -> {
                    if (KeyPath.keys(key).get(0).equals(top)) {
                        sorted.put(key, value);
                    }
                }));
        Tree.Mapping none = Tree.Mapping.empty(given.where());
        MergedValues result = new MergedValues(none, none, List.of()).with(sorted);
        Map<String, List<String>> all = new LinkedHashMap<>(comments);
        all.put(
                "Write the password in the place of the stars.",
                List.copyOf(Secrets.in(result, schema).keySet()));
        StringBuilder text = new StringBuilder();
        all.forEach((comment, keys) -> {
            String start = "# ";
            String about = String.join(", ", keys);
            for (String line :
                    TextLayout.lines(about + (about.isEmpty() ? "" : ": ") + comment, TextLayout.WIDTH - 4)) {
                text.append(keys.isEmpty() ? "" : start + line + "\n");
                start = "#   ";
            }
        });
        return text + "\n" + YamlWriter.write(Secrets.masked(result.root(), schema));
    }

    private static String text(Tree tree) {
        return tree instanceof Tree.Scalar scalar ? MergedValues.written(scalar) : "";
    }
}
