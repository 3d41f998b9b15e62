package redisha.validate.input;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ObjectList;
import redisha.repository.WorkTree;
import redisha.yaml.Tree;
import redisha.yaml.YamlDocument;

/** The settings of kustomize for one folder, and the files that they name. */
final class Kustomization {
    static final List<String> FILE_NAMES = List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

    private final Path folder;
    private final Field settings;
    private final Function<Path, String> sources;
    private final Map<String, Optional<Path>> resolved = Collections.synchronizedMap(new HashMap<>());
    private final List<Path> resources;
    private List<Patch> patches;
    private List<Field> replacementTargets;

    /**
     * @param folder absolute; the paths in the settings are relative to it
     * @param settings a kustomization.yaml, or the same keys in an object of Flux or Argo CD
     * @param sources how findings name a file
     */
    Kustomization(Path folder, Field settings, Function<Path, String> sources) {
        this.folder = folder;
        this.settings = settings;
        this.sources = sources;
        this.resources = paths(items("resources", "bases", "components"));
    }

    /** A file of that name may also hold a Kustomization of Flux, which has a spec. */
    static Optional<Kustomization> in(Path folder, Function<Path, String> sources) {
        return FILE_NAMES.stream()
                .flatMap(name -> documents(folder.resolve(name), sources).stream())
                .findFirst()
                .or(() -> FILE_NAMES.stream()
                        .map(folder::resolve)
                        .filter(Kustomization::hasOnlyComments)
                        .findFirst()
                        .map(file -> documents(sources.apply(file), "{}".getBytes(StandardCharsets.UTF_8))
                                .get(0)))
                .filter(settings ->
                        !settings.at("spec").exists() || !settings.manifest().isCustom())
                .map(settings -> new Kustomization(folder, KustomizationKeys.asRead(settings), sources));
    }

    private static boolean hasOnlyComments(Path file) {
        try {
            return Files.isRegularFile(file)
                    && Files.readAllLines(file).stream().allMatch(line -> line.matches("(---)?\\s*(#.*)?"));
        } catch (IOException unreadable) {
            return false;
        }
    }

    Path folder() {
        return folder;
    }

    Field settings() {
        return settings;
    }

    Field at(String key) {
        return settings.at(key);
    }

    Stream<Field> items(String... keys) {
        return Stream.of(keys).flatMap(key -> at(key).items().stream());
    }

    /** The files and folders with its objects. The address of a remote base gives a path that does not exist. */
    List<Path> resources() {
        return resources;
    }

    /** The settings that hold a patch, or name its file. */
    Stream<Field> patchSettings() {
        return Stream.concat(
                items("patchesStrategicMerge"),
                items("patches", "patchesJson6902")
                        .map(patch -> patch.at(patch.at("path").exists() ? "path" : "patch")));
    }

    /** The settings that name files for other purposes. */
    Stream<Field> otherSettings() {
        return Stream.of(
                        items("transformers", "generators", "validators", "configurations", "crds"),
                        items("replacements").map(replacement -> replacement.at("path")),
                        generators().flatMap(generator -> Stream.of("files", "envs")
                                .flatMap(key -> generator.at(key).items().stream())))
                .flatMap(fields -> fields);
    }

    synchronized List<Patch> patches() {
        if (patches == null) {
            patches = new ArrayList<>();
            items("patchesStrategicMerge", "patches", "patchesJson6902")
                    .forEach(entry -> Stream.of(entry, entry.at("path"), entry.at("patch"))
                            .flatMap(setting -> content(setting).stream())
                            .forEach(content -> patches.add(new Patch(content, entry.at("target")))));
        }
        return patches;
    }

    synchronized List<Field> replacementTargets() {
        if (replacementTargets == null) {
            replacementTargets = items("replacements")
                    .flatMap(each -> Stream.concat(Stream.of(each), content(each.at("path")).stream()))
                    .flatMap(each -> Stream.concat(Stream.of(each), each.items().stream()))
                    .flatMap(replacement -> replacement.at("targets").items().stream())
                    .toList();
        }
        return replacementTargets;
    }

    Stream<Field> labels() {
        return Stream.concat(Stream.of(at("commonLabels")), items("labels").map(each -> each.at("pairs")));
    }

    Stream<Field> generators() {
        return items("configMapGenerator", "secretGenerator");
    }

    /** Whether it has such a nameReference, or something that may bring one: a remote base, or definitions. */
    boolean mayRename(String kind, String referringKind, String path) {
        return at("crds").exists()
                || !resources.stream().allMatch(Files::exists)
                || items("configurations")
                        .flatMap(file -> content(file).stream())
                        .flatMap(configuration ->
                                configuration.at("nameReference").children())
                        .filter(reference -> reference.at("kind").textOr(kind).equals(kind))
                        .flatMap(reference -> reference.at("fieldSpecs").children())
                        .anyMatch(
                                field -> field.at("kind").textOr(referringKind).equals(referringKind)
                                        && field.at("path")
                                                .written()
                                                .replaceAll("^/|\\[]", "")
                                                .equals(path));
    }

    /** Whether its text has the name of a file, if only in a comment. */
    boolean mentions(Path file) {
        Pattern name = Pattern.compile("(?<![\\w.-])" + Pattern.quote(String.valueOf(file.getFileName())));
        try {
            return name.matcher(Files.readString(Path.of(settings.where().source())))
                    .find();
        } catch (IOException unreadable) {
            return true;
        }
    }

    /** False if a chart or a plugin adds objects. */
    boolean isComplete() {
        return items("helmCharts", "helmChartInflationGenerator", "generators")
                .findAny()
                .isEmpty();
    }

    /** A component is added to the objects of other kustomizations. */
    boolean isComponent() {
        return at("kind").textOrEmpty().equals("Component");
    }

    /** The documents of the file that a setting names, or those that it holds itself. */
    List<Field> content(Field setting) {
        return path(setting)
                .filter(Files::isRegularFile)
                .map(file -> documents(file, sources))
                .orElseGet(() -> documents(setting.where().source(), inline(setting)));
    }

    /** The text of a setting, after as many empty lines as give it its lines in the file. */
    static byte[] inline(Field setting) {
        String text = setting.textOrEmpty();
        int before = Math.max(0, setting.where().line() - (text.contains("\n") ? 0 : 1));
        return (text.isEmpty() ? "" : "\n".repeat(before) + text).getBytes(StandardCharsets.UTF_8);
    }

    List<Path> paths(Stream<Field> settings) {
        return settings.flatMap(setting -> path(setting).stream()).toList();
    }

    Optional<Path> path(Field setting) {
        return resolved.computeIfAbsent(
                fileName(setting), name -> WorkTree.resolve(folder, name).map(this::withoutLinks));
    }

    /** As for kustomize, a link to a folder is that folder. Links above the repository stay, as in the paths of the input. */
    private Path withoutLinks(Path path) {
        if (!path.toFile().isDirectory()) {
            return path;
        }
        try {
            Path real = path.toRealPath();
            Path direct = folder.resolve(folder.toRealPath().relativize(real)).normalize();
            return Files.exists(direct) && Files.isSameFile(direct, real) ? direct : real;
        } catch (IOException unreadable) {
            return path;
        }
    }

    /** A generator writes key=file to give the entry another name. */
    static String fileName(Field setting) {
        String name = setting.textOrEmpty();
        return setting.path().contains(".files[") ? name.substring(name.indexOf('=') + 1) : name;
    }

    /** None if the file cannot be read. That is reported when the file is part of the input. */
    private static List<Field> documents(Path file, Function<Path, String> sources) {
        try {
            return Files.isRegularFile(file) ? documents(sources.apply(file), Files.readAllBytes(file)) : List.of();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static List<Field> documents(String source, byte[] text) {
        try {
            return text.length == 0
                    ? List.of()
                    : YamlDocument.split(source, text).stream()
                            .flatMap(document -> document.read().stream())
                            .flatMap(tree -> tree instanceof Tree.Mapping map && ObjectList.is(map)
                                    ? ObjectList.items(map).stream()
                                    : Stream.of(tree))
                            .filter(tree -> !(tree instanceof Tree.Scalar))
                            .map(tree -> new Field(
                                    new Manifest(
                                            source,
                                            tree instanceof Tree.Mapping map ? map : Tree.Mapping.empty(tree.where())),
                                    "",
                                    tree,
                                    tree.where()))
                            .toList();
        } catch (UserError unreadable) {
            return List.of();
        }
    }
}
