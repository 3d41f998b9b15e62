package redisha.drill.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvoidableLossTest {
    /** s0 acknowledges the writes 0 to 3 at 100 to 400, and s1 write 4 at 900. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            nothing is lost                | w0 | 0-4   | 450 ABSENT@s0 1                                       | []
            a deleted pod                  | w0 | 0-2 4 | 450 FAULT                                             | [3]
            the last writes before a crash | w0 | 0-1 4 | 260 REPLICATED@s0 250; 450 ABSENT@s0 1                | []
            a replica had one of them      | w0 | 0-1 4 | 360 REPLICATED@s0 350; 450 ABSENT@s0 1                | [2]
            another member crashed         | w0 | 0-1 4 | 450 ABSENT@s2 1                                       | [2, 3]
            a crash after the loss         | w0 | 0-1 4 | 950 ABSENT@s0 1                                       | [2, 3]
            a crash that is recorded late  | w0 | 0-1 4 | 450 FAULT; 950 ABSENT@s0 1                            | []
            a hole before a crash          | w0 | 0 2-4 | 450 ABSENT@s0 1                                       | [1]
            an answer that is read late    | w0 | 0-2 4 | 399.5 ABSENT@s0 1                                     | []
            writes after a restart         | w0 | 0-1 4 | 250 ABSENT@s0 1                                       | [2, 3]
            writes after a stall           | w0 | 0 4   | 210 ABSENT@s0 1; 290 BACK@s0 1                        | [2, 3]
            the same through any proxy     | m0 | 0 4   | 210 ABSENT@s0 1; 290 BACK@s0 1                        | [2, 3]
            the successor loses one too    | w0 | 0-2   | 450 ABSENT@s0 1                                       | [4]
            a cut-off minority             | m0 | 0 4   | 150 ABSENT@s0 1; 350 BACK@s0 1; 500 REPLICATED@s0 450 | []
            the majority after a cut       | w0 | 0-2 4 | 310 ABSENT@s0 1; 350 BACK@s0 1                        | [3]
            replicated before the cut      | m0 | 4     | 140 REPLICATED@s0 120; 150 ABSENT@s0 1; 500 BACK@s0 1 | [0]
            the end of another absence     | w0 | 0-1 4 | 250 ABSENT@s0 1; 260 ABSENT@s2 2; 500 BACK@s2 2       | [2, 3]
            a person deposes the master    | w0 | 0-1 4 | 250 DEPOSED@s0 x; 410 REPLICATED@s0 405               | []
            the successor was behind       | w0 | 0 4   | 450 DEPOSED@s0 x                                      | []
            a person deposes another       | w0 | 0-1 4 | 250 DEPOSED@s2 x                                      | [2, 3]
            a deposal after the loss       | w0 | 0-1 4 | 950 DEPOSED@s0 x                                      | [2, 3]
            a loss after the deposal       | w0 | 0-3   | 250 DEPOSED@s0 x                                      | [4]
            """)
    void only_a_crash_a_cut_or_a_deposal_excuses_a_loss(
            String name, String client, String kept, String events, String expected) {
        String writes = "100 X ok s0; 200 X ok s0; 300 X ok s0; 400 X ok s0; 900 X ok s1; kept X ".replace("X", client);

        Outcome outcome = TimelineNotation.outcome((writes + kept + ";" + events).replace(';', '\n'));

        assertThat(outcome.avoidableLoss()).map(Attempt::number).hasToString(expected);
    }

    @Test
    void a_deposal_excuses_nothing_when_that_member_is_the_master_again() {
        String run = "100 w0 ok s0;150 DEPOSED@s0 x;200 w0 ok s1;300 w0 ok s0;400 w0 ok s1;kept w0 0-1 3";

        assertThat(TimelineNotation.outcome(run.replace(';', '\n')).avoidableLoss())
                .map(Attempt::number)
                .containsExactly(2L);
    }

    @Test
    void a_cut_off_master_has_to_stop_taking_writes() {
        String tenSeconds = IntStream.rangeClosed(1, 500)
                .mapToObj(i -> i * 20 + " m0 ok s0\n")
                .collect(Collectors.joining());

        Outcome outcome = TimelineNotation.outcome(tenSeconds + "1 ABSENT@s0 1\n20000 BACK@s0 1\nkept m0");

        assertThat(outcome.avoidableLoss()).hasSize(99).allMatch(write -> write.end() > 8000);
    }

    @Test
    void lists_that_could_not_be_read_break_the_promise() {
        Promise.Result result = Promise.Kind.AVOIDABLE_LOSS.never().check(TimelineNotation.outcome("100 w0 ok s0"));

        assertThat(result.verdict()).isEqualTo(Promise.Verdict.BROKEN);
    }
}
