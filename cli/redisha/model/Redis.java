package redisha.model;

import java.util.List;

/**
 * The Redis servers.
 *
 * @param masterGroup the name under which the Sentinels know the master
 * @param tlsReplication whether replicas reach their master with TLS
 * @param replicationPort the port at which replicas and Sentinels reach a server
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
        int replicationPort,
        boolean authClients,
        boolean hasPassword,
        Password password,
        List<String> configLines,
        boolean hasCustomConfig,
        String customConfig,
        List<Integer> neverMaster) {}
