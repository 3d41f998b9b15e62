package redisha.command;

import static redisha.command.Options.repeated;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import redisha.capacity.Capacity;
import redisha.capacity.Fit;
import redisha.capacity.NodeLoss;
import redisha.capacity.Question;
import redisha.capacity.advice.Advisor;
import redisha.capacity.advice.PendingSteps;
import redisha.capacity.advice.ReleaseInCluster;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ClusterSource.Snapshot;
import redisha.capacity.schedule.Node;
import redisha.capacity.schedule.NotJudged;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.report.CapacityReport;

/** The questions about a release in a cluster. */
final class CapacityQuestions {
    private static final int MOST_NAMES_IN_A_MESSAGE = 10;

    private List<Question> required = new ArrayList<>();
    private List<String> drained = new ArrayList<>();
    private List<String> lost = new ArrayList<>();

    void addTo(Command command) {
        command.add(repeated(Question.class, given -> required = given, "--require")
                .paramLabel("QUESTION")
                .splitRegex(",")
                .description("What must be possible for exit code 0: ${COMPLETION-CANDIDATES}; several with commas."
                        + " Default: install."));
        command.add(repeated(String.class, given -> drained = given, "--drain")
                .paramLabel("NODE")
                .description("Show what happens when this node is drained; may be repeated."));
        command.add(repeated(String.class, given -> lost = given, "--without")
                .paramLabel("LABEL=VALUE")
                .description("Show what happens when all nodes with this label fail, as in zone=a; may be repeated."));
    }

    /** Whether any of these options was used. */
    boolean used() {
        return !required.isEmpty() || !drained.isEmpty() || !lost.isEmpty();
    }

    /**
     * Answers all questions.
     *
     * @param read the cluster, and notes from reading it
     * @param warnings about the values and their limits
     * @param millis how long the run has taken, asked at the end
     * @throws UserError when there is no such node or label
     */
    CapacityReport answer(
            ReleaseInCluster given, Snapshot read, List<String> warnings, LongSupplier millis, Progress progress) {
        Set<Question> questions = required.isEmpty() ? EnumSet.of(Question.install) : EnumSet.copyOf(required);
        Snapshot snapshot = read.suitedTo(given.release());
        Cluster cluster = snapshot.cluster();
        ReleaseInCluster release = new ReleaseInCluster(cluster, given.release(), given.values());
        Capacity capacity = new Capacity(cluster, release.release());
        int count = cluster.nodes().size();
        String nodes = count == 1 ? "1 node" : count + " nodes";
        List<String> notes = new ArrayList<>();
        snapshot.notes().forEach(note -> notes.add(note.textWithoutPlace()));
        notes.addAll(warnings);
        try {
            progress.show("the named failures on " + nodes);
            List<NodeLoss> losses = losses(cluster, capacity);
            progress.show("the install on " + nodes);
            var install = capacity.install();
            if (install.verdict() == Fit.DOES_NOT_FIT) {
                notes.addAll(cluster.explanations(release.release()));
            }
            progress.show("the rollout on " + nodes);
            var rollout = capacity.rollout();
            progress.show("the failure of each node on " + nodes);
            var survival = capacity.survival();
            progress.show("possible changes on " + nodes);
            var advice = new Advisor(release, capacity).advice(questions);
            boolean lacksRoom =
                    install.verdict() != Fit.FITS || rollout.verdict() != Fit.FITS || survival.verdict() != Fit.FITS;
            return new CapacityReport(
                    questions,
                    install,
                    rollout,
                    survival,
                    losses,
                    capacity.picture(),
                    List.of(nodes + (snapshot.assumed() ? ", assumed" : " of " + snapshot.source())),
                    notes,
                    NotJudged.of(snapshot, release.release(), lacksRoom),
                    advice,
                    new PendingSteps(release).of(install, rollout, losses.isEmpty() ? survival.losses() : losses),
                    millis.getAsLong());
        } finally {
            progress.clear();
        }
    }

    private List<NodeLoss> losses(Cluster cluster, Capacity capacity) {
        List<NodeLoss> losses = new ArrayList<>();
        drained.forEach(node -> losses.add(capacity.drained(known("--drain", "node", node, names(cluster)))));
        lost.forEach(label -> losses.add(loss(label, cluster, capacity)));
        return losses;
    }

    private static NodeLoss loss(String label, Cluster cluster, Capacity capacity) {
        int equals = label.indexOf('=');
        if (equals <= 0 || equals == label.length() - 1) {
            throw new UserError(
                    "--without " + label + ": not a label with a value", "Write it as in --without zone=a.");
        }
        Set<String> keys = cluster.nodes().stream()
                .flatMap(node -> node.labels().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        String key = known("--without", "label", inFull(label.substring(0, equals)), keys);
        Set<String> values = cluster.nodes().stream()
                .filter(node -> node.labels().containsKey(key))
                .map(node -> node.labels().get(key))
                .collect(Collectors.toCollection(TreeSet::new));
        return capacity.without(key, known("--without", "node with " + key, label.substring(equals + 1), values));
    }

    private static String inFull(String key) {
        return switch (key) {
            case "zone" -> Node.ZONE;
            case "region" -> Node.REGION;
            case "hostname" -> Node.HOSTNAME;
            default -> key;
        };
    }

    private static Set<String> names(Cluster cluster) {
        return cluster.nodes().stream().map(Node::name).collect(Collectors.toCollection(TreeSet::new));
    }

    private static String known(String option, String what, String given, Collection<String> all) {
        if (all.contains(given)) {
            return given;
        }
        String near = SimilarWord.of(given, all)
                .map(word -> "Did you mean '" + word + "'?")
                .orElseGet(() -> "There are: "
                        + all.stream().limit(MOST_NAMES_IN_A_MESSAGE).collect(Collectors.joining(", "))
                        + (all.size() > MOST_NAMES_IN_A_MESSAGE ? ", ..." : "") + ".");
        throw new UserError(option + ": there is no " + what + " '" + given + "'", near);
    }
}
