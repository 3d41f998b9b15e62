package redisha.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import redisha.values.Key;
import redisha.values.ValuesSchema;

/**
 * What the schema asks of a key; {@code templates/checks/keys.ftl} checks it.
 *
 * @param kind of its text; empty for a free one
 * @param needs the switches of which one must be on for the key to have an effect
 * @param parts the switches {@code enabled} of the maps around it; its text is used only if all are on
 * @param refused the ids of the findings that are errors
 */
public record KeyRule(String kind, List<String> needs, List<String> parts, List<String> refused) {
    /** By path, for the keys of which the schema asks something. */
    static Map<String, KeyRule> all(ValuesSchema schema) {
        Map<String, KeyRule> rules = new TreeMap<>();
        for (Key key : schema.keys()) {
            String kind = key.kind().equals("free") ? "" : key.kind();
            if (!kind.isEmpty() || !key.needs().isEmpty()) {
                rules.put(key.path(), new KeyRule(kind, key.needs(), partsAround(key.path(), schema), key.refused()));
            }
        }
        return rules;
    }

    private static List<String> partsAround(String path, ValuesSchema schema) {
        List<String> switches = new ArrayList<>();
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            String enabled = path.substring(0, dot) + ".enabled";
            // The keys beside tls.enabled also serve a TLS port that the user has set.
            if (schema.key(enabled).isPresent() && !enabled.equals("tls.enabled")) {
                switches.add(enabled);
            }
        }
        return switches;
    }

    Map<String, Object> plain() {
        return new TreeMap<>(Map.of("kind", kind, "needs", needs, "parts", parts, "refused", refused));
    }
}
