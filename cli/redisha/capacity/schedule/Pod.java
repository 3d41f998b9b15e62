package redisha.capacity.schedule;

import java.util.List;
import java.util.Map;

/**
 * A pod, running or wanted.
 *
 * @param nodeName the node that it is bound to, or that its spec names; else empty
 * @param owner {@code StatefulSet/redis}, its controller; empty for a pod without one
 * @param labels one map for all pods with equal labels; not to be changed
 * @param claims names of the PersistentVolumeClaims it mounts, in its namespace
 */
public record Pod(
        String namespace,
        String name,
        String nodeName,
        String owner,
        Map<String, String> labels,
        State state,
        PodNeeds needs,
        List<String> claims) {

    /** Whether a pod still uses its node. */
    public enum State {
        ACTIVE,
        /** It has a deletion timestamp and still uses its resources. */
        TERMINATING,
        /** Succeeded or Failed: it uses nothing any more. */
        TERMINATED
    }

    /** Whether it uses resources of a node. */
    public boolean holdsNode() {
        return state != State.TERMINATED && !nodeName.isEmpty();
    }

    /** A DaemonSet makes it for one node, which it never leaves. */
    public boolean isOfDaemonSet() {
        return owner.startsWith("DaemonSet/");
    }

    public Pod on(String node) {
        return new Pod(namespace, name, node, owner, labels, state, needs, claims);
    }

    Pod terminating() {
        return new Pod(namespace, name, nodeName, owner, labels, State.TERMINATING, needs, claims);
    }

    /** {@code namespace/name}. */
    public String id() {
        return namespace + "/" + name;
    }
}
