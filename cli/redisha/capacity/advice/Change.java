package redisha.capacity.advice;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.Node;

/**
 * Something to change before an install.
 *
 * @param settings what to add to the values, each as {@code --set} takes it
 * @param nodes what to add to the cluster
 * @param actions what to do to the objects that the cluster has
 * @param words the settings and nodes as they are printed
 * @param costs what availability it gives up, a clause
 * @param weight how much that is, for comparison
 */
record Change(List<String> settings, List<Node> nodes, List<Action> actions, String words, String costs, int weight) {
    static final String NOTHING = "no availability is given up";

    static final Change NONE = new Change(List.of(), List.of(), List.of(), "", NOTHING, 0);

    /**
     * A change of the cluster.
     *
     * @param words a command, where there is one
     */
    record Action(Cost cost, String words, UnaryOperator<Cluster> effect) {}

    /** What a change gives up, the least first. */
    enum Cost {
        /** A node that is there takes pods again. */
        UNCORDON,
        REPAIR,
        /** The values say what the cluster wants to be told. */
        SETTINGS,
        /** Somebody changes what the cluster allows. */
        CLUSTER_SETTINGS,
        /** It gives up nothing, but few users may do it, so it is listed after the values that keep the failover. */
        QUOTA,
        /** Nothing but the money for nodes. */
        MORE_NODES,
        /** Pods run on nodes that a taint reserves for others. */
        FOREIGN_NODES,
        /** Pods do without nodes, neighbours or a class that the values ask for. */
        WISHES,
        /** A drain takes a pod where none could be taken. */
        DRAINS,
        /** A proxy is missing during an update. */
        PROXY_IN_UPDATES,
        /** Containers may use less than usual. */
        LIMITS,
        /** Fewer resources are reserved for a container. */
        REQUESTS,
        /** A release that has no data yet can hold less. */
        ROOM_FOR_DATA,
        /** Pods share a zone. */
        ZONES,
        /** Proxies share a node. */
        NODES_OF_PROXIES,
        PROXIES,
        /** A member loses its copy of the data. This and all that follow give up the failover or data. */
        NEW_VOLUME,
        ONE_PROXY,
        /** Redis pods share a node, and its loss may take the majority. */
        NODES_OF_REDIS,
        /** All pods share nodes, and there are fewer proxies. */
        SMALL_CLUSTER,
        REDIS_PODS,
        /** Redis has less memory than its data may need. */
        STORED_DATA,
        /** The data is deleted with its pod. */
        VOLUMES;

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
            return changes.getLast();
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
        return new Change(settings, List.of(), List.of(), words, costs, cost.weight());
    }

    static Change ofNodes(List<Node> nodes, String words, String costs) {
        return new Change(List.of(), nodes, List.of(), words, costs, Cost.MORE_NODES.weight());
    }

    static Change ofCluster(Cost cost, String costs, String words, UnaryOperator<Cluster> effect) {
        return new Change(List.of(), List.of(), List.of(new Action(cost, words, effect)), "", costs, cost.weight());
    }

    /** As it is printed: each command has a line of its own. */
    String text() {
        return Stream.concat(actions.stream().map(Action::words), Stream.of(words))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    /** Whether both can be made together without one undoing or repeating the other. */
    boolean goesWith(Change other) {
        return Collections.disjoint(keys(), other.keys()) && (nodes.isEmpty() || other.nodes.isEmpty());
    }

    boolean isOfValues() {
        return !settings.isEmpty() && nodes.isEmpty();
    }

    boolean raisesQuota() {
        return actions.stream().anyMatch(action -> action.cost() == Cost.QUOTA);
    }

    boolean givesUpFailoverOrData() {
        return weight >= Cost.NEW_VOLUME.weight();
    }

    /** Sets all that the other one sets, changes more, and gives up no less. */
    boolean goesBeyond(Change other) {
        return other.isOfValues()
                && weight >= other.weight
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
                both(actions, other.actions),
                (other.nodes.isEmpty() ? words + " " + other.words : other.words + " " + words).strip(),
                costs.equals(NOTHING) || costs.equals(other.costs)
                        ? other.costs
                        : other.costs.equals(NOTHING) ? costs : costs + "; " + other.costs,
                weight + other.weight);
    }

    /** In quotes where a shell would take brackets for a pattern, or drop a backslash. */
    private static String option(String setting) {
        return setting.contains("[") || setting.contains("\\") ? "--set '" + setting + "'" : "--set " + setting;
    }

    private static <T> List<T> both(List<T> some, List<T> more) {
        return Stream.concat(some.stream(), more.stream()).toList();
    }
}
