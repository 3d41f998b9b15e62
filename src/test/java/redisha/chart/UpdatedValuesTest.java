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
import redisha.ReleasedVersion;
import redisha.check.Facts;
import redisha.command.Main;
import redisha.values.ValuesSchema;

/** Values that worked with an earlier version still work, or {@code render} and the chart say what to write now. */
@Tag("slow")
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
                    extraVolumes: [{name: a, projected: {sources: [{configMap: {name: cache-redis-ha-configmap, items: [{key: gate.sh, path: a}]}}]}}] | from the ConfigMap cache-redis-ha-scripts-guard.
                    extraObjects: [{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: b}], volumes: [{name: a, configMap: {name: '{{ .Release.Name }}-redis-ha-configmap'}}]}}] | Pod a mounts all of cache-redis-ha-configmap
                    extraInitContainers: [{name: a, image: b, volumeMounts: [{name: config, mountPath: /a, subPath: store.sh}]}] | cache-redis-ha-scripts-backup, which needs backup.enabled.
                    redis: {lifecycle: {postStart: {exec: {command: [sh, -c, . /readonly-config/catch_up.sh]}}}} | this version has no such script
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

    /** A post-renderer or an overlay may have added the file before redisha had a script of that name. */
    @Test
    void a_file_of_the_user_may_have_the_name_of_a_later_script() throws IOException {
        Given given = given(
                "extraVolumes: [{name: a, configMap: {name: cache-redis-ha-configmap, items: [{key: repair.sh, path: a}]}}]");

        assertThat(List.of(chart.template("cache", given), given.render("cache", "prod")))
                .allSatisfy(rendered -> assertThat(rendered.get("StatefulSet/cache-redis-ha-server")
                                .toString())
                        .contains("key=repair.sh"));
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

    @ParameterizedTest
    @CsvSource({"1.2.0", "1.3.0", "1.8.0"})
    void the_checks_know_each_script_of_a_released_version(String version) throws IOException {
        Facts facts = new Facts(ValuesSchema.load());

        assertThat(new ReleasedVersion(version).files("full").keySet())
                .filteredOn(name ->
                        name.matches(".*[.](sh|awk|lua)") && !facts.scripts().containsKey(name))
                .allMatch(name -> name.matches("(secret_)?settings.sh|live_list.sh")
                        || facts.stubs().contains(name));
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
