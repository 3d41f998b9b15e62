package redisha.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class AwaitTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private long now;
    private int looks;
    private final Await await = new Await(() -> now, passing -> now += passing);

    @Test
    void it_does_not_wait_when_nothing_is_missing() {
        await.until("well", SECOND, () -> "");

        assertThat(now).isZero();
    }

    @Test
    void it_checks_every_20_ms_until_nothing_is_missing() {
        await.until("the third look", SECOND, () -> ++looks < 3 ? "look " + looks : "");

        assertThat(looks).isEqualTo(3);
        assertThat(now).isEqualTo(40_000_000);
    }

    @Test
    void a_time_out_says_what_was_expected_and_what_was_seen_last() {
        assertThatThrownBy(() -> await.until("every Sentinel lists both replicas", SECOND, () -> "look " + ++looks))
                .isInstanceOfSatisfying(
                        Await.TimedOut.class, e -> assertThat(e.seen()).isEqualTo("look 51"))
                .hasMessage("waited 1 s until every Sentinel lists both replicas; saw: look 51");
        assertThat(now).as("the last look is at the limit").isEqualTo(SECOND.toNanos());
    }

    @Test
    void the_last_check_is_at_the_limit() {
        Duration limit = Duration.ofMillis(50);

        assertThatCode(() -> await.until("the limit", limit, () -> now < limit.toNanos() ? "too early" : ""))
                .doesNotThrowAnyException();
    }

    @Test
    void sleeping_until_a_past_moment_returns_at_once() {
        await.sleepUntil(5);
        await.sleepUntil(3);
        await.sleep(Duration.ofNanos(10));

        assertThat(now).isEqualTo(15);
    }

    @Test
    void an_interrupted_thread_stops_waiting_and_stays_interrupted() {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> new Await(System::nanoTime).sleep(SECOND)).isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
