package redisha.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * {@code helm template} from the library. The program answers each {@code lookup} with an empty map. The library sends it to the
 * cluster of the user's kubeconfig, or else to localhost:8080, and has no option against that. So it gets a copy of the chart
 * without lookups. Values are passed as they are, and must not call {@code lookup} themselves.
 */
public final class OfflineHelm {
    private static final Pattern LOOKUP = Pattern.compile("\\blookup\\b");

    /** Takes the same four strings, and returns an empty map. */
    private static final String FINDS_NOTHING = "pick dict";

    /** To write and delete the files would take a quarter of the time of each call, so a thread keeps its copy. */
    private static final ThreadLocal<OfflineHelm> OF_THREAD = ThreadLocal.withInitial(OfflineHelm::withTemporaryCopy);

    private final Path copy;
    private final Map<Path, byte[]> originals = new HashMap<>();

    OfflineHelm(Path copy) {
        this.copy = copy;
    }

    /** @throws IllegalStateException when Helm refuses */
    public static String template(Path chart, Consumer<TemplateCommand> options) {
        try {
            TemplateCommand command = new Helm(OF_THREAD.get().copyWithoutLookups(chart)).template();
            options.accept(command);
            return command.call();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes the copy where this chart differs from the last one, and returns its folder. */
    Path copyWithoutLookups(Path chart) throws IOException {
        List<Path> names = tree(chart).stream()
                .filter(Files::isRegularFile)
                .map(chart::relativize)
                .toList();
        Set<Path> surplus = new HashSet<>(originals.keySet());
        names.forEach(surplus::remove);
        for (Path name : surplus) {
            Files.delete(copy.resolve(name));
            originals.remove(name);
        }
        for (Path name : names) {
            byte[] original = Files.readAllBytes(chart.resolve(name));
            if (!Arrays.equals(original, originals.get(name))) {
                Files.createDirectories(copy.resolve(name).getParent());
                Files.write(copy.resolve(name), withoutLookups(name, original));
                originals.put(name, original);
            }
        }
        return copy;
    }

    private static byte[] withoutLookups(Path name, byte[] original) {
        return name.toString().matches("(charts/[^/]+/)*templates/.*")
                ? LOOKUP.matcher(new String(original, UTF_8))
                        .replaceAll(FINDS_NOTHING)
                        .getBytes(UTF_8)
                : original;
    }

    private static OfflineHelm withTemporaryCopy() {
        try {
            Path copy = Files.createTempDirectory("chart");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(copy)));
            return new OfflineHelm(copy);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Path folder) {
        try {
            tree(folder).stream()
                    .sorted(Comparator.reverseOrder())
                    .map(Path::toFile)
                    .forEach(File::delete);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.toList();
        }
    }
}
