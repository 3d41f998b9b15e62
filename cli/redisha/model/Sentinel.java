package redisha.model;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The Sentinels, one beside each Redis server.
 *
 * @param quorum how many Sentinels must find the master down before a failover is asked for
 * @param tlsReplication whether Sentinel reaches servers and peers with TLS
 * @param authClients whether TLS clients must show a certificate
 * @param password null when clients need none
 * @param speaksHostnames whether members are named by host name rather than by address, in answers of Sentinel and in
 *     announcements
 * @param ids the id of each Sentinel by member index
 * @param configLines the lines of {@code sentinel.config}, each complete
 * @param customConfig a whole sentinel.conf that replaces the generated one, else empty
 */
public record Sentinel(
        Ports ports,
        int quorum,
        boolean tlsReplication,
        boolean authClients,
        Password password,
        boolean speaksHostnames,
        List<String> ids,
        List<String> configLines,
        String customConfig) {
    /** Directives of sentinel.conf that are about one master; all others are about the Sentinel itself. */
    private static final Set<String> PER_MASTER = Set.of(
            "auth-pass",
            "auth-user",
            "client-reconfig-script",
            "down-after-milliseconds",
            "failover-timeout",
            "master-reboot-down-after-period",
            "notification-script",
            "parallel-syncs",
            "rename-command");

    private static final Set<String> PER_SENTINEL = Set.of(
            "announce-hostnames",
            "announce-ip",
            "announce-port",
            "deny-scripts-reconfig",
            "resolve-hostnames",
            "sentinel-pass",
            "sentinel-user",
            "tls-verify-hostnames");
    private static final int ID_LENGTH = 40;

    static Sentinel read(ReleaseInput input, Redis redis) {
        Ports ports = Ports.read(input, "sentinel");
        return new Sentinel(
                ports,
                quorum(input),
                input.flag("sentinel.tlsReplication") && ports.hasTls() || Ports.linksNeedTls(input),
                !input.text("sentinel.authClients").equals("no"),
                Password.read(
                        input, "sentinel.", "sentinel.password", input.names().full() + "-sentinel"),
                input.flag("sentinel.announceHostnames"),
                ids(input),
                input.configLines("sentinel.config", (key, value) -> line(redis.masterGroup(), key, value)),
                input.evaluated("sentinel.customConfig"));
    }

    public boolean hasPassword() {
        return password != null;
    }

    public boolean hasCustomConfig() {
        return !customConfig.isEmpty();
    }

    /** The quorum 2 stands in every copy of the values of DandyDeveloper's chart, and is too many for a single member. */
    private static int quorum(ReleaseInput input) {
        int quorum = input.number("sentinel.quorum");
        return quorum > 0 && quorum <= input.replicas() ? quorum : input.replicas() / 2 + 1;
    }

    /**
     * The ids that the Sentinels keep for life. They are derived from names alone, so that a restarted Sentinel is known to its
     * peers again; with {@code namespacedIds}, equal release names in two namespaces give different ones.
     */
    private static List<String> ids(ReleaseInput input) {
        Target target = input.target();
        String owner = input.names().app() + "\n" + target.release()
                + (input.flag("sentinel.namespacedIds") ? "\nnamespace: " + target.namespace() : "");
        return IntStream.range(0, input.replicas())
                .mapToObj(index -> sha256(owner + "\nindex: " + index).substring(0, ID_LENGTH))
                .toList();
    }

    private static String sha256(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private static String line(String group, String key, String value) {
        if (PER_MASTER.contains(key)) {
            return "sentinel " + key + " " + group + " " + value;
        }
        return (PER_SENTINEL.contains(key) ? "sentinel " : "") + key + " " + value;
    }
}
