package redisha.manifest;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An object that makes pods, or a pod. A custom resource is one if it has a pod template with containers. */
public final class Workload {
    /** Where custom resources have their pod template. Most follow the Deployment; the last is KEDA's ScaledJob. */
    private static final List<String> CUSTOM_TEMPLATES = List.of(
            "spec.template", "spec.podTemplate", "spec.jobTemplate.spec.template", "spec.jobTargetRef.template");

    /** Argo Rollouts and OpenKruise make pods from a template as it is written. */
    private static final Set<String> GROUPS_WITH_COMPLETE_TEMPLATES = Set.of("argoproj.io", "apps.kruise.io");

    private final Manifest manifest;
    private final Field template;
    private final PodSpec spec;
    private final Map<String, String> labels;
    private final List<Map<String, String>> pods;
    private final List<Field> claimTemplates;
    private final List<Reference> references;

    private Workload(Manifest manifest, Field template) {
        this.manifest = manifest;
        this.template = template;
        this.spec = new PodSpec(template.at("spec"));
        this.labels =
                Collections.unmodifiableMap(template.at("metadata", "labels").texts());
        this.pods = makePods();
        this.claimTemplates = isStatefulSet() || manifest.isCustom()
                ? manifest.at("spec", "volumeClaimTemplates").items()
                : List.of();
        this.references = Reference.of(spec);
    }

    /** The workload that an object is; empty for an object of another kind. */
    public static Optional<Workload> of(Manifest manifest) {
        return podTemplate(manifest).map(template -> new Workload(manifest, template));
    }

    /**
     * The same for one of several objects, so that a Rollout gets the template that its {@code workloadRef} names. Empty if
     * that workload is not among them.
     */
    public static Optional<Workload> of(Manifest manifest, Manifests all) {
        Field reference = manifest.at("spec", "workloadRef");
        if (!borrowsTemplate(manifest)) {
            return of(manifest);
        }
        return all.find(
                        reference.at("kind").textOrEmpty(),
                        manifest.namespace(),
                        reference.at("name").textOrEmpty())
                .flatMap(Workload::podTemplate)
                .map(template -> new Workload(manifest, template));
    }

    /** Whether the object makes pods from the template of another one. */
    public static boolean borrowsTemplate(Manifest manifest) {
        return manifest.kind().equals("Rollout")
                && manifest.group().equals("argoproj.io")
                && manifest.at("spec", "workloadRef").exists();
    }

    public static boolean isWorkload(Manifest manifest) {
        return podTemplate(manifest).isPresent();
    }

    private static Optional<Field> podTemplate(Manifest manifest) {
        if (manifest.isCustom()) {
            return CUSTOM_TEMPLATES.stream()
                    .map(path -> manifest.at(path.split("\\.")))
                    .filter(template ->
                            !template.at("spec", "containers").items().isEmpty())
                    .findFirst();
        }
        return switch (manifest.kind()) {
            case "StatefulSet", "Deployment", "DaemonSet", "ReplicaSet", "ReplicationController", "Job" ->
                Optional.of(manifest.at("spec", "template"));
            case "CronJob" -> Optional.of(manifest.at("spec", "jobTemplate", "spec", "template"));
            case "Pod" -> Optional.of(manifest.root());
            default -> Optional.empty();
        };
    }

    public Manifest manifest() {
        return manifest;
    }

    /** Where the pod's {@code metadata} and {@code spec} stand: the template, or the pod itself. */
    public Field template() {
        return template;
    }

    /** False if an operator may add to the template: labels, images, volumes or whole containers. */
    public boolean hasCompleteTemplate() {
        return !manifest.isCustom() || GROUPS_WITH_COMPLETE_TEMPLATES.contains(manifest.group());
    }

    public boolean isPod() {
        return manifest.kind().equals("Pod");
    }

    public boolean isStatefulSet() {
        return manifest.kind().equals("StatefulSet");
    }

    /** The spec of its pods. */
    public PodSpec spec() {
        return spec;
    }

    /** The labels that the object itself writes on its pods. */
    public Map<String, String> labels() {
        return labels;
    }

    /** The pods that it takes for its own. Only a ReplicationController has a default: the labels of its template. */
    public Selector selector(Selector ifAbsent) {
        Field written = manifest.at("spec", "selector");
        if (manifest.kind().equals("ReplicationController")) {
            return written.isEmptyOrAbsent() ? new Selector(labels, List.of()) : Selector.ofLabels(written);
        }
        return Selector.of(written, ifAbsent);
    }

    /** {@code spec.replicas}, 1 when it is not given; a number in quotes counts, since the schema check reports it. */
    public int replicas() {
        Field replicas = manifest.at("spec", "replicas");
        long quoted = Long.parseLong(
                replicas.text().filter(text -> text.matches("\\d{1,9}")).orElse("1"));
        return (int) Math.min(replicas.integer().orElse(quoted), 10_000);
    }

    /** The claims that a StatefulSet or a custom resource makes for each pod. */
    public List<Field> claimTemplates() {
        return claimTemplates;
    }

    /** What a container may mount: the names of the volumes and, in a StatefulSet, of the claims. */
    public Set<String> volumeNames() {
        Set<String> names = new LinkedHashSet<>();
        spec.volumes().forEach(volume -> volume.at("name").text().ifPresent(names::add));
        claimTemplates.forEach(claim -> claim.at("metadata", "name").text().ifPresent(names::add));
        return names;
    }

    /** The ConfigMaps and Secrets that its pods ask for. */
    public List<Reference> references() {
        return references;
    }

    /** The labels of each pod that it would make; a StatefulSet adds the pod's name and number to each. */
    public List<Map<String, String>> pods() {
        return pods;
    }

    private List<Map<String, String>> makePods() {
        if (!isStatefulSet()) {
            return List.of(labels);
        }
        List<Map<String, String>> made = new ArrayList<>();
        int first = (int) manifest.at("spec", "ordinals", "start").integer().orElse(0);
        for (int index = first; index < first + replicas(); index++) {
            Map<String, String> pod = new LinkedHashMap<>(labels);
            pod.put("statefulset.kubernetes.io/pod-name", manifest.name() + "-" + index);
            pod.put("apps.kubernetes.io/pod-index", String.valueOf(index));
            made.add(Collections.unmodifiableMap(pod));
        }
        return Collections.unmodifiableList(made);
    }
}
