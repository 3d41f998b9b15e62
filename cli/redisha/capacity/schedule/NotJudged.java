package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import redisha.capacity.schedule.Cluster.Quota;
import redisha.capacity.schedule.ClusterSource.Snapshot;
import redisha.manifest.CustomResources;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Workload;

/**
 * What an answer leaves out although the input shows that it matters. This class looks at the objects of a release, and
 * {@link UnjudgedPod} at the pods that are counted. docs/reference/capacity.md has the table.
 */
public final class NotJudged {
    /** The kinds whose number a quota may limit, by its name for them without {@code count/}. */
    private static final Map<String, String> COUNTED_KINDS = Map.of(
            "services", "Service",
            "configmaps", "ConfigMap",
            "secrets", "Secret",
            "persistentvolumeclaims", "PersistentVolumeClaim",
            "serviceaccounts", "ServiceAccount",
            "statefulsets.apps", "StatefulSet",
            "deployments.apps", "Deployment",
            "daemonsets.apps", "DaemonSet");

    /** The other kinds that a release may have in Kubernetes' groups without a dot, which hold all its workloads. */
    private static final Set<String> KINDS_WITHOUT_PODS = Set.of(
            "ConfigMap",
            "ControllerRevision",
            "Endpoints",
            "Event",
            "HorizontalPodAutoscaler",
            "Namespace",
            "Node",
            "PodTemplate",
            "Secret",
            "Service",
            "ServiceAccount");

    /** The keys that decide how many pods there are, what they need and where they may run. */
    private static final Pattern DECIDING_KEY = Pattern.compile(
            "\\.(replicas|resources|hostPort|nodeName|nodeSelector|affinity|tolerations|topologySpreadConstraints"
                    + "|strategy|updateStrategy|minAvailable|maxUnavailable)\\b");

    private static final int MOST_NAMES = 5;

    private final Snapshot snapshot;
    private final ReleasePods release;
    private final Map<String, Set<String>> objectsByReason = new LinkedHashMap<>();

    private NotJudged(Snapshot snapshot, ReleasePods release) {
        this.snapshot = snapshot;
        this.release = release;
    }

    /**
     * One sentence for each reason, with the objects that it is about.
     *
     * @param lacksRoom some answer is not "fits", so that it matters whether other pods would give way
     */
    public static List<String> of(Snapshot snapshot, ReleasePods release, boolean lacksRoom) {
        return new NotJudged(snapshot, release).sentences(lacksRoom);
    }

    private List<String> sentences(boolean lacksRoom) {
        Manifests all = new Manifests(release.manifests());
        Admission admission = snapshot.cluster().admission().with(release.manifests());
        for (Manifest object : release.manifests()) {
            Optional<Workload> counted = ReleasePodsReader.counted(object, all);
            if (counted.isPresent()) {
                PodSet set = setOf(object).orElseThrow();
                for (String reason :
                        new UnjudgedPod(snapshot, admission, counted.get(), set).reasons(lacksRoom, release.minor())) {
                    add(reason, set.id());
                }
                add(placeholders(object), set.id());
            } else if (!object.at("metadata", "annotations", "helm.sh/hook")
                    .textOrEmpty()
                    .startsWith("test")) {
                add(uncounted(object), object.id());
            }
        }
        for (Quota quota : snapshot.cluster().quotas()) {
            if (release.sets().stream().anyMatch(set -> set.namespace().equals(quota.namespace()))) {
                add(exceeded(quota), "ResourceQuota/" + quota.namespace() + "/" + quota.name());
            }
        }
        List<String> sentences = new ArrayList<>();
        for (Map.Entry<String, Set<String>> each : objectsByReason.entrySet()) {
            sentences.add("not judged for " + names(List.copyOf(each.getValue())) + ": " + each.getKey());
        }
        return sentences;
    }

    private void add(String reason, String object) {
        if (!reason.isEmpty()) {
            objectsByReason
                    .computeIfAbsent(reason, key -> new LinkedHashSet<>())
                    .add(object);
        }
    }

    /** {@code a, b, c, d, e and 3 more}. */
    static String names(List<String> all) {
        return all.size() <= MOST_NAMES
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, MOST_NAMES)) + " and " + (all.size() - MOST_NAMES) + " more";
    }

    private Optional<PodSet> setOf(Manifest object) {
        for (PodSet set : release.sets()) {
            if (set.kind().equals(object.kind())
                    && set.name().equals(object.name())
                    && Manifests.sameNamespace(set.namespace(), object.namespace())) {
                return Optional.of(set);
            }
        }
        return Optional.empty();
    }

    /** How an object without counted pods may change the answer; empty when it does not. */
    private static String uncounted(Manifest object) {
        if (Workload.borrowsTemplate(object)) {
            return "its pods are not counted, since the workload that its workloadRef names is not in the manifests.";
        }
        if (ReleasePodsReader.startsJobPod(object)) {
            return "pods of jobs and hooks, and single pods, get no node here; they need room on one while they run.";
        }
        if (Workload.isWorkload(object)) {
            return "pods of jobs and hooks, and single pods, are not counted; they need room while they run.";
        }
        Field scaled = object.at("spec", "scaleTargetRef", "name");
        if (scaled.exists()) {
            return "it changes the number of pods of '" + scaled.written() + "', for which spec.replicas is counted.";
        }
        if (object.kind().equals("VerticalPodAutoscaler")) {
            return object.at("spec", "updatePolicy", "updateMode").written().equals("Off")
                    ? ""
                    : "it changes the requests of new pods.";
        }
        if (object.isCustom()) {
            return CustomResources.makesNoPods(object)
                    ? ""
                    : "an operator may make pods for it, and without a pod template they are not counted.";
        }
        return switch (object.kind()) {
            case "LimitRange", "ResourceQuota", "StorageClass", "PersistentVolume" ->
                "such an object counts only when it is in the cluster already.";
            case "PersistentVolumeClaim", "PodDisruptionBudget" -> placeholders(object);
            default ->
                object.group().contains(".") || KINDS_WITHOUT_PODS.contains(object.kind())
                        ? ""
                        : "redisha does not know this kind in " + object.apiVersion() + ", and counts no pods for it.";
        };
    }

    private static String placeholders(Manifest object) {
        List<String> paths = object.at("spec")
                .placeholders()
                .map(Field::path)
                .filter(path -> DECIDING_KEY.matcher(path).find())
                .toList();
        return paths.isEmpty()
                ? ""
                : "a placeholder stands in " + names(paths) + ", so the answer may change when it is filled in.";
    }

    /** The numbers of objects that a quota may have no room for; which of them exist already is not read. */
    private String exceeded(Quota quota) {
        if (quota.scopes().requirements().stream().anyMatch(each -> each.key().equals("VolumeAttributesClass"))) {
            return "its scope VolumeAttributesClass is not applied to the claims.";
        }
        Map<String, Integer> kinds = new TreeMap<>();
        for (Manifest object : release.manifests()) {
            if (Manifests.sameNamespace(object.namespace(), quota.namespace())) {
                kinds.put(object.kind(), kinds.getOrDefault(object.kind(), 0) + 1);
            }
        }
        List<String> parts = new ArrayList<>();
        for (String name : quota.hard().amounts().keySet()) {
            int wanted = kinds.getOrDefault(COUNTED_KINDS.getOrDefault(name.replace("count/", ""), ""), 0);
            long left = Math.max(0, quota.hard().of(name) - quota.used().of(name));
            if (wanted > left) {
                parts.add(left + " more " + name + ", and the manifests have " + wanted);
            }
        }
        return parts.isEmpty() ? "" : "it allows " + String.join("; ", parts) + ", of which some may exist already.";
    }
}
