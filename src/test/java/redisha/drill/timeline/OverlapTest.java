package redisha.drill.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.drill.timeline.Timeline.Span;

class OverlapTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            one server                                   | 100 w0 ok s0; 200 w0 ok s0                                    | no
            one after the other                          | 100 w0 ok s0; 200 w1 ok s1; 300 w0 ok s1                      | no
            side by side                                 | 100 w0 ok s0; 200 w1 ok s1; 300 w0 ok s0; 400 w1 ok s1        | 200-299
            one astray                                   | 100 w0 ok s0; 150-200 w1 ok s1; 300 w0 ok s0                  | 150-200
            sent before and answered after the other     | 100 w0 ok s0; 190-310 w0 ok s0; 200-300 w1 ok s1              | no
            sent at the very moment of the other answer  | 100 w0 ok s0; 200-300 w1 ok s1; 300-310 w0 ok s0; 310 w1 ok s1 | 300-300
            back after more than a second                | 100 w0 ok s0; 200 w1 ok s1; 1300 w0 ok s0                     | no
            back within a second                         | 100 w0 ok s0; 200 w1 ok s1; 1000 w0 ok s0                     | 199-200
            refusals are no acknowledgements             | 100 w0 ok s0; 200 w1 READONLY s1; 300 w0 ok s0                | no
            a master without replicas                    | 100 w0 NOREPLICAS s0; 200 w1 ok s1; 300 w0 NOREPLICAS s0      | 199-200
            the old server of a move is closed           | 100 w0 ok redis-old; 200 w1 ok s1; 300 w0 NOREPLICAS redis-old | no
            the old server of a move is still open       | 100 w0 ok redis-old; 200 w1 ok s1; 300 w0 ok redis-old        | 199-200
            nobody knows who                             | 100 w0 ok s0; 200 w1 ok; 300 w0 ok s0                         | no
            reads are no writes                          | 100 w0 ok s0; 200 r0 ok s1; 300 w0 ok s0                      | no
            three of them                                | 1 w0 ok s0; 9 w1 ok s1; 19 w2 ok s2; 30 w0 ok s0; 40 w1 ok s1; 50 w2 ok s2 | 9-39
            """)
    void two_servers_that_acknowledge_writes_side_by_side_overlap(String name, String events, String expected) {
        List<Span> spans = TimelineNotation.outcome(events.replace("; ", "\n"))
                .proxyToTwoMasters()
                .spans();

        assertThat(spans.stream().map(span -> (long) span.from() + "-" + (long) span.to()))
                .isEqualTo(expected.equals("no") ? List.of() : List.of(expected));
    }

    @Test
    void a_partition_overlaps_but_not_through_the_proxy() {
        Outcome outcome = TimelineNotation.outcome(
                """
                100 w0 ok s0
                110 m0 ok s0
                200 FAULT
                300 m0 ok s0
                2000 m0 ok s0
                2500 w0 ok s1
                2800 m0 ok s0
                2900 w0 ok s1
                """);

        assertThat(outcome.proxyToTwoMasters().happened()).isFalse();
        assertThat(outcome.twoMasters().happened()).isTrue();
        assertThat(outcome.twoMasters().spans()).containsExactly(new Span(2500, 2799));
        assertThat(outcome.twoMasters().length()).isEqualTo(299);
        assertThat(outcome.twoMasters().servers()).containsExactly("s0", "s1");
    }

    @Test
    void overlaps_that_touch_are_one() {
        Overlap overlap = TimelineNotation.outcome(
                        """
                100 w0 ok s0
                200 w1 ok s1
                300 w0 ok s0
                400 w1 ok s1
                2000 w0 ok s1
                2100 w1 ok s2
                2200 w0 ok s1
                2300 w1 ok s2
                """)
                .proxyToTwoMasters();

        assertThat(overlap.spans()).containsExactly(new Span(200, 299), new Span(2100, 2199));
        assertThat(overlap.length()).isEqualTo(198);
        assertThat(overlap.servers()).containsExactly("s0", "s1", "s2");
    }
}
