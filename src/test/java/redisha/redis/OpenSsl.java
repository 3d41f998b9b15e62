package redisha.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import redisha.support.Programs;

/** Keys and certificates as users make them. */
public final class OpenSsl {
    private OpenSsl() {}

    /**
     * Writes {@code redis.key} and {@code redis.crt}, which is its own authority and therefore also {@code ca.crt}.
     *
     * @param key the command of openssl that makes the key
     * @param name such as {@code DNS:localhost}
     */
    public static Path certificate(Path folder, String key, String name) throws IOException {
        run(folder, key + " -out redis.key");
        run(
                folder,
                "req -x509 -key redis.key -days 2 -subj /CN=test -addext subjectAltName=" + name + " -out redis.crt");
        Files.copy(folder.resolve("redis.crt"), folder.resolve("ca.crt"));
        return folder;
    }

    public static void run(Path folder, String arguments) throws IOException {
        Process process = new ProcessBuilder(RedisWords.split(Programs.path("openssl") + " " + arguments))
                .directory(Files.createDirectories(folder).toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
    }
}
