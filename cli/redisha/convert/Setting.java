package redisha.convert;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import redisha.values.MergedValues;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;

/**
 * One value of the other chart: a single value, a list or an empty map.
 *
 * @param key the dotted key as it is written in the file
 */
record Setting(String key, Tree value) {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[A-Za-z_]");
    private static final Pattern TEMPLATE =
            Pattern.compile("\\{\\{[^}]*(include |template |\\.Values|\\.Release\\.Name\\b|\\.Chart)");

    /** All values in a map, in their order. */
    static List<Setting> in(Tree.Mapping map) {
        List<Setting> all = new ArrayList<>();
        collect("", map, all);
        return all;
    }

    private static void collect(String path, Tree.Mapping map, List<Setting> all) {
        map.entries().forEach((name, entry) -> {
            if (entry.value() instanceof Tree.Mapping below && !below.entries().isEmpty()) {
                collect(KeyPath.child(path, name), below, all);
            } else {
                all.add(new Setting(KeyPath.child(path, name), entry.value()));
            }
        });
    }

    /** Whether a dotted key is the other one, or below it. */
    static boolean isWithin(String key, String other) {
        return key.startsWith(other) && (key.length() == other.length() || key.charAt(other.length()) == '.');
    }

    /** A single value as text, with one spelling for true and false; empty for anything else. */
    static String text(Tree tree) {
        if (tree instanceof Tree.Scalar scalar) {
            return scalar.value() instanceof Boolean flag ? flag.toString() : MergedValues.written(scalar);
        }
        return "";
    }

    String text() {
        return text(value);
    }

    /** The items of a list, or the single value. */
    List<String> texts() {
        return value instanceof Tree.Sequence list
                ? list.items().stream().map(item -> text(item)).toList()
                : List.of(text());
    }

    /** The chart has this value; the user did not write it. */
    boolean isDefault() {
        return value.where().source().equals(SourceChart.TABLES);
    }

    boolean isEmpty() {
        Object plain = value.plain();
        return plain == null || List.of("", List.of(), Map.of()).contains(plain);
    }

    /** A variable that Flux, Terraform or envsubst replaces before Helm sees the value. */
    boolean hasVariable() {
        return VARIABLE.matcher(String.valueOf(value.plain())).find();
    }

    /** An expression that gives another result, or none, outside of the old release. */
    boolean hasTemplate() {
        return TEMPLATE.matcher(String.valueOf(value.plain())).find();
    }
}
