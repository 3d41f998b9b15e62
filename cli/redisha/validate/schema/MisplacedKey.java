package redisha.validate.schema;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.yaml.KeyPath;
import tools.jackson.databind.JsonNode;

/**
 * Finds where an unknown key would be allowed: further out, or further in. Wrong indentation is the most common mistake.
 */
record MisplacedKey(JsonNode root) {
    private static final int DEEPEST = 3;
    private static final int MOST_PLACES = 3;

    /** A map that a tree may have, with its schema. */
    private record Level(String path, JsonNode schema) {
        boolean allows(String key) {
            return schema.path("properties").has(key);
        }

        @Override
        public String toString() {
            return path.isEmpty() ? "the top level" : path;
        }
    }

    /**
     * A whole sentence, or empty when the key is allowed nowhere near, or in too many places.
     *
     * @param schema the schema of the whole tree
     * @param root the document with all definitions
     */
    static String hint(SchemaError error, JsonNode schema, JsonNode root) {
        List<Level> places = new MisplacedKey(root).places(error, schema);
        return places.isEmpty() || places.size() > MOST_PLACES
                ? ""
                : places.stream().map(Level::toString).collect(Collectors.joining(" or ", "It belongs to ", "."));
    }

    private List<Level> places(SchemaError error, JsonNode schema) {
        String key = error.property();
        Level level = new Level("", resolved(schema));
        Level closest = level.allows(key) ? level : null;
        for (Object step : error.instance()) {
            level = step instanceof Integer index
                    ? new Level(
                            KeyPath.item(level.path(), index),
                            resolved(level.schema().path("items")))
                    : new Level(
                            KeyPath.child(level.path(), step.toString()),
                            resolved(level.schema().path("properties").path(step.toString())));
            closest = level.allows(key) ? level : closest;
        }
        return closest == null ? below(level, key) : List.of(closest);
    }

    private List<Level> below(Level start, String key) {
        List<Level> levels = List.of(start);
        for (int depth = 1; depth <= DEEPEST; depth++) {
            levels = levels.stream().flatMap(this::children).toList();
            List<Level> places =
                    levels.stream().filter(level -> level.allows(key)).toList();
            if (!places.isEmpty()) {
                return places;
            }
        }
        return List.of();
    }

    private Stream<Level> children(Level level) {
        return level.schema().path("properties").properties().stream()
                .filter(property -> !property.getKey().equals("status"))
                .map(property -> {
                    String path = KeyPath.child(level.path(), property.getKey());
                    JsonNode value = resolved(property.getValue());
                    return value.has("items")
                            ? new Level(path + "[]", resolved(value.path("items")))
                            : new Level(path, value);
                });
    }

    private JsonNode resolved(JsonNode schema) {
        String reference = schema.path("$ref").asString("");
        return reference.startsWith("#/") ? root.at(reference.substring(1)) : schema;
    }
}
