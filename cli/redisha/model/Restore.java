package redisha.model;

import java.util.List;
import java.util.Map;

/**
 * Where the first data set comes from; each source has an init container of its own.
 *
 * @param sources {@code s3}, {@code ssh} and {@code redis}, as far as they are wanted
 * @param redis the Redis to copy, null for none
 * @param secret the Secret that the containers read
 * @param credentials keys and values of that Secret; empty when redisha does not make it
 */
public record Restore(List<String> sources, LiveRedis redis, String secret, Map<String, String> credentials) {
    /**
     * A running Redis.
     *
     * @param user empty for the default user
     * @param password empty for none, or for one that the restore Secret holds as {@code REDIS_PASSWORD}
     */
    public record LiveRedis(String host, int port, String user, String password) {}
}
