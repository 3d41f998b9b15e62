package redisha.drill.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratedTlsTest {
    private static final List<String> NAMES = List.of("localhost", "redis-ha.default.svc.cluster.local");

    private static GeneratedTls.Pem generated() {
        return new GeneratedTls("", List.of(), NAMES).pem();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            # what a configuration says | file | what it is
            tls-cert-file /certs/a.pem | a.pem | certificate
            tls-key-file "/certs/b.pem" | b.pem | key
            tls-ca-cert-file /certs/c | c | certificate
            tls-dh-params-file /certs/dh4096.pem | dh4096.pem | parameters
            redis-cli --tls --cacert /certs/root | root | certificate
            redis-cli --cert /certs/x | x | certificate
            redis-cli --key /certs/x | x | key
            bind :6379 ssl crt /certs/front.pem | front.pem | certificate and key
            server R0 h:1 ssl ca-file /certs/ca.crt | ca.crt | certificate
            CERT=/certs/tls.crt | tls.crt | certificate
            look at /certs/tls.key | tls.key | key
            """)
    void the_content_of_a_file_follows_from_its_directive_or_its_name(String text, String file, String what) {
        GeneratedTls tls = new GeneratedTls(text, List.of(), NAMES);
        Map<String, byte[]> files = tls.files(List.of("/certs/"));
        assertThat(files).containsOnlyKeys(file);
        assertThat(kind(new String(files.get(file), StandardCharsets.US_ASCII), tls.pem()))
                .isEqualTo(what);
    }

    private static String kind(String content, GeneratedTls.Pem pem) {
        if (content.equals(pem.certificate())) {
            return "certificate";
        }
        if (content.equals(pem.key())) {
            return "key";
        }
        return content.equals(pem.certificate() + pem.key()) ? "certificate and key" : "parameters";
    }

    @Test
    void files_below_other_folders_are_left_out() {
        assertThat(new GeneratedTls("tls-cert-file /other/a.pem", List.of(), NAMES).files(List.of("/certs")))
                .isEmpty();
    }

    private static X509Certificate certificate(String pem) throws Exception {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void who_trusts_the_certificate_accepts_it() throws Exception {
        GeneratedTls.Pem pem = generated();
        PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(certificate(pem.certificate()), null)));
        trust.setRevocationEnabled(false);
        assertThatCode(() -> CertPathValidator.getInstance("PKIX")
                        .validate(
                                CertificateFactory.getInstance("X.509")
                                        .generateCertPath(List.of(certificate(pem.certificate()))),
                                trust))
                .doesNotThrowAnyException();
    }

    @Test
    void the_certificate_has_the_names_and_cannot_sign_others() throws Exception {
        X509Certificate certificate = certificate(generated().certificate());
        assertThat(certificate.getSubjectAlternativeNames().stream()
                        .map(name -> name.get(1).toString()))
                .containsExactlyElementsOf(NAMES);
        assertThat(certificate.getBasicConstraints()).isEqualTo(-1);
    }

    @Test
    void the_key_is_that_of_the_certificate() throws Exception {
        GeneratedTls.Pem pem = generated();
        byte[] encoded = Base64.getMimeDecoder().decode(pem.key().replaceAll("-----[A-Z ]+-----", ""));
        PrivateKey key = KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(encoded));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update((byte) 1);
        byte[] signed = signature.sign();
        signature.initVerify(certificate(pem.certificate()));
        signature.update((byte) 1);
        assertThat(signature.verify(signed)).isTrue();
    }
}
