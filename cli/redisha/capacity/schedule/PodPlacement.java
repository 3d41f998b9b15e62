package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import redisha.capacity.schedule.Reason.Refusal;

/**
 * The node of a pod, or why there is none for it.
 *
 * @param pod {@code namespace/name}
 * @param node empty when it stays Pending
 * @param sentence what an event of the cluster would say; empty when the pod has a node
 * @param refusals why nodes were refused, by node, even when another one was found
 * @param reasons why it stays Pending; empty when it has a node, or waits for the pod before it
 */
public record PodPlacement(
        String pod, String node, String sentence, Map<String, List<Refusal>> refusals, Set<Reason> reasons) {
    private static final String WAITING = "it is created when the pod before it runs";

    public boolean isPlaced() {
        return !node.isEmpty();
    }

    /** No node was even checked, so that no other distribution of the pods helps. */
    public boolean isHopeless() {
        return !isPlaced() && refusals.isEmpty();
    }

    /** A node is refused because the pod's existing volume cannot be mounted there. */
    public boolean isHeldByVolume() {
        return reasons.contains(Reason.VOLUME_ELSEWHERE);
    }

    /** Its controller does not create it yet. */
    public boolean isWaiting() {
        return sentence.equals(WAITING);
    }

    public static PodPlacement placed(String pod, String node, Map<String, List<Refusal>> refusals) {
        return new PodPlacement(pod, node, "", refusals, Set.of());
    }

    public static PodPlacement waiting(String pod) {
        return new PodPlacement(pod, "", WAITING, Map.of(), Set.of());
    }

    /** The API server refuses the pod. */
    public static PodPlacement refused(String pod, Refusal why) {
        return new PodPlacement(pod, "", why.text(), Map.of(), Set.of(why.reason()));
    }

    /** All nodes were refused: {@code 0/3 nodes are available: 1 Insufficient cpu, 2 node(s) were unschedulable.} */
    static PodPlacement pending(String pod, Map<String, List<Refusal>> refusals) {
        if (refusals.isEmpty()) {
            return refused(pod, Reason.NO_NODES.saying(Reason.NO_NODES.words()));
        }
        Map<String, Integer> counts = new TreeMap<>();
        // The event does not say which taint.
        refusals.values()
                .forEach(each ->
                        each.forEach(refusal -> counts.merge(refusal.text().split(" \\{")[0], 1, Integer::sum)));
        Set<Reason> reasons = EnumSet.noneOf(Reason.class);
        refusals.values().forEach(each -> each.forEach(refusal -> reasons.add(refusal.reason())));
        List<String> parts = new ArrayList<>();
        counts.forEach((reason, count) -> parts.add(count + " " + reason));
        // As the scheduler sorts them: by the text with its number in front.
        Collections.sort(parts);
        return new PodPlacement(
                pod,
                "",
                "0/" + refusals.size() + " nodes are available: " + String.join(", ", parts) + ".",
                refusals,
                reasons);
    }
}
