package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;
import redisha.support.RenderResult;

/** What the values {@code standby} change in the objects. */
class StandbyValuesTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_order_to_take_over_reaches_the_pods_and_restarts_none(boolean live) {
        String values = "{liveSettings: %s, standby: {enabled: true, host: other, takeOver: %d}}";
        RenderResult before = render(values.formatted(live, 0));
        RenderResult after = render(values.formatted(live, 1));

        assertThat(after.at("ConfigMap/redis-ha-configmap", "data").toString()).contains("TAKE_OVER=1");
        assertThat(after.at("StatefulSet/redis-ha-server", "spec"))
                .isEqualTo(before.at("StatefulSet/redis-ha-server", "spec"));
        assertThat(after.at("Deployment/redis-ha-haproxy", "spec"))
                .isEqualTo(before.at("Deployment/redis-ha-haproxy", "spec"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    enabled: true                  | s3://bucket/cache  | s3://bucket/cache/standby
                    enabled: true, takeOver: 1     | s3://bucket/cache/ | s3://bucket/cache/standby
                    enabled: true, startAs: source | s3://bucket/cache  | s3://bucket/cache
                    enabled: false                 | s3://bucket/cache  | s3://bucket/cache
                    """)
    void each_side_has_its_own_folder_of_backups(String standby, String destination, String folder) {
        RenderResult rendered = render(
                "{standby: {%s}, backup: {enabled: true, s3: {destination: '%s'}}}".formatted(standby, destination));

        assertThat(rendered.at("CronJob/redis-ha-backup", "spec").toString())
                .contains("{name=STORE, value=" + folder + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"values.yaml", "source.yaml"})
    void both_sides_of_the_example_are_valid_without_a_warning(String file) {
        CommandRun run = CommandRun.of("", "validate", "--fail-on", "warning", "-f", "examples/standby/" + file);

        assertThat(run.exitCode()).as(run.output() + run.errors()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"standby, true", "source, false"})
    void a_generated_password_suits_only_the_source(String role, boolean warns) {
        String values = "auth=true,standby.enabled=true,standby.host=other,standby.startAs=" + role;
        CommandRun run = CommandRun.of("", "validate", "--set", values);

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat((run.output() + run.errors()).contains("password of its own"))
                .isEqualTo(warns);
    }

    private static RenderResult render(String values) {
        return RenderResult.with("--profile", "recommended").of(values);
    }
}
