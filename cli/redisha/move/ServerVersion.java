package redisha.move;

import java.util.Optional;
import redisha.redis.ImageVersion;
import redisha.redis.RedisInfo;

/** A version of Redis or Valkey, which decides whose data it can load. */
record ServerVersion(boolean valkey, String text) {
    static ServerVersion of(RedisInfo info) {
        boolean valkey = !info.field("valkey_version").isEmpty();
        return new ServerVersion(valkey, info.field(valkey ? "valkey_version" : "redis_version"));
    }

    static ServerVersion ofImage(String repository, String tag) {
        return new ServerVersion(repository.contains("valkey"), tag);
    }

    /** 7.2 as 702; empty for a tag such as {@code latest}. */
    Optional<Integer> number() {
        return ImageVersion.of("redis:" + text).map(ImageVersion::number);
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
