package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.values.ValuesReader;

/** The releases of redisha's chart of which the input has at least one file. */
public final class ReleaseSearch {
    /** What a manifest has if it declares a release or holds values. */
    private static final Pattern SIGNS = Pattern.compile(
            "HelmRelease|HelmChart|kind[\"']?: *[\"']?Application|helmCharts|dependencies|values\\.yaml");

    /** What some file has if a repository uses the chart. */
    private static final List<String> OF_CHART =
            List.of(ChartReference.NAME, "generatedAs:", "redisha", "chartContent");

    private final WorkTree tree;
    private final Set<DeclaredRelease> releases = new LinkedHashSet<>();
    private final Set<Path> read = new HashSet<>();
    private final List<Coverage.NotChecked> unknown = new ArrayList<>();

    /** @param paths files and folders; standard input is left out */
    public ReleaseSearch(List<String> paths, Predicate<Path> isExcluded) {
        tree = new WorkTree(paths, isExcluded);
        if (anyText(text -> !text.contains("apiVersion") || SIGNS.matcher(text).find())) {
            tree.addSurroundings();
            if (tree.files().stream().anyMatch(file -> file.endsWith(ArgoCd.PLUGIN_FILE))
                    || anyText(text -> OF_CHART.stream().anyMatch(text::contains))) {
                search();
                releases.removeIf(release -> release.files().stream().noneMatch(tree::isInput));
                read.removeIf(file -> !tree.isInput(file));
            }
        }
        tree.files().stream().filter(tree::isInput).forEach(this::addUnknown);
    }

    private boolean anyText(Predicate<String> wanted) {
        return tree.files().stream().map(WorkTree::text).anyMatch(wanted);
    }

    private void search() {
        Charts charts = new Charts(tree);
        Declarations.in(tree).forEach(declaration -> releases.addAll(charts.releases(declaration, read)));
        List<Path> descriptions = tree.files().stream()
                .filter(file -> file.endsWith("Chart.yaml"))
                .toList();
        Set<Path> inner = descriptions.stream()
                .flatMap(file -> charts.innerParents(local(file.getParent())))
                .collect(Collectors.toSet());
        descriptions.stream().filter(file -> !inner.contains(file.getParent())).forEach(file -> tree.document(file)
                .ifPresent(description -> addParent(description, charts)));
    }

    private static ChartReference local(Path folder) {
        return new ChartReference("", "", "", Optional.of(folder));
    }

    /** A parent chart that nothing installs is a release, and so is each unused values file in its folder. */
    private void addParent(Field description, Charts charts) {
        Path folder = WorkTree.folderOf(description);
        List<String> sections = charts.sections(local(folder));
        if (sections.isEmpty()) {
            return;
        }
        List<Field> others = tree.files().stream()
                .filter(file -> file.startsWith(folder) && !read.contains(file))
                .filter(file ->
                        Stream.of("values.yaml", "charts", "templates").noneMatch(folder.relativize(file)::startsWith))
                .flatMap(file -> tree.document(file).stream())
                .filter(root -> sections.stream().anyMatch(key -> root.at(key).exists()))
                .toList();
        if (!read.contains(WorkTree.fileOf(description))) {
            addByHand(description, "", charts, values -> values.addPossibleFiles(others));
        }
        for (Field file : others) {
            addByHand(description, " -f " + Installation.word(file.where().source(), "FILE"), charts, values -> {
                values.addFile(file, Optional.of(WorkTree.fileOf(file)));
                values.addPossibleFiles(
                        others.stream().filter(other -> other != file).toList());
            });
        }
    }

    private void addByHand(Field description, String options, Charts charts, Consumer<ValueLayers> values) {
        Path folder = WorkTree.folderOf(description);
        String name = tree.name(folder);
        String command = "helm template " + Installation.word(name.isEmpty() ? "." : name, "FOLDER") + options;
        Installation installation =
                new Installation(Tool.HELM, description.at("name").written(), "", "", command);
        releases.addAll(
                charts.releases(new Declaration(installation, description.where(), local(folder), values), read));
    }

    private void addUnknown(Path file) {
        List<Coverage.NotChecked> found = UnknownTools.in(file, tree);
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
        return releases.stream()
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
                .map(root -> Finding.warning(
                        "kustomize/not-listed",
                        root.where(),
                        "",
                        "no kustomization lists this values file, so its values have no effect",
                        "Add the file to additionalValuesFiles, or delete it."))
                .toList();
    }

    /** Whether there is nothing to report. */
    public boolean isEmpty() {
        return releases.isEmpty() && unknown.isEmpty();
    }

    public ReleaseCheck.Result check(ReleaseCheck.Judge judge) {
        return ReleaseCheck.all(List.copyOf(releases), unknown, judge);
    }
}
