package redisha.validate.input;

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
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.repository.Glob;
import redisha.repository.ManifestFiles;
import redisha.repository.ManifestFiles.Origin;
import redisha.repository.ManifestFiles.ReadFile;
import redisha.repository.Sign;
import redisha.repository.WorkTree;

/**
 * The input of a validation. What is found in a folder is left out if it is no manifest, and is judged together with what
 * it is applied with. Files that the user names are judged together, as manifests.
 */
public final class Repository {
    /** What it asks about the text of every file. */
    public static final List<Sign> SIGNS = FoundFile.SIGNS;

    private final List<Manifest> manifests = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Manifest> named = new ArrayList<>();

    /** The objects of each file that was found in a folder and is judged. */
    private final Map<Path, List<Manifest>> found = new LinkedHashMap<>();

    /** Parts of objects, with the kustomization that merges them into others. */
    private final Map<Manifest, List<Kustomization>> patches = new LinkedHashMap<>();

    private final Map<String, Path> foundFiles = new HashMap<>();
    private final Set<Path> assertions = new HashSet<>();
    private final Map<Manifest, Path> fileOf = new IdentityHashMap<>();
    private final Map<Manifest, Changes> changes = new IdentityHashMap<>();
    private final Kustomizations kustomizations;
    private final WorkTree tree;
    private boolean hasUnreadObjects;
    private boolean hasKustomization;

    private Repository(WorkTree tree, Map<Path, String> files) {
        this.tree = tree;
        this.kustomizations = new Kustomizations(files);
    }

    /** @param findings from reading the objects */
    public static Repository of(List<Manifest> manifests, List<Finding> findings) {
        Repository repository = new Repository(new WorkTree(List.of(), path -> false), Map.of());
        repository.manifests.addAll(manifests);
        repository.named.addAll(manifests);
        repository.findings.addAll(findings);
        return repository;
    }

    /**
     * @param ofReleases files that are checked as parts of a release, so they need not be manifests
     * @throws UserError when there is nothing to judge
     */
    public static Repository read(WorkTree tree, InputStream stdin, Set<Path> ofReleases) {
        List<ReadFile> files = ManifestFiles.readEach(tree, stdin);
        Map<Path, String> sources = new LinkedHashMap<>();
        files.stream()
                .filter(file -> file.origin() == Origin.NAMED || file.origin() == Origin.FOUND)
                .flatMap(file -> file.path().stream())
                .forEach(path -> sources.put(absolute(path), path.toString()));
        Repository repository = new Repository(tree, sources);
        repository.hasKustomization = !repository.kustomizations.all().isEmpty();
        files.forEach(repository::addAssertions);
        files.stream()
                .filter(file -> file.origin() == Origin.FOUND)
                .flatMap(file -> file.path().stream())
                .forEach(path -> repository.foundFiles.put(path.toString(), path.normalize()));
        files.stream()
                .filter(file -> !repository.hasOnlyValues(file, ofReleases))
                .forEach(repository::add);
        repository.kustomizations.addControllers(repository.found);
        KustomizationCheck check =
                new KustomizationCheck(repository.kustomizations, repository.found, sources.values());
        repository.findings.addAll(check.findings());
        repository.patches.putAll(check.patches());
        if (repository.manifests.isEmpty() && ofReleases.isEmpty()) {
            repository.refuseIfEmpty(files);
        }
        return repository;
    }

    private boolean hasOnlyValues(ReadFile file, Set<Path> ofReleases) {
        return file.content().manifests().isEmpty()
                && !isPatch(file)
                && file.path()
                        .map(Repository::absolute)
                        .filter(path -> ofReleases.contains(path)
                                && kustomizations.listing(path).isEmpty())
                        .isPresent();
    }

    private void refuseIfEmpty(List<ReadFile> files) {
        if (files.stream()
                .anyMatch(file ->
                        file.content().hasKustomization() || isPatch(file) || file.origin() == Origin.EXCLUDED)) {
            return;
        }
        List<Finding> errors = findings.stream()
                .filter(finding -> finding.severity() == Severity.ERROR)
                .toList();
        if (!errors.isEmpty()) {
            throw new UserError(errors);
        }
        throw findings.isEmpty()
                ? new UserError("there are no objects in the input", "Give manifests, such as 'redisha render' prints.")
                : new UserError(
                        "there are no objects in the input, only templates or other files, such as "
                                + findings.get(0).where(),
                        "Give values with -f, and render a chart with 'helm template'.");
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private boolean isPatch(ReadFile file) {
        return file.path()
                .filter(path -> kustomizations.isPatch(absolute(path)))
                .isPresent();
    }

    /** A test of Chainsaw names files with parts of objects, which it compares with the cluster or merges into it. */
    private void addAssertions(ReadFile file) {
        file.content().manifests().stream()
                .filter(test -> test.group().equals("chainsaw.kyverno.io"))
                .flatMap(test -> assertedFiles(test.root()))
                .forEach(name -> file.path()
                        .flatMap(path -> WorkTree.resolve(absolute(path).getParent(), name))
                        .ifPresent(assertions::add));
    }

    private static Stream<String> assertedFiles(Field field) {
        return Stream.concat(
                Stream.of("assert", "error", "patch", "delete").flatMap(key -> field.at(key, "file").text().stream()),
                field.children().flatMap(Repository::assertedFiles));
    }

    private void add(ReadFile file) {
        Path given = file.path().orElse(Path.of(""));
        if (file.origin() == Origin.EXCLUDED) {
            leaveOut(given, Unchecked.EXCLUDED);
        } else if (file.origin() == Origin.HIDDEN) {
            if (!given.endsWith(".git") && FoundFile.isAnyIn(given)) {
                leaveOut(given, Unchecked.HIDDEN);
            }
        } else if (file.origin() == Origin.FOUND) {

            addFound(file, given, absolute(given));
        } else if (isPatch(file)) {
            addPatch(file, given);
        } else {
            named.addAll(file.content().manifests());
            manifests.addAll(file.content().manifests());
            findings.addAll(file.content().findings());
        }
    }

    private void addFound(ReadFile file, Path given, Path path) {
        List<Manifest> objects = file.content().manifests();
        FoundFile text = new FoundFile(tree, path, file.content());
        boolean isListed = !kustomizations.listing(path).isEmpty();
        Unchecked reason = isListed ? null : text.reasonToLeaveOut().orElse(null);
        hasUnreadObjects |= WorkTree.isInChart(path);
        if (text.isLocked()) {
            leaveOut(given, Unchecked.ENCRYPTED);
        } else if (isPatch(file)) {
            addPatch(file, given);
        } else if (reason == Unchecked.TEMPLATE) {
            leaveOut(given, reason);
        } else if (reason == Unchecked.NO_MANIFEST
                || kustomizations.isOtherFile(path)
                || assertions.contains(path) && !isListed
                || !objects.isEmpty() && objects.stream().allMatch(FoundFile::isForKustomize)) {
            leaveOut(given, Unchecked.NO_MANIFEST);
            // Many tools read JSON with comments.
            FoundFile.syntaxErrors(file.content()).stream()
                    .filter(error -> !given.toString().endsWith(".json"))
                    .limit(1)
                    .forEach(error -> findings.add(error.inDoubt("this file is no manifest")));
        } else if (reason == Unchecked.PATCH) {
            addPatch(file, given);
            objects.forEach(patch -> patches.put(patch, List.of()));
        } else {
            boolean mayBeTemplate = !isListed && text.mayBeTemplate();
            file.content()
                    .findings()
                    .forEach(fault -> findings.add(mayBeTemplate ? fault.inDoubt("this may be a template") : fault));
            hasUnreadObjects |= !file.content().findings().isEmpty();
            manifests.addAll(objects);
            if (!objects.isEmpty()) {
                found.put(path, objects);
            }
            objects.forEach(object -> fileOf.put(object, path));
        }
    }

    private void addPatch(ReadFile file, Path given) {
        manifests.addAll(file.content().manifests());
        leaveOut(given, Unchecked.PATCH);
        findings.addAll(FoundFile.syntaxErrors(file.content()));
    }

    private void leaveOut(Path given, Unchecked reason) {
        findings.add(reason.at(Position.of(given.toString())));
        hasUnreadObjects |= reason != Unchecked.PATCH && reason != Unchecked.NO_MANIFEST;
    }

    /** All objects and the patches of files, in the order of the input. */
    public List<Manifest> manifests() {
        return manifests;
    }

    /** The same without patches. */
    public List<Manifest> objects() {
        return objects(found.keySet().stream(), named);
    }

    /** The file of a finding's source, if it was found in a folder. */
    public Optional<Path> foundFile(String source) {
        return Optional.ofNullable(foundFiles.get(source));
    }

    /** What could not be read, what was left out, and what is wrong in kustomizations. */
    public List<Finding> findings() {
        return findings;
    }

    /** Parts of objects, which kustomize merges into others. They are in no {@link Part}. */
    public Set<Manifest> patches() {
        return patches.keySet();
    }

    /** What kustomize changes in an object or a patch. */
    public synchronized Changes changes(Manifest object) {
        return changes.computeIfAbsent(
                object,
                key -> new Changes(object, kustomizations, applying(object), kustomizations.above(applying(object))));
    }

    private List<Kustomization> applying(Manifest object) {
        return fileOf.containsKey(object)
                ? kustomizations.applying(fileOf.get(object))
                : patches.getOrDefault(object, List.of());
    }

    /** Whether this object may be meant for kustomize, but only bases and components include it, if anything does. */
    public boolean isUnused(Manifest object) {
        if (!hasKustomization || !fileOf.containsKey(object)) {
            return false;
        }
        List<Kustomization> including = kustomizations.above(applying(object));
        return including.isEmpty()
                ? mayBePatch(object)
                : including.stream()
                        .allMatch(each ->
                                each.isComponent() || kustomizations.isFile(each) && isBelow("bases?", each.folder()));
    }

    /** A kustomization in another tree says nothing about a file, unless it has the same object. */
    private boolean mayBePatch(Manifest object) {
        Path folder = fileOf.get(object).getParent();
        return isBelow("bases?|overlays?|components?|patch(es)?", folder)
                || kustomizations.all().stream().anyMatch(each -> folder.startsWith(each.folder()))
                || fileOf.keySet().stream()
                        .anyMatch(other -> other.kind().equals(object.kind())
                                && other.name().equals(object.name())
                                && !applying(other).isEmpty());
    }

    /** Only the names inside the repository count. */
    private boolean isBelow(String names, Path folder) {
        return Stream.of(Glob.relative(tree.top(folder).orElse(folder), folder).split("/"))
                .anyMatch(name -> name.matches(names));
    }

    /** Whether a finding's source was found in a folder, and no kustomization or controller applies it. */
    public boolean isLoose(String source) {
        return foundFile(source)
                .filter(file -> kustomizations.applying(absolute(file)).isEmpty())
                .isPresent();
    }

    /** The ConfigMaps and Secrets of all generators, with nothing but their names. */
    public Stream<Manifest> generated() {
        return kustomizations.all().stream().flatMap(TargetCheck::generated);
    }

    /** Whether kustomize generates a ConfigMap or Secret of this name for an object. */
    public boolean generates(String name, Manifest object) {
        return kustomizations.above(applying(object)).stream()
                .flatMap(Kustomization::generators)
                .anyMatch(generator -> generator.at("name").textOrEmpty().equals(name));
    }

    /**
     * The objects as they are applied: by kustomization, and the rest by folder. Without a sign of several applications or
     * clusters, which is a kustomization or the same object in two folders, all are one part.
     */
    public List<Part> parts() {
        Map<Kustomization, List<Path>> byKustomization = new LinkedHashMap<>();
        Map<Path, List<Path>> byFolder = new LinkedHashMap<>();
        for (Path file : found.keySet()) {
            List<Kustomization> listing = kustomizations.listing(file);
            (listing.isEmpty()
                            ? byFolder.computeIfAbsent(file.getParent(), folder -> new ArrayList<>())
                            : byKustomization.computeIfAbsent(listing.get(0), owner -> new ArrayList<>()))
                    .add(file);
        }
        List<Manifest> all = objects();
        if (byKustomization.isEmpty() && !hasObjectInTwoFolders()) {
            return List.of(new Part(all, all, !hasUnreadObjects));
        }
        List<Part> parts = new ArrayList<>();
        byKustomization.forEach((owner, files) -> {
            List<Kustomization> included = kustomizations.below(owner, Kustomization::resources);
            List<Manifest> together = objects(
                    included.stream().flatMap(each -> each.resources().stream()).distinct(), named);
            boolean isAll = together.size() == all.size() && kustomizations.isKnown(included, found::containsKey);
            parts.add(new Part(objects(files.stream(), List.of()), together, isAll && !hasUnreadObjects));
        });
        byFolder.forEach((folder, files) ->
                parts.add(new Part(objects(files.stream(), List.of()), objects(files.stream(), named), false)));
        if (!named.isEmpty()) {
            parts.add(new Part(named, all, true));
        }
        return parts;
    }

    private List<Manifest> objects(Stream<Path> files, List<Manifest> more) {
        return Stream.concat(more.stream(), files.flatMap(file -> found.getOrDefault(file, List.of()).stream()))
                .toList();
    }

    private boolean hasObjectInTwoFolders() {
        Map<String, Path> folders = new HashMap<>();
        return fileOf.entrySet().stream().anyMatch(each -> {
            Path folder = each.getValue().getParent();
            return !folders.computeIfAbsent(each.getKey().id(), id -> folder).equals(folder);
        });
    }
}
