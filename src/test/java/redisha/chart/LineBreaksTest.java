package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.chart.translate.LineBreaks;

/** Helm is the judge of whether a line break has changed a template. */
class LineBreaksTest {
    private static final List<String> TEXTS = List.of(
            "word", "two words ", " ", "  ", "\t", "{ x }", "\"", "`", "'", "}}", "é😀", "\n", "\n  ", "z".repeat(170));
    private static final List<String> IN_STRINGS = List.of(
            "word ",
            "\\\"",
            "\\\\",
            "\\n",
            "\\u00e9",
            "\\x41",
            "\\101",
            "}} ",
            "{{",
            "(",
            ")",
            " | ",
            "😀",
            "y".repeat(60));

    private final Random random = new Random(1);

    @Test
    void random_templates_get_short_lines_and_write_the_same_text(@TempDir Path folder) {
        Map<String, String> whole = new TreeMap<>();
        Map<String, String> broken = new TreeMap<>();
        for (int i = 0; i < 300; i++) {
            String template = "{{ define \"t%d\" }}%s{{ end }}".formatted(i, several(25, this::piece, ""))
                    + "\n{kind: A, metadata: {name: t%d}, text: {{ include \"t%d\" . | toJson }} }".formatted(i, i);
            String withBreaks = LineBreaks.added(template);
            assertThat(withBreaks.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(160));
            whole.put("templates/t" + i + ".yaml", template);
            broken.put("templates/t" + i + ".yaml", withBreaks);
        }
        Map<String, Object> expected = written(folder.resolve("whole"), whole);
        assertThat(expected).hasSize(300);
        Installation.assertSame(written(folder.resolve("broken"), broken), expected);
    }

    @Test
    void each_entry_of_a_long_dict_gets_a_line() {
        String value = "." + "v".repeat(70);
        assertThat(LineBreaks.added("  {{- include \"a\" (dict \"b\" %s \"c\" %s) }}".formatted(value, value)))
                .isEqualTo("  {{- include \"a\" (dict\n      \"b\" %s\n      \"c\" %s) }}".formatted(value, value));
    }

    private String piece() {
        return switch (random.nextInt(8)) {
            case 0 -> "{{" + one(List.of(" ", "- ")) + expression(3) + one(List.of(" ", " -")) + "}}";
            case 1 -> "{{ if " + expression(1) + " }}" + piece() + "{{ else }}" + piece() + "{{ end }}";
            case 2 -> "{{" + one(List.of("", "- ")) + "/* " + several(50, () -> "a \"remark", " ") + " */}}";
            default -> one(TEXTS);
        };
    }

    private String expression(int depth) {
        Supplier<String> argument = () -> "(" + expression(depth - 1) + ")";
        return switch (random.nextInt(depth == 0 ? 3 : 7)) {
            case 0 -> '"' + several(14, () -> one(IN_STRINGS), "") + '"';
            case 1 -> '`' + several(14, () -> one(IN_STRINGS), "") + '`';
            case 2 -> "$.Release.Name";
            case 3 -> "list " + several(4, argument, " ") + " | toJson | upper";
            case 4 -> "(dict " + several(4, () -> "\"key\" " + argument.get(), " ") + ").key";
            case 5 -> "or " + several(3, argument, " ");
            default -> "print " + several(4, argument, " ");
        };
    }

    private String several(int most, Supplier<String> each, String between) {
        return Stream.generate(each).limit(1 + random.nextInt(most)).collect(Collectors.joining(between));
    }

    private String one(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static Map<String, Object> written(Path folder, Map<String, String> templates) {
        TreeMap<String, String> files = new TreeMap<>(templates);
        files.put("Chart.yaml", "{apiVersion: v2, name: a, version: 1.0.0}");
        return new Installation(folder, new Chart("a", "1.0.0", files)).template("a", "a", Map.of());
    }
}
