package redisha.validate.input;

import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;

/**
 * A patch of kustomize.
 *
 * @param content a part of an object, or a list of operations
 * @param target selects the objects; without it the content names one
 */
record Patch(Field content, Field target) {
    /** A part of a selector: {@code a}, {@code !a}, {@code a=b}, {@code a!=b} or {@code a notin (b, c)}. */
    private static final Pattern REQUIREMENT =
            Pattern.compile("(!?)([\\w./-]+)(?: *(!=|==?|notin|in) *(\\([^)]*\\)|[^, ]*))?");

    Field kind() {
        return target.exists() ? target.at("kind") : content.at("kind");
    }

    Field name() {
        return target.exists() ? target.at("name") : content.at("metadata", "name");
    }

    Field namespace() {
        return (target.exists() ? target : content.at("metadata")).at("namespace");
    }

    /** The keys and list positions of an operation. kustomize ignores what stands before the first slash. */
    static List<String> steps(Field operation) {
        return Stream.of(operation.at("path").textOrEmpty().split("/"))
                .skip(1)
                .filter(step -> !step.isEmpty())
                .map(step -> step.replace("~1", "/").replace("~0", "~"))
                .toList();
    }

    /** The items that the patch writes into lists of this name. */
    Stream<Field> itemsOf(String list) {
        if (content.items().isEmpty()) {
            return itemsOf(list, content);
        }
        return content.items().stream().flatMap(operation -> {
            Field value = operation.at("value");
            if (!steps(operation).contains(list)) {
                return itemsOf(list, value);
            }
            return value.items().isEmpty() ? Stream.of(value) : value.items().stream();
        });
    }

    private static Stream<Field> itemsOf(String list, Field field) {
        return Stream.concat(field.at(list).items().stream(), field.children().flatMap(each -> itemsOf(list, each)));
    }

    /** The names that its operations give to objects. */
    Stream<String> newNames() {
        return content.items().stream()
                .filter(operation -> steps(operation).equals(List.of("metadata", "name")))
                .map(operation -> operation.at("value").textOrEmpty());
    }

    boolean selects(Manifest object, List<Kustomization> around) {
        return selects(kind(), name(), object, around);
    }

    /** Whether the labels and annotations that an object is written with meet the selectors of the target. */
    boolean selectsLabelsOf(Manifest object) {
        return Stream.of("label", "annotation").allMatch(sort -> REQUIREMENT
                .matcher(target.at(sort + "Selector").textOrEmpty())
                .results()
                .allMatch(wanted -> {
                    Field value = object.at("metadata", sort + "s", wanted.group(2));
                    boolean isNegated = !wanted.group(1).isEmpty() || ("" + wanted.group(3)).matches("!=|notin");
                    return isNegated
                            != (value.exists()
                                    && (wanted.group(4) == null
                                            || List.of(wanted.group(4).split("[(), ]+"))
                                                    .contains(value.written())));
                }));
    }

    /**
     * Whether a kind and a name, each a regular expression, select an object.
     *
     * @param around the kustomizations that may have given the name a prefix or suffix
     */
    static boolean selects(Field kind, Field name, Manifest object, List<Kustomization> around) {
        return matches(kind.textOr(object.kind()), object.kind())
                && (matches(name.textOr(object.name()), object.name())
                        || isRenamed(name.textOrEmpty(), object.name(), around));
    }

    static boolean isRenamed(String wanted, String name, List<Kustomization> around) {
        return wanted.contains(name)
                && (wanted.equals(name)
                        || around.stream().anyMatch(each -> {
                            String renamed = each.at("namePrefix").textOrEmpty()
                                    + name
                                    + each.at("nameSuffix").textOrEmpty();
                            return !renamed.equals(name) && isRenamed(wanted, renamed, around);
                        }));
    }

    static boolean matches(String written, String text) {
        try {
            return written.equals(text)
                    || written.chars().anyMatch(each -> ".*+?|[(^$".indexOf(each) >= 0) && text.matches(written);
        } catch (PatternSyntaxException noPattern) {
            return false;
        }
    }
}
