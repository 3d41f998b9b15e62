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
}
