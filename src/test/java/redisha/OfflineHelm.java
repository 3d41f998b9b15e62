package redisha;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.TemplateCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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

    private OfflineHelm() {}

    /** @throws IllegalStateException when Helm refuses */
    public static String template(Path chart, Consumer<TemplateCommand> options) {
        try {
            Path copy = Files.createTempDirectory("chart");
            try {
                copyWithoutLookups(chart, copy);
                TemplateCommand command = new Helm(copy).template();
                options.accept(command);
                return command.call();
            } finally {
                delete(copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void copyWithoutLookups(Path chart, Path copy) throws IOException {
        for (Path file : tree(chart)) {
            Path name = chart.relativize(file);
            if (Files.isDirectory(file)) {
                Files.createDirectories(copy.resolve(name));
            } else if (name.toString().matches("(charts/[^/]+/)*templates/.*")) {
                Files.writeString(
                        copy.resolve(name),
                        LOOKUP.matcher(Files.readString(file)).replaceAll(FINDS_NOTHING));
            } else {
                Files.copy(file, copy.resolve(name));
            }
        }
    }

    private static void delete(Path folder) throws IOException {
        List<Path> files = new ArrayList<>(tree(folder));
        Collections.reverse(files);
        for (Path file : files) {
            Files.delete(file);
        }
    }

    private static List<Path> tree(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.toList();
        }
    }
}
