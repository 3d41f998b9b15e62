package bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The schemas that redisha ships, as kubeconform wants them: one file per kind. */
final class LocalSchemas {
    private static final ObjectMapper JSON = new ObjectMapper();

    private LocalSchemas() {}

    /** @param args the folder */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createDirectories(Path.of(args[0]));
        try (InputStream in = LocalSchemas.class.getResourceAsStream("/schemas/kubernetes.json")) {
            // Those of the newest minor have no range behind their name, or one that ends with it.
            ObjectNode definitions = JSON.createObjectNode();
            for (Map.Entry<String, JsonNode> each : JSON.readTree(in).properties()) {
                if (each.getKey().matches("[^ ]+( ..-37)?")) {
                    definitions.set(each.getKey().split(" ")[0], each.getValue());
                }
            }
            for (Map.Entry<String, JsonNode> definition : definitions.properties()) {
                JsonNode properties = definition.getValue().path("properties");
                String version = properties.path("apiVersion").path("const").asString();
                String kind = properties.path("kind").path("const").asString();
                if (!version.isEmpty()) {
                    ObjectNode schema = JSON.createObjectNode();
                    schema.put("$schema", "https://json-schema.org/draft/2020-12/schema");
                    schema.put("$ref", "#/$defs/" + definition.getKey());
                    schema.set("$defs", definitions);
                    Files.writeString(folder.resolve(file(kind, version)), plain(schema.toString()));
                }
            }
        }
    }

    /** {@code {{.ResourceKind}}{{.KindSuffix}}.json}: of the group only what stands before the first dot. */
    private static String file(String kind, String version) {
        String suffix = version.replaceFirst("[.][^/]*/", "/").replace('/', '-');
        return (kind + "-" + suffix + ".json").toLowerCase(Locale.ROOT);
    }

    /** Go's patterns cannot look ahead; without that kubeconform has a little less to do. */
    private static String plain(String schema) {
        return schema.replaceAll("\\(\\?[=!][^)]*\\)", "");
    }
}
