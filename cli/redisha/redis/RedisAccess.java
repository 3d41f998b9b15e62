package redisha.redis;

import java.util.Optional;

/**
 * What clients need to connect to the Redis and the Sentinels of a release.
 *
 * @param group the name that Sentinel has for the master, {@code mymaster}
 * @param user of Redis, empty for the default user
 * @param password of Redis, empty when it asks for none
 * @param sentinelPassword of Sentinel, empty when it asks for none
 * @param tls for ports that speak it; empty when none does
 */
public record RedisAccess(
        String group,
        String user,
        String password,
        String sentinelPassword,
        int redisPort,
        int sentinelPort,
        Optional<Tls> tls) {

    /** As the default user. */
    public RedisAccess(
            String group,
            String password,
            String sentinelPassword,
            int redisPort,
            int sentinelPort,
            Optional<Tls> tls) {
        this(group, "", password, sentinelPassword, redisPort, sentinelPort, tls);
    }

    /**
     * PEM texts: the certificates that clients trust, and a certificate with its key that they show.
     *
     * @param required for a server across a network: nothing is sent in clear text, and its certificate must name its host
     */
    public record Tls(String authority, String certificate, String key, boolean required) {
        /** For pods, which have ports of both kinds and are reached by addresses that no certificate names. */
        public Tls(String authority, String certificate, String key) {
            this(authority, certificate, key, false);
        }

        public Tls asRequired() {
            return new Tls(authority, certificate, key, true);
        }

        @Override
        public String toString() {
            return "tls";
        }
    }

    public RedisAccess withPassword(String other) {
        return new RedisAccess(group, user, other, sentinelPassword, redisPort, sentinelPort, tls);
    }

    public RedisAccess withUser(String other) {
        return new RedisAccess(group, other, password, sentinelPassword, redisPort, sentinelPort, tls);
    }

    /** Without the passwords. */
    @Override
    public String toString() {
        return "access to " + group;
    }
}
