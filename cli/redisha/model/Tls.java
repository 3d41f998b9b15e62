package redisha.model;

/**
 * The certificate files that Redis and Sentinel share, all of one Secret.
 *
 * @param ca empty when none is named
 * @param dhParams empty when none is named
 */
public record Tls(String secretName, String cert, String key, String ca, String dhParams) {

    /** Null when no server listens with TLS. */
    static Tls read(ReleaseInput input, Redis redis, Sentinel sentinel) {
        if (!redis.ports().hasTls() && !sentinel.ports().hasTls()) {
            if (isIssued(input)) {
                input.error("tls.issuerRef.name", "has no effect, because no TLS port is on", "Set redis.tlsPort.");
            }
            return null;
        }
        String secret = input.evaluated("tls.secretName");
        if (isIssued(input)) {
            return new Tls(
                    secret.isEmpty() ? input.names().full() + "-tls" : secret,
                    "/tls-certs/tls.crt",
                    "/tls-certs/tls.key",
                    "/tls-certs/ca.crt",
                    "");
        }
        if (secret.isEmpty()) {
            input.missing(
                    "tls.secretName",
                    (redis.ports().hasTls() ? "redis" : "sentinel") + ".tlsPort",
                    "names no Secret, but a TLS port is on and redisha makes no certificates",
                    "Make a Secret with certificate, key and CA (cert-manager does) and name it here.");
        }
        checkCa(input, "redis", redis.ports(), redis.authClients(), redis.tlsReplication());
        checkCa(input, "sentinel", sentinel.ports(), sentinel.authClients(), sentinel.tlsReplication());
        return new Tls(
                secret,
                file(input, "tls.certFile"),
                file(input, "tls.keyFile"),
                file(input, "tls.caCertFile"),
                file(input, "tls.dhParamsFile"));
    }

    /** Whether cert-manager writes the Secret, with its own names for the files. */
    static boolean isIssued(ReleaseInput input) {
        return !input.text("tls.issuerRef.name").isEmpty();
    }

    /** Where the Secret is mounted in every container that needs it. */
    private static String file(ReleaseInput input, String path) {
        String name = input.text(path);
        return name.isEmpty() ? "" : "/tls-certs/" + name;
    }

    /** Redis does not start without a CA when it has certificates to check. */
    private static void checkCa(
            ReleaseInput input, String server, Ports ports, boolean authClients, boolean replication) {
        boolean custom = !input.text(server + ".customConfig").isEmpty();
        if (ports.hasTls()
                && (authClients || replication)
                && !custom
                && input.text("tls.caCertFile").isEmpty()) {
            String checked = authClients
                    ? "of its clients (" + server + ".authClients: \"no\" would change that)"
                    : "of the other members";
            input.error(
                    "tls.caCertFile",
                    "is empty, but " + server + " is to check the certificates " + checked
                            + " and would not start without a CA",
                    "Name the key of the Secret that holds the CA, such as ca.crt.");
        }
    }
}
