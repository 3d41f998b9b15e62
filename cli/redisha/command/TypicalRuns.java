package redisha.command;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/**
 * Runs the most common commands, so that Java can write an archive of the classes that they load. Commands that are missing
 * here work too, but start more slowly.
 */
final class TypicalRuns {
    private TypicalRuns() {}

    static void main() {
        byte[] manifests = run("", "render", "cache", "-n", "prod", "--set", "haproxy.enabled=true");
        run("replicas: 5\n", "render", "-f", "-", "--no-validate", "-o", "json");
        run("", "validate", "--profile", "redis-ha");
        run(new String(manifests, StandardCharsets.UTF_8), "validate", "-");
        run("", "capacity", "--nodes", "3");
        run("", "explain", "replicas");
        run("", "--help");
        run("", "nonsense");
    }

    private static byte[] run(String input, String... args) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Main.run(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(output, false, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8),
                args);
        return output.toByteArray();
    }
}
