package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that leave the passwords to Helm, as those of the trial release in the README do. */
class ValuesWithoutPasswordTest {
    private static final String PREVIEW =
            "{auth: true, sentinel: {auth: true}, ignoreChecks: {no-password: a preview}}";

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
        assertThat(folder.resolve("redis-ha/values.yaml"))
                .content()
                .contains("\nauth: true\n")
                .doesNotContain("generated-when");
    }

    @Test
    void render_refuses_them_and_names_the_way_out() throws IOException {
        CommandRun run = run("render -f @/cache.yaml");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.errors()).contains("Name a Secret in existingSecret", "[no-password]");
    }

    private CommandRun run(String line) throws IOException {
        Files.writeString(folder.resolve("cache.yaml"), "auth: true\nsentinel: {auth: true}\n");
        return CommandRun.of("", (Object[]) line.replace("@", folder.toString()).split(" "));
    }

    @Test
    void a_preview_that_ignores_the_check_has_its_secrets_without_keys_and_is_valid() {
        CommandRun secrets = CommandRun.of(PREVIEW, "render", "-f", "-", "--show-only", "Secret");
        CommandRun all = CommandRun.of(PREVIEW, "render", "-f", "-");

        assertThat(secrets.errors()).contains("has no key 'auth'");
        assertThat(secrets.output().lines())
                .filteredOn(line -> line.startsWith("data:"))
                .containsExactly("data: {}", "data: {}");
        assertThat(CommandRun.of(all.output(), "validate", "-").exitCode()).isZero();
    }

    @Test
    void a_preview_says_that_it_must_not_be_applied() {
        CommandRun run = CommandRun.of(PREVIEW, "render", "-f", "-", "--notes");

        assertThat(run.output().lines())
                .filteredOn(line -> line.contains("redisha.dev/preview") && line.contains("Never apply this"))
                .hasSize(2);
        assertThat(run.errors()).contains("[preview-only]").doesNotContain("kubectl apply");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {auth: true, redisPassword: hunter2}                 | Secret      | 2
                    {auth: true, redisPassword: hunter2}                 | ConfigMap   | 2
                    {auth: true, existingSecret: own}                    | ConfigMap   | 2
                    {sentinel: {auth: true, password: hunter2}}          | Secret      | 2
                    {auth: false}                                        | ConfigMap   | 0
                    {auth: true, ignoreChecks: {no-password: a preview}} | Secret      | 0
                    """)
    void a_preview_is_refused_as_the_update_of_a_release_that_has_a_password(String before, String kind, int exitCode)
            throws IOException {
        Path installed = Files.writeString(
                folder.resolve("installed.yaml"),
                CommandRun.of(before, "render", "-f", "-", "--show-only", "StatefulSet", "--show-only", kind)
                        .output());

        CommandRun run = CommandRun.of(PREVIEW, "render", "-f", "-", "--from", installed);

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(exitCode);
        assertThat(run.errors().contains("would take the password")).isEqualTo(exitCode == 2);
        assertThat(run.errors().contains("copy it to one with another name")).isEqualTo(exitCode == 2);
        assertThat(run.errors()).doesNotContain("hunter2");
    }
}
