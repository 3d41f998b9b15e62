package redisha.validate.input;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.repository.Git;
import redisha.repository.WorkTree;
import redisha.yaml.Placeholder;

/** The kustomizations beside and above the files of the input, and those that they include. All paths are absolute. */
final class Kustomizations {
    private static final String FLUX = "kustomize.toolkit.fluxcd.io";

    private final Function<Path, String> sources;
    private final Map<Path, Optional<Kustomization>> byFolder = new LinkedHashMap<>();
    private final Map<Path, List<Kustomization>> byResource = new HashMap<>();
    private final Set<Path> patchFiles = new HashSet<>();
    private final Set<Path> otherFiles = new HashSet<>();

    /** The objects of Flux and Argo CD that apply a folder with settings of their own. */
    private final Map<Path, List<Kustomization>> controllers = new LinkedHashMap<>();

    /** The settings that patches give to such an object. */
    private final Map<Manifest, List<Kustomization>> given = new HashMap<>();

    /** @param files each with its name in findings */
    Kustomizations(Map<Path, String> files) {
        this.sources = file -> files.getOrDefault(file, file.toString());
        files.keySet().stream()
                .map(Path::getParent)
                .distinct()
                .flatMap(folder -> Git.upwards(folder).stream())
                .forEach(this::load);
    }

    private void load(Path folder) {
        if (!byFolder.containsKey(folder)) {
            byFolder.put(folder, Files.isDirectory(folder) ? Kustomization.in(folder, sources) : Optional.empty());
            at(folder).ifPresent(this::add);
        }
    }

    private void add(Kustomization kustomization) {
        patchFiles.addAll(kustomization.paths(kustomization.patchSettings()));
        otherFiles.addAll(kustomization.paths(kustomization.otherSettings()));
        for (Path resource : kustomization.resources()) {
            byResource.computeIfAbsent(resource, path -> new ArrayList<>()).add(kustomization);
            load(resource);
        }
    }

    /** Takes in the Kustomizations of Flux and the Applications of Argo CD among the objects of some files. */
    void addControllers(Map<Path, List<Manifest>> files) {
        files.forEach((file, objects) -> objects.stream()
                .flatMap(Kustomizations::controllerSettings)
                .forEach(source -> folders(source.at("path"), file).forEach(folder -> {
                    Field settings = source.manifest().group().equals(FLUX) ? source : source.at("kustomize");
                    Kustomization controller = new Kustomization(folder, settings, sources);
                    add(controller);
                    controllers
                            .computeIfAbsent(folder, key -> new ArrayList<>())
                            .add(controller);
                })));
        files.forEach((file, objects) -> objects.stream()
                .filter(object -> object.group().equals(FLUX))
                .forEach(object -> given.put(object, settingsFromPatches(object, file))));
    }

    /** The fields of an object of Flux or Argo CD that have the path of a folder to apply. */
    static Stream<Field> controllerSettings(Manifest object) {
        if (!object.group().equals("argoproj.io")) {
            return Stream.of(object.at("spec")).filter(spec -> object.group().equals(FLUX));
        }
        return Stream.of(object.at("spec"), object.at("spec", "template", "spec"))
                .flatMap(spec -> Stream.concat(
                        Stream.of(spec.at("source")), spec.at("sources").children()));
    }

    /** The path begins at the top of the repository, which is one of the folders above the file. */
    List<Path> folders(Field path, Path file) {
        List<String> steps = Stream.of(path.textOrEmpty().split("/"))
                .filter(step -> !step.matches("\\.?"))
                .toList();
        // The top alone is usually that of another repository, and variables alone could be any folder.
        return Git.upwards(file.getParent()).stream()
                .filter(top -> !steps.stream().allMatch(Placeholder::isIn))
                .map(top -> folders(top, steps).toList())
                .filter(folders -> !folders.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** A step with a variable leads to any folder that is not a resource. */
    private Stream<Path> folders(Path from, List<String> steps) {
        if (steps.isEmpty()) {
            return Stream.of(from);
        }
        String[] names = Placeholder.isIn(steps.get(0)) ? from.toFile().list() : new String[] {steps.get(0)};
        return Stream.ofNullable(names)
                .flatMap(all -> Stream.of(all).sorted())
                .flatMap(name -> WorkTree.resolve(from, name).stream())
                .filter(folder -> Files.isDirectory(folder)
                        && (!Placeholder.isIn(steps.get(0)) || listing(folder).isEmpty()))
                .flatMap(folder -> folders(folder, steps.subList(1, steps.size())));
    }

    private List<Kustomization> settingsFromPatches(Manifest object, Path file) {
        List<Kustomization> around = above(applying(file));
        return around.stream()
                .flatMap(each -> withComponents(each).stream())
                .flatMap(each -> each.patches().stream())
                .filter(patch -> patch.selects(object, around))
                .map(patch -> patch.content().at("spec"))
                .filter(Field::exists)
                .distinct()
                .map(settings -> new Kustomization(file.getParent(), settings, sources))
                .toList();
    }

    /** All settings that work on the objects of a kustomization. */
    List<Kustomization> withComponents(Kustomization start) {
        return Stream.concat(
                        below(start, each -> each.paths(each.items("components"))).stream(),
                        given.getOrDefault(start.settings().manifest(), List.of()).stream())
                .toList();
    }

    /** Those of files, and those of Flux and Argo CD. */
    List<Kustomization> all() {
        return Stream.concat(
                        byFolder.values().stream().flatMap(Optional::stream),
                        controllers.values().stream().flatMap(List::stream))
                .toList();
    }

    Optional<Kustomization> at(Path folder) {
        return byFolder.getOrDefault(folder, Optional.empty());
    }

    /** False for the settings of a controller. */
    boolean isFile(Kustomization kustomization) {
        return at(kustomization.folder()).orElse(null) == kustomization;
    }

    List<Kustomization> listing(Path path) {
        return byResource.getOrDefault(path, List.of());
    }

    boolean isPatch(Path file) {
        return patchFiles.contains(file) && listing(file).isEmpty();
    }

    boolean isOtherFile(Path file) {
        return otherFiles.contains(file) && listing(file).isEmpty();
    }

    /** What lists or applies a file or folder. A controller takes all below a folder that has no kustomization. */
    List<Kustomization> applying(Path path) {
        List<Kustomization> applying = new ArrayList<>(listing(path));
        applying.addAll(controllers.getOrDefault(path, List.of()));
        for (Path above = path.getParent(); above != null && applying.isEmpty(); above = above.getParent()) {
            if (at(above).isPresent()) {
                break;
            }
            applying.addAll(controllers.getOrDefault(above, List.of()));
        }
        return applying;
    }

    /** What includes a kustomization. Nothing includes the settings of a controller. */
    List<Kustomization> including(Kustomization included) {
        return isFile(included) ? applying(included.folder()) : List.of();
    }

    /** These kustomizations and all that include them. */
    List<Kustomization> above(List<Kustomization> starts) {
        return reached(starts, this::including);
    }

    /** A kustomization and those that some of its settings include, at any depth. */
    List<Kustomization> below(Kustomization start, Function<Kustomization, List<Path>> included) {
        return reached(List.of(start), each -> included.apply(each).stream()
                .flatMap(path -> at(path).stream())
                .toList());
    }

    /** Whether all objects of a kustomization were read. It is the first of the list, and includes the others. */
    boolean isKnown(List<Kustomization> included, Predicate<Path> isRead) {
        return !included.get(0).isComponent()
                && included.stream()
                        .allMatch(each -> each.isComplete()
                                && each.resources().stream()
                                        .allMatch(path -> isRead.test(path) || at(path).isPresent()));
    }

    private static List<Kustomization> reached(
            List<Kustomization> starts, Function<Kustomization, List<Kustomization>> next) {
        Set<Kustomization> reached = new LinkedHashSet<>();
        Deque<Kustomization> open = new ArrayDeque<>(starts);
        while (!open.isEmpty()) {
            Kustomization each = open.remove();
            if (reached.add(each)) {
                open.addAll(next.apply(each));
            }
        }
        return List.copyOf(reached);
    }
}
