package redisha.validate.schema;

import com.networknt.schema.Error;
import com.networknt.schema.path.NodePath;
import java.util.List;
import java.util.stream.IntStream;
import redisha.finding.Position;
import redisha.finding.Secret;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import tools.jackson.databind.JsonNode;

/**
 * An error that the validator found, without the types of its library.
 *
 * @param keyword the JSON Schema keyword that failed
 * @param instance the path to the value: names ({@code String}) and indices ({@code Integer})
 * @param evaluation the path through the schema, with references followed
 * @param property the key in question for keywords about keys, otherwise empty
 * @param demand what the keyword requires
 * @param schema the schema object that has the keyword; missing when it is in another document
 * @param value the value that was checked
 */
record SchemaError(
        String keyword,
        List<Object> instance,
        List<Object> evaluation,
        String property,
        JsonNode demand,
        JsonNode schema,
        JsonNode value) {
    private static final List<String> ABOUT_A_KEY = List.of("additionalProperties", "required", "propertyNames");

    /**
     * The place of an error in a tree.
     *
     * @param where the place of the value, or of the key when the key itself is wrong
     * @param subject the dotted path
     * @param parent the dotted path of the map that has the key
     * @param key the key in question; empty when the error is about a list item
     */
    record Place(Position where, String subject, String parent, String key) {
        private Place below(Position place, String name) {
            return new Place(place, KeyPath.child(subject, name), subject, name);
        }
    }

    static SchemaError of(Error error, JsonNode root) {
        List<Object> keyword = elements(error.getSchemaLocation().getFragment());
        JsonNode schema = root;
        for (Object step : keyword.subList(0, Math.max(0, keyword.size() - 1))) {
            schema = step instanceof Integer index ? schema.path(index) : schema.path(step.toString());
        }
        return new SchemaError(
                error.getKeyword(),
                elements(error.getInstanceLocation()),
                elements(error.getEvaluationPath()),
                error.getProperty() == null ? "" : error.getProperty(),
                error.getSchemaNode(),
                schema,
                error.getInstanceNode());
    }

    private static List<Object> elements(NodePath path) {
        return IntStream.range(0, path.getNameCount())
                .mapToObj(path::getElement)
                .toList();
    }

    /** The same error for a wider choice of types. */
    SchemaError withTypes(JsonNode types) {
        return new SchemaError("type", instance, evaluation, property, types, schema, value);
    }

    /** Whether the value is harmless, or one of the choices with a typo. Near a password, not even a number is. */
    boolean mayBeQuoted() {
        if (schema.path("x-secret").asBoolean(false)) {
            return false;
        }
        List<String> choices = schema.path("enum")
                .valueStream()
                .map(choice -> choice.asString(""))
                .toList();
        return value.isBoolean()
                || SimilarWord.of(value.asString(""), choices).isPresent()
                || Shown.isHarmless(value.asString(""))
                        && !Secret.isMentionedIn(instance.toString())
                        && !instance.toString().matches("(?is).*(args|command).*");
    }

    Place place(Tree tree) {
        Place place = new Place(tree.where(), "", "", "");
        Tree at = tree;
        Position key = tree.where();
        for (Object step : instance) {
            if (step instanceof Integer index) {
                at = ((Tree.Sequence) at).items().get(index);
                place = new Place(at.where(), KeyPath.item(place.subject, index), place.subject, "");
            } else {
                Tree.Entry entry = ((Tree.Mapping) at).entries().get(step.toString());
                at = entry.value();
                key = entry.where();
                place = place.below(at.where(), entry.key());
            }
        }
        if (ABOUT_A_KEY.contains(keyword)) {
            Tree.Entry entry = ((Tree.Mapping) at).entries().get(property);
            return place.below(entry == null ? at.where() : entry.where(), property);
        }
        boolean forbiddenKey = keyword.equals("false");
        return forbiddenKey ? new Place(key, place.subject, place.parent, place.key) : place;
    }
}
