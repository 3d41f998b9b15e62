package redisha.drill.load;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.redis.Await;
import redisha.redis.Connections;

/**
 * Finds replicas as client libraries do: it asks a Sentinel, and takes all that have no flag of being down. Ten times a second it
 * reads a key from each of those that are members. An error is a good answer; only "no such key" is wrong.
 */
public final class SentinelReader implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(100);
    private static final int TIMEOUT = 500;

    private final Connections connections;
    private final Supplier<List<StagePod>> members;
    private final String key;
    private final Recorder recorder;
    private final Workers workers = new Workers();
    private final Map<StagePod, Jedis> sentinels = new HashMap<>();
    private final Map<StagePod, Jedis> replicas = new HashMap<>();

    /** Members whose last answer was wrong; a series of such answers is one event. */
    private final Set<String> lacking = new HashSet<>();

    private int sentinelToAsk;
    private long answers;

    /**
     * Starts reading.
     *
     * @param members those that exist; called from another thread
     * @param key one that every member has had for a while
     */
    public SentinelReader(
            Connections connections, Supplier<List<StagePod>> members, String key, Recorder recorder, Await await) {
        this.connections = connections.withTimeout(TIMEOUT);
        this.members = members;
        this.key = key;
        this.recorder = recorder;
        workers.start("reader through Sentinel", () -> run(await));
    }

    private void run(Await await) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                List<StagePod> now = members.get();
                offered(now).forEach(this::read);
                await.sleep(PERIOD);
            }
        } catch (CancellationException e) {
            // Interrupted: this is how it ends.
        } finally {
            List.copyOf(sentinels.keySet()).forEach(pod -> disconnect(sentinels, pod));
            List.copyOf(replicas.keySet()).forEach(pod -> disconnect(replicas, pod));
            recorder.happens("drill", Event.Kind.OLD_KEY_READS, Long.toString(answers));
        }
    }

    /** It stays with one Sentinel until that fails. */
    private List<StagePod> offered(List<StagePod> now) {
        if (now.isEmpty()) {
            return List.of();
        }
        StagePod asked = now.get(sentinelToAsk % now.size());
        try {
            return sentinels
                    .computeIfAbsent(asked, pod -> connections.sentinel(pod.address(), pod.sentinelPort()))
                    .sentinelReplicas(connections.access().group())
                    .stream()
                    .filter(replica -> !replica.get("flags").contains("_down"))
                    .flatMap(replica -> memberAt(now, replica.get("ip")).stream())
                    .toList();
        } catch (JedisException e) {
            disconnect(sentinels, asked);
            sentinelToAsk++;
            return List.of();
        }
    }

    /** Only pods can resolve a host name, but its first part ends with the ordinal. */
    private static Optional<StagePod> memberAt(List<StagePod> now, String address) {
        return now.stream()
                .filter(pod -> pod.isAt(address) || address.split("\\.")[0].endsWith("-" + pod.ordinal()))
                .findFirst();
    }

    private void read(StagePod member) {
        try {
            String value = replicas.computeIfAbsent(member, pod -> connections.redis(pod.address(), pod.redisPort()))
                    .get(key);
            answers++;
            if (value != null) {
                lacking.remove(member.name());
            } else if (lacking.add(member.name())) {
                recorder.happens(member.name(), Event.Kind.KEY_MISSING, "says that there is no key " + key);
            }
        } catch (JedisDataException refusal) {
            // LOADING or MASTERDOWN: the connection is still good.
        } catch (JedisException e) {
            disconnect(replicas, member);
        }
    }

    private static void disconnect(Map<StagePod, Jedis> open, StagePod pod) {
        try {
            Optional.ofNullable(open.remove(pod)).ifPresent(Jedis::close);
        } catch (JedisException e) {
            // The other side has closed it already.
        }
    }

    @Override
    public void close() {
        workers.close();
    }
}
