package redisha.redis;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import redisha.finding.UserError;

/** TLS as the clients of a release use it. */
public final class ClientTls {
    private static final char[] NO_PASSWORD = {};
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----", Pattern.DOTALL);

    private ClientTls() {}

    /** Sockets that trust the release's authority and show its certificate. */
    static SSLSocketFactory sockets(RedisAccess.Tls tls) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(tls).getKeyManagers(), trust(tls).getTrustManagers(), null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new UserError(
                    "cannot use the certificates of the release: " + e.getMessage(),
                    "Give PEM texts in the TLS Secret, and a key without a passphrase.");
        }
    }

    public static TrustManagerFactory trust(RedisAccess.Tls tls) throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        for (Certificate each : certificates(tls.authority())) {
            store.setCertificateEntry("authority-" + store.size(), each);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        return trust;
    }

    public static KeyManagerFactory keys(RedisAccess.Tls tls) throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        if (!tls.key().isEmpty()) {
            Certificate[] chain = certificates(tls.certificate()).toArray(Certificate[]::new);
            store.setKeyEntry("client", PrivateKeys.read(tls.key()), NO_PASSWORD, chain);
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        return keys;
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    /** The text may hold private keys as well, as that of a proxy does. */
    public static Collection<? extends Certificate> certificates(String pem) throws GeneralSecurityException {
        String blocks =
                CERTIFICATE.matcher(pem).results().map(MatchResult::group).collect(Collectors.joining("\n"));
        Collection<? extends Certificate> certificates = CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(blocks.getBytes(StandardCharsets.US_ASCII)));
        if (certificates.isEmpty()) {
            throw new CertificateException("no certificate in PEM");
        }
        return certificates;
    }
}
