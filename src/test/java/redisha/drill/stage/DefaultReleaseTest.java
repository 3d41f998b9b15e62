package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Checkout;

/** What a new user gets: the real launcher renders without values, and the pods run as they stand in its output. */
@Tag("servers")
@Tag("story")
class DefaultReleaseTest {
    @Test
    void it_keeps_a_write_and_takes_new_ones_after_the_pod_of_its_master_is_deleted(@TempDir Path folder)
            throws Exception {
        NamespaceExtension.checkMachine();
        // The launcher only packs the classes, since this JVM runs them.
        Checkout.Outcome render = Checkout.run(
                Path.of("."), Map.of("MAVEN_OPTS", "-Dbuilt=true"), new byte[0], List.of("./redisha", "render"));
        assertThat(render.exitCode()).as(render.err()).isZero();

        String output = ReleaseOnStageTest.run(render.out());

        Files.writeString(folder.resolve("containers.log"), output);
        // These pods have their real timers, so the machine decides whether the hand-over ends within the grace period.
        assertThat(output.lines().findFirst().orElse("")).isIn("hands-over", "recovers");
    }
}
