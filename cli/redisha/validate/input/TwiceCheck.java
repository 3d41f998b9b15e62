package redisha.validate.input;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.Manifest;

/** Finds an object that one kustomization gets from two of its folders, or that it generates though it has it. */
final class TwiceCheck {
    private final Kustomizations kustomizations;
    private final Map<Path, List<Manifest>> found;

    /** @param found the objects of each file */
    TwiceCheck(Kustomizations kustomizations, Map<Path, List<Manifest>> found) {
        this.kustomizations = kustomizations;
        this.found = found;
    }

    List<Finding> check(Kustomization kustomization) {
        List<Finding> findings = new ArrayList<>();
        Map<String, Field> seen = new HashMap<>();
        kustomization
                .items("resources", "bases")
                .forEach(entry -> kustomization.path(entry).flatMap(kustomizations::at).stream()
                        .flatMap(this::keptObjects)
                        .filter(object -> !kustomization
                                .path(entry)
                                .equals(kustomization.path(seen.computeIfAbsent(identity(object), key -> entry))))
                        .findFirst()
                        .ifPresent(object -> findings.add(warning(
                                entry,
                                "an earlier folder brings " + object.id() + " too",
                                "Remove one, or give each a namespace or a namePrefix."))));
        kustomization.generators().filter(TwiceCheck::creates).forEach(generator -> {
            Manifest object = TargetCheck.generated(generator);
            if (seen.containsKey(identity(object))) {
                findings.add(warning(
                        generator.at("name"),
                        "the resources have " + object.id() + " already",
                        "Add 'behavior: merge' or 'behavior: replace'."));
            }
        });
        return findings;
    }

    /** The objects of a kustomization that certainly stay, with the name and the namespace that they are written with. */
    private Stream<Manifest> keptObjects(Kustomization start) {
        return kustomizations.below(start, each -> keeps(each) ? each.resources() : List.of()).stream()
                .filter(TwiceCheck::keeps)
                .flatMap(each -> Stream.concat(
                        each.resources().stream().flatMap(file -> found.getOrDefault(file, List.of()).stream()),
                        each.generators().filter(TwiceCheck::creates).map(TargetCheck::generated)))
                .filter(object -> !object.name().isEmpty());
    }

    private static boolean keeps(Kustomization kustomization) {
        return Stream.of("namespace", "namePrefix", "nameSuffix", "components", "replacements")
                        .allMatch(key -> kustomization.at(key).isEmptyOrAbsent())
                && !TargetCheck.mayRename(kustomization)
                && kustomization.patches().stream()
                        .map(Patch::content)
                        .noneMatch(patch -> patch.at("$patch").exists()
                                || patch.items().stream().anyMatch(operation -> Patch.steps(operation)
                                        .contains("namespace")));
    }

    private static boolean creates(Field generator) {
        return !generator.at("behavior").textOrEmpty().matches("merge|replace")
                && !generator.at("namespace").exists();
    }

    private static String identity(Manifest object) {
        return object.apiVersion() + " " + object.id();
    }

    private static Finding warning(Field field, String problem, String hint) {
        return Finding.warning(KustomizationCheck.LISTED_TWICE, field.where(), field.path(), problem, hint);
    }
}
