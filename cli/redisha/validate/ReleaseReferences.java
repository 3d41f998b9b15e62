package redisha.validate;

import static redisha.manifest.NameFormat.quoted;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Reference;
import redisha.manifest.Workload;
import redisha.validate.input.Repository;
import redisha.validate.rule.api.ReferenceRules;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/**
 * The ConfigMaps, Secrets and claims that the values of a release name. The cluster may have other objects than the
 * repository, so comparing them gives only warnings.
 *
 * @param namespace of the release; empty if it has none
 * @param references with the fields of the values, since the rendered objects are in no file
 */
public record ReleaseReferences(String namespace, List<Reference> references) {
    private static final String SEALED = "SealedSecret";

    /** What the rendered pods ask for by one of these values, and what the release does not bring itself. */
    public static ReleaseReferences of(String namespace, List<Manifest> rendered, List<Field> values) {
        Set<String> own = rendered.stream()
                .filter(object -> !Workload.isWorkload(object))
                .flatMap(object -> object.isCustom() ? MisspeltNames.texts(object.root()) : Stream.of(object.name()))
                .collect(Collectors.toSet());
        return new ReleaseReferences(
                namespace,
                rendered.stream()
                        .flatMap(object -> Workload.of(object).stream())
                        .flatMap(workload -> ReferenceRules.references(workload).stream())
                        .filter(reference -> !reference.optional()
                                && !own.contains(reference.name().textOrEmpty()))
                        .flatMap(reference -> written(reference.name(), values)
                                .limit(1)
                                .map(name ->
                                        new Reference(reference.kind(), name, keys(reference, name, values), false)))
                        .toList());
    }

    private static Stream<Field> written(Field rendered, List<Field> values) {
        return values.stream()
                .filter(value -> value.text().isPresent() && value.text().equals(rendered.text()))
                .map(value -> new Field(rendered.manifest(), value.path(), value.tree(), value.where()));
    }

    /** A key that is a default stands at the name of its object. */
    private static List<Field> keys(Reference reference, Field name, List<Field> values) {
        return reference.keys().stream()
                .filter(key -> !Placeholder.isIn(key.textOrEmpty()))
                .map(key -> written(key, values)
                        .filter(value -> value.path().matches(".*([kK]ey|File)"))
                        .findFirst()
                        .orElse(atPlaceOf(name, key.textOrEmpty())))
                .toList();
    }

    private static Field atPlaceOf(Field field, String text) {
        Tree value = new Tree.Scalar(text, text, true, field.where());
        return new Field(field.manifest(), field.path(), value, field.where());
    }

    /** The names that are one letter off an object of the repository, and the keys that its objects lack. */
    public static List<Finding> check(List<ReleaseReferences> releases, Repository repository) {
        return Stream.concat(
                        MisspeltNames.in(repository, releases.stream().flatMap(each -> each.references.stream()))
                                .stream()
                                .map(finding -> finding.about("")),
                        releases.stream().flatMap(each -> each.references.stream()
                                .flatMap(reference -> each.missingKeys(reference, repository))))
                .distinct()
                .toList();
    }

    private Stream<Finding> missingKeys(Reference reference, Repository repository) {
        String name = reference.name().textOrEmpty();
        List<Manifest> objects = repository.objects().stream()
                .filter(object -> object.name().equals(name) && object.kind().endsWith(reference.kind()))
                .toList();
        Set<String> known = objects.stream()
                .flatMap(object -> keysOf(object).stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        List<Field> missing = reference.keys().stream()
                .filter(key -> !known.contains(key.textOrEmpty()))
                .toList();
        if (missing.isEmpty()
                || objects.stream().noneMatch(object -> Manifests.sameNamespace(object.namespace(), namespace))
                || objects.stream().anyMatch(object -> keysOf(object).isEmpty())
                || mayGetMoreKeys(name, repository)) {
            return Stream.empty();
        }
        return missing.stream()
                .map(key -> Finding.warning(
                        "api/missing-data-key",
                        key.where(),
                        key.path(),
                        "the " + reference.kind() + " " + quoted(name) + " of this input has no key "
                                + quoted(key.textOrEmpty()),
                        ReferenceRules.hint(key.textOrEmpty(), known)));
    }

    /** Empty if they are not known. */
    private static Set<String> keysOf(Manifest object) {
        Set<String> keys = Reference.keysOf(object);
        if (object.kind().equals(SEALED)) {
            keys.addAll(object.at("spec", "encryptedData").entries().keySet());
            keys.addAll(object.at("spec", "template", "data").entries().keySet());
        }
        return keys;
    }

    /** A patch, a generator or an operator that makes Secrets may add to an object of this name. */
    private static boolean mayGetMoreKeys(String name, Repository repository) {
        return Stream.concat(repository.patches().stream(), repository.generated())
                        .anyMatch(object -> object.name().equals(name))
                || repository.objects().stream()
                        .filter(object -> object.isCustom()
                                && object.kind().contains("Secret")
                                && !object.kind().equals(SEALED))
                        .flatMap(object -> MisspeltNames.texts(object.root()))
                        .anyMatch(name::equals);
    }
}
