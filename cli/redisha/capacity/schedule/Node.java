package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redisha.manifest.Manifest;

/**
 * A node.
 *
 * @param unschedulable cordoned
 * @param allocatable what pods may ask for, {@code pods} among it
 */
public record Node(
        String name, Map<String, String> labels, List<Taint> taints, boolean unschedulable, Resources allocatable) {

    /** The label that has another value on each node. */
    public static final String HOSTNAME = "kubernetes.io/hostname";

    public static final String ZONE = "topology.kubernetes.io/zone";
    public static final String REGION = "topology.kubernetes.io/region";

    /** Keeps pods that do not tolerate it away from a node. */
    public record Taint(String key, String value, String effect) {
        /** What a cordoned node has. */
        public static final Taint UNSCHEDULABLE = new Taint("node.kubernetes.io/unschedulable", "", "NoSchedule");

        /** What a node has that no longer answers. */
        static final Taint UNREACHABLE = new Taint("node.kubernetes.io/unreachable", "", "NoSchedule");

        /** Kubernetes sets these taints on nodes with problems and on nodes that are about to be removed. */
        public boolean isOfCondition() {
            return key.startsWith("node.kubernetes.io/");
        }

        /** Whether it is binding: {@code PreferNoSchedule} is only a preference. */
        public boolean isBinding() {
            return !effect.equals("PreferNoSchedule");
        }

        /** {@code {node-role.kubernetes.io/control-plane: }}, as the scheduler's events write it. */
        @Override
        public String toString() {
            return "{" + key + ": " + value + "}";
        }
    }

    /** @throws redisha.finding.UserError when an amount cannot be understood */
    public static Node of(Manifest node) {
        return new Node(
                node.name(),
                node.at("metadata", "labels").texts(),
                node.at("spec", "taints").items().stream()
                        .map(taint -> new Taint(
                                taint.at("key").textOrEmpty(),
                                taint.at("value").textOrEmpty(),
                                taint.at("effect").textOrEmpty()))
                        .toList(),
                node.at("spec", "unschedulable").isTrue(),
                Resources.at(node.at("status", "allocatable")));
    }

    /** The same node, closed for new pods, as {@code kubectl cordon} leaves it. */
    public Node cordoned() {
        List<Taint> all = new ArrayList<>(taints);
        if (!all.contains(Taint.UNSCHEDULABLE)) {
            all.add(Taint.UNSCHEDULABLE);
        }
        return new Node(name, labels, all, true, allocatable);
    }

    /** The same node after it has stopped answering. */
    Node unreachable() {
        List<Taint> all = new ArrayList<>(taints);
        all.add(Taint.UNREACHABLE);
        return new Node(name, labels, all, unschedulable, allocatable);
    }

    /** The same node, open again. */
    public Node uncordoned() {
        List<Taint> others = taints.stream()
                .filter(taint -> !taint.equals(Taint.UNSCHEDULABLE))
                .toList();
        return new Node(name, labels, others, false, allocatable);
    }
}
