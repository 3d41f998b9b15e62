package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.repository.Sign;
import redisha.repository.WorkTree;
import redisha.validate.MisspeltNames;
import redisha.validate.NeededSecrets;
import redisha.validate.input.Overlay;
import redisha.validate.input.Overlays;
import redisha.yaml.Tree;

/** The objects that declare releases or hold their values, once for each overlay that applies them. */
final class AppliedObjects {
    /** The keys at the top of an object. */
    static final String KEYS = "apiVersion kind metadata sops spec status";

    private static final Pattern KIND = Pattern.compile(
            "kind[\"']?: *[\"']?(Helm|Application|GitRepository|OCIRepository|Kustomization|ConfigMap|Secret)");

    static final Sign KINDS = new Sign(text -> KIND.matcher(text).find());

    private final Map<Path, List<Manifest>> byFile = new LinkedHashMap<>();
    private final Map<List<String>, List<Manifest>> byKindAndName = new HashMap<>();
    private final Overlays overlays;

    /** An object after the patches of an overlay, and the changes that could not be followed. */
    record Applied(Field root, Overlay overlay, List<Field> patches, List<Field> unfollowed, boolean isUnlisted) {
        String namespace() {
            return overlay.namespace(root.manifest());
        }

        void addChangesTo(ValueLayers values) {
            values.dependsOn(root);
            patches.forEach(values::dependsOn);
            if (isUnlisted) {
                values.findings().add(notListed(root, "release", "the resources"));
            }
            unfollowed.forEach(change -> values.addUnseen(change, "kustomize may change the values"));
            Trees.leaves(root.at("spec")).filter(this::missesHash).forEach(name -> values.findings()
                    .add(Finding.warning(
                            NeededSecrets.MISSING,
                            name.where(),
                            "",
                            "the pods wait for this Secret, since kustomize adds a hash to its name but not to this value",
                            "Set disableNameSuffixHash in the options of its generator.")));
        }

        private boolean missesHash(Field value) {
            return value.path().matches(".*\\.(passwordSecret|existingSecret|tls\\.secretName)")
                    && overlay.addsHash("Secret", value.written())
                    && !overlay.mayRename(
                            "Secret",
                            root.manifest().kind(),
                            value.path().replaceAll("\\[\\d+]", "").replace('.', '/'));
        }
    }

    AppliedObjects(WorkTree tree) {
        Map<Path, String> names = new LinkedHashMap<>();
        for (Path file : tree.files()) {
            names.put(file, tree.name(file));
            if (tree.has(file, KINDS)) {
                byFile.put(
                        file, tree.documents(file).stream().map(Field::manifest).toList());
                byFile.get(file).forEach(object -> byKindAndName
                        .computeIfAbsent(List.of(object.kind(), object.name()), key -> new ArrayList<>())
                        .add(object));
            }
        }
        overlays = new Overlays(names, byFile);
    }

    Stream<Manifest> all() {
        return byFile.values().stream().flatMap(List::stream);
    }

    Stream<Applied> applied(Manifest object) {
        return overlays.of(WorkTree.fileOf(object.root())).stream()
                .flatMap(overlay -> applied(object, overlay).stream());
    }

    /** Empty if the overlay deletes the object. */
    private Optional<Applied> applied(Manifest object, Overlay overlay) {
        Tree result = object.tree();
        List<Field> patches = overlay.patches(object);
        List<Field> unfollowed = new ArrayList<>(overlay.otherChanges(object));
        for (Field patch : patches) {
            if (Trees.directive(patch.tree()).equals("delete")) {
                return Optional.empty();
            }
            result = patch.tree() instanceof Tree.Mapping map ? Trees.merged(result, map) : result;
            for (Field operation : patch.items()) {
                Optional<Tree> next = Trees.operated(result, operation);
                result = next.orElse(result);
                if (next.isEmpty()) {
                    unfollowed.add(operation);
                }
            }
        }
        return Optional.of(new Applied(
                new Field(object, "", result, result.where()), overlay, patches, unfollowed, isUnlisted(object)));
    }

    /** An Application often lies beside the kustomization that it applies, so it counts only where others are listed. */
    private boolean isUnlisted(Manifest object) {
        Path file = WorkTree.fileOf(object.root());
        return overlays.ofKustomization(file.getParent()).stream()
                .anyMatch(overlay -> overlay.overlooks(file)
                        && (object.kind().equals("HelmRelease")
                                || all().filter(other -> other.group().equals(object.group()) && other.isCustom())
                                        .map(other -> WorkTree.fileOf(other.root()))
                                        .anyMatch(other -> other.getParent().equals(file.getParent())
                                                && !overlay.overlooks(other))));
    }

    /** Of several objects with this kind and name, the one that is applied with the asking one, or else is beside it. */
    Optional<Applied> referred(String kind, String name, String namespace, Applied asking) {
        Path folder = WorkTree.folderOf(asking.root());
        Comparator<Manifest> nearness = Comparator.<Manifest>comparingInt(
                        object -> asking.overlay().distance(WorkTree.fileOf(object.root())))
                .thenComparing(object -> !WorkTree.folderOf(object.root()).equals(folder));
        List<Manifest> found = byKindAndName.getOrDefault(List.of(kind, name), List.of()).stream()
                .filter(object -> Manifests.sameNamespace(object.namespace(), namespace))
                .filter(object -> !overlays.of(WorkTree.fileOf(object.root())).isEmpty())
                .sorted(nearness)
                .toList();
        boolean isClear = found.size() == 1 || found.size() > 1 && nearness.compare(found.get(0), found.get(1)) < 0;
        return isClear ? applied(found.get(0), asking.overlay()) : Optional.empty();
    }

    /** The objects of the same kind and name that lie with a kustomization of this one, and that nothing uses. */
    Stream<Field> unlisted(Applied object) {
        Manifest own = object.root().manifest();
        return byKindAndName.get(List.of(own.kind(), own.name())).stream()
                .map(Manifest::root)
                .filter(other ->
                        object.unfollowed().isEmpty() && object.overlay().overlooks(WorkTree.fileOf(other)));
    }

    /** The warning for a file with values that no kustomization has in this list. */
    static Finding notListed(Field file, String what, String list) {
        String problem = "no kustomization lists this " + what + ", so its values have no effect";
        return Finding.warning(
                "kustomize/not-listed", file.where(), "", problem, "Add the file to " + list + ", or delete it.");
    }

    /** The prefixes and suffixes that a kustomization, or one that includes it, gives to names. */
    Stream<Field> nameAffixes(Field kustomization) {
        return building(kustomization).flatMap(Overlay::nameAffixes);
    }

    /** The ways in which a kustomization is built. */
    Stream<Overlay> building(Field kustomization) {
        return overlays.ofKustomization(WorkTree.folderOf(kustomization)).stream();
    }

    /** The object whose name is one letter off, if none has the name of the reference. */
    Optional<Manifest> probablyMeant(Field reference) {
        String kind = reference.at("kind").written();
        String name = reference.at("name").written();
        return has(kind, name)
                ? Optional.empty()
                : all().filter(object ->
                                object.kind().equals(kind) && MisspeltNames.isOneLetterOff(name, object.name()))
                        .findFirst();
    }

    /** The namespace of an object with the name of the reference, if no such object is in that of the asking one. */
    Optional<String> otherNamespace(Field reference, Applied asking) {
        List<String> namespaces = byKindAndName
                .getOrDefault(
                        List.of(
                                reference.at("kind").written(),
                                reference.at("name").written()),
                        List.of())
                .stream()
                .map(Manifest::namespace)
                .distinct()
                .toList();
        return namespaces.stream()
                .filter(other -> namespaces.size() == 1 && !Manifests.sameNamespace(other, asking.namespace()))
                .findFirst();
    }

    boolean has(String kind, String name) {
        return byKindAndName.containsKey(List.of(kind, name));
    }

    Optional<Applied> referred(Field reference, Applied asking) {
        return referred(
                reference.at("kind").written(),
                reference.at("name").written(),
                reference.at("namespace").textOr(asking.root().manifest().namespace()),
                asking);
    }
}
