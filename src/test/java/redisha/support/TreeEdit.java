package redisha.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import redisha.yaml.Tree;

/**
 * Changes one place of a tree; all others keep how and where they were written. A place is written as in {@code
 * spec.containers[redis].args[0]} or {@code data.'redis.conf'[port 6379]}: keys, in quotes when they hold a dot; an item
 * of a list by its name, its index or {@code +} for a new one; a part of a text as it stands there.
 */
public final class TreeEdit {
    private static final String NEW_ITEM = "+";

    private final String place;
    private final UnaryOperator<Tree> change;

    private TreeEdit(String place, UnaryOperator<Tree> change) {
        this.place = place;
        this.change = change;
    }

    /**
     * Writes a value; maps that are missing on the way are made. Null removes what is there: a key, an item, or each line
     * with this part of a text.
     */
    public static Tree set(Tree tree, String place, Tree value) {
        return new TreeEdit(place, there -> {
                    assertThat(exists(value) || there != null).as(place).isTrue();
                    return exists(value) ? value : null;
                })
                .along(tree, place);
    }

    /** Repeats a text up to a length. */
    static Tree grow(Tree tree, String place, int length) {
        return new TreeEdit(place, there -> {
                    String text = (String) there.plain();
                    return text(text.repeat(length / text.length() + 1).substring(0, length), there);
                })
                .along(tree, place);
    }

    private Tree along(Tree tree, String rest) {
        if (rest.isEmpty()) {
            return change.apply(tree);
        }
        if (rest.startsWith("[") && tree instanceof Tree.Scalar scalar && scalar.value() instanceof String text) {
            return text(inText(text, rest.substring(1, rest.length() - 1), tree), tree);
        }
        Matcher step = PathStep.PATTERN.matcher(rest);
        assertThat(step.lookingAt()).as(place).isTrue();
        String further = rest.substring(step.end());
        return step.group(2) != null
                ? inList(tree, step.group(2), further)
                : inMap(tree, step.group(1) != null ? step.group(1) : step.group(3), further);
    }

    private String inText(String text, String part, Tree tree) {
        assertThat(text).as(place).contains(part);
        Tree by = change.apply(tree);
        return by != null
                ? text.replace(part, String.valueOf(by.plain()))
                : text.lines()
                        .filter(line -> !line.contains(part))
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
    }

    private Tree inMap(Tree tree, String key, String further) {
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        if (exists(tree)) {
            assertThat(tree).as(place).isInstanceOf(Tree.Mapping.class);
            entries.putAll(((Tree.Mapping) tree).entries());
        }
        Tree.Entry there = entries.get(key);
        Tree value = along(there == null ? null : there.value(), further);
        if (value == null) {
            entries.remove(key);
        } else {
            entries.put(key, new Tree.Entry(key, there == null ? value.where() : there.where(), value));
        }
        return new Tree.Mapping(entries, exists(tree) ? tree.where() : value.where());
    }

    private Tree inList(Tree tree, String name, String further) {
        List<Tree> items = new ArrayList<>();
        if (exists(tree)) {
            assertThat(tree).as(place).isInstanceOf(Tree.Sequence.class);
            items.addAll(((Tree.Sequence) tree).items());
        }
        int index = name.equals(NEW_ITEM) ? items.size() : index(items, name);
        Tree value = along(index == items.size() ? null : items.get(index), further);
        if (value == null) {
            items.remove(index);
        } else if (index == items.size()) {
            items.add(value);
        } else {
            items.set(index, value);
        }
        return new Tree.Sequence(items, exists(tree) ? tree.where() : value.where());
    }

    private int index(List<Tree> items, String name) {
        List<Integer> found = new ArrayList<>();
        for (int i = 0; i < items.size(); i++) {
            boolean named = items.get(i) instanceof Tree.Mapping item
                    && item.get("name") instanceof Tree.Scalar scalar
                    && name.equals(scalar.value());
            if (name.matches("\\d+") ? i == Integer.parseInt(name) : named) {
                found.add(i);
            }
        }
        assertThat(found).as("[%s] of %s", name, place).hasSize(1);
        return found.get(0);
    }

    private static Tree text(String text, Tree there) {
        return new Tree.Scalar(text, text, true, there.where());
    }

    private static boolean exists(Tree tree) {
        return tree != null && !(tree instanceof Tree.Scalar scalar && scalar.value() == null);
    }
}
