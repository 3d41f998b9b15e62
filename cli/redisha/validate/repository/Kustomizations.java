package redisha.validate.repository;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;

/** The kustomizations beside and above the files of the input, and those that they include. All paths are absolute. */
final class Kustomizations {
    private final Map<Path, Optional<Kustomization>> byFolder = new HashMap<>();
    private final Map<Path, List<Kustomization>> byResource = new HashMap<>();
    private final Set<Path> patchFiles = new HashSet<>();
    private final Set<Path> otherFiles = new HashSet<>();

    /** The objects of Flux and Argo CD that apply a folder with settings of their own. */
    private final List<Kustomization> ofControllers = new ArrayList<>();

    Kustomizations(List<Path> files) {
        files.stream().map(Path::getParent).distinct().forEach(folder -> foldersFrom(folder)
                .forEach(this::load));
    }

    /** A folder and those above it, up to the top of its repository. */
    private static List<Path> foldersFrom(Path folder) {
        List<Path> folders = new ArrayList<>();
        for (Path each = folder; each != null; each = each.getParent()) {
            folders.add(each);
            if (Files.exists(each.resolve(".git"))) {
                break;
            }
        }
        return folders;
    }

    private void load(Path folder) {
        if (byFolder.containsKey(folder)) {
            return;
        }
        byFolder.put(folder, Files.isDirectory(folder) ? Kustomization.in(folder) : Optional.empty());
        at(folder).ifPresent(kustomization -> {
            patchFiles.addAll(kustomization.patchFiles());
            otherFiles.addAll(kustomization.otherFiles());
            for (Path resource : kustomization.resources()) {
                byResource.computeIfAbsent(resource, path -> new ArrayList<>()).add(kustomization);
                load(resource);
            }
        });
    }

    /** Takes in the settings of an object, if it is a Kustomization of Flux or an Application of Argo CD. */
    void addController(Manifest object, Path file) {
        if (object.group().equals("kustomize.toolkit.fluxcd.io")) {
            addController(object.at("spec", "path"), object.at("spec"), file);
        } else if (object.group().equals("argoproj.io")) {
            Stream.concat(Stream.of(object.at("spec", "source")), object.at("spec", "sources").items().stream())
                    .filter(source -> source.at("path").exists())
                    .forEach(source -> addController(source.at("path"), source.at("kustomize"), file));
        }
    }

    /** The path begins at the top of the repository, which is one of the folders above the file. */
    private void addController(Field path, Field settings, Path file) {
        foldersFrom(file.getParent()).stream()
                .flatMap(top -> new Kustomization(top, settings).path("./" + path.textOrEmpty()).stream())
                .filter(Files::isDirectory)
                .findFirst()
                .ifPresent(folder -> ofControllers.add(new Kustomization(folder, settings)));
    }

    Optional<Kustomization> at(Path folder) {
        return byFolder.getOrDefault(folder, Optional.empty());
    }

    /** The first kustomization that lists a file as a resource. */
    Optional<Kustomization> owner(Path file) {
        return listing(file).stream().findFirst();
    }

    /** Whether the folder of a file, or one above it, has a kustomization. */
    boolean isAnyAbove(Path file) {
        return foldersFrom(file.getParent()).stream()
                .anyMatch(folder -> at(folder).isPresent());
    }

    /** Whether a file is in a base that nothing is known to include or apply. */
    boolean isInUnusedBase(Path file) {
        return owner(file).isPresent()
                && changing(file).stream().allMatch(kustomization -> isBase(kustomization.folder()))
                && ofControllers.stream()
                        .noneMatch(controller -> isBase(controller.folder()) && file.startsWith(controller.folder()));
    }

    private static boolean isBase(Path folder) {
        return foldersFrom(folder).stream().anyMatch(each -> each.endsWith("base") || each.endsWith("bases"));
    }

    boolean isPatch(Path file) {
        return patchFiles.contains(file) && listing(file).isEmpty();
    }

    boolean hasPatchBeside(Path file) {
        return patchFiles.stream().anyMatch(patch -> file.getParent().equals(patch.getParent()));
    }

    boolean isOtherFile(Path file) {
        return otherFiles.contains(file) && listing(file).isEmpty();
    }

    private List<Kustomization> listing(Path path) {
        return byResource.getOrDefault(path, List.of());
    }

    /** A folder with the files and folders that its kustomization includes, at any depth. */
    Set<Path> below(Path folder) {
        return reached(
                List.of(folder), path -> at(path).map(Kustomization::resources).orElse(List.of()));
    }

    /** The kustomizations that can change the objects of a file: those that include it, and their components. A file that none lists counts as one of its folder. */
    List<Kustomization> changing(Path file) {
        Set<Path> including = reached(
                listing(file).isEmpty() ? List.of(file, file.getParent()) : List.of(file),
                path -> listing(path).stream().map(Kustomization::folder).toList());
        List<Kustomization> controllers = ofControllers.stream()
                .filter(controller -> including.stream().anyMatch(path -> path.startsWith(controller.folder())))
                .toList();
        List<Path> folders = new ArrayList<>(including);
        controllers.forEach(controller -> folders.addAll(controller.components()));
        Set<Path> withComponents =
                reached(folders, path -> at(path).map(Kustomization::components).orElse(List.of()));
        return Stream.concat(withComponents.stream().flatMap(path -> at(path).stream()), controllers.stream())
                .toList();
    }

    private static Set<Path> reached(List<Path> starts, Function<Path, List<Path>> next) {
        Set<Path> reached = new LinkedHashSet<>();
        Deque<Path> open = new ArrayDeque<>(starts);
        while (!open.isEmpty()) {
            Path path = open.remove();
            if (reached.add(path)) {
                open.addAll(next.apply(path));
            }
        }
        return reached;
    }
}
