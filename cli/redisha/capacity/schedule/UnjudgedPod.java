package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.ClusterSource.Snapshot;
import redisha.capacity.schedule.Node.Taint;
import redisha.capacity.schedule.PodNeeds.ContainerNeeds;
import redisha.capacity.schedule.PodNeeds.Priority;
import redisha.cluster.ApiServer.NotListed;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.PodSpec;
import redisha.manifest.Workload;

/** What the scheduler and admission do with the pods of one workload, and redisha does not or cannot. */
final class UnjudgedPod {
    /** Volumes in a pod's spec for which the scheduler has rules of its own. */
    private static final List<String> DISKS = List.of(
            "awsElasticBlockStore",
            "gcePersistentDisk",
            "azureDisk",
            "cinder",
            "vsphereVolume",
            "portworxVolume",
            "iscsi",
            "rbd");

    /** Annotations of a namespace, with the admission plugin that reads each. Kubernetes has these plugins off by default. */
    private static final Map<String, String> PLUGINS = Map.of(
            "scheduler.alpha.kubernetes.io/node-selector", "PodNodeSelector",
            "openshift.io/node-selector", "OriginPodNodeEnvironment",
            "scheduler.alpha.kubernetes.io/defaultTolerations", "PodTolerationRestriction",
            "scheduler.alpha.kubernetes.io/tolerationsWhitelist", "PodTolerationRestriction");

    /** Labels and annotations that ask for a sidecar, beside those with "inject" in their name. */
    private static final List<String> SIDECAR_KEYS = List.of("istio.io/rev", "dapr.io/enabled");

    private final Snapshot snapshot;
    private final Cluster cluster;
    private final Admission admission;
    private final Workload workload;
    private final PodSpec spec;
    private final PodSet set;
    private final Pod pod;
    private final List<Node> allowed = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();

    UnjudgedPod(Snapshot snapshot, Admission admission, Workload workload, PodSet set) {
        this.snapshot = snapshot;
        this.cluster = snapshot.cluster();
        this.admission = admission;
        this.workload = workload;
        this.spec = workload.spec();
        this.set = set;
        this.pod = set.oneMore().pod();
        for (Node node : cluster.nodes()) {
            if (pod.needs().allows(node) && pod.needs().untolerated(node).isEmpty()) {
                allowed.add(node);
            }
        }
    }

    /** Each as a sentence that follows the name of the workload. */
    List<String> reasons(boolean lacksRoom, int minor) {
        operator();
        classes();
        scheduling();
        nodeFeatures();
        extendedResources();
        volumes();
        namespace();
        podSecurity(minor);
        mutators();
        otherPods(lacksRoom);
        return reasons;
    }

    private void operator() {
        if (workload.manifest().isCustom() && !ReleasePodsReader.isRollout(workload.manifest())) {
            reasons.add("spec.replicas (or 1) and the pod template are counted as they are written, but an operator may"
                    + " make more of them, and replace the pods in its own way.");
        }
    }

    private void classes() {
        String runtime = spec.at("runtimeClassName").textOrEmpty();
        if (!runtime.isEmpty() && admission.runtimeClass(spec).isEmpty()) {
            unread(
                    ClusterKind.RUNTIME_CLASSES,
                    "whether the RuntimeClass '" + runtime
                            + "' exists, and its overhead, node selector and tolerations");
        }
        if (set.isOnEachNode()
                && !pod.needs().nodeSelector().equals(spec.at("nodeSelector").texts())) {
            reasons.add("a DaemonSet also makes pods for the nodes that the RuntimeClass '" + runtime
                    + "' does not select, and these stay Pending.");
        }
        String priority = spec.at("priorityClassName").textOrEmpty();
        if (!priority.isEmpty() && admission.priorityClass(spec).isEmpty()) {
            unread(ClusterKind.PRIORITY_CLASSES, "whether the PriorityClass '" + priority + "' exists");
        }
    }

    /** Adds a reason if the objects of a kind are not known. */
    private void unread(ClusterKind kind, String what) {
        if (!cluster.knows(kind)) {
            NotListed why =
                    snapshot.unread().getOrDefault(kind, new NotListed("--nodes says nothing about them", "", false));
            boolean said =
                    snapshot.notes().stream().anyMatch(note -> note.hint().equals(why.hint()));
            reasons.add((what + " (" + kind.list.plural() + ": " + why.reason() + "). " + (said ? "" : why.hint()))
                    .strip());
        }
    }

    private void scheduling() {
        String scheduler = spec.at("schedulerName").textOr("default-scheduler");
        if (!scheduler.equals("default-scheduler")) {
            reasons.add("schedulerName is '" + scheduler + "', but the answer is that of the default scheduler.");
        }
        if (!spec.at("schedulingGates").isEmptyOrAbsent()) {
            reasons.add("the pods wait until a controller removes their schedulingGates: "
                    + names(spec.at("schedulingGates")) + ".");
        }
        if (!spec.at("resourceClaims").isEmptyOrAbsent()) {
            reasons.add("whether a node has the devices for their resourceClaims: " + names(spec.at("resourceClaims"))
                    + ".");
        }
        if (spec.at("schedulingGroup").exists() || spec.at("workloadRef").exists()) {
            reasons.add("the pods belong to a scheduling group, which may be placed only as a whole.");
        }
        for (Field toleration : spec.at("tolerations").items()) {
            if (List.of("Gt", "Lt").contains(toleration.at("operator").textOrEmpty())) {
                reasons.add("a toleration with the operator Gt or Lt is read as one with Equal.");
            }
        }
    }

    private static String names(Field list) {
        return NotJudged.names(
                list.items().stream().map(each -> each.at("name").written()).toList());
    }

    private void nodeFeatures() {
        boolean restartsAll = false;
        for (Container container : spec.allContainers()) {
            for (Field rule : container.at("restartPolicyRules").items()) {
                restartsAll |= rule.at("action").textOrEmpty().equals("RestartAllContainers");
            }
        }
        if (restartsAll
                || spec.at("hostNetwork").isTrue() && spec.at("hostUsers").isFalse()) {
            reasons.add("whether the nodes declare the feature that "
                    + (restartsAll ? "RestartAllContainers" : "hostNetwork without hostUsers") + " needs.");
        }
        String system = spec.at("os", "name").textOrEmpty();
        for (Node node : system.isEmpty() ? List.<Node>of() : allowed) {
            if (!node.labels().getOrDefault("kubernetes.io/os", system).equals(system)) {
                reasons.add("os.name is " + system + ", and the scheduler may choose a node of another system, which"
                        + " rejects the pod. Select the label kubernetes.io/os.");
                return;
            }
        }
    }

    private void extendedResources() {
        for (String resource : pod.needs().requests().amounts().keySet()) {
            if (!resource.contains("/")) {
                continue;
            }
            if (cluster.nodes().stream().noneMatch(node -> node.allocatable().has(resource))) {
                reasons.add("no node has " + resource + ", but a DeviceClass may provide it.");
            }
            if (cluster.nodes().stream()
                    .flatMap(node -> pod.needs().untolerated(node).stream())
                    .map(Taint::key)
                    .anyMatch(resource::equals)) {
                reasons.add("the admission plugin ExtendedResourceToleration, if it is on, lets the pods tolerate the"
                        + " taint " + resource + ".");
            }
        }
    }

    private void volumes() {
        for (Field volume : spec.volumes()) {
            for (String type : DISKS) {
                if (volume.at(type).exists()) {
                    reasons.add("whether the " + type + " volume '"
                            + volume.at("name").written() + "' is in use, or one too many for its node.");
                }
            }
        }
        if (pod.claims().isEmpty() || !cluster.knows(ClusterKind.STORAGE_CLASSES)) {
            return;
        }
        Volumes volumes = new Volumes(cluster);
        for (Claim claim : set.oneMore().claims()) {
            volumes.add(claim);
        }
        for (String name : pod.claims()) {
            Claim claim = volumes.claim(pod, name);
            if (claim != null && !volumes.driver(claim).isEmpty()) {
                driver(volumes.driver(claim));
            }
        }
    }

    private void driver(String driver) {
        unread(ClusterKind.CSI_NODES, "how many volumes of " + driver + " a node can attach");
        String room = "whether " + driver + " has enough free storage";
        if (cluster.drivers().reporting().contains(driver)) {
            unread(ClusterKind.STORAGE_CAPACITIES, room);
        } else if (cluster.knows(ClusterKind.CSI_NODES)) {
            unread(ClusterKind.CSI_DRIVERS, room);
        }
        List<String> without = allowed.stream()
                .filter(node -> !node.allocatable().has(StorageDrivers.limitOf(driver)))
                .map(Node::name)
                .toList();
        // If no node has it, the provisioner may be no CSI driver at all.
        if (!without.isEmpty() && without.size() < allowed.size()) {
            reasons.add("the driver " + driver + " does not run on " + NotJudged.names(without)
                    + ". The scheduler may choose such a node, where the pod does not start.");
        }
    }

    private void namespace() {
        for (Map.Entry<String, String> annotation :
                admission.annotationsOf(set.namespace()).entrySet()) {
            if (PLUGINS.containsKey(annotation.getKey())
                    && !annotation.getValue().isEmpty()) {
                reasons.add("the admission plugin " + PLUGINS.get(annotation.getKey())
                        + ", if it is on, applies the namespace's annotation " + annotation + ".");
            }
        }
    }

    private void podSecurity(int minor) {
        String refusal = admission.securityRefusal(workload, set.namespace(), minor);
        if (!refusal.isEmpty() && admission.mayChange(workload, set.namespace())) {
            reasons.add("unless the cluster changes them first, " + refusal + ".");
        }
    }

    private void mutators() {
        List<String> asked = admission.mutatorsOf(set.namespace(), pod.labels());
        if (!asked.isEmpty()) {
            reasons.add("new pods may get sidecars, requests or selectors from " + NotJudged.names(asked) + ".");
        }
        List<String> signs = signsOfInjection();
        if (!signs.isEmpty()) {
            reasons.add(
                    "a webhook may inject a sidecar, whose requests are not counted: " + NotJudged.names(signs) + ".");
        }
        // An export prints nothing for a cluster without webhooks, so only a refusal to list them says something.
        for (ClusterKind kind : List.of(ClusterKind.WEBHOOKS, ClusterKind.POLICIES)) {
            if (snapshot.unread().containsKey(kind)
                    && snapshot.unread().get(kind).forbidden()) {
                unread(kind, "whether a webhook or policy changes new pods");
                return;
            }
        }
    }

    private List<String> signsOfInjection() {
        Map<String, String> marks = new TreeMap<>(admission.labelsOf(set.namespace()));
        marks.putAll(admission.annotationsOf(set.namespace()));
        marks.putAll(workload.labels());
        marks.putAll(workload.template().at("metadata", "annotations").texts());
        List<String> signs = new ArrayList<>();
        for (Map.Entry<String, String> mark : marks.entrySet()) {
            if ((mark.getKey().contains("inject") || SIDECAR_KEYS.contains(mark.getKey()))
                    && !List.of("false", "disabled").contains(mark.getValue())) {
                signs.add(mark.getKey());
            }
        }
        return signs;
    }

    private void otherPods(boolean lacksRoom) {
        Priority own = pod.needs().admitted().priority();
        Set<String> extra = new TreeSet<>();
        Set<String> reserved = new TreeSet<>();
        int lower = 0;
        for (Pod other : cluster.pods()) {
            Priority theirs = other.needs().admitted().priority();
            if (other.state() != Pod.State.ACTIVE) {
                continue;
            }
            if (set.owns(other)) {
                extra.addAll(containerNames(other));
            } else if (other.holdsNode()) {
                lower += theirs.value() < own.value() ? 1 : 0;
            } else if (!theirs.nominatedNode().isEmpty() && theirs.value() >= own.value()) {
                reserved.add(theirs.nominatedNode());
            }
        }
        extra.removeAll(containerNames(pod));
        if (!extra.isEmpty()) {
            reasons.add("the pods that run have containers which the template lacks, and a webhook may add them again: "
                    + NotJudged.names(List.copyOf(extra)) + ".");
        }
        if (!reserved.isEmpty()) {
            reasons.add("the scheduler keeps room on " + NotJudged.names(List.copyOf(reserved))
                    + " for pods that wait (nominatedNodeName).");
        }
        if (lacksRoom && own.preempts() && lower > 0) {
            reasons.add("preemption may make room: with the priority " + own.value() + ", the pods may evict " + lower
                    + " of a lower one.");
        }
    }

    private static List<String> containerNames(Pod pod) {
        return pod.needs().containers().stream().map(ContainerNeeds::name).toList();
    }
}
