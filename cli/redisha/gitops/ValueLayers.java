package redisha.gitops;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.gitops.DeclaredRelease.Unseen;
import redisha.manifest.Field;
import redisha.manifest.ManifestReader;
import redisha.manifest.NameFormat;
import redisha.values.ValuesFile;
import redisha.yaml.KeyPath;
import redisha.yaml.Placeholder;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/** Collects the values of one release from files, texts and parameters, lowest first, and notes what cannot be read. */
final class ValueLayers {
    /** Stands for one value that is not in the repository. It has the form of a {@link Placeholder}. */
    static final String UNSEEN = "__UNSEEN__";

    private final WorkTree tree;
    private final List<Tree.Mapping> layers = new ArrayList<>();
    private final List<Unseen> unseen = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Tree.Entry> beside = new ArrayList<>();
    private final Set<Path> files = new LinkedHashSet<>();
    private final Set<Path> uncertain = new LinkedHashSet<>();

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

    /** The files that only match a path with an expression in it. */
    Set<Path> uncertain() {
        return uncertain;
    }

    /** Notes that the release depends on the file of this field. */
    void dependsOn(Field field) {
        files.add(WorkTree.fileOf(field));
    }

    /** A map, or a text with YAML in it. */
    void addInline(Field values) {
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
                    repeated -> YamlReader.readWithin(
                            WorkTree.bytes(WorkTree.fileOf(values)),
                            new Tree.Scalar(yaml, yaml, true, text.where()),
                            repeated));
        } else {
            add(values, "", false, repeated -> List.of(values.tree()));
        }
    }

    /** The file that an entry names, from the folder of that entry. */
    void addFile(Field entry) {
        if (entry.exists()) {
            addFile(entry, WorkTree.in(WorkTree.folderOf(entry), entry.written()));
        }
    }

    void addFile(Field entry, Optional<Path> found) {
        if (found.filter(Files::isRegularFile).isEmpty()) {
            addUnseen(
                    entry,
                    GoTemplate.hasMark(entry.written())
                            ? "a template names a values file that was not found"
                            : "the values file " + NameFormat.quoted(entry.written()) + " is not in the repository");
            return;
        }
        Path file = found.get();
        files.add(file);
        String text = WorkTree.text(file);
        if (text.startsWith("\0GITCRYPT\0")) {
            addUnseen(entry, "a values file is encrypted");
        } else if (WorkTree.fileName(file).endsWith(".gotmpl")) {
            byte[] yaml = GoTemplate.withoutExpressions(text).getBytes(StandardCharsets.UTF_8);
            add(entry, text, true, repeated -> YamlReader.read(tree.name(file), yaml, repeated));
        } else {
            add(entry, text, false, repeated -> YamlReader.read(tree.name(file), WorkTree.bytes(file), repeated));
        }
    }

    private void add(Field entry, String text, boolean isTemplate, Function<List<RepeatedKey>, List<Tree>> reading) {
        try {
            List<RepeatedKey> repeated = new ArrayList<>();
            Tree.Mapping values = ValuesFile.map(entry.where().source(), reading.apply(repeated));
            if (values.get("sops") instanceof Tree.Mapping) {
                addUnseen(entry, "a values file is encrypted");
                return;
            }
            layers.add(values);
            if (isTemplate && GoTemplate.hasStatements(text)) {
                addUnseen(entry, "a template makes some values");
            } else {
                repeated.stream()
                        .map(RepeatedKey::error)
                        .forEach(error -> findings.add(Finding.warning(
                                DeclaredRelease.SECTION, error.where(), "", error.problem(), error.hint())));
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

    /** A list of names and values, each as for {@code --set}. */
    void addParameters(Field list, boolean areTexts) {
        list.items()
                .forEach(item -> addParameter(
                        item.at("name").written(),
                        item.at("name"),
                        item.at("value"),
                        areTexts || item.at("forceString").isTrue()));
    }

    /** @param value absent if it is not in the repository */
    void addParameter(String path, Field entry, Field value, boolean isText) {
        String written = value.written();
        if (path.isEmpty() || path.contains("[") || Placeholder.isIn(path) || written.matches("\\{[^{].*")) {
            addUnseen(entry, "a parameter is not followed");
            return;
        }
        Object typed = written;
        if (!isText && written.matches("(?i)true|false|null")) {
            typed = written.equalsIgnoreCase("null") ? null : Boolean.valueOf(written);
        } else if (!isText && written.matches("0|-?[1-9]\\d{0,17}")) {
            typed = Long.valueOf(written);
        }
        Tree given =
                value.tree() instanceof Tree.Scalar ? Tree.of(typed, value.where()) : Tree.of(UNSEEN, entry.where());
        layers.add(Trees.nested(KeyPath.keys(path), entry.where(), given));
    }

    /** Notes values that may replace those so far, if the entry exists. */
    void addUnseen(Field entry, String reason) {
        if (!entry.isEmptyOrAbsent()) {
            unseen.add(new Unseen(entry.where(), reason, List.copyOf(layers), true));
        }
    }

    /** Notes that the declaration at this place may have more lines, if its file is such a template. */
    void addStatementsOf(Position where) {
        Path file = WorkTree.absolute(where.source());
        if (WorkTree.isTemplate(file) && GoTemplate.hasStatements(WorkTree.text(file))) {
            unseen.add(new Unseen(where, "a template makes some values", List.copyOf(layers), true));
        }
    }

    /** Notes other values files that a command line may add. They can replace only the values that they have. */
    void addPossibleFiles(List<Field> others) {
        others.forEach(other -> unseen.add(new Unseen(
                other.where(),
                "nothing says which values files are used together",
                layers.stream().map(layer -> Trees.common(layer, other)).toList(),
                true)));
    }

    /** Notes something that changes the rendered objects, if the entry exists. */
    void addPostRenderer(Field entry) {
        if (!entry.isEmptyOrAbsent()) {
            unseen.add(new Unseen(entry.where(), "patches change the rendered objects", List.of(), false));
        }
    }

    /**
     * Looks for values that the tool will not find.
     *
     * @param known the keys of the tool that hold values, or that resemble keys of the chart
     */
    void checkKeys(Field settings, String... known) {
        if (settings.tree() instanceof Tree.Mapping map) {
            map.entries().values().stream()
                    .filter(entry -> !List.of(known).contains(entry.key()))
                    .forEach(entry -> {
                        beside.add(entry);
                        SimilarWord.didYouMean(entry.key(), List.of(known))
                                .ifPresent(hint -> findings.add(Finding.warning(
                                        DeclaredRelease.SECTION,
                                        entry.where(),
                                        entry.key(),
                                        "is not read, so these values are missing",
                                        hint)));
                    });
        }
    }
}
