package redisha.capacity.schedule;

import java.util.Arrays;
import java.util.Optional;
import redisha.cluster.ApiServer.ApiList;
import redisha.finding.SimilarWord;

/** The objects that the scheduler looks at, each a list of the Kubernetes API. */
public enum ClusterKind {
    NODES("Node", "", "nodes", ""),
    PODS("Pod", "", "pods", "every node counts as empty"),
    CLAIMS("PersistentVolumeClaim", "", "persistentvolumeclaims", "claims that the release left behind are not judged"),
    VOLUMES("PersistentVolume", "", "persistentvolumes", "whether a claim's volume can follow its pod is not judged"),
    STORAGE_CLASSES(
            "StorageClass",
            "storage.k8s.io",
            "storageclasses",
            "whether a volume can be made, and for which nodes, is not judged"),
    NAMESPACES("Namespace", "", "namespaces", "what a namespaceSelector of pod affinity means is not judged"),
    QUOTAS("ResourceQuota", "", "resourcequotas", "whether a quota refuses the pods is not judged"),
    LIMIT_RANGES("LimitRange", "", "limitranges", "if the cluster has some, what they change and refuse is not judged"),
    RUNTIME_CLASSES("RuntimeClass", "node.k8s.io", "runtimeclasses"),
    PRIORITY_CLASSES("PriorityClass", "scheduling.k8s.io", "priorityclasses"),
    CSI_NODES("CSINode", "storage.k8s.io", "csinodes"),
    CSI_DRIVERS("CSIDriver", "storage.k8s.io", "csidrivers"),
    STORAGE_CAPACITIES("CSIStorageCapacity", "storage.k8s.io", "csistoragecapacities"),
    WEBHOOKS("MutatingWebhookConfiguration", "admissionregistration.k8s.io", "mutatingwebhookconfigurations"),
    POLICIES("MutatingAdmissionPolicy", "admissionregistration.k8s.io", "mutatingadmissionpolicies");

    private final String kind;

    final ApiList list;

    /** What is not checked without it; a clause. */
    final String withoutIt;

    ClusterKind(String kind, String group, String plural, String withoutIt) {
        this.kind = kind;
        this.list = new ApiList(group, plural);
        this.withoutIt = withoutIt;
    }

    ClusterKind(String kind, String group, String plural) {
        this(kind, group, plural, "");
    }

    /** Whether it is missed in every answer. The others are named by {@link NotJudged} when a release depends on them. */
    boolean alwaysMatters() {
        return !withoutIt.isEmpty();
    }

    /** Other API groups have kinds of the same name, such as a Node of Longhorn. */
    static Optional<ClusterKind> of(String apiVersion, String name) {
        String group = apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
        return Arrays.stream(values())
                .filter(each -> each.kind.equals(name) && each.list.group().equals(group))
                .findFirst();
    }

    /** The kind that a name of no kind resembles, in the same API group. */
    static Optional<String> resembling(String group, String name) {
        return SimilarWord.of(
                name,
                Arrays.stream(values())
                        .filter(each -> each.list.group().equals(group))
                        .map(each -> each.kind)
                        .toList());
    }

    /** Without nodes and pods nothing can be said about a running cluster. */
    boolean isRequired() {
        return this == NODES || this == PODS;
    }
}
