package redisha.capacity.schedule;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import redisha.cluster.ApiServer;
import redisha.cluster.ApiServer.NotListed;
import redisha.cluster.KubectlFiles;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;

/** Where the nodes come from. */
public sealed interface ClusterSource {

    /**
     * Reads all of it.
     *
     * @param stdin what the path {@code -} stands for
     * @throws UserError when it cannot be read, or there are no nodes
     */
    Snapshot read(InputStream stdin);

    /**
     * A cluster as it was read.
     *
     * @param source what it was read from, for headings: {@code cluster.json}, {@code context prod}
     * @param notes what is not known about it, and what follows from that; information, never errors
     * @param unread why each of the unknown kinds was not read; empty for nodes that are assumed
     * @param assumed the nodes do not exist yet
     */
    record Snapshot(
            String source, Cluster cluster, List<Finding> notes, Map<ClusterKind, NotListed> unread, boolean assumed) {

        /** Nodes that do not exist yet have the labels that the release selects. */
        public Snapshot suitedTo(ReleasePods release) {
            return assumed ? PlainNodes.labelled(this, release) : this;
        }
    }

    /**
     * What kubectl wrote.
     *
     * @param paths files; {@code -} for standard input
     */
    record Files(List<String> paths) implements ClusterSource {
        @Override
        public Snapshot read(InputStream stdin) {
            ClusterObjects objects = new ClusterObjects();
            String source = KubectlFiles.read(paths, stdin, objects::add);
            objects.exported();
            Cluster cluster = objects.cluster();
            String hint = "Make it with: " + KubectlFiles.COMMAND + ".";
            if (cluster.nodes().isEmpty()) {
                throw new UserError("there are no nodes in " + source, hint);
            }
            Map<ClusterKind, NotListed> unread = new EnumMap<>(ClusterKind.class);
            cluster.unknown().forEach(kind -> unread.put(kind, new NotListed("there are none in it", hint, false)));
            List<Finding> notes = new ArrayList<>();
            objects.misspelt()
                    .forEach((kind, meant) -> notes.add(notKnown(
                            source, kind, "items of this kind are not read", "Did you mean '" + meant + "'?")));
            notes.addAll(
                    isPlainList(unread.keySet()) ? List.of(plainList(source, cluster, hint)) : notes(source, unread));
            return new Snapshot(source, cluster, notes, unread, false);
        }

        /** Whether the file has nodes, perhaps pods, and nothing else that always matters. */
        private static boolean isPlainList(Set<ClusterKind> unknown) {
            return Stream.of(ClusterKind.values())
                    .filter(kind -> kind.alwaysMatters() && !kind.isRequired())
                    .allMatch(unknown::contains);
        }

        private static Finding plainList(String source, Cluster cluster, String hint) {
            String has = cluster.unknown().contains(ClusterKind.PODS)
                    ? "only nodes, so they count as empty"
                    : "only nodes and pods";
            return notKnown(
                    source, "", "the file has " + has + "; volumes, namespaces and quotas are not judged", hint);
        }
    }

    /**
     * Nodes that do not exist yet, all of one size.
     *
     * @param nodes {@code 3}, or {@code zone-a:2,zone-b:1}
     */
    record Plain(String nodes) implements ClusterSource {
        @Override
        public Snapshot read(InputStream stdin) {
            return PlainNodes.read(nodes);
        }
    }

    /**
     * The cluster of a kubeconfig; without a kubeconfig, the one in which redisha runs as a pod.
     *
     * @param context empty for the current context
     * @param kubeconfig a file; empty for what KUBECONFIG names, or else {@code ~/.kube/config}
     */
    record Live(String context, String kubeconfig) implements ClusterSource {
        private static final String OTHER_WAYS = " Or give the cluster as a file (" + KubectlFiles.COMMAND
                + ") with --cluster, or assume nodes with --nodes 3.";

        @Override
        public Snapshot read(InputStream stdin) {
            ClusterObjects objects = new ClusterObjects();
            Map<ClusterKind, NotListed> unread = new EnumMap<>(ClusterKind.class);
            try (ApiServer server = ApiServer.connect(context, kubeconfig, OTHER_WAYS)) {
                for (ClusterKind kind : ClusterKind.values()) {
                    if (kind.isRequired()) {
                        server.list(kind.list, objects::add);
                    } else {
                        server.listIfAllowed(kind.list, objects::add).ifPresent(why -> unread.put(kind, why));
                    }
                }
                Cluster cluster = objects.cluster();
                if (cluster.nodes().isEmpty()) {
                    throw new UserError(server + " has no nodes", "Nothing can run there before a node has joined.");
                }
                return new Snapshot(server.name(), cluster, notes(server.name(), unread), unread, false);
            }
        }
    }

    private static List<Finding> notes(String source, Map<ClusterKind, NotListed> unread) {
        List<Finding> notes = new ArrayList<>();
        Set<String> hints = new HashSet<>();
        unread.forEach((kind, why) -> {
            if (kind.alwaysMatters()) {
                notes.add(notKnown(
                        source,
                        kind.list.plural(),
                        why.reason() + ": " + kind.withoutIt,
                        hints.add(why.hint()) ? why.hint() : ""));
            }
        });
        return notes;
    }

    private static Finding notKnown(String source, String kind, String problem, String hint) {
        return new Finding("cluster/not-known", Severity.INFO, Position.of(source), kind, problem, hint);
    }
}
