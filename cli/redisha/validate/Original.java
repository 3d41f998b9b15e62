package redisha.validate;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Manifest;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * A part of the values that may have been copied into an object, such as a key of one toleration.
 *
 * @param parent null for all values
 * @param key empty for an item of a list
 * @param start the place of the key or item
 * @param whole the list or text around it, which can be left out only as a whole; null if there is none
 */
record Original(Original parent, String path, String key, Position start, Tree value, Position whole) {

    /** All parts that the user wrote. */
    static List<Original> in(Tree values) {
        return top(values).below().filter(part -> !part.start.isBuiltIn()).toList();
    }

    /** The parts that look like the field of a finding; first those whose surroundings look most like its own. */
    static List<Original> of(Finding finding, Manifest object, List<Original> parts) {
        Original copy = top(object.tree()).closest(finding.subject());
        return parts.stream()
                .filter(part ->
                        (part.key.equals(copy.key) || part.children().findAny().isPresent())
                                && isIn(part.value, copy.value))
                .sorted(Comparator.comparingInt(part -> -likeness(part, copy)))
                .toList();
    }

    /** The place by which it is left out of the values. */
    Position removal() {
        if (whole != null) {
            return whole;
        }
        return isSection() ? start : value.where();
    }

    /** Whether the keys below it can be left out one by one. */
    boolean isSection() {
        return whole == null
                && value instanceof Tree.Mapping map
                && !map.entries().isEmpty();
    }

    Position placeOf(Finding finding) {
        return value instanceof Tree.Scalar && !finding.rule().endsWith("/unknown-key") ? value.where() : start;
    }

    private static Original top(Tree tree) {
        return new Original(null, "", "", tree.where(), tree, null);
    }

    private Stream<Original> below() {
        Stream<Original> inText =
                YamlReader.readBlock(value).map(inner -> new Original(parent, path, key, start, inner, removal()));
        return Stream.concat(children(), inText).flatMap(child -> Stream.concat(Stream.of(child), child.below()));
    }

    private Stream<Original> children() {
        if (value instanceof Tree.Mapping map) {
            return map.entries().values().stream()
                    .map(entry -> new Original(
                            this, KeyPath.child(path, entry.key()), entry.key(), entry.where(), entry.value(), whole));
        }
        List<Tree> items = value instanceof Tree.Sequence list ? list.items() : List.of();
        return IntStream.range(0, items.size())
                .mapToObj(i -> new Original(
                        this, KeyPath.item(path, i), "", items.get(i).where(), items.get(i), removal()));
    }

    private Original closest(String wanted) {
        return children()
                .filter(child -> (wanted + ".").startsWith(child.path + ".") || wanted.startsWith(child.path + "["))
                .findFirst()
                .map(child -> child.closest(wanted))
                .orElse(this);
    }

    /** The content counts for more than a key or an index, since the chart renames keys and has items of its own. */
    private static int likeness(Original part, Original copy) {
        if (part.parent == null || copy.parent == null) {
            return 0;
        }
        boolean sameStep = copy.path.endsWith(part.path.substring(part.parent.path.length()));
        return (isIn(part.value, copy.value) ? 2 : 0) + (sameStep ? 1 : 0) + likeness(part.parent, copy.parent);
    }

    /** The chart may add keys and items to what it copies. */
    private static boolean isIn(Tree part, Tree copy) {
        if (part instanceof Tree.Mapping map && copy instanceof Tree.Mapping other) {
            return map.entries().values().stream().allMatch(entry -> isIn(entry.value(), other.get(entry.key())));
        }
        if (part instanceof Tree.Sequence list && copy instanceof Tree.Sequence other) {
            return list.items().stream().allMatch(item -> other.items().stream().anyMatch(each -> isIn(item, each)));
        }
        return part instanceof Tree.Scalar one
                && copy instanceof Tree.Scalar other
                && String.valueOf(one.value()).equals(String.valueOf(other.value()));
    }
}
