package redisha.drill.load;

import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.redis.Await;
import redisha.redis.Connections;
import redisha.redis.RedisInfo;

/**
 * Asks every member ten times a second for its role, and records who says that it is a master whenever that changes. A member
 * that does not answer within half a second counts as no master.
 */
public final class Roles implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofMillis(100);
    private static final int TIMEOUT = 500;

    private final Connections connections;
    private final Supplier<List<StagePod>> members;
    private final Recorder recorder;
    private final Await await;
    private final ReplicationProgress progress;
    private final Workers workers = new Workers();
    private final Map<String, Member> asked = new ConcurrentHashMap<>();
    private final Map<String, String> podsByRunId = new ConcurrentHashMap<>();
    private String masters = "";

    /**
     * Starts asking.
     *
     * @param members those that exist; called from another thread
     */
    public Roles(Connections connections, Supplier<List<StagePod>> members, Recorder recorder, Await await) {
        this.connections = connections.withTimeout(TIMEOUT);
        this.members = members;
        this.recorder = recorder;
        this.await = await;
        this.progress = new ReplicationProgress(recorder);
        workers.start("roles", () -> repeat(this::askNewMembers));
    }

    /** The pod whose Redis has this run id; empty when none has been seen. */
    public String podOf(String runId) {
        return podsByRunId.getOrDefault(runId, "");
    }

    private void repeat(Runnable work) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                work.run();
                await.sleep(PERIOD);
            }
        } catch (CancellationException e) {
            // Interrupted: this is how it ends.
        }
    }

    private void askNewMembers() {
        for (StagePod pod : members.get()) {
            asked.computeIfAbsent(pod.name(), name -> {
                        Member member = new Member(pod);
                        workers.start("role of " + name, member);
                        return member;
                    })
                    .pod = pod;
        }
    }

    private synchronized void record(Member member) {
        if (!member.runId.isEmpty()) {
            podsByRunId.put(member.runId, member.name);
        }
        String now = asked.values().stream()
                .filter(each -> each.master)
                .map(each -> each.name)
                .sorted()
                .collect(Collectors.joining(" "));
        if (!now.equals(masters)) {
            masters = now;
            recorder.happens("drill", Event.Kind.MASTERS, now);
        }
    }

    @Override
    public void close() {
        workers.close();
    }

    /** Asks one member on a connection that is kept; a new pod of the same name gets a new one. */
    private final class Member implements Runnable {
        private final String name;

        /** The newest pod of this name. */
        private volatile StagePod pod;

        private volatile String runId = "";
        private volatile boolean master;
        private String address = "";
        private Jedis jedis;

        Member(StagePod pod) {
            this.name = pod.name();
            this.pod = pod;
        }

        @Override
        public void run() {
            try {
                repeat(() -> {
                    // An old server that the release takes over from is no member.
                    master = isMaster() && pod.ordinal() >= 0;
                    record(this);
                });
            } finally {
                disconnect();
            }
        }

        /** A fault may close the connections of all clients, so one that was closed is opened again at once. */
        private boolean isMaster() {
            boolean closed = true;
            for (int attempt = 0; closed && attempt < 2; attempt++) {
                try {
                    return ask();
                } catch (JedisException e) {
                    closed = jedis != null && !(e.getCause() instanceof SocketTimeoutException);
                    disconnect();
                }
            }
            return false;
        }

        private boolean ask() {
            StagePod now = pod;
            if (!now.address().equals(address)) {
                disconnect();
            }
            if (jedis == null) {
                jedis = connections.redis(now.address(), now.redisPort());
                address = now.address();
                runId = RedisInfo.runId(jedis);
            }
            double before = recorder.now();
            RedisInfo info = RedisInfo.ask(jedis, "replication");
            progress.add(name, before, info);
            return info.isMaster();
        }

        private void disconnect() {
            runId = "";
            if (jedis != null) {
                jedis.close();
                jedis = null;
            }
        }
    }
}
