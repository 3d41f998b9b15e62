package redisha.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.finding.Position;

/** A YAML value that knows where it was written. Immutable; the order of keys is the order of the text. */
public sealed interface Tree {

    Position where();

    /**
     * The value without places: {@code null}, {@code String}, {@code Boolean}, {@code Long}, {@code BigInteger}, {@code
     * Double}, {@code List<Object>} or {@code Map<String, Object>} (a {@link LinkedHashMap}).
     */
    Object plain();

    /**
     * A plain value (as {@link #plain()} gives it; other whole numbers and floats are taken too) as a tree whose
     * every part stands at one place.
     *
     * @throws IllegalArgumentException for anything else, NaN and infinities included
     */
    static Tree of(Object plain, Position where) {
        if (plain instanceof Map<?, ?> map) {
            return mapping(map, where);
        }
        if (plain instanceof List<?> list) {
            List<Tree> items = new ArrayList<>(list.size());
            list.forEach(item -> items.add(of(item, where)));
            return new Sequence(items, where);
        }
        if (plain instanceof Tree tree) {
            return tree;
        }
        return scalar(plain, where);
    }

    private static Tree mapping(Map<?, ?> map, Position where) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        map.forEach((key, value) -> {
            if (!(key instanceof String name)) {
                throw new IllegalArgumentException("no YAML key: " + key);
            }
            entries.put(name, new Entry(name, where, of(value, where)));
        });
        return new Mapping(entries, where);
    }

    private static Tree scalar(Object plain, Position where) {
        if (plain instanceof String text) {
            return new Scalar(text, text, true, where);
        }
        if (plain instanceof Number number) {
            return new Scalar(NumberText.inTree(number), NumberText.of(number), false, where);
        }
        if (plain == null || plain instanceof Boolean) {
            return new Scalar(plain, String.valueOf(plain), false, where);
        }
        throw new IllegalArgumentException("no YAML value: " + plain.getClass().getName());
    }

    /**
     * A string, number, boolean or null.
     *
     * @param value {@code null}, {@code String}, {@code Boolean}, {@code Long}, {@code BigInteger} or {@code Double}
     * @param source the characters as the user wrote them, without quotes: {@code 7.10} stays {@code 7.10}
     * @param quoted written in quotes or as a block, so always meant as text
     */
    record Scalar(Object value, String source, boolean quoted, Position where) implements Tree {
        @Override
        public Object plain() {
            return value;
        }
    }

    /** A list. */
    record Sequence(List<Tree> items, Position where) implements Tree {
        public Sequence {
            items = List.copyOf(items);
        }

        @Override
        public Object plain() {
            List<Object> plain = new ArrayList<>(items.size());
            items.forEach(item -> plain.add(item.plain()));
            return plain;
        }
    }

    /**
     * A map; each entry knows where its key was written.
     *
     * @param entries each under its own key
     */
    record Mapping(Map<String, Entry> entries, Position where) implements Tree {
        public Mapping {
            entries = Entries.copyOf(entries);
        }

        public static Mapping empty(Position where) {
            return new Mapping(Map.of(), where);
        }

        /** The value of a key, or null when the key is absent. */
        public Tree get(String key) {
            Entry entry = entries.get(key);
            return entry == null ? null : entry.value();
        }

        @Override
        public Object plain() {
            Map<String, Object> plain = new LinkedHashMap<>();
            entries.values()
                    .forEach(entry -> plain.put(entry.key(), entry.value().plain()));
            return plain;
        }
    }

    /** One key with its value. */
    record Entry(String key, Position where, Tree value) {}
}
