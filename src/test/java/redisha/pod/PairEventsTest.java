package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Puts every {@link PairEvent} before the judge of {@link PairJudgeTest}. {@code -Dseed} gives the last test other stories. */
@Tag("servers")
class PairEventsTest {
    private static final int EVENTS_IN_A_STORY = 3;

    /** It chooses BusyBox and a round trip of 150 ms. */
    private static final int SEED_WITH_DELAY = 6;

    @Test
    void a_distant_pair_gets_through_a_switchover_a_partition_and_a_disaster(@TempDir Path folder) throws IOException {
        List<PairEvent> events = List.of(PairEvent.SWITCH, PairEvent.PARTITION, PairEvent.DISASTER);

        int roundTrip = PairJudgeTest.play(SEED_WITH_DELAY, events, folder);

        assertThat(roundTrip).as("the round trip that the seed has chosen").isPositive();
    }

    @Test
    void a_replaced_source_that_cannot_reach_the_new_source_stops_taking_writes(@TempDir Path folder)
            throws IOException {
        PairJudgeTest.play(SEED_WITH_DELAY, List.of(PairEvent.ONE_WAY_RETURN), folder);
    }

    @ParameterizedTest(name = "seed {0}: {1}")
    @MethodSource("storiesWithEachEventOnce")
    void a_pair_gets_through_every_event(int seed, List<PairEvent> events, @TempDir Path folder) throws IOException {
        PairJudgeTest.play(seed, events, folder);
    }

    static Stream<Arguments> storiesWithEachEventOnce() {
        int seed = Integer.getInteger("seed", 0);
        List<PairEvent> events = new ArrayList<>(List.of(PairEvent.values()));
        Collections.shuffle(events, PairJudgeTest.random(seed, "order"));
        return IntStream.iterate(0, first -> first < events.size(), first -> first + EVENTS_IN_A_STORY)
                .mapToObj(first -> Arguments.of(
                        seed + first, events.subList(first, Math.min(first + EVENTS_IN_A_STORY, events.size()))));
    }
}
