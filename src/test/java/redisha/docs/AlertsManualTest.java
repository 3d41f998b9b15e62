package redisha.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import redisha.support.RenderResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The section of docs/operate.md about alerts. */
class AlertsManualTest {
    @Test
    void its_values_suit_kube_prometheus_stack_and_it_names_each_alert() throws IOException {
        String section = Files.readString(Path.of("docs/operate.md")).split("\n## Alerts\n")[1];
        RenderResult rendered = RenderResult.with("--profile", "recommended")
                .of(section.split("```(yaml)?")[1], "standby: {enabled: true, host: other}", "existingSecret: both");

        assertThat(rendered.errors()).doesNotContain("warning");
        assertThat(List.of("ServiceMonitor/redis-ha", "ServiceMonitor/redis-ha-haproxy", "PrometheusRule/redis-ha"))
                .extracting(id -> rendered.at(id, "metadata.labels.release"))
                .containsOnly("kube-prometheus-stack");
        JsonNode rules = new ObjectMapper().valueToTree(rendered.at("PrometheusRule/redis-ha", "spec"));
        assertThat(section).contains(rules.findValuesAsString("alert"));
    }
}
