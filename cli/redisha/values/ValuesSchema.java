package redisha.values;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import redisha.finding.Position;
import redisha.finding.Secret;
import redisha.finding.SimilarWord;
import redisha.yaml.JsonReader;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/** Every key that a values file may have, in the order of the schema; understands the part of JSON Schema that ours uses. */
public final class ValuesSchema {
    private static final String SCHEMA = "/schemas/values.schema.json";
    private static final int MAX_DEPTH = 40;
    private static final List<String> ALTERNATIVES = List.of("anyOf", "oneOf", "allOf");

    private static final Set<String> NEED_THEIR_PARENT = Set.of(
            "enabled",
            "create",
            "name",
            "portName",
            "kind",
            "password",
            "key",
            "host",
            "port",
            "address",
            "path",
            "timeout");

    public static final Position DEFAULT = Position.of("default");

    private final Tree written;
    private final Key root;
    private final Map<String, Key> byPath = new LinkedHashMap<>();

    private ValuesSchema(Tree written) {
        this.written = written;
        this.root = key("", written, 0);
        index(root);
    }

    /** Redisha's own schema. */
    public static ValuesSchema load() {
        return Own.LOADED;
    }

    /** Read at the first use. */
    private static final class Own {
        private static final ValuesSchema LOADED =
                of(JsonReader.read(SCHEMA, schema().getBytes(StandardCharsets.UTF_8)));
    }

    /** The schema itself: JSON, draft-07. */
    public static String schema() {
        return ValuesFile.bundled(SCHEMA);
    }

    /** From a draft-07 schema. */
    static ValuesSchema of(Tree schema) {
        return new ValuesSchema(schema);
    }

    private void index(Key key) {
        for (Key property : key.properties().values()) {
            byPath.put(property.path(), property);
            index(property);
        }
    }

    /** The schema that the keys were read from. */
    public Tree written() {
        return written;
    }

    /** All keys, parents before their children. */
    public List<Key> keys() {
        return List.copyOf(byPath.values());
    }

    /** A key by its dotted path; the root for the empty path. */
    public Optional<Key> key(String path) {
        return path.isEmpty() ? Optional.of(root) : Optional.ofNullable(byPath.get(path));
    }

    public Key root() {
        return root;
    }

    /** A value that must not be printed: the schema says so, or the name does where the schema knows nothing. */
    public boolean secret(String path) {
        return key(path).map(Key::secret).orElseGet(() -> isSecretByName(path));
    }

    /** The entries of a map of passwords are passwords too. */
    private static boolean isSecretByName(String path) {
        List<String> keys = KeyPath.keys(path.replaceAll("\\[\\d+]", ""));
        int last = keys.size() - 1;
        return Secret.isKey(keys.get(last))
                || last > 0 && keys.get(last - 1).equalsIgnoreCase("passwords")
                || last > 0
                        && keys.get(last - 1).equals("config")
                        && Secret.isDirective(keys.get(last).toLowerCase(Locale.ROOT));
    }

    /** The built-in defaults as one tree; the position of each value is "default". */
    public Tree.Mapping defaults() {
        return defaults(Tree.Mapping.empty(DEFAULT));
    }

    /** The same for a user's values: what is null by default has the defaults of its parts once one of them is given. */
    Tree.Mapping defaults(Tree.Mapping given) {
        return defaults(root, given);
    }

    private static Tree.Mapping defaults(Key key, Tree.Mapping given) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        key.properties().forEach((name, property) -> {
            Tree.Mapping below = given.get(name) instanceof Tree.Mapping map ? map : null;
            Tree value = property.structured() && (below != null || !MergedValues.isNull(property.defaultValue()))
                    ? defaults(property, below == null ? Tree.Mapping.empty(DEFAULT) : below)
                    : property.defaultValue();
            if (value != null) {
                // A limit alone is also the request, unless the default adds a smaller one; and a hook has one handler.
                boolean replaced = name.equals("resources") && given.get(name) != null
                        || name.equals("lifecycle") && below != null && below.get("preStop") instanceof Tree.Mapping;
                entries.put(name, new Tree.Entry(name, DEFAULT, replaced ? Tree.Mapping.empty(DEFAULT) : value));
            }
        });
        return new Tree.Mapping(entries, DEFAULT);
    }

    /**
     * The question that helps after an unknown key, or the empty text: {@code Did you mean 'replicas'?}. A key of the
     * same parent comes first; after that one further up or down, the one closest to the top.
     */
    public String didYouMean(String parent, String name) {
        return nearest(parent, name)
                .map(key -> {
                    String keyParent = parentOf(key);
                    if (keyParent.equals(parent)) {
                        return "Did you mean '" + key.name() + "'?";
                    }
                    return "Did you mean '" + key.path() + "'" + (keyParent.isEmpty() ? " at the top level?" : "?");
                })
                .orElse(
                        hasDots(parent, name)
                                ? "Did you mean nested keys? YAML does not split a key at its dots."
                                : "");
    }

    private boolean hasDots(String parent, String name) {
        int dot = name.indexOf('.');
        return dot > 0 && byPath.containsKey(KeyPath.child(parent, name.substring(0, dot)));
    }

    /** Whether an unknown key looks like a known one with a typo, in a wrong place or with dots for nesting. */
    boolean resemblesKey(String path) {
        List<String> steps = KeyPath.keys(path);
        String name = steps.getLast();
        List<String> above = steps.subList(0, steps.size() - 1);
        Optional<Key> map = Optional.of(root);
        for (String step : above) {
            map = map.map(key -> key.below(step.replaceFirst("\\[\\d+]$", "")))
                    .map(key -> step.endsWith("]") ? key.items() : key);
        }
        String parent = String.join(".", above);
        return map.flatMap(key -> SimilarWord.of(name, key.properties().keySet()))
                        .isPresent()
                || nearest(parent, name).isPresent()
                || hasDots(parent, name);
    }

    /** The path of the known key that was probably meant by a path. */
    public Optional<String> nearest(String path) {
        int dot = path.lastIndexOf('.');
        return nearest(path.substring(0, Math.max(0, dot)), path.substring(dot + 1))
                .map(Key::path);
    }

    private Optional<Key> nearest(String parent, String name) {
        // By convention, "x-" begins the name of a key that is there for the reader, or for anchors.
        int tolerance = name.startsWith("x-") ? -1 : SimilarWord.tolerance(name);
        List<Key> close = new ArrayList<>();
        for (Key key : byPath.values()) {
            boolean needsItsParent =
                    !canBeMisplaced(key) && (parent.isEmpty() || !parentOf(key).equals(parent));
            if (needsItsParent || !canBeConfused(parent, parentOf(key))) {
                continue;
            }
            // Far away a short word is close to too many others, so it must be the same word there.
            int allowed = parentOf(key).equals(parent)
                    ? tolerance
                    : Math.min(tolerance, name.length() < 5 ? 0 : name.length() < 8 ? 1 : 2);
            if (SimilarWord.distance(name, key.name()) <= allowed) {
                close.add(key);
            }
        }
        return close.stream()
                .min(Comparator.<Key>comparingInt(key -> parentOf(key).equals(parent) ? 0 : 1)
                        .thenComparingInt(key -> SimilarWord.distance(name, key.name()))
                        .thenComparingInt(key -> KeyPath.keys(key.path()).size()))
                // One of many deep keys with that name, such as type, would be a guess.
                .filter(key ->
                        parentOf(key).equals(parent) || KeyPath.keys(key.path()).size() <= 2 || close.size() == 1);
    }

    /** What a switch, a name, a password or an address is for, only its own parent tells. */
    public static boolean canBeMisplaced(Key key) {
        return !NEED_THEIR_PARENT.contains(key.name());
    }

    /**
     * Wrong indentation moves a key up or down, and people take redis for the whole release. In any other map, a key of the same
     * name has another purpose.
     */
    private static boolean canBeConfused(String written, String right) {
        String from = written.isEmpty() ? "" : written + ".";
        String to = right.isEmpty() ? "" : right + ".";
        return from.startsWith(to)
                || to.startsWith(from)
                || written.equals("redis")
                || written.equals("sentinel") && right.equals("redis");
    }

    private static String parentOf(Key key) {
        return key.path().substring(0, Math.max(0, key.path().lastIndexOf('.')));
    }

    private Key key(String path, Tree schema, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalStateException("the schema refers to itself at " + path);
        }
        Tree.Mapping node = resolved(schema);
        Set<String> types = new LinkedHashSet<>();
        Map<String, Key> properties = new LinkedHashMap<>();
        Key anyProperty = null;
        Key items = null;
        for (Tree.Mapping part : parts(node)) {
            types.addAll(types(part.get("type")));
            if (part.get("properties") instanceof Tree.Mapping named) {
                named.entries()
                        .forEach((name, entry) ->
                                properties.put(name, key(KeyPath.child(path, name), entry.value(), depth + 1)));
            }
            Tree others = part.get("additionalProperties");
            if (others != null && !Boolean.FALSE.equals(others.plain())) {
                anyProperty = key(KeyPath.child(path, "*"), others, depth + 1);
            }
            if (part.get("items") instanceof Tree.Mapping any) {
                items = key(path + "[]", any, depth + 1);
            }
        }
        Tree preset = node.get("default");
        Tree value = preset == null ? null : Tree.of(preset.plain(), DEFAULT);
        return new Key(path, List.copyOf(types), value, node, properties, anyProperty, items);
    }

    /** The node itself and each of its alternatives. */
    private List<Tree.Mapping> parts(Tree.Mapping node) {
        List<Tree.Mapping> parts = new ArrayList<>();
        parts.add(node);
        for (String alternatives : ALTERNATIVES) {
            if (node.get(alternatives) instanceof Tree.Sequence sequence) {
                sequence.items().forEach(item -> parts.add(resolved(item)));
            }
        }
        return parts;
    }

    /** A local {@code $ref} is replaced by its target; the keys beside it win. */
    private Tree.Mapping resolved(Tree schema) {
        if (!(schema instanceof Tree.Mapping node)) {
            return Tree.Mapping.empty(schema.where());
        }
        if (node.get("$ref") == null) {
            return node;
        }
        Tree.Mapping target = (Tree.Mapping) written;
        for (String step :
                node.get("$ref").plain().toString().replaceFirst("^#/", "").split("/")) {
            target = (Tree.Mapping) target.get(step);
        }
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(target.entries());
        entries.putAll(node.entries());
        entries.remove("$ref");
        return new Tree.Mapping(entries, node.where());
    }

    private static List<String> types(Tree type) {
        if (type instanceof Tree.Sequence several) {
            return several.items().stream().map(each -> (String) each.plain()).toList();
        }
        return type == null ? List.of() : List.of((String) type.plain());
    }
}
