package redisha.validate.repository;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestFiles;
import redisha.manifest.ManifestFiles.ReadFile;

/**
 * The input of a validation. What is found in a folder is left out if it is no manifest, and is judged together with what
 * it is applied with. Files that the user names are judged together, as manifests.
 */
public final class Repository {
    private final List<Manifest> manifests = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Manifest> patches = new ArrayList<>();
    private final List<Manifest> named = new ArrayList<>();

    /** The objects of each file that was found in a folder and is judged. */
    private final Map<Path, List<Manifest>> found = new LinkedHashMap<>();

    /** Folders with more objects than could be read. */
    private final Set<Path> incomplete = new HashSet<>();

    private final Map<Manifest, Path> fileOf = new IdentityHashMap<>();
    private final Map<Manifest, Changes> changes = new IdentityHashMap<>();
    private final Kustomizations kustomizations;

    private Repository(List<Path> files) {
        this.kustomizations = new Kustomizations(files);
    }

    /** @param findings from reading the objects */
    public static Repository of(List<Manifest> manifests, List<Finding> findings) {
        Repository repository = new Repository(List.of());
        repository.manifests.addAll(manifests);
        repository.named.addAll(manifests);
        repository.findings.addAll(findings);
        return repository;
    }

    /**
     * @param paths files, folders, or {@code -} for standard input
     * @throws UserError when there is nothing to judge
     */
    public static Repository read(List<String> paths, InputStream stdin) {
        List<ReadFile> files = ManifestFiles.readEach(paths, stdin);
        Repository repository = new Repository(
                files.stream().flatMap(file -> absolute(file).stream()).toList());
        files.forEach(repository::add);
        if (repository.manifests.isEmpty()) {
            repository.refuseUnlessKustomization(files);
        }
        return repository;
    }

    private void refuseUnlessKustomization(List<ReadFile> files) {
        List<Finding> errors = findings.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .toList();
        if (!errors.isEmpty()) {
            throw new UserError(errors);
        }
        if (files.stream().noneMatch(file -> file.content().hasKustomization() || isPatch(file))) {
            throw findings.isEmpty()
                    ? new UserError(
                            "there are no objects in the input", "Give manifests, such as 'redisha render' prints.")
                    : new UserError(
                            "there are no objects in the input, only templates or other files, such as "
                                    + findings.get(0).where(),
                            "Give values with -f, and render a chart with 'helm template'.");
        }
    }

    private static Optional<Path> absolute(ReadFile file) {
        return file.path().map(path -> path.toAbsolutePath().normalize());
    }

    private boolean isPatch(ReadFile file) {
        return absolute(file).filter(kustomizations::isPatch).isPresent();
    }

    private void add(ReadFile file) {
        List<Manifest> objects = file.content().manifests();
        if (file.isFound() && new FoundFile(file.path().orElseThrow(), file.content()).isLocked()) {
            findings.add(Unchecked.ENCRYPTED.at(place(file)));
            incomplete.add(absolute(file).orElseThrow().getParent());
            return;
        }
        if (isPatch(file)) {
            addPatch(file);
            return;
        }
        if (file.isFound()) {
            Path path = absolute(file).orElseThrow();
            Optional<Unchecked> reason = reasonToLeaveOut(file, path);
            if (reason.isPresent()) {
                findings.add(reason.get().at(place(file)));
                return;
            }
            if (isUnusedPatch(objects, path)) {
                addPatch(file);
                return;
            }
            addFound(objects, path);
        } else {
            named.addAll(objects);
        }
        manifests.addAll(objects);
        findings.addAll(file.content().findings());
    }

    private Optional<Unchecked> reasonToLeaveOut(ReadFile file, Path path) {
        if (kustomizations.isOtherFile(path)) {
            return Optional.of(Unchecked.NO_MANIFEST);
        }
        FoundFile foundFile = new FoundFile(path, file.content());
        Optional<Unchecked> reason =
                foundFile.reasonToLeaveOut(kustomizations.owner(path).isPresent());
        if (foundFile.isInChart() || reason.equals(Optional.of(Unchecked.TEMPLATE))) {
            incomplete.add(path.getParent());
        }
        return reason;
    }

    /** Repositories keep patches that no kustomization names at the moment. */
    private boolean isUnusedPatch(List<Manifest> objects, Path file) {
        if (objects.isEmpty() || kustomizations.owner(file).isPresent()) {
            return false;
        }
        Path folder = file.getParent();
        boolean isInPatchFolder = folder.endsWith("patches")
                || folder.getParent() != null && folder.getParent().endsWith("patches")
                || kustomizations.hasPatchBeside(file)
                        && kustomizations.at(folder).isEmpty();
        boolean isCalledPatch = file.getFileName().toString().matches("(?i)(.*[-_.])?patch(es)?[-_.].*");
        return isInPatchFolder
                || isCalledPatch && kustomizations.isAnyAbove(file)
                || objects.stream().anyMatch(object -> object.at("$patch").exists());
    }

    private void addPatch(ReadFile file) {
        manifests.addAll(file.content().manifests());
        patches.addAll(file.content().manifests());
        findings.add(Unchecked.PATCH.at(place(file)));
        file.content().findings().stream()
                .filter(finding -> finding.rule().equals("input/unreadable"))
                .forEach(findings::add);
    }

    private void addFound(List<Manifest> objects, Path file) {
        if (!objects.isEmpty()) {
            found.put(file, objects);
        }
        for (Manifest object : objects) {
            fileOf.put(object, file);
            kustomizations.addController(object, file);
        }
    }

    private static Position place(ReadFile file) {
        return Position.of(file.path().orElseThrow().toString());
    }

    /** All objects and patches, in the order of the input. */
    public List<Manifest> manifests() {
        return manifests;
    }

    /** The same without patches. */
    public List<Manifest> objects() {
        return objects(found.keySet().stream(), named);
    }

    /** Errors about what could not be read, and notes about what was left out. */
    public List<Finding> findings() {
        return findings;
    }

    /** Parts of objects, which kustomize merges into others. They are in no {@link Part}. */
    public List<Manifest> patches() {
        return patches;
    }

    /** What kustomize changes in an object. */
    public Changes changes(Manifest object) {
        Path file = fileOf.get(object);
        return changes.computeIfAbsent(
                object, key -> new Changes(object, file == null ? List.of() : kustomizations.changing(file)));
    }

    /**
     * Whether an object may be meant as a part of one, though no kustomization completes it: it is in a base without an
     * overlay, or no kustomization lists it while one has an object of its kind and name.
     */
    public boolean mayBePartial(Manifest object) {
        Path file = fileOf.get(object);
        if (file == null || kustomizations.owner(file).isPresent()) {
            return file != null && kustomizations.isInUnusedBase(file);
        }
        return fileOf.entrySet().stream()
                .anyMatch(other -> other.getKey().kind().equals(object.kind())
                        && other.getKey().name().equals(object.name())
                        && kustomizations.owner(other.getValue()).isPresent());
    }

    /** Whether kustomize generates a ConfigMap or Secret of this name for an object. */
    public boolean generates(String name, Manifest object) {
        return fileOf.containsKey(object)
                && kustomizations.changing(fileOf.get(object)).stream()
                        .flatMap(Kustomization::generators)
                        .anyMatch(
                                generator -> generator.at("name").textOrEmpty().equals(name));
    }

    /**
     * The objects as they are applied: by kustomization, and the rest by folder. Without a sign of several applications or
     * clusters, which is a kustomization or the same object in two folders, all are one part.
     */
    public List<Part> parts() {
        Map<Path, List<Path>> byKustomization = new LinkedHashMap<>();
        Map<Path, List<Path>> byFolder = new LinkedHashMap<>();
        for (Path file : found.keySet()) {
            Optional<Path> owner = kustomizations.owner(file).map(Kustomization::folder);
            (owner.isPresent() ? byKustomization : byFolder)
                    .computeIfAbsent(owner.orElse(file.getParent()), folder -> new ArrayList<>())
                    .add(file);
        }
        List<Manifest> all = objects();
        if (byKustomization.isEmpty() && !hasObjectInTwoFolders()) {
            return List.of(new Part(all, all, incomplete.isEmpty()));
        }
        List<Part> parts = new ArrayList<>();
        byKustomization.forEach((folder, files) -> {
            Set<Path> included = kustomizations.below(folder);
            parts.add(new Part(
                    objects(files.stream(), List.of()),
                    objects(included.stream(), named),
                    included.stream().allMatch(this::isKnown)
                            && !kustomizations.at(folder).orElseThrow().isComponent()));
        });
        byFolder.forEach((folder, files) -> parts.add(new Part(
                objects(files.stream(), List.of()),
                objects(files.stream(), named),
                !incomplete.contains(folder) && !kustomizations.isAnyAbove(files.get(0)))));
        if (!named.isEmpty()) {
            parts.add(new Part(named, all, true));
        }
        return parts;
    }

    /** Whether all objects of a resource were read. */
    private boolean isKnown(Path resource) {
        return found.containsKey(resource)
                || kustomizations
                        .at(resource)
                        .filter(kustomization -> kustomization.isComplete())
                        .isPresent();
    }

    private List<Manifest> objects(Stream<Path> files, List<Manifest> more) {
        return Stream.concat(more.stream(), files.flatMap(file -> found.getOrDefault(file, List.of()).stream()))
                .toList();
    }

    private boolean hasObjectInTwoFolders() {
        Map<String, Path> folders = new HashMap<>();
        return found.entrySet().stream().anyMatch(file -> {
            Path folder = file.getKey().getParent();
            return file.getValue().stream().anyMatch(object -> !folders.computeIfAbsent(object.id(), id -> folder)
                    .equals(folder));
        });
    }
}
