package redisha.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.live.LiveRelease;
import redisha.redis.RedisAccess;

/** What {@code status} shows of a log. */
class RedactionTest {
    private final Redaction redaction = new Redaction(new LiveRelease(
            "cache",
            "shop",
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            Map.of(),
            new RedisAccess("mymaster", "known", "", 6379, 26379, Optional.empty())));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "To give up the login, write 'auth: false' into them.",
                "To give up the login, write 'sentinel.auth: false' into them.",
                "The password in the Secret redis, key auth, is empty or has a line break.",
                "The Secret redis has a new password in the key auth; the one before is accepted for 900 s more"
            })
    void the_advice_of_the_pods_is_shown_in_full(String line) {
        assertThat(redaction.message(line)).isEqualTo(line);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    auth: false                                   | auth: ***
                    write 'auth: hunter2' into them.              | write 'auth: ***
                    write 'auth: false' into them. token=hunter2  | write 'auth: false' into them. token=***
                    password in the open                          | password ***
                    The password in the Secret redis is known     | The password in the Secret redis is ***
                    password in the key auth: hunter2             | password in the key auth: ***
                    requirepass in the Secret garden              | requirepass ***
                    """)
    void a_secret_in_or_beside_such_words_is_hidden(String line, String shown) {
        assertThat(redaction.message(line)).isEqualTo(shown);
    }
}
