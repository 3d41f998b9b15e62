package redisha.cluster;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A self-signed certificate and its key, in PEM. An EC key is in SEC 1 as {@code oldKey}. */
public record TestCertificate(String certificate, String key, String oldKey) {
    /** @param algorithm EC or Ed25519 */
    public static TestCertificate of(String algorithm, String name, String expiry) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        X500Name subject = new X500Name("CN=" + name);
        byte[] signed = new JcaX509v3CertificateBuilder(
                        subject,
                        BigInteger.ONE,
                        new Date(0),
                        Date.from(Instant.parse(expiry + "T00:00:00Z")),
                        subject,
                        keys.getPublic())
                .addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(new GeneralName(GeneralName.dNSName, name)))
                .build(new JcaContentSignerBuilder(algorithm.equals("EC") ? "SHA256withECDSA" : algorithm)
                        .build(keys.getPrivate()))
                .getEncoded();
        byte[] key = keys.getPrivate().getEncoded();
        String old = keys.getPrivate() instanceof java.security.interfaces.ECPrivateKey ec
                ? pem(
                        "EC PRIVATE KEY",
                        new ECPrivateKey(
                                        ec.getParams().getOrder().bitLength(),
                                        ec.getS(),
                                        PrivateKeyInfo.getInstance(key)
                                                .getPrivateKeyAlgorithm()
                                                .getParameters())
                                .getEncoded())
                : "";
        return new TestCertificate(pem("CERTIFICATE", signed), pem("PRIVATE KEY", key), old);
    }

    private static String pem(String type, byte[] bytes) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + type + "-----\n";
    }
}
