package redisha.validate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.CommandRun;

/** A field that the API server fills in, or does without, is not missing. The verdicts are those of a real server. */
class ServerDefaultsTest {
    private static final String CONTROLLER =
            """
            apiVersion: v1
            kind: ReplicationController
            metadata: {name: web}
            spec:
              selector: %s
              template:
                metadata: {labels: %s}
                spec: {containers: [{name: web, image: "example.org/web:1"}]}
            """;

    @Test
    void what_the_server_accepts_has_no_error() {
        CommandRun run = CommandRun.of("", "validate", "src/test/resources/cluster-cases/left-out.yaml");

        assertThat(run.exitCode()).as(run.output()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {}       | {app: a} | no findings
                    {app: a} | {app: a} | no findings
                    {}       | {}       | [api/empty-selector]
                    {app: b} | {app: a} | [api/selector-misses-template]
                    """)
    void a_replication_controller_selects_the_labels_of_its_template_unless_it_has_a_selector(
            String selector, String labels, String verdict) {
        assertThat(CommandRun.of(CONTROLLER.formatted(selector, labels), "validate", "-")
                        .output())
                .contains(verdict);
    }
}
