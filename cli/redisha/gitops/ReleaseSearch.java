package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.repository.Sign;
import redisha.repository.WorkTree;
import redisha.values.ValuesReader;

/** The releases of redisha's chart of which the input has at least one file. */
public final class ReleaseSearch {
    /** What a manifest has if it declares a release or holds values. */
    private static final List<String> OF_RELEASE =
            List.of("HelmRelease", "HelmChart", "helmCharts", "dependencies", "values.yaml");

    private static final Pattern APPLICATION = Pattern.compile("kind[\"']?: *[\"']?Application");

    private static final Sign MAY_BE_OF_RELEASE = new Sign(text -> !text.contains("apiVersion")
            || OF_RELEASE.stream().anyMatch(text::contains)
            || text.contains("Application") && APPLICATION.matcher(text).find());

    /** What some file has if a repository uses the chart. */
    private static final Sign OF_CHART = Sign.anyOf(ChartReference.NAME, "generatedAs:", "redisha", "chartContent");

    /** What the search asks about the text of every file. */
    public static final List<Sign> SIGNS = List.of(
            MAY_BE_OF_RELEASE,
            OF_CHART,
            UnknownTools.NAMES_CHART,
            UnknownTools.CHART_IN_LINE,
            AppliedObjects.KINDS,
            Declarations.OF_FILE);

    private final WorkTree tree;

    /** Overlays that change nothing in a release share it. */
    private final Map<DeclaredRelease, Set<Declaration.Route>> releases = new LinkedHashMap<>();

    private final List<Instance> instances = new ArrayList<>();
    private final Set<Path> read = new HashSet<>();
    private final List<Finding> unknown = new ArrayList<>();

    public ReleaseSearch(WorkTree tree) {
        this.tree = tree;
        List.copyOf(tree.files()).parallelStream()
                .filter(tree::isInput)
                .map(file -> Map.entry(file, UnknownTools.in(file, tree)))
                .toList()
                .forEach(found -> addUnknown(found.getKey(), found.getValue()));
        if (anyHas(MAY_BE_OF_RELEASE)) {
            tree.addSurroundings();
            if (tree.files().stream().anyMatch(file -> file.endsWith(ArgoCd.PLUGIN_FILE)) || anyHas(OF_CHART)) {
                search();
                releases.forEach(
                        (release, routes) -> routes.forEach(route -> instances.add(new Instance(release, route))));
                releases.keySet().removeIf(release -> release.files().stream().noneMatch(tree::isInput));
                read.removeIf(file -> !tree.isInput(file));
            }
        }
    }

    private boolean anyHas(Sign sign) {
        return tree.files().stream().anyMatch(file -> tree.has(file, sign));
    }

    private void search() {
        Charts charts = new Charts(tree);
        List<Declaration> declarations = Declarations.in(tree).toList();
        for (Declaration declaration : declarations) {
            charts.releases(declaration, read).forEach(release -> add(release, declaration));
        }
        LocalCharts local = new LocalCharts(tree, charts, read);
        local.declarations(declarations, !unknown.isEmpty()).forEach(declaration -> {
            charts.releases(declaration, read).forEach(release -> add(release, declaration));
            // Broken YAML is still reported as that.
            Path file = WorkTree.absolute(declaration.where().source());
            if (tree.isBroken(file) && !WorkTree.isTemplate(file)) {
                read.remove(file);
            }
        });
        local.otherEnvironments(List.copyOf(releases.keySet()))
                .flatMap(declaration -> charts.releases(declaration, new HashSet<>()).stream())
                .forEach(release -> instances.add(new Instance(release, Declaration.Route.DIRECT)));
    }

    private void add(DeclaredRelease release, Declaration declaration) {
        releases.computeIfAbsent(release, key -> new LinkedHashSet<>()).add(declaration.route());
    }

    private void addUnknown(Path file, List<Finding> found) {
        unknown.addAll(found);
        // Broken YAML is still reported as that.
        if (!found.isEmpty()
                && (WorkTree.isTemplate(file) || !tree.documents(file).isEmpty())) {
            read.add(file);
        }
    }

    /** The files of the input that declare a release or have values of one, so that they need not be manifests. */
    public Set<Path> files() {
        return read;
    }

    /** Warnings about files beside a kustomization that have only keys of its chart. A comment counts as a use. */
    public List<Finding> unusedValuesFiles() {
        return releases.keySet().stream()
                .filter(release -> release.installation().tool() == Tool.KUSTOMIZE
                        && release.maker() != ChartReference.Maker.OTHER)
                .map(release -> WorkTree.absolute(release.where().source()))
                .distinct()
                .flatMap(kustomization -> tree.files().stream()
                        .filter(file -> file.getParent().equals(kustomization.getParent()))
                        .filter(file -> tree.isInput(file) && !read.contains(file))
                        .filter(file -> !WorkTree.text(kustomization).contains(WorkTree.fileName(file))))
                .flatMap(file -> tree.document(file).stream())
                .filter(root -> !root.entries().isEmpty()
                        && ValuesReader.hasOnlyOurKeys(root.manifest().tree()))
                .map(root -> AppliedObjects.notListed(root, "values file", "additionalValuesFiles"))
                .toList();
    }

    /** Whether there is nothing to report. */
    public boolean isEmpty() {
        return releases.isEmpty() && unknown.isEmpty();
    }

    /** Those of the whole repository, if the input may have a part of any. */
    public List<Instance> instances() {
        return instances;
    }

    /** The places where a file of the input installs the chart in a way that cannot be read. */
    public Stream<Position> unreadPlaces() {
        return unknown.stream()
                .filter(finding -> finding.severity() == Severity.WARNING)
                .map(Finding::where);
    }

    public CheckedReleases check(Judge judge) {
        return CheckedReleases.of(List.copyOf(releases.keySet()), unknown, judge);
    }
}
