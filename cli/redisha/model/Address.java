package redisha.model;

/**
 * Where clients in the namespace of a release reach its master and no other member.
 *
 * @param host the name of a Service, without the namespace, so that it stays right when kustomize moves the release
 * @param scheme of a URI: {@code rediss} for TLS, else {@code redis}
 */
public record Address(String host, int port, String scheme) {}
