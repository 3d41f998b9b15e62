package redisha.validate.input;

import static redisha.manifest.NameFormat.quoted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Workload;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/** Finds patches and other settings of one kustomization that name nothing among its resources. */
final class TargetCheck {
    static final String NO_TARGET = "kustomize/no-target";

    private static final String SCALABLE = "Deployment|StatefulSet|ReplicaSet|ReplicationController";

    private final Kustomizations kustomizations;
    private final Map<Path, List<Manifest>> found;
    private final List<Finding> findings = new ArrayList<>();

    /** The names that patches give to objects. */
    private final List<String> newNames = new ArrayList<>();

    /** @param found the objects of each file */
    TargetCheck(Kustomizations kustomizations, Map<Path, List<Manifest>> found) {
        this.kustomizations = kustomizations;
        this.found = found;
    }

    List<Finding> check(Kustomization kustomization) {
        if (!kustomization.patches().isEmpty()
                || kustomization
                        .items("replicas", "images", "replacements", "configMapGenerator", "secretGenerator")
                        .findAny()
                        .isPresent()) {
            checkTargets(kustomization);
        }
        return findings;
    }

    /**
     * What a setting names can be missed only if all objects of the kustomization are known. A file that does not exist
     * may be made later, so beside one there are only warnings, and only for kinds that the other files have.
     */
    private void checkTargets(Kustomization kustomization) {
        List<Kustomization> included = kustomizations.below(kustomization, Kustomization::resources);
        Set<Path> absent = included.stream()
                .flatMap(each -> each.items("resources", "bases")
                        .flatMap(entry -> KustomizationCheck.local(entry, each).stream()))
                .filter(path -> !found.containsKey(path) && !Files.exists(path))
                .collect(Collectors.toSet());
        if (!kustomizations.isKnown(included, path -> found.containsKey(path) || absent.contains(path))) {
            return;
        }
        List<Manifest> generated =
                included.stream().flatMap(TargetCheck::generated).toList();
        List<Manifest> own = Stream.concat(
                        included.stream()
                                .flatMap(each -> each.resources().stream())
                                .flatMap(file -> found.getOrDefault(file, List.of()).stream()),
                        generated.stream())
                .toList();
        List<Patch> all =
                included.stream().flatMap(each -> each.patches().stream()).toList();
        boolean mayRename = !absent.isEmpty() || included.stream().anyMatch(TargetCheck::mayRename);
        Optional<FitCheck> fit = Optional.of(new FitCheck(kustomizations, included))
                .filter(check -> included.stream().allMatch(TargetCheck::showsChanges));
        all.stream().flatMap(Patch::newNames).forEach(newNames::add);
        for (Patch patch : kustomization.patches()) {
            List<Manifest> targets = own.stream()
                    .filter(object -> patch.selects(object, included))
                    .toList();
            if (!targets.isEmpty()) {
                checkVersion(patch, targets, mayRename);
                checkTarget(patch, targets, included, mayRename);
                checkContainers(patch, targets, all);
                checkMounts(patch, targets, kustomization, all);
                // The fields of a generated object are not known.
                fit.filter(check -> targets.stream().noneMatch(generated::contains))
                        .ifPresent(check -> findings.addAll(check.check(patch, targets)));
            } else if (!patch.name().exists()) {
                checkKind(patch.kind(), own);
            } else if (absent.isEmpty()
                    || own.stream().anyMatch(object -> object.kind()
                            .equals(patch.kind().textOrEmpty()))) {
                // kustomize refuses a patch that finds nothing, unless it has a target.
                String kind = patch.kind().textOr("object");
                addNoTarget(patch.name(), kind, own, !patch.target().exists() && !mayRename);
            }
        }
        if (absent.isEmpty()) {
            checkNames(kustomization, included, own, mayRename);
            checkImages(kustomization, included, own, all);
        }
    }

    /** False if a plugin or a remote patch may change objects in ways that are not seen. */
    private static boolean showsChanges(Kustomization kustomization) {
        return !mayRename(kustomization)
                && kustomization
                        .patchSettings()
                        .allMatch(setting -> KustomizationCheck.isInline(setting)
                                || kustomization
                                        .path(setting)
                                        .filter(Files::isRegularFile)
                                        .isPresent());
    }

    private void checkNames(
            Kustomization kustomization, List<Kustomization> included, List<Manifest> own, boolean mayRename) {
        // With configurations, kustomize scales other kinds too.
        boolean isConfigured =
                included.stream().anyMatch(each -> each.at("configurations").exists());
        List<Manifest> scalable = own.stream()
                .filter(object -> isConfigured || object.kind().matches(SCALABLE))
                .toList();
        kustomization
                .items("replacements")
                .map(replacement -> replacement.at("source"))
                .filter(source -> !source.at("name").isEmptyOrAbsent()
                        && own.stream()
                                .noneMatch(object ->
                                        Patch.selects(source.at("kind"), source.at("name"), object, included)))
                .forEach(source ->
                        addNoTarget(source.at("name"), source.at("kind").textOr("object"), own, !mayRename));
        kustomization
                .items("replicas")
                .map(replicas -> replicas.at("name"))
                .filter(name -> scalable.stream()
                        .noneMatch(object -> Patch.isRenamed(name.textOrEmpty(), object.name(), included)))
                .forEach(name -> addNoTarget(name, "workload", scalable, !mayRename));
        kustomization
                .generators()
                .filter(generator -> generator.at("behavior").textOrEmpty().matches("merge|replace"))
                .map(generator -> generator.at("name"))
                .filter(name -> own.stream()
                                .filter(object -> Patch.isRenamed(name.textOrEmpty(), object.name(), included))
                                .count()
                        < 2)
                .forEach(name -> addNoTarget(name, "object", List.of(), !mayRename));
    }

    static Stream<Manifest> generated(Kustomization kustomization) {
        return kustomization.generators().map(TargetCheck::generated);
    }

    static Manifest generated(Field generator) {
        Map<String, Object> head = Map.of(
                "apiVersion",
                "v1",
                "kind",
                generator.path().startsWith("secret") ? "Secret" : "ConfigMap",
                "metadata",
                Map.of("name", generator.at("name").textOrEmpty()));
        return new Manifest(generator.where().source(), (Tree.Mapping) Tree.of(head, generator.where()));
    }

    static boolean mayRename(Kustomization kustomization) {
        return !kustomization.at("transformers").isEmptyOrAbsent()
                || kustomization.items("patches").anyMatch(patch -> patch.at("options")
                        .exists())
                || kustomization.replacementTargets().stream()
                        .anyMatch(target -> !target.at("fieldPaths").exists()
                                || target.at("fieldPaths").words().contains("metadata.name"))
                || kustomization.patches().stream()
                        .flatMap(patch -> patch.content().items().stream())
                        .anyMatch(operation ->
                                operation.at("path").textOrEmpty().matches("/apiVersion|/kind|/metadata(/name)?"));
    }

    private void addNoTarget(Field name, String kind, List<Manifest> own, boolean isRefused) {
        if (Placeholder.isIn(name.textOrEmpty()) && !isRefused || newNames.contains(name.textOrEmpty())) {
            return;
        }
        List<String> names = own.stream()
                .filter(object ->
                        kind.matches("object|workload") || object.kind().equals(kind))
                .map(Manifest::name)
                .toList();
        add(
                isRefused ? Severity.ERROR : Severity.WARNING,
                name,
                "the resources of the kustomization have no " + Shown.name(kind) + " " + quoted(name.textOrEmpty()),
                SimilarWord.didYouMean(name.textOrEmpty(), names).orElse("Write the kind and name of one of them."));
    }

    /** Without a target, kustomize finds the object by its apiVersion too. */
    private void checkVersion(Patch patch, List<Manifest> targets, boolean mayRename) {
        String version = patch.content().manifest().apiVersion();
        if (!patch.target().exists()
                && patch.name().exists()
                && targets.stream().noneMatch(object -> object.apiVersion().equals(version))) {
            add(
                    mayRename ? Severity.WARNING : Severity.ERROR,
                    patch.content().at("apiVersion"),
                    targets.get(0).id() + " has another apiVersion",
                    "Write " + targets.get(0).apiVersion() + ".");
        }
    }

    /** An object is found by the namespace that it is written with, and by any that it gets on its way. */
    private void checkTarget(Patch patch, List<Manifest> targets, List<Kustomization> included, boolean mayRename) {
        Field target = patch.target();
        if (mayRename || !patch.name().exists() && !patch.kind().exists()) {
            return;
        }
        checkAmong(target.at("group"), "group", targets, targets.stream().map(Manifest::group));
        checkAmong(target.at("version"), "version", targets, targets.stream().map(object -> object.apiVersion()
                .replaceFirst(".*/", "")));
        checkAmong(
                patch.namespace(),
                "namespace",
                targets,
                Stream.concat(
                        targets.stream().map(object -> object.namespaceOr("default")),
                        included.stream().flatMap(each -> each.at("namespace").text().stream())));
    }

    private void checkAmong(Field wanted, String what, List<Manifest> targets, Stream<String> values) {
        List<String> known = values.distinct().toList();
        if (!wanted.isEmptyOrAbsent() && known.stream().noneMatch(value -> Patch.matches(wanted.written(), value))) {
            add(
                    Severity.WARNING,
                    wanted,
                    targets.get(0).id() + " does not have the " + what + " " + quoted(wanted.written())
                            + ", so the patch finds nothing",
                    "Write " + quoted(known.get(0)) + ", or leave it out.");
        }
    }

    /** A patch for all objects of a kind may well find none, so only a similar kind is reported. */
    private void checkKind(Field kind, List<Manifest> own) {
        own.stream()
                .map(Manifest::kind)
                .filter(other -> SimilarWord.distance(
                                kind.textOrEmpty().toLowerCase(Locale.ROOT), other.toLowerCase(Locale.ROOT))
                        <= 1)
                .findFirst()
                .ifPresent(other -> add(
                        Severity.WARNING,
                        kind,
                        "the resources of the kustomization have no " + quoted(kind.textOrEmpty()),
                        "Did you mean " + quoted(other) + "?"));
    }

    /** A patch for a container that does not exist adds one, which has no image. */
    private void checkContainers(Patch patch, List<Manifest> targets, List<Patch> all) {
        List<Field> unknown = containers(Stream.of(patch.content().manifest()))
                .filter(container -> !container.at("image").exists()
                        && !container.at("$patch").exists())
                .map(container -> container.at("name"))
                .toList();
        if (unknown.isEmpty() || targets.stream().noneMatch(Workload::isWorkload)) {
            return;
        }
        List<String> known = Stream.concat(
                        containers(targets.stream()), all.stream().flatMap(other -> withImage(other.content())))
                .map(container -> container.at("name").textOrEmpty())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        unknown.stream()
                .filter(name -> !known.contains(name.textOrEmpty()))
                .forEach(name -> add(
                        Severity.WARNING,
                        name,
                        targets.get(0).id() + " has no container " + quoted(name.textOrEmpty())
                                + ", so the patch adds one without an image",
                        SimilarWord.didYouMean(name.textOrEmpty(), known)
                                .orElse("Add an image, or correct the name." + listed("containers", known))));
    }

    /** The volume may also come from an overlay or one of its components. */
    private void checkMounts(Patch patch, List<Manifest> targets, Kustomization kustomization, List<Patch> all) {
        List<Field> mounts = patch.itemsOf("volumeMounts")
                .filter(mount -> !mount.at("$patch").exists())
                .map(mount -> mount.at("name"))
                .filter(name -> name.text().isPresent() && !Placeholder.isIn(name.textOrEmpty()))
                .toList();
        if (mounts.isEmpty() || !targets.stream().allMatch(Workload::isWorkload)) {
            return;
        }
        Stream<Patch> later = kustomizations.above(List.of(kustomization)).stream()
                .flatMap(each -> kustomizations.withComponents(each).stream())
                .flatMap(each -> each.patches().stream());
        List<String> known = Stream.concat(
                        targets.stream()
                                .flatMap(object -> Workload.of(object).stream())
                                .flatMap(workload -> workload.volumeNames().stream()),
                        Stream.concat(all.stream(), later)
                                .flatMap(other -> Stream.of("volumes", "volumeClaimTemplates")
                                        .flatMap(other::itemsOf))
                                .flatMap(volume -> Stream.of(volume, volume.at("name"), volume.at("metadata", "name")))
                                .flatMap(name -> name.text().stream()))
                .distinct()
                .toList();
        mounts.stream()
                .filter(name -> !known.contains(name.textOrEmpty()))
                .forEach(name -> add(
                        Severity.WARNING,
                        name,
                        targets.get(0).id() + " has no volume " + quoted(name.textOrEmpty()) + ", and no patch adds it",
                        "Add the volume, or correct the name." + listed("volumes", known)));
    }

    private static String listed(String plural, List<String> names) {
        return names.isEmpty() ? "" : " The known " + plural + " are " + String.join(", ", names) + ".";
    }

    private static Stream<? extends Field> containers(Stream<Manifest> objects) {
        return objects.flatMap(object -> Workload.of(object).stream())
                .flatMap(workload -> workload.spec().allContainers().stream());
    }

    private static Stream<Field> withImage(Field field) {
        return field.at("image").text().isPresent()
                ? Stream.of(field)
                : field.children().flatMap(TargetCheck::withImage);
    }

    /** With configurations, kustomize looks for images in other fields too. */
    private void checkImages(
            Kustomization kustomization, List<Kustomization> included, List<Manifest> own, List<Patch> all) {
        if (kustomization.at("images").isEmptyOrAbsent()
                || included.stream().anyMatch(each -> each.items("configurations", "replacements")
                        .findAny()
                        .isPresent())) {
            return;
        }
        List<String> images = Stream.of(
                        Stream.concat(
                                        own.stream().map(Manifest::root),
                                        all.stream().map(Patch::content))
                                .flatMap(TargetCheck::withImage)
                                .map(container -> container.at("image")),
                        all.stream()
                                .flatMap(patch -> patch.content().items().stream())
                                .map(each -> each.at("value")),
                        included.stream().flatMap(each -> each.items("images")).map(each -> each.at("newName")))
                .flatMap(fields -> fields.flatMap(field -> field.text().stream()))
                .toList();
        // An entry that is merely left over changes nothing, so only a similar name is reported.
        kustomization.items("images").map(image -> image.at("name")).forEach(name -> {
            if (images.stream().noneMatch(image -> Changes.isImage(image, name.textOrEmpty()))) {
                SimilarWord.didYouMean(
                                name.textOrEmpty(),
                                images.stream().map(Changes::withoutTag).toList())
                        .ifPresent(hint -> add(
                                Severity.WARNING,
                                name,
                                "the resources of the kustomization have no image " + quoted(name.textOrEmpty()),
                                hint));
            }
        });
    }

    private void add(Severity severity, Field field, String problem, String hint) {
        findings.add(new Finding(NO_TARGET, severity, field.where(), field.path(), problem, hint));
    }
}
