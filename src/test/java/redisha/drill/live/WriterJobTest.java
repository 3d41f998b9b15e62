package redisha.drill.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.cluster.MockCluster;
import redisha.cluster.NamespaceClient.Kind;
import redisha.command.Main;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.live.LiveRelease;
import redisha.manifest.Field;
import redisha.manifest.ManifestReader;
import redisha.redis.Connections;
import redisha.yaml.JsonWriter;

class WriterJobTest {
    private static final String RENDER = "render cache -n " + MockCluster.NAMESPACE
            + " --set passwordsAsFiles=true,haproxy.enabled=false"
            + " --set auth=true,redisPassword=of-redis,sentinel.auth=true,sentinel.password=of-sentinel";

    private static final String POD =
            """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "cache-redis-ha-server-0", "labels": %s}, "spec": %s,
             "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}}
            """;

    @Test
    void passwords_that_members_have_as_files_are_found_and_reach_the_writer_as_files(@TempDir Path folder) {
        try (MockCluster cluster = new MockCluster(folder)) {
            install(cluster);
            LiveRelease release = LiveRelease.find(cluster.client(), "", Runnable::run);
            Connections none = new Connections(release.access(), 1, (pod, port, millis) -> {
                throw new IOException("no server runs");
            });

            PodSpec pod = new WriterJob(
                            cluster.client(), release, none, new LoadPlan(1, 1, 1, 1), Duration.ofMinutes(1))
                    .build("writer", "keys")
                    .getSpec()
                    .getTemplate()
                    .getSpec();

            Container writer = pod.getContainers().get(0);
            assertThat(List.of(release.access().password(), release.access().sentinelPassword()))
                    .containsExactly("of-redis", "of-sentinel");
            assertThat(writer.getEnv())
                    .allMatch(variable -> variable.getValueFrom() == null)
                    .contains(
                            new EnvVar("REDISCLI_AUTH_FILE", "/run/redisha/passwords/redis", null),
                            new EnvVar("SENTINEL_PASSWORD_FILE", "/run/redisha/passwords/sentinel", null));
            assertThat(writer.getVolumeMounts())
                    .extracting(VolumeMount::getMountPath)
                    .containsExactly("/run/redisha/passwords");
            assertThat(pod.getVolumes()).extracting(Volume::getName).containsExactly("redisha-passwords");
        }
    }

    private static void install(MockCluster cluster) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream notes = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        Main.run(InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), notes, RENDER.split(" "));
        ManifestReader.read("m.yaml", out.toByteArray()).complete().forEach(cluster::put);
        Field template = cluster.get(Kind.STATEFUL_SET, "cache-redis-ha-server")
                .orElseThrow()
                .at("spec", "template");
        cluster.put(POD.formatted(
                JsonWriter.compact(template.at("metadata", "labels").tree()),
                JsonWriter.compact(template.at("spec").tree())));
    }
}
