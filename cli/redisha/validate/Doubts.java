package redisha.validate;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.manifest.CustomResources;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Workload;
import redisha.validate.repository.Part;
import redisha.validate.repository.Repository;
import redisha.validate.repository.Unchecked;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.schema.KubernetesSchemas;
import redisha.yaml.Placeholder;

/**
 * Schemas and rules take objects as they are written, and the input as all there is. This class takes back what they
 * cannot know: a finding about something that is filled in later becomes a note, and one about a missing object counts less
 * when others may bring that object.
 */
final class Doubts {
    /** Rules that read more than the field of their finding, with the keys that they read. */
    private static final Map<String, List<String>> ALSO_READ = Map.ofEntries(
            Map.entry("api/service-selects-nothing", List.of("labels")),
            Map.entry("api/budget-selects-nothing", List.of("labels")),
            Map.entry("api/budgets-overlap", List.of("labels", "selector")),
            Map.entry("api/selector-misses-template", List.of("labels")),
            Map.entry("api/governing-service", List.of("labels", "selector", "clusterIP")),
            Map.entry("api/target-port-missing", List.of("ports")),
            Map.entry("api/monitor-port-missing", List.of("ports")),
            Map.entry("api/policy-port-missing", List.of("ports")),
            Map.entry("api/probe-port-missing", List.of("ports")),
            Map.entry("api/ingress-leads-nowhere", List.of("ports")),
            Map.entry("api/mount-without-volume", List.of("volumes", "volumeClaimTemplates")),
            Map.entry("api/missing-data-key", List.of("data", "stringData")),
            Map.entry("api/missing-file", List.of("data", "stringData", "volumes")),
            Map.entry("api/missing-sub-path-key", List.of("data", "stringData", "volumes")),
            Map.entry("api/secret-misses-keys", List.of("data", "stringData")),
            Map.entry("api/request-over-limit", List.of("limits")),
            Map.entry("api/autoscaler-bounds", List.of("minReplicas", "maxReplicas")));

    /** Rules whose finding holds whatever the value of its field will be. */
    private static final Set<String> ABOUT_KEYS = Set.of(
            "schema/unknown-key",
            "schema/key-name",
            "api/bad-data-key",
            "api/bad-annotation",
            "api/key-in-data-and-binary-data");

    /** Rules about variables that Kubernetes or a shell should replace. */
    private static final Pattern ABOUT_VARIABLES = Pattern.compile("api/env-.*|ha/.*password.*");

    private final Repository repository;
    private final Part part;
    private final boolean isFinished;
    private final int minor;
    private final Map<String, List<Manifest>> byId;

    /** @param isFinished the objects go to the cluster as they are */
    Doubts(Repository repository, Part part, boolean isFinished, int minor) {
        this.repository = repository;
        this.part = part;
        this.isFinished = isFinished;
        this.minor = minor;
        this.byId = part.own().stream().collect(Collectors.groupingBy(Manifest::id));
    }

    /** The finding as it can be upheld. */
    Finding weighed(Finding finding) {
        // Of several objects with this id, the finding is in the last one that begins before it.
        Manifest owner = null;
        for (Manifest object : byId.getOrDefault(finding.object(), List.of())) {
            if (object.tree().where().compareTo(finding.where()) <= 0
                    && (owner == null
                            || object.tree().where().compareTo(owner.tree().where()) > 0)) {
                owner = object;
            }
        }
        if (owner == null || finding.rule().equals(Unchecked.NO_SCHEMA.rule())) {
            return finding;
        }
        Field field = owner.root().closest(finding.subject());
        return unchecked(finding, field)
                .map(reason -> reason.insteadOf(finding))
                .or(() -> otherSource(finding, field).map(source -> lessSevere(finding, source)))
                .orElse(finding);
    }

    private Optional<Unchecked> unchecked(Finding finding, Field field) {
        if (isFinished) {
            return Optional.empty();
        }
        if (isEncrypted(finding, field)) {
            return Optional.of(Unchecked.ENCRYPTED);
        }
        if (hasPlaceholder(finding, field) || hasUnreadableChild(finding, field)) {
            return Optional.of(Unchecked.PLACEHOLDER);
        }
        if (missesField(finding, field) && isMergedByArgo(field.manifest())) {
            return Optional.of(Unchecked.PATCH);
        }
        return isKustomized(finding, field) ? Optional.of(Unchecked.KUSTOMIZED) : Optional.empty();
    }

    private static boolean isEncrypted(Finding finding, Field field) {
        return field.manifest().isEncrypted()
                && (finding.subject().equals("sops")
                        || !ABOUT_KEYS.contains(finding.rule())
                                && field.textOrEmpty().startsWith("ENC["));
    }

    private static boolean hasPlaceholder(Finding finding, Field field) {
        String rule = finding.rule();
        if (ABOUT_VARIABLES.matcher(rule).matches()) {
            return false;
        }
        if (ABOUT_KEYS.contains(rule)) {
            return Placeholder.isIn(finding.subject().replace("\\", ""));
        }
        String value = field.textOrEmpty();
        if (rule.startsWith("ha/")) {
            // These rules read scripts and commands, which have variables of their own.
            return !value.contains(" ")
                    && !finding.subject().matches(".*(data|command|args)\\b.*")
                    && Placeholder.isIn(value);
        }
        // The problem names the values of other fields and objects that the rule has compared.
        return !value.strip().contains("\n") && Placeholder.isIn(value)
                || Placeholder.isIn(finding.problem().replace(finding.object(), ""));
    }

    /** To a rule about a field, a placeholder for a number, switch, list or map in that field looks like no value. */
    private boolean hasUnreadableChild(Finding finding, Field field) {
        if (finding.rule().startsWith("schema/") || !field.path().equals(finding.subject())) {
            return false;
        }
        List<String> children = field.children()
                .filter(child -> Placeholder.isIn(child.textOrEmpty()))
                .map(Field::path)
                .toList();
        return !children.isEmpty()
                && KubernetesSchemas.of(minor).check(field.manifest()).stream()
                        .anyMatch(other -> other.rule().equals("schema/type") && children.contains(other.subject()));
    }

    private static boolean missesField(Finding finding, Field field) {
        return finding.severity() == Severity.ERROR && !field.path().equals(finding.subject());
    }

    /** With these two options, Argo CD applies a part of an object to the one in the cluster. */
    private static boolean isMergedByArgo(Manifest object) {
        String options = object.at("metadata", "annotations", "argocd.argoproj.io/sync-options")
                .textOrEmpty();
        return options.contains("ServerSideApply=true") && options.contains("Validate=false");
    }

    private boolean isKustomized(Finding finding, Field field) {
        List<String> keys = ALSO_READ.getOrDefault(finding.rule(), List.of());
        return repository.changes(field.manifest()).reach(finding.subject())
                || !keys.isEmpty()
                        && part.all().stream()
                                .anyMatch(object -> repository.changes(object).reachAny(keys))
                || finding.rule().equals("api/misspelt-reference")
                        && repository.generates(field.textOrEmpty(), field.manifest());
    }

    /** Where the field or object that a finding misses may come from. */
    private Optional<String> otherSource(Finding finding, Field field) {
        if (missesField(finding, field) && repository.mayBePartial(field.manifest())) {
            return Optional.of("this may be a base or a patch that is not in use");
        }
        if (!missesObject(finding) || finding.severity() == Severity.INFO) {
            return Optional.empty();
        }
        if (!part.isComplete()) {
            return Optional.of("more objects are applied than redisha can read");
        }
        return part.all().stream()
                .filter(object -> mayMakeObjects(object, field.manifest().namespace()))
                .map(object -> object.id() + " may make more objects")
                .findFirst()
                .or(() -> Optional.of("another folder has what is missing").filter(text -> isFoundElsewhere(finding)));
    }

    /** A rule that misses an object says where it has looked. The port of a monitor may be that of any Service. */
    private static boolean missesObject(Finding finding) {
        return finding.problem().contains("this input") || finding.rule().equals("api/monitor-port-missing");
    }

    private static boolean mayMakeObjects(Manifest object, String namespace) {
        if (Workload.borrowsTemplate(object)
                || labelsPodsByStage(object)
                || object.kind().equals("Gateway")) {
            return Manifests.sameNamespace(object.namespace(), namespace);
        }
        boolean isKnown = !object.isCustom()
                || CustomResources.makesNoPods(object)
                // These bring objects of the repository, or change the number of pods that are known.
                || object.group().equals("kustomize.toolkit.fluxcd.io")
                || object.kind().equals("ScaledObject")
                || Workload.of(object).filter(Workload::hasCompleteTemplate).isPresent();
        // Flux and Argo CD can install into other namespaces than their own.
        String target = object.kind().equals("ApplicationSet")
                ? ""
                : object.at("spec", "targetNamespace")
                        .textOr(object.at("spec", "destination", "namespace").textOr(object.namespace()));
        return !isKnown && Manifests.sameNamespace(target, namespace);
    }

    /** A Rollout can give more labels to its pods, such as those of canaryMetadata. */
    private static boolean labelsPodsByStage(Manifest object) {
        return object.at("spec", "strategy").entries().values().stream()
                .flatMap(strategy -> strategy.entries().keySet().stream())
                .anyMatch(key -> key.endsWith("Metadata"));
    }

    /** Whether the rule is content with the objects of all parts. Other versions of this part's objects do not count. */
    private boolean isFoundElsewhere(Finding finding) {
        if (finding.severity() != Severity.ERROR) {
            return false;
        }
        Set<String> ids = part.all().stream().map(Manifest::id).collect(Collectors.toSet());
        List<Manifest> all = Stream.concat(
                        part.all().stream(), repository.objects().stream().filter(object -> !ids.contains(object.id())))
                .toList();
        return Findings.of(
                        new Input(new Manifests(all), Optional.empty(), minor),
                        List.of(Validation.rule(finding.rule())))
                .stream()
                .noneMatch(other -> other.where().equals(finding.where()));
    }

    private static Finding lessSevere(Finding finding, String reason) {
        return new Finding(
                finding.rule(),
                finding.severity() == Severity.ERROR ? Severity.WARNING : Severity.INFO,
                finding.where(),
                finding.object(),
                finding.subject(),
                finding.problem() + "; but " + reason,
                finding.hint(),
                finding.cause());
    }
}
