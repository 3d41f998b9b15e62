package redisha.model;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The Redis servers.
 *
 * @param masterGroup the name under which the Sentinels know the master
 * @param tlsReplication whether replicas reach their master with TLS
 * @param authClients whether TLS clients must show a certificate
 * @param password null when clients need none
 * @param configLines the lines of {@code redis.config}, each complete
 * @param customConfig a whole redis.conf that replaces the generated one, else empty
 * @param neverMaster indexes of the members that are never promoted
 */
public record Redis(
        String masterGroup,
        Ports ports,
        boolean tlsReplication,
        boolean authClients,
        Password password,
        List<String> configLines,
        String customConfig,
        List<Integer> neverMaster) {
    private static final Pattern INDEX = Pattern.compile("\\d{1,4}");

    static Redis read(ReleaseInput input) {
        Ports ports = Ports.read(input, "redis");
        return new Redis(
                input.evaluated("redis.masterGroupName"),
                ports,
                ports.hasTls() && (input.flag("redis.tlsReplication") || Ports.linksNeedTls(input)),
                !input.text("redis.authClients").equals("no"),
                Password.read(input, "", "redisPassword", input.names().full()),
                configLines(input),
                input.evaluated("redis.customConfig"),
                neverMaster(input));
    }

    public boolean hasPassword() {
        return password != null;
    }

    public boolean hasCustomConfig() {
        return !customConfig.isEmpty();
    }

    /** The port at which replicas and Sentinels reach a server. */
    public int replicationPort() {
        return tlsReplication ? ports.tls() : ports.plain();
    }

    /** With the default of min-replicas-to-write, a single member would refuse every write. */
    private static List<String> configLines(ReleaseInput input) {
        return input.configLines(
                "redis.config",
                (key, value) -> key + " " + (input.replicas() == 1 && key.equals("min-replicas-to-write") ? 0 : value));
    }

    private static List<Integer> neverMaster(ReleaseInput input) {
        return INDEX.matcher(input.text("ro_replicas"))
                .results()
                .map(index -> Integer.valueOf(index.group()))
                .toList();
    }
}
