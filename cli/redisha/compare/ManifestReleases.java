package redisha.compare;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.repository.Sign;
import redisha.repository.WorkTree;
import redisha.yaml.Tree;

/** Finds the releases among manifests: each StatefulSet that runs Redis beside Sentinel, with the objects that belong to it. */
public final class ManifestReleases {
    public static final Sign SIGN = new Sign(text -> text.contains("StatefulSet") && text.contains("sentinel"));

    private ManifestReleases() {}

    /** The objects of a release are in the file of its StatefulSet, or else in the same folder. */
    public static Stream<Revision> in(WorkTree tree) {
        return tree.files().stream()
                .filter(file -> tree.has(file, SIGN) && !WorkTree.isTemplate(file))
                .flatMap(file -> {
                    List<Manifest> own = objectsIn(file, tree).toList();
                    return own.stream()
                            .filter(ManifestReleases::isOfMembers)
                            .map(set -> revision(
                                    set,
                                    partsOf(set, own).count() > 1
                                            ? own
                                            : tree.files().stream()
                                                    .filter(other ->
                                                            other.getParent().equals(file.getParent()))
                                                    .flatMap(other -> objectsIn(other, tree))
                                                    .toList()));
                });
    }

    public static Stream<Revision> among(List<Manifest> objects) {
        return objects.stream().filter(ManifestReleases::isOfMembers).map(set -> revision(set, objects));
    }

    /** The objects that belong to any of the releases among these. */
    public static Set<Manifest> partsAmong(List<Manifest> objects) {
        return objects.stream()
                .filter(ManifestReleases::isOfMembers)
                .flatMap(set -> partsOf(set, objects))
                .collect(Collectors.toSet());
    }

    private static Stream<Manifest> objectsIn(Path file, WorkTree tree) {
        return tree.documents(file).stream()
                .flatMap(root -> root.at("kind").textOrEmpty().endsWith("List")
                        ? root.at("items").children()
                        : Stream.of(root))
                .flatMap(root -> root.tree() instanceof Tree.Mapping map
                        ? Stream.of(new Manifest(root.manifest().source(), map))
                        : Stream.empty());
    }

    /** A patch has no selector. */
    private static boolean isOfMembers(Manifest object) {
        return object.kind().equals("StatefulSet")
                && object.at("spec", "selector").exists()
                && object.at("spec", "template", "spec", "containers").items().stream()
                        .map(container -> container.at("name").textOrEmpty())
                        .toList()
                        .containsAll(List.of("redis", "sentinel"));
    }

    private static Stream<Manifest> partsOf(Manifest set, List<Manifest> objects) {
        String prefix = set.at("spec", "serviceName").textOr(set.name());
        return objects.stream()
                .filter(object -> object == set
                        || !object.kind().equals("StatefulSet")
                                && object.name().startsWith(prefix)
                                && Manifests.sameNamespace(object.namespace(), set.namespace())
                                && object.at("metadata", "labels", "release")
                                        .text()
                                        .equals(set.at("metadata", "labels", "release")
                                                .text()));
    }

    private static Revision revision(Manifest set, List<Manifest> around) {
        List<Manifest> parts = partsOf(set, around).toList();
        Field labels = set.at("spec", "selector", "matchLabels");
        Rendering rendering = new Rendering.Written(new Manifests(parts), Optional.of(set));
        return new Revision(
                new Revision.Name(
                        labels.at("release").textOr(set.name()),
                        set.namespace(),
                        labels.at("app").textOrEmpty()),
                "",
                set.at("metadata", "name").where(),
                List.of(WorkTree.fileOf(set.root())),
                parts.stream()
                        .map(part -> WorkTree.fileOf(part.root()))
                        .collect(Collectors.toCollection(LinkedHashSet::new)),
                Revision.Kind.MANIFESTS,
                parts.stream().map(part -> part.tree().plain()).collect(Collectors.toSet()),
                _ -> rendering);
    }
}
