package redisha.drill.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.drill.fault.RandomStep.Action;

/** The rejected command and the stranger, with which some seeds of the random scenarios end. */
class ClosingStepsTest {
    private static final int SEEDS = 300;
    private static final String OWN_MASTER = "name\nmymaster\nip\n10.43.0.1\nport\n6379\nconfig-epoch\n7";
    private static final String NO_STRANGER = "no Sentinel names or counts a server of the other release";

    private final FakeFaultTarget release = new FakeFaultTarget(1, 0);

    private static Optional<RandomStep> closing(int seed) {
        return RandomStep.closing(new Random(seed)::nextInt, 5000, RandomStep.plan(new Random(seed)::nextInt, 5000));
    }

    private static RandomStep step(Action action) {
        return new RandomStep(4, 0, action, 700, false, 1);
    }

    @Test
    void about_a_third_of_the_seeds_has_one_and_each_kind_occurs() {
        assertThat(IntStream.range(0, SEEDS).boxed().flatMap(seed -> closing(seed).stream()))
                .hasSizeBetween(SEEDS / 4, SEEDS / 2)
                .extracting(RandomStep::action)
                .hasSameElementsAs(RandomStep.Group.CLOSING.actions());
    }

    @ParameterizedTest
    @CsvSource({"random", "random-faults", "random-slow"})
    void a_seed_has_the_same_one_in_each_scenario(String scenario) {
        for (int seed = 0; seed < SEEDS; seed++) {
            String steps = String.join("; ", new FakeFaultTarget(seed, 0).steps(Faults.named(scenario)));
            String action = closing(seed).map(step -> step.action().name()).orElse("");

            assertThat(steps.contains("start neighbour")).isEqualTo(action.startsWith("STRANGER"));
            assertThat(steps.contains(": MOVE ")).isEqualTo(action.startsWith("REJECT"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "REJECT, pass 5000",
        "REJECT_AND_HAND_OVER, delete server-0",
        "REJECT_AND_CRASH, crash redis of server-0"
    })
    void one_replica_lacks_the_first_unused_database_and_later_starts_have_it_again(Action action, String then) {
        release.answers.put("INFO keyspace", "db0:keys=5\ndb2:keys=1");

        assertThat(release.steps(new RejectedCommand(release, step(action), Map.of("key-load-delay", "200"))::run))
                .containsSubsequence(
                        "start Redis with [200, 3]",
                        "delete server-2",
                        "await new pods",
                        "start Redis with [200, 16]",
                        "await health",
                        "server-0: MOVE redisha-drill:moved 3",
                        "watch redisha-drill:moved",
                        "pass 700",
                        then,
                        "delete server-2",
                        "await new pods",
                        "await health",
                        "hold",
                        "start Redis with [200]");
    }

    @ParameterizedTest
    @CsvSource({
        "MOVE redisha-drill:moved:none, NOPERM this user has no permissions",
        "MOVE redisha-drill:moved:none, ERR DB index is out of range",
        "CONFIG GET databases, ERR unknown command"
    })
    void a_release_that_refuses_gets_a_note_and_no_fault(String command, String answer) {
        release.answers.put(command, answer);

        assertThat(release.steps(new RejectedCommand(release, step(Action.REJECT), Map.of())::run))
                .endsWith("notes server-0", "hold")
                .noneMatch(step -> step.startsWith("strikes") || step.startsWith("start Redis"));
    }

    @Test
    void the_stranger_knows_each_sentinel_once_and_talks_until_the_release_is_judged() {
        release.answers.put("SENTINEL MASTER", OWN_MASTER);
        release.answers.put(
                "SENTINEL SENTINELS",
                "name\na\nip\n10.43.0.1\nport\n26379\nrunid\na\nname\nb\nip\n10.43.0.10\nport\n26379\nrunid\nb");

        assertThat(release.steps(new Stranger(release, step(Action.STRANGER_AT_ADDRESS))::run))
                .containsSubsequence(
                        "start neighbour with epoch 107 that knows [10.43.0.1 26379 a, 10.43.0.10 26379 b]",
                        "lose server-2",
                        "misroute server-2 to neighbour",
                        "pass 700",
                        "correct server-2",
                        "recover server-2",
                        "await that " + NO_STRANGER,
                        "await writes",
                        "hold",
                        "delete neighbour");
    }

    @Test
    void a_sentinel_may_neither_name_nor_count_the_stranger_and_must_answer() {
        release.answers.put("SENTINEL MASTER", OWN_MASTER);
        new Stranger(release, step(Action.STRANGER)).run();
        Supplier<String> problems = release.awaited.get(NO_STRANGER);

        assertThat(problems.get()).isEmpty();
        for (String question : List.of("SENTINELS", "REPLICAS", "MASTER")) {
            release.answers.put("SENTINEL " + question, "name\nx\nip\n10.42.99.2\nport\n6379");
            assertThat(problems.get()).contains("the Sentinel of server-1 has neighbour in SENTINEL " + question);
        }
        release.answers.put("SENTINEL MASTER", "");
        assertThat(problems.get()).contains("the Sentinel of server-1 names no master");
    }
}
