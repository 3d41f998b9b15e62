package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import redisha.capacity.schedule.Cluster.Claim;
import redisha.capacity.schedule.Reason.Refusal;

/**
 * A cluster in which pods are created and deleted. The cost of each change depends on the pod, not on the size of the
 * cluster, so that a large one can be asked many questions.
 */
public final class ClusterState {
    private final Cluster cluster;
    private final List<NodeState> nodes = new ArrayList<>();
    private final Map<String, NodeState> byName = new HashMap<>();
    private final PodCounts counts;
    private final Volumes volumes;
    private final Quotas quotas;
    private IntUnaryOperator choice = count -> 0;

    /** Pods on unknown nodes are ignored. */
    public ClusterState(Cluster cluster) {
        this.cluster = cluster;
        cluster.nodes().stream()
                .sorted(Comparator.comparing(Node::name))
                .forEach(node -> nodes.add(new NodeState(nodes.size(), node)));
        nodes.forEach(node -> byName.put(node.name(), node));
        this.counts = new PodCounts(cluster, nodes);
        this.volumes = new Volumes(cluster);
        this.quotas = new Quotas(cluster.quotas(), volumes);
        cluster.pods().stream()
                .filter(pod -> pod.holdsNode() && byName.containsKey(pod.nodeName()))
                .forEach(pod -> arrive(pod, byName.get(pod.nodeName())));
    }

    public Cluster cluster() {
        return cluster;
    }

    /** The nodes, lost ones too, sorted by name. */
    public List<NodeState> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /** A node, null when there is none of that name. */
    public NodeState node(String name) {
        return byName.get(name);
    }

    /** @param from decides from now on where Kubernetes chooses at random: for a number of choices, the index of one */
    public void choose(IntUnaryOperator from) {
        choice = from;
    }

    int choice(int count) {
        return choice.applyAsInt(count);
    }

    /**
     * Why the API server would not create a pod, in the words of the server; empty when it would.
     *
     * @param claims those that are created for the pod
     */
    public Optional<Refusal> refusal(Pod pod, List<Claim> claims) {
        List<Claim> made = claims.stream().filter(claim -> !volumes.has(claim)).toList();
        return pod.needs()
                .admitted()
                .refusal()
                .map(refusal -> refusal.after("pods \"" + pod.name() + "\" is forbidden: "))
                .or(() -> LimitRange.refusal(cluster.limitRangesOf(pod.namespace()), pod, made))
                .or(() -> quotas.refusal(pod, made));
    }

    /** Why the API server would not create the pod of a job beside the pods that there are now; empty when it would. */
    public Optional<Refusal> refusal(JobPod job) {
        List<Pod> runs = cluster.pods().stream().filter(job::isRun).toList();
        runs.forEach(run -> quotas.changed(run, List.of(), -1));
        Optional<Refusal> refusal = refusal(job.wanted().pod(), job.wanted().claims());
        runs.forEach(run -> quotas.changed(run, List.of(), 1));
        return refusal.filter(each -> job.besideRelease() || each.reason() != Reason.QUOTA_EXCEEDED);
    }

    /** Creates a claim unless one of its name exists: a StatefulSet uses the claims of an earlier install again. */
    public void claim(Claim claim) {
        volumes.add(claim);
    }

    /** Creates a pod with its claims; it has no node yet. */
    public void create(Pod pod, List<Claim> claims) {
        List<Claim> made = claims.stream().filter(claim -> !volumes.has(claim)).toList();
        made.forEach(this::claim);
        volumes.bindAtOnce(pod, this);
        quotas.changed(pod, made, 1);
    }

    /** Puts a pod on a node; its claims get volumes there. */
    public Pod bind(Pod pod, NodeState node) {
        Pod bound = pod.on(node.name());
        arrive(bound, node);
        return bound;
    }

    /** Frees the volumes that a pod's claims got together with the pod. */
    public void forget(Pod pod) {
        volumes.forget(pod);
    }

    /** Deletes a pod; its claims stay. */
    public void delete(Pod pod) {
        leave(pod);
        quotas.changed(pod, List.of(), -1);
    }

    /**
     * A node stops answering. Kubernetes keeps it with a taint, and its pods stay Terminating; the result is what ran on it.
     */
    public List<Pod> lose(String name) {
        NodeState node = byName.get(name);
        List<Pod> pods = evict(name, pod -> true);
        node.lost(true);
        pods.forEach(pod -> arrive(pod.terminating(), node));
        return pods;
    }

    /** Takes pods from a node, and returns them. */
    public List<Pod> evict(String name, Predicate<Pod> which) {
        List<Pod> pods = byName.get(name).pods().stream().filter(which).toList();
        pods.forEach(this::leave);
        return pods;
    }

    /** Brings a node back, or only these pods on it. */
    public void recover(String name, List<Pod> pods) {
        NodeState node = byName.get(name);
        node.lost(false);
        pods.forEach(pod -> arrive(pod, node));
    }

    /** Changes a node, for instance cordons it; the result is the node as it was. */
    public Node replace(Node node) {
        NodeState info = byName.get(node.name());
        Node before = info.node();
        info.become(node);
        return before;
    }

    /** What the pods and claims that there are now take of a quota. */
    public Resources used(Cluster.Quota quota) {
        return quotas.used(quota);
    }

    PodCounts counts() {
        return counts;
    }

    Volumes volumes() {
        return volumes;
    }

    private void arrive(Pod pod, NodeState node) {
        node.add(pod);
        counts.changed(pod, node, 1);
        volumes.mount(pod, node);
    }

    private void leave(Pod pod) {
        NodeState node = byName.get(pod.nodeName());
        if (node != null && node.remove(pod)) {
            counts.changed(pod, node, -1);
            volumes.unmount(pod);
        }
    }
}
