package redisha.validate.schema;

import com.networknt.schema.SchemaException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ObjectList;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Schemas in files of the user, which may be broken: a JSON schema, or CustomResourceDefinitions. */
final class SchemaFile {
    private static final String DEFINITION = "CustomResourceDefinition";
    private static final List<String> KEYS_OF_EVERY_OBJECT = List.of("apiVersion", "kind", "metadata");

    /**
     * The schema of a file whose name says that it is for this {@code group/version Kind}.
     *
     * @throws UserError when the file has no schema, or a broken one, with the place
     */
    static SchemaCheck read(Path file, String kind) {
        List<Tree> documents = YamlReader.read(file);
        if (documents.size() != 1 || !(documents.get(0) instanceof Tree.Mapping schema)) {
            throw new UserError(
                    file + ": this is no JSON schema", "A schema is one map, such as {\"type\": \"object\"}.");
        }
        Manifest object = new Manifest(file.toString(), schema);
        if (!object.kind().equals(DEFINITION) && !ObjectList.is(schema)) {
            return check(schema, SchemaCheck.json(schema));
        }
        Tree.Mapping defined = definitions(file).get(kind);
        if (defined == null) {
            throw new UserError(
                    file + ": it has no schema for " + kind,
                    "A CustomResourceDefinition needs that version in spec.versions, with schema.openAPIV3Schema.");
        }
        return ofDefinition(defined);
    }

    /** The schemas of the CustomResourceDefinitions in a file, by {@code group/version Kind}. */
    static Map<String, Tree.Mapping> definitions(Path file) {
        Map<String, Tree.Mapping> schemas = new LinkedHashMap<>();
        for (Tree object : objects(file)) {
            if (object instanceof Tree.Mapping map) {
                Manifest definition = new Manifest(file.toString(), map);
                Field spec = definition.at("spec");
                for (Field version : spec.at("versions").items()) {
                    if (definition.kind().equals(DEFINITION)
                            && version.at("schema", "openAPIV3Schema").tree() instanceof Tree.Mapping schema) {
                        String apiVersion = spec.at("group").textOrEmpty() + "/"
                                + version.at("name").textOrEmpty();
                        schemas.put(apiVersion + " " + spec.at("names", "kind").textOrEmpty(), schema);
                    }
                }
            }
        }
        return schemas;
    }

    private static List<Tree> objects(Path file) {
        return YamlReader.read(file).stream()
                .flatMap(document -> document instanceof Tree.Mapping map && ObjectList.is(map)
                        ? ObjectList.items(map).stream()
                        : Stream.of(document))
                .toList();
    }

    /**
     * The check that an API server does for a custom resource: keys that the schema does not name are unknown (<a
     * href="https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/">structural
     * schemas and pruning</a>).
     *
     * @throws UserError when the schema is broken
     */
    static SchemaCheck ofDefinition(Tree.Mapping openApi) {
        JsonNode schema = SchemaCheck.json(openApi);
        close(schema);
        allow(schema, KEYS_OF_EVERY_OBJECT);
        return check(openApi, schema);
    }

    /** Turns OpenAPI 3.0 with the extensions of Kubernetes into JSON Schema. */
    private static void close(JsonNode node) {
        if (!(node instanceof ObjectNode schema)) {
            return;
        }
        schema.path("properties").forEach(SchemaFile::close);
        close(schema.path("items"));
        close(schema.path("additionalProperties"));
        if (schema.path("x-kubernetes-embedded-resource").asBoolean(false)) {
            allow(schema, KEYS_OF_EVERY_OBJECT);
        }
        if (schema.has("properties")
                && !schema.has("additionalProperties")
                && !schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false)) {
            schema.put("additionalProperties", false);
        }
        // The API server fills in defaults before it looks for what is required.
        if (schema.get("required") instanceof ArrayNode required) {
            for (int i = required.size() - 1; i >= 0; i--) {
                if (schema.path("properties").path(required.get(i).asString("")).has("default")) {
                    required.remove(i);
                }
            }
            if (required.isEmpty()) {
                schema.remove("required");
            }
        }
        // The API server accepts more under these names than JSON Schema does, such as the duration 5m.
        if (schema.path("format").asString("").matches("duration|uri|uuid|hostname|email")) {
            schema.remove("format");
        }
        String type = schema.path("type").asString("");
        if (schema.path("nullable").asBoolean(false) && !type.isEmpty()) {
            schema.putArray("type").add(type).add("null");
        }
        if (schema.path("x-kubernetes-int-or-string").asBoolean(false) && !schema.has("type")) {
            schema.putArray("type").add("integer").add("string");
        }
    }

    private static void allow(JsonNode schema, List<String> keys) {
        if (schema.get("properties") instanceof ObjectNode properties) {
            keys.stream().filter(key -> !properties.has(key)).forEach(properties::putObject);
            // A definition may restrict the name; the other keys of metadata stay allowed.
            if (properties.get("metadata") instanceof ObjectNode metadata) {
                metadata.remove("additionalProperties");
            }
        }
    }

    /**
     * @param written the schema as the user wrote it, for the places of errors
     * @param schema the schema to check objects with
     */
    private static SchemaCheck check(Tree.Mapping written, JsonNode schema) {
        List<Finding> errors = new ArrayList<>(SchemaCheck.meta(schema).check(written));
        checkReferences(written, errors);
        if (!errors.isEmpty()) {
            throw new UserError(errors);
        }
        try {
            return SchemaCheck.ofUser(schema);
        } catch (SchemaException e) {
            String reason = e.getMessage().lines().findFirst().orElse("").replaceFirst("^[\\w.]+Exception: ", "");
            throw new UserError(written.where().source() + ": the schema cannot be used: " + reason, "Correct it.");
        }
    }

    /** A schema may only refer to itself: nothing is downloaded, and no other file is opened. */
    private static void checkReferences(Tree tree, List<Finding> errors) {
        if (tree instanceof Tree.Sequence list) {
            list.items().forEach(item -> checkReferences(item, errors));
        } else if (tree instanceof Tree.Mapping map) {
            if (map.get("$ref") instanceof Tree.Scalar reference
                    && !reference.source().startsWith("#")) {
                errors.add(Finding.error(
                        "schema-file/reference",
                        reference.where(),
                        "$ref",
                        "'" + reference.source() + "' lies outside of this file",
                        "Give a schema that stands alone."));
            }
            map.entries().values().forEach(entry -> checkReferences(entry.value(), errors));
        }
    }
}
