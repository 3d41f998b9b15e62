package redisha.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;

/**
 * Changes of objects, written as a map of places and values:
 *
 * <pre>{@code
 * - StatefulSet/cache spec.replicas: 4                       # an object and a place, see TreeEdit
 *   ConfigMap/cache data.'redis.conf'[port 6379]: port 6380  # a part of a text
 *   Service/cache spec.clusterIP: null                       # removes the key, the item or the line
 *   Service/other: null                                      # removes the object
 *   add: [{...}]                                             # more objects
 *   grow: {ConfigMap/cache data.x: 1000}                     # repeats a text up to this length
 * }</pre>
 *
 * <p>A place without an object is one of the first object.
 */
public final class ObjectEdit {
    private static final Pattern PLACE = Pattern.compile("(?s)(?:([A-Z]\\w*/\\S+)(?: |$))?(.*)");

    /** Keys that name no place; the last four are of {@code RuleCases} and {@code Mutant}. */
    private static final List<String> WORDS = List.of("add", "grow", "of", "each", "about", "kube");

    private ObjectEdit() {}

    /** The objects after an edit. */
    public static List<Manifest> objects(List<Manifest> objects, Field edit) {
        List<Manifest> edited = new ArrayList<>(objects);
        edit.entries().forEach((place, value) -> {
            if (!WORDS.contains(place)) {
                set(objects, edited, place, value.tree());
            }
        });
        edit.at("grow").entries().forEach((place, length) -> {
            int index = index(objects, place);
            Tree tree = TreeEdit.grow(edited.get(index).tree(), path(place), (int)
                    length.integer().orElseThrow());
            edited.set(index, manifest(tree, edited.get(index)));
        });
        edited.removeIf(Objects::isNull);
        edited.addAll(added(edit));
        return edited;
    }

    static List<Manifest> added(Field edit) {
        return edit.at("add").items().stream()
                .map(object -> new Manifest(object.where().source(), (Tree.Mapping) object.tree()))
                .toList();
    }

    /** The first object that an edit changes, as it was before; its index. */
    public static int firstChanged(List<Manifest> objects, Field edit) {
        return edit.entries().keySet().stream()
                .filter(place -> !WORDS.contains(place))
                .findFirst()
                .or(() -> edit.at("grow").entries().keySet().stream().findFirst())
                .map(place -> index(objects, place))
                .orElse(-1);
    }

    /** The index of the object that a place is in. */
    public static int index(List<Manifest> objects, String place) {
        String id = matcher(place).group(1);
        if (id == null) {
            return 0;
        }
        List<Manifest> found = objects.stream()
                .filter(object -> (object.kind() + "/" + object.name()).equals(id))
                .toList();
        assertThat(found).as(place).hasSize(1);
        return objects.indexOf(found.get(0));
    }

    private static void set(List<Manifest> objects, List<Manifest> edited, String place, Tree value) {
        int index = index(objects, place);
        Manifest object = edited.get(index);
        edited.set(
                index,
                path(place).isEmpty() ? null : manifest(TreeEdit.set(object.tree(), path(place), value), object));
    }

    private static Manifest manifest(Tree tree, Manifest before) {
        return new Manifest(before.source(), (Tree.Mapping) tree);
    }

    private static String path(String place) {
        return matcher(place).group(2);
    }

    private static Matcher matcher(String place) {
        Matcher matcher = PLACE.matcher(place);
        assertThat(matcher.matches()).as(place).isTrue();
        return matcher;
    }
}
