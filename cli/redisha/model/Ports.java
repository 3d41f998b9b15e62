package redisha.model;

import java.util.List;

/**
 * The listeners of a server, 0 for one that is switched off.
 *
 * @param plain the port without TLS
 * @param tls the port with TLS
 */
public record Ports(int plain, int tls) {

    /** @param server {@code redis} or {@code sentinel} */
    static Ports read(ReleaseInput input, String server) {
        return new Ports(input.number(server + ".port"), input.number(server + ".tlsPort"));
    }

    /** Whether a kind of server listens with TLS alone; then all speak TLS to each other, for none can do both. */
    static boolean linksNeedTls(ReleaseInput input) {
        return List.of("redis", "sentinel").stream()
                .anyMatch(server -> input.number(server + ".port") == 0 && input.number(server + ".tlsPort") != 0);
    }

    public boolean hasPlain() {
        return plain != 0;
    }

    public boolean hasTls() {
        return tls != 0;
    }

    /** The port that redisha's own scripts and HAProxy dial: the plain one where there is one. */
    public int dialled() {
        return hasPlain() ? plain : tls;
    }

    /** Whether dialling needs TLS. */
    public boolean dialledWithTls() {
        return !hasPlain();
    }
}
