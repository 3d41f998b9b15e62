package redisha.render.random;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import redisha.support.DottedPath;
import redisha.values.Key;
import redisha.values.ValuesSchema;

/** Puts one fault into a sound values tree. */
final class RandomMistake {
    private static final List<Key> KEYS = ValuesSchema.load().keys();

    private final Map<String, Object> values;
    private final Random random;
    private final RandomText text;

    RandomMistake(Map<String, Object> values, Random random, RandomText text) {
        this.values = values;
        this.random = random;
        this.text = text;
    }

    /** The path that the complaint has to name. */
    String apply() {
        return switch (random.nextInt(8)) {
            case 0 -> unknownKey();
            case 1 -> put(key(key -> !key.takes("object")), Map.of("a", 1));
            case 2 -> put(key(key -> !key.takes("array")), List.of("a"));
            case 3 -> put(key(key -> key.types().contains("integer") && !key.takes("string")), "many");
            case 4 -> outOfRange();
            case 5 -> put(key(key -> !key.closedValues().isEmpty()), "nonsense");
            default -> contradiction();
        };
    }

    /** A letter too many in a known key: keys that resemble no other one, or one of redisha's own under the profile redis-ha, are warnings. */
    private String unknownKey() {
        Key meant = key(key -> key.name().length() > 5
                && !key.ours()
                && key.path().contains(".")
                && isClosed(key.path().substring(0, key.path().lastIndexOf('.'))));
        return put(meant.path() + "x", true);
    }

    private String outOfRange() {
        Key key = key(one -> one.types().contains("integer") && node(one).containsKey("minimum"));
        boolean high = node(key).get("maximum") instanceof Long && random.nextBoolean();
        return put(
                key,
                high ? (Long) node(key).get("maximum") + 1 : (Long) node(key).get("minimum") - 1);
    }

    /** Each value is fine by itself. */
    private String contradiction() {
        return switch (random.nextInt(13)) {
            case 0, 1 -> {
                DottedPath.remove(values, "allowHalfProtection");
                yield put(text.pick(List.of("auth", "networkPolicy.enabled")), null);
            }
            case 2 -> {
                plainPorts(7000, 7000);
                yield "sentinel.port";
            }
            case 3 -> {
                plainPorts(0, 7000);
                yield "redis.port";
            }
            case 4 -> {
                DottedPath.remove(values, "tls.secretName");
                DottedPath.remove(values, "tls.issuerRef");
                put("redis.tlsPort", 7443);
                yield "tls.secretName";
            }
            // As is its quorum of 2.
            case 5 -> put("sentinel.quorum", Math.max(3, replicas() + 1));
            case 6 -> {
                DottedPath.remove(values, "redis.customConfig");
                // The redis-ha chart's own 1 is accepted with a single pod.
                yield put("redis.config.min-replicas-to-write", Math.max(2, replicas()));
            }
            case 7 -> {
                without("auth", "existingSecret");
                yield put("redisPassword", "a\nb" + text.line());
            }
            case 8 -> put("redis.masterGroupName", text.pick(List.of("a b", "a\n", "", "ä", "a'b", "{{ \"a b\" }}")));
            case 9 -> {
                put("auth", true);
                yield put("existingSecret", text.pick(List.of("{{ .Nope }}", "{{ fail }}", "{{", "{{ lookup 1 }}")));
            }
            case 10 -> {
                without("auth", "existingSecret");
                yield put("redisPassword", random.nextBoolean() ? 123456 : true);
            }
            case 11 -> {
                without("redis.tlsReplication", "redis.customConfig", "redis.authClients", "tls.issuerRef");
                put("tls.secretName", "certificates");
                put("redis.tlsPort", 7443);
                yield put("tls.caCertFile", "");
            }
            default -> {
                put("podDisruptionBudget", new LinkedHashMap<>(Map.of("maxUnavailable", 1)));
                put("podDisruptionBudget.minAvailable", 1);
                yield "podDisruptionBudget";
            }
        };
    }

    private String without(String flag, String... removed) {
        for (String path : removed) {
            DottedPath.remove(values, path);
        }
        return put(flag, true);
    }

    private void plainPorts(int redis, int sentinel) {
        DottedPath.remove(values, "redis.tlsPort");
        DottedPath.remove(values, "sentinel.tlsPort");
        DottedPath.remove(values, "exporter.sslEnabled");
        put("redis.port", redis);
        put("sentinel.port", sentinel);
    }

    private long replicas() {
        return values.get("replicas") instanceof Long replicas ? replicas : 3;
    }

    private Key key(Predicate<Key> suitable) {
        return text.pick(KEYS.stream().filter(suitable).toList());
    }

    private static boolean isClosed(String path) {
        return Boolean.FALSE.equals(RandomSchema.node(path).get("additionalProperties"));
    }

    private static Map<String, Object> node(Key key) {
        return RandomSchema.node(key.path());
    }

    private String put(Key key, Object value) {
        DottedPath.remove(values, key.path());
        return put(key.path(), value);
    }

    private String put(String path, Object value) {
        DottedPath.put(values, path, value);
        return path;
    }
}
