package redisha.model;

/**
 * The listeners of a server, 0 for one that is switched off.
 *
 * @param plain the port without TLS
 * @param tls the port with TLS
 * @param dialled the port that redisha's own scripts and HAProxy dial: the plain one where there is one
 */
public record Ports(int plain, int tls, boolean hasPlain, boolean hasTls, int dialled, boolean dialledWithTls) {}
