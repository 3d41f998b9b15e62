package redisha.drill.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.redis.Connections;
import redisha.redis.RedisClient;

@Tag("servers")
class ContentsTest {
    private static final Connections CONNECTIONS = new Connections(Fixtures.ACCESS, 5000);

    /** More keys and items than are read at once. */
    private static final String FILL =
            """
            for i = 1, 2500 do redis.call('SET', 'key' .. i, i) redis.call('RPUSH', 'list', i) end
            for i = 1, 20 do redis.call('SADD', 'set', i) redis.call('HSET', 'hash', i, i) redis.call('ZADD', 'zset', i, i) end
            redis.call('XADD', 'stream', '1-1', 'field', 'value')
            redis.call('SELECT', 9)
            redis.call('SET', 'key1', 'other')
            """;

    @Test
    void encodings_make_no_difference_and_each_change_of_a_value_makes_one() {
        try (Server compact = Server.plain();
                Server wide = Server.plain(
                        "--set-max-intset-entries 0 --hash-max-ziplist-entries 0 --zset-max-ziplist-entries 0 --list-max-ziplist-size 3"
                                .split(" "));
                RedisClient first = RedisClient.ofRedis(CONNECTIONS, "127.0.0.1", compact.port());
                RedisClient second = RedisClient.ofRedis(CONNECTIONS, "127.0.0.1", wide.port())) {
            first.ask("EVAL", FILL, "0");
            second.ask("EVAL", FILL, "0");
            Map<String, String> before = contents(compact);

            assertThat(contents(wide)).isEqualTo(before).hasSize(2506);

            List.of(
                            "SET key7 8",
                            "LSET list 2499 0",
                            "SADD set 0",
                            "HSET hash 1 2",
                            "ZADD zset 1.5 1",
                            "XADD stream 2-1 field value",
                            "SELECT 9",
                            "SET key1 third")
                    .forEach(command -> second.ask(command.split(" ")));
            Map<String, String> after = contents(wide);

            assertThat(before.keySet())
                    .filteredOn(key -> !before.get(key).equals(after.get(key)))
                    .containsExactly(
                            "hash in database 0",
                            "key1 in database 9",
                            "key7 in database 0",
                            "list in database 0",
                            "set in database 0",
                            "stream in database 0",
                            "zset in database 0");
        }
    }

    private static Map<String, String> contents(Server server) {
        return Contents.of(CONNECTIONS, FakePod.of("member", server));
    }
}
