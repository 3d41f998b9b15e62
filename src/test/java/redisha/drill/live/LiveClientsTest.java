package redisha.drill.live;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveClientsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Could not connect to Redis at 10.0.0.1:6379: Connection refused      | connection refused
                    Error: Connection reset by peer                                      | connection reset
                    Error: Server closed the connection                                  | connection closed
                    no answer                                                            | read timed out
                    READONLY You can't write against a read only replica. script: f00    | READONLY
                    NOREPLICAS Not enough good replicas to write. script: f00            | NOREPLICAS
                    ERR Error running script (call to f_0): @user_script:4: -READONLY No | READONLY
                    """)
    void an_answer_of_redis_cli_has_the_name_that_the_local_drill_gives_it(String answer, String error) {
        assertThat(LiveClients.errorClass(answer)).isEqualTo(error);
    }
}
