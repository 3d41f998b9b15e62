package redisha.gitops;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.manifest.Field;
import redisha.values.ValuesReader;

/** The releases of redisha's chart of which the input has at least one file. */
public final class ReleaseSearch {
    /** What a manifest has if it declares a release or holds values. */
    private static final Pattern SIGNS = Pattern.compile(
            "HelmRelease|HelmChart|kind[\"']?: *[\"']?Application|helmCharts|dependencies|values\\.yaml");

    private static final Pattern NAMES_CHART =
            Pattern.compile("(?m)^[ -]*(chart|path): *[\"']?(\\S*/)?" + ChartReference.NAME + "[\"']? *(#.*)?$");

    private final WorkTree tree;
    private final Set<DeclaredRelease> releases = new LinkedHashSet<>();
    private final Set<Path> read = new HashSet<>();
    private final List<Finding> notes = new ArrayList<>();

    /** @param paths files and folders; standard input is left out */
    public ReleaseSearch(List<String> paths, Predicate<Path> isExcluded) {
        tree = new WorkTree(paths, isExcluded);
        if (!anyText(text -> !text.contains("apiVersion") || SIGNS.matcher(text).find())) {
            return;
        }
        tree.addSurroundings();
        if (anyText(text -> text.contains(ChartReference.NAME) || text.contains("generatedAs:"))) {
            search();
            releases.removeIf(release -> release.files().stream().noneMatch(tree::isInput));
            read.removeIf(file -> !tree.isInput(file));
        }
    }

    private boolean anyText(Predicate<String> wanted) {
        return tree.files().stream().map(WorkTree::text).anyMatch(wanted);
    }

    private void search() {
        Charts charts = new Charts(tree);
        Stream.concat(
                        new ObjectReleases(tree).all(),
                        tree.files().stream().flatMap(file -> FileReleases.in(file, tree)))
                .forEach(declaration -> releases.addAll(charts.releases(declaration, true, read)));
        List<Path> descriptions = tree.files().stream()
                .filter(file -> file.endsWith("Chart.yaml"))
                .toList();
        Set<Path> inner = descriptions.stream()
                .flatMap(file -> charts.innerParents(local(file.getParent())))
                .collect(Collectors.toSet());
        descriptions.stream().filter(file -> !inner.contains(file.getParent())).forEach(file -> tree.document(file)
                .ifPresent(description -> addParent(description, charts)));
        tree.files().stream()
                .filter(file -> tree.isInput(file) && !read.contains(file))
                .forEach(this::noteIfNotFollowed);
        if (!notes.isEmpty()) {
            addLooseValues(charts);
        }
    }

    /** The values of a release that was not followed are recognized by their keys, as for -f. Their chart is not known. */
    private void addLooseValues(Charts charts) {
        ChartReference unknown = new ChartReference(ChartReference.NAME, "", "", Optional.empty());
        tree.files().stream()
                .filter(file -> !read.contains(file) && !Files.exists(file.resolveSibling("Chart.yaml")))
                .flatMap(file -> tree.document(file).stream())
                .filter(root -> ValuesReader.areValues(root.manifest().tree()))
                .toList()
                .forEach(root -> releases.addAll(charts.releases(
                        new Declaration("", "", root.where(), unknown, values -> {
                            values.addFile(root, Optional.of(WorkTree.fileOf(root)));
                            values.addUnseen(root, "nothing says which values files are used together");
                        }),
                        true,
                        read)));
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
        Consumer<Consumer<ValueLayers>> add = values -> releases.addAll(charts.releases(
                new Declaration(description.at("name").written(), "", description.where(), local(folder), values),
                false,
                read));
        if (!read.contains(WorkTree.fileOf(description))) {
            add.accept(values -> values.addPossibleFiles(others));
        }
        for (Field file : others) {
            add.accept(values -> {
                values.addFile(file, Optional.of(WorkTree.fileOf(file)));
                values.addPossibleFiles(
                        others.stream().filter(other -> other != file).toList());
            });
        }
    }

    private void noteIfNotFollowed(Path file) {
        String text = WorkTree.text(file);
        Matcher named = NAMES_CHART.matcher(text);
        if (text.contains(ChartReference.NAME)
                && named.find()
                && tree.documents(file).stream()
                        .noneMatch(root ->
                                root.at("kind").exists() || root.at("releases").exists())) {
            // Broken YAML is still reported as that.
            if (WorkTree.isTemplate(file) || !tree.documents(file).isEmpty()) {
                read.add(file);
            }
            notes.add(
                    new Finding(
                            DeclaredRelease.NOTE,
                            Severity.INFO,
                            new Position(
                                    tree.name(file),
                                    (int) text.substring(0, named.end()).lines().count(),
                                    1),
                            "",
                            "this file names the chart, but a template or an unknown tool installs it, so its values are not known",
                            "Give its finished values to 'redisha validate -f FILE'; for Helmfile, 'helmfile write-values' makes them."));
        }
    }

    /** The files of the input that declare a release or have values of one, so that they need not be manifests. */
    public Set<Path> files() {
        return read;
    }

    /** Whether there is nothing to report. */
    public boolean isEmpty() {
        return releases.isEmpty() && notes.isEmpty();
    }

    /** Checks all releases. A finding in a layer that several of them share is reported once. */
    public ReleaseCheck.Result check(ReleaseCheck.Judge judge) {
        List<ReleaseCheck.Result> results = List.copyOf(releases).parallelStream()
                .map(release -> new ReleaseCheck(release, judge).result())
                .toList();
        Map<List<Object>, Finding> findings = new LinkedHashMap<>();
        Stream.concat(notes.stream(), results.stream().flatMap(result -> result.findings().stream()))
                .sorted()
                .forEach(finding ->
                        findings.putIfAbsent(List.of(finding.where(), finding.rule(), finding.subject()), finding));
        return new ReleaseCheck.Result(
                results.stream().mapToInt(ReleaseCheck.Result::releases).sum(),
                List.copyOf(findings.values()),
                results.stream()
                        .flatMap(result -> result.suppressed().stream())
                        .distinct()
                        .toList());
    }
}
