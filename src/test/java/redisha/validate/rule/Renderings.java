package redisha.validate.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.manifest.LoadedManifests;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.support.Example;

/**
 * Renderings by name: of an example or a profile, or of {@code values.yaml} in a folder of {@code
 * src/test/resources/renderings}, whose {@code beside.yaml} holds what people install beside a release. A folder
 * there that has {@code args} takes the place of the example of its name, so that the example can grow while the mutants
 * keep the objects that they edit.
 */
public final class Renderings {
    private static final Path FOLDER = Path.of("src/test/resources/renderings");
    private static final Map<String, List<Manifest>> MADE = new HashMap<>();

    private Renderings() {}

    /** The objects, rendered once. */
    public static synchronized List<Manifest> of(String name) {
        return MADE.computeIfAbsent(name, Renderings::render);
    }

    private static List<Manifest> render(String name) {
        if (Files.exists(FOLDER.resolve(name).resolve("args"))) {
            return read(name, Example.ofFolder(FOLDER.resolve(name)).render());
        }
        return Example.all().stream()
                .filter(example -> example.name().equals(name))
                .findFirst()
                .map(example -> read(name, example.render()))
                .orElseGet(() -> renderBeside(name));
    }

    private static List<Manifest> renderBeside(String name) {
        Path folder = FOLDER.resolve(name);
        String values = folder.resolve("values.yaml").toString();
        Example release = new Example(name, List.of("render", "cache", "-n", "data", "-f", values));
        return Stream.of(release.render(), text(folder.resolve("beside.yaml")))
                .flatMap(text -> read(name, text).stream())
                .toList();
    }

    private static List<Manifest> read(String name, String text) {
        LoadedManifests loaded = ManifestReader.read(name, text.getBytes(UTF_8));
        assertThat(loaded.findings()).isEmpty();
        return loaded.manifests();
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
