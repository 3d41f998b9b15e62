package redisha.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;

/** A dash that is left over in the installed manifests must not stop the update that mends them. */
class EmptyItemsTest {
    private static final String INSTALLED = CommandRun.of("", "render").output();
    private static final CommandRun CLEAN = update(INSTALLED);

    @ParameterizedTest
    @ValueSource(strings = {"containers", "initContainers", "env", "ports", "volumes", "volumeMounts"})
    void an_empty_item_of_an_installed_list_changes_nothing(String list) {
        String damaged = Pattern.compile("(?m)^ +" + list + ":\n( +)(?=- )")
                .matcher(INSTALLED)
                .replaceAll("$0-\n$1");
        assertThat(damaged).isNotEqualTo(INSTALLED);

        CommandRun run = update(damaged);

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(run.output()).isEqualTo(CLEAN.output());
    }

    private static CommandRun update(String installed) {
        return CommandRun.of(installed, "render", "--from", "-");
    }
}
