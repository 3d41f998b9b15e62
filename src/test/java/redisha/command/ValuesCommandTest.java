package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ValuesCommandTest {

    @Test
    void the_schema_is_printed_byte_for_byte() throws IOException {
        assertThat(run("", "schema")).isEqualTo(Files.readAllBytes(Path.of("schemas/values.schema.json")));
    }

    @Test
    void a_profile_is_printed_byte_for_byte() throws IOException {
        assertThat(run("", "profiles", "recommended"))
                .isEqualTo(Files.readAllBytes(Path.of("profiles/recommended.yaml")));
    }

    @Test
    void printed_values_are_a_values_file() {
        String values = text(run("", "values", "--set", "replicas=5"));
        assertThat(values).contains("\nreplicas: 5\n", "\n  quorum: null\n");
        assertThat(text(run(values, "values", "-f", "-"))).isEqualTo(values);
        assertThat(text(run(values, "values", "-o", "json", "-f", "-")))
                .isEqualTo(text(run("", "values", "-o", "json", "--set", "replicas=5")));
        String ofTheChart = text(run("", "values", "--profile", "redis-ha"));
        assertThat(text(run(ofTheChart, "values", "-f", "-"))).isEqualTo(ofTheChart);
    }

    @Test
    void the_documented_defaults_are_a_values_file() {
        String defaults = text(run("", "values", "--defaults"));
        assertThat(text(run(defaults, "values", "-f", "-"))).isEqualTo(text(run("", "values")));
        assertThat(text(run(defaults, "render", "--notes=false", "-f", "-")))
                .isEqualTo(text(run("", "render", "--notes=false")));
    }

    @Test
    void secrets_are_printed_only_on_request() {
        assertThat(text(run("", "values", "--set", "redisPassword=hunter2"))).doesNotContain("hunter2");
        assertThat(text(run("", "values", "--set", "redisPassword=hunter2", "--show-secrets")))
                .contains("\nredisPassword: hunter2\n");
    }

    @Test
    void origins_take_the_arguments_of_render_and_show_no_secret() {
        String file = "redis:\n  config:\n    requirepass: hunter3\n";
        String command = "values cache -n prod -f - --set replicas=5 --set redisPassword=hunter2 --origins";

        assertThat(text(run(file, command.split(" "))).replaceAll(" +#", " #"))
                .doesNotContain("hunter")
                .contains(
                        "\nreplicas: 5 # --set replicas=5\n",
                        "\nredisPassword: \"********\" # --set redisPassword=***\n",
                        "\nredis.config.requirepass: \"********\" # <stdin>:3:5\n",
                        "\nauthKey: \"auth\" # default\n");
    }

    private static byte[] run(String stdin, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new ByteArrayInputStream(stdin.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out),
                new PrintStream(err),
                args);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
        assertThat(exitCode).isZero();
        return out.toByteArray();
    }

    private static String text(byte[] output) {
        return new String(output, StandardCharsets.UTF_8);
    }
}
