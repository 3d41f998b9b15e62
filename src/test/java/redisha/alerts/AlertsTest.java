package redisha.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Namespace;
import redisha.support.Programs;
import redisha.support.RenderResult;
import tools.jackson.databind.ObjectMapper;

/** The alerts as promtool judges them, above all those on metrics of kube-state-metrics. */
@Tag("servers")
public class AlertsTest {
    public static final String VALUES =
            """
            exporter: {enabled: true}
            prometheusRule: {enabled: true, alerts: true, interval: 5s}
            backup: {enabled: true, existingClaim: backups, schedule: '@yearly', maxAgeHours: 1}
            """;

    static void writeRules(Path folder, String namespace, String... more) throws IOException {
        Object rules = RenderResult.with("-n", namespace)
                .of(VALUES + String.join("\n", more))
                .at("PrometheusRule/redis-ha", "spec");
        new ObjectMapper().writeValue(folder.resolve("rules.json").toFile(), rules);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alerts.yaml", "alerts-with-long-interval.yaml"})
    void each_fires_for_its_fault_and_not_before(String name, @TempDir Path folder) throws IOException {
        writeRules(folder, "ns1");

        assertThat(promtool(name, folder)).contains("SUCCESS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby", "source"})
    void the_metrics_tell_the_role_of_a_side_whatever_it_started_as(String role, @TempDir Path folder)
            throws IOException {
        writeRules(
                folder,
                "ns1",
                "haproxy: {enabled: true}",
                "standby: {enabled: true, host: other, startAs: " + role + "}");

        assertThat(promtool("alerts-of-standby.yaml", folder)).contains("SUCCESS");
    }

    private static String promtool(String name, Path folder) throws IOException {
        Path cases = Files.copy(Path.of("src/test/resources", name), folder.resolve(name));
        return Namespace.run("", Programs.path("promtool") + " test rules " + cases);
    }
}
