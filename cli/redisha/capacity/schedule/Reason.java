package redisha.capacity.schedule;

import java.util.List;

/** Every reason for which a pod gets no node, those that are cheapest to end first. */
public enum Reason {
    CORDONED("node(s) were unschedulable"),
    /** A taint by which Kubernetes says that something is wrong with a node. */
    NODE_DOWN("node(s) had untolerated taint(s)"),
    PRIORITY_CLASS("the PriorityClass does not exist"),
    RUNTIME_CLASS("the RuntimeClass does not exist"),
    RUNTIME_CONFLICT("the pod contradicts its RuntimeClass"),
    QUOTA_NEEDS_AMOUNTS("a quota demands requests or limits"),
    REQUEST_ABOVE_LIMIT("a request is above its limit"),
    LIMIT_RANGE("a LimitRange refuses the pod"),
    CLAIM_SIZE("a LimitRange refuses the PVC"),
    QUOTA_EXCEEDED("a quota is exceeded"),
    POD_SECURITY("Pod Security refuses the pod"),
    CLAIM_MISSING("a PVC does not exist"),
    CLAIM_UNBOUND("pod has unbound immediate PersistentVolumeClaims"),
    NO_VOLUME("node(s) didn't find available persistent volumes to bind"),
    NO_STORAGE("node(s) did not have enough free storage"),
    VOLUME_IN_USE("node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by"
            + " another pod"),
    VOLUME_ATTACHED("Multi-Attach error for volume already used by pod(s) on another node"),
    VOLUME_MISSING("node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)"),
    VOLUME_ELSEWHERE("node(s) didn't match PersistentVolume's node affinity"),
    VOLUME_ZONE("node(s) had no available volume zone"),
    NO_NODES("no nodes available to schedule pods"),
    TOO_MANY_PODS("Too many pods"),
    TOO_MANY_VOLUMES("node(s) exceed max volume count"),
    PORTS("node(s) didn't have free ports for the requested pod ports"),
    TAINT("node(s) had untolerated taint(s)"),
    NODE_SELECTOR("node(s) didn't match Pod's node affinity/selector"),
    NODE_NAME("node(s) didn't match the requested node name"),
    RESOURCES("Insufficient resources"),
    SPREAD_LABEL("node(s) didn't match pod topology spread constraints (missing required label)"),
    SPREAD("node(s) didn't match pod topology spread constraints"),
    POD_AFFINITY("node(s) didn't match pod affinity rules"),
    ANTI_AFFINITY("node(s) didn't match pod anti-affinity rules"),
    ANTI_AFFINITY_OF_OTHERS("node(s) didn't satisfy existing pods anti-affinity rules");

    /**
     * A reason in one case.
     *
     * @param text in the words of the scheduler or the API server
     */
    public record Refusal(Reason reason, String text) {

        Refusal after(String start) {
            return new Refusal(reason, start + text);
        }
    }

    private final String words;
    private final List<Refusal> alone;

    Reason(String words) {
        this.words = words;
        this.alone = List.of(new Refusal(this, words));
    }

    /** The scheduler's words where they are always the same; otherwise a summary. */
    public String words() {
        return words;
    }

    /** As the only refusal of a node. */
    List<Refusal> alone() {
        return alone;
    }

    Refusal saying(String text) {
        return new Refusal(this, text);
    }
}
