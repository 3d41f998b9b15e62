package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerVersionTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
            redis,  8.0.2,       redis,  7.0.15,      true
            redis,  7.2.1,       redis,  7.2.9,       true
            redis,  7.2.9,       redis,  7.4.0,       false
            redis,  7.4.0,       redis,  8.0.2,       false
            valkey, 9.0.1,       redis,  7.2.4,       true
            valkey, 9.0.1,       redis,  7.4.0,       false
            redis,  7.2.4,       valkey, 8.1.0,       true
            redis,  7.0.15,      valkey, 8.1.0,       false
            redis,  8.8.0,       valkey, 9.0.1,       false
            valkey, 9.0.1,       valkey, 9.1.0,       false
            valkey, 9.1.5,       valkey, 9.2.2,       false
            valkey, 9.2.2,       valkey, 9.0.9,       true
            redis,  8.8.0,       redis,  255.255.255, false
            redis,  255.255.255, redis,  255.255.255, true
            """)
    void a_server_copies_only_one_whose_format_and_commands_it_knows(
            String reader, String readerTag, String writer, String writerTag, boolean reads) {
        assertThat(ServerVersion.ofImage(reader, readerTag).reads(ServerVersion.ofImage(writer, writerTag)))
                .isEqualTo(reads);
    }
}
