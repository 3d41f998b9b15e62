package redisha.validate.input;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.validate.schema.QuickCheck;
import redisha.validate.schema.SchemaCheck;
import redisha.yaml.JsonWriter;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Checks the keys and types of a kustomization.yaml. */
final class KustomizationKeys {
    private static final Tree SCHEMA = schema();
    private static final Function<Tree, List<Finding>> CHECK =
            QuickCheck.before(SCHEMA, () -> SchemaCheck.of(JsonWriter.compact(SCHEMA.plain()), "schema"));

    private KustomizationKeys() {}

    /** @param settings from {@link #asRead(Field)} */
    static List<Finding> check(Field settings) {
        return CHECK.apply(settings.tree()).stream()
                .filter(finding -> finding.rule().equals("schema/unknown-key")
                        || !Placeholder.isIn(settings.closest(finding.subject()).textOrEmpty()))
                .toList();
    }

    /** kustomize reads its keys whatever their case, and null as absent. */
    static Field asRead(Field settings) {
        Tree read = asRead(settings.tree(), new Field(null, "", SCHEMA, SCHEMA.where()));
        return new Field(settings.manifest(), "", read, settings.where());
    }

    private static Tree asRead(Tree tree, Field schema) {
        if (tree instanceof Tree.Sequence list) {
            return new Tree.Sequence(
                    list.items().stream()
                            .map(item -> asRead(item, schema.at("items")))
                            .toList(),
                    list.where());
        }
        if (!(tree instanceof Tree.Mapping map)) {
            return tree;
        }
        Map<String, Tree.Entry> entries = new LinkedHashMap<>();
        for (Tree.Entry entry : map.entries().values()) {
            String key = schema.at("properties", entry.key()).exists()
                    ? entry.key()
                    : schema.at("properties").entries().keySet().stream()
                            .filter(entry.key()::equalsIgnoreCase)
                            .findFirst()
                            .orElse(entry.key());
            Field below = schema.at("properties", key);
            boolean isAbsent = entry.value() instanceof Tree.Scalar scalar
                    && scalar.value() == null
                    && (below.exists() || !schema.at("properties").exists());
            if (!isAbsent) {
                entries.put(key, new Tree.Entry(key, entry.where(), asRead(entry.value(), below)));
            }
        }
        return new Tree.Mapping(entries, map.where());
    }

    private static Tree schema() {
        try (InputStream in = KustomizationKeys.class.getResourceAsStream("kustomization-keys.yaml")) {
            return YamlReader.read("kustomization-keys.yaml", in.readAllBytes()).get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
