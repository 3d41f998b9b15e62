package redisha.validate;

import static redisha.validate.TlsFiles.atPlaceOf;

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
import redisha.repository.WorkTree;
import redisha.validate.input.Repository;
import redisha.validate.rule.api.ReferenceRules;
import redisha.yaml.Placeholder;

/**
 * The ConfigMaps, Secrets, claims, issuers and namespaces that the values of a release name, to compare them with a repository.
 *
 * @param namespace of the release; empty if it has none
 * @param references with the fields of the values, since the rendered objects are in no file
 * @param authorities the Secrets with whose CA the members check each other
 * @param certificates those of cert-manager that the release brings
 */
public record ReleaseReferences(
        String namespace, List<Reference> references, List<Reference> authorities, List<Manifest> certificates) {

    /** What the rendered objects ask for by one of these values, and what the release does not bring itself. */
    public static ReleaseReferences of(String namespace, List<Manifest> rendered, List<Field> values) {
        Manifests manifests = new Manifests(rendered);
        List<Manifest> certificates = manifests.ofKind("Certificate").toList();
        Set<String> own = rendered.stream()
                .filter(object -> !Workload.isWorkload(object))
                .flatMap(object -> object.isCustom() ? MisspeltNames.texts(object.root()) : Stream.of(object.name()))
                .collect(Collectors.toSet());
        Stream<Reference> ofPods = workloads(rendered)
                .flatMap(workload -> Stream.concat(
                        ReferenceRules.references(workload).stream(), TlsFiles.needed(workload, manifests)))
                .filter(reference ->
                        !reference.optional() && !own.contains(reference.name().textOrEmpty()));
        Stream<Reference> ofOthers = rendered.stream()
                .flatMap(ReleaseReferences::issuersAndNamespaces)
                .filter(reference -> manifests.ofKind(reference.kind()).noneMatch(object -> object.name()
                        .equals(reference.name().textOrEmpty())));
        return new ReleaseReferences(
                namespace,
                Stream.concat(ofPods, ofOthers)
                        .flatMap(reference -> placed(reference, Stream.of(reference.name()), values))
                        .toList(),
                workloads(rendered)
                        .flatMap(workload -> TlsFiles.authorities(workload, manifests))
                        .flatMap(secret -> placed(
                                secret,
                                Stream.concat(
                                        Stream.of(secret.name()),
                                        certificates.stream().map(each -> each.at("spec", "issuerRef", "name"))),
                                values))
                        .toList(),
                certificates);
    }

    private static Stream<Workload> workloads(List<Manifest> objects) {
        return objects.stream().flatMap(object -> Workload.of(object).stream());
    }

    /** What a Certificate of cert-manager's own issuers, or a NetworkPolicy, names. */
    private static Stream<Reference> issuersAndNamespaces(Manifest object) {
        Field issuer = object.at("spec", "issuerRef");
        if (object.kind().equals("Certificate") && issuer.at("name").text().isPresent()) {
            return Stream.of(new Reference(issuer.at("kind").textOr("Issuer"), issuer.at("name"), List.of(), false))
                    .filter(reference -> reference.kind().matches("(Cluster)?Issuer")
                            && issuer.at("group").textOr("cert-manager.io").equals("cert-manager.io"));
        }
        return object.kind().equals("NetworkPolicy")
                ? object.at("spec", "ingress").items().stream()
                        .flatMap(rule -> rule.at("from").items().stream())
                        .map(peer -> peer.at("namespaceSelector", "matchLabels", "kubernetes.io/metadata.name"))
                        .filter(name -> name.text().isPresent())
                        .map(name -> new Reference("Namespace", name, List.of(), false))
                : Stream.empty();
    }

    /** The reference at the first value that has the text of one of these rendered fields. */
    private static Stream<Reference> placed(Reference reference, Stream<Field> causes, List<Field> values) {
        return causes.flatMap(cause -> written(cause, values))
                .limit(1)
                .map(place -> atPlaceOf(place, reference.name().textOrEmpty()))
                .map(name -> new Reference(reference.kind(), name, keys(reference, name, values), false));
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

    /** The names that are one letter off an object of the repository, what its objects lack, and the Secrets that it lacks. */
    public static List<Finding> check(
            List<ReleaseReferences> releases, List<NeededSecrets.Need> needs, Repository repository, WorkTree tree) {
        Targets targets = new Targets(repository);
        List<Finding> misspelt =
                MisspeltNames.in(repository, releases.stream().flatMap(each -> each.references.stream()));
        Stream<Finding> ofSecrets = needs.stream()
                .filter(need ->
                        misspelt.stream().noneMatch(finding -> finding.where().equals(need.where())))
                .flatMap(new NeededSecrets(repository, tree, targets)::check);
        return Stream.of(misspelt.stream(), releases.stream().flatMap(each -> each.compare(targets)), ofSecrets)
                .flatMap(findings -> findings)
                .map(finding -> finding.about(""))
                .distinct()
                .toList();
    }

    private Stream<Finding> compare(Targets targets) {
        return Stream.concat(
                references.stream()
                        .flatMap(each -> Stream.concat(
                                targets.missingKeys(each, namespace), targets.wrongKind(each, namespace))),
                authorities.stream().flatMap(each -> targets.unusableAuthority(each, namespace, certificates)));
    }

    /** The same for the objects of the repository itself, as far as no rule sees it. */
    static List<Finding> ofObjects(Repository repository) {
        Targets targets = new Targets(repository);
        Manifests manifests = new Manifests(repository.objects());
        List<Reference> others = repository.objects().stream()
                .flatMap(ReleaseReferences::issuersAndNamespaces)
                .toList();
        Stream<Finding> ofPods = workloads(repository.objects()).flatMap(workload -> new ReleaseReferences(
                        workload.manifest().namespace(),
                        Stream.concat(
                                        workload.references().stream()
                                                .filter(each -> each.kind().equals("Secret") && !each.optional())
                                                .filter(each -> !targets.hasPlainSecret(
                                                        each.name().textOrEmpty())),
                                        TlsFiles.needed(workload, manifests))
                                .toList(),
                        TlsFiles.authorities(workload, manifests).toList(),
                        List.of())
                .compare(targets));
        return Stream.of(
                        ofPods,
                        others.stream()
                                .flatMap(each -> targets.wrongKind(
                                        each, each.name().manifest().namespace())),
                        MisspeltNames.in(repository, others.stream()).stream())
                .flatMap(findings -> findings)
                .distinct()
                .toList();
    }
}
