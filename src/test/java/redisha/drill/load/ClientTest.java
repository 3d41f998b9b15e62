package redisha.drill.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.redis.Await;

class ClientTest {
    private long now;

    /** Each attempt takes so many nanoseconds; attempts are due at 5, 15, 25 and so on. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            quick attempts start when they are due        | 1 1 1 1    | 5 15 25 35
            one that is a little late starts at once      | 12 1 1 1   | 5 17 25 35
            exactly one interval late                     | 20 1 1 1   | 5 25 35 45
            attempts that were missed are skipped         | 47 1 1 1   | 5 52 55 65
            attempts that take longer than the interval   | 13 13 13 1 | 5 18 31 44
            """)
    void attempts_start_at_a_fixed_interval_and_do_not_queue(String name, String durations, String expected) {
        Client.Schedule schedule = new Client.Schedule(new Await(() -> now, passing -> now += passing), 5, 10);

        List<String> starts = new ArrayList<>();
        for (String duration : durations.split(" ")) {
            schedule.awaitNext();
            starts.add("" + now);
            now += Long.parseLong(duration);
        }

        assertThat(starts).isEqualTo(Arrays.asList(expected.split(" ")));
    }
}
