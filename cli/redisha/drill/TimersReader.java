package redisha.drill;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.redis.RedisConf;

/** Reads from the configuration files in ConfigMaps and Secrets what decides how long a failover takes. */
public record TimersReader(String text) {
    /** The defaults of Sentinel, Redis and HAProxy (sentinel.c, config.c, HAProxy's documentation of inter). */
    private static final long DOWN_AFTER = 30_000;

    private static final long FAILOVER_TIMEOUT = 180_000;
    private static final long MAX_LAG = 10_000;
    private static final long INTERVAL = 2000;

    /** HAProxy's question to a Sentinel; the interval is in one of the next lines. */
    private static final String VOTE = "tcp-check send SENTINEL.*get-master-addr.*\\n(?:.*\\n){0,9}?";

    public static Timers read(Manifests manifests) {
        String text = manifests
                .ofKind("ConfigMap", "Secret")
                .flatMap(TimersReader::texts)
                .collect(Collectors.joining("\n"));
        TimersReader reader = new TimersReader(text);
        // A line of a script may begin like a directive, and have a variable in the place of the number.
        RedisConf conf = new RedisConf(RedisConf.parse(text).lines().stream()
                .filter(line -> !line.written().contains("$"))
                .toList());
        long proxyInterval =
                reader.interval("(?:default-)?server .*(?<= )inter").orElse(text.contains("tcp-check") ? INTERVAL : 0);
        return new Timers(
                conf.number("sentinel down-after-milliseconds").orElse(DOWN_AFTER),
                conf.number("sentinel failover-timeout").orElse(FAILOVER_TIMEOUT),
                maxLag(conf),
                proxyInterval,
                reader.interval("(?:setenv REDISHA_VOTE_INTERVAL|" + VOTE + ".* (?:down)?inter)")
                        .orElse(proxyInterval));
    }

    private static Stream<String> texts(Manifest manifest) {
        return Stream.of("data", "stringData").flatMap(key -> manifest.at(key).texts().values().stream());
    }

    private static long maxLag(RedisConf conf) {
        return conf.number("min-replicas-to-write").orElse(0) == 0
                ? 0
                : conf.number("min-replicas-max-lag").stream()
                        .map(seconds -> seconds * 1000)
                        .findFirst()
                        .orElse(MAX_LAG);
    }

    /** The longest interval after this text; of all servers it is that of the checks of Redis. */
    private OptionalLong interval(String before) {
        Matcher inter =
                Pattern.compile("(?m)^ *" + before + " +(\\d+)(ms|s)?\\b").matcher(text);
        long longest = 0;
        while (inter.find()) {
            longest = Math.max(longest, Long.parseLong(inter.group(1)) * ("s".equals(inter.group(2)) ? 1000 : 1));
        }
        return longest == 0 ? OptionalLong.empty() : OptionalLong.of(longest);
    }
}
