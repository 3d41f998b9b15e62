package redisha.redis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecondsTest {

    @ParameterizedTest(name = "{0} ms")
    @CsvSource({
        "0, 0 ms",
        "250.4, 250 ms",
        "999.4, 999 ms",
        "999.6, 1 s",
        "1320, 1.32 s",
        "1325.1, 1.33 s",
        "20000, 20 s"
    })
    void times_are_rounded_for_people(double millis, String expected) {
        assertThat(Seconds.text(millis)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"5932, 5.93 s, +5.93 s", "0, 0.00 s, 0.00 s", "-4, 0.00 s, 0.00 s", "-2400, -2.40 s, -2.40 s"})
    void measured_times_have_two_decimals(double millis, String measured, String sinceFault) {
        assertThat(Seconds.measured(millis)).isEqualTo(measured);
        assertThat(Seconds.sinceFault(millis)).isEqualTo(sinceFault);
    }
}
