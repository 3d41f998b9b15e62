package redisha.validate.schema;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.manifest.Manifest;

/** What is wrong with an object whose kind has no schema in a minor version of Kubernetes. */
final class KubernetesApis {
    private static final Pattern OF_A_KIND = Pattern.compile("(?:(.+)\\.)?(v[^.]+)\\.([^.]+)");

    /**
     * A version that Kubernetes no longer serves (<a
     * href="https://kubernetes.io/docs/reference/using-api/deprecation-guide/">deprecation guide</a>).
     *
     * @param minor the first minor version without it
     * @param successor {@code -} when there is none
     */
    private record Removed(String apiVersion, int minor, String successor, List<String> kinds) {
        String advice() {
            if (successor.equals("-")) {
                return "Nothing replaces it; Pod Security admission works with labels of the namespace.";
            }
            return "Write " + successor
                    + (kinds.contains("Ingress")
                            ? "; a backend is then service.name with service.port, and each path has a pathType."
                            : ".");
        }
    }

    private static final List<Removed> REMOVED =
            """
            extensions/v1beta1 16 apps/v1 DaemonSet Deployment ReplicaSet
            extensions/v1beta1 16 networking.k8s.io/v1 NetworkPolicy
            extensions/v1beta1 22 networking.k8s.io/v1 Ingress
            extensions/v1beta1 16 - PodSecurityPolicy
            apps/v1beta1 16 apps/v1 ControllerRevision Deployment StatefulSet
            apps/v1beta2 16 apps/v1 ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet
            admissionregistration.k8s.io/v1beta1 22 admissionregistration.k8s.io/v1 MutatingWebhookConfiguration\
             ValidatingWebhookConfiguration
            apiextensions.k8s.io/v1beta1 22 apiextensions.k8s.io/v1 CustomResourceDefinition
            apiregistration.k8s.io/v1beta1 22 apiregistration.k8s.io/v1 APIService
            authentication.k8s.io/v1beta1 22 authentication.k8s.io/v1 TokenReview
            authorization.k8s.io/v1beta1 22 authorization.k8s.io/v1 LocalSubjectAccessReview SelfSubjectAccessReview\
             SelfSubjectRulesReview SubjectAccessReview
            certificates.k8s.io/v1beta1 22 certificates.k8s.io/v1 CertificateSigningRequest
            coordination.k8s.io/v1beta1 22 coordination.k8s.io/v1 Lease
            networking.k8s.io/v1beta1 22 networking.k8s.io/v1 Ingress IngressClass
            rbac.authorization.k8s.io/v1alpha1 22 rbac.authorization.k8s.io/v1 ClusterRole ClusterRoleBinding Role\
             RoleBinding
            rbac.authorization.k8s.io/v1beta1 22 rbac.authorization.k8s.io/v1 ClusterRole ClusterRoleBinding Role\
             RoleBinding
            scheduling.k8s.io/v1beta1 22 scheduling.k8s.io/v1 PriorityClass
            storage.k8s.io/v1beta1 22 storage.k8s.io/v1 CSIDriver CSINode StorageClass VolumeAttachment
            autoscaling/v2beta1 25 autoscaling/v2 HorizontalPodAutoscaler
            batch/v1beta1 25 batch/v1 CronJob
            batch/v2alpha1 21 batch/v1 CronJob
            discovery.k8s.io/v1beta1 25 discovery.k8s.io/v1 EndpointSlice
            events.k8s.io/v1beta1 25 events.k8s.io/v1 Event
            node.k8s.io/v1beta1 25 node.k8s.io/v1 RuntimeClass
            policy/v1beta1 25 policy/v1 PodDisruptionBudget
            policy/v1beta1 25 - PodSecurityPolicy
            autoscaling/v2beta2 26 autoscaling/v2 HorizontalPodAutoscaler
            flowcontrol.apiserver.k8s.io/v1beta1 26 flowcontrol.apiserver.k8s.io/v1 FlowSchema\
             PriorityLevelConfiguration
            storage.k8s.io/v1beta1 27 storage.k8s.io/v1 CSIStorageCapacity
            flowcontrol.apiserver.k8s.io/v1beta2 29 flowcontrol.apiserver.k8s.io/v1 FlowSchema\
             PriorityLevelConfiguration
            admissionregistration.k8s.io/v1beta1 34 admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy\
             ValidatingAdmissionPolicyBinding
            networking.k8s.io/v1beta1 37 networking.k8s.io/v1 IPAddress ServiceCIDR
            storage.k8s.io/v1beta1 37 storage.k8s.io/v1 VolumeAttributesClass
            resource.k8s.io/v1beta1 38 resource.k8s.io/v1 DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice
            flowcontrol.apiserver.k8s.io/v1beta3 32 flowcontrol.apiserver.k8s.io/v1 FlowSchema\
             PriorityLevelConfiguration
            """
                    .lines()
                    .map(line -> List.of(line.split(" ")))
                    .map(words -> new Removed(
                            words.get(0), Integer.parseInt(words.get(1)), words.get(2), words.subList(3, words.size())))
                    .toList();

    private static final Pattern PREVIEW = Pattern.compile("(.*/)?v\\d+(alpha|beta)\\d+");

    private final Map<String, List<String>> kinds = new TreeMap<>(Comparator.comparing(KubernetesApis::preference));
    private final int minor;

    /** @param definitions the names of the schemas, such as {@code apps.v1.StatefulSet} */
    KubernetesApis(Collection<String> definitions, int minor) {
        this.minor = minor;
        for (String definition : definitions) {
            Matcher parts = OF_A_KIND.matcher(definition);
            if (parts.matches()) {
                String version = parts.group(1) == null ? parts.group(2) : parts.group(1) + "/" + parts.group(2);
                kinds.computeIfAbsent(version, key -> new ArrayList<>()).add(parts.group(3));
            }
        }
    }

    /** Stable versions come first, and of those the newest. */
    private static String preference(String apiVersion) {
        int version = apiVersion.indexOf('/') + 2;
        char newestFirst = (char) ('z' - apiVersion.charAt(version));
        return (isPreview(apiVersion) ? "2" : "1") + newestFirst + apiVersion;
    }

    /** Kubernetes serves these only on request. */
    private static boolean isPreview(String apiVersion) {
        return PREVIEW.matcher(apiVersion).matches();
    }

    /**
     * An error when Kubernetes refuses the object, or a note when its kind may come from a CustomResourceDefinition.
     *
     * @param since the first later minor that has the kind
     */
    Finding withoutSchema(Manifest manifest, OptionalInt since) {
        String version = manifest.apiVersion();
        String kind = manifest.kind();
        Optional<Removed> removed = REMOVED.stream()
                .filter(each -> each.apiVersion.equals(version) && each.kinds.contains(kind) && each.minor <= minor)
                .findFirst();
        if (removed.isPresent()) {
            String problem = "Kubernetes has no " + kind + " in " + version + " since 1." + removed.get().minor;
            return error(
                    "apiVersion",
                    manifest,
                    "removed-api",
                    problem,
                    removed.get().advice());
        }
        String missing = "there is no " + Shown.name(kind) + " in this version";
        if (since.isPresent()) {
            String hint = "Kubernetes has it from 1." + since.getAsInt() + " on.";
            return error("apiVersion", manifest, "unknown-api", missing, hint);
        }
        Optional<String> home = versionOf(kind);
        boolean isList = kind.endsWith("List")
                && versionOf(kind.replaceFirst("List$", "")).isPresent();
        if (isOfKubernetes(version) && !isPreview(version) && !isList) {
            List<String> others = kinds.getOrDefault(version, List.of());
            if (!others.isEmpty() && home.isEmpty()) {
                String hint = SimilarWord.didYouMean(kind, others).orElseGet(() -> similarKind(kind));
                return error("kind", manifest, "unknown-kind", version + " has no " + Shown.name(kind), hint);
            }
            String hint = home.map(other -> "Write " + other + ".").orElseGet(() -> similarKind(kind));
            return error("apiVersion", manifest, "unknown-api", missing, hint);
        }
        return new Finding(
                "schema/no-schema",
                Severity.INFO,
                manifest.at("kind").where(),
                "kind",
                "there is no schema for " + Shown.name(version) + " " + Shown.name(kind) + ", so it is not checked",
                home.filter(other -> isOfKubernetes(version))
                        .map(other -> "Write " + other + ".")
                        .orElse("Name a place that has one with --schema-location."));
    }

    /** Only Kubernetes itself has API groups without a dot. */
    private boolean isOfKubernetes(String version) {
        return !group(version).contains(".")
                || group(version).endsWith(".k8s.io")
                        && kinds.keySet().stream().anyMatch(each -> group(each).equals(group(version)));
    }

    private static Finding error(String key, Manifest manifest, String rule, String problem, String hint) {
        return Finding.error("schema/" + rule, manifest.at(key).where(), key, problem, hint);
    }

    /** The API version that has a kind, the preferred one first. */
    private Optional<String> versionOf(String kind) {
        return kinds.entrySet().stream()
                .filter(version -> version.getValue().contains(kind))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private String similarKind(String kind) {
        List<String> all = kinds.values().stream().flatMap(List::stream).toList();
        return SimilarWord.of(kind, all)
                .map(word -> "Did you mean '" + word + "' of " + versionOf(word).orElseThrow() + "?")
                .orElse("");
    }

    private static String group(String apiVersion) {
        return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
    }
}
