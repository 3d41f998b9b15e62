package redisha.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedHandshakesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "clients that try again,     1, 10 14 19 22,          1, 0",
        "the same with slow looks,   9, 10 200,               1, 0",
        "the first seconds,          1, 10 14 19,             0, 1",
        "a monitor,                  1, 10 11 11 11,          0, 0",
        "a monitor with slow looks,  9, 10 12 14,             0, 0",
        "clients that have given up, 1, 10 14 19 19 19 19,    0, 0"
    })
    void failures_go_on_while_there_is_one_each_second(
            String name, int secondsBetweenLooks, String counts, String goOn, String undecided) {
        FailedHandshakes watched = new FailedHandshakes();
        Map<String, String> last = Map.of();
        long now = 0;

        for (String count : counts.split(" ")) {
            last = watched.note("proxy", new Handshakes(Long.parseLong(count), 1, 1), now);
            now += secondsBetweenLooks;
        }

        assertThat(last)
                .containsEntry(FailedHandshakes.GOING_ON, goOn)
                .containsEntry(FailedHandshakes.UNDECIDED, undecided);
    }

    @Test
    void a_proxy_whose_handshakes_mostly_succeed_needs_no_further_look() {
        assertThat(new FailedHandshakes().note("proxy", new Handshakes(3, 400, 20), 0))
                .isEmpty();
    }
}
