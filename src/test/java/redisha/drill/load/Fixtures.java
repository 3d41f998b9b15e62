package redisha.drill.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import redisha.redis.Await;
import redisha.redis.RedisAccess;

/** What the tests of the clients have in common. */
public final class Fixtures {
    public static final Path TLS = Path.of("src/test/resources/tls").toAbsolutePath();
    public static final Await AWAIT = new Await(System::nanoTime);
    public static final RedisAccess ACCESS = access("", Optional.empty());

    private Fixtures() {}

    public static RedisAccess withPassword(String password) {
        return access(password, Optional.empty());
    }

    public static RedisAccess withCertificates() {
        return access("", Optional.of(new RedisAccess.Tls(text("ca.crt"), text("redis.crt"), text("redis.key"))));
    }

    public static RedisAccess access(String password, Optional<RedisAccess.Tls> tls) {
        return new RedisAccess("mymaster", password, "", 6379, 26379, tls);
    }

    public static String text(String file) {
        try {
            return Files.readString(TLS.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
