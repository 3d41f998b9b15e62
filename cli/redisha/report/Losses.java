package redisha.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.capacity.Fit;
import redisha.capacity.NodeLoss;
import redisha.capacity.Question;
import redisha.capacity.schedule.Node;

/** Words for what was lost: a node, a zone, a region, or the nodes with another label. */
final class Losses {
    private static final String NODE = "node";
    private static final Map<String, String> NOUNS =
            Map.of(Node.HOSTNAME, NODE, Node.ZONE, "zone", Node.REGION, "region");

    private Losses() {}

    /** {@code Zone loss}. */
    static String title(NodeLoss loss) {
        String noun = noun(loss);
        return NOUNS.containsValue(noun)
                ? Character.toUpperCase(noun.charAt(0)) + noun.substring(1) + " loss"
                : "Loss of " + noun;
    }

    /** By their titles; without any loss, one title without losses. */
    static Map<String, List<NodeLoss>> byTitle(List<NodeLoss> losses) {
        return losses.isEmpty()
                ? Map.of(Question.survive.title(), losses)
                : losses.stream()
                        .collect(Collectors.groupingBy(Losses::title, LinkedHashMap::new, Collectors.toList()));
    }

    /**
     * {@code survives the loss of any one node, but not of zone a}.
     *
     * @param fatal at least one
     * @param allNodes the loss of each node was tried
     */
    static String notSurvived(List<NodeLoss> fatal, boolean allNodes) {
        List<String> lost = named(fatal.stream()
                .filter(loss -> loss.kind() != NodeLoss.Kind.NODE_DRAINED)
                .toList());
        List<String> drained = named(fatal.stream()
                .filter(loss -> loss.kind() == NodeLoss.Kind.NODE_DRAINED)
                .toList());
        boolean nodesMayGo = allNodes && fatal.stream().noneMatch(loss -> loss.kind() == NodeLoss.Kind.NODE_LOST);
        if (lost.equals(drained)) {
            return "does not survive the loss or the drain of " + lost.get(0);
        }
        List<String> parts = new ArrayList<>();
        if (!lost.isEmpty()) {
            parts.add((nodesMayGo ? "of " : "the loss of ") + String.join(" or of ", lost));
        }
        drained.forEach(nodes -> parts.add("the drain of " + nodes));
        return (nodesMayGo ? "survives the loss of any one node, but not " : "does not survive ")
                + String.join(", or ", parts);
    }

    static Fit verdict(List<NodeLoss> losses, Fit withoutAny) {
        return losses.stream().map(NodeLoss::verdict).max(Fit::compareTo).orElse(withoutAny);
    }

    /** {@code zone a}, {@code node a or b}, {@code any node of a, b, c}. */
    private static List<String> named(List<NodeLoss> losses) {
        Map<String, List<String>> names = new LinkedHashMap<>();
        for (NodeLoss loss : losses) {
            names.computeIfAbsent(noun(loss), noun -> new ArrayList<>())
                    .add(loss.what().substring(loss.what().indexOf('=') + 1));
        }
        List<String> named = new ArrayList<>();
        names.forEach((noun, each) -> named.add(
                each.size() <= 2 ? noun + " " + String.join(" or ", each) : "any " + noun + " of " + Text.list(each)));
        return named;
    }

    private static String noun(NodeLoss loss) {
        if (loss.kind() != NodeLoss.Kind.PLACE_LOST) {
            return NODE;
        }
        String key = loss.what().substring(0, loss.what().indexOf('='));
        return NOUNS.getOrDefault(key, key);
    }
}
