package redisha.model;

/**
 * Where clients in the namespace of a release reach its master and no other member.
 *
 * @param host the name of a Service, without the namespace, so that it stays right when kustomize moves the release
 * @param scheme of a URI: {@code rediss} for TLS, else {@code redis}
 */
public record Address(String host, int port, String scheme) {
    /** Null for several members without HAProxy, where clients must ask Sentinel. */
    static Address read(ReleaseInput input, Redis redis) {
        if (input.flag("haproxy.enabled")) {
            return new Address(
                    input.names().haproxy(),
                    input.number("haproxy.servicePort"),
                    scheme(input.flag("haproxy.tls.enabled")));
        }
        Ports ports = redis.ports();
        return input.replicas() == 1
                ? new Address(input.names().full(), ports.dialled(), scheme(ports.dialledWithTls()))
                : null;
    }

    private static String scheme(boolean tls) {
        return tls ? "rediss" : "redis";
    }
}
