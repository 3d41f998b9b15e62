package redisha.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import redisha.finding.UserError;

class RepeatedDataTest {
    private static final String SCRIPT = "  a.sh: |\n" + "    echo a line of a long script\n\n".repeat(150);

    private static final List<String> BEFORE = List.of(
            "",
            "---\nkind: ConfigMap\nmetadata:\n  name: a\n",
            "# one\n# two\nkind: ConfigMap\n",
            "data: twice\n",
            "old: &name first\n",
            "<<: {data: merged}\n",
            "text: \"open\n",
            "data:\t\ntext: \"open\n",
            "{kind: ConfigMap,\n",
            "kind: ConfigMap\n...\n",
            "--- |\n",
            "- item\n",
            "text: \"a\u2028b\"\n",
            "%TAG !! tag:example.org,2000:\n---\n");

    private static final List<String> DATA = List.of(
            SCRIPT,
            SCRIPT + "  b: &name second\n  c: !!int 1\n  d: *name\n  e:\n",
            SCRIPT + "  b: *name\n",
            SCRIPT + "  b: {nested: map}\n",
            SCRIPT + "  a.sh: twice\n",
            SCRIPT + "  b: |+\n    kept\n\n\n",
            SCRIPT + "  b: \"open\n",
            SCRIPT + "  b: \"a\u2028b\"\n  c: d\n",
            SCRIPT + "  b: \u0007\n",
            SCRIPT.replace("\n", "\r\n"),
            SCRIPT + "  b: no line end");

    private static final List<String> AFTER = List.of(
            "",
            "type: Opaque\n",
            "# comment\n  more: data\n",
            "# comment\n  ~\n",
            "- item\n",
            "copy: *name\n",
            "closed\"\n",
            "}\n",
            "\t\n    echo more\n",
            "...\nsecond: document\n");

    @Test
    void a_document_has_the_same_values_places_and_errors_whatever_was_read_before_it() {
        RepeatedData repeated = new RepeatedData();
        for (String data : DATA) {
            for (String before : BEFORE) {
                for (String after : AFTER) {
                    String text = "first: document\n---\n" + before + "data:\n" + data + after;
                    for (YamlDocument document : YamlDocument.split("a.yaml", text.getBytes(UTF_8))) {
                        assertThat(result(() -> repeated.read(document)))
                                .as(() -> text.replace(SCRIPT, "  a.sh: ...\n"))
                                .isEqualTo(result(document::read));
                    }
                }
            }
        }
    }

    @Test
    void each_file_gets_its_own_places_in_a_section_that_others_have() {
        RepeatedData repeated = new RepeatedData();
        List<String> places = new ArrayList<>();
        for (int file = 0; file < 3; file++) {
            String text = "# comment\n".repeat(file) + "data:\n" + SCRIPT + "kind: ConfigMap\n";
            Tree.Mapping root = (Tree.Mapping) repeated.read(YamlDocument.split(file + ".yaml", text.getBytes(UTF_8))
                            .get(0))
                    .get(0);
            places.add(((Tree.Mapping) root.get("data")).get("a.sh").where() + " "
                    + root.get("kind").where());
        }

        assertThat(places)
                .containsExactly("0.yaml:2:9 0.yaml:303:7", "1.yaml:3:9 1.yaml:304:7", "2.yaml:4:9 2.yaml:305:7");
    }

    /** As text, since equal maps may differ in the order of their keys. */
    private static String result(Supplier<List<Tree>> reading) {
        try {
            return reading.get().toString();
        } catch (UserError error) {
            return error.asFindings("unreadable", "a.yaml").toString();
        }
    }
}
