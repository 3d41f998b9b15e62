package redisha.manifest;

import java.util.Set;
import java.util.regex.Pattern;

/** What is known about common custom resources without a schema of theirs. */
public final class CustomResources {
    private static final Pattern GROUPS_WITHOUT_PODS =
            Pattern.compile("(.*\\.)?(cert-manager\\.io|external-secrets\\.io"
                    + "|bitnami\\.com|secrets-store\\.csi\\.x-k8s\\.io|(networking|security|telemetry)\\.istio\\.io|linkerd\\.io"
                    + "|cilium\\.io|projectcalico\\.org|traefik\\.io|(route|security)\\.openshift\\.io"
                    + "|(source|image|notification)\\.toolkit\\.fluxcd\\.io)");

    private static final Set<String> KINDS_WITHOUT_PODS =
            Set.of("ServiceMonitor", "PodMonitor", "PrometheusRule", "Probe", "AnalysisTemplate", "AppProject");

    private CustomResources() {}

    /** Whether it only holds settings. For any other, an operator may make pods, Services and accounts. */
    public static boolean makesNoPods(Manifest object) {
        return KINDS_WITHOUT_PODS.contains(object.kind())
                || GROUPS_WITHOUT_PODS.matcher(object.group()).matches();
    }

    /** Whether an object may bring objects or labels of pods into a namespace, beyond those that it shows. */
    public static boolean mayMakeObjects(Manifest object, String namespace) {
        if (Workload.borrowsTemplate(object)
                || labelsPodsByStage(object)
                || object.kind().equals("Gateway")) {
            return Manifests.sameNamespace(object.namespace(), namespace);
        }
        boolean isKnown = !object.isCustom()
                || makesNoPods(object)
                || object.kind().equals("ScaledObject")
                || Workload.of(object).filter(Workload::hasCompleteTemplate).isPresent();
        // Flux and Argo CD can install into other namespaces than their own.
        return !isKnown
                && (object.group().matches("argoproj\\.io|.*\\.fluxcd\\.io")
                        || Manifests.sameNamespace(object.namespace(), namespace));
    }

    /** A Rollout can give more labels to its pods, such as those of canaryMetadata. */
    private static boolean labelsPodsByStage(Manifest object) {
        return object.at("spec", "strategy").entries().values().stream()
                .flatMap(strategy -> strategy.entries().keySet().stream())
                .anyMatch(key -> key.endsWith("Metadata"));
    }
}
