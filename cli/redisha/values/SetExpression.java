package redisha.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/**
 * One use of {@code --set}, {@code --set-string}, {@code --set-json} or {@code --set-file}. Unlike a file it can reach into
 * the lists of the layers below it.
 *
 * @param option which of the four
 * @param whole a JSON object laid over everything, as {@code --set-json '{"a": 1}'} gives it; null for the other forms
 * @param assignments what is set, from left to right
 */
public record SetExpression(SetOption option, Tree.Mapping whole, List<Assignment> assignments) implements Layer {

    public SetExpression {
        assignments = List.copyOf(assignments);
    }

    /**
     * Reads an expression.
     *
     * @param secret whether the value at a dotted path must not be shown in a position
     * @param files gives the text of a file for {@code --set-file}
     * @throws UserError when it does not follow Helm's grammar
     */
    public static SetExpression parse(
            SetOption option, String text, Predicate<String> secret, UnaryOperator<String> files) {
        return new SetReader(option, text, secret, files).read();
    }

    /**
     * One parameter of a declaration. Its tool keeps a comma in the value from beginning the next one.
     *
     * @throws UserError when it does not follow Helm's grammar
     */
    public static SetExpression of(SetOption option, String key, Position ofKey, String value, Position ofValue) {
        boolean isList = value.matches("\\{(?!\\{).*}");
        String escaped = isList ? value : value.replaceAll("(?<!\\\\),|^\\{", "\\\\$0");
        return unescaped(option, key, ofKey, escaped, ofValue);
    }

    /** The same where the tool leaves the value as it is. */
    public static SetExpression unescaped(
            SetOption option, String key, Position ofKey, String value, Position ofValue) {
        List<Assignment> placed = parse(option, key + "=" + value, path -> true, name -> name).assignments().stream()
                .map(each -> new Assignment(each.path(), placed(each.value(), ofValue), ofKey))
                .toList();
        return new SetExpression(option, null, placed);
    }

    private static Tree placed(Tree value, Position where) {
        if (value instanceof Tree.Scalar single) {
            return new Tree.Scalar(single.value(), single.source(), single.quoted(), where);
        }
        List<Tree> items = ((Tree.Sequence) value).items();
        return new Tree.Sequence(items.stream().map(item -> placed(item, where)).toList(), where);
    }

    /** What a values file would have to say to make the same change. It has the whole of a list whose item is set. */
    public Tree.Mapping changeOf(Tree.Mapping below) {
        boolean setsItem = assignments.stream()
                .flatMap(assignment -> assignment.path().stream())
                .anyMatch(Assignment.Step.Item.class::isInstance);
        return over(setsItem ? below : Tree.Mapping.empty(below.where()));
    }

    @Override
    public String name() {
        return option.flag();
    }

    @Override
    public Tree.Mapping over(Tree.Mapping below) {
        Tree.Mapping result = whole == null ? below : MergedValues.over(below, whole);
        for (Assignment assignment : assignments) {
            result = (Tree.Mapping) assignment.put(result, 0);
        }
        return result;
    }

    @Override
    public SetExpression without(Set<Position> positions) {
        return new SetExpression(
                option,
                whole == null ? null : MergedValues.without(whole, positions),
                assignments.stream()
                        .filter(assignment -> !positions.contains(assignment.where()))
                        .toList());
    }

    /** One {@code path=value}; maps and lists that are missing on the way are created. */
    record Assignment(List<Step> path, Tree value, Position where) {

        /** One step of the way to a value. */
        sealed interface Step {
            record Name(String key) implements Step {}

            record Item(int index) implements Step {}
        }

        Assignment {
            path = List.copyOf(path);
            if (path.isEmpty() || !(path.get(0) instanceof Step.Name)) {
                throw new IllegalArgumentException("a path starts with a name: " + path);
            }
        }

        /** The path as the user would write it: {@code a.b[0]}. */
        static String text(List<Step> path) {
            String text = "";
            for (Step step : path) {
                text = step instanceof Step.Name name
                        ? KeyPath.child(text, name.key())
                        : KeyPath.item(text, ((Step.Item) step).index());
            }
            return text;
        }

        private Tree put(Tree current, int depth) {
            if (depth == path.size()) {
                return value;
            }
            if (path.get(depth) instanceof Step.Name name) {
                Tree.Mapping map = map(current, depth);
                Map<String, Tree.Entry> entries = new LinkedHashMap<>(map.entries());
                entries.put(name.key(), new Tree.Entry(name.key(), where, put(map.get(name.key()), depth + 1)));
                return new Tree.Mapping(entries, where);
            }
            int index = ((Step.Item) path.get(depth)).index();
            List<Tree> items = list(current, depth);
            if (items.size() <= index) {
                items.addAll(Collections.nCopies(index + 1 - items.size(), Tree.of(null, where)));
            }
            items.set(index, put(items.get(index), depth + 1));
            return new Tree.Sequence(items, where);
        }

        private Tree.Mapping map(Tree current, int depth) {
            if (current instanceof Tree.Mapping map) {
                return map;
            }
            // A list item that is no map is replaced, as in Helm; anything else is more likely a mistake.
            boolean item = depth > 0 && path.get(depth - 1) instanceof Step.Item;
            if (current == null || MergedValues.isNull(current) || item) {
                return Tree.Mapping.empty(where);
            }
            throw mismatch(current, depth, "a map");
        }

        private List<Tree> list(Tree current, int depth) {
            if (current == null || MergedValues.isNull(current)) {
                return new ArrayList<>();
            }
            if (current instanceof Tree.Sequence sequence) {
                return new ArrayList<>(sequence.items());
            }
            throw mismatch(current, depth, "a list");
        }

        private UserError mismatch(Tree current, int depth, String needed) {
            String found = current instanceof Tree.Mapping
                    ? "a map"
                    : current instanceof Tree.Sequence ? "a list" : "a single value";
            String key = text(path.subList(0, depth));
            return new UserError(
                    where + ": " + key + " is " + found + " (from " + current.where() + "), not " + needed,
                    "Set " + key + " as a whole, or correct the path.");
        }
    }
}
