package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.command.QuickMove;

/**
 * One request of a step to the API server fails at a time, and clients write before and after. With {@code -Dmove.every=true}
 * each request has its turn; otherwise the changes and every fifth read, without the middle of loops.
 */
@Tag("servers")
class FailingRequestsTest {
    /** Over the objects of the release, and over the lists that the capacity check reads. */
    private static final List<String> LOOPS = List.of("PATCH .*force=true.*", "GET /apis?/(?!.*namespaces/).*");

    @ParameterizedTest(name = "{0} to {2}")
    @CsvSource(
            textBlock =
                    """
            COPYING,  SWITCH, SWITCHED
            SWITCHED, BACK,   BACK
            SWITCHED, FINISH, FINISHED
            NEW,      COPY,   COPYING
            """)
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void the_step_completes_or_exits_with_2_and_a_repeat_completes_it(
            MoveState from, Step step, MoveState to, @TempDir Path folder) {
        // Not even --force may take a failed request for a lost release.
        String options = MockMove.options(step) + (step == Step.BACK ? " --force" : "");
        try (MockMove move = new MockMove(folder)) {
            move.reach(from);
            Runnable reset = move.snapshot();
            move.cluster.requests().clear();
            move.expect(0, options);
            List<String> requests = List.copyOf(move.cluster.requests());
            reset.run();
            int stopped = 0;
            for (int index = 0; index < requests.size(); index++) {
                for (int code : failures(requests, index)) {
                    AtomicInteger before = new AtomicInteger(index);
                    move.fault = request -> before.getAndDecrement() == 0 ? code : 0;
                    move.cluster.requests().clear();
                    QuickMove result = move.run(options);
                    stopped += result.exitCode() == 0 ? 0 : 1;
                    try {
                        assertThat(result.exitCode()).isIn(0, 2);
                        if (result.exitCode() == 2
                                && move.cluster.requests().stream().noneMatch(FailingRequestsTest::isChange)) {
                            // The next round is the repeat.
                            assertSettled(move, from);
                            continue;
                        }
                        move.write();
                        if (result.exitCode() == 2) {
                            move.expect(0, options);
                        }
                        assertSettled(move, to);
                    } catch (AssertionError wrong) {
                        throw new AssertionError(
                                code + " for request " + index + ", " + requests.get(index) + ":\n" + result.output()
                                        + wrong.getMessage(),
                                wrong);
                    }
                    reset.run();
                }
            }
            assertThat(stopped).isGreaterThan(5);
        }
    }

    /** A change may also take effect and lose its answer. */
    private static List<Integer> failures(List<String> requests, int index) {
        boolean insideLoop = index > 0
                && index < requests.size() - 1
                && LOOPS.stream().anyMatch(loop -> requests.subList(index - 1, index + 2).stream()
                        .allMatch(each -> each.matches(loop)));
        boolean usual = isChange(requests.get(index)) || requests.get(index).contains("/exec") || index % 5 == 0;
        if ((insideLoop || !usual) && !Boolean.getBoolean("move.every")) {
            return List.of();
        }
        return isChange(requests.get(index)) ? List.of(503, -503) : List.of(503);
    }

    private static boolean isChange(String request) {
        return !request.startsWith("GET ") && !request.contains("dryRun");
    }

    private static void assertSettled(MockMove move, MoveState state) {
        assertThat(move.state()).isEqualTo(state);
        move.assertClientsHaveAllWritesOn(
                state == MoveState.SWITCHED || state == MoveState.FINISHED ? move.first() : move.old);
    }
}
