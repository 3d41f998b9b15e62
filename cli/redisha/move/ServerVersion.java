package redisha.move;

import java.util.Optional;
import redisha.redis.ImageVersion;
import redisha.redis.RdbFormat;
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
        return parsed().map(ImageVersion::number);
    }

    private Optional<ImageVersion> parsed() {
        return ImageVersion.of((valkey ? "valkey:" : "redis:") + text);
    }

    /** Whether it can be the replica of another one. An older version with the same format cannot: it lacks commands. */
    boolean reads(ServerVersion writer) {
        if (parsed().isEmpty() || writer.parsed().isEmpty()) {
            return equals(writer);
        }
        ImageVersion own = parsed().orElseThrow();
        ImageVersion other = writer.parsed().orElseThrow();
        return RdbFormat.reads(own, other) && (valkey != writer.valkey || own.number() >= other.number());
    }

    @Override
    public String toString() {
        return (valkey ? "Valkey " : "Redis ") + text;
    }
}
