package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code redisha values} hides passwords and nothing else, and no mask reaches a cluster. */
class MaskedValuesTest {
    private static final String SCRIPT = "extraInitContainers: [{name: seed, image: busybox, command: [sh, -c, '%s']}]";

    @ParameterizedTest
    @ValueSource(strings = {"cp -a /seed/. /data/", "vault read with secret kv/redis", "echo \"********\""})
    void a_harmless_command_stays(String command) {
        assertThat(CommandRun.of(SCRIPT.formatted(command), "values", "-f", "-").output())
                .contains(command);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{auth: true, redisPassword: '********'}",
                "exporter: {address: 'redis://:********@cache'}",
                "extraInitContainers: [{name: seed, image: busybox, command: [sh, -c, 'cp -a ********']}]"
            })
    void a_mask_in_the_input_is_refused(String values) {
        CommandRun run = CommandRun.of(values, "render", "-f", "-");

        assertThat(run.errors()).contains("<stdin>:1:", "--show-secrets");
        assertThat(run.exitCode()).isEqualTo(2);
    }
}
