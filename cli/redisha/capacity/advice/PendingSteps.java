package redisha.capacity.advice;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.Capacity;
import redisha.capacity.Install;
import redisha.capacity.NodeLoss;
import redisha.capacity.Question;
import redisha.capacity.Rollout;
import redisha.capacity.advice.ValuesChanges.Pods;
import redisha.capacity.schedule.JobPod;
import redisha.capacity.schedule.Pod;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.PodSet;
import redisha.capacity.schedule.Reason;
import redisha.capacity.schedule.ReleasePods;

/**
 * What ends each reason for which a pod stays Pending. Unlike {@link Advice}, a step has not been tried, and another reason
 * may lie behind the one that it ends.
 */
public final class PendingSteps {
    private static final int MOST_NODES = 3;
    private static final String ANY_NODE = "NODE";

    private final ReleasePods release;

    /**
     * @param question where the pod stays Pending
     * @param step the values key, or the command
     */
    public record Step(Question question, Reason reason, String step) {}

    public PendingSteps(ReleaseInCluster given) {
        this.release = given.release().in(given.cluster());
    }

    /** Why pods stay Pending at the install or in the next rollout, and why jobs are refused. */
    static Set<Reason> reasons(Capacity capacity) {
        Stream<Reason> pending = Stream.concat(capacity.install().placements().stream(), stuck(capacity.rollout()))
                .flatMap(placement -> placement.reasons().stream());
        return Stream.concat(pending, capacity.install().refusedJobs().stream().map(Install.RefusedJob::reason))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Reason.class)));
    }

    private static Stream<PodPlacement> stuck(Rollout rollout) {
        return rollout.workloads().stream().map(Rollout.Step::stuck).filter(Objects::nonNull);
    }

    /** By question, the cheapest first. The steps for several losses name no node, since each loss has another. */
    public List<Step> of(Install install, Rollout rollout, List<NodeLoss> losses) {
        List<Step> steps = new ArrayList<>();
        install.placements().forEach(placement -> steps.addAll(of(Question.install, placement, true)));
        install.refusedJobs().forEach(job -> steps.add(new Step(Question.install, job.reason(), step(job))));
        stuck(rollout).forEach(placement -> steps.addAll(of(Question.rollout, placement, true)));
        losses.stream()
                .flatMap(loss -> loss.moved().stream())
                .forEach(placement -> steps.addAll(of(Question.survive, placement, losses.size() == 1)));
        return steps.stream()
                .distinct()
                .sorted(Comparator.comparing(Step::question).thenComparing(Step::reason))
                .toList();
    }

    private List<Step> of(Question question, PodPlacement placement, boolean namesNodes) {
        List<Step> steps = new ArrayList<>();
        for (Reason reason : placement.reasons()) {
            String nodes = placement.refusals().entrySet().stream()
                    .filter(node -> namesNodes && node.getValue().stream().anyMatch(each -> each.reason() == reason))
                    .limit(MOST_NODES)
                    .map(node -> node.getKey())
                    .collect(Collectors.joining(" "));
            PodSet set = setOf(placement.pod());
            steps.add(new Step(question, reason, step(reason, set, nodes.isEmpty() ? ANY_NODE : nodes)));
        }
        return steps;
    }

    private PodSet setOf(String pod) {
        return release.sets().stream()
                .filter(set -> Stream.concat(set.pods().stream(), set.next().stream())
                        .map(PodSet.NewPod::pod)
                        .map(Pod::id)
                        .anyMatch(pod::equals))
                .findFirst()
                .orElseThrow();
    }

    private String step(Install.RefusedJob refused) {
        JobPod job = release.jobs().stream()
                .filter(each -> each.workload().equals(refused.workload()))
                .findFirst()
                .orElseThrow();
        String resources =
                AcceptedAmounts.key(job).map(key -> key + ".resources").orElse("the resources of " + job.workload());
        return text(refused.reason())
                .replace("{pods}", "")
                .replace("{resources}", resources)
                .replace("{namespace}", job.wanted().pod().namespace());
    }

    private static String step(Reason reason, PodSet set, String nodes) {
        Pods pods = Pods.of(set.role());
        return text(reason)
                .replace("{pods}", pods.key(""))
                .replace(
                        "{resources}",
                        pods == Pods.PROXY
                                ? "haproxy.resources and haproxy.init.resources"
                                : "redis.resources, sentinel.resources, splitBrainDetection.resources,"
                                        + " exporter.resources and init.resources")
                .replace("{namespace}", set.namespace())
                .replace("{nodes}", nodes);
    }

    /** The switch has no default, so that a new reason does not compile without its step. */
    private static String text(Reason reason) {
        return switch (reason) {
            case CORDONED -> "kubectl uncordon {nodes}";
            case NODE_DOWN ->
                "Bring the node back; kubectl describe node {nodes} says what is wrong."
                        + " If it is gone for good and the machine is off: kubectl delete node NODE";
            case PRIORITY_CLASS ->
                "Set {pods}priorityClassName to a name from kubectl get priorityclass, or create the class.";
            case RUNTIME_CLASS -> "Set runtimeClassName to a name from kubectl get runtimeclass, or remove it.";
            case RUNTIME_CONFLICT ->
                "Remove from {pods}nodeSelector, or from the pod's overhead, what the RuntimeClass sets itself.";
            case QUOTA_NEEDS_AMOUNTS -> "Give each container the amounts that the quota names, in {resources}.";
            case REQUEST_ABOVE_LIMIT -> "Give the container a limit that is no less than its request, in {resources}.";
            case LIMIT_RANGE ->
                "Keep {resources} within the bounds, or widen those: kubectl edit limitrange -n {namespace}";
            case CLAIM_SIZE ->
                "Before the install, set persistentVolume.size within the bounds."
                        + " Or widen those: kubectl edit limitrange -n {namespace}";
            case QUOTA_EXCEEDED ->
                "If it is the CPU or the memory, lower {resources}. Or raise the quota: kubectl edit resourcequota -n {namespace}";
            case POD_SECURITY ->
                "Remove what is named, as from {pods}containerSecurityContext. Or lower the level: kubectl label"
                        + " --overwrite namespace {namespace} pod-security.kubernetes.io/enforce=LEVEL";
            case CLAIM_MISSING -> "Create the PVC, or name one from kubectl get pvc -n {namespace} in extraVolumes.";
            case CLAIM_UNBOUND ->
                "Before the install, set persistentVolume.storageClass to a name from kubectl get storageclass."
                        + " A PVC keeps its class, so afterwards create that class, or a PersistentVolume.";
            case NO_VOLUME ->
                "Create a PersistentVolume of the PVC's class and size for {nodes}. Before the install,"
                        + " another persistentVolume.storageClass or a smaller persistentVolume.size may do.";
            case NO_STORAGE ->
                "Add storage to the pool that kubectl get csistoragecapacities -A shows. Before the install,"
                        + " another persistentVolume.storageClass or a smaller persistentVolume.size may do.";
            case VOLUME_IN_USE, VOLUME_ATTACHED ->
                "Give each pod a PVC of its own, or stop the pod that kubectl describe pvc -n {namespace}"
                        + " shows under Used By.";
            case VOLUME_MISSING ->
                "Create the PersistentVolume again that kubectl get pvc -n {namespace} shows for the PVC.";
            case VOLUME_ELSEWHERE, VOLUME_ZONE ->
                "Bring back or add a node that can mount the volume; kubectl describe pv shows where it is."
                        + " If that node is gone for good, or another member needs it, only a new volume helps, which erases"
                        + " the member's data: docs/runbook.md#a-pod-is-pending";
            case NO_NODES -> "Add a node; kubectl get nodes shows it when it has joined.";
            case TOO_MANY_PODS -> "Add a node, or move other pods away; kubectl describe node {nodes} lists them.";
            case TOO_MANY_VOLUMES ->
                "Add a node, or move pods with volumes away; kubectl get volumeattachments lists the volumes.";
            case PORTS ->
                "Add a node, or remove the hostPort from extraContainers or from the pod that has the port;"
                        + " kubectl describe node {nodes} lists the pods.";
            case TAINT -> "Add the taint to {pods}tolerations; kubectl describe node {nodes} shows it.";
            case NODE_SELECTOR ->
                "Correct {pods}nodeSelector or the nodeAffinity in {pods}additionalAffinities or {pods}affinity."
                        + " Or label nodes: kubectl label node NODE KEY=VALUE";
            case NODE_NAME -> "Remove nodeName from the pod template, or take a name from kubectl get nodes.";
            case RESOURCES -> "Add a node that is large enough, or lower the requests in {resources}.";
            case SPREAD_LABEL ->
                "Give the nodes the label of {pods}topologySpreadConstraints.topologyKey:"
                        + " kubectl label node {nodes} KEY=VALUE";
            case SPREAD ->
                "Add a node where the fewest pods run, or set"
                        + " {pods}topologySpreadConstraints.whenUnsatisfiable=ScheduleAnyway.";
            case POD_AFFINITY ->
                "Start the pods that the podAffinity in {pods}additionalAffinities or {pods}affinity selects,"
                        + " or remove it.";
            case ANTI_AFFINITY ->
                "Add a node. With {pods}hardAntiAffinity=false pods share a node instead, and its loss takes them together."
                        + " A podAntiAffinity of your own is in"
                        + " {pods}affinity or {pods}additionalAffinities.";
            case ANTI_AFFINITY_OF_OTHERS ->
                "Add a node, or move away the pod whose podAntiAffinity selects these pods;"
                        + " kubectl describe node {nodes} lists the pods.";
        };
    }
}
