package redisha.values;

import java.util.Set;
import java.util.regex.Pattern;
import redisha.yaml.Tree;

/** Keys about passwords, TLS, persistence and restores. A release without one of them is open, or loses data. */
public final class VitalKeys {
    /** Matches a vital path. Go reads these two as well, so neither looks ahead or behind. */
    public static final String VITAL =
            "(?is).*(passw|requirepass|auth|secret|tls|(\\b|use|enable)ssl|certfile|keyfile|\\bacl"
                    + "|persist|storage|\\bpvc|claim|hostpath|restore|^backup\\.(enabled|s3)|appendonly|appendfsync|\\bsave\\b).*";

    /** What is taken out of a path first. HAProxy and the exporter have no data. */
    public static final String NOT_VITAL = "(?i)author|pullsecret|^(haproxy|exporter)\\.(persist|storage|pvc).*";

    private static final Pattern WORDS = Pattern.compile(VITAL);
    private static final Pattern OTHER_WORDS = Pattern.compile(NOT_VITAL);
    /** A vital path at which false asks for nothing. */
    public static final Pattern OFF_BY_DEFAULT = Pattern.compile("(?i)passw|auth|secret|tls|ssl|acl|restore|^backup");

    /** The vital keys of redisha that may have slipped below an unknown key. */
    public static final Set<String> OURS =
            Set.of("auth", "redisPassword", "existingSecret", "tlsPort", "persistentVolume", "hostPath", "restore");

    private VitalKeys() {}

    /** Whether a path, known or not, is about one of these subjects. */
    public static boolean isVital(String path) {
        return WORDS.matcher(OTHER_WORDS.matcher(path).replaceAll("")).matches();
    }

    /** Whether the value at a path, or any below it, asks for something vital. */
    static boolean asksFor(String path, Tree value) {
        if (value instanceof Tree.Mapping map) {
            boolean off = map.get("enabled") != null && isDefaultOff(path, map.get("enabled"));
            return !off
                    && map.entries().values().stream()
                            .anyMatch(entry -> asksFor(path + "." + entry.key(), entry.value()));
        }
        return isVital(path) && !KnownKeys.isEmpty(value) && !isDefaultOff(path, value);
    }

    /** Whether a map holds one of our vital keys by its exact name, with another value than the release has. */
    static boolean holdsOurs(Tree value, MergedValues merged) {
        return value instanceof Tree.Mapping map
                && map.entries().values().stream()
                        .anyMatch(entry -> OURS.contains(entry.key())
                                && asksFor(entry.key(), entry.value())
                                && !isInEffect(entry.value(), merged.root().get(entry.key())));
    }

    /** Whether the release has all that a value asks for. */
    static boolean isInEffect(Tree wanted, Tree actual) {
        if (wanted instanceof Tree.Mapping map && actual instanceof Tree.Mapping other) {
            return map.entries().values().stream().allMatch(entry -> isInEffect(entry.value(), other.get(entry.key())));
        }
        return KnownKeys.isEmpty(wanted) || actual != null && wanted.plain().equals(actual.plain());
    }

    private static boolean isDefaultOff(String path, Tree value) {
        return Boolean.FALSE.equals(value.plain())
                && OFF_BY_DEFAULT.matcher(path).find();
    }
}
