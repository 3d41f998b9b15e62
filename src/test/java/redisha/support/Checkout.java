package redisha.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.command.Main;

/**
 * A checkout as other tools find it, without a build: its {@code redisha} runs the classes of this test run. (What the
 * real launcher does before that is the subject of {@code LauncherTest}.)
 */
public final class Checkout {
    private final Path folder;

    public Checkout(Path folder) throws IOException {
        this.folder = folder.toRealPath();
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Sandbox.executable(
                this.folder.resolve("redisha"),
                "exec '%s' -XX:TieredStopAtLevel=1 -cp '%s' redisha.command.Main \"$@\"\n"
                        .formatted(java, classPath()));
        Files.createDirectories(this.folder.resolve("dist"));
        for (String file : List.of("pom.xml", "dist/redisha")) {
            Files.copy(Path.of(file), this.folder.resolve(file), REPLACE_EXISTING);
        }
    }

    /** Runners of tests have class loaders of their own, or none. */
    public static String classPath() {
        return Main.class.getClassLoader() instanceof URLClassLoader loader
                ? Stream.of(loader.getURLs()).map(URL::getPath).collect(Collectors.joining(":"))
                : System.getProperty("java.class.path");
    }

    public Path folder() {
        return folder;
    }

    public Path redisha() {
        return folder.resolve("redisha");
    }

    /** Runs a command line in a folder; the variables come on top of those of this test run. */
    public static Outcome run(Path in, Map<String, String> variables, byte[] stdin, List<String> command)
            throws IOException, InterruptedException {
        Path errors = Files.createTempFile("stderr", ".txt");
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(in.toFile()).redirectError(errors.toFile());
        builder.environment().putAll(variables);
        Process process = builder.start();
        try (var input = process.getOutputStream()) {
            input.write(stdin);
        }
        byte[] out = process.getInputStream().readAllBytes();
        int exitCode = process.waitFor();
        String err = Files.readString(errors);
        Files.delete(errors);
        return new Outcome(exitCode, out, err);
    }

    public record Outcome(int exitCode, byte[] bytes, String err) {
        public String out() {
            return new String(bytes, UTF_8);
        }
    }
}
