package redisha.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedisConfTest {

    @Test
    @Tag("servers")
    void settings_are_those_that_redis_reads_from_the_same_text(@TempDir Path folder) {
        String text =
                """
                  # timeout 1
                timeout 100
                TIMEOUT\t"200"
                slave-priority 7
                save 1 1
                save ""
                save 900 1
                save 300 10
                masteruser "a \\"b\\" \\xc3\\xa4\\t\\q # c"
                syslog-ident 'it\\'s \\n'
                masterauth hunter2
                """;
        try (LocalRedis server = new LocalRedis(folder, text);
                RedisClient client = server.client()) {
            assertThat(RedisConf.parse(text).settings())
                    .containsOnlyKeys("timeout", "replica-priority", "save", "masteruser", "syslog-ident")
                    .allSatisfy((name, value) -> assertThat(client.config(name)).containsEntry(name, value));
            for (String amount : List.of("7", "7b", "7k", "7KB", "7m", "7mb", "7G", "7gb")) {
                client.set("maxmemory", amount);
                assertThat(RedisConf.bytes(amount)).hasValue(client.info().number("maxmemory"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RequirePass hunter2",
                "user shop on >hunter2",
                "sentinel auth-pass mymaster hunter2",
                "tls-key-file-pass hunter2",
                "rename-command CONFIG hunter2"
            })
    void a_secret_line_is_known_and_not_printed(String text) {
        RedisConf conf = RedisConf.parse(text);

        assertThat(conf.lines()).singleElement().matches(RedisConf.Line::isSecret);
        assertThat(conf + " " + conf.settings()).doesNotContain("hunter2");
    }

    @Test
    void any_text_can_be_read_and_a_quoted_word_stays_one() {
        Random random = new Random(1);
        String letters = "ax0f \t\n\r\"'\\#ä";
        for (int round = 0; round < 5000; round++) {
            String word = random.ints(random.nextInt(9), 0, letters.length())
                    .mapToObj(at -> "" + letters.charAt(at))
                    .collect(Collectors.joining());

            assertThat(RedisConf.parse("name " + RedisWords.quoted(word) + "\n" + word)
                            .lines()
                            .get(0)
                            .arguments())
                    .containsExactly(word);
        }
    }
}
