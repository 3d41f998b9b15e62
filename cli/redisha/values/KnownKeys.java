package redisha.values;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.yaml.KeyPath;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** What became of keys that redisha does not have although values files hold them: {@code schemas/known-keys.yaml}. */
public final class KnownKeys {
    /** The problem of a key that has never had a meaning. */
    static final String UNKNOWN = "unknown key";

    private static final String FILE = "/schemas/known-keys.yaml";

    private KnownKeys() {}

    /**
     * One key of the file.
     *
     * @param says what became of it, a clause that follows its name
     * @param now the key to use instead; empty when there is none
     * @param advice what to do where no other key does the same; may be empty
     */
    public record KnownKey(String says, String now, String advice) {
        /** In an earlier version of the chart. */
        public boolean hadAMeaning() {
            return !says.equals(UNKNOWN);
        }

        public String fix() {
            return !advice.isEmpty() ? advice : now.isEmpty() ? "Remove it." : "Use " + now + ".";
        }
    }

    /** Read only when somebody uses an unknown key, as most files have none. */
    private static final class Loaded {
        private static final Map<String, KnownKey> KEYS = new LinkedHashMap<>();

        static {
            Tree.Mapping file = ValuesFile.map(FILE, YamlReader.read(FILE, ValuesFile.bundled(FILE)));
            file.entries().forEach((key, entry) -> {
                Map<?, ?> about = (Map<?, ?>) entry.value().plain();
                KEYS.put(
                        key,
                        new KnownKey(
                                about.containsKey("says") ? (String) about.get("says") : UNKNOWN,
                                about.containsKey("now") ? (String) about.get("now") : "",
                                about.containsKey("advice") ? (String) about.get("advice") : ""));
            });
        }
    }

    /** All keys of the file by their dotted path. */
    public static Map<String, KnownKey> all() {
        return Loaded.KEYS;
    }

    /**
     * What the file says about a value that the schema refuses: about its key, or the keys below it. A key that had a meaning
     * once stops nothing, unless it leaves a value of the wrong type.
     */
    static List<Finding> explain(Finding refused, Tree value, boolean wrongType) {
        List<Finding> findings = new ArrayList<>();
        KnownKey known = all().get(refused.subject().replaceAll("\\[\\d+]", "[]"));
        if (known != null) {
            findings.add(new Finding(
                    refused.rule(),
                    wrongType || !known.hadAMeaning() ? Severity.ERROR : Severity.WARNING,
                    refused.where(),
                    refused.subject(),
                    known.says(),
                    known.fix()));
        } else if (value instanceof Tree.Mapping map) {
            map.entries().values().forEach(entry -> {
                String path = KeyPath.child(refused.subject(), entry.key());
                Finding below = Finding.error(refused.rule(), entry.where(), path, "", "");
                findings.addAll(explain(below, entry.value(), wrongType));
            });
        }
        return findings;
    }

    /** Null, or an empty text, list or map, with which a key changes nothing. */
    static boolean isEmpty(Tree tree) {
        Object value = tree == null ? null : tree.plain();
        return value == null || value.equals("") || value.equals(List.of()) || value.equals(Map.of());
    }
}
