package redisha.drill.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.drill.timeline.Recorder;
import redisha.redis.RedisInfo;

class ReplicationProgressTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            s1 | a | 9          | []
            s1 | a | 10         | [s0 100]
            s1 | a | 5000000000 | [s0 200]
            s1 | b | 10         | []
            s0 | a | 10         | []
            """)
    void writes_are_replicated_when_another_member_has_their_offset_in_the_same_history(
            String replica, String history, long offset, String expected) {
        Recorder recorder = new Recorder(() -> 0);
        ReplicationProgress progress = new ReplicationProgress(recorder);

        progress.add("s0", 100, info("master", "a", 10));
        progress.add("s0", 200, info("master", "a", 5_000_000_000L));
        progress.add(replica, 300, info("slave", history, offset));

        assertThat(recorder.timeline(null, Map.of()).events())
                .map(event -> event.where() + " " + event.text())
                .hasToString(expected);
    }

    private static RedisInfo info(String role, String history, long offset) {
        return new RedisInfo(
                Map.of("role", role, "master_replid", history, role + "_repl_offset", Long.toString(offset)));
    }
}
