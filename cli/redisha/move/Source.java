package redisha.move;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.finding.UserError;

/**
 * Where the old Redis is.
 *
 * @param name of the Service by which clients know it, or its host outside of the cluster
 */
public record Source(String name, int port, boolean outside, boolean tls) {
    static final int REDIS_PORT = 6379;
    private static final Pattern URL =
            Pattern.compile("(?:redis(s?)://)?((?:[A-Za-z0-9][A-Za-z0-9.-]*)?[A-Za-z0-9])(?::([1-9]\\d{0,4}))?");

    /** The name of a Service, or a URL. */
    public static Source of(String text) {
        if (text.contains(":")) {
            return ofUrl(text);
        } else if (!text.matches("[a-z0-9]([a-z0-9-]{0,57}[a-z0-9])?")) {
            throw new UserError(
                    "'" + text + "' is not the name of a Service, or has more than 59 characters",
                    "Give the name alone, such as redis, and the namespace with -n.");
        }
        return new Source(text, REDIS_PORT, false, false);
    }

    public static Source ofUrl(String text) {
        Matcher url = URL.matcher(text);
        if (!url.matches() || url.group(3) != null && Integer.parseInt(url.group(3)) > 65_535) {
            throw new UserError(
                    "--source has to be redis://HOST:PORT, or rediss://HOST:PORT with TLS, without a password",
                    "redisha uses the password of the new release, which has to be the same.");
        }
        return new Source(
                url.group(2),
                url.group(3) == null ? REDIS_PORT : Integer.parseInt(url.group(3)),
                true,
                "s".equals(url.group(1)));
    }

    String oldService() {
        return name + "-old";
    }

    /** Where the release reaches it. */
    String host(String namespace) {
        return outside ? name : oldService() + "." + namespace + ".svc";
    }

    @Override
    public String toString() {
        return outside ? (tls ? "rediss://" : "redis://") + name + ":" + port : name;
    }
}
