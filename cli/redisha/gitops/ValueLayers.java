package redisha.gitops;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Shown;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.Field;
import redisha.manifest.ManifestReader;
import redisha.manifest.NameFormat;
import redisha.validate.repository.GitIgnore;
import redisha.values.SetExpression;
import redisha.values.SetOption;
import redisha.values.ValuesFile;
import redisha.values.ValuesSchema;
import redisha.yaml.Placeholder;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Collects the values of one release from files, texts and parameters, lowest first, and notes what cannot be read. */
final class ValueLayers {
    /** Stands for one value that is not in the repository. It has the form of a {@link Placeholder}. */
    static final String UNSEEN = "__UNSEEN__";

    /** The keys under which some tool has values. */
    private static final Pattern OF_VALUES =
            Pattern.compile("(?i)(additional)?values?(object|content|from|files?|inline|secrets)?|helm");

    /** The keys whose maps have values, or are checked by themselves. */
    private static final Pattern HAS_VALUES =
            Pattern.compile(OF_VALUES + "|chart|labels|set|source|spec|status|template");

    private static final String MISPLACED = "Check its indentation.";

    private final WorkTree tree;
    private final List<Tree.Mapping> layers = new ArrayList<>();
    private final List<Unseen> unseen = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Tree.Entry> beside = new ArrayList<>();
    private final Set<Path> files = new LinkedHashSet<>();
    private final List<RepeatedKey> repeated = new ArrayList<>();
    private Field inline;

    ValueLayers(WorkTree tree) {
        this.tree = tree;
    }

    static Tree.Scalar unseenAt(Position where) {
        return new Tree.Scalar(UNSEEN, UNSEEN, true, where);
    }

    List<Tree.Mapping> layers() {
        return layers;
    }

    List<Unseen> unseen() {
        return unseen;
    }

    List<Finding> findings() {
        return findings;
    }

    /** The keys that the tool does not know, in the map that has its keys for values. */
    List<Tree.Entry> beside() {
        return beside;
    }

    Set<Path> files() {
        return files;
    }

    List<RepeatedKey> repeated() {
        return repeated;
    }

    /** The first key of the declaration that has values; without one, a key that may have them. */
    String valuesPath() {
        return inline == null ? "values" : inline.path();
    }

    /** The items of a list. Anything else in its place is the only item, so that it is not overlooked. */
    static Stream<Field> listed(Field list) {
        return list.items().isEmpty() && !list.isEmptyOrAbsent() ? Stream.of(list) : list.children();
    }

    /** Notes that the release depends on the file of this field. */
    void dependsOn(Field field) {
        files.add(WorkTree.fileOf(field));
    }

    /** A map, or a text with YAML in it. */
    void addInline(Field values) {
        if ((inline == null || !inline.exists()) && !values.manifest().kind().matches("ConfigMap|Secret")) {
            inline = values;
        }
        if (values.isEmptyOrAbsent()) {
            return;
        }
        dependsOn(values);
        boolean isTemplate = values.manifest().kind().equals("ApplicationSet");
        if (values.tree() instanceof Tree.Scalar text && text.value() instanceof String written) {
            String yaml = isTemplate ? GoTemplate.withoutExpressions(written) : written;
            add(
                    values,
                    written,
                    isTemplate,
                    twice -> YamlReader.readWithin(
                            WorkTree.bytes(WorkTree.fileOf(values)),
                            new Tree.Scalar(yaml, yaml, true, text.where()),
                            twice));
        } else {
            add(values, "", false, twice -> List.of(values.tree()));
        }
    }

    /** The file that an entry names, from the folder of that entry. */
    void addFile(Field entry) {
        if (entry.exists()) {
            addFile(entry, WorkTree.in(WorkTree.folderOf(entry), entry.written()));
        }
    }

    /** The files that a name or a pattern means in the first of these folders that has any. */
    void addFiles(Field entry, List<Path> folders, String name, boolean isOptional) {
        List<Path> found = isPlainPath(name) ? WorkTree.matching(folders, name) : List.of();
        found.forEach(file -> addFile(entry, Optional.of(file)));
        // A file that Git ignores is made before the tool runs.
        if (found.isEmpty()
                && !(isOptional
                        && isPlainPath(name)
                        && !GitIgnore.has(folders.get(0).resolve(name).normalize()))) {
            addFile(entry, Optional.empty());
        }
    }

    private static boolean isPlainPath(String name) {
        return !name.isEmpty() && !name.matches("(?s).*[\0${:].*") && !Placeholder.isIn(name);
    }

    /** Of the files of such a chart, only the defaults are known. */
    void addFileOfRemoteChart(Field entry) {
        if (!entry.written().matches("(\\./)?values\\.yaml")) {
            addFile(entry, Optional.empty());
        }
    }

    void addFile(Field entry, Optional<Path> found) {
        Optional<String> obstacle =
                found.isEmpty() ? Optional.of("is not in the repository") : tree.obstacle(found.get());
        found.ifPresent(files::add);
        if (found.isEmpty()
                && (GoTemplate.hasMark(entry.written()) || entry.written().contains("{{"))) {
            addUnseen(entry, "a template names a values file that was not found");
        } else if (obstacle.isPresent()) {
            // An address may have a password in it.
            String name = found.map(tree::name).orElse(entry.written());
            String shown = name.isEmpty() || name.contains(":")
                    ? "a values file"
                    : "the values file " + NameFormat.quoted(name);
            addUnseen(new Unseen(entry.where(), shown + " " + obstacle.get(), Reach.VALUES, List.copyOf(layers)));
        } else {
            Path file = found.orElseThrow();
            String text = WorkTree.text(file);
            boolean isTemplate = WorkTree.fileName(file).endsWith(".gotmpl");
            byte[] yaml = isTemplate
                    ? GoTemplate.withoutExpressions(text).getBytes(StandardCharsets.UTF_8)
                    : WorkTree.bytes(file);
            add(entry, text, isTemplate, twice -> YamlReader.read(tree.name(file), yaml, twice));
        }
    }

    private void add(Field entry, String text, boolean isTemplate, Function<List<RepeatedKey>, List<Tree>> reading) {
        try {
            List<RepeatedKey> twice = new ArrayList<>();
            List<Tree> documents = reading.apply(twice).stream()
                    .filter(document -> Trees.field(document).exists())
                    .toList();
            Tree.Mapping values = ValuesFile.map(entry.where().source(), documents);
            if (values.get("sops") instanceof Tree.Mapping) {
                addUnseen(entry, "a values file is encrypted");
                return;
            }
            if (isTemplate && GoTemplate.hasStatements(text)) {
                // What is wrong in a line of the template itself is wrong whenever that line is used.
                addUnseen(entry, "a template makes some values");
            } else {
                repeated.addAll(twice);
            }
            layers.add(values);
            if (documents.size() > 1) {
                addUnseen(Trees.field(documents.get(1)), "only some versions of Helm read a second document of values");
            }
        } catch (UserError unreadable) {
            unreadable.asFindings(ManifestReader.UNREADABLE, entry.where().source()).stream()
                    .filter(error -> !isTemplate && !isCausedByPlaceholder(error.where()))
                    .forEach(findings::add);
            addUnseen(entry, "some values cannot be read as YAML");
        }
    }

    /** A placeholder breaks YAML in its own line, or in the next one if it stands for whole lines. */
    private static boolean isCausedByPlaceholder(Position error) {
        List<String> lines = WorkTree.text(WorkTree.absolute(error.source()))
                .lines()
                .limit(error.line())
                .map(line -> line.replaceFirst("(^|\\s)#(?!\\{).*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        int last = lines.size() - 1;
        return last >= 0 && Placeholder.isIn(lines.get(last))
                || last >= 1 && Placeholder.isIn(lines.get(last - 1).replaceFirst(": .*", ""));
    }

    /** An item with a name and a value. */
    void addParameter(SetOption option, Field item) {
        Field name = item.at("name");
        if (!name.exists()) {
            addUnseen(item, "a parameter has no name");
        } else if (option != SetOption.FILE && item.at("value").tree() instanceof Tree.Scalar) {
            addParameter(option, name.written(), name, item.at("value"));
        } else {
            addUnseenValue(name.written(), name, "redisha does not see the value of a parameter");
        }
    }

    /** One value, read as {@code --set} or {@code --set-string} does. */
    void addParameter(SetOption option, String path, Field name, Field value) {
        if (value.tree() instanceof Tree.Scalar) {
            set(option, path, name, value.written(), value.where());
        } else {
            addUnseen(name, "a parameter has more than one value");
        }
    }

    /** One value that is not in the repository. A password does not count as unseen, since no check depends on it. */
    void addUnseenValue(String path, Field name, String reason) {
        set(SetOption.STRING, path, name, UNSEEN, name.where());
        if (!ValuesSchema.load().secret(path)) {
            unseen.add(new Unseen(name.where(), reason, Reach.NOTHING));
        }
    }

    private void set(SetOption option, String path, Field name, String text, Position where) {
        if (path.contains("=")) {
            warn(name.where(), path, "has '=' in its name", "Give the name and the value of a parameter separately.");
        }
        if (path.contains("=") || path.contains("{{") || Placeholder.isIn(path)) {
            addUnseen(name, "the name of a parameter is no key");
            return;
        }
        try {
            Tree.Mapping below = layers.stream().reduce(Tree.Mapping.empty(where), ValuesFile::merged);
            layers.add(SetExpression.of(option, path, name.where(), text, where).changeOf(below));
        } catch (UserError unreadable) {
            addUnseen(name, "a parameter cannot be read as for --set");
        }
    }

    /** As with {@code --profile}, it lies over the profiles that the values name. */
    void addProfile(Field name) {
        Field named = Trees.field(layers.stream().reduce(Tree.Mapping.empty(name.where()), ValuesFile::merged))
                .at("profile");
        List<Tree> all =
                Stream.concat(listed(named), Stream.of(name)).map(Field::tree).toList();
        layers.add(Trees.nested(List.of("profile"), name.where(), new Tree.Sequence(all, name.where())));
    }

    /** Notes values that may replace those so far, if the entry exists. */
    void addUnseen(Field entry, String reason) {
        addUnseen(entry, reason, Reach.VALUES);
    }

    void addUnseen(Field entry, String reason, Reach reach) {
        if (!entry.isEmptyOrAbsent()) {
            unseen.add(new Unseen(entry.where(), reason, reach, List.copyOf(layers)));
        }
    }

    void addUnseen(Unseen part) {
        unseen.add(part);
    }

    /** Notes that the declaration at this place may have more lines, if its file is such a template. */
    void addStatementsOf(Position where) {
        Path file = WorkTree.absolute(where.source());
        if (WorkTree.isTemplate(file) && GoTemplate.hasStatements(WorkTree.text(file))) {
            unseen.add(new Unseen(where, "a template makes some values", Reach.VALUES, List.copyOf(layers)));
        }
    }

    /** Notes other values files that a command line may add. They can replace only the values that they have. */
    void addPossibleFiles(List<Field> others) {
        others.forEach(other -> unseen.add(new Unseen(
                other.where(),
                "nothing says which values files are used together",
                Reach.VALUES,
                layers.stream().map(layer -> Trees.common(layer, other)).toList())));
    }

    /** Notes something that changes the rendered objects, if the entry exists. */
    void addPostRenderer(Field entry) {
        addUnseen(entry, "patches change the rendered objects", Reach.OBJECTS);
    }

    /** As {@link #checkKeys}, for the map in which a value that has lost its indentation ends up. */
    void checkKeysBesideValues(Field settings, String known) {
        beside.addAll(unknown(settings, known));
        checkKeys(settings, known);
    }

    /**
     * A key that redisha does not know may bring values, so the release is not checked.
     *
     * @param known all keys of the tool in this map, with spaces between them
     */
    void checkKeys(Field settings, String known) {
        for (Tree.Entry entry : unknown(settings, known)) {
            Optional<String> typo = SimilarWord.didYouMean(entry.key(), List.of(known.split(" ")));
            if (typo.isPresent()
                    || OF_VALUES.matcher(entry.key()).matches()
                    || ValuesSchema.load().key(entry.key()).isPresent()) {
                addMisplaced(entry, typo.orElse(MISPLACED));
            } else {
                String reason = "redisha does not know the key " + NameFormat.quoted(Shown.name(entry.key()));
                unseen.add(new Unseen(entry.where(), reason, Reach.VALUES, List.copyOf(layers)));
            }
        }
        settings.entries().forEach((key, below) -> {
            if (!HAS_VALUES.matcher(key).matches() && List.of(known.split(" ")).contains(key)) {
                checkPlaceOfValues(below);
            }
        });
    }

    /** For a map that has no values of its own. */
    void checkPlaceOfValues(Field settings) {
        unknown(settings, "helm").stream()
                .filter(entry -> OF_VALUES.matcher(entry.key()).matches())
                .forEach(entry -> addMisplaced(entry, MISPLACED));
    }

    private static List<Tree.Entry> unknown(Field settings, String known) {
        List<String> keys = List.of(known.split(" "));
        return settings.tree() instanceof Tree.Mapping map
                ? map.entries().values().stream()
                        .filter(entry -> !keys.contains(entry.key())
                                && !Trees.field(entry.value()).isEmptyOrAbsent())
                        .toList()
                : List.of();
    }

    private void addMisplaced(Tree.Entry entry, String hint) {
        warn(entry.where(), entry.key(), "is not read here, so it has no effect", hint);
        unseen.add(new Unseen(entry.where(), "a key is misspelt or in the wrong place", Reach.NOTHING));
    }

    void addUnlistedPatch(Field patch) {
        dependsOn(patch);
        findings.add(Finding.warning(
                "kustomize/not-listed",
                patch.where(),
                "",
                "no kustomization lists this patch, so its values have no effect",
                "Add the file to the patches, or delete it."));
    }

    void addNameAffix(Field affix) {
        dependsOn(affix);
        findings.add(Finding.warning(
                "kustomize/bad-entry",
                affix.where(),
                affix.path(),
                "renames the Services of redis-ha but not their names in its configuration, so the pods stop",
                "Remove it, and use another releaseName or fullnameOverride."));
    }

    void warn(Position where, String key, String problem, String hint) {
        findings.add(Finding.warning(DeclaredRelease.SECTION, where, key, problem, hint));
    }
}
