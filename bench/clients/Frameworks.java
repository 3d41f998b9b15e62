import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.redisson.Redisson;
import org.redisson.config.Config;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamReadRequest;

/** Spring Data Redis and Redisson: Frameworks spring|redisson HOST PORT. report.py describes the output. */
public final class Frameworks {
    private static final String KEY = "bench-" + System.nanoTime();

    private Frameworks() {}

    public static void main(String[] args) {
        if (args[0].equals("spring")) {
            spring(args[1], Integer.parseInt(args[2]));
        } else {
            redisson("redis://" + args[1] + ":" + args[2]);
        }
    }

    private static void spring(String host, int port) {
        var connections = new LettuceConnectionFactory(host, port);
        connections.start();
        var template = new StringRedisTemplate(connections);
        var listeners = StreamMessageListenerContainer.create(connections);
        var start = StreamOffset.fromStart(KEY);
        listeners.receive(start, entry -> received("spring listener", entry.getValue()));
        listeners.register(
                StreamReadRequest.builder(start).cancelOnError(_ -> false).build(),
                entry -> received("spring+ listener", entry.getValue()));
        listeners.start();
        new Thread(() -> Clients.count("spring template", template.opsForValue()::increment)).start();
        var next = new AtomicLong(1);
        Clients.count("spring producer", _ -> {
            template.opsForStream().add(KEY, Map.of("number", next.toString()));
            return next.getAndIncrement();
        });
    }

    private static void received(String name, Map<String, String> entry) {
        Clients.record(name, System.currentTimeMillis(), entry.get("number"));
    }

    private static void redisson(String url) {
        var config = new Config();
        config.useSingleServer().setAddress(url);
        var client = Redisson.create(config);
        new Thread(() -> Clients.count(
                        "redisson counter", key -> client.getAtomicLong(key).incrementAndGet()))
                .start();
        var lock = client.getLock(KEY);
        var rounds = new AtomicLong();
        Clients.count("redisson lock", _ -> {
            lock.lock();
            lock.unlock();
            return rounds.incrementAndGet();
        });
    }
}
