package redisha.model;

import redisha.values.MergedValues;

/**
 * What the servers demand of their user {@code default}. Members give up a login only for a value that the user has written out,
 * so a forgotten values file opens nothing.
 *
 * @param sentinelIsForgotten whether Redis has a password, Sentinel lets everybody in, and the values do not say that this is wanted
 */
public record Logins(Login redis, Login sentinel, boolean sentinelIsForgotten) {
    /**
     * @param access {@code open}, {@code password} or {@code off}
     * @param written whether the user has asked for no more than that
     */
    public record Login(String access, boolean written) {}

    static Logins read(ReleaseInput input, Redis redis, Sentinel sentinel) {
        Login ofSentinel = sentinel.hasPassword() ? new Login("password", false) : open(input, "sentinel.auth");
        boolean forgotten = redis.hasPassword()
                && !sentinel.hasPassword()
                && !ofSentinel.written()
                && !sentinel.hasCustomConfig()
                && (sentinel.ports().hasPlain() || !sentinel.authClients());
        return new Logins(ofRedis(input, redis), ofSentinel, forgotten);
    }

    /** Whether a switch is off only because the user left it empty, which is no decision. */
    public static boolean isLeftEmpty(MergedValues values, String path) {
        return values.warnings().stream()
                .anyMatch(warning -> warning.rule().equals("values/null")
                        && warning.subject().equals(path));
    }

    private static Login ofRedis(ReleaseInput input, Redis redis) {
        if (!redis.hasPassword()) {
            return open(input, "auth");
        }
        return input.flag("acl.defaultUser") || !input.text("join.host").isEmpty()
                ? new Login("password", input.isWritten("acl.defaultUser"))
                : new Login("off", false);
    }

    private static Login open(ReleaseInput input, String path) {
        return new Login("open", input.isWritten(path));
    }
}
