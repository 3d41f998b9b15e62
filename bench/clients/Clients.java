import java.time.Duration;
import java.util.function.ToLongFunction;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.executors.RetryableCommandExecutor;
import redis.clients.jedis.providers.PooledConnectionProvider;

/** Jedis and Lettuce. report.py describes the output. */
public final class Clients {
    private static final long PAUSE_MS = Long.parseLong(System.getenv("PAUSE_MS"));

    private Clients() {}

    public static void main(String[] args) {
        var address = new HostAndPort(args[0], Integer.parseInt(args[1]));
        var pool = new PooledConnectionProvider(address);
        var retrying = RedisClient.builder()
                .connectionProvider(pool)
                .commandExecutor(new RetryableCommandExecutor(pool, 30, Duration.ofSeconds(30)))
                .build();
        var lettuce = io.lettuce.core.RedisClient.create("redis://" + address).connect();
        new Thread(() -> count("Jedis", RedisClient.create(address)::incr)).start();
        new Thread(() -> count("Jedis, retries", retrying::incr)).start();
        count("Lettuce", lettuce.sync()::incr);
    }

    static void record(String name, long start, String result) {
        System.out.println(name + "\t" + start + "\t" + System.currentTimeMillis() + "\t" + result);
    }

    static void count(String name, ToLongFunction<String> increment) {
        while (true) {
            long start = System.currentTimeMillis();
            String result;
            try {
                result = Long.toString(increment.applyAsLong("bench:" + name));
            } catch (RuntimeException e) {
                result = (e.getClass().getSimpleName() + ": " + e.getMessage()).replaceAll("\\s", " ");
            }
            record(name, start, result);
            try {
                Thread.sleep(PAUSE_MS);
            } catch (InterruptedException _) {
                return;
            }
        }
    }
}
