package redisha.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.values.expression.Expression;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/**
 * The defaults with all layers laid over them, every value in the type of its key; the position of each value tells where it
 * comes from, {@code default} included. Paths are dotted; a dot inside a key is written {@code \.}.
 *
 * @param root all values
 * @param withRemovals all values, and null in the place of each default that was removed
 * @param warnings what was accepted but should be corrected, in the order of the positions
 */
public record MergedValues(Tree.Mapping root, Tree.Mapping withRemovals, List<Finding> warnings) {

    public MergedValues {
        warnings = List.copyOf(warnings);
    }

    /**
     * Merges layers, lowest first, over the defaults; without checking them against the schema.
     *
     * @throws UserError when a value is ambiguous
     */
    public static MergedValues of(ValuesSchema schema, List<Layer> layers) {
        MergedValues merged = merge(schema, layers);
        if (merged.warnings.stream().anyMatch(finding -> finding.severity() == Severity.ERROR)) {
            throw new UserError(merged.warnings);
        }
        return merged;
    }

    /** As {@link #of}, but an ambiguous value is still there and is among the findings. */
    static MergedValues merge(ValuesSchema schema, List<Layer> layers) {
        return ShortKey.applyAll(asGiven(schema, layers));
    }

    /**
     * The same without what the short keys set.
     *
     * <p>Helm merges the user's layers first and puts the result over the defaults. The order matters: a {@code null} or a
     * single value in a middle layer removes what lies below it.
     */
    static MergedValues asGiven(ValuesSchema schema, List<Layer> layers) {
        Tree.Mapping user = Tree.Mapping.empty(ValuesSchema.DEFAULT);
        for (Layer layer : layers) {
            user = layer.over(user);
        }
        TypeCorrection types = new TypeCorrection();
        Tree.Mapping given = types.withoutHarmfulNulls(user, schema.root(), "");
        Tree.Mapping defaults = schema.defaults(given);
        Tree.Mapping root = types.map(onto(defaults, given), schema.root(), "");
        return new MergedValues(
                root,
                markRemovals(root, defaults, given),
                types.findings().stream().sorted().toList());
    }

    /** The value at a path, or null when there is none. */
    public Tree at(String path) {
        Tree tree = root;
        for (String key : KeyPath.keys(path)) {
            tree = tree instanceof Tree.Mapping map ? map.get(key) : null;
        }
        return tree;
    }

    /** The same with other values at these paths. */
    public MergedValues with(Map<String, Tree> given) {
        Tree.Mapping changed = root;
        for (Map.Entry<String, Tree> entry : given.entrySet()) {
            changed = with(changed, KeyPath.keys(entry.getKey()), entry.getValue());
        }
        return new MergedValues(changed, withRemovals, warnings);
    }

    private static Tree.Mapping with(Tree.Mapping map, List<String> keys, Tree value) {
        String key = keys.get(0);
        Tree below = map.get(key);
        Tree changed = keys.size() == 1
                ? value
                : with(
                        below instanceof Tree.Mapping inner ? inner : Tree.Mapping.empty(map.where()),
                        keys.subList(1, keys.size()),
                        value);
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
        entries.put(key, new Tree.Entry(key, map.where(), changed));
        return new Tree.Mapping(entries, map.where());
    }

    /** There is a value and it is not null. */
    public boolean has(String path) {
        return plain(path) != null;
    }

    /** The position of the value at a path; for a value that is not there, of the closest map above it. */
    public Position where(String path) {
        Tree tree = root;
        for (String key : KeyPath.keys(path)) {
            Tree below = tree instanceof Tree.Mapping map ? map.get(key) : null;
            if (below == null) {
                return tree.where();
            }
            tree = below;
        }
        return tree.where();
    }

    /** The value as Java maps, lists and single values; null when there is none. */
    public Object plain(String path) {
        Tree tree = at(path);
        return tree == null ? null : tree.plain();
    }

    /** What a Helm template calls true: there, and not null, false, 0 or empty. */
    public boolean truthy(String path) {
        return Expression.isTrue(plain(path));
    }

    /** The text at a path; a number or boolean as it was written; empty when there is nothing. */
    public String text(String path) {
        Tree tree = at(path);
        return tree == null ? "" : written((Tree.Scalar) tree);
    }

    /** The whole number at a path. */
    public long integer(String path) {
        return (Long) Objects.requireNonNull(plain(path), path);
    }

    /** The boolean at a path; false for null or nothing. */
    public boolean flag(String path) {
        return Boolean.TRUE.equals(plain(path));
    }

    /** The entries of the map at a path in the order of the text; empty for null or nothing. */
    public Map<String, Tree> entries(String path) {
        Map<String, Tree> entries = new LinkedHashMap<>();
        if (at(path) instanceof Tree.Mapping map) {
            map.entries().forEach((key, entry) -> entries.put(key, entry.value()));
        }
        return entries;
    }

    /** The items of the list at a path; empty for null or nothing. */
    public List<Tree> items(String path) {
        return at(path) instanceof Tree.Sequence list ? list.items() : List.of();
    }

    /**
     * A single value as text: as the user wrote it where that is a plain number ({@code 7.10}, {@code 0700}), otherwise
     * the number that was meant ({@code 0x10} is 16, {@code 1e3} is 1000); null is empty.
     */
    public static String written(Tree.Scalar scalar) {
        Object value = scalar.value();
        if (value == null) {
            return "";
        }
        if (!(value instanceof Number) || scalar.source().matches("-?[0-9]+(\\.[0-9]+)?")) {
            return value instanceof String text ? text : scalar.source();
        }
        if (value instanceof Double number && number == Math.rint(number)) {
            return new BigDecimal(number).toBigInteger().toString();
        }
        return value instanceof BigInteger || value instanceof Long ? value.toString() : scalar.source();
    }

    /** The same for a line of redis.conf. To Helm, the number 10.0 is 10. */
    public static String asDirective(Tree.Scalar scalar) {
        return scalar.value() instanceof Number ? written(scalar).replaceFirst("\\.0+$", "") : written(scalar);
    }

    /** Whether a switch is off only because the user left it empty, which is no decision. */
    public boolean isLeftEmpty(String path) {
        return warnings.stream()
                .anyMatch(warning -> warning.rule().equals("values/null")
                        && warning.subject().equals(path));
    }

    /** The reason in {@code ignoreChecks} for the check or rule with this id; empty when it is not ignored. */
    public String reasonToIgnore(String id) {
        return plain(KeyPath.child("ignoreChecks", id)) instanceof String reason ? reason.strip() : "";
    }

    /** A layer of the user over the layers before it; a {@code null} stays as a mark until the defaults are reached. */
    static Tree.Mapping over(Tree.Mapping below, Tree.Mapping above) {
        Map<String, Tree.Entry> merged = new LinkedHashMap<>(below.entries());
        above.entries().forEach((key, entry) -> {
            boolean bothMaps = entry.value() instanceof Tree.Mapping && below.get(key) instanceof Tree.Mapping;
            Tree value = bothMaps ? over((Tree.Mapping) below.get(key), (Tree.Mapping) entry.value()) : entry.value();
            merged.put(key, new Tree.Entry(key, entry.where(), value));
        });
        return new Tree.Mapping(merged, above.where());
    }

    /** The user's values over the defaults: here a {@code null} removes the default; without a default it stays. */
    static Tree.Mapping onto(Tree.Mapping defaults, Tree.Mapping user) {
        Tree.Mapping merged = below(defaults, user);
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(merged.entries());
        // Only at the top does a null also remove a default that is null itself.
        entries.keySet().removeIf(key -> isNull(defaults.get(key)) && isNull(user.get(key)));
        return new Tree.Mapping(entries, merged.where());
    }

    private static Tree.Mapping below(Tree.Mapping defaults, Tree.Mapping user) {
        Map<String, Tree.Entry> merged = new LinkedHashMap<>(defaults.entries());
        user.entries().forEach((key, entry) -> {
            Tree standard = defaults.get(key);
            if (standard != null && !isNull(standard) && isNull(entry.value())) {
                merged.remove(key);
            } else if (standard instanceof Tree.Mapping map && entry.value() instanceof Tree.Mapping given) {
                merged.put(key, new Tree.Entry(key, entry.where(), below(map, given)));
            } else {
                merged.put(key, entry);
            }
        });
        return new Tree.Mapping(merged, user.where());
    }

    /** Merged values with a {@code null} for each default that was removed, so that as a values file they mean the same. */
    static Tree.Mapping markRemovals(Tree.Mapping merged, Tree.Mapping defaults, Tree.Mapping user) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        defaults.entries().forEach((key, standard) -> {
            Tree.Entry entry = merged.entries().getOrDefault(key, user.entries().get(key));
            if (entry != null) {
                entries.put(key, markRemovals(entry, standard.value(), user.get(key)));
            }
        });
        merged.entries().forEach(entries::putIfAbsent);
        return new Tree.Mapping(entries, merged.where());
    }

    private static Tree.Entry markRemovals(Tree.Entry merged, Tree standard, Tree user) {
        boolean maps = merged.value() instanceof Tree.Mapping && standard instanceof Tree.Mapping;
        if (!maps || !(user instanceof Tree.Mapping given)) {
            return merged;
        }
        return new Tree.Entry(
                merged.key(),
                merged.where(),
                markRemovals((Tree.Mapping) merged.value(), (Tree.Mapping) standard, given));
    }

    /** A tree without the single values and lists that stand at these positions, and the maps whose keys do. */
    static Tree.Mapping without(Tree.Mapping map, Set<Position> places) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        map.entries().forEach((key, entry) -> {
            if (entry.value() instanceof Tree.Mapping below && !below.entries().isEmpty()) {
                if (!places.contains(entry.where())) {
                    entries.put(key, new Tree.Entry(key, entry.where(), without(below, places)));
                }
            } else if (!places.contains(entry.value().where())) {
                entries.put(key, entry);
            }
        });
        return new Tree.Mapping(entries, map.where());
    }

    static boolean isNull(Tree tree) {
        return tree instanceof Tree.Scalar scalar && scalar.value() == null;
    }
}
