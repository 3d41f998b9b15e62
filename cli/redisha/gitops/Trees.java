package redisha.gitops;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.validate.input.Overlay;
import redisha.values.Key;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Changes trees so that each value keeps the place where it was written. */
final class Trees {
    private Trees() {}

    /** A value below some keys. */
    static Tree.Mapping nested(List<String> keys, Position ofKeys, Tree value) {
        Tree below = keys.size() == 1 ? value : nested(keys.subList(1, keys.size()), ofKeys, value);
        return (Tree.Mapping) Tree.of(Map.of(keys.get(0), below), ofKeys);
    }

    /** A tree and all that is in it. */
    static Stream<Tree> parts(Tree tree) {
        Stream<Tree> inner = Stream.concat(field(tree).children().map(Field::tree), YamlReader.readBlock(tree));
        return Stream.concat(Stream.of(tree), inner.flatMap(Trees::parts));
    }

    /** The places of all keys and values. */
    static Stream<Position> places(Tree tree) {
        return parts(tree)
                .flatMap(part -> Stream.concat(
                        Stream.of(part.where()),
                        part instanceof Tree.Mapping map
                                ? map.entries().values().stream().map(Tree.Entry::where)
                                : Stream.empty()));
    }

    static Field field(Tree tree) {
        return new Field(null, "", tree, tree.where());
    }

    /** The entries that another map lacks, or has with another value. */
    static Tree.Mapping difference(Tree.Mapping map, Tree.Mapping other) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        map.entries().forEach((key, entry) -> {
            // Resources replace their default as a whole.
            if (entry.value() instanceof Tree.Mapping inner
                    && other.get(key) instanceof Tree.Mapping known
                    && !key.equals("resources")) {
                Tree.Mapping rest = difference(inner, known);
                if (!rest.entries().isEmpty()) {
                    entries.put(key, new Tree.Entry(key, entry.where(), rest));
                }
            } else if (!Objects.equals(
                    entry.value().plain(), field(other).at(key).plain())) {
                entries.put(key, entry);
            }
        });
        return new Tree.Mapping(entries, map.where());
    }

    /** Without the keys that the schema lacks. */
    static Tree.Mapping knownTo(Key schema, Tree.Mapping map) {
        if (!schema.structured()) {
            return map;
        }
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
        entries.keySet().retainAll(schema.properties().keySet());
        entries.replaceAll((key, entry) -> entry.value() instanceof Tree.Mapping inner
                ? new Tree.Entry(key, entry.where(), knownTo(schema.properties().get(key), inner))
                : entry);
        return new Tree.Mapping(entries, map.where());
    }

    /** Without the keys and single values at these places, and the lists that have them. */
    static Tree.Mapping without(Tree.Mapping map, Set<Position> places) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
        entries.values()
                .removeIf(entry -> places.contains(entry.where())
                        || field(entry.value()).entries().isEmpty()
                                && places(entry.value()).anyMatch(places::contains));
        entries.replaceAll((key, entry) -> entry.value() instanceof Tree.Mapping inner
                ? new Tree.Entry(key, entry.where(), without(inner, places))
                : entry);
        return new Tree.Mapping(entries, map.where());
    }

    /** A merge patch, as for a custom resource: null removes a key, and a list replaces a list. */
    static Tree.Mapping merged(Tree below, Tree.Mapping patch) {
        Tree.Mapping start =
                below instanceof Tree.Mapping map && !directive(patch).equals("replace")
                        ? map
                        : Tree.Mapping.empty(patch.where());
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(start.entries());
        patch.entries().forEach((key, entry) -> {
            if (key.equals("$patch")
                    || !field(entry.value()).exists()
                    || directive(entry.value()).equals("delete")) {
                entries.remove(key);
            } else {
                Tree value = entry.value() instanceof Tree.Mapping map ? merged(start.get(key), map) : entry.value();
                entries.put(key, new Tree.Entry(key, entry.where(), value));
            }
        });
        return new Tree.Mapping(entries, start.where());
    }

    static String directive(Tree patch) {
        return field(patch).at("$patch").textOrEmpty();
    }

    /** The result of add, replace or remove of RFC 6902; empty for another operation, or a path that leads nowhere. */
    static Optional<Tree> operated(Tree tree, Field operation) {
        List<String> steps = Overlay.steps(operation);
        String verb = operation.at("op").textOrEmpty();
        boolean isKnown = verb.equals("remove")
                || verb.matches("add|replace") && operation.at("value").tree() != null;
        return isKnown && !steps.isEmpty() ? operated(tree, steps, operation) : Optional.empty();
    }

    private static Optional<Tree> operated(Tree tree, List<String> steps, Field operation) {
        if (steps.isEmpty()) {
            return Optional.of(operation.at("value").tree());
        }
        if (!(tree instanceof Tree.Mapping map)) {
            return tree instanceof Tree.Sequence list ? inList(list, steps, operation) : Optional.empty();
        }
        String key = steps.get(0);
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
        if (endsHere("remove", steps, operation)) {
            entries.remove(key);
            return Optional.of(new Tree.Mapping(entries, map.where()));
        }
        return operated(map.get(key), steps.subList(1, steps.size()), operation).map(value -> {
            Position where = entries.containsKey(key)
                    ? entries.get(key).where()
                    : operation.at("path").where();
            entries.put(key, new Tree.Entry(key, where, value));
            return new Tree.Mapping(entries, map.where());
        });
    }

    private static Optional<Tree> inList(Tree.Sequence list, List<String> steps, Field operation) {
        List<Tree> items = new ArrayList<>(list.items());
        int index = steps.get(0).matches("\\d{1,9}") ? Integer.parseInt(steps.get(0)) : items.size();
        if (endsHere("add", steps, operation) && index <= items.size()) {
            items.add(index, operation.at("value").tree());
        } else if (index >= items.size()) {
            return Optional.empty();
        } else if (endsHere("remove", steps, operation)) {
            items.remove(index);
        } else {
            return operated(items.get(index), steps.subList(1, steps.size()), operation)
                    .map(value -> {
                        items.set(index, value);
                        return new Tree.Sequence(items, list.where());
                    });
        }
        return Optional.of(new Tree.Sequence(items, list.where()));
    }

    private static boolean endsHere(String verb, List<String> steps, Field operation) {
        return steps.size() == 1 && operation.at("op").textOrEmpty().equals(verb);
    }

    /** The single values of a tree. */
    static Stream<Tree.Scalar> scalars(Tree tree) {
        return leaves(field(tree)).map(leaf -> (Tree.Scalar) leaf.tree());
    }

    /** The same with their paths. */
    static Stream<Field> leaves(Field field) {
        return field.tree() instanceof Tree.Scalar
                ? Stream.of(field)
                : field.children().flatMap(Trees::leaves);
    }

    /** The same map with other single values. */
    static Tree.Mapping withScalars(Tree.Mapping map, UnaryOperator<Tree.Scalar> change) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
        entries.replaceAll((key, entry) -> new Tree.Entry(key, entry.where(), changed(entry.value(), change)));
        return new Tree.Mapping(entries, map.where());
    }

    private static Tree changed(Tree tree, UnaryOperator<Tree.Scalar> change) {
        if (tree instanceof Tree.Sequence list) {
            return new Tree.Sequence(
                    list.items().stream().map(item -> changed(item, change)).toList(), list.where());
        }
        return tree instanceof Tree.Mapping map ? withScalars(map, change) : change.apply((Tree.Scalar) tree);
    }
}
