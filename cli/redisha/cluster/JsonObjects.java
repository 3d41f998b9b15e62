package redisha.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.manifest.ObjectList;
import redisha.yaml.Tree;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads objects from JSON one after the other, so that a cluster of any size fits into memory: each item of a list is
 * handed on before the next is read.
 */
final class JsonObjects {
    /** Names in {@code managedFields} differ from object to object, so the table of names may overflow. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build();

    /** Lists and maps that the placement of pods does not need, more than half of a cluster's JSON. */
    static final Set<String> BESIDE_PLACEMENT = Set.of(
            "managedFields",
            "conditions",
            "containerStatuses",
            "env",
            "images",
            "livenessProbe",
            "readinessProbe",
            "startupProbe",
            "volumeMounts");

    private final String source;
    private final Consumer<Manifest> objects;
    private final Set<String> skipped;
    private final JsonParser json;

    private JsonObjects(String source, Consumer<Manifest> objects, Set<String> skipped, JsonParser json) {
        this.source = source;
        this.objects = objects;
        this.skipped = skipped;
        this.json = json;
    }

    /**
     * Reads documents to the end.
     *
     * @param source what messages call it
     * @param objects takes each object, and each list after its items
     * @param skipped names of lists and maps that are left out
     * @throws IOException when the stream fails, as opposed to what is in it
     * @throws UserError when it is not JSON
     */
    static void read(String source, InputStream in, Consumer<Manifest> objects, Set<String> skipped)
            throws IOException {
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), in)) {
            new JsonObjects(source, objects, skipped, json).documents();
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (JacksonException e) {
            throw fault(source, e);
        }
    }

    private void documents() {
        while (json.nextToken() != null) {
            if (json.currentToken() == JsonToken.START_OBJECT) {
                add(object());
            } else if (json.currentToken() == JsonToken.START_ARRAY) {
                items(this::add);
            }
        }
    }

    private void add(Tree object) {
        objects.accept(new Manifest(source, (Tree.Mapping) object));
    }

    /** An object without its items, which have been handed on; those that need the kind of their list come last. */
    private Tree.Mapping object() {
        Position where = where(source, json.currentTokenLocation());
        Map<String, Tree.Entry> fields = new LinkedHashMap<>();
        List<Tree.Mapping> waiting = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName();
            if (json.nextToken() == JsonToken.START_ARRAY && field.equals("items")) {
                items(item -> {
                    if (item.get("kind") == null && !fields.containsKey("kind")) {
                        waiting.add(item);
                    } else {
                        add(ObjectList.typed(item, new Tree.Mapping(fields, where)));
                    }
                });
            } else {
                put(field, fields, where);
            }
        }
        Tree.Mapping object = new Tree.Mapping(fields, where);
        waiting.forEach(item -> add(ObjectList.typed(item, object)));
        return object;
    }

    private void items(Consumer<Tree.Mapping> consumer) {
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() == JsonToken.START_OBJECT) {
                consumer.accept(object());
            } else {
                json.skipChildren();
            }
        }
    }

    private void put(String field, Map<String, Tree.Entry> fields, Position where) {
        // A label may have one of these names; its value is a text.
        if (json.currentToken().isStructStart() && skipped.contains(field)) {
            json.skipChildren();
        } else {
            fields.put(field, new Tree.Entry(field, where, value(where)));
        }
    }

    /** @param where of the whole object */
    private Tree value(Position where) {
        return switch (json.currentToken()) {
            case START_OBJECT -> {
                Map<String, Tree.Entry> fields = new LinkedHashMap<>();
                while (json.nextToken() != JsonToken.END_OBJECT) {
                    String field = json.currentName();
                    json.nextToken();
                    put(field, fields, where);
                }
                yield new Tree.Mapping(fields, where);
            }
            case START_ARRAY -> {
                List<Tree> items = new ArrayList<>();
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(where));
                }
                yield new Tree.Sequence(items, where);
            }
            case VALUE_STRING -> Tree.of(json.getString(), where);
            case VALUE_NUMBER_INT -> Tree.of(json.getNumberValue(), where);
            case VALUE_NUMBER_FLOAT -> {
                if (Double.isInfinite(json.getDoubleValue())) {
                    throw notJson(source, json.currentLocation(), ": the number is too large");
                }
                yield Tree.of(json.getDoubleValue(), where);
            }
            case VALUE_TRUE -> Tree.of(true, where);
            case VALUE_FALSE -> Tree.of(false, where);
            default -> Tree.of(null, where);
        };
    }

    private static Position where(String source, TokenStreamLocation place) {
        return new Position(source, place.getLineNr(), place.getColumnNr());
    }

    private static UserError fault(String source, JacksonException e) {
        if (e instanceof StreamConstraintsException) {
            boolean deep = e.getOriginalMessage().contains("nesting depth");
            return new UserError(
                    source
                            + (deep
                                    ? ": the JSON is nested too deeply"
                                    : ": a name, text or number in the JSON is too long"),
                    "Give what kubectl prints with '-o json'.");
        }
        TokenStreamLocation place = e.getLocation();
        if (e instanceof UnexpectedEndOfInputException) {
            return new UserError(
                    where(source, place) + ": the JSON ends in the middle" + offset(place),
                    "It was cut off, or kubectl failed while it wrote; make it anew.");
        }
        // The parser's own message quotes the input, which can have passwords.
        return notJson(source, place, "");
    }

    private static UserError notJson(String source, TokenStreamLocation place, String reason) {
        return new UserError(
                where(source, place) + ": not JSON" + offset(place) + reason,
                "Give what kubectl prints with '-o json'.");
    }

    /** The parser counts bytes only in UTF-8. */
    private static String offset(TokenStreamLocation place) {
        return place.getByteOffset() < 0 ? "" : " (byte " + place.getByteOffset() + ")";
    }
}
