package redisha.redis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;

/** A CA, named as its folder, that issues certificates which end at a given second. */
public record Authority(Path folder) {
    private static final String KEY = " -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes ";
    private static final String SETTINGS =
            """
            [ca]
            default_ca = own
            [own]
            database = issued
            new_certs_dir = .
            rand_serial = yes
            default_md = sha256
            copy_extensions = copy
            policy = names
            [names]
            commonName = supplied
            """;

    public static Authority in(Path folder) throws IOException {
        OpenSsl.run(folder, "req -x509" + KEY + "-subj /CN=" + folder.getFileName() + " -keyout ca.key -out ca.crt");
        Files.writeString(folder.resolve("settings"), SETTINGS);
        return new Authority(folder);
    }

    /** The files of a Secret: ca.crt, tls.crt, tls.key, and the last two in front.pem. */
    public Map<String, String> issue(Instant end) throws IOException {
        return issue(end, "subjectAltName=DNS:localhost");
    }

    /** The same with an extension in the place of that name, as OpenSSL writes it. */
    public Map<String, String> issue(Instant end, String extension) throws IOException {
        Files.writeString(folder.resolve("issued"), "");
        OpenSsl.run(folder, "req" + KEY + "-subj /CN=redis -addext " + extension + " -keyout tls.key -out request");
        OpenSsl.run(
                folder,
                "ca -batch -notext -config settings -cert ca.crt -keyfile ca.key -in request -out tls.crt"
                        + " -startdate 200101000000Z -enddate "
                        + DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").format(end.atOffset(ZoneOffset.UTC)));
        String certificate = Files.readString(folder.resolve("tls.crt"));
        String key = Files.readString(folder.resolve("tls.key"));
        return Map.of(
                "ca.crt",
                Files.readString(folder.resolve("ca.crt")),
                "tls.crt",
                certificate,
                "tls.key",
                key,
                "front.pem",
                certificate + key);
    }
}
