package redisha.values;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redisha.support.GoldenFile;
import redisha.yaml.JsonWriter;

/** The table of all keys in the documentation comes from the schema. */
class ValuesDocumentTest {
    private static final Path DOCUMENT = Path.of("docs/reference/values.md");
    private static final List<String> PROBE_FIELDS = List.of(
            "enabled",
            "initialDelaySeconds",
            "periodSeconds",
            "timeoutSeconds",
            "successThreshold",
            "failureThreshold");

    @Test
    void theDocumentHoldsEveryKeyOfTheSchema() throws IOException {
        GoldenFile.holds(DOCUMENT, document());
    }

    private static String document() {
        List<Key> top = List.copyOf(Given.SCHEMA.root().properties().values());
        StringBuilder text = new StringBuilder(
                """
                # Values

                All keys of a values file, with their built-in defaults. `redisha explain KEY` prints the description of one key.

                Values can come from several places. Each of these replaces what comes before it:

                1. the built-in defaults
                2. the profile, if there is one: `--profile` or the value `profile` ([profiles.md](profiles.md))
                3. values files: `-f FILE`, which can be repeated; `-f -` reads standard input
                4. `--set-json`, then `--set`, `--set-string` and `--set-file`

                Maps are merged key by key. Lists and single values are replaced. `null` removes a default. The times of all probes are in [one table](#probes).

                All keys work in `redisha render` and in redisha's chart. Those marked † are not in DandyDeveloper's chart.

                `redisha values -f values.yaml --origins` shows which value counts and where it comes from. `redisha schema` prints a JSON
                Schema with which editors check values files.

                <!-- ValuesDocumentTest writes this file from schemas/values.schema.json. -->

                ## Top level

                """);
        table(top.stream().filter(key -> !key.structured()).flatMap(ValuesDocumentTest::withBelow), text);
        for (Key section : top) {
            if (section.structured()) {
                text.append("\n## ")
                        .append(section.name())
                        .append("\n\n")
                        .append(description(section))
                        .append("\n\n");
                table(below(section), text);
            }
        }
        return text + probes();
    }

    private static String probes() {
        return """

                ## Probes

                These are the defaults of the keys below each probe. `enabled` turns it on or off, and the other keys mean the same as in Kubernetes, which allows
                a `successThreshold` above 1 only for readiness. The probes of `splitBrainDetection` are left out unless you set them.

                | probe | `%s` |
                |---|%s
                %s"""
                .formatted(
                        String.join("` | `", PROBE_FIELDS),
                        "---|".repeat(PROBE_FIELDS.size()),
                        below(Given.SCHEMA.root())
                                .filter(key -> key.name().endsWith("Probe"))
                                .map(ValuesDocumentTest::probeRow)
                                .collect(Collectors.joining()));
    }

    private static String probeRow(Key probe) {
        return PROBE_FIELDS.stream()
                .map(probe.properties()::get)
                .map(field -> field == null ? "" : defaultOf(field))
                .collect(Collectors.joining(" | ", "| `" + probe.path() + "` | ", " |\n"));
    }

    private static boolean isProbeField(Key key) {
        return PROBE_FIELDS.contains(key.name()) && key.path().endsWith("Probe." + key.name());
    }

    private static Stream<Key> withBelow(Key key) {
        return Stream.concat(Stream.of(key), below(key));
    }

    /** The keys below a map, and those below each item of a list. */
    private static Stream<Key> below(Key key) {
        Stream<Key> items = key.items() == null ? Stream.of() : below(key.items());
        return Stream.concat(key.properties().values().stream().flatMap(ValuesDocumentTest::withBelow), items);
    }

    private static void table(Stream<Key> keys, StringBuilder text) {
        text.append("| key | type | default | meaning |\n|---|---|---|---|\n");
        keys.filter(key -> !isProbeField(key)).forEach(key -> text.append(row(key)));
    }

    private static String defaultOf(Key key) {
        return key.defaultValue() != null
                ? "`" + JsonWriter.compact(key.defaultValue().plain()) + "`"
                : "";
    }

    /** The schema links to the pages for users, which lie one folder above this one. */
    private static String description(Key key) {
        return key.description().replaceAll("]\\((?=[\\w-]+\\.md)", "](../");
    }

    private static String row(Key key) {
        String meaning = description(key)
                + (key.ours() ? " †" : "")
                + (key.dead().isEmpty() ? "" : " *Without effect: " + key.dead() + ".*");
        return "| `%s` | %s | %s | %s |\n"
                .formatted(
                        key.path(), key.typeNames(), defaultOf(key).replace("|", "\\|"), meaning.replace("|", "\\|"));
    }
}
