package redisha.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.Main;

/** Values that worked with an earlier version still work, or {@code render} and the chart say what to write now. */
@Tag("slow")
@Tag("gate")
class UpdatedValuesTest {
    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() {
        chart = Installation.of(folder, Given.profile("recommended")).withNotes();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    redis: {customCommand: [/opt/run.sh]}                          | '/opt/run.sh /readonly-config/redis_start.sh'
                    redis: {customArgs: [/etc/mine, --requirepass, hunter2]}       | 'sh /etc/mine ...'
                    name: redis                                                    | unknown
                    """)
    void both_say_what_to_write(String values, String message) throws IOException {
        Given given = given(values);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        Main.run(
                InputStream.nullInputStream(),
                new PrintStream(OutputStream.nullOutputStream()),
                new PrintStream(errors, true, UTF_8),
                "render",
                "cache",
                "-f",
                given.files().get(0));

        assertThat(List.of(errors.toString(UTF_8), notesOrRefusal(given)))
                .allSatisfy(text -> assertThat(text).contains(message).doesNotContain("hunter2", "serviceAccount"));
    }

    @Test
    void a_registry_of_vals_and_the_labels_of_the_configuration_arrive() throws IOException {
        Given given = given("{imageRegistry: 'ref+vault://kv/app#/registry', configmap: {labels: {backup: daily}}}");

        Map<String, Object> objects = chart.template("cache", given);

        for (Map<String, Object> rendered : List.of(objects, given.render("cache", "prod"))) {
            assertThat(rendered.get("StatefulSet/cache-redis-ha-server").toString())
                    .contains("image=ref+vault://kv/app#/registry/");
            assertThat(rendered.get("ConfigMap/cache-redis-ha-scripts-guard").toString())
                    .contains("backup=daily");
        }
    }

    private static String notesOrRefusal(Given given) {
        try {
            return chart.notes(given);
        } catch (IllegalStateException refused) {
            return refused.getMessage();
        }
    }

    private static Given given(String values) throws IOException {
        return Given.file(
                "recommended",
                Files.writeString(folder.resolve("values.yaml"), values).toString());
    }
}
