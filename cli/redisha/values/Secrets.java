package redisha.values;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import redisha.finding.Position;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/**
 * Finds and hides what must not be seen over somebody's shoulder or in a build log: passwords under whatever key. Whether a
 * password is set stays visible: null, false and the empty text are shown.
 */
public final class Secrets {
    static final String MASK = "********";

    /** An address: host and user are shown, the password between them is not. */
    private static final String ADDRESS = "restore.redis.source";

    private static final Pattern WITH_LOGIN =
            Pattern.compile("(?<start>\\w+://(?:[^:@/]*:)?).*(?<end>@[^@]*)", Pattern.DOTALL);
    private static final Pattern WITHOUT_LOGIN = Pattern.compile("\\w+://[\\w.-]+(:\\d+)?(/\\d*)?");
    private static final Pattern WORD = Pattern.compile("\\S++");

    /** Texts of the chart itself that stand where a password goes, and variables. */
    private static final Pattern NOT_SECRET = Pattern.compile("replace-default-|\\$[{(]|(^|[\\s\"'=:>])\\$[A-Z_]+\\b");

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
            boolean variable = name.equals("value") && isSecretName(map.get("name"));
            Tree value = isSecret && entry.value() instanceof Tree.Mapping data && name.matches("data|stringData")
                    ? hidden(data, child)
                    : tree(entry.value(), child, variable);
            entries.put(name, new Tree.Entry(name, entry.where(), value));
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
            if (secretVariable || schema.secret(path)) {
                return hidden(scalar, path);
            }
            // customConfig and extraConfig are whole configuration files, with passwords among the rest.
            return path.endsWith("Config") && scalar.value() instanceof String text
                    ? shown(scalar, path, withoutPasswords(text))
                    : scalar;
        }
        if (secretVariable) {
            return tree;
        }
        if (tree instanceof Tree.Mapping map) {
            return map(map, path);
        }
        List<Tree> items = new ArrayList<>();
        for (Tree item : ((Tree.Sequence) tree).items()) {
            items.add(tree(item, KeyPath.item(path, items.size()), false));
        }
        return new Tree.Sequence(items, tree.where());
    }

    /** Of an environment variable of a container, for example. */
    private static boolean isSecretName(Tree name) {
        return name != null
                && name.plain() instanceof String text
                && text.toLowerCase(Locale.ROOT).matches(".*(pass|secret|token|auth).*");
    }

    private Tree hidden(Tree.Scalar scalar, String path) {
        Object value = scalar.value();
        if (value == null || value.equals("") || value instanceof Boolean) {
            return scalar;
        }
        return shown(scalar, path, path.equals(ADDRESS) ? address(value.toString()) : MASK);
    }

    private Tree shown(Tree.Scalar scalar, String path, String shown) {
        List<String> lines = scalar.value().toString().lines().toList();
        List<String> shownLines = shown.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            boolean hidden = i >= shownLines.size() || !lines.get(i).equals(shownLines.get(i));
            if (hidden && !NOT_SECRET.matcher(lines.get(i)).find()) {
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
        return address.matches() ? address.group("start") + MASK + address.group("end") : MASK;
    }

    private static String withoutPasswords(String configuration) {
        String end = configuration.endsWith("\n") ? "\n" : "";
        return configuration.lines().map(Secrets::line).collect(Collectors.joining("\n", "", end));
    }

    /** {@code requirepass secret}, {@code stats auth me:secret}, {@code user me on >secret}: nothing after that word. */
    private static String line(String line) {
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            String name = word.group().toLowerCase(Locale.ROOT);
            boolean user =
                    name.equals("user") && line.substring(0, word.start()).isBlank();
            if ((user || name.contains("pass") || name.contains("auth")) && word.find()) {
                return line.substring(0, word.start()) + MASK;
            }
        }
        return line;
    }
}
