package redisha.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;

/** Values that have no password, as the defaults do. Helm generates one, and with other tools the pods wait for a Secret. */
class ValuesWithoutPasswordTest {
    private static final String COMMAND =
            "| kubectl create secret generic cache-redis-ha -n shop --from-file=auth=/dev/stdin";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"validate -f @/cache.yaml", "validate --release-from @", "check -f @/cache.yaml"})
    void a_command_that_only_checks_them_accepts_them(String line) throws IOException {
        CommandRun run = run(line);

        assertThat(run.exitCode()).as(run.errors()).isZero();
    }

    @Test
    void a_chart_has_them_as_defaults_and_holds_no_password() throws IOException {
        CommandRun run = run("chart -f @/cache.yaml -d @");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(folder.resolve("redis-ha/values.yaml")).content().contains("\nauth: true\n");
    }

    @Test
    void f01_render_names_a_secret_and_prints_the_command_that_creates_it() {
        CommandRun run = CommandRun.of("", "render", "cache", "-n", "shop");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.errors()).contains(COMMAND, "auth: false");
        assertThat(run.output())
                .contains("\n    requirepass ", COMMAND + "\n")
                .doesNotContain("kind: Secret", "kind: Job", "kind: Role")
                .isEqualTo(CommandRun.of("", "render", "cache", "-n", "shop").output());
        assertThat(CommandRun.of("", "render", "cache", "-n", "shop", "--notes").errors())
                .containsOnlyOnce(COMMAND);
        assertThat(CommandRun.of(run.output(), "validate", "--fail-on", "warning", "-")
                        .exitCode())
                .isZero();
    }

    @Test
    void f03_so_it_does_for_a_password_of_sentinel() {
        CommandRun run = CommandRun.of("", "render", "cache", "-n", "shop", "--set", "sentinel.auth=true");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.errors()).contains(COMMAND, "generic cache-redis-ha-sentinel -n shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auth=false", "existingSecret=own", "passwordSecret=own", "profile=redis-ha"})
    void render_asks_for_no_secret_if_the_values_decide(String setting) {
        CommandRun run = CommandRun.of("", "render", "--set", setting);

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.output() + run.errors()).doesNotContain("kubectl create secret generic redis-ha ");
    }

    private CommandRun run(String line) throws IOException {
        Files.writeString(folder.resolve("cache.yaml"), "auth: true\nsentinel: {auth: true}\n");
        return CommandRun.of("", (Object[]) line.replace("@", folder.toString()).split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {redisPassword: hunter2}                                        | 2
                    {sentinel: {auth: true, password: hunter2}}                     | 2
                    {auth: true}                                                    | 0
                    """)
    void an_update_may_not_leave_out_the_secret_that_redisha_has_rendered(String before, int exitCode)
            throws IOException {
        Path installed = Files.writeString(
                folder.resolve("installed.yaml"),
                CommandRun.of(before, "render", "-f", "-").output());

        CommandRun run = CommandRun.of("sentinel: {auth: true}", "render", "-f", "-", "--from", installed);

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(exitCode);
        assertThat(run.errors().contains("pruning would delete it")).isEqualTo(exitCode == 2);
        assertThat(run.errors()).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"redisPassword=hunter2", "existingSecret=p", "global.redis.password=hunter2"})
    void a_password_that_the_profile_redis_ha_would_leave_unused_is_refused(String value) {
        CommandRun run = CommandRun.of("", "render", "--profile", "redis-ha", "--set", value);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.errors()).contains("has no effect").doesNotContain("hunter2");
    }
}
