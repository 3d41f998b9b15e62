package redisha.pod;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Drives a pair through random events. docs/internals/tests.md has the options. */
@Tag("servers")
class PairJudgeTest {
    private static final List<PairEvent> EVENTS = List.of(PairEvent.values());

    @ParameterizedTest(name = "seed {0}: {1}")
    @MethodSource("stories")
    void a_pair_keeps_its_writes_and_ends_with_one_master(int seed, List<PairEvent> events, @TempDir Path folder)
            throws IOException {
        play(seed, events, folder);
    }

    /** Returns the round trip of the link, in milliseconds. */
    static int play(int seed, List<PairEvent> events, Path folder) throws IOException {
        try (Pair pair = new Pair(folder, seed + "/" + events.get(0), random(seed, "install"))) {
            pair.tell(
                    "-Dpair.seeds=%d -Dpair.events=%s",
                    seed, String.join("+", events.stream().map(Enum::name).toList()));
            int trip = pair.install(events.contains(PairEvent.SOURCE_FROM_BACKUP));
            for (PairEvent event : events) {
                // So an event makes the same choices when it is repeated alone.
                pair.random.setSeed(random(seed, event.name()).nextLong());
                event.happenTo(pair);
            }
            pair.awaitNoAlarm();
            return trip;
        }
    }

    static Stream<Arguments> stories() {
        String[] stories = System.getProperty("pair.events", "").split(",");
        return seeds("12").boxed().flatMap(seed -> Stream.of(stories)
                .map(story -> Arguments.of(seed, story.isEmpty() ? drawn(seed) : named(story))));
    }

    /** Those of {@code -Dpair.seeds}, which is a number or FIRST..LAST. */
    static IntStream seeds(String usual) {
        String[] ends = System.getProperty("pair.seeds", usual).split("\\.\\.");
        return IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
    }

    private static List<PairEvent> named(String story) {
        return Stream.of(story.split("\\+")).map(PairEvent::valueOf).toList();
    }

    /** As many seeds in a row as there are events have each event at least once. */
    private static List<PairEvent> drawn(int seed) {
        Random random = random(seed, "events");
        List<PairEvent> events = new ArrayList<>(List.of(
                EVENTS.get(seed % EVENTS.size()),
                EVENTS.get(random.nextInt(EVENTS.size())),
                PairEvent.ORDINARY.get(random.nextInt(PairEvent.ORDINARY.size()))));
        Collections.shuffle(events, random);
        return events;
    }

    /** The first numbers of a Random are alike for seeds that are close. */
    static Random random(int seed, String purpose) {
        return new Random(new SplittableRandom((long) seed << 32 ^ purpose.hashCode()).nextLong());
    }
}
