package redisha.drill.release;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.PodSpec;

/** The files of TLS Secrets that the manifests do not have: one key, and one certificate that everybody trusts and shows. */
final class GeneratedTls {
    /** The word before a file says what it is: {@code tls-key-file}, {@code --cacert}, {@code ca-file}, {@code crt}. */
    private static final String FILE = "(?:([\\w-]+)[ \"'=]+)?%s/*([\\w.-]*[\\w-])";

    /** Group ffdhe2048 of RFC 7919. */
    private static final String DIFFIE_HELLMAN =
            """
            -----BEGIN DH PARAMETERS-----
            MIIBCAKCAQEA//////////+t+FRYortKmq/cViAnPTzx2LnFg84tNpWp4TZBFGQz
            +8yTnc4kmz75fS/jY2MMddj2gbICrsRhetPfHtXV/WVhJDP1H18GbtCFY2VVPe0a
            87VXE15/V8k1mE8McODmi3fipona8+/och3xWKE2rec1MKzKT0g6eXq8CrGCsyT7
            YdEIqUuyyOP7uWrat2DX9GgdT0Kj3jlN9K5W7edjcrsZCwenyO4KbXCeAvzhzffi
            7MA0BM0oNC9hkXL+nOmFg/+OTxIy7vKBg8P+OxtMb61zO7X8vC7CIAXFjvGDfRaD
            ssbzSibBsu/6iGtCOGEoXJf//////////wIBAg==
            -----END DH PARAMETERS-----
            """;

    private final String texts;
    private final List<PodSpec> pods;
    private final List<String> names;
    private Pem pem;

    /**
     * @param texts of all configurations, scripts and commands; they name the files of Secrets
     * @param pods that mount the Secrets
     * @param names of the servers
     */
    GeneratedTls(String texts, List<PodSpec> pods, List<String> names) {
        this.texts = texts;
        this.pods = pods;
        this.names = names;
    }

    /** PEM texts. */
    record Pem(String certificate, String key) {}

    /** Made when it is first needed. */
    Pem pem() {
        if (pem == null) {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec("secp256r1"));
                KeyPair keys = generator.generateKeyPair();
                pem = new Pem(
                        pem("CERTIFICATE", selfSigned(keys, names)),
                        pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JDK signs with elliptic curves", e);
            }
        }
        return pem;
    }

    private static String pem(String type, byte[] content) {
        String text = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + text + "\n-----END " + type + "-----\n";
    }

    /** A certificate as RFC 5280 describes it. The JDK reads certificates but cannot make any. */
    private static byte[] selfSigned(KeyPair keys, List<String> names) throws GeneralSecurityException {
        byte[] version3 = der(0xa0, der(0x02, new byte[] {2}));
        byte[] serial = der(0x02, new byte[] {1});
        byte[] ecdsaWithSha256 = der(0x30, HexFormat.of().parseHex("06082a8648ce3d040302"));
        byte[] commonName = HexFormat.of().parseHex("0603550403");
        byte[] name = der(0x30, der(0x31, der(0x30, commonName, der(0x0c, ascii("redisha drill")))));
        byte[] validity = der(0x30, der(0x17, ascii("000101000000Z")), der(0x17, ascii("491231235959Z")));
        byte[] alternativeName = HexFormat.of().parseHex("0603551d11");
        byte[] alternatives =
                der(0x30, names.stream().map(each -> der(0x82, ascii(each))).toArray(byte[][]::new));
        byte[] extensions = der(0xa3, der(0x30, der(0x30, alternativeName, der(0x04, alternatives))));
        byte[] content = der(
                0x30,
                version3,
                serial,
                ecdsaWithSha256,
                name,
                validity,
                name,
                keys.getPublic().getEncoded(),
                extensions);
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(content);
        return der(0x30, content, ecdsaWithSha256, der(0x03, new byte[] {0}, signature.sign()));
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** A value in DER (ITU-T X.690): its tag, its length and its contents. */
    private static byte[] der(int tag, byte[]... contents) {
        int length = Stream.of(contents).mapToInt(content -> content.length).sum();
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        value.write(tag);
        if (length >= 0x100) {
            value.write(0x82);
            value.write(length >> 8);
        } else if (length >= 0x80) {
            value.write(0x81);
        }
        value.write(length);
        Stream.of(contents).forEach(value::writeBytes);
        return value.toByteArray();
    }

    /** The files of a Secret that configurations and commands name. */
    Map<String, byte[]> secret(String secret, Consumer<String> notes) {
        Map<String, byte[]> files = files(pods.stream()
                .flatMap(pod -> pod.volumes().stream()
                        .filter(volume ->
                                volume.at("secret", "secretName").textOrEmpty().equals(secret))
                        .flatMap(volume -> mountPaths(pod, volume.at("name").textOrEmpty())))
                .distinct()
                .toList());
        notes.accept("Secret " + secret + " is not in the manifests: "
                + (files.isEmpty()
                        ? "it is empty, since no configuration names a file of it."
                        : "its files are generated: " + String.join(", ", files.keySet()) + "."));
        return files;
    }

    private static Stream<String> mountPaths(PodSpec pod, String volume) {
        return pod.allContainers().stream()
                .flatMap(container -> container.at("volumeMounts").items().stream())
                .filter(mount -> mount.at("name").textOrEmpty().equals(volume))
                .map(mount -> mount.at("mountPath").textOrEmpty());
    }

    /** The files that the texts name below these mount paths. */
    Map<String, byte[]> files(List<String> mountPaths) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (String path : mountPaths) {
            String folder = Pattern.quote(path.replaceFirst("/+$", ""));
            Matcher file = Pattern.compile(FILE.formatted(folder)).matcher(texts);
            while (file.find()) {
                String directive = file.group(1) == null ? "" : file.group(1);
                // HAProxy needs the key in this file too, whatever else names it.
                if (directive.equals("crt") || !files.containsKey(file.group(2))) {
                    files.put(file.group(2), content(directive, file.group(2)).getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        return files;
    }

    private String content(String directive, String name) {
        if (directive.equals("crt")) {
            return pem().certificate() + pem().key();
        }
        if (directive.contains("dh-param")) {
            return DIFFIE_HELLMAN;
        }
        return directive.contains("key") || name.endsWith(".key") ? pem().key() : pem().certificate();
    }
}
