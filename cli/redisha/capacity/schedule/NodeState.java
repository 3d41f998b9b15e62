package redisha.capacity.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A node and the pods that run on it. */
public final class NodeState {
    private final int index;
    private final List<Pod> pods = new ArrayList<>();
    private final Map<String, Long> requested = new HashMap<>();
    private final Map<String, Long> scored = new HashMap<>();
    private Node node;
    private Node beforeLoss;

    NodeState(int index, Node node) {
        this.index = index;
        this.node = node;
    }

    public Node node() {
        return node;
    }

    public String name() {
        return node.name();
    }

    public List<Pod> pods() {
        return Collections.unmodifiableList(pods);
    }

    /** What the pods on it request. */
    public long requested(String resource) {
        return requested.getOrDefault(resource, 0L);
    }

    /** What the pods on it request for the scheduler's scores, see {@link PodNeeds.Preferences}. */
    long scored(String resource) {
        return scored.getOrDefault(resource, 0L);
    }

    /** The value of a label, null when it has none. */
    String label(String key) {
        return node.labels().get(key);
    }

    /** Its index among all nodes. */
    int index() {
        return index;
    }

    boolean isLost() {
        return beforeLoss != null;
    }

    void lost(boolean isLost) {
        if (isLost != isLost()) {
            Node before = node;
            node = isLost ? before.unreachable() : beforeLoss;
            beforeLoss = isLost ? before : null;
        }
    }

    void become(Node other) {
        node = other;
    }

    void add(Pod pod) {
        pods.add(pod);
        count(pod, 1);
    }

    boolean remove(Pod pod) {
        if (!pods.remove(pod)) {
            return false;
        }
        count(pod, -1);
        return true;
    }

    private void count(Pod pod, int by) {
        pod.needs()
                .requests()
                .amounts()
                .forEach((resource, amount) -> requested.merge(resource, by * amount, Long::sum));
        pod.needs()
                .prefers()
                .requests()
                .amounts()
                .forEach((resource, amount) -> scored.merge(resource, by * amount, Long::sum));
    }
}
