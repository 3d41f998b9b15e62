package redisha.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;
import tools.jackson.databind.node.ObjectNode;

/** Helm and {@code --from} refuse to update pods of redisha that are older than 2.0.0, and no others. */
@Tag("slow")
@Tag("gate")
class OlderReleaseTest extends Upgrades {
    /** An empty version stands for a StatefulSet without the annotation. Old pods have none of today's variables. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    redisha | 1.10.0 | today | 3 | false | runs redisha 1.10.0,
                    redisha | 1.9.0  | today | 3 | false | runs redisha 1.9.0,
                    redisha |        | old   | 3 | false | runs an older redisha,
                    redisha | 1.10.0 | today | 0 | false |
                    redisha | 1.10.0 | today | 3 | true  |
                    redisha | 2.0.0  | today | 3 | false |
                    redisha | 10.0.0 | today | 3 | false |
                    redisha |        | today | 3 | false |
                    Helm    |        | old   | 3 | false |
                    """)
    void an_older_release_goes_through_the_released_commit(
            String heritage, String version, String pods, int members, boolean isForced, String refusal)
            throws IOException {
        String values = "{auth: false, redis: {forceUpdate: " + isForced + "}}";
        Given given = Given.file(
                "recommended",
                Files.writeString(folder.resolve("values.yaml"), values).toString());
        ObjectNode set = JSON.valueToTree(given.render("cache", "prod").get("StatefulSet/cache-redis-ha-server"));
        set.withObject("/spec").put("replicas", members);
        set.withObject("/metadata/labels").put("heritage", heritage);
        set.withObject("/metadata").remove("annotations");
        if (version != null) {
            set.withObject("/metadata/annotations").put("redisha.dev/version", version);
        }
        if (pods.equals("old")) {
            set.at("/spec/template/spec/containers").forEach(container -> ((ObjectNode) container).remove("env"));
        }
        chart.finds(List.of(set));

        Throwable helm = catchThrowable(() -> chart.template("cache", given));
        CommandRun render = redisha("render --no-validate --from -", given, List.of(set));

        if (refusal == null) {
            assertThat(helm).isNull();
            assertThat(render.exitCode()).as(render.errors()).isZero();
        } else {
            assertThat(helm).hasMessageContainingAll(refusal, "1910a1a6");
            assertThat(render.exitCode()).isEqualTo(2);
            assertThat(render.errors()).contains(refusal, "1910a1a6");
        }
    }
}
