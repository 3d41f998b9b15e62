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
}
