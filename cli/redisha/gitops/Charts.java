package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.gitops.ChartReference.Maker;
import redisha.manifest.Field;
import redisha.model.Project;
import redisha.repository.Glob;
import redisha.repository.GoTemplate;
import redisha.repository.WorkTree;
import redisha.validate.MisspeltNames;
import redisha.values.ValuesSchema;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/** Follows a declaration to redisha's chart, also through the parent charts of the repository. */
final class Charts {
    private static final Pattern ALL_VALUES = Pattern.compile("\\.Values[ )}]");
    private static final Pattern CALL = Pattern.compile("\\b(include|template) \"");

    private final WorkTree tree;

    /**
     * One place of the chart in a release.
     *
     * @param parents outermost first
     */
    private record Use(Maker maker, String version, Optional<Path> folder, List<Parent> parents) {}

    /** @param dependency the entry of its Chart.yaml, or the Chart.yaml of a subchart that has no entry */
    private record Parent(Path folder, Field dependency) {
        String key() {
            return dependency.at("alias").textOr(dependency.at("name").written());
        }
    }

    Charts(WorkTree tree) {
        this.tree = tree;
    }

    /** The keys under which a chart's values have those of redisha. */
    List<String> sections(Path folder) {
        return uses(ChartReference.in(folder), List.of())
                .flatMap(use -> use.parents().stream().limit(1))
                .map(Parent::key)
                .toList();
    }

    /** The same for the chart that a parent depends on; none if that is redisha's. */
    private List<String> sections(Parent parent) {
        return chartOf(parent.dependency(), parent.folder())
                .folder()
                .map(this::sections)
                .orElse(List.of());
    }

    /** False if values for the chart in a folder only have a section of a parent of redisha's, and nothing in it for Redis. */
    boolean mayConcernOurs(Path folder, Field values) {
        return uses(ChartReference.in(folder), List.of()).anyMatch(use -> mayConcern(use.parents(), values));
    }

    private static boolean mayConcern(List<Parent> parents, Field values) {
        if (parents.isEmpty() || !values.exists()) {
            return values.exists();
        }
        Parent outer = parents.get(0);
        String ours = parents.getLast().key();
        return Stream.of(("global,tags," + outer.dependency().at("condition").written()).split(","))
                        .anyMatch(path -> values.at(path.strip().split("\\.")).exists())
                || values.entries().keySet().stream()
                        .anyMatch(key -> mayMean(key, ours) || !key.equals(outer.key()) && mayMean(key, outer.key()))
                || mayConcern(parents.subList(1, parents.size()), values.at(outer.key()));
    }

    /** Whether the chart in a folder may be redisha's, or a parent of it. */
    boolean leadsToOurs(Path folder) {
        return uses(ChartReference.in(folder), List.of()).anyMatch(use -> use.maker() != Maker.OTHER);
    }

    /** The folders of the charts below this one, down to redisha's. */
    Stream<Path> subcharts(Path folder) {
        return uses(ChartReference.in(folder), List.of())
                .flatMap(use -> Stream.concat(use.parents().stream().map(Parent::folder), use.folder().stream())
                        .skip(1));
    }

    /** @param read receives the files that were read, also for a subchart that is switched off */
    List<DeclaredRelease> releases(Declaration declaration, Set<Path> read) {
        List<DeclaredRelease> releases = new ArrayList<>();
        Installation installation = declaration.installation();
        uses(declaration.chart(), List.of()).forEach(use -> {
            ValueLayers values = new ValueLayers(tree);
            values.files().add(WorkTree.absolute(declaration.where().source()));
            layers(declaration, use, values)
                    .ifPresent(layers -> releases.add(new DeclaredRelease(
                            use.parents().isEmpty() ? installation : installation.ofSubchart(),
                            installation.tool() == Tool.HELM
                                    ? use.parents().get(0).dependency().where()
                                    : declaration.where(),
                            use.maker(),
                            use.version(),
                            use.parents().stream()
                                    .map(parent -> parent.key() + ".")
                                    .collect(Collectors.joining()),
                            layers,
                            values.valuesPath(),
                            values.unseen(),
                            values.unread(),
                            values.findings(),
                            values.repeated(),
                            values.files())));
            read.addAll(values.files());
        });
        return releases;
    }

    private Stream<Use> uses(ChartReference chart, List<Parent> parents) {
        Optional<Field> described = chart.folder().flatMap(folder -> tree.document(folder.resolve("Chart.yaml")));
        if (described.isEmpty()) {
            return chart.maker().map(maker -> new Use(maker, chart.namedVersion(), Optional.empty(), parents)).stream();
        }
        Path folder = chart.folder().orElseThrow();
        if (described.get().at("annotations", "generatedAs").exists()) {
            return Stream.of(new Use(Maker.REDISHA, ChartReference.madeBy(folder), chart.folder(), parents));
        }
        // Links can give one chart any number of paths.
        if (parents.stream().anyMatch(parent -> WorkTree.isSame(parent.folder(), folder))) {
            return Stream.empty();
        }
        List<Field> dependencies = dependencies(folder);
        if (dependencies.isEmpty() && described.get().at("name").written().equals(ChartReference.NAME)) {
            return Stream.of(new Use(Maker.OTHER, "", Optional.empty(), parents));
        }
        return dependencies.stream()
                .flatMap(dependency -> uses(
                        chartOf(dependency, folder),
                        Stream.concat(parents.stream(), Stream.of(new Parent(folder, dependency)))
                                .toList()));
    }

    private List<Field> dependencies(Path folder) {
        List<Field> listed = Stream.of("Chart.yaml", "requirements.yaml")
                .flatMap(name -> tree.document(folder.resolve(name)).stream())
                .flatMap(root -> root.at("dependencies").children())
                .toList();
        Optional<Field> copied = tree.document(folder.resolve("charts/" + ChartReference.NAME + "/Chart.yaml"))
                .filter(root -> listed.stream()
                        .noneMatch(entry -> entry.at("name").written().equals(ChartReference.NAME)));
        return Stream.concat(listed.stream(), copied.stream()).toList();
    }

    private static ChartReference chartOf(Field dependency, Path parent) {
        String name = dependency.at("name").written();
        String address = dependency.at("repository").written();
        return new ChartReference(
                name,
                address,
                dependency.at("version").written(),
                WorkTree.in(
                        parent,
                        address.startsWith("file://") ? address.substring("file://".length()) : "charts/" + name));
    }

    /** Empty if a parent switches the chart off, and no unseen value could switch it on. */
    private Optional<List<Section>> layers(Declaration declaration, Use use, ValueLayers values) {
        // For each layer, the number of the parent whose values it has. The innermost parent's are the lowest.
        List<Integer> depths = new ArrayList<>();
        for (int depth = use.parents().size() - 1; depth >= 0; depth--) {
            Parent parent = use.parents().get(depth);
            values.dependsOn(parent.dependency());
            WorkTree.in(parent.folder(), "values.yaml")
                    .ifPresent(file -> ValueFiles.add(values, parent.dependency(), Optional.of(file)));
            depths.addAll(Collections.nCopies(values.layers().size() - depths.size(), depth));
        }
        declaration.values().accept(values);
        Path declaring = WorkTree.absolute(declaration.where().source());
        if (WorkTree.isTemplate(declaring)
                && GoTemplate.hasStatements(WorkTree.text(declaring))
                && values.unseen().stream().noneMatch(part -> part.where().equals(declaration.where()))) {
            values.addUnseen(declaration.where(), "a template makes some values", Unseen.Reach.VALUES);
        }
        depths.addAll(Collections.nCopies(values.layers().size() - depths.size(), 0));

        List<Section> layers = new ArrayList<>();
        values.layers().forEach(layer -> layers.add(Section.whole(layer, List.of())));
        boolean isTooHigh = false;
        for (int depth = 0; depth < use.parents().size(); depth++) {
            Parent parent = use.parents().get(depth);
            List<Section> ofParent = layers.subList(deeperThan(depth, depths), layers.size());
            if (isSwitchedOff(parent, ofParent)) {
                boolean mayBeOn = warnsOfMisspeltSection(parent, ofParent, values)
                        || isTooHigh
                        || declaration.installation().tool() != Tool.HELM
                                && values.unseen().stream().anyMatch(Unseen::mayHaveValues);
                return Optional.of(List.of(Section.whole(Tree.Mapping.empty(declaration.where()), List.of())))
                        .filter(none -> mayBeOn);
            }
            ofParent.replaceAll(layer -> section(layer.values(), parent, values));
            isTooHigh |= warnsOfHighSection(
                    use.parents().subList(depth, use.parents().size()), ofParent, values);
        }
        use.folder()
                .flatMap(folder -> WorkTree.in(folder, "values.yaml"))
                .filter(file -> tree.document(file).isEmpty())
                .ifPresent(file -> values.unseen()
                        .add(new Unseen(
                                declaration.where(),
                                "the values.yaml of its chart cannot be read",
                                Unseen.Reach.VALUES)));
        use.folder()
                .map(folder -> folder.resolve("values.yaml"))
                .flatMap(tree::document)
                .ifPresent(own -> {
                    // A generated chart has the values that it was made with. Its other values do not count as written.
                    layers.removeIf(layer -> layer.tree().where().equals(own.where()));
                    Tree.Mapping changed = Trees.difference(
                            withoutRemovedKeys(own, use), ValuesSchema.load().defaults());
                    layers.add(0, Section.whole(changed, List.of()));
                    values.dependsOn(own);
                });
        layers.add(0, Section.whole(Tree.Mapping.empty(declaration.where()), values.beside()));
        return Optional.of(layers);
    }

    /** The chart of another version has defaults for keys that this one lacks. */
    private static Tree.Mapping withoutRemovedKeys(Field values, Use use) {
        Tree.Mapping all = values.manifest().tree();
        return use.version().isEmpty() || use.version().equals(Project.VERSION)
                ? all
                : Trees.knownTo(ValuesSchema.load().root(), all);
    }

    /** Whether the outermost of these parents has our section, which only the innermost one reads. */
    private static boolean warnsOfHighSection(List<Parent> parents, List<Section> layers, ValueLayers values) {
        String ours = parents.getLast().key();
        String path = parents.stream().map(Parent::key).collect(Collectors.joining("."));
        List<Tree.Entry> misplaced = layers.stream()
                .flatMap(layer -> layer.beside().stream())
                .filter(entry -> parents.size() > 1
                        && (entry.key().equals(ours) || entry.key().equals(ChartReference.NAME)))
                .toList();
        misplaced.forEach(entry -> ToolKeys.addMisplaced(values, entry, "Move it to '" + path + "'."));
        return !misplaced.isEmpty();
    }

    /** A typo in the name of the section leaves the chart switched off. */
    private boolean warnsOfMisspeltSection(Parent parent, List<Section> layers, ValueLayers values) {
        List<Tree.Entry> typos = layers.stream()
                .flatMap(layer -> layer.values().entries().values().stream())
                .filter(entry -> mayMean(entry.key(), parent.key())
                        && !subchartKeys(parent).contains(entry.key()))
                .filter(entry -> Trees.field(entry.value()).at("enabled").isTrue())
                .toList();
        typos.forEach(entry -> ToolKeys.addMisplaced(values, entry, "Did you mean '" + parent.key() + "'?"));
        return !typos.isEmpty();
    }

    /** Whether a key is this section, a typo of it, or its name without the alias. */
    static boolean mayMean(String key, String section) {
        return key.equals(ChartReference.NAME)
                || MisspeltNames.isOneLetterOff(key, section)
                || key.equalsIgnoreCase(section);
    }

    private Set<String> subchartKeys(Parent parent) {
        return dependencies(parent.folder()).stream()
                .map(each -> new Parent(parent.folder(), each).key())
                .collect(Collectors.toSet());
    }

    private static int deeperThan(int depth, List<Integer> depths) {
        return (int) depths.stream().filter(each -> each > depth).count();
    }

    /** As in Helm, the first path of the condition that has a boolean decides; without one, the tags do. */
    private static boolean isSwitchedOff(Parent parent, List<Section> layers) {
        Function<String, Stream<Boolean>> flag = path -> layers.stream()
                .map(layer -> Trees.field(layer.tree()).at(path.strip().split("\\.")))
                .filter(Field::exists)
                .reduce((earlier, later) -> later)
                .filter(value -> value.isTrue() || value.isFalse())
                .map(Field::isTrue)
                .stream();
        return !Stream.of(parent.dependency().at("condition").written().split(","))
                .flatMap(flag)
                .findFirst()
                .or(() -> parent.dependency().at("tags").words().stream()
                        .flatMap(tag -> flag.apply("tags." + tag))
                        .reduce(Boolean::logicalOr))
                .orElse(true);
    }

    private boolean isCondition(String key, Parent parent) {
        return dependencies(parent.folder()).stream()
                .flatMap(each -> Stream.of(each.at("condition").written().split(",")))
                .anyMatch(path -> (path.strip() + ".").startsWith(key + "."));
    }

    /** Whether another entry has a part of this one, through an anchor or an expression. */
    private static boolean isUsedIn(Tree.Mapping values, Tree.Entry entry) {
        Set<Tree> own = Trees.parts(entry.value()).collect(Collectors.toSet());
        return values.entries().values().stream()
                .filter(other -> other != entry)
                .flatMap(other -> Trees.parts(other.value()))
                .anyMatch(part ->
                        own.contains(part) || Trees.field(part).written().contains(".Values." + entry.key()));
    }

    /** The part of a parent's values that its subchart gets. */
    private Section section(Tree.Mapping values, Parent parent, ValueLayers read) {
        Tree.Mapping none = Tree.Mapping.empty(values.where());
        Set<String> subcharts = subchartKeys(parent);
        String templates = Glob.files(parent.folder(), "templates/**").stream()
                .map(WorkTree::text)
                .collect(Collectors.joining());
        List<Tree.Entry> unused = values.entries().values().stream()
                .filter(entry -> !entry.key().equals("global") && !subcharts.contains(entry.key()))
                .filter(entry -> !templates.contains("." + entry.key()) && !templates.contains('"' + entry.key() + '"'))
                .filter(entry -> !isUsedIn(values, entry))
                .toList();
        // A file without the section may serve other charts too, and a library's templates cannot be seen.
        boolean mayReadAll = ALL_VALUES.matcher(templates).find()
                || subcharts.size() > 1 && CALL.matcher(templates).find();
        if (values.get(parent.key()) != null && !mayReadAll) {
            unused.stream()
                    .filter(entry -> !entry.key().equals("enabled") && !isCondition(entry.key(), parent))
                    .filter(entry -> ValuesSchema.load().key(entry.key()).isPresent())
                    .forEach(entry -> read.warn(
                            entry.where(),
                            entry.key(),
                            "is not read by the parent chart, so it has no effect",
                            "Move it below '" + parent.key() + "'."));
        }
        values.entries().values().stream()
                .filter(entry -> entry.key().equals(ChartReference.NAME) && !subcharts.contains(entry.key()))
                .filter(entry -> sections(parent).isEmpty())
                .filter(entry -> unused.contains(entry)
                        || values.get(parent.key()) == null
                                && Trees.field(entry.value()).entries().size() > 1)
                .forEach(entry -> read.warn(
                        entry.where(),
                        entry.key(),
                        "is not read, because the chart has an alias",
                        "Write '" + parent.key() + "'."));
        return new Section(
                parent.key(),
                values.get(parent.key()) instanceof Tree.Mapping own ? own : none,
                values.get("global") instanceof Tree.Mapping global ? global : none,
                List.of(),
                null,
                unused);
    }
}
