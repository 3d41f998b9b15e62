package redisha.model;

import java.util.List;

/** Refuses a restore source that would restore nothing. No message repeats a source, which may hold a password. */
final class RestoreSources {
    private static final String REDIS = "restore.redis.source";

    private RestoreSources() {}

    /**
     * @param understood the kinds whose source has the right form
     * @param redis null when there is no such source
     */
    static void check(ReleaseInput input, List<String> understood, Restore.LiveRedis redis) {
        form(input, understood, "s3", "Write s3://bucket/dump.rdb.");
        form(input, understood, "ssh", "Write user@host:/path/dump.rdb.");
        form(
                input,
                understood,
                "redis",
                input.text(REDIS).startsWith("rediss:")
                        ? "Write redis://host:port with a port without TLS; 'redisha move' can copy with TLS."
                        : "Write redis://host:port or redis://user:password@host:port, with %40 for an @ in the password.");
        if (redis == null) {
            return;
        }
        if (redis.port() < 1 || redis.port() > 65535) {
            input.error(REDIS, "has the port " + redis.port(), "Give a port from 1 to 65535.");
        }
        if (!redis.user().isEmpty()
                && !redis.user().equals("default")
                && redis.password().isEmpty()
                && !input.flag("restore.existingSecret")) {
            input.error(
                    REDIS,
                    "names a user, but no password",
                    "Write redis://:password@host for a password alone, or set restore.existingSecret and put REDIS_PASSWORD into that Secret.");
        }
        if (input.text(REDIS).matches(".*[^/]/0*[1-9]\\d*")) {
            input.warning(REDIS, "names a database, but all databases are copied", "Leave the number out.");
        }
    }

    private static void form(ReleaseInput input, List<String> understood, String kind, String hint) {
        String path = "restore." + kind + ".source";
        String source = input.text(path);
        boolean off = source.isEmpty() || source.equals("false") || Boolean.FALSE.equals(input.plain(path));
        // scp would take these for an option, or for the host "ssh".
        boolean misread = kind.equals("ssh") && source.matches("(-|(?!scp:)\\w+://).*");
        if (!off && (misread || !understood.contains(kind))) {
            input.error(path, "is not an address of the accepted form, so nothing would be restored", hint);
        }
    }
}
