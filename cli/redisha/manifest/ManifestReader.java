package redisha.manifest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Shown;
import redisha.finding.UserError;
import redisha.yaml.RepeatedData;
import redisha.yaml.Tree;
import redisha.yaml.YamlDocument;

/** Reads the objects of a text of any tool: several documents, JSON, and lists as kubectl prints them. */
public final class ManifestReader {
    public static final String UNREADABLE = "input/unreadable";
    private static final String NO_OBJECT = "input/no-object";

    /** What kustomize reads, and such as {@code --output-dir} writes, never reaches a cluster. */
    private static final String OF_KUSTOMIZE = "kustomize.config.k8s.io/";

    /** Keys of redisha's values that no manifest has at its top. */
    private static final List<String> VALUES_KEYS =
            List.of("redis", "sentinel", "haproxy", "persistentVolume", "redis-ha");

    /** Some versions of Helm print these two lines before the manifests of a chart from an OCI registry. */
    private static final Set<String> HELM_PULL_KEYS = Set.of("Pulled", "Digest");

    /** What only a chart's templates hold. Other braces, as in the annotations of alerts, may stand in manifests too. */
    private static final Pattern HELM_ACTION = Pattern.compile(
            "\\{\\{[^}\\n]*?(\\.(Values|Release|Chart|Capabilities)\\b|\\b(include|template) \")[^}\\n]*}}");

    /** With fewer bytes, a second thread costs more time than it saves. */
    private static final int PARALLEL_FROM = 1 << 20;

    private final String source;
    private final RepeatedData repeated;
    private final List<Manifest> manifests = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private boolean hasKustomization;

    private ManifestReader(String source, RepeatedData repeated) {
        this.source = source;
        this.repeated = repeated;
    }

    /**
     * A file as it was parsed, for the readers of objects and of other documents alike.
     *
     * @param documents those that can be read
     * @param isBroken whether others cannot
     */
    public record Parsed(LoadedManifests content, List<Tree> documents, boolean isBroken) {}

    /** The trees of a document, or why it has none. */
    private record Document(List<Tree> trees, List<Finding> faults) {}

    /** The objects of one file; a document that cannot be read becomes a finding, and the rest is still read. */
    public static LoadedManifests read(String source, byte[] text) {
        return parse(source, text, new RepeatedData()).content();
    }

    /** @param repeated the same for all files that are read together */
    public static Parsed parse(String source, byte[] text, RepeatedData repeated) {
        ManifestReader reader = new ManifestReader(source, repeated);
        List<Document> documents = reader.documents(text);
        documents.forEach(reader::add);
        return new Parsed(
                new LoadedManifests(reader.manifests, reader.findings, reader.hasKustomization),
                documents.stream().flatMap(document -> document.trees.stream()).toList(),
                documents.stream().anyMatch(document -> !document.faults.isEmpty()));
    }

    private List<Document> documents(byte[] text) {
        try {
            List<YamlDocument> all = YamlDocument.split(source, text);
            return (text.length < PARALLEL_FROM ? all.stream() : all.parallelStream())
                    .map(this::read)
                    .toList();
        } catch (UserError noText) {
            return List.of(new Document(List.of(), noText.asFindings(UNREADABLE, source)));
        }
    }

    private Document read(YamlDocument document) {
        try {
            return new Document(repeated.read(document), List.of());
        } catch (UserError fault) {
            return new Document(
                    List.of(),
                    helmTemplate(document).map(List::of).orElseGet(() -> fault.asFindings(UNREADABLE, source)));
        }
    }

    private void add(Document document) {
        findings.addAll(document.faults);
        for (Tree tree : document.trees) {
            if (!isNull(tree)) {
                add(tree, "document");
            }
        }
    }

    /** @param what the tree is: a document, or an item of a list */
    private void add(Tree tree, String what) {
        if (tree instanceof Tree.Sequence) {
            noObject(tree, what, "is a list", "Write each object as a document of its own, parted by '---'.");
        } else if (!(tree instanceof Tree.Mapping map)) {
            noObject(tree, what, "is a single value", "An object is a map with apiVersion, kind and metadata.");
        } else if (ObjectList.is(map)) {
            ObjectList.items(map).forEach(item -> add(item, "item"));
        } else {
            addObject(map, what);
        }
    }

    private void addObject(Tree.Mapping map, String what) {
        Optional<Finding> template = helmTemplate(map);
        if (template.isPresent()) {
            findings.add(template.get());
        } else if (isOfKustomize(map)) {
            hasKustomization = true;
        } else if (map.get("apiVersion") == null && map.get("kind") == null) {
            neither(map, what);
        } else if (says(map, what, "apiVersion") && says(map, what, "kind")) {
            manifests.add(new Manifest(source, map));
        }
    }

    /** kustomize knows its file by the name, and needs no apiVersion in it. */
    private boolean isOfKustomize(Tree.Mapping map) {
        return map.get("apiVersion") instanceof Tree.Scalar api
                ? api.source().startsWith(OF_KUSTOMIZE)
                : source.matches("(.*[/\\\\])?(kustomization\\.ya?ml|Kustomization)");
    }

    private void neither(Tree.Mapping map, String what) {
        if (map.entries().keySet().equals(HELM_PULL_KEYS)) {
            return;
        }
        if (VALUES_KEYS.stream().anyMatch(map.entries()::containsKey)) {
            findings.add(Finding.error(
                    "input/values",
                    map.where(),
                    "",
                    "these are values, not manifests",
                    "Give the file with -f; then what it renders to is judged."));
        } else {
            noObject(map, what, "has neither apiVersion nor kind", "Every object says both, such as v1 and Service.");
        }
    }

    private boolean says(Tree.Mapping map, String what, String key) {
        Tree value = map.get(key);
        if (value == null || isNull(value) || "".equals(value.plain())) {
            noObject(map, what, "has no " + key, "Every object says its apiVersion and kind, such as v1 and Service.");
            return false;
        }
        if (!(value.plain() instanceof String)) {
            findings.add(Finding.error(NO_OBJECT, value.where(), key, "is not text", "Write a name, in quotes."));
            return false;
        }
        return true;
    }

    private void noObject(Tree tree, String what, String problem, String hint) {
        findings.add(Finding.error(NO_OBJECT, tree.where(), "", "this " + what + " " + problem, hint));
    }

    /** The error for a document that cannot be read because it is a Helm template. */
    private static Optional<Finding> helmTemplate(YamlDocument unreadable) {
        Matcher action = HELM_ACTION.matcher(unreadable.text());
        return action.find()
                ? Optional.of(notRendered(unreadable.where(action.start()), action.group()))
                : Optional.empty();
    }

    /** The error for a template that is valid YAML, since all its actions are in quotes. */
    private static Optional<Finding> helmTemplate(Tree.Mapping object) {
        Tree name = object.get("metadata") instanceof Tree.Mapping metadata ? metadata.get("name") : null;
        return Stream.of(Optional.ofNullable(object.get("kind")), Optional.ofNullable(name))
                .flatMap(Optional::stream)
                .filter(tree -> tree instanceof Tree.Scalar scalar
                        && HELM_ACTION.matcher(scalar.source()).find())
                .map(tree -> notRendered(tree.where(), ((Tree.Scalar) tree).source()))
                .findFirst();
    }

    private static Finding notRendered(Position where, String action) {
        return Finding.error(
                "input/template",
                where,
                "",
                "a Helm template that was not rendered: " + Shown.expression(action),
                "Render it first, as with helm template, and give what comes out.");
    }

    private static boolean isNull(Tree tree) {
        return tree instanceof Tree.Scalar scalar && scalar.value() == null;
    }
}
