package redisha.redis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import redisha.support.FreePorts;
import redisha.support.Programs;

/** A real Redis on the loopback. */
public final class LocalRedis implements AutoCloseable {
    public static final String HOST = "127.0.0.1";
    public static final RedisAccess OPEN = new RedisAccess("", "", "", 0, 0, Optional.empty());

    private final int port = FreePorts.next();
    private final Path folder;
    private Process process;

    /** @param lines more of its redis.conf */
    public LocalRedis(Path parent, String... lines) {
        folder = parent.resolve("redis-" + port);
        start(lines);
    }

    /** Without data; it stops first if it runs. */
    public void start(String... lines) {
        close();
        try {
            Files.deleteIfExists(Files.createDirectories(folder).resolve("dump.rdb"));
            Files.writeString(
                    folder.resolve("redis.conf"),
                    """
                    bind %s
                    port %d
                    save ""
                    hz 100
                    protected-mode no
                    repl-diskless-sync no
                    repl-diskless-sync-delay 0
                    """
                                    .formatted(HOST, port)
                            + String.join("\n", lines));
            process = new ProcessBuilder(Programs.path("redis-server").toString(), "./redis.conf")
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(folder.resolve("redis.log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await("Redis answers", () -> !reply("PING").isEmpty());
    }

    public static void await(String expected, Supplier<Boolean> isSo) {
        new Await(System::nanoTime).until(expected, Duration.ofSeconds(60), () -> isSo.get() ? "" : "it is not so");
    }

    public int port() {
        return port;
    }

    public RedisClient client() {
        return RedisClient.ofRedis(new Connections(OPEN, 30_000), HOST, port);
    }

    public List<String> ask(String line) {
        try (RedisClient client = client()) {
            return client.ask(RedisWords.split(line).toArray(String[]::new));
        }
    }

    /** Also that of an error; empty when it does not answer. */
    public String reply(String line) {
        try {
            return String.join(" ", ask(line));
        } catch (RedisFailure failure) {
            return failure.reply();
        }
    }

    public RedisInfo info() {
        return RedisInfo.parse(ask("INFO").get(0));
    }

    @Override
    public void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
