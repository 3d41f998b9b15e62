package redisha.support;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs that the tests run, as src/test/programs.txt lists them for {@code ./verify} and for us. */
public final class Programs {

    private static final Path LIST = Path.of("src/test/programs.txt");

    /** The search path, and where Debian keeps what only root has on it. */
    private static final String SEARCH = System.getenv("PATH") + ":/usr/local/sbin:/usr/sbin:/sbin";

    private static final Map<List<String>, Path> BUILT = new ConcurrentHashMap<>();

    private Programs() {}

    /** A program with the packages that bring it. */
    public record Program(String name, String debian, String alpine) {

        String howToGetIt() {
            return "  %s: on Debian or Ubuntu apt-get install %s, on Alpine apk add %s".formatted(name, debian, alpine);
        }
    }

    /**
     * Where a listed program is.
     *
     * @throws AssertionError in a test of the quick suite; and when it is not installed, with the package to install
     */
    public static Path path(String name) {
        SuiteRules.mayRun(name);
        Program program = all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is missing in " + LIST));
        return find(program).findFirst().orElseThrow(() -> new AssertionError(complaint(List.of(program))));
    }

    /** The shell and tools of the default images. The first call on a machine builds them. */
    public static Path muslBusybox() throws IOException {
        return muslBusybox("own");
    }

    /** @param version one of those that {@code src/test/musl-program} lists */
    public static Path muslBusybox(String version) throws IOException {
        return withMusl("busybox", version);
    }

    /** It starts in a tenth of the time that Debian's takes, but has no TLS. The first call on a machine builds it. */
    public static Path muslRedisCli() throws IOException {
        return withMusl("redis-cli", "own");
    }

    private static Path withMusl(String name, String version) throws IOException {
        SuiteRules.mayRun(name);
        List<String> wanted = List.of(name, version);
        if (!BUILT.containsKey(wanted)) {
            BUILT.put(wanted, build(name, version));
        }
        return BUILT.get(wanted);
    }

    private static Path build(String name, String version) throws IOException {
        Process script = new ProcessBuilder("src/test/musl-program", name, version)
                .redirectErrorStream(true)
                .start();
        List<String> said = script.inputReader().lines().toList();
        if (Await.exitCode("src/test/musl-program", script) != 0) {
            throw new AssertionError(String.join("\n", said));
        }
        return Path.of(said.get(said.size() - 1));
    }

    /**
     * The words to put before a command that a test sends Ctrl-C. All that a script starts in the background ignores that signal,
     * and so do its children. Unlike sh, zsh may catch it again, and then the command gets the default.
     */
    public static List<String> allowingCtrlC() {
        return List.of(path("zsh").toString(), "-fc", "trap : INT; exec \"$@\"", "zsh");
    }

    static List<Program> all() {
        return read(LIST);
    }

    static List<Program> missing() {
        return all().stream()
                .filter(program -> find(program).findFirst().isEmpty())
                .toList();
    }

    /** What {@code ./verify} prints for the same programs. */
    public static String complaint(List<Program> missing) {
        return missing.stream()
                .map(Program::howToGetIt)
                .collect(Collectors.joining("\n", "The tests need programs that are not installed:\n", "\n"));
    }

    public static List<Program> read(Path list) {
        try {
            return Files.readAllLines(list).stream()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" +"))
                    .map(words -> new Program(words[0], words[1], words[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> find(Program program) {
        return Stream.of(SEARCH.split(File.pathSeparator))
                .map(folder -> Path.of(folder, program.name()))
                .filter(Files::isExecutable);
    }
}
