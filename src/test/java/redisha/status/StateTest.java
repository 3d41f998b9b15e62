package redisha.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.manifest.Field;
import redisha.support.CommandRun;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** What {@code states.yaml} must say of each state. */
class StateTest {
    private static final Pattern CHANGE =
            Pattern.compile(" (delete|patch|annotate|apply|replace|scale|uncordon|set|reset|replicaof|kill|rm) ");

    @Test
    void a_state_that_is_not_healthy_has_a_step_or_a_fix_that_changes_something() {
        assertThat(State.ALL.values())
                .filteredOn(state -> state.health() != State.Health.HEALTHY)
                .filteredOn(state -> state.fixes().stream().noneMatch(CHANGE.asPredicate()))
                .isNotEmpty()
                .allSatisfy(state -> assertThat(state.step()).as(state.id()).isNotEmpty());
    }

    @Test
    void a_state_explains_only_states_that_exist_and_never_makes_a_release_healthier() {
        for (State cause : State.ALL.values()) {
            assertThat(cause.explains())
                    .as(cause.id())
                    .isSubsetOf(State.ALL.keySet())
                    .allMatch(effect -> State.ALL.get(effect).health().compareTo(cause.health()) <= 0);
        }
    }

    @Test
    void status_lists_each_state_with_its_explanation_and_its_fixes() {
        CommandRun run = CommandRun.of("", "status", "--states");
        String listed = run.output().replaceAll("\\s+", " ");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        for (State state : State.ALL.values()) {
            String entry =
                    "%s: %s seen %s why %s".formatted(state.id(), state.state(), state.seen(), state.explanation());
            String fixes = state.isFault() ? " fix " + String.join(" or ", state.fixes()) : "";
            assertThat(listed).contains((entry + fixes).replaceAll("\\s+", " "));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {state: New}                          | new.health must be one of [healthy, unknown, unhealthy]
                    {health: healthy, traits: [lasts]}    | new.traits must be one of [must-last,
                    {health: healthy, trait: [must-last]} | new may only have the fields
                    """)
    void an_entry_without_health_or_with_a_typo_is_refused(String entry, String problem) {
        Tree tree = YamlReader.read("entry", entry.getBytes(UTF_8)).get(0);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> State.of("new", new Field(null, "", tree, tree.where())))
                .withMessageContaining(problem);
    }
}
