package redisha.chart;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.yaml.JsonWriter;

/** {@code helm upgrade} refuses a change that Kubernetes would refuse after Helm has applied the other objects. */
class FixedFieldsTest {
    @TempDir
    private static Path folder;

    private static Installation chart;

    @BeforeAll
    static void make() throws IOException {
        chart = Installation.of(folder, Given.profile("recommended")).upgrading();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    size: 10Gi        | size: 20Gi                       | size: the installed StatefulSet has "10Gi"
                    size: 1Gi         | size: 1G                         | size: the installed StatefulSet has "1Gi"
                    size: 1Gi         | size: 1024Mi                     |
                    size: 1536Mi      | size: 1.5Gi                      |
                    size: 1G          | size: 1000000000                 |
                    size: 1Pi         | size: 1024Ti                     |
                    size: 1Pi         | size: 2Pi                        | size: the installed StatefulSet has "1Pi"
                    enabled: true     | enabled: false                   | enabled: the installed StatefulSet has true
                    enabled: false    | enabled: true                    | enabled: the installed StatefulSet has false
                    enabled: false    | enabled: false, size: 20Gi       |
                    storageClass: a   | storageClass: b                  | storageClass: the installed StatefulSet has "a"
                    storageClass: a   | storageClass: a                  |
                    storageClass: '-' | storageClass: a                  | storageClass: the installed StatefulSet has "-"
                    enabled: true     | storageClass: '-'                | storageClass: the installed StatefulSet has null
                    enabled: true     | accessModes: [ReadWriteOncePod]  | accessModes: the installed StatefulSet has ["ReadWriteOnce"]
                    labels: {a: b}    | labels: {a: c}                   | labels: the installed StatefulSet has {"a":"b"}
                    labels: {a: b}    | labels: {a: b}                   |
                    enabled: true     | annotations: {a: b}              | annotations: the installed StatefulSet has {}
                    """)
    void the_volume_claim_template_stays_as_it_is(String before, String after, String refusal) throws IOException {
        install("persistentVolume: {" + before + "}", "v1.36.1-eks-1");
        Given values = given("persistentVolume: {" + after + "}");

        if (refusal == null) {
            chart.template("cache", values);
        } else {
            assertThatThrownBy(() -> chart.template("cache", values))
                    .hasMessageContaining("persistentVolume." + refusal)
                    .hasMessageContaining("kubectl delete statefulset cache-redis-ha-server -n ");
        }
    }

    @Test
    void the_pod_management_policy_stays_unless_the_check_is_ignored_or_kubernetes_may_allow_it() throws IOException {
        install("podManagementPolicy: OrderedReady", "v1.28.0");
        Given other = given("podManagementPolicy: Parallel");
        assertThatThrownBy(() -> chart.template("cache", other))
                .hasMessageContaining("podManagementPolicy: the installed StatefulSet has \"OrderedReady\"");

        chart.template(
                "cache",
                given(
                        "{podManagementPolicy: Parallel, ignoreChecks: {api/stateful-set-field-changed: a post-renderer sets it}}"));

        install("podManagementPolicy: OrderedReady", "v1.37.0");
        chart.template("cache", given("podManagementPolicy: Parallel"));
    }

    @Test
    void a_stateful_set_that_was_deleted_may_come_back_with_another_size() throws IOException {
        chart.finds("v1.36.0", Map.of());

        chart.template("cache", given("persistentVolume: {size: 20Gi}"));
    }

    /** With a field that the API server fills in. */
    private static void install(String yaml, String version) throws IOException {
        String set = JsonWriter.compact(given(yaml).render("cache", "prod").get("StatefulSet/cache-redis-ha-server"));
        Object stored = new ObjectMapper()
                .readValue(
                        set.replace("\"accessModes\"", "\"volumeMode\": \"Filesystem\", \"accessModes\""), Map.class);
        chart.finds(version, Map.of("StatefulSet", Map.of("cache-redis-ha-server", stored)));
    }

    private static Given given(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("values.yaml"), yaml);
        return new Given(List.of(), List.of(file.toString()), "", List.of());
    }
}
