package redisha.validate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static redisha.manifest.NameFormat.quoted;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Reference;
import redisha.validate.input.Repository;
import redisha.validate.rule.api.ReferenceRules;
import redisha.yaml.Placeholder;

/** The ConfigMaps, Secrets and issuers of a whole repository. The cluster may have others, so all findings are warnings. */
final class Targets {
    private static final String SEALED = "SealedSecret";
    private static final String EXTERNAL = "ExternalSecret";
    private static final String CERTIFICATE = "Certificate";
    private static final Set<String> KINDS =
            Set.of("ConfigMap", "Secret", SEALED, EXTERNAL, CERTIFICATE, "Issuer", "ClusterIssuer");

    /** By the name under which pods and Certificates ask for them. */
    private final Map<String, List<Manifest>> byName;

    /** A patch, a generator or an operator that makes Secrets may add to an object of such a name. */
    private final Set<String> changed = new HashSet<>();

    Targets(Repository repository) {
        byName = repository.objects().stream()
                .filter(object -> KINDS.contains(object.kind()))
                .collect(Collectors.groupingBy(Targets::nameOf));
        Stream.concat(repository.patches().stream(), repository.generated())
                .forEach(object -> changed.addAll(List.of(object.name(), nameOf(object))));
        repository.objects().stream()
                .filter(object -> object.kind().contains("Secret") && !KINDS.contains(object.kind()))
                .flatMap(object -> MisspeltNames.texts(object.root()))
                .forEach(changed::add);
    }

    static String nameOf(Manifest object) {
        return switch (object.kind()) {
            case EXTERNAL -> object.at("spec", "target", "name").textOr(object.name());
            case CERTIFICATE -> object.at("spec", "secretName").textOrEmpty();
            default -> object.name();
        };
    }

    private List<Manifest> find(String name, String... kinds) {
        return byName.getOrDefault(name, List.of()).stream()
                .filter(object -> List.of(kinds).contains(object.kind()))
                .toList();
    }

    /** All that may become a Secret of this name, in any namespace. */
    List<Manifest> secrets(String name) {
        return find(name, "Secret", SEALED, EXTERNAL, CERTIFICATE);
    }

    boolean mayBeChanged(String name) {
        return changed.contains(name);
    }

    boolean hasPlainSecret(String name) {
        return !find(name, "Secret").isEmpty();
    }

    /** All that may become this object in the namespace; none if something else may change it. */
    private List<Manifest> sources(Reference reference, String namespace) {
        String name = reference.name().textOrEmpty();
        List<Manifest> sources = reference.kind().equals("Secret") ? secrets(name) : find(name, reference.kind());
        return sources.stream()
                .filter(object -> !changed.contains(name) && Manifests.sameNamespace(object.namespace(), namespace))
                .toList();
    }

    Stream<Finding> missingKeys(Reference reference, String namespace) {
        List<Set<String>> keys =
                sources(reference, namespace).stream().map(Targets::keysOf).toList();
        if (keys.isEmpty() || keys.stream().anyMatch(Set::isEmpty)) {
            return Stream.empty();
        }
        Set<String> known = keys.stream().flatMap(Set::stream).collect(Collectors.toCollection(LinkedHashSet::new));
        return reference.keys().stream()
                .filter(key -> !known.contains(key.textOrEmpty()) && !Placeholder.isIn(key.textOrEmpty()))
                .map(key -> warning(
                        "api/missing-data-key",
                        key,
                        "the " + reference.kind() + " "
                                + quoted(reference.name().textOrEmpty()) + " of this input has no key "
                                + quoted(key.textOrEmpty()),
                        ReferenceRules.hint(key.textOrEmpty(), known)));
    }

    /** Empty if they are not known. */
    private static Set<String> keysOf(Manifest object) {
        Set<String> keys = Reference.keysOf(object);
        if (object.kind().equals(SEALED)) {
            keys.addAll(object.at("spec", "encryptedData").entries().keySet());
            keys.addAll(object.at("spec", "template", "data").entries().keySet());
        } else if (object.kind().equals(EXTERNAL)) {
            keys.addAll(listedKeys(object.at("spec")));
        }
        return keys.stream().anyMatch(Placeholder::isIn) || isStub(object) ? Set.of() : keys;
    }

    /** Its type demands some keys, and another program fills in the rest. */
    private static boolean isStub(Manifest object) {
        return object.at("type").textOrEmpty().equals("kubernetes.io/tls")
                && Stream.of("data", "stringData")
                        .allMatch(part -> object.at(part, "tls.crt").isEmptyOrAbsent());
    }

    /** The data of a template replaces what an ExternalSecret fetches, unless it is merged. */
    private static Set<String> listedKeys(Field spec) {
        Field template = spec.at("target", "template");
        Set<String> keys = new LinkedHashSet<>(template.at("data").entries().keySet());
        boolean hasFetched =
                keys.isEmpty() || template.at("mergePolicy").textOrEmpty().equals("Merge");
        if (spec.at("target", "creationPolicy").textOrEmpty().matches("Merge|None")
                || !template.at("templateFrom").isEmptyOrAbsent()
                || hasFetched && !spec.at("dataFrom").isEmptyOrAbsent()) {
            return Set.of();
        }
        if (hasFetched) {
            spec.at("data")
                    .items()
                    .forEach(item -> keys.add(item.at("secretKey").textOrEmpty()));
        }
        return keys;
    }

    /** cert-manager does not look for an issuer of the other kind. */
    Stream<Finding> wrongKind(Reference issuer, String namespace) {
        String name = issuer.name().textOrEmpty();
        if (!issuer.kind().endsWith("Issuer") || !find(name, issuer.kind()).isEmpty()) {
            return Stream.empty();
        }
        return find(name, "Issuer", "ClusterIssuer").stream()
                .filter(other ->
                        other.kind().equals("ClusterIssuer") || Manifests.sameNamespace(other.namespace(), namespace))
                .limit(1)
                .map(other -> warning(
                        MisspeltNames.RULE,
                        issuer.name(),
                        "this input has no " + issuer.kind() + " " + quoted(name),
                        other.source() + " has one of the kind " + other.kind() + ". Write that in issuerRef.kind."));
    }

    /** @param certificates those that the release brings itself */
    Stream<Finding> unusableAuthority(Reference secret, String namespace, List<Manifest> certificates) {
        String key = secret.keys().get(0).textOrEmpty();
        List<Manifest> sources = Stream.concat(
                        sources(secret, namespace).stream(),
                        certificates.stream()
                                .filter(own -> nameOf(own).equals(secret.name().textOrEmpty())))
                .toList();
        if (sources.isEmpty()) {
            return Stream.empty();
        }
        if (sources.stream().allMatch(this::isFromAcme)) {
            return Stream.of(warning(
                    "ha/tls-incomplete",
                    secret.name(),
                    "the certificate comes from an ACME issuer, which writes no " + key
                            + ", so the servers do not start",
                    "Name an issuer that has a CA of its own."));
        }
        if (sources.stream().allMatch(source -> lacksRoot(source, key))) {
            return Stream.of(warning(
                    "ha/tls-incomplete",
                    secret.name(),
                    key + " of this Secret has only an intermediate CA, so the servers refuse each other",
                    "Add the root of the chain to " + key + "."));
        }
        return Stream.empty();
    }

    private boolean isFromAcme(Manifest certificate) {
        Field issuer = certificate.at("spec", "issuerRef");
        List<Manifest> issuers =
                find(issuer.at("name").textOrEmpty(), issuer.at("kind").textOr("Issuer"));
        return !issuers.isEmpty()
                && issuers.stream().allMatch(each -> each.at("spec", "acme").exists());
    }

    /** False for a text that is no certificate, since it may be encrypted or filled in later. */
    private static boolean lacksRoot(Manifest secret, String key) {
        try {
            byte[] pem = secret.at("stringData", key)
                    .text()
                    .map(text -> text.getBytes(UTF_8))
                    .orElseGet(() -> Base64.getMimeDecoder()
                            .decode(secret.at("data", key).textOrEmpty()));
            List<X509Certificate> chain =
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)).stream()
                            .map(X509Certificate.class::cast)
                            .toList();
            return !chain.isEmpty()
                    && chain.stream()
                            .noneMatch(each -> each.getSubjectX500Principal().equals(each.getIssuerX500Principal()));
        } catch (CertificateException | IllegalArgumentException unreadable) {
            return false;
        }
    }

    private static Finding warning(String rule, Field field, String problem, String remedy) {
        return Finding.warning(rule, field.where(), field.path(), problem, remedy)
                .about(field.manifest().id());
    }
}
