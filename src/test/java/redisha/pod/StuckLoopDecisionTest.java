package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.support.Checkout;

/** The loop of the guard counts as stuck only if it waits for nothing, since a new one would break off a copy or a restore. */
class StuckLoopDecisionTest {
    /** The loop 10, its job 20 with a program, the job 30 that asks, and a process outside. */
    private static final String ALWAYS =
            "10 (sh) S 1, 20 (sh) S 10, 21 (redis-cli) S 20, 30 (sh) S 10, 31 (cat) R 30, 5 (sleep) S 1";

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    verdict | 11 (sh) R 10                  | runs no program: 10/7 11/7
                    verdict | 11 (sh) S 10, 12 (cp) R 11    | waits for the program cp
                    verdict | 11 (odd) name) S 10           | waits for the program odd) name
                    verdict | 11 (sh) D 10                  | waits for a disk
                    verdict | 11 (cp) Z 10                  | runs no program: 10/7
                    others  | 11 (sh) R 10                  | 20 21 11
                    """)
    void the_answer_follows_from_the_processes(String question, String more, String answer) throws Exception {
        String processes = (ALWAYS + ", " + more + ", ").replace(", ", " 0 0 0 0 0 0 7\n");
        List<String> awk = List.of(
                "awk",
                "-v",
                "question=" + question,
                "-v",
                "loop=10",
                "-v",
                "beside=20 30",
                "-v",
                "watcher=30",
                "-f",
                "stuck.awk");

        Checkout.Outcome outcome =
                Checkout.run(Path.of("templates/scripts/guard"), Map.of(), processes.getBytes(UTF_8), awk);

        assertThat((outcome.out() + outcome.err()).strip().replace('\n', ' ')).isEqualTo(answer);
    }
}
