package redisha.validate;

import static redisha.manifest.NameFormat.quoted;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Workload;
import redisha.repository.WorkTree;
import redisha.validate.input.Repository;
import redisha.yaml.Placeholder;

/** Whether a repository gives the pods of a declared release their Secrets, and leaves those as they are. */
public final class NeededSecrets {
    public static final String MISSING = "input/missing-secret";
    private static final String CHANGING = "input/changing-secret";

    private static final String ONCE = "Set 'refreshPolicy: CreatedOnce' there.";

    /** How the annotations of Reflector, kubernetes-replicator and Config Syncer begin. */
    private static final Pattern COPIES = Pattern.compile("(reflector\\.|replicator\\.|kubed\\.appscode).*");

    private static final Pattern MAKES_SECRET = Pattern.compile("kind\\W+\\w*(Secret|Certificate)|secretGenerator");

    private static final Pattern RANDOM = Pattern.compile("\\b(rand(AlphaNum|Alpha|Ascii|Bytes|Numeric)|uuidv4)\\b");

    private final Repository repository;
    private final WorkTree tree;
    private final Targets targets;
    private List<Path> unreadFiles;

    /**
     * A Secret without which the pods of a release do not start.
     *
     * @param where the value that names it, or else the release
     * @param command creates it, if no value names it and the tool cannot generate it; otherwise empty
     * @param isInParent whether a parent chart may make it under a computed name
     * @param seesCluster whether the tool lets templates look up what is installed
     */
    public record Need(
            String name, String namespace, Position where, String command, boolean isInParent, boolean seesCluster) {}

    NeededSecrets(Repository repository, WorkTree tree, Targets targets) {
        this.repository = repository;
        this.tree = tree;
        this.targets = targets;
    }

    Stream<Finding> check(Need need) {
        if (Placeholder.isIn(need.name) || need.name.contains("{{") || targets.mayBeChanged(need.name)) {
            return Stream.empty();
        }
        List<Manifest> sources = targets.secrets(need.name);
        List<Manifest> here = sources.stream()
                .filter(source -> mayBeIn(need.namespace, source))
                .toList();
        if (!here.isEmpty()) {
            return here.stream()
                    .filter(NeededSecrets::isGeneratedAgain)
                    .limit(1)
                    .map(source -> changing(need, source.source() + " generates it anew at each refresh", ONCE));
        }
        List<Path> naming = unreadFiles().stream()
                .filter(file -> names(WorkTree.text(file), need.name))
                .toList();
        if (!naming.isEmpty()) {
            return naming.stream()
                    .filter(file -> !need.seesCluster && isRandomSecret(file))
                    .limit(1)
                    .map(file -> changing(
                            need,
                            tree.name(file) + " has a random value, and its tool cannot look up the installed one",
                            "Create the Secret once, outside the chart."));
        }
        return isCopied(need.name, sources) ? Stream.empty() : Stream.of(missing(need, sources));
    }

    /** For the ExternalSecrets that a release brings itself, and that its pods use. */
    public static Stream<Finding> ofOwn(List<Manifest> rendered, Position release) {
        Set<String> used = rendered.stream()
                .flatMap(object -> Workload.of(object).stream())
                .flatMap(workload -> workload.references().stream())
                .map(reference -> reference.name().textOrEmpty())
                .collect(Collectors.toSet());
        return rendered.stream()
                .filter(object -> isGeneratedAgain(object) && used.contains(Targets.nameOf(object)))
                .map(object -> changing(
                        new Need(Targets.nameOf(object), "", release, "", false, false),
                        "an ExternalSecret of extraObjects generates it anew at each refresh",
                        ONCE));
    }

    /** The templates of charts, and the files around the input. */
    private List<Path> unreadFiles() {
        if (unreadFiles == null) {
            unreadFiles = tree.files().stream()
                    .filter(file -> !tree.isInput(file) || WorkTree.isInChart(file))
                    .filter(file -> MAKES_SECRET.matcher(WorkTree.text(file)).find())
                    .toList();
        }
        return unreadFiles;
    }

    private static boolean names(String text, String name) {
        return Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w.-])")
                .matcher(text)
                .find();
    }

    private boolean mayBeIn(String namespace, Manifest source) {
        return Manifests.sameNamespace(source.namespace(), namespace)
                || Placeholder.isIn(namespace + " " + source.namespace())
                || repository.changes(source).some(change -> change.path().equals("metadata.namespace"));
    }

    /** An operator may copy any Secret that one of its objects names. */
    private boolean isCopied(String name, List<Manifest> sources) {
        return sources.stream().anyMatch(source -> hasCopyingKey(source.root()))
                || repository.objects().stream()
                        .filter(object -> object.isCustom() && !sources.contains(object))
                        .filter(object -> !object.kind().matches("HelmRelease|HelmChart(Config)?|Application(Set)?"))
                        .anyMatch(object -> MisspeltNames.texts(object.root()).anyMatch(name::equals));
    }

    private static boolean hasCopyingKey(Field field) {
        return field.entries().keySet().stream().anyMatch(COPIES.asMatchPredicate())
                || field.children().anyMatch(NeededSecrets::hasCopyingKey);
    }

    /** See the API of External Secrets: without other settings, it refreshes each hour. */
    private static boolean isGeneratedAgain(Manifest source) {
        Field spec = source.at("spec");
        return spec.at("dataFrom").children().anyMatch(from -> from.at("sourceRef", "generatorRef", "kind")
                        .written()
                        .matches("Password|UUID"))
                && spec.at("refreshPolicy").textOr("Periodic").equals("Periodic")
                && !spec.at("refreshInterval").written().matches("(0+[hms]?)+")
                && !spec.at("target", "immutable").isTrue();
    }

    private static boolean isRandomSecret(Path file) {
        return WorkTree.isInChart(file) && RANDOM.matcher(WorkTree.text(file)).find();
    }

    private static Finding changing(Need need, String reason, String remedy) {
        return Finding.warning(
                CHANGING,
                need.where,
                "",
                "the Secret " + quoted(need.name) + " changes by itself, because " + reason
                        + ". Clients that keep the old password are locked out",
                remedy);
    }

    /** Whoever names a Secret may well have made it by hand, so that alone is only a note. */
    private static Finding missing(Need need, List<Manifest> elsewhere) {
        String waits = "the pods wait for the Secret " + quoted(need.name)
                + (need.namespace.isEmpty() ? "" : " in namespace " + need.namespace);
        Finding finding;
        if (!elsewhere.isEmpty()) {
            finding = Finding.warning(
                    MISSING,
                    need.where,
                    "",
                    waits + ", but the repository makes one of that name only in "
                            + elsewhere.getFirst().namespace() + " ("
                            + elsewhere.getFirst().source() + ")",
                    "Make it in the namespace of the release too.");
        } else if (!need.command.isEmpty()) {
            finding = Finding.warning(
                    MISSING,
                    need.where,
                    "",
                    waits + ". This tool cannot generate it, and nothing in the repository makes it",
                    "Name a Secret of your own in passwordSecret. To create this one, run: " + need.command);
        } else {
            return Finding.warning(
                            MISSING,
                            need.where,
                            "",
                            waits + ", which nothing in the repository makes",
                            "Make sure that the cluster has it.")
                    .asNote();
        }
        return need.isInParent ? finding.inDoubt("its parent chart may make it").asNote() : finding;
    }
}
