package redisha.gitops;

import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.repository.GoTemplate;
import redisha.repository.WorkTree;
import redisha.values.ValuesFile;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/**
 * The releases that a file of {@code -f} declares. It is read with the files that it names, and without the overlays around
 * it, since the user gives those with {@code -f} too.
 */
public final class GivenDeclaration {
    private static final Pattern SIGNS =
            Pattern.compile("HelmRelease|Application|HelmChart|(releases|helmCharts|helm)\"?:");

    private final String file;
    private final WorkTree tree;
    private final List<DeclaredRelease> releases;

    private GivenDeclaration(String file) {
        this.file = file;
        this.tree = new WorkTree(List.of(file), path -> false);
        Charts charts = new Charts(tree);
        this.releases = Declarations.in(tree)
                .flatMap(declaration -> charts.releases(declaration, new HashSet<>()).stream())
                .map(release -> release.with(release.installation(), ChartReference.Maker.REDISHA))
                .distinct()
                .toList();
    }

    /** Empty for a file that declares no release of the chart, and for standard input. */
    public static Optional<GivenDeclaration> in(String file) {
        return withSigns(file).filter(given -> !given.releases.isEmpty());
    }

    private static Optional<GivenDeclaration> withSigns(String file) {
        try {
            return Optional.of(file)
                    .filter(name -> SIGNS.matcher(WorkTree.text(WorkTree.absolute(name)))
                            .find())
                    .map(GivenDeclaration::new);
        } catch (InvalidPathException reportedByTheReaderOfValues) {
            return Optional.empty();
        }
    }

    /** The tools that install the releases of these files; none for plain values. */
    public static List<Tool> toolsIn(List<String> files) {
        return files.stream()
                .flatMap(file -> withSigns(file).stream())
                .flatMap(GivenDeclaration::tools)
                .toList();
    }

    /** A file alone may not show which chart it means, and then all its declarations count. */
    private Stream<Tool> tools() {
        return (releases.isEmpty()
                        ? Declarations.in(tree).map(Declaration::installation)
                        : releases.stream().map(DeclaredRelease::installation))
                .map(Installation::tool);
    }

    /** Whether the file is as good as one values file. */
    public boolean isOneWholeRelease() {
        return releases.size() == 1
                && releases.get(0).unseen().isEmpty()
                && unknownValues(releases.get(0)).isEmpty();
    }

    public List<Instance> instances() {
        return releases.stream()
                .map(release -> new Instance(release, Declaration.Route.DIRECT))
                .toList();
    }

    public CheckedReleases check(Judge judge) {
        return CheckedReleases.of(releases, List.of(), judge);
    }

    /** The values that can be seen, with a warning if they are not all. Empty if there are several releases. */
    public Optional<ValuesFile> values() {
        if (releases.size() > 1) {
            return Optional.empty();
        }
        DeclaredRelease release = releases.get(0);
        List<Finding> findings = new ArrayList<>(release.findings());
        release.unseen().stream()
                .filter(part -> part.reach() != Unseen.Reach.OBJECTS)
                .map(part -> Finding.warning(
                        DeclaredRelease.SECTION,
                        part.where(),
                        "",
                        "some values may be missing, because " + GoTemplate.shown(part.reason()),
                        "Give them with -f or --set as well."))
                .forEach(findings::add);
        Tree.Mapping names = (Tree.Mapping) Tree.of(
                Map.of(
                        "name",
                        release.installation().name(),
                        "namespace",
                        release.installation().namespace()),
                release.where());
        Tree document = tree.documents(WorkTree.absolute(file)).stream()
                .map(Field::tree)
                .filter(each -> each.where().line() <= release.where().line())
                .reduce(names, (earlier, later) -> later);
        Tree.Mapping all = release.layers().stream()
                .map(Section::values)
                .reduce(ValuesFile::merged)
                .orElseThrow();
        Set<Position> unknown = Trees.scalars(all)
                .filter(value ->
                        GoTemplate.hasMark(value.source()) || value.source().equals(ValueLayers.UNSEEN))
                .map(Tree::where)
                .collect(Collectors.toSet());
        Section section = new Section(
                release.valuesPath(),
                all.entries().isEmpty()
                        ? Tree.of(null, release.where())
                        : new Tree.Mapping(Trees.without(all, unknown).entries(), placeOfValues(release)),
                Tree.Mapping.empty(release.where()),
                unknownValues(release),
                names,
                release.layers().get(0).beside());
        return Optional.of(ValuesFile.declared(file, document, section, release.repeated(), findings));
    }

    private static Position placeOfValues(DeclaredRelease release) {
        return release.layers().stream()
                .skip(1)
                .map(layer -> layer.tree().where())
                .filter(where -> where.source().equals(release.where().source()))
                .findFirst()
                .orElse(release.where());
    }

    /** The reader of values refuses to go on without a vital one of them. */
    private static List<Tree.Entry> unknownValues(DeclaredRelease release) {
        String place = release.installation().tool() == Tool.FLUX ? "valuesFrom" : "a file parameter";
        return Trees.leaves(release.written())
                .filter(value -> value.written().equals(ValueLayers.UNSEEN))
                .map(value -> new Tree.Entry(
                        place, value.where(), Tree.of(Map.of(value.path(), value.tree()), value.where())))
                .toList();
    }
}
