package redisha.validate.repository;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;
import redisha.yaml.YamlDocument;

/**
 * The settings of kustomize for one folder, and the files that they name.
 *
 * @param folder absolute; the paths in the settings are relative to it
 * @param settings a kustomization.yaml, or the same keys in an object of Flux or Argo CD
 */
record Kustomization(Path folder, Field settings) {
    static final List<String> FILE_NAMES = List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

    static Optional<Kustomization> in(Path folder) {
        return FILE_NAMES.stream()
                .flatMap(name -> documents(folder.resolve(name)).stream())
                .findFirst()
                .map(settings -> new Kustomization(folder, settings));
    }

    /** The files and folders with its objects. The address of a remote base gives a path that does not exist. */
    List<Path> resources() {
        return paths(items("resources", "bases", "components"));
    }

    List<Path> components() {
        return paths(items("components"));
    }

    /** The files with parts of objects. */
    List<Path> patchFiles() {
        return paths(Stream.concat(items("patchesStrategicMerge"), patches().map(patch -> patch.at("path"))));
    }

    /** The files that kustomize reads for other purposes. */
    List<Path> otherFiles() {
        return paths(Stream.of(
                        items("transformers", "generators", "validators", "configurations"),
                        items("replacements").map(replacement -> replacement.at("path")),
                        generators().flatMap(generator -> generator.at("files").items().stream()))
                .flatMap(fields -> fields));
    }

    /** False if a chart or a plugin adds objects. */
    boolean isComplete() {
        return items("helmCharts", "helmChartInflationGenerator", "generators")
                .findAny()
                .isEmpty();
    }

    /** A component is added to the objects of other kustomizations, and gets their namespace. */
    boolean isComponent() {
        return settings.at("kind").textOrEmpty().equals("Component");
    }

    Stream<Field> patches() {
        return items("patches", "patchesJson6902");
    }

    Stream<Field> generators() {
        return items("configMapGenerator", "secretGenerator");
    }

    Stream<Field> items(String... keys) {
        return Stream.of(keys).flatMap(key -> settings.at(key).items().stream());
    }

    /** The documents of the file that a setting names, or those that it holds itself. */
    List<Field> content(Field setting) {
        String text = setting.textOrEmpty();
        return path(text)
                .filter(Files::isRegularFile)
                .map(Kustomization::documents)
                .orElseGet(() -> documents(folder.toString(), text.getBytes(StandardCharsets.UTF_8)));
    }

    private List<Path> paths(Stream<Field> names) {
        // A generator writes key=file to give the entry another name.
        return names.flatMap(name -> path(name.textOrEmpty().replaceFirst("^[\\w.-]+=", "")).stream())
                .toList();
    }

    Optional<Path> path(String name) {
        try {
            return name.isEmpty()
                    ? Optional.empty()
                    : Optional.of(folder.resolve(name).normalize());
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }

    /** None if the file cannot be read. That is reported when the file is part of the input. */
    private static List<Field> documents(Path file) {
        try {
            return Files.isRegularFile(file) ? documents(file.toString(), Files.readAllBytes(file)) : List.of();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static List<Field> documents(String source, byte[] text) {
        try {
            return YamlDocument.split(source, text).stream()
                    .flatMap(document -> document.read().stream())
                    .filter(tree -> !(tree instanceof Tree.Scalar))
                    .map(tree ->
                            new Field(new Manifest(source, Tree.Mapping.empty(tree.where())), "", tree, tree.where()))
                    .toList();
        } catch (UserError unreadable) {
            return List.of();
        }
    }
}
