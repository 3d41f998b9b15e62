package redisha.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.yaml.JsonWriter;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlWriter;

/** Values as text: merged values with or without their origins, and the defaults with the meaning of each key. */
public final class ValuesText {
    /** Where the origins stand, unless a value is longer. */
    private static final int ORIGIN_COLUMN = 60;

    private static final String DEFAULTS_TITLE = "The built-in defaults of redisha."
            + " Profiles and values files change them; a key that has no default stands in a comment."
            + " So do the keys that take a login from a running release once you write them out.";

    /** Written out, their defaults let members give up a login. A copy of the defaults must not decide that. */
    private static final Set<String> LOGIN_SWITCHES = Set.of("auth", "sentinel.auth", "acl.defaultUser");

    private final Tree.Mapping values;

    private ValuesText(Tree.Mapping values) {
        this.values = values;
    }

    /** With every secret in clear text. */
    public static ValuesText withSecrets(MergedValues merged) {
        return new ValuesText(merged.withRemovals());
    }

    /** With a row of stars in the place of each secret. */
    public static ValuesText withoutSecrets(MergedValues merged, ValuesSchema schema) {
        return new ValuesText(Secrets.masked(merged.withRemovals(), schema));
    }

    public String yaml() {
        return YamlWriter.write(values);
    }

    public String json() {
        return JsonWriter.write(values);
    }

    /** One line for each value: {@code redis.port: 6379   # default}. */
    public String origins() {
        List<Origin> origins = collect("", values, values.where(), new ArrayList<>());
        int column = origins.stream()
                .mapToInt(origin -> origin.line().length())
                .filter(length -> length < ORIGIN_COLUMN)
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder();
        for (Origin origin : origins) {
            text.append(TextLayout.padded(origin.line(), column))
                    .append("  # ")
                    .append(origin.where())
                    .append('\n');
        }
        return text.toString();
    }

    /** A list of objects with {@code key}, {@code value} and {@code origin}. */
    public String originsJson() {
        List<Map<String, Object>> origins = new ArrayList<>();
        for (Origin origin : collect("", values, values.where(), new ArrayList<>())) {
            Map<String, Object> plain = new LinkedHashMap<>();
            plain.put("key", origin.path());
            plain.put("value", origin.value());
            plain.put("origin", origin.where().toString());
            origins.add(plain);
        }
        return JsonWriter.write(origins);
    }

    /**
     * One value and where it was set.
     *
     * @param value as {@link Tree#plain()} gives it; a map only when it is empty
     * @param where the position of its key
     */
    private record Origin(String path, Object value, Position where) {

        String line() {
            return path + ": " + JsonWriter.compact(value);
        }
    }

    /** One origin for each value below a map; a list is one value unless several sources wrote into it. */
    private static List<Origin> collect(String path, Tree tree, Position where, List<Origin> origins) {
        if (tree instanceof Tree.Mapping map && !map.entries().isEmpty()) {
            map.entries()
                    .forEach(
                            (name, entry) -> collect(KeyPath.child(path, name), entry.value(), entry.where(), origins));
        } else if (tree instanceof Tree.Sequence list
                && sources(list).distinct().count() > 1) {
            for (int i = 0; i < list.items().size(); i++) {
                Tree item = list.items().get(i);
                collect(KeyPath.item(path, i), item, item.where(), origins);
            }
        } else {
            origins.add(new Origin(path, tree.plain(), where));
        }
        return origins;
    }

    private static Stream<String> sources(Tree tree) {
        if (tree instanceof Tree.Mapping map && !map.entries().isEmpty()) {
            return map.entries().values().stream().flatMap(entry -> sources(entry.value()));
        }
        if (tree instanceof Tree.Sequence list && !list.items().isEmpty()) {
            return list.items().stream().flatMap(ValuesText::sources);
        }
        return Stream.of(tree.where().source());
    }

    /** The built-in defaults as a values file that says what each key means; reading it gives the defaults again. */
    public static String defaults(ValuesSchema schema) {
        return described(DEFAULTS_TITLE, schema.root(), schema.defaults(), LOGIN_SWITCHES::contains);
    }

    /**
     * Any values as such a file.
     *
     * @param inComment the paths whose values are only shown
     */
    public static String described(String title, Key root, Tree.Mapping values, Predicate<String> inComment) {
        StringBuilder out = new StringBuilder();
        comment(out, title, "");
        out.append('\n');
        section(out, root, values, "", inComment);
        return out.toString();
    }

    private static void section(
            StringBuilder out, Key section, Tree.Mapping values, String indentation, Predicate<String> inComment) {
        Set<String> names = new LinkedHashSet<>(section.properties().keySet());
        names.addAll(values.entries().keySet());
        int start = out.length();
        Topic topic = null;
        for (String name : Topic.ordered(section.path(), names)) {
            Key key = section.properties().get(name);
            String path = KeyPath.child(section.path(), name);
            Tree value = values.get(name);
            out.append(out.length() == start ? "" : "\n");
            if (section.path().isEmpty() && Topic.of(name) != topic) {
                topic = Topic.of(name);
                heading(out, topic);
            }
            if (key != null) {
                comment(out, key.description(), indentation);
            }
            Predicate<String> onlyShown = below -> inComment.test(KeyPath.child(path, below));
            if (value == null || inComment.test(path)) {
                lines(out, indentation + "# ", name, value == null ? starter(key) : value.plain());
            } else if (key != null
                    && value instanceof Tree.Mapping map
                    && (key.structured() || map.entries().keySet().stream().anyMatch(onlyShown))) {
                boolean empty = map.entries().keySet().stream().allMatch(onlyShown);
                out.append(indentation).append(name).append(empty ? ": {}\n" : ":\n");
                section(out, key, map, indentation + "  ", inComment);
            } else {
                lines(out, indentation, name, value.plain());
            }
        }
    }

    private static void heading(StringBuilder out, Topic topic) {
        out.append("# ===== ").append(topic.title()).append(" =====\n");
        if (!topic.remark().isEmpty()) {
            comment(out, topic.remark(), "");
        }
        out.append('\n');
    }

    private static void lines(StringBuilder out, String start, String name, Object value) {
        String text = YamlWriter.write(Collections.singletonMap(name, value));
        // A block that keeps its last line breaks would also keep the empty line before the next key.
        if (text.endsWith("\n\n")) {
            text = JsonWriter.compact(name) + ": " + JsonWriter.compact(value);
        }
        for (String line : text.split("\n")) {
            out.append(line.isEmpty() ? start.stripTrailing() : start + line).append('\n');
        }
    }

    /** What somebody who removes the comment sign begins with. */
    private static Object starter(Key key) {
        String type = key.types().isEmpty() ? "null" : key.types().get(0);
        return switch (type) {
            case "object" -> Map.of();
            case "array" -> List.of();
            case "string" -> "";
            case "boolean" -> false;
            default -> null;
        };
    }

    private static void comment(StringBuilder out, String text, String indentation) {
        String start = indentation + "# ";
        for (String line : TextLayout.lines(text, TextLayout.WIDTH - start.length())) {
            out.append(start).append(line).append('\n');
        }
    }
}
