package redisha.validate.schema;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.yaml.LookAlikes;
import redisha.yaml.Tree;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON schema that trees are checked against, draft-07 unless its {@code $schema} names another dialect. Loading one
 * takes long, so keep the object. Immutable, and safe for several threads.
 */
public final class SchemaCheck {
    private static final ObjectMapper JSON =
            JsonMapper.builder().nodeFactory(new LargeNumbers()).build();
    private static final String DEFINITIONS = "$defs";
    private static final Map<SpecificationVersion, SchemaCheck> META_SCHEMAS = new ConcurrentHashMap<>();

    /** Of several errors about one value, only the first of these keywords is reported; the others follow from it. */
    private static final List<String> FIRST = List.of("enum", "const", "type", "minLength", "maxLength", "pattern");

    /** Looking for a similar key is slow, and nobody reads more suggestions. */
    private static final int MOST_SUGGESTIONS = 200;

    private final Schema schema;
    private final JsonNode root;
    private final String layer;
    private final boolean forObjects;
    private final BiFunction<String, String, String> suggestion;

    private SchemaCheck(
            Schema schema,
            JsonNode root,
            String layer,
            boolean forObjects,
            BiFunction<String, String, String> suggestion) {
        this.schema = schema;
        this.root = root;
        this.layer = layer;
        this.forObjects = forObjects;
        this.suggestion = suggestion;
    }

    private static SchemaCheck of(Schema schema, String layer, boolean forObjects) {
        return new SchemaCheck(schema, schema.getSchemaNode(), layer, forObjects, (parent, key) -> "");
    }

    /**
     * The schema of a class path resource.
     *
     * @param layer what the rule ids begin with: {@code values} makes {@code values/type}
     */
    public static SchemaCheck ofResource(String resource, String layer) {
        return of(text(resource), layer);
    }

    public static SchemaCheck of(String json, String layer) {
        Schema schema = schema(json);
        schema.initializeValidators();
        return of(schema, layer, false);
    }

    /** The schemas of many kinds of objects, for {@link #definition}; each part is compiled when an object needs it. */
    static SchemaCheck ofKinds(Bundle bundle) {
        return of(schema(bundle.json()), "schema", true);
    }

    /**
     * A schema for Kubernetes objects that the user wrote; draft 4 when it names no dialect or an unknown one, as
     * kubeconform does.
     */
    static SchemaCheck ofUser(JsonNode json) {
        SpecificationVersion dialect = dialect(json);
        if (json instanceof ObjectNode map) {
            map.put("$schema", dialect.getDialectId());
        }
        Schema schema = SchemaRegistry.withDefaultDialect(dialect).getSchema(json);
        schema.initializeValidators();
        return of(schema, "schema", true);
    }

    /** What a schema that the user wrote has to keep to. */
    static SchemaCheck meta(JsonNode json) {
        return META_SCHEMAS.computeIfAbsent(dialect(json), dialect -> {
            Schema schema =
                    SchemaRegistry.withDefaultDialect(dialect).getSchema(SchemaLocation.of(dialect.getDialectId()));
            schema.initializeValidators();
            return of(schema, "schema-file", false);
        });
    }

    private static SpecificationVersion dialect(JsonNode json) {
        return SpecificationVersion.fromSchemaNode(json).orElse(SpecificationVersion.DRAFT_4);
    }

    private static Schema schema(String json) {
        JsonNode root = JSON.readTree(json);
        SpecificationVersion dialect = SpecificationVersion.fromSchemaNode(root).orElse(SpecificationVersion.DRAFT_7);
        return SchemaRegistry.withDefaultDialect(dialect).getSchema(root);
    }

    private static String text(String resource) {
        try (InputStream in = SchemaCheck.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static JsonNode json(Tree tree) {
        return JSON.valueToTree(tree.plain());
    }

    /** The check for one of the schemas below {@code $defs}, empty when there is none of this name. */
    Optional<SchemaCheck> definition(String name) {
        if (!root.path(DEFINITIONS).has(name)) {
            return Optional.empty();
        }
        NodePath path = new NodePath(PathType.JSON_POINTER).append(DEFINITIONS).append(name);
        return Optional.of(new SchemaCheck(schema.getSubSchema(path), root, layer, forObjects, suggestion));
    }

    /**
     * The same check with more help for unknown keys.
     *
     * @param help from the dotted path of the parent and the unknown key to a hint, a whole sentence or empty; used when
     *     no key of the same parent is similar
     */
    public SchemaCheck suggesting(BiFunction<String, String, String> help) {
        return new SchemaCheck(schema, root, layer, forObjects, help);
    }

    /** All errors in a tree, sorted by place. */
    public List<Finding> check(Tree tree) {
        JsonNode value = json(tree);
        if (forObjects) {
            removeNulls(value);
        }
        List<SchemaError> errors = schema.validate(value).stream()
                .map(error -> SchemaError.of(error, root))
                .toList();
        Map<List<Object>, SchemaError> reported = new LinkedHashMap<>();
        for (SchemaError error : Alternatives.reduced(errors)) {
            reported.merge(
                    List.of(error.instance(), error.property()),
                    error,
                    (one, other) -> rank(other) < rank(one) ? other : one);
        }
        List<Finding> findings = new ArrayList<>();
        reported.values().forEach(error -> findings.add(finding(error, tree, findings.size() < MOST_SUGGESTIONS)));
        return findings.stream().sorted().toList();
    }

    /** Kubernetes reads a key with null as an absent key; a null in a list stays. */
    private static void removeNulls(JsonNode value) {
        if (value instanceof ObjectNode map) {
            map.removeIf(JsonNode::isNull);
        }
        value.forEach(SchemaCheck::removeNulls);
    }

    private static int rank(SchemaError error) {
        int index = FIRST.indexOf(error.keyword());
        return index < 0 ? FIRST.size() : index;
    }

    private Finding finding(SchemaError error, Tree tree, boolean suggest) {
        SchemaError.Place place = error.place(tree);
        String rule = SchemaMessage.rule(error);
        String hint = rule.equals("unknown-key") && suggest
                ? hint(error, place)
                : LookAlikes.hint(error.value().asString("")).orElseGet(() -> SchemaMessage.hint(error));
        // In a list of texts Kubernetes reads nothing as "".
        boolean isRead = forObjects
                && place.key().isEmpty()
                && error.value().isNull()
                && error.demand().asString("").equals("string");
        return new Finding(
                layer + "/" + rule,
                isRead ? Severity.WARNING : Severity.ERROR,
                place.where(),
                place.subject(),
                SchemaMessage.problem(error),
                hint);
    }

    private String hint(SchemaError error, SchemaError.Place place) {
        return Optional.of(List.copyOf(error.schema().path("properties").propertyNames()))
                .filter(keys -> !keys.contains(place.key()))
                .flatMap(keys -> SimilarWord.didYouMean(place.key(), keys))
                .or(() -> Optional.of(suggestion.apply(place.parent(), place.key()))
                        .filter(hint -> !hint.isEmpty()))
                .orElseGet(() -> MisplacedKey.hint(error, schema.getSchemaNode(), root));
    }
}
