package redisha.manifest;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.finding.Shown;
import redisha.yaml.KeyPath;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/**
 * A field of an object with its place in the file. It may be absent: {@link #at} never fails, so a reader need not check
 * on the way. Null counts as absent, as it does for Kubernetes.
 */
public class Field {
    private static final int NO_ITEM = -1;

    private final Manifest manifest;
    private final Field parent;
    private final String step;
    private final int item;
    private final Tree tree;

    /** Null for a field that was reached through its parent, whose position counts then. */
    private final Position around;

    /**
     * A field that is not reached through its parent.
     *
     * @param manifest the object
     * @param path how messages write it, {@code spec.ports[0].name}; empty for the whole object
     * @param tree its value, null when it is absent
     * @param around the closest position that exists, for messages about an absent field
     */
    public Field(Manifest manifest, String path, Tree tree, Position around) {
        this(manifest, null, path, NO_ITEM, tree, around);
    }

    /** The same field, for a class that knows its type. */
    Field(Field same) {
        this(same.manifest, same.parent, same.step, same.item, same.tree, same.around);
    }

    private Field(Manifest manifest, Field parent, String step, int item, Tree tree, Position around) {
        this.manifest = manifest;
        this.parent = parent;
        this.step = step;
        this.item = item;
        this.tree = tree;
        this.around = around;
    }

    /** The whole object. */
    public static Field of(Manifest manifest) {
        return new Field(manifest, "", manifest.tree(), manifest.tree().where());
    }

    public Manifest manifest() {
        return manifest;
    }

    /** The value, null when the field is absent. */
    public Tree tree() {
        return tree;
    }

    /** {@code spec.ports[0].name}. */
    public String path() {
        if (parent == null) {
            return step;
        }
        return item == NO_ITEM ? KeyPath.child(parent.path(), step) : KeyPath.item(parent.path(), item);
    }

    /** A field below this one, one argument for each key on the way; a key may contain dots. */
    public Field at(String... keys) {
        Field field = this;
        for (String key : keys) {
            Tree below = field.tree instanceof Tree.Mapping map ? map.get(key) : null;
            field = new Field(manifest, field, key, NO_ITEM, below, null);
        }
        return field;
    }

    /** The field below this one that has this {@link #path}; if there is none, the last one on the way to it. */
    public Field closest(String path) {
        for (Field below : tree instanceof Tree.Sequence ? items() : entries().values()) {
            String own = below.path();
            if (path.equals(own) || path.startsWith(own + ".") || path.startsWith(own + "[")) {
                return below.closest(path);
            }
        }
        return this;
    }

    /** Whether there is a value other than null. */
    public boolean exists() {
        return tree != null && !(tree instanceof Tree.Scalar scalar && scalar.value() == null);
    }

    public boolean isEmptyOrAbsent() {
        if (!exists()) {
            return true;
        }
        if (tree instanceof Tree.Mapping map) {
            return map.entries().isEmpty();
        }
        return tree instanceof Tree.Sequence list ? list.items().isEmpty() : "".equals(((Tree.Scalar) tree).value());
    }

    /** The items of a list, empty for anything else. */
    public List<Field> items() {
        if (!(tree instanceof Tree.Sequence list)) {
            return List.of();
        }
        List<Field> items = new ArrayList<>(list.items().size());
        for (Tree each : list.items()) {
            items.add(new Field(manifest, this, "", items.size(), each, null));
        }
        return items;
    }

    /** The entries of a map, empty for anything else. */
    public Map<String, Field> entries() {
        if (!(tree instanceof Tree.Mapping map)) {
            return Map.of();
        }
        Map<String, Field> entries = new LinkedHashMap<>();
        map.entries()
                .forEach(
                        (key, entry) -> entries.put(key, new Field(manifest, this, key, NO_ITEM, entry.value(), null)));
        return entries;
    }

    /** The items of a list, or the values of a map. */
    public Stream<Field> children() {
        return Stream.concat(items().stream(), entries().values().stream());
    }

    /** The texts at or below this field that have a placeholder. */
    public Stream<Field> placeholders() {
        return Placeholder.isIn(textOrEmpty()) ? Stream.of(this) : children().flatMap(Field::placeholders);
    }

    /** A map of texts such as labels, where null is an empty text; other values are left out. */
    public Map<String, String> texts() {
        if (!(tree instanceof Tree.Mapping map)) {
            return Map.of();
        }
        Map<String, String> texts = new LinkedHashMap<>();
        map.entries().forEach((key, entry) -> {
            if (entry.value() instanceof Tree.Scalar scalar
                    && (scalar.value() == null || scalar.value() instanceof String)) {
                texts.put(key, scalar.value() == null ? "" : (String) scalar.value());
            }
        });
        return texts;
    }

    /** The text; empty for numbers and booleans too. */
    public Optional<String> text() {
        return tree instanceof Tree.Scalar scalar && scalar.value() instanceof String text
                ? Optional.of(text)
                : Optional.empty();
    }

    /** The text, the empty one when there is none. */
    public String textOrEmpty() {
        return text().orElse("");
    }

    /** The text; the other one when there is none, or an empty one. */
    public String textOr(String other) {
        return text().filter(text -> !text.isEmpty()).orElse(other);
    }

    /** The texts of a list, such as the words of a command; a number without quotes counts as its text. */
    public List<String> words() {
        return items().stream().map(item -> item.text().orElse(item.written())).toList();
    }

    /** The whole number. */
    public OptionalLong integer() {
        return tree instanceof Tree.Scalar scalar && scalar.value() instanceof Long number
                ? OptionalLong.of(number)
                : OptionalLong.empty();
    }

    /** The whole number, cut to the range of an int; {@code otherwise} when there is none. */
    public int integerOr(int otherwise) {
        return (int) Math.max(
                Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, integer().orElse(otherwise)));
    }

    public boolean isTrue() {
        return tree instanceof Tree.Scalar scalar && Boolean.TRUE.equals(scalar.value());
    }

    public boolean isFalse() {
        return tree instanceof Tree.Scalar scalar && Boolean.FALSE.equals(scalar.value());
    }

    /** The characters of a single value as the file has them, without quotes: {@code 0644} stays {@code 0644}. */
    public String written() {
        return tree instanceof Tree.Scalar scalar ? scalar.source() : "";
    }

    /** The position of the value; of an absent field, that of the closest field above it. */
    public Position where() {
        if (tree != null) {
            return tree.where();
        }
        return parent == null ? around : parent.where();
    }

    /** The value as plain maps, lists and single values; null when the field is absent. */
    public Object plain() {
        return tree == null ? null : tree.plain();
    }

    /** The same field of the same object; equal objects are not the same. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Field field
                && field.manifest == manifest
                && field.tree == tree
                && field.path().equals(path())
                && field.where().equals(where());
    }

    @Override
    public int hashCode() {
        return path().hashCode();
    }

    @Override
    public String toString() {
        return Shown.object(manifest.id()) + " " + Shown.name(path());
    }
}
