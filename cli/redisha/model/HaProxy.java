package redisha.model;

import java.util.List;

/**
 * The proxy that gives clients one endpoint.
 *
 * @param port the container port of the master frontend
 * @param readOnlyPort the port of the read-only frontend, 0 when there is none
 * @param readOnlyHasTls whether that frontend takes only TLS
 * @param clientPorts those of both frontends
 * @param metricsPort 0 when the proxy serves no metrics
 * @param hasMetricsService whether the metrics have a Service of their own
 * @param tls null when clients speak plainly to the proxy
 * @param mountsCertificate whether the certificate for clients is mounted as a file of its own
 * @param clientCa the file of the CA from which clients need a certificate, else empty
 * @param customConfig a whole haproxy.cfg that replaces the generated one, else empty
 * @param globalConfig a further section {@code global}, else empty
 * @param ownGlobal the same without comments and without other sections
 * @param maxconn the most connections of the process; 0 for no limit, or if the user's section has one
 * @param maxClients the most connections of clients, 0 if that is not known
 * @param networkPolicy null for none
 */
public record HaProxy(
        int port,
        int healthPort,
        String readinessPath,
        boolean hasReadOnly,
        int readOnlyPort,
        boolean readOnlyHasTls,
        List<Integer> clientPorts,
        boolean hasMetrics,
        int metricsPort,
        boolean hasMetricsService,
        boolean hasServiceMonitor,
        boolean hasTls,
        FrontTls tls,
        boolean mountsCertificate,
        String clientCa,
        boolean hasCustomConfig,
        String customConfig,
        String globalConfig,
        String ownGlobal,
        int maxconn,
        int maxClients,
        Pods pods,
        boolean hasNetworkPolicy,
        NetworkPolicy networkPolicy) {
    /**
     * TLS between clients and proxy.
     *
     * @param certificate the file with certificate and key
     * @param isShared whether that is the file with the members' certificate, which HAProxy joins and renews to dial them
     */
    public record FrontTls(String secretName, String certificate, boolean isShared) {}
}
