package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.command.QuickMove;

/** Every step in every state, with real commands. */
@Tag("servers")
@Tag("gate")
class MoveStateTest {
    /** The state, and the state after the first command, --switch, --back and --finish. A dash: it is refused. */
    private static final String TABLE =
            """
            NEW             COPYING    SWITCHED   -           -
            INSTALLING      COPYING    SWITCHED   INSTALLING  -
            COPYING         COPYING    SWITCHED   COPYING     -
            SWITCHING       SWITCHING  SWITCHED   COPYING     -
            SWITCHED        SWITCHED   SWITCHED   BACK        FINISHED
            COPYING_BACK    -          SWITCHED   BACK        FINISHED
            SWITCHING_BACK  -          -          BACK        -
            BACK            -          -          BACK        -
            FINISHING       FINISHING  FINISHING  -           FINISHED
            FINISHED        FINISHED   FINISHED   -           FINISHED
            """;

    @TempDir
    Path folder;

    static Stream<Arguments> rows() {
        return Stream.of(MoveState.values())
                .map(state -> Arguments.of(
                        state,
                        TABLE.lines()
                                .filter(line -> line.startsWith(state + " "))
                                .flatMap(line -> Stream.of(line.split(" +")).skip(1))
                                .toList()));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void each_step_leads_to_the_state_in_the_table_or_changes_nothing(MoveState state, List<String> results) {
        for (int next = 0; next < Step.values().length; ) {
            try (MockMove move = new MockMove(folder)) {
                move.reach(state);
                assertThat(move.state()).isEqualTo(state);
                for (; next < Step.values().length && move.state() == state; next++) {
                    check(move, Step.values()[next], results.get(next));
                }
            }
        }
    }

    private static void check(MockMove move, Step step, String result) {
        move.cluster.requests().clear();
        move.expect(result.equals("-") ? 2 : 0, MockMove.options(step) + " " + MockMove.VALUES);
        if (result.equals("-")) {
            assertThat(move.cluster.requests())
                    .allMatch(request -> request.startsWith("GET ") && !request.contains("/exec"));
        } else {
            assertThat(move.state()).as("after " + step).hasToString(result);
            move.assertClientsHaveAllWritesOn(result.matches("SWITCHED|FINISH.*") ? move.first() : move.old);
        }
    }

    /** With {@code -Dmove.earlier=PROGRAM}, that version of redisha begins the move. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            textBlock =
                    """
            INSTALLING,     COPY SWITCH
            INSTALLING,     BACK
            COPYING,        BACK SWITCH FINISH
            COPYING,        COPY SWITCH BACK
            SWITCHING,      SWITCH
            SWITCHING,      BACK
            SWITCHED,       BACK
            SWITCHED,       FINISH
            COPYING_BACK,   BACK
            COPYING_BACK,   FINISH
            SWITCHING_BACK, BACK
            BACK,           BACK
            FINISHING,      FINISH
            FINISHED,       FINISH
            """)
    void a_move_that_was_begun_without_a_record_goes_on(MoveState state, String steps) {
        try (MockMove move = new MockMove(folder)) {
            String earlier = System.getProperty("move.earlier", "");
            if (earlier.isEmpty()) {
                move.reach(state);
                leaveAsEarlierVersion(move, state);
            } else {
                move.program = words -> run(earlier, words);
                move.reach(state);
                move.program = QuickMove::run;
            }
            assertThat(move.cluster.get(Kind.CONFIG_MAP, MockMove.RECORD)).isEmpty();
            if (state != MoveState.INSTALLING) {
                move.expect(2, "--to cahce --back --yes --force");
            }

            for (String step : steps.split(" ")) {
                move.expect(0, MockMove.options(Step.valueOf(step)));
                move.assertClientsHaveAllWritesOn(step.matches("SWITCH|FINISH") ? move.first() : move.old);
            }

            assertThat(move.cluster
                            .get(Kind.DEPLOYMENT, "redis")
                            .orElseThrow()
                            .at("spec", "replicas")
                            .integer())
                    .hasValue(steps.endsWith("FINISH") ? 0 : 1);
        }
    }

    private static void leaveAsEarlierVersion(MockMove move, MoveState state) {
        move.cluster.remove(Kind.CONFIG_MAP, MockMove.RECORD);
        move.cluster.get(Kind.STATEFUL_SET, MockMove.MEMBERS).ifPresent(set -> move.cluster
                .client()
                .change(set, StatefulSet.class, each -> each.getMetadata().setAnnotations(null)));
        move.cluster.remove(Kind.SERVICE, "redis-old");
        if (state.isBefore(MoveState.BACK)) {
            move.cluster.put(
                    """
                    apiVersion: v1
                    kind: Service
                    spec: {selector: {app: redis}, ports: [{port: 6379, targetPort: 6379}]}
                    metadata:
                      name: redis-old
                      annotations:
                        redisha/ports: '[{"port":6379,"targetPort":6379}]'
                        redisha/settings: '{"min-replicas-to-write":"0"}'
                    """
                            + (state == MoveState.SWITCHING_BACK ? "    redisha/back: 'true'" : ""));
        }
    }

    /** Earlier versions validate nothing, and do not know the option that chooses rules. */
    static QuickMove run(String program, List<String> words) {
        Stream<String> known = words.stream().filter(word -> !word.startsWith("--only="));
        try {
            Process process = new ProcessBuilder(
                            Stream.concat(Stream.of(program, "move"), known).toList())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new QuickMove(process.onExit().join().exitValue(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
