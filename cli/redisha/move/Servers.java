package redisha.move;

import java.util.Map;
import java.util.TreeMap;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.redis.Connections;
import redisha.redis.RedisClient;

/** The connections of one command. They stay open, since opening one through the API server would prolong a pause. */
final class Servers implements AutoCloseable {
    private final Map<String, RedisClient> open = new TreeMap<>();
    private final int timeout;

    Servers(int timeout) {
        this.timeout = timeout;
    }

    /** Milliseconds for a connection, and for each answer. */
    int timeout() {
        return timeout;
    }

    RedisClient of(Connections connections, LivePod pod, Program program) {
        int port = pod.port(program);
        return program == Program.SENTINEL
                ? open.computeIfAbsent(
                        pod.name() + ":" + port, key -> RedisClient.ofSentinel(connections, pod.name(), port))
                : at(connections, pod.name(), port);
    }

    RedisClient at(Connections connections, String host, int port) {
        return open.computeIfAbsent(host + ":" + port, key -> RedisClient.ofRedis(connections, host, port));
    }

    /** Also for use after a long wait, in which a server may have dropped them. The next command reconnects. */
    @Override
    public void close() {
        open.values().forEach(RedisClient::close);
    }
}
