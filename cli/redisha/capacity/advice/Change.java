package redisha.capacity.advice;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.schedule.Node;

/**
 * Something to change before an install.
 *
 * @param settings what to add to the values, each as {@code --set} takes it
 * @param nodes what to add to the cluster
 * @param words the change as it is printed
 * @param costs what availability it gives up, a clause
 * @param weight how much that is, for comparison
 */
record Change(List<String> settings, List<Node> nodes, String words, String costs, int weight) {

    /** What a change gives up, the least first. */
    enum Cost {
        /** Nothing but the money for nodes. */
        MORE_NODES,
        /** Pods run on nodes that a taint reserves for others. */
        FOREIGN_NODES,
        /** A drain takes a pod where none could be taken. */
        DRAINS,
        /** A proxy is missing during an update. */
        PROXY_IN_UPDATES,
        /** Fewer resources are reserved for a container. */
        REQUESTS,
        /** Pods share a zone. */
        ZONES,
        /** Proxies share a node. */
        NODES_OF_PROXIES,
        PROXIES,
        /** Redis pods share a node, and its loss may take the majority. */
        NODES_OF_REDIS,
        /** All pods share nodes, and there are fewer proxies. */
        SMALL_CLUSTER,
        REDIS_PODS;

        /** Several small ones together are still less than the next larger one. */
        int weight() {
            return 1 << ordinal();
        }
    }

    /**
     * The same kind of change in ever larger steps.
     *
     * @param changes the smallest first, at least one; what one step achieves the next one achieves too
     */
    record Steps(List<Change> changes) {

        Steps {
            if (changes.isEmpty()) {
                throw new IllegalArgumentException("no steps");
            }
        }

        /** Empty when there are no changes. */
        static Stream<Steps> of(List<Change> changes) {
            return changes.isEmpty() ? Stream.empty() : Stream.of(new Steps(changes));
        }

        Change largest() {
            return changes.get(changes.size() - 1);
        }

        /** The smallest step that is enough, if any is. */
        Optional<Change> least(Predicate<Change> enough) {
            if (!enough.test(largest())) {
                return Optional.empty();
            }
            int low = 0;
            int high = changes.size() - 1;
            while (low < high) {
                int middle = (low + high) / 2;
                if (enough.test(changes.get(middle))) {
                    high = middle;
                } else {
                    low = middle + 1;
                }
            }
            return Optional.of(changes.get(high));
        }
    }

    static Change ofValues(Cost cost, String costs, List<String> settings) {
        String words = settings.stream().map(Change::option).collect(Collectors.joining(" "));
        return new Change(settings, List.of(), words, costs, cost.weight());
    }

    static Change ofNodes(List<Node> nodes, String words, String costs) {
        return new Change(List.of(), nodes, words, costs, Cost.MORE_NODES.weight());
    }

    boolean isOfValues() {
        return !settings.isEmpty() && nodes.isEmpty();
    }

    /** Sets all that the other one sets, and changes more. */
    boolean goesBeyond(Change other) {
        return other.isOfValues()
                && keys().containsAll(other.keys())
                && keys().size() + nodes.size() > other.keys().size() + other.nodes.size();
    }

    private Set<String> keys() {
        return settings.stream()
                .map(setting -> setting.substring(0, setting.indexOf('=')))
                .collect(Collectors.toSet());
    }

    Change and(Change other) {
        return new Change(
                both(settings, other.settings),
                both(nodes, other.nodes),
                words + " " + other.words,
                costs.equals(other.costs) ? costs : costs + "; " + other.costs,
                weight + other.weight);
    }

    /** In quotes where a shell would take brackets for a pattern. */
    private static String option(String setting) {
        return setting.contains("[") ? "--set '" + setting + "'" : "--set " + setting;
    }

    private static <T> List<T> both(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
