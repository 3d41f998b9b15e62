package redisha.drill.load;

import java.util.List;
import java.util.stream.Stream;
import redisha.drill.stage.StagePod;
import redisha.redis.Connections;
import redisha.redis.RedisClient;
import redisha.redis.RedisFailure;

/** What a member replies during a fault, when failures are results too: a flat list, the text of an error, or nothing. */
public final class MemberReplies {
    /** Milliseconds, in which some gigabytes can be saved. */
    private static final int LONG_TIMEOUT = 60_000;

    private MemberReplies() {}

    /** The command may take long. */
    public static List<String> ofRedis(Connections connections, StagePod member, String... command) {
        try (RedisClient redis = RedisClient.ofRedis(connections, member.address(), member.redisPort())) {
            redis.call(command[0], jedis -> {
                jedis.getConnection().setSoTimeout(LONG_TIMEOUT);
                return jedis;
            });
            return redis.ask(command);
        } catch (RedisFailure failure) {
            return of(failure);
        }
    }

    /** A question about the master of a Sentinel. */
    public static List<String> ofSentinel(Connections connections, StagePod member, String question, String... more) {
        try (RedisClient sentinel = RedisClient.ofSentinel(connections, member.address(), member.sentinelPort())) {
            return sentinel.ask(Stream.concat(
                            Stream.of("SENTINEL", question, connections.access().group()), Stream.of(more))
                    .toArray(String[]::new));
        } catch (RedisFailure failure) {
            return of(failure);
        }
    }

    private static List<String> of(RedisFailure failure) {
        return failure.isRefusal() ? List.of(failure.reply()) : List.of();
    }
}
