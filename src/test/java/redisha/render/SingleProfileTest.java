package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Example;
import redisha.support.RenderResult;
import redisha.values.Profile;

/** The profile single can be added to a release and removed from it. */
@Tag("slow")
class SingleProfileTest {
    @TempDir
    private Path folder;

    static List<String> others() {
        return Profile.names().stream().filter(name -> !name.equals("single")).toList();
    }

    @ParameterizedTest
    @MethodSource("others")
    void beside_each_other_profile_it_changes_no_field_that_kubernetes_refuses_to_change(String other)
            throws IOException {
        String full = rendered("full.yaml", "--profile", other);
        String single = rendered("single.yaml", "--profile", other, "--profile", "single");

        assertThat(Files.readString(Path.of(single))).contains("replicas: 1").doesNotContain("PodDisruptionBudget");
        for (List<String> step : List.of(List.of(full, single), List.of(single, full))) {
            new Example(other, List.of("validate", step.get(1), "--from", step.get(0))).run("validate");
        }
    }

    @Test
    void it_fits_one_node_without_a_warning_and_its_notes_say_that_nothing_fails_over() {
        Example single = new Example("single", List.of("render", "--profile", "single"));

        assertThat(single.run("check", "--nodes", "1"))
                .contains("no findings", "Install: fits", "Rollout: fits")
                .doesNotContain("warning");
        assertThat(RenderResult.with("--profile", "single", "--notes").of("{}").errors())
                .containsOnlyOnce("Nothing fails over");
    }

    private String rendered(String file, String... options) throws IOException {
        return Files.writeString(folder.resolve(file), new Example(file, List.of("render")).render(options))
                .toString();
    }
}
