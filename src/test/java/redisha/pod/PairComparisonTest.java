package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.compatibility.ReleasedVersion;
import redisha.pod.PairStory.Ending;
import redisha.pod.PairStory.Outcome;

/** When two things go wrong at once, the new scripts do no worse than released ones. docs/internals/tests.md has the options. */
@Tag("servers")
class PairComparisonTest {
    /** It chooses BusyBox and a round trip of 150 ms. */
    private static final int SEED = 6;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1 | SLOW_FULL_SYNC    | SOURCE_LOSES_TWO_PODS   | 40 | SOURCE_IS_LOST
                    0 | SLOW_FULL_SYNC    | REPLICAS_RETURN_EMPTY   | 8  | MASTER_IS_LOST
                    1 | STANDBY_LOSES_POD | STANDBY_REJECTS_COMMAND | 8  | SOURCE_IS_LOST
                    """)
    void a_story_that_once_lost_writes(
            int neededReplicas, PairTrouble first, PairTrouble second, int seconds, Ending ending) throws IOException {
        Outcome outcome = compare(new PairStory(SEED, neededReplicas, first, second, seconds, ending));

        assertThat(outcome.hasBegun()).as("both troubles have begun").isTrue();
    }

    @Tag("on-demand")
    @Timeout(1200)
    @ParameterizedTest(name = "{0}")
    @MethodSource("stories")
    void a_random_story(PairStory story) throws IOException {
        compare(story);
    }

    static Stream<PairStory> stories() {
        int seed = Integer.getInteger("seed", 0);
        return PairJudgeTest.seeds(seed + ".." + (seed + 3)).mapToObj(PairStory::drawn);
    }

    /** A good outcome cannot be the worse one, so the released scripts run only after a bad one. */
    private Outcome compare(PairStory story) throws IOException {
        Optional<ReleasedVersion> tried =
                Optional.ofNullable(System.getProperty("pair.scripts")).map(ReleasedVersion::new);
        Outcome outcome = story.play(tried, folder);
        String result = "%s. With the new scripts, %s.".formatted(story, outcome);
        if (outcome.isGood()) {
            System.out.println(result);
            return outcome;
        }
        ReleasedVersion released = new ReleasedVersion(
                System.getProperty("pair.released", ReleasedVersion.newest().name()));
        Outcome before = story.play(Optional.of(released), folder.resolve("released"));
        result += " With those of %s, %s.".formatted(released, before);
        System.out.println(result);
        assertThat(outcome.isWorseThan(before)).withFailMessage(result).isFalse();
        return outcome;
    }
}
