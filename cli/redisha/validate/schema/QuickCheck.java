package redisha.validate.schema;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import redisha.finding.Finding;
import redisha.yaml.Tree;

/**
 * Recognizes trees that keep to a schema without the validator, which takes longer to load than all the rest of a small run.
 * It knows the keywords that our own schemas use. When it is not certain it says no, and the validator decides. Safe for
 * several threads.
 */
public final class QuickCheck {
    private final Tree root;
    private final Function<String, Tree> definitions;
    private final boolean forObjects;
    private final Map<String, Pattern> patterns = new ConcurrentHashMap<>();

    private QuickCheck(Tree root, Function<String, Tree> definitions, boolean forObjects) {
        this.root = root;
        this.definitions = definitions;
        this.forObjects = forObjects;
    }

    /** A schema without definitions. */
    QuickCheck(Tree root) {
        this(root, name -> null, false);
    }

    /** A key with null counts as absent, as Kubernetes reads objects. */
    static QuickCheck ofKinds(Bundle bundle) {
        return new QuickCheck(null, bundle::definition, true);
    }

    /**
     * A check that loads the validator for the first tree that may have errors.
     *
     * @param schema the schema of the validator
     */
    public static Function<Tree, List<Finding>> before(Tree schema, Supplier<SchemaCheck> validator) {
        QuickCheck quick = new QuickCheck(schema);
        // Has room for one: the validator, once it is loaded.
        Map<QuickCheck, SchemaCheck> loaded = new ConcurrentHashMap<>();
        return tree -> quick.passes(tree)
                ? List.of()
                : loaded.computeIfAbsent(quick, key -> validator.get()).check(tree);
    }

    boolean passes(Tree tree) {
        return passes(root, tree);
    }

    /** Whether a tree certainly keeps to one of the definitions. */
    boolean passes(String definition, Tree tree) {
        Tree schema = definitions.apply(definition);
        return schema != null && passes(schema, tree);
    }

    private boolean passes(Tree schema, Tree tree) {
        if (!(schema instanceof Tree.Mapping map)) {
            return Boolean.TRUE.equals(value(schema));
        }
        for (Tree.Entry keyword : map.entries().values()) {
            if (!passes(keyword.key(), keyword.value(), map, tree)) {
                return false;
            }
        }
        return true;
    }

    private boolean passes(String keyword, Tree demand, Tree.Mapping schema, Tree tree) {
        return switch (keyword) {
            case "$schema", "$id", "$defs", "title", "description", "default" -> true;
            case "$ref" -> passes(text(demand).substring("#/$defs/".length()), tree);
            case "type" ->
                demand instanceof Tree.Sequence types
                        ? types.items().stream().anyMatch(type -> isOfType(text(type), tree))
                        : isOfType(text(demand), tree);
            case "properties" -> !(tree instanceof Tree.Mapping map) || entriesPass(map, schema);
            case "additionalProperties" ->
                schema.get("properties") != null || !(tree instanceof Tree.Mapping map) || entriesPass(map, schema);
            case "required" ->
                !(tree instanceof Tree.Mapping map)
                        || list(demand).stream().allMatch(key -> isGiven(map.get(text(key))));
            case "items" ->
                !(tree instanceof Tree.Sequence items) || items.items().stream().allMatch(item -> passes(demand, item));
            case "enum", "const" -> list(demand).stream().anyMatch(choice -> isSame(choice, tree));
            case "not" ->
                demand instanceof Tree.Mapping forbidden
                        && forbidden.entries().size() == 1
                        && forbidden.get("const") instanceof Tree.Scalar value
                        && !(value.value() instanceof Number)
                        && !isSame(value, tree);
            case "pattern" -> !(value(tree) instanceof String text) || matches(text(demand), text);
            case "minLength" -> !(value(tree) instanceof String text) || length(text) >= number(demand);
            case "maxLength" -> !(value(tree) instanceof String text) || length(text) <= number(demand);
            case "minItems" ->
                !(tree instanceof Tree.Sequence items) || items.items().size() >= number(demand);
            case "maxItems" ->
                !(tree instanceof Tree.Sequence items) || items.items().size() <= number(demand);
            case "uniqueItems" ->
                !(tree instanceof Tree.Sequence items)
                        || items.items().stream().map(Tree::plain).distinct().count()
                                == items.items().size();
            case "minimum", "maximum" -> isWithin(keyword, value(demand), value(tree));
            default -> keyword.startsWith("x-");
        };
    }

    /** Holds each entry against its own schema, or else against that of all others. */
    private boolean entriesPass(Tree.Mapping map, Tree.Mapping schema) {
        Tree.Mapping properties = (Tree.Mapping) schema.get("properties");
        for (Tree.Entry entry : map.entries().values()) {
            Tree own = properties == null ? null : properties.get(entry.key());
            Tree demand = own == null ? schema.get("additionalProperties") : own;
            if (demand != null && isGiven(entry.value()) && !passes(demand, entry.value())) {
                return false;
            }
        }
        return true;
    }

    private boolean isGiven(Tree tree) {
        return tree != null && (!forObjects || value(tree) != null);
    }

    private static boolean isOfType(String type, Tree tree) {
        return switch (type) {
            case "object" -> tree instanceof Tree.Mapping;
            case "array" -> tree instanceof Tree.Sequence;
            case "string" -> value(tree) instanceof String;
            case "boolean" -> value(tree) instanceof Boolean;
            case "integer" -> value(tree) instanceof Long;
            case "number" -> value(tree) instanceof Number;
            default -> value(tree) == null;
        };
    }

    /** Numbers are left to the validator, for which 1 and 1.0 are the same. */
    private static boolean isSame(Tree choice, Tree tree) {
        return !(value(choice) instanceof Number) && Objects.equals(value(choice), value(tree));
    }

    private static boolean isWithin(String keyword, Object limit, Object value) {
        if (!(value instanceof Number)) {
            return true;
        }
        return limit instanceof Long bound
                && value instanceof Long number
                && (keyword.equals("minimum") ? number >= bound : number <= bound);
    }

    /** Readers of patterns differ about line ends and other alphabets. */
    private boolean matches(String pattern, String text) {
        return text.chars().allMatch(character -> ' ' <= character && character <= '~')
                && patterns.computeIfAbsent(pattern, Pattern::compile)
                        .matcher(text)
                        .find();
    }

    /** The value of a scalar; a map or a list is itself. */
    private static Object value(Tree tree) {
        return tree instanceof Tree.Scalar scalar ? scalar.value() : tree;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static List<Tree> list(Tree value) {
        return value instanceof Tree.Sequence list ? list.items() : List.of(value);
    }

    private static long number(Tree value) {
        return Long.parseLong(text(value));
    }

    private static String text(Tree value) {
        return ((Tree.Scalar) value).source();
    }
}
