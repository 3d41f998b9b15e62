package redisha.redis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A version that redisha does not know counts as a new format, which no older version is known to read. */
class RdbFormatTest {
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    valkey:9.0.9,  valkey:9.1.5,  reads
                    valkey:9.2.2,  valkey:9.0.9,  reads
                    valkey:9.2.0,  valkey:9.2.2,  reads
                    valkey:9,      valkey:9.2.2,  reads
                    valkey:10.0,   valkey:9.3,    reads
                    valkey:9.2.2,  redis:7.2.4,   reads
                    valkey:9.0.9,  valkey:9.2.2,  cannot
                    valkey:9.1.5,  valkey:9.2.0,  cannot
                    valkey:8.1.13, valkey:9.0.9,  cannot
                    valkey:9.2.2,  redis:7.4.0,   cannot
                    valkey:9.2.2,  valkey:9.3.0,  unknown
                    valkey:10.0,   valkey:10.1,   unknown
                    redis:7.2.4,   valkey:8.1.13, reads
                    redis:7.4.0,   redis:8.4.10,  reads
                    redis:8.12.0,  redis:8.12.2,  reads
                    redis:8.12.2,  redis:8.8.6,   reads
                    redis:8.8.6,   redis:8.10.5,  cannot
                    redis:8.10.5,  redis:8.12.2,  cannot
                    redis:10.0,    valkey:9.0.9,  cannot
                    redis:8.12.2,  redis:8.14.0,  unknown
                    """)
    void a_server_reads_the_formats_of_its_own_line_up_to_its_own(String reader, String writer, String verdict) {
        ImageVersion reading = ImageVersion.of(reader).orElseThrow();
        ImageVersion writing = ImageVersion.of(writer).orElseThrow();

        String otherwise = RdbFormat.isAssumed(reading, writing) ? "unknown" : "cannot";

        assertThat(RdbFormat.reads(reading, writing) ? "reads" : otherwise).isEqualTo(verdict);
    }
}
