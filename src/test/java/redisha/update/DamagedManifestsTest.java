package redisha.update;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;

/** {@code --from} with slips of the hand in the installed manifests. */
@Tag("slow")
@Tag("gate")
class DamagedManifestsTest {
    private static final String INSTALLED = CommandRun.of("", "render").output();

    /** A dash that is left over must not stop the update that removes it. */
    @ParameterizedTest
    @ValueSource(strings = {"render --from -", "validate --set replicas=3 --from -"})
    void empty_items_change_nothing(String command) {
        String damaged = Pattern.compile("(?m)^ +[a-z][A-Za-z]+:\n( +)(?=- )")
                .matcher(INSTALLED)
                .replaceAll("$0-\n$1");
        assertThat(damaged).containsPattern("containers:\n +-\n").containsPattern("accessModes:\n +-\n");

        assertThat(run(damaged, command)).isEqualTo(run(INSTALLED, command));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a word as a volume | render --from -                    | volumes:\\n( +)          | $0- swordfish\\n$1
                    a text as the list | validate --set replicas=3 --from - | ( +)sources:\\n          | $1sources: swordfish\\n$1other:\\n
                    """)
    void a_value_of_the_wrong_type_is_named_by_its_place(String name, String command, String sound, String slip) {
        int members = INSTALLED.indexOf("\nkind: StatefulSet");
        String damaged = INSTALLED.substring(0, members)
                + INSTALLED.substring(members).replaceFirst(sound.translateEscapes(), slip.translateEscapes());
        long line = damaged.substring(0, damaged.indexOf("swordfish")).lines().count();

        CommandRun run = run(damaged, command);

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(2);
        assertThat(run.errors()).contains("<stdin>:" + line + ":", "wrong type").doesNotContain("swordfish");
    }

    private static CommandRun run(String installed, String command) {
        return CommandRun.of(installed, (Object[]) command.split(" "));
    }
}
