package redisha.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import redisha.drill.stage.StagePod;

class ContentsComparisonTest {
    private static final Map<String, String> DATA = Map.of("a", "1", "b", "2");

    private final SimulatedRelease simulated = new SimulatedRelease();

    private String compare(Function<StagePod, Map<String, String>> contents) {
        simulated.contents = contents;
        new ContentsComparison(simulated.release, simulated.recorder, simulated.await).record();
        return simulated.recorder.timeline(simulated.settings("random", 1), Map.of()).events().stream()
                .map(event -> event.kind() + " " + event.text())
                .reduce((first, second) -> first + "; " + second)
                .orElseThrow();
    }

    @Test
    void equal_members_are_read_once() {
        assertThat(compare(member -> DATA)).isEqualTo("SAME_CONTENTS each has the same 2 keys");
        assertThat(simulated.seconds()).isZero();
    }

    @Test
    void another_value_is_found_although_the_number_of_keys_is_equal() {
        assertThat(compare(member -> member.ordinal() == 1 ? Map.of("a", "1", "b", "3") : DATA))
                .isEqualTo(
                        "OTHER_CONTENTS they differ in 1 key; b has one value on server-0 and server-2, and another on server-1");
    }

    @Test
    void so_is_a_key_that_only_a_replica_has() {
        assertThat(compare(member -> member.ordinal() == 2 ? DATA : Map.of()))
                .isEqualTo("OTHER_CONTENTS they differ in 2 keys; a is missing on server-0 and server-1");
    }

    @Test
    void a_replica_that_lags_raises_no_alarm() {
        assertThat(compare(member -> member.ordinal() == 2 && simulated.seconds() < 10 ? Map.of() : DATA))
                .startsWith("SAME_CONTENTS");
    }

    @Test
    void nor_do_keys_of_which_another_expires_during_each_reading() {
        assertThat(compare(member -> member.ordinal() == 0 ? Map.of("at " + simulated.seconds(), "1") : Map.of()))
                .startsWith("SAME_CONTENTS");
    }
}
