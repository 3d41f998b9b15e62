package redisha.validate.input;

import static redisha.manifest.NameFormat.quoted;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Severity;
import redisha.finding.SimilarWord;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;
import redisha.manifest.Workload;
import redisha.repository.Git;
import redisha.yaml.Placeholder;
import redisha.yaml.Tree;

/** Finds what is wrong in kustomizations without building them, and makes their patches ready for the schemas. */
public final class KustomizationCheck {
    private static final String MISSING_FILE = "kustomize/missing-file";
    static final String LISTED_TWICE = "kustomize/listed-twice";
    static final String BAD_PATCH = "kustomize/bad-patch";

    public static final List<String> RULES = List.of(
            MISSING_FILE, LISTED_TWICE, BAD_PATCH, TargetCheck.NO_TARGET, EntryCheck.BAD_ENTRY, EntryCheck.NOT_LISTED);

    /** An address of a file or of a Git repository. */
    private static final Pattern REMOTE =
            Pattern.compile("://|^git(@|::)|^[\\w-]+@|^github\\.com[/:]|[?&](ref|version)=");

    private static final List<String> OPERATIONS = List.of("add", "remove", "replace", "move", "copy", "test");

    /** Maps in which a number is a key, not a position. */
    private static final Set<String> FREE_KEYS = Set.of("data", "stringData", "labels", "annotations");

    /** The kinds that get no prefix or suffix. */
    private static final Set<String> KEEP_NAMES = Set.of("Namespace", "CustomResourceDefinition", "APIService");

    private final Kustomizations kustomizations;
    private final Map<Path, List<Manifest>> found;
    private final Manifests objects;
    private final Set<String> sources;
    private final Set<Finding> findings = new LinkedHashSet<>();
    private final Map<Manifest, List<Kustomization>> patches = new LinkedHashMap<>();

    /**
     * @param found the objects of each file
     * @param sources the files of the input; nothing is reported in others
     */
    KustomizationCheck(Kustomizations kustomizations, Map<Path, List<Manifest>> found, Collection<String> sources) {
        this.kustomizations = kustomizations;
        this.found = found;
        this.objects = new Manifests(found.entrySet().stream()
                .filter(file -> !kustomizations.applying(file.getKey()).isEmpty())
                .flatMap(file -> file.getValue().stream())
                .toList());
        this.sources = new HashSet<>(sources);
        EntryCheck entries = new EntryCheck(kustomizations, found);
        for (Kustomization kustomization : kustomizations.all()) {
            if (kustomizations.isFile(kustomization)
                    && this.sources.contains(kustomization.settings().where().source())) {
                findings.addAll(KustomizationKeys.check(kustomization.settings()));
                checkPaths(kustomization);
                findings.addAll(entries.check(kustomization));
                findings.addAll(new SettingCheck().check(kustomization));
                findings.addAll(new TwiceCheck(kustomizations, found).check(kustomization));
                addNames(kustomization);
                findings.addAll(new TargetCheck(kustomizations, found).check(kustomization));
            }
            UnbuiltSettings.note(kustomization, objectsOf(kustomization)).ifPresent(findings::add);
            kustomization.patchSettings().forEach(this::checkInline);
            kustomization.patches().forEach(patch -> checkPatch(patch, kustomization));
        }
        checkControllerPaths();
    }

    List<Finding> findings() {
        return findings.stream()
                .filter(finding -> sources.contains(finding.where().source()))
                .toList();
    }

    /** Each patch of the input as a part of an object, with the kustomizations that have it. */
    Map<Manifest, List<Kustomization>> patches() {
        return patches;
    }

    private void checkPaths(Kustomization kustomization) {
        Set<Path> listed = new HashSet<>();
        kustomization.items("resources", "bases", "components").forEach(entry -> local(entry, kustomization)
                .ifPresent(path -> {
                    if (!listed.add(path)
                            && (Files.isRegularFile(path)
                                    ? !kustomization.content(entry).isEmpty()
                                    : entry.path().startsWith("resources"))) {
                        boolean hasObjects = Files.isRegularFile(path)
                                || kustomizations
                                        .at(path)
                                        .flatMap(each -> objectsOf(each).findAny())
                                        .isPresent();
                        add(
                                hasObjects ? Severity.ERROR : Severity.WARNING,
                                LISTED_TWICE,
                                entry,
                                quoted(entry.textOrEmpty()) + " is listed before",
                                "Remove one.");
                    } else if (Files.isDirectory(path)
                            && Kustomization.FILE_NAMES.stream().noneMatch(name -> Files.exists(path.resolve(name)))) {
                        addMissing(
                                path.resolve(Kustomization.FILE_NAMES.get(0)),
                                entry,
                                "the folder " + quoted(entry.textOrEmpty()) + " has no kustomization.yaml",
                                "Add one, or list the files of the folder.");
                    }
                }));
        Stream<Field> ofCharts = kustomization
                .items("helmCharts")
                .flatMap(chart -> Stream.concat(
                        Stream.of(chart.at("valuesFile")), chart.at("additionalValuesFiles").items().stream()));
        Stream.of(
                        kustomization.items("resources", "bases", "components"),
                        kustomization.patchSettings().filter(setting -> !isInline(setting)),
                        kustomization.otherSettings().filter(setting -> !isInline(setting)),
                        ofCharts)
                .flatMap(settings -> settings)
                .forEach(entry -> local(entry, kustomization)
                        .filter(path -> !found.containsKey(path) && !Files.exists(path))
                        .ifPresent(path -> addMissing(
                                path,
                                entry,
                                "there is no file or folder " + nameToShow(entry),
                                similarFile(path)
                                        .orElse("Correct the path, or remove it. If it is made later, use --skip "
                                                + MISSING_FILE + "."))));
    }

    private void addMissing(Path path, Field entry, String problem, String hint) {
        Finding missing = Finding.error(MISSING_FILE, entry.where(), entry.path(), problem, hint);
        findings.add(
                Git.ignores(path) ? missing.inDoubt("git ignores it, so it may be made before the build") : missing);
    }

    /** The objects that were read among the resources of a kustomization, at any depth. */
    private Stream<Manifest> objectsOf(Kustomization kustomization) {
        return kustomizations.below(kustomization, Kustomization::resources).stream()
                .flatMap(each -> Stream.concat(
                        each.resources().stream().flatMap(file -> found.getOrDefault(file, List.of()).stream()),
                        TargetCheck.generated(each)));
    }

    /** kustomize looks into an operation only when it applies it to an object. */
    private Severity ifApplied(Patch patch, Kustomization kustomization) {
        boolean isApplied = objectsOf(kustomization)
                .anyMatch(object -> patch.selects(object, List.of(kustomization)) && patch.selectsLabelsOf(object));
        return isApplied ? Severity.ERROR : Severity.WARNING;
    }

    /** KEY=password may stand where a generator wants a file. */
    private static String nameToShow(Field entry) {
        return entry.path().startsWith("secretGenerator") && entry.textOrEmpty().contains("=")
                ? "of this name"
                : quoted(Kustomization.fileName(entry));
    }

    /** Flux and Argo CD also apply other repositories. A source is taken for this one if most of its paths are here. */
    private void checkControllerPaths() {
        Map<String, Map<Field, Boolean>> bySource = new LinkedHashMap<>();
        found.forEach((file, objects) -> objects.stream()
                .flatMap(Kustomizations::controllerSettings)
                .filter(source -> !source.at("path").textOrEmpty().matches("[./]*")
                        && !Placeholder.isIn(source.at("path").textOrEmpty()))
                .forEach(source -> bySource.computeIfAbsent(
                                source.at("repoURL")
                                        .textOr(source.at("sourceRef", "name").textOrEmpty()),
                                name -> new LinkedHashMap<>())
                        .put(
                                source.at("path"),
                                !kustomizations.folders(source.at("path"), file).isEmpty())));
        bySource.values().stream()
                .filter(paths -> 2 * Collections.frequency(paths.values(), true) > paths.size())
                .flatMap(paths -> paths.keySet().stream().filter(path -> !paths.get(path)))
                .forEach(path -> add(
                        Severity.WARNING,
                        MISSING_FILE,
                        path,
                        "there is no folder " + quoted(path.textOrEmpty())
                                + ", though most paths of this source are here",
                        "Correct the path, unless another branch has the folder."));
    }

    static Optional<Path> local(Field entry, Kustomization kustomization) {
        return isRemote(entry) || Placeholder.isIn(entry.textOrEmpty()) ? Optional.empty() : kustomization.path(entry);
    }

    static boolean isRemote(Field entry) {
        String text = entry.textOrEmpty();
        // A Git repository of any host: example.org/team/repository.git, or with //folder.
        return REMOTE.matcher(text).find() || text.matches("[\\w-]+\\.[\\w.-]+/.*(\\.git\\b|//).*");
    }

    private static Optional<String> similarFile(Path missing) {
        String[] names = missing.getParent().toFile().list();
        return names == null
                ? Optional.empty()
                : SimilarWord.didYouMean(
                        missing.getFileName().toString(),
                        Stream.of(names).sorted().toList());
    }

    static boolean isInline(Field setting) {
        return setting.path().endsWith(".patch") || setting.textOrEmpty().matches("(?s).*(\n|: |\":).*");
    }

    private void checkInline(Field setting) {
        if (isInline(setting) && !Placeholder.isIn(setting.textOrEmpty())) {
            if (setting.textOrEmpty().strip().matches("[\\w./-]+\\w")) {
                add(BAD_PATCH, setting, "this is a name, not a patch", "For a file, write path in place of patch.");
            }
            findings.addAll(FoundFile.syntaxErrors(
                    ManifestReader.read(setting.where().source(), Kustomization.inline(setting))));
        }
    }

    private void checkPatch(Patch patch, Kustomization kustomization) {
        Field content = patch.content();
        if (!sources.contains(content.where().source())) {
            return;
        }
        checkDirectives(content);
        checkContainerNames(content.manifest());
        if (content.tree() instanceof Tree.Sequence) {
            if (!patch.target().exists()) {
                add(BAD_PATCH, content, "these operations have no target", "Add a target beside the patch.");
            }
            content.items().forEach(operation -> checkOperation(operation, patch, kustomization));
        } else if (content.at("kind").isEmptyOrAbsent()
                || content.at("metadata", "name").isEmptyOrAbsent()) {
            add(
                    BAD_PATCH,
                    content,
                    "the patch has no " + (content.at("kind").isEmptyOrAbsent() ? "kind" : "metadata.name"),
                    "Write kind and metadata.name; kustomize needs them even beside a target.");
        } else if (patch.target().exists()) {
            // With a target, kustomize does not read the patch's own apiVersion and kind.
            Manifest like = example(patch, kustomization).orElse(content.manifest());
            Map<String, Tree.Entry> entries =
                    new LinkedHashMap<>(content.manifest().tree().entries());
            Map.of("apiVersion", like.apiVersion(), "kind", like.kind())
                    .forEach((key, value) ->
                            entries.put(key, new Tree.Entry(key, content.where(), Tree.of(value, content.where()))));
            if (like != content.manifest() || like.kind().equals(patch.kind().textOrEmpty())) {
                addPatch(new Tree.Mapping(entries, content.where()), kustomization);
            }
        } else if (!content.manifest().apiVersion().isEmpty()) {
            addPatch(content.manifest().tree(), kustomization);
        }
    }

    /** kustomize reads a directive only where it merges, which depends on the object. */
    private void checkDirectives(Field field) {
        field.at("$patch")
                .text()
                .filter(directive -> !directive.matches("delete|replace|merge|none"))
                .ifPresent(directive -> add(
                        Severity.WARNING,
                        BAD_PATCH,
                        field.at("$patch"),
                        quoted(directive) + " is no directive",
                        "Write delete, replace or merge."));
        field.entries().values().forEach(this::checkDirectives);
        // The value of an operation is not merged.
        field.items().stream().filter(item -> !item.at("op").exists()).forEach(this::checkDirectives);
    }

    private void checkContainerNames(Manifest patch) {
        Workload.of(patch).stream()
                .filter(workload -> !patch.isCustom())
                .flatMap(workload -> workload.spec().allContainers().stream())
                .filter(container -> !container.at("name").exists()
                        && !container.at("$patch").exists())
                .forEach(container -> add(
                        Severity.WARNING,
                        BAD_PATCH,
                        container,
                        "the container has no name, so kustomize cannot merge it",
                        "Write the name of the container."));
    }

    private void checkOperation(Field operation, Patch patch, Kustomization kustomization) {
        String verb = operation.at("op").textOrEmpty();
        String written = operation.at("path").textOrEmpty();
        if (written.indexOf('/') > 0) {
            add(
                    Severity.WARNING,
                    BAD_PATCH,
                    operation.at("path"),
                    "kustomize ignores what stands before the first '/', so this path means "
                            + quoted(written.substring(written.indexOf('/'))),
                    "Begin it with '/'.");
        }
        if (!OPERATIONS.contains(verb)) {
            add(
                    ifApplied(patch, kustomization),
                    BAD_PATCH,
                    operation.at("op"),
                    verb.isEmpty() ? "the operation has no op" : quoted(verb) + " is no operation",
                    SimilarWord.didYouMean(verb, OPERATIONS)
                            .orElse("Write one of " + String.join(", ", OPERATIONS) + "."));
        } else if (operation
                .at("path")
                .text()
                .filter(path -> path.isEmpty() || path.contains("/"))
                .isEmpty()) {
            add(
                    ifApplied(patch, kustomization),
                    BAD_PATCH,
                    operation.at("path"),
                    "the operation has no path that begins with '/'",
                    "Write one, such as /spec/replicas.");
        } else if (verb.equals("add") || verb.equals("replace")) {
            if (operation.at("value").tree() == null) {
                findings.add(Finding.warning(
                        BAD_PATCH,
                        operation.where(),
                        "",
                        "the operation has no value, so it sets null",
                        "Write value."));
            } else {
                example(patch, kustomization).ifPresent(like -> addOperation(operation, like, kustomization));
            }
        }
    }

    /** An operation is checked as an object that has nothing but its value. */
    private void addOperation(Field operation, Manifest like, Kustomization kustomization) {
        List<String> steps = Patch.steps(operation);
        Object value = operation.at("value").tree();
        for (int index = steps.size() - 1; index > 0; index--) {
            boolean isItem = steps.get(index).matches("-|-?\\d+") && !FREE_KEYS.contains(steps.get(index - 1));
            value = isItem ? List.of(value) : Map.of(steps.get(index), value);
        }
        if (!steps.isEmpty()
                && !steps.get(0).equals("apiVersion")
                && !steps.get(0).equals("kind")) {
            Map<String, Object> part = new LinkedHashMap<>();
            part.put("apiVersion", like.apiVersion());
            part.put("kind", like.kind());
            part.put("metadata", Map.of("name", like.name()));
            part.put(steps.get(0), value);
            addPatch((Tree.Mapping) Tree.of(part, operation.where()), kustomization);
        }
    }

    /** Of each kind, the longest name that a prefix or suffix makes is checked as an object that has nothing else. */
    private void addNames(Kustomization kustomization) {
        Field affix = affix(kustomization);
        List<Kustomization> overlays = kustomizations.including(kustomization);
        boolean isFinal = overlays.isEmpty()
                || overlays.stream().anyMatch(overlay -> !affix(overlay).exists());
        if (affix.exists() && isFinal) {
            longestNames(kustomization, new HashMap<>()).forEach((type, name) -> {
                Map<String, Object> part = new TreeMap<>(
                        Map.of("apiVersion", type.get(0), "kind", type.get(1), "metadata", Map.of("name", name)));
                addPatch((Tree.Mapping) Tree.of(part, affix.where()), kustomization);
            });
        }
    }

    private static Field affix(Kustomization kustomization) {
        return kustomization.at(kustomization.at("nameSuffix").exists() ? "nameSuffix" : "namePrefix");
    }

    /** By apiVersion and kind. There are none if something else may rename objects too. */
    private Map<List<String>, String> longestNames(
            Kustomization kustomization, Map<Kustomization, Map<List<String>, String>> known) {
        Map<List<String>, String> names = new LinkedHashMap<>();
        if (known.putIfAbsent(kustomization, names) != null
                || kustomizations.withComponents(kustomization).stream().anyMatch(TargetCheck::mayRename)) {
            return known.get(kustomization);
        }
        BiConsumer<List<String>, String> add = (type, name) -> {
            String renamed = kustomization.at("namePrefix").textOrEmpty()
                    + name
                    + kustomization.at("nameSuffix").textOrEmpty();
            if (!Placeholder.isIn(renamed)
                    && renamed.length() > names.getOrDefault(type, "").length()) {
                names.put(type, renamed);
            }
        };
        for (Path path : kustomization.resources()) {
            kustomizations.at(path).ifPresent(below -> longestNames(below, known)
                    .forEach(add));
            found.getOrDefault(path, List.of()).stream()
                    .filter(object -> !object.name().isEmpty() && !KEEP_NAMES.contains(object.kind()))
                    .forEach(object -> add.accept(List.of(object.apiVersion(), object.kind()), object.name()));
        }
        return names;
    }

    private void addPatch(Tree.Mapping part, Kustomization kustomization) {
        patches.computeIfAbsent(new Manifest(part.where().source(), part), key -> new ArrayList<>())
                .add(kustomization);
    }

    /** An object of the kind that a patch is for; one with its name, if there is one. */
    private Optional<Manifest> example(Patch patch, Kustomization kustomization) {
        List<Manifest> ofKind = objects.ofKind(patch.kind().textOrEmpty())
                .filter(object ->
                        patch.target().at("group").textOr(object.group()).equals(object.group()))
                .toList();
        return ofKind.stream()
                .filter(object -> patch.selects(object, List.of(kustomization)))
                .findFirst()
                .or(() -> ofKind.stream().filter(object -> !object.isCustom()).findFirst());
    }

    private void add(String rule, Field field, String problem, String hint) {
        add(Severity.ERROR, rule, field, problem, hint);
    }

    private void add(Severity severity, String rule, Field field, String problem, String hint) {
        findings.add(new Finding(rule, severity, field.where(), field.path(), problem, hint));
    }
}
