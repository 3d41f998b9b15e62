package redisha.values;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.finding.Position;
import redisha.finding.Secret;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/**
 * Finds and hides each {@link Secret} in values. Whether a password is set stays visible: null, false and the empty text
 * are shown.
 */
public final class Secrets {
    /** An address: host and user are shown, the password between them is not. */
    private static final String ADDRESS = "restore.redis.source";

    private static final Pattern WITH_LOGIN =
            Pattern.compile("(?<start>\\w+://(?:[^:@/]*:)?).*(?<end>@[^@]*)", Pattern.DOTALL);
    private static final Pattern WITHOUT_LOGIN = Pattern.compile("\\w+://[\\w.-]+(:\\d+)?(/\\d*)?");

    /** In the rules of a user, a bare word that is no rule is a password that has lost its sign. */
    private static final Pattern NO_RULE = Pattern.compile(
            "(?i)(?<!\\S)(?!(?:on|off|all\\w+|no\\w+|reset\\w*|clearselectors|(?:skip-)?sanitize-payload)\\b)\\w.*");

    private final ValuesSchema schema;
    private final Map<String, Position> places = new LinkedHashMap<>();

    private Secrets(ValuesSchema schema) {
        this.schema = schema;
    }

    /** The dotted path of each secret, with its position. */
    public static Map<String, Position> in(MergedValues values, ValuesSchema schema) {
        Secrets secrets = new Secrets(schema);
        secrets.map(values.root(), "");
        return secrets.places;
    }

    /** The values with a row of stars in the place of each secret. */
    public static Tree.Mapping masked(Tree.Mapping values, ValuesSchema schema) {
        return new Secrets(schema).map(values, "");
    }

    private Tree.Mapping map(Tree.Mapping map, String path) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        boolean isSecret =
                map.get("kind") != null && "Secret".equals(map.get("kind").plain());
        map.entries().forEach((name, entry) -> {
            String child = KeyPath.child(path, name);
            boolean variable = name.equals("value")
                    && map.get("name") instanceof Tree.Scalar its
                    && Secret.isName(its.source())
                    && !(entry.value() instanceof Tree.Scalar text && Secret.isReference(text.source()));
            Tree value = isSecret && entry.value() instanceof Tree.Mapping data && name.matches("data|stringData")
                    ? hidden(data, child)
                    : entry.value() instanceof Tree.Sequence list
                            ? list(list, child, name.equals("args") ? words(map.get("command")) : List.of())
                            : tree(entry.value(), child, variable);
            String key = Secret.hiddenIn(name);
            entries.put(key, new Tree.Entry(key, entry.where(), value));
        });
        return new Tree.Mapping(entries, map.where());
    }

    /** The data of a Secret among the extra objects. */
    private Tree.Mapping hidden(Tree.Mapping data, String path) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        data.entries()
                .forEach((name, entry) -> entries.put(
                        name,
                        new Tree.Entry(name, entry.where(), tree(entry.value(), KeyPath.child(path, name), true))));
        return new Tree.Mapping(entries, data.where());
    }

    private Tree tree(Tree tree, String path, boolean secretVariable) {
        if (tree instanceof Tree.Scalar scalar) {
            if (secretVariable || schema.secret(path) && !isReferenceInAnnotation(scalar, path)) {
                return hidden(scalar, path);
            }
            if (!(scalar.value() instanceof String text) || scalar.where().isBuiltIn()) {
                return scalar;
            }
            String shown = Secret.hiddenIn(text);
            shown = path.matches("acl\\.users.*\\.rules")
                    ? NO_RULE.matcher(shown).replaceFirst(Secret.MASK)
                    : shown;
            return shown.equals(text) ? scalar : shown(scalar, path, shown);
        }
        return tree instanceof Tree.Mapping map ? map(map, path) : list((Tree.Sequence) tree, path, List.of());
    }

    /** The program that reads an annotation may look the password up. In the chart's own keys, any text is the password. */
    private static boolean isReferenceInAnnotation(Tree.Scalar scalar, String path) {
        return path.contains("nnotations.") && Secret.isReference(scalar.source());
    }

    /** @param command the words before the first item, if the items are arguments */
    private Tree list(Tree.Sequence list, String path, List<String> command) {
        List<String> words = new ArrayList<>(command);
        List<Tree> items = new ArrayList<>();
        for (Tree item : list.items()) {
            String word = item instanceof Tree.Scalar text ? text.source() : "";
            items.add(tree(item, KeyPath.item(path, items.size()), Secret.follows(words) && !Secret.isReference(word)));
            words.add(word);
        }
        return new Tree.Sequence(items, list.where());
    }

    private static List<String> words(Tree command) {
        return command instanceof Tree.Sequence list
                ? list.items().stream()
                        .map(word -> String.valueOf(word.plain()))
                        .toList()
                : List.of();
    }

    private Tree hidden(Tree.Scalar scalar, String path) {
        Object value = scalar.value();
        if (value == null || value.equals("") || value instanceof Boolean) {
            return scalar;
        }
        return shown(scalar, path, path.equals(ADDRESS) ? address(value.toString()) : Secret.MASK);
    }

    private Tree shown(Tree.Scalar scalar, String path, String shown) {
        List<String> lines = scalar.value().toString().lines().toList();
        List<String> shownLines = shown.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            boolean hidden = i >= shownLines.size() || !lines.get(i).equals(shownLines.get(i));
            if (hidden && !Secret.hasReference(lines.get(i))) {
                places.put(path, scalar.where());
            }
        }
        return new Tree.Scalar(shown, shown, true, scalar.where());
    }

    private static String address(String text) {
        if (WITHOUT_LOGIN.matcher(text).matches()) {
            return text;
        }
        Matcher address = WITH_LOGIN.matcher(text);
        return address.matches() ? address.group("start") + Secret.MASK + address.group("end") : Secret.MASK;
    }
}
