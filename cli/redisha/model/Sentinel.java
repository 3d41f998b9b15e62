package redisha.model;

import java.util.List;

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
        boolean hasPassword,
        Password password,
        boolean speaksHostnames,
        List<String> ids,
        List<String> configLines,
        boolean hasCustomConfig,
        String customConfig) {}
