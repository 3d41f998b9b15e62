package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.drill.stage.TestPods.idle;
import static redisha.drill.stage.TestPods.said;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.drill.release.DrillContainer;
import redisha.drill.release.DrillWorkload.Volume;

@InNamespaces
@Tag("servers")
class LinuxVolumesTest {
    private static final int EXECUTABLE = 0755;
    private static final int PRIVATE = 0400;

    @Test
    void files_have_their_content_and_mode_and_cannot_be_changed() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = idle(
                    pods.pod("a", Map.of("scripts", files(Map.of("run", "echo ran"), EXECUTABLE))), at("/scripts"));

            assertThat(said(container, "stat -c %a /scripts/run; sh /scripts/run"))
                    .isEqualTo("755\nran");
            assertThat(said(container, "echo x >/scripts/run")).contains("Read-only file system");
        }
    }

    @Test
    void a_volume_is_mounted_where_this_machine_has_folders_of_its_own() {
        try (TestPods pods = new TestPods()) {
            Volume scripts = files(Map.of("haproxy.cfg", "global\n"), PRIVATE);

            for (String place : new String[] {"/usr/local/etc/haproxy", "/etc/redis", "/var/run/x", "/opt/a/b"}) {
                ContainerRuntime.Container container = idle(pods.pod("a", Map.of("scripts", scripts)), at(place));

                assertThat(said(container, "cat %s/haproxy.cfg; sh -c 'echo works'".formatted(place)))
                        .as(place)
                        .isEqualTo("global\nworks");
            }
        }
    }

    @Test
    void a_claim_outlives_its_pod_until_it_is_wiped_and_an_empty_folder_does_not() {
        try (TestPods pods = new TestPods()) {
            Map<String, Volume> volumes = Map.of("scripts", new Volume.Claim(), "empty", new Volume.Empty());
            DrillContainer.Mount empty = new DrillContainer.Mount("empty", "/empty", "", false);
            ContainerRuntime.Sandbox first = pods.pod("a", volumes);
            said(idle(first, at("/data"), empty), "mkdir /data/sub; echo kept | tee /data/sub/file >/empty/file");
            first.remove();

            ContainerRuntime.Sandbox second = pods.pod("a", volumes);
            ContainerRuntime.Container container = idle(second, at("/data"), empty);
            assertThat(said(container, "cat /data/sub/file; ls /empty")).isEqualTo("kept");

            second.wipe("scripts");
            assertThat(said(container, "ls -A /data")).isEmpty();
            assertThat(said(container, "echo new >/data/file; cat /data/file")).isEqualTo("new");
        }
    }

    @Test
    void containers_of_a_pod_share_its_volumes_as_each_of_them_mounts_it() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Sandbox pod = pods.pod("a", Map.of("scripts", new Volume.Empty()));
            ContainerRuntime.Container writer =
                    idle(pod, at("/out"), new DrillContainer.Mount("scripts", "/out/inner", "sub", false));
            ContainerRuntime.Container reader = idle(pod, new DrillContainer.Mount("scripts", "/in", "", true));

            said(writer, "echo shared >/out/inner/file");

            assertThat(said(reader, "cat /in/sub/file")).isEqualTo("shared");
            assertThat(said(reader, "touch /in/mine")).contains("Read-only file system");
        }
    }

    private static DrillContainer.Mount at(String path) {
        return new DrillContainer.Mount("scripts", path, "", false);
    }

    private static Volume.Files files(Map<String, String> texts, int mode) {
        Map<String, byte[]> files = new TreeMap<>();
        texts.forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        return new Volume.Files(files, mode);
    }
}
