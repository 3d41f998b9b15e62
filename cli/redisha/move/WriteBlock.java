package redisha.move;

import redisha.redis.RedisClient;

/** Keeps a master from taking writes, by asking for more replicas than anybody has. The guard's join.sh does the same. */
final class WriteBlock {
    static final String REPLICAS = "min-replicas-to-write";

    /** With 0, Redis does not count replicas at all. */
    static final String LAG = "min-replicas-max-lag";

    static final String NEVER = "1000";

    private WriteBlock() {}

    static boolean isOn(RedisClient server) {
        return NEVER.equals(server.config(REPLICAS).get(REPLICAS));
    }

    static void putOn(RedisClient server) {
        server.set(LAG, "10");
        server.set(REPLICAS, NEVER);
    }
}
