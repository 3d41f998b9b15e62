package redisha.status;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.live.LiveRelease;
import redisha.redis.RedisConf;

/** The settings of redis.conf that a running member must have too. */
final class Settings {
    /** Redis answers these in other words, or they differ from member to member. */
    private static final Pattern NOT_COMPARED = Pattern.compile(
            "masteruser|aclfile|include|notify-keyspace-events|client-output-buffer-limit|rename-command|loadmodule"
                    + "|tls-.*-file|replicaof|replica-priority|replica-announce-.*");

    private Settings() {}

    static Map<String, String> of(LiveRelease release) {
        Map<String, String> settings = release.redisConf().settings();
        settings.keySet().removeIf(NOT_COMPARED.asMatchPredicate());
        return settings;
    }

    static boolean same(String one, String other) {
        return words(one).equals(words(other));
    }

    /** {@code 1gb} as bytes, and everything else in one notation. */
    private static List<String> words(String value) {
        return Stream.of(value.toLowerCase(Locale.ROOT)
                        .replace("slave", "replica")
                        .strip()
                        .split("\\s+"))
                .map(word -> RedisConf.bytes(word).stream()
                        .mapToObj(Long::toString)
                        .findFirst()
                        .orElse(word))
                .toList();
    }
}
