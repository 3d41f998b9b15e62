package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing makes a real Sentinel spin at will, so its processor time and the clock are made up here. */
class SpinningSentinelTest {
    private static final String TWO_MINUTES =
            """
            GROUP=mymaster SENTINEL_MILLICORES=$1 millicores=$2 clock=0 resets=
            . templates/scripts/act/upkeep.sh
            date() { echo $clock; }
            sentinel_at() {
                case $3 in
                    cpu) echo "used_cpu_sys:$((clock * millicores))e-3" ;;
                    master) echo flags; echo master ;;
                    reset) resets="$resets $clock" ;;
                esac
            }
            while [ $((clock += 10)) -le 120 ]; do calm_sentinel >/dev/null; done
            echo $resets
            """;

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # limit, use, seconds of the resets
                    '',   1000, 20 40 80
                    8000, 600,  20 40 80
                    500,  500,  20 40 80
                    50,   48,   20 40 80
                    '',   400,  ''
                    200,  120,  ''
                    """)
    void a_sentinel_that_uses_all_it_can_get_is_reset_ever_less_often(String limit, String use, String resets)
            throws IOException {
        Process shell = new ProcessBuilder("sh", "-euc", TWO_MINUTES, "sh", limit, use)
                .redirectErrorStream(true)
                .start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8)).isEqualTo(resets + "\n");
    }
}
