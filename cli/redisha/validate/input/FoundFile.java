package redisha.validate.input;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.manifest.LoadedManifests;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.repository.ManifestFiles;
import redisha.repository.Sign;
import redisha.repository.Walk;
import redisha.repository.WorkTree;

/** Decides whether a file that was found in a folder is meant as a manifest. A broken manifest still is one. */
final class FoundFile {
    /** The keys at the top of an object in YAML. */
    private static final Pattern OBJECT_KEY = Pattern.compile("(?m)^[\"']?(apiVersion|kind|metadata)[\"']?\\s*:");

    /** What an engine such as Go, Jinja, Terraform, ERB or envsubst replaces. */
    private static final String EXPRESSION = "\\{\\{(?s:.*?)}}+|\\{[%#].*?[%#]}|[%$]\\{.*?}+|<%.*?%>";

    /** Expressions that begin a line stand for whole lines, unless they are a key. */
    private static final Pattern STATEMENT = Pattern.compile("(?m)^ *+(?>" + EXPRESSION + ")(?![^\\n{]*:( |$)).*");

    /** A template of ytt is valid YAML: its code is in comments, which load a library or stand for a value. */
    private static final Pattern YTT_CODE = Pattern.compile("(?m)^#@ *load\\(|[:-] +#@ ");

    /** The files in which kuttl has the fields that a test expects, or must not find. */
    private static final Pattern KUTTL_FILE = Pattern.compile("\\d+-(assert|errors)(-.*)?\\.ya?ml");

    /** Objects of these versions are meant for a cluster even if they have nothing but their kind. */
    private static final Pattern COMMON_API = Pattern.compile(
            "v1|(apps|batch|policy|autoscaling|(rbac\\.authorization|networking|storage)\\.k8s\\.io)/.*");

    private static final Sign YTT =
            new Sign(text -> text.contains("#@") && YTT_CODE.matcher(text).find());
    private static final Sign DIRECTIVE = Sign.anyOf("$patch:");
    private static final Sign LOCKED = new Sign(text -> text.startsWith("\0GITCRYPT\0"));

    /** What is asked about every file. */
    static final List<Sign> SIGNS = List.of(YTT, DIRECTIVE, LOCKED);

    private final WorkTree tree;
    private final Path path;
    private final LoadedManifests content;

    FoundFile(WorkTree tree, Path path, LoadedManifests content) {
        this.tree = tree;
        this.path = path;
        this.content = content;
    }

    /** Whether any file below a folder is meant as a manifest. */
    static boolean isAnyIn(Path folder) {
        Walk walk = Walk.of(folder, below -> false);
        return !walk.failures().isEmpty()
                || walk.files().stream()
                        .filter(ManifestFiles::isManifest)
                        .anyMatch(file -> hasKeysOfObject(WorkTree.text(file)));
    }

    /** Why a file that no kustomization lists as a resource is left out; empty if it is judged. */
    Optional<Unchecked> reasonToLeaveOut() {
        List<Manifest> objects = content.manifests();
        if (WorkTree.isInChart(path) && tree.has(path, WorkTree.BRACES)
                || tree.has(path, YTT)
                || !content.findings().isEmpty() && isTemplate()) {
            return Optional.of(Unchecked.TEMPLATE);
        }
        if (tree.has(path, DIRECTIVE)
                && !objects.isEmpty()
                && hasDirective(objects.stream().map(Manifest::root))) {
            return Optional.of(Unchecked.PATCH);
        }
        boolean isOther = objects.isEmpty()
                ? !content.findings().isEmpty() && !isMeantAsManifest()
                : objects.stream().allMatch(FoundFile::configuresTool);
        return isOther || KUTTL_FILE.matcher(path.getFileName().toString()).matches()
                ? Optional.of(Unchecked.NO_MANIFEST)
                : Optional.empty();
    }

    /** A template is broken only by its expressions, so it can be read without them, unless branches repeat a key. */
    private boolean isTemplate() {
        return content.findings().stream().anyMatch(fault -> fault.rule().equals(Unchecked.TEMPLATE.rule()))
                || content.manifests().isEmpty() && !isMeantAsManifest() && mayBeTemplate()
                || !syntaxErrors(content).isEmpty()
                        && errorsWithoutExpressions().isEmpty();
    }

    /** Whether its expressions are to blame for the first error, though it has others without them. */
    boolean mayBeTemplate() {
        List<Finding> errors = syntaxErrors(content);
        return !errors.isEmpty()
                && errorsWithoutExpressions().stream()
                        .noneMatch(error ->
                                error.where().line() == errors.get(0).where().line());
    }

    private List<Finding> errorsWithoutExpressions() {
        String text = WorkTree.text(path);
        String plain = STATEMENT.matcher(text).replaceAll("").replaceAll(EXPRESSION, "x");
        return plain.equals(text)
                ? syntaxErrors(content)
                : syntaxErrors(ManifestReader.read("", plain.getBytes(StandardCharsets.UTF_8)));
    }

    static List<Finding> syntaxErrors(LoadedManifests content) {
        return content.findings().stream()
                .filter(fault -> fault.rule().equals(ManifestReader.UNREADABLE))
                .toList();
    }

    /** Whether git-crypt has encrypted the whole file. */
    boolean isLocked() {
        return tree.has(path, LOCKED);
    }

    private static boolean hasDirective(Stream<Field> fields) {
        return fields.anyMatch(field -> field.at("$patch").exists() || hasDirective(field.children()));
    }

    static boolean isForKustomize(Manifest object) {
        Field annotations = object.at("metadata", "annotations");
        return object.apiVersion().equals("builtin")
                || annotations.at("config.kubernetes.io/function").exists()
                || annotations.at("config.kubernetes.io/local-config").written().equals("true");
    }

    /** The settings of kind, Talos and kubeadm have apiVersion and kind too, but no metadata. Those of kubectl and Skaffold are a Config. */
    private static boolean configuresTool(Manifest object) {
        // A misspelt key for the metadata still has a name below it.
        boolean hasMetadata = object.at("metadata").exists()
                || object.at("spec").exists()
                        && object.root()
                                .children()
                                .anyMatch(each ->
                                        each.at("name").exists() && !each.path().equals("spec"));
        return object.kind().equals("Config") && !object.isCustom()
                || !hasMetadata && !COMMON_API.matcher(object.apiVersion()).matches();
    }

    private boolean isMeantAsManifest() {
        if (Kustomization.FILE_NAMES.contains(path.getFileName().toString())
                || content.findings().get(0).where().line() == 0) {
            return true;
        }
        String text = WorkTree.text(path);
        return text.stripLeading().startsWith("{")
                ? !syntaxErrors(content).isEmpty() && text.contains("apiVersion") && text.contains("kind")
                : hasKeysOfObject(text);
    }

    private static boolean hasKeysOfObject(String text) {
        return OBJECT_KEY
                        .matcher(text)
                        .results()
                        .map(key -> key.group(1))
                        .distinct()
                        .count()
                > 1;
    }
}
