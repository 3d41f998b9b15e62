package redisha.validate.input;

import static redisha.manifest.NameFormat.quoted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.yaml.Tree;

/** Finds entries of a kustomization that kustomize refuses, and files that it should list. */
final class EntryCheck {
    static final String BAD_ENTRY = "kustomize/bad-entry";
    static final String NOT_LISTED = "kustomize/not-listed";

    private final Kustomizations kustomizations;
    private final Map<Path, List<Manifest>> found;

    /** By folder, the files of objects that nothing lists. */
    private final Map<Path, List<Path>> unlisted;

    /** @param found the objects of each file */
    EntryCheck(Kustomizations kustomizations, Map<Path, List<Manifest>> found) {
        this.kustomizations = kustomizations;
        this.found = found;
        this.unlisted = found.keySet().stream()
                .filter(file -> kustomizations.listing(file).isEmpty())
                .collect(Collectors.groupingBy(Path::getParent));
    }

    List<Finding> check(Kustomization kustomization) {
        List<Finding> findings = new ArrayList<>();
        List<Kustomization> above = kustomizations.above(List.of(kustomization));
        kustomization.items("resources", "bases", "components").forEach(entry -> kustomization
                .path(entry)
                .flatMap(path -> wrongPath(entry, path, above))
                .ifPresent(findings::add));
        if (isEmpty(kustomization.settings())) {
            Finding empty = error(
                    kustomization.settings(),
                    "the kustomization is empty",
                    "List its resources, or write 'resources: []'.");
            findings.add(
                    kustomizations.including(kustomization).stream().allMatch(kustomizations::isFile)
                            ? empty
                            : empty.inDoubt("Flux or Argo CD may add to it"));
        }
        unlisted.getOrDefault(kustomization.folder(), List.of())
                .forEach(file -> notListed(file, kustomization, above).ifPresent(findings::add));
        return findings;
    }

    private Optional<Finding> wrongPath(Field entry, Path path, List<Kustomization> above) {
        Optional<Kustomization> included = kustomizations.at(path);
        boolean wantsComponent = entry.path().startsWith("components");
        boolean isComponent = included.filter(Kustomization::isComponent).isPresent();
        String name = quoted(entry.textOrEmpty());
        if (included.filter(above::contains).isPresent()) {
            return Optional.of(
                    error(entry, name + " leads back to this kustomization", "Remove an entry of the circle."));
        }
        if (isComponent == wantsComponent || included.isEmpty() && !Files.isRegularFile(path)) {
            return Optional.empty();
        }
        return Optional.of(
                isComponent
                        ? error(entry, name + " is a Component", "List it under components.")
                        : error(entry, name + " is no Component", "List it under resources."));
    }

    /** An empty list counts as a setting, but null does not. */
    private static boolean isEmpty(Field settings) {
        return settings.tree() instanceof Tree.Mapping map
                && map.entries().values().stream()
                        .allMatch(entry -> entry.key().matches("apiVersion|kind")
                                || entry.value().plain() == null);
    }

    /** A file may be left out on purpose, so it is reported only if it has an object that the resources lack and name. */
    private Optional<Finding> notListed(Path file, Kustomization kustomization, List<Kustomization> above) {
        List<Manifest> own = objects(kustomizations.below(kustomization, Kustomization::resources))
                .toList();
        for (Manifest left : found.get(file)) {
            Optional<Manifest> user =
                    own.stream().filter(object -> refersTo(object.root(), left)).findFirst();
            if (user.isPresent() && !left.name().isEmpty() && !isSupplied(left, above)) {
                return Optional.of(Finding.warning(
                        NOT_LISTED,
                        kustomization.at("resources").where(),
                        "resources",
                        user.get().id() + " refers to " + left.id() + ", but nothing lists its file "
                                + quoted(file.getFileName().toString()),
                        "Add the file, unless it is applied in another way."));
            }
        }
        return Optional.empty();
    }

    /** Whether another file or a generator brings such an object. */
    private boolean isSupplied(Manifest left, List<Kustomization> above) {
        List<Kustomization> around = above.stream()
                .flatMap(each -> kustomizations.below(each, Kustomization::resources).stream())
                .distinct()
                .toList();
        return Stream.concat(objects(around), around.stream().flatMap(TargetCheck::generated))
                .anyMatch(object ->
                        object.kind().equals(left.kind()) && object.name().equals(left.name()));
    }

    private Stream<Manifest> objects(List<Kustomization> listing) {
        return listing.stream()
                .flatMap(each -> each.resources().stream())
                .flatMap(file -> found.getOrDefault(file, List.of()).stream());
    }

    /** A reference has the kind beside the name, or in its keys: {@code configMapRef.name}, {@code serviceAccountName}. */
    private static boolean refersTo(Field field, Manifest other) {
        return field.children()
                .anyMatch(child -> child.textOrEmpty().equals(other.name())
                                && !field.path().equals("metadata")
                                && (field.at("kind").textOrEmpty().equals(other.kind())
                                        || child.path()
                                                .matches("(?i).*\\b" + Pattern.quote(other.kind())
                                                        + "((Key)?Ref)?\\.?(claim)?name"))
                        || refersTo(child, other));
    }

    private static Finding error(Field field, String problem, String hint) {
        return Finding.error(BAD_ENTRY, field.where(), field.path(), problem, hint);
    }
}
