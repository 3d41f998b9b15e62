package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.Field;
import redisha.repository.WorkTree;
import redisha.values.SetExpression;
import redisha.values.SetOption;
import redisha.values.ValuesFile;
import redisha.values.ValuesSchema;
import redisha.yaml.Placeholder;
import redisha.yaml.RepeatedKey;
import redisha.yaml.Tree;

/** The values of one release while they are collected: its layers, lowest first, and what cannot be read. */
final class ValueLayers {
    /** Stands for one value that is not in the repository. It has the form of a {@link Placeholder}. */
    static final String UNSEEN = "__UNSEEN__";

    private final WorkTree tree;
    private final List<Tree.Mapping> layers = new ArrayList<>();
    private final List<Unseen> unseen = new ArrayList<>();
    private final List<Object> unread = new ArrayList<>();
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

    WorkTree tree() {
        return tree;
    }

    List<Tree.Mapping> layers() {
        return layers;
    }

    List<Unseen> unseen() {
        return unseen;
    }

    /** What the repository has in the place of the unseen parts. */
    List<Object> unread() {
        return unread;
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

    void notePlaceOfValues(Field values) {
        if ((inline == null || !inline.exists()) && !values.manifest().kind().matches("ConfigMap|Secret")) {
            inline = values;
        }
    }

    /** The items of a list. Anything else in its place is the only item, so that it is not overlooked. */
    static Stream<Field> listed(Field list) {
        return list.items().isEmpty() && !list.isEmptyOrAbsent() ? Stream.of(list) : list.children();
    }

    /** Notes that the release depends on the file of this field. */
    void dependsOn(Field field) {
        files.add(WorkTree.fileOf(field));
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
        boolean isOpen = Placeholder.isIn(value.written()) || value.written().contains("{{");
        if (!(value.tree() instanceof Tree.Scalar)) {
            addUnseen(name, "a parameter has more than one value");
        } else if (!isOpen || !needsRealValue(path)) {
            set(option, path, name, value.written(), value.where());
        } else {
            addUnseen(value, Unseen.FILLED);
        }
    }

    /** Whether the key takes no placeholder. The path may begin with the sections of parent charts. */
    private static boolean needsRealValue(String path) {
        return Stream.iterate(path, rest -> !rest.isEmpty(), rest -> rest.replaceFirst("^[^.]*\\.?", ""))
                .flatMap(rest -> ValuesSchema.load().key(rest).stream())
                .limit(1)
                .anyMatch(key -> !key.takesPlaceholder()
                        && (!key.takes("string") || !key.allowed().isEmpty()));
    }

    /** One value that is not in the repository. A password does not count as unseen, since no check depends on it. */
    void addUnseenValue(String path, Field name, String reason) {
        set(SetOption.STRING, path, name, UNSEEN, name.where());
        if (!ValuesSchema.load().secret(path)) {
            unseen.add(new Unseen(name.where(), reason, Reach.NOTHING));
            unread.add(path);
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
            add(SetExpression.of(option, path, name.where(), text, where), where);
        } catch (UserError unreadable) {
            addUnseen(name, "a parameter cannot be read as for --set");
        }
    }

    /** @throws UserError when its path does not fit the values so far */
    void add(SetExpression set, Position where) {
        layers.add(set.changeOf(layers.stream().reduce(Tree.Mapping.empty(where), ValuesFile::merged)));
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
            addUnseen(entry.where(), reason, reach);
            if (reach.mayChangeRelease()) {
                unread.add(entry.plain());
            }
        }
    }

    void addUnseen(Position where, String reason, Reach reach) {
        unseen.add(new Unseen(where, reason, reach, List.copyOf(layers)));
        if (reach.mayChangeRelease()) {
            unread.add(reach);
        }
    }

    /** Notes something that changes the rendered objects, if the entry exists. */
    void addPostRenderer(Field entry) {
        addUnseen(entry, "patches change the rendered objects", Reach.OBJECTS);
    }

    void warn(Position where, String key, String problem, String hint) {
        findings.add(Finding.warning(DeclaredRelease.SECTION, where, key, problem, hint));
    }
}
