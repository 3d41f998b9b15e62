package redisha.drill.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.drill.timeline.Promise.Kind.ERRORS;
import static redisha.drill.timeline.Promise.Kind.LOST_WRITES;
import static redisha.drill.timeline.Promise.Kind.LOST_WRITES_OF_MINORITY;
import static redisha.drill.timeline.Promise.Kind.WRITE_PAUSE;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PromiseTest {

    @ParameterizedTest(name = "{0} {1} {2} {4}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            WRITE_PAUSE | 1500 | kept   | 100 w0 ok; 110 FAULT; 1600 w0 ok | writes pause for at most 1.5 s: the longest pause was 1.5 s
            WRITE_PAUSE | 1500 | broken | 100 w0 ok; 110 FAULT; 1610 w0 ok | writes pause for at most 1.5 s: the longest pause was 1.51 s
            WRITE_PAUSE | 1500 | broken | 100 w0 ok; 110 FAULT; 900 w0 no | writes pause for at most 1.5 s: the longest pause was 800 ms, and the run ended in a pause
            WRITE_PAUSE | 1500 | broken | 120 w0 no | writes pause for at most 1.5 s: no write was acknowledged
            WRITE_PAUSE | 1500 | broken | 110 FAULT; 120 w0 ok | writes pause for at most 1.5 s: no write was acknowledged before the fault, so this run proves nothing
            WRITE_PAUSE | 1500 | too busy to judge | 100 w0 ok; 110 FAULT; 500 BUSY 300; 1900 w0 ok | writes pause for at most 1.5 s: the longest pause was 1.8 s
            WRITE_PAUSE | 1500 | broken | 100 w0 ok; 110 FAULT; 500 BUSY 299; 1900 w0 ok | writes pause for at most 1.5 s: the longest pause was 1.8 s
            WRITE_PAUSE | 1500 | broken | 100 w0 ok; 110 FAULT; 1900 w0 ok; 1950 BUSY 900; 2900 w0 ok | writes pause for at most 1.5 s: the longest pause was 1.8 s
            WRITE_PAUSE | 1500 | broken | 100 w0 ok; 110 FAULT; 200 BUSY 700; 900 w0 no | writes pause for at most 1.5 s: the longest pause was 800 ms, and the run ended in a pause
            LOST_WRITES | 0 | broken | 1 w0 ok; 2 BUSY 900; 900 w0 ok; kept w0 1 | no acknowledged write is lost: 1 of 2 were
            LAST_WRITE | 1000 | broken | 10 FAULT; 20 w0 no | writes are refused within 1 s after the fault: no write was acknowledged before the fault, so this run proves nothing
            TWO_MASTERS | 0 | broken | 10 FAULT; 20 w0 ok s0 | the proxy sends writes to one master at a time: no write was acknowledged before the fault, so this run proves nothing
            LOST_WRITES | 0 | kept   | 1 w0 ok; 2 m0 ok; kept w0 0; kept m0 | no acknowledged write is lost: 0 of 1 were
            LOST_WRITES | 0 | broken | 1 w0 ok; 2 w0 ok; kept w0 1 | no acknowledged write is lost: 1 of 2 were
            LOST_WRITES | 0 | broken | 1 w0 ok; 2 w0 ok | no acknowledged write is lost: the writes that Redis has could not be read
            LOST_WRITES_OF_MINORITY | 1 | kept   | 1 m0 ok; 2 m0 ok; kept m0 1 | at most 1 write that the minority acknowledged is lost: 1 of 2 were
            LOST_WRITES_OF_MINORITY | 1 | broken | 1 m0 ok; 2 m0 ok; kept m0 | at most 1 write that the minority acknowledged is lost: 2 of 2 were
            LOST_WRITES_OF_MINORITY | 1 | broken | 1 m0 ok; 2 m0 ok | at most 1 write that the minority acknowledged is lost: the writes that Redis has could not be read
            LAST_WRITE | 1000 | kept   | 1 w0 ok; 10 FAULT; 20 w0 no | writes are refused within 1 s after the fault: no write was acknowledged after the fault
            LAST_WRITE | 1000 | kept   | 1 w0 ok; 10 FAULT; 1010 w0 ok; 1020 w0 no | writes are refused within 1 s after the fault: the last write was acknowledged 1 s after it
            LAST_WRITE | 1000 | broken | 1 w0 ok; 10 FAULT; 1060 w0 ok | writes are refused within 1 s after the fault: the last write was acknowledged 1.05 s after it
            TWO_MASTERS | 0 | kept   | 1 w0 ok s0; 9 w1 ok s1; 19 w0 ok s1 | the proxy sends writes to one master at a time: never to two at once
            TWO_MASTERS | 0 | broken | 1 w0 ok s0; 9 w1 ok s1; 19 w0 ok s0; 30 w1 ok s1 | the proxy sends writes to one master at a time: s0 and s1 both got writes for 9 ms
            TWO_MASTERS | 0 | broken | 1 w0 ok s0; 9 w1 NOREPLICAS s1; 19 w0 ok s0; 30 w1 NOREPLICAS s1 | the proxy sends writes to one master at a time: s0 and s1 both got writes for 9 ms
            TWO_MASTERS | 0 | broken | 1 w0 NOREPLICAS s0; 9 w1 NOREPLICAS s1; 19 w0 NOREPLICAS s0; 30 w1 NOREPLICAS s1 | the proxy sends writes to one master at a time: s0 and s1 both got writes for 9 ms
            TWO_MASTERS | 0 | kept   | 1 w0 ok s0; 9 w1 READONLY s1; 19 w0 ok s0; 30 w1 READONLY s1 | the proxy sends writes to one master at a time: never to two at once
            TWO_MASTERS | 0 | kept   | 1 w0 NOREPLICAS s0; 9 w0 NOREPLICAS s0; 19 w0 ok s1 | the proxy sends writes to one master at a time: never to two at once
            RECOVERY | 30000 | kept   | 1 w0 ok; 9 FAULT; 30009 HEALTHY | the release is healthy again within 30 s: it was after 30 s
            RECOVERY | 30000 | broken | 1 w0 ok; 9 FAULT; 31009 HEALTHY | the release is healthy again within 30 s: it was after 31 s
            RECOVERY | 30000 | broken | 1 w0 ok; 9 FAULT | the release is healthy again within 30 s: it never was
            START | 20000 | kept   | 1 w0 ok; 9 FAULT; 18 MENDED; 19018 HEALTHY | all members have started within 20 s: they had after 19 s
            START | 20000 | broken | 1 w0 ok; 9 FAULT; 18 MENDED; 20118 HEALTHY | all members have started within 20 s: they had after 20.1 s
            START | 20000 | broken | 1 w0 ok; 9 FAULT; 18 MENDED | all members have started within 20 s: they never had
            WRITE_PAUSE_AFTER_RETURN | 5000 | kept   | 1 w0 ok; 9 FAULT; 8000 MENDED; 9000 MENDED; 14000 w0 ok | writes resume within 5 s after the last member is back: they did after 5 s
            WRITE_PAUSE_AFTER_RETURN | 5000 | kept   | 1 w0 ok; 9 FAULT; 8000 w0 ok; 9000 MENDED; 10000 w0 ok | writes resume within 5 s after the last member is back: they did after 1 s
            WRITE_PAUSE_AFTER_RETURN | 5000 | broken | 1 w0 ok; 9 FAULT; 8000 MENDED; 13100 w0 ok; 14000 MENDED | writes resume within 5 s after the last member is back: they did after 5.1 s
            WRITE_PAUSE_AFTER_RETURN | 5000 | broken | 1 w0 ok; 9 FAULT; 90 MENDED; 100 w0 ok; 5200 w0 ok | writes resume within 5 s after the last member is back: they did after 5.1 s
            WRITE_PAUSE_AFTER_RETURN | 5000 | broken | 1 w0 ok; 9 FAULT; 800 w0 no | writes resume within 5 s after the last member is back: they never did
            ZOMBIES | 4 | kept   | 1 w0 ok | zombie processes do not pile up: they were not counted
            ZOMBIES | 4 | kept   | 1 w0 ok; 9 PROCESSES 1 process, 0 zombies | zombie processes do not pile up: no container has any
            ZOMBIES | 4 | kept   | 1 w0 ok; 9 PROCESSES 5 processes, 4 zombies | zombie processes do not pile up: drill has 5 processes, 4 zombies
            ZOMBIES | 4 | broken | 1 w0 ok; 8 PROCESSES 6 processes, 5 zombies; 9 PROCESSES 7 processes, 1 zombie | zombie processes do not pile up: drill has 6 processes, 5 zombies
            ERRORS | 1 | kept   | 1 w0 ok | clients see at most 1 error: they saw none
            ERRORS | 1 | kept   | 1 w0 READONLY | clients see at most 1 error: they saw 1: READONLY
            ERRORS | 1 | broken | 1 w0 no; 2 w0 READONLY; 3 w0 no | clients see at most 1 error: they saw 3: no, READONLY
            FAILOVERS | 0 | kept   | 1 SENTINEL +sdown slave s1 | there is no failover: there was none
            FAILOVERS | 0 | broken | 1 SENTINEL +try-failover master s0 | there is no failover: Sentinel began 1
            """)
    void a_promise_is_kept_or_broken(Promise.Kind kind, double limit, String expected, String events, String sentence) {
        Promise.Result result = kind.atMost(limit).check(TimelineNotation.outcome(events.replace("; ", "\n")));

        assertThat(result.promise().text() + ": " + result.seen()).isEqualTo(sentence);
        assertThat(result.verdict()).hasToString(expected);
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            0 | no acknowledged write is lost         | no write that the minority acknowledged is lost         | clients see no error
            1 | at most 1 acknowledged write is lost  | at most 1 write that the minority acknowledged is lost  | clients see at most 1 error
            2 | at most 2 acknowledged writes are lost | at most 2 writes that the minority acknowledged are lost | clients see at most 2 errors
            """)
    void amounts_are_written_in_words_and_numbers(long limit, String loss, String minority, String errors) {
        assertThat(LOST_WRITES.atMost(limit).text()).isEqualTo(loss);
        assertThat(LOST_WRITES_OF_MINORITY.atMost(limit).text()).isEqualTo(minority);
        assertThat(ERRORS.atMost(limit).text()).isEqualTo(errors);
    }

    @Test
    void one_answer_that_an_old_key_is_missing_breaks_the_promise() {
        Promise promise = Promise.Kind.MISSING_KEYS.never();
        String run = "100 w0 ok s0\n900 OLD_KEY_READS 40\n";

        assertThat(promise.check(TimelineNotation.outcome(run)))
                .isEqualTo(new Promise.Result(promise, Promise.Verdict.KEPT, "40 reads found it"));
        assertThat(promise.check(TimelineNotation.outcome(run + "500 KEY_MISSING@s1 has none")))
                .isEqualTo(new Promise.Result(promise, Promise.Verdict.BROKEN, "s1 has none"));
    }

    @Test
    void the_data_of_the_members_is_judged_only_where_it_was_compared() {
        Promise promise = Promise.Kind.CONTENTS.never();
        String run = "100 w0 ok s0\n";
        Outcome same = TimelineNotation.outcome(run + "900 SAME_CONTENTS 7 keys");
        Outcome different = TimelineNotation.outcome(run + "900 OTHER_CONTENTS they differ");

        assertThat(promise.appliesTo(TimelineNotation.outcome(run).timeline())).isFalse();
        assertThat(List.of(same, different)).allMatch(outcome -> promise.appliesTo(outcome.timeline()));
        assertThat(promise.check(same)).isEqualTo(new Promise.Result(promise, Promise.Verdict.KEPT, "7 keys"));
        assertThat(promise.check(different))
                .isEqualTo(new Promise.Result(promise, Promise.Verdict.BROKEN, "they differ"));
    }

    @Test
    void a_promise_replaces_the_one_of_its_kind() {
        List<Promise> promises = List.of(WRITE_PAUSE.atMost(1500), LOST_WRITES.never());

        assertThat(WRITE_PAUSE.atMost(9).replacedIn(promises))
                .containsExactly(WRITE_PAUSE.atMost(9), LOST_WRITES.never());
        assertThat(ERRORS.never().replacedIn(promises))
                .containsExactly(WRITE_PAUSE.atMost(1500), LOST_WRITES.never(), ERRORS.never());
    }
}
