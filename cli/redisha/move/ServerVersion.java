package redisha.move;

import java.util.Optional;
import java.util.regex.Pattern;
import redisha.redis.RedisInfo;

/** A version of Redis or Valkey, which decides whose data it can load. */
record ServerVersion(boolean valkey, String text) {
    private static final Pattern NUMBER = Pattern.compile("^v?(\\d{1,3})(?:\\.(\\d{1,2}))?");

    static ServerVersion of(RedisInfo info) {
        boolean valkey = !info.field("valkey_version").isEmpty();
        return new ServerVersion(valkey, info.field(valkey ? "valkey_version" : "redis_version"));
    }

    static ServerVersion ofImage(String repository, String tag) {
        return new ServerVersion(repository.contains("valkey"), tag);
    }

    /** 7.2 as 702; empty for a tag such as {@code latest}. */
    Optional<Integer> number() {
        return NUMBER.matcher(text)
                .results()
                .map(match -> 100 * Integer.parseInt(match.group(1))
                        + (match.group(2) == null ? 99 : Integer.parseInt(match.group(2))))
                .findFirst();
    }

    /** Whether it can load what another one wrote: the same or an older version. Valkey left Redis at 7.2. */
    boolean reads(ServerVersion writer) {
        int own = number().orElse(0);
        int other = writer.number().orElse(0);
        if (valkey == writer.valkey) {
            return own >= other;
        }
        return valkey ? other <= 702 : other < 900 && own >= 702;
    }

    @Override
    public String toString() {
        return (valkey ? "Valkey " : "Redis ") + text;
    }
}
