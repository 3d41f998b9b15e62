package redisha.model;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the first data set comes from; each source has an init container of its own.
 *
 * @param sources {@code s3}, {@code ssh} and {@code redis}, as far as they are wanted
 * @param redis the Redis to copy, null for none
 * @param secret the Secret that the containers read
 * @param credentials keys and values of that Secret; empty when redisha does not make it
 */
public record Restore(List<String> sources, LiveRedis redis, String secret, Map<String, String> credentials) {
    private static final Pattern S3 = Pattern.compile("[sS]3://.+");
    private static final Pattern SSH = Pattern.compile(".+@.+:.+");
    private static final Pattern REDIS = Pattern.compile(
            "redis://(?:(?<user>[A-Za-z0-9_.-]*)(?::(?<password>[^@]*))?@)?(?<host>[A-Za-z0-9.-]+)(?::(?<port>\\d{1,5}))?(?:/\\d+)?");

    static Restore read(ReleaseInput input) {
        List<String> sources = new ArrayList<>();
        if (S3.matcher(source(input, "s3")).matches()) {
            sources.add("s3");
        }
        if (SSH.matcher(source(input, "ssh")).matches()) {
            sources.add("ssh");
        }
        Matcher uri = REDIS.matcher(source(input, "redis"));
        LiveRedis redis = uri.matches() ? liveRedis(uri) : null;
        if (redis != null) {
            sources.add("redis");
        }
        return new Restore(sources, redis, secret(input), credentials(input, sources));
    }

    /** A value that is no text switches the source off. */
    private static String source(ReleaseInput input, String kind) {
        return input.plain("restore." + kind + ".source") instanceof String text ? text : "";
    }

    private static String secret(ReleaseInput input) {
        return input.flag("restore.existingSecret")
                ? input.evaluated("existingSecret")
                : input.names().restoreSecret();
    }

    private static Map<String, String> credentials(ReleaseInput input, List<String> sources) {
        Map<String, String> credentials = new LinkedHashMap<>();
        if (!input.flag("restore.existingSecret")) {
            if (sources.contains("s3")
                    && input.text("restore.s3.existingSecret").isEmpty()) {
                credentials.put("AWS_ACCESS_KEY_ID", input.text("restore.s3.access_key"));
                credentials.put("AWS_SECRET_ACCESS_KEY", input.text("restore.s3.secret_key"));
            }
            if (sources.contains("ssh")) {
                credentials.put("SSH_KEY", input.text("restore.ssh.key"));
            }
        }
        return credentials;
    }

    private static LiveRedis liveRedis(Matcher uri) {
        String password = uri.group("password") == null ? "" : decoded(uri.group("password"));
        return new LiveRedis(
                uri.group("host"),
                uri.group("port") == null ? 6379 : Integer.parseInt(uri.group("port")),
                uri.group("user") == null ? "" : uri.group("user"),
                password);
    }

    /** In a URI, characters of a password such as @ are written as %40. */
    private static String decoded(String password) {
        try {
            return URLDecoder.decode(password.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            // A check refuses it.
            return "";
        }
    }

    /**
     * A running Redis.
     *
     * @param user empty for the default user
     * @param password empty for none, or for one that the restore Secret holds as {@code REDIS_PASSWORD}
     */
    public record LiveRedis(String host, int port, String user, String password) {}
}
