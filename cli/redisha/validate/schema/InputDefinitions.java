package redisha.validate.schema;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import redisha.finding.Finding;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;

/** The CustomResourceDefinitions among the objects that are checked. Safe for several threads. */
public final class InputDefinitions {
    /** The spec of each, by {@code group Kind}. The last one counts, as it does when they are applied. */
    private final Map<String, Field> specs = new HashMap<>();

    private final Map<String, Optional<SchemaCheck>> checks = new ConcurrentHashMap<>();

    public InputDefinitions(List<Manifest> manifests) {
        for (Manifest manifest : manifests) {
            if (manifest.kind().equals("CustomResourceDefinition")
                    && !manifest.at("spec", "versions").items().isEmpty()) {
                Field spec = manifest.at("spec");
                specs.put(
                        spec.at("group").textOrEmpty() + " "
                                + spec.at("names", "kind").textOrEmpty(),
                        spec);
            }
        }
    }

    /** The errors in an object; empty when the input has no usable definition of its kind. */
    Optional<List<Finding>> check(Manifest manifest) {
        String[] api = manifest.apiVersion().split("/", 2);
        Field spec = api.length < 2 ? null : specs.get(api[0] + " " + manifest.kind());
        if (spec == null) {
            return Optional.empty();
        }
        Map<String, Field> served = new LinkedHashMap<>();
        spec.at("versions").items().stream()
                .filter(version -> version.at("served").isTrue())
                .forEach(version -> served.put(version.at("name").textOrEmpty(), version));
        if (!served.containsKey(api[1])) {
            return Optional.of(List.of(Finding.error(
                    "schema/unknown-api",
                    manifest.at("apiVersion").where(),
                    "apiVersion",
                    spec.manifest().id() + " does not serve " + api[1],
                    served.isEmpty()
                            ? "Write served: true there."
                            : "Use " + String.join(" or ", served.keySet()) + ".")));
        }
        return checks.computeIfAbsent(manifest.apiVersion() + " " + manifest.kind(), kind -> load(served.get(api[1])))
                .map(check -> check.check(manifest.tree()));
    }

    private static Optional<SchemaCheck> load(Field version) {
        try {
            return version.at("schema", "openAPIV3Schema").tree() instanceof Tree.Mapping schema
                    ? Optional.of(SchemaFile.ofDefinition(schema))
                    : Optional.empty();
        } catch (UserError unusable) {
            // Kubernetes may still accept it, as it does patterns that only Go reads. Its objects are reported as not
            // checked.
            return Optional.empty();
        }
    }
}
