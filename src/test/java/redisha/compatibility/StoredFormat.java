package redisha.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.support.Await;
import redisha.support.ParsedManifests;

/** The data that one version has stored, in the archives of a folder in {@code src/test/resources/stored}. */
public record StoredFormat(String number) {
    private static final Path DATA = Path.of("src/test/resources/stored");

    /** An archive keeps the times of its files, which the guard reads and Git would lose. */
    public record Archive(StoredFormat format, String name) {
        private static final String SUFFIX = ".tar.gz";

        /** Its name lists what has happened to the data: {@code password+diverged}. */
        public boolean has(String event) {
            return List.of(name.split("\\+")).contains(event);
        }

        public Path unpackTo(Path folder) throws IOException {
            output("tar", "-xzof", file().toString(), "-C", "" + Files.createDirectories(folder));
            return folder;
        }

        public void pack(Path folder) throws IOException {
            assertThat(file()).as("stored data is never written again").doesNotExist();
            Files.createDirectories(format.folder());
            output("tar", "--format=posix", "--numeric-owner", "-czf", "" + file(), "-C", "" + folder, ".");
        }

        private Path file() {
            return format.folder().resolve(name + SUFFIX);
        }

        @Override
        public String toString() {
            return "format " + format.number + ", " + name;
        }
    }

    /** Those of formats.txt. */
    public static List<StoredFormat> all() throws IOException {
        return Files.readAllLines(DATA.resolve("formats.txt")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> new StoredFormat(line.split(" ")[0]))
                .toList();
    }

    public static Stream<Archive> allArchives() throws IOException {
        return all().stream().flatMap(format -> format.archives().stream());
    }

    /** The one that {@code -Dformat} names. */
    public static StoredFormat toRecord() throws IOException {
        StoredFormat format = new StoredFormat(System.getProperty("format", ""));
        assertThat(all())
                .as("add a line to %s/formats.txt, and give its number with -Dformat", DATA)
                .contains(format);
        return format;
    }

    /** The redisha that writes the format. */
    public static String program() {
        return System.getProperty("program", "./redisha");
    }

    /** The scripts and configuration files that {@link #program} renders for the release cache in the namespace prod. */
    public static Map<String, String> filesOfProgram(Path values) throws IOException {
        return ParsedManifests.parse(output(program(), "render", "cache", "-n", "prod", "-f", values.toString()))
                .files();
    }

    public List<Archive> archives() {
        try (Stream<Path> files = Files.list(folder())) {
            return files.sorted()
                    .map(file -> new Archive(this, file.getFileName().toString().replace(Archive.SUFFIX, "")))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path folder() {
        return DATA.resolve(number);
    }

    private static String output(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(Await.exitCode(command[0], process))
                .as(String.join(" ", command))
                .isZero();
        return output;
    }
}
