package redisha.redis;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads private keys in PEM. The JDK knows only PKCS #8 (RFC 5958), so the older formats are wrapped in it. */
public final class PrivateKeys {
    private static final Pattern PEM =
            Pattern.compile("-----BEGIN (RSA |EC |)PRIVATE KEY-----([\\sA-Za-z0-9+/=]+)-----END \\1PRIVATE KEY-----");

    private static final byte[] VERSION_0 = HexFormat.of().parseHex("020100");
    private static final byte[] RSA_ENCRYPTION = HexFormat.of().parseHex("06092a864886f70d0101010500");
    private static final byte[] EC_PUBLIC_KEY = HexFormat.of().parseHex("06072a8648ce3d0201");
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int CURVE = 0xa0;

    private PrivateKeys() {}

    /** RSA, EC and EdDSA in PKCS #8, RSA in PKCS #1, and EC in SEC 1 (RFC 5915). */
    public static PrivateKey read(String pem) throws GeneralSecurityException {
        Matcher key = PEM.matcher(pem);
        if (!key.find()) {
            throw new InvalidKeySpecException(
                    pem.contains("ENCRYPTED") ? "the private key has a passphrase" : "no private key in PEM");
        }
        PKCS8EncodedKeySpec encoded = new PKCS8EncodedKeySpec(pkcs8(key.group(1), key.group(2)));
        InvalidKeySpecException failure = null;
        for (String algorithm : List.of("RSA", "EC", "EdDSA", "RSASSA-PSS")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException e) {
                failure = e;
            }
        }
        throw new InvalidKeySpecException("the private key is not a valid RSA, EC or EdDSA key", failure);
    }

    private static byte[] pkcs8(String type, String base64) throws InvalidKeySpecException {
        try {
            byte[] key = Base64.getMimeDecoder().decode(base64);
            if (type.isEmpty()) {
                return key;
            }
            byte[] algorithm = type.equals("RSA ")
                    ? der(SEQUENCE, RSA_ENCRYPTION)
                    : der(SEQUENCE, EC_PUBLIC_KEY, content(CURVE, content(SEQUENCE, key)));
            return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, key));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new InvalidKeySpecException("the private key is incomplete", e);
        }
    }

    /** The content of the first element with a tag. No key needs a length of more than two bytes. */
    private static byte[] content(int tag, byte[] elements) {
        ByteBuffer rest = ByteBuffer.wrap(elements);
        while (true) {
            int found = rest.get() & 0xff;
            int length = rest.get() & 0xff;
            if (length > 0x80) {
                length = length == 0x81 ? rest.get() & 0xff : rest.getShort() & 0xffff;
            }
            byte[] content = new byte[length];
            rest.get(content);
            if (found == tag) {
                return content;
            }
        }
    }

    private static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        List.of(parts).forEach(content::writeBytes);
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        if (content.size() > 0xff) {
            element.write(0x82);
            element.write(content.size() >> 8);
        } else if (content.size() > 0x7f) {
            element.write(0x81);
        }
        element.write(content.size());
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }
}
