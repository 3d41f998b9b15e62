package redisha.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A made-up next version of the chart, with one fault of each kind. */
@Tag("slow")
class UpstreamCheckTest {
    private static final String MEMBERS =
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: cache-redis-ha-server, namespace: prod}
            spec:
              serviceName: cache-redis-ha
              replicas: {{ .Values.replicas }}
              selector: {matchLabels: {release: cache, app: redis-ha}}
              persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}
              template: {spec: {containers: [{name: redis, command: [/readonly-config/tomorrow.sh]}]}}
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: cache-redis-ha-configmap, namespace: prod}
            data: {tomorrow.sh: exit, redis.conf: "hz {{ .Values.redis.speed }}"}
            """;

    @TempDir
    Path folder;

    @Test
    void each_kind_of_finding_is_reported() throws IOException {
        Path chart = folder.resolve("next");
        Files.createDirectories(chart.resolve("templates"));
        Files.createDirectories(chart.resolve("ci"));
        Files.writeString(chart.resolve("Chart.yaml"), "{apiVersion: v2, name: redis-ha, version: 9.0.0}");
        Files.writeString(chart.resolve("values.yaml"), "{replicas: 3, redis: {port: 6379}}");
        Files.writeString(chart.resolve("ci/many.yaml"), "replicas: many");
        Files.writeString(chart.resolve("templates/members.yaml"), MEMBERS);

        try (UpstreamCheck check =
                new UpstreamCheck(chart, Path.of("").toAbsolutePath(), Files.createDirectory(folder.resolve("work")))) {
            assertThat(String.join("\n", check.findings(List.of())))
                    .contains(
                            "new key: redis.speed",
                            "refusal by render: ",
                            "difference: ConfigMap/cache-redis-ha-configmap:data.\"redis.conf\" 'hz'",
                            "missing file: their pods call /readonly-config/tomorrow.sh",
                            "adoption: helm upgrade changes the claims' policy from Retain/Delete to Retain/Retain");
        }
    }
}
