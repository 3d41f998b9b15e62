package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.repository.Git;
import redisha.repository.WorkTree;
import redisha.yaml.Tree;

/**
 * The releases of the repository's own charts that no file declares in a way that can be read.
 *
 * @param read the files of the releases that are declared
 */
record LocalCharts(WorkTree tree, Charts charts, Set<Path> read) {

    /** @param isNamed whether an unknown tool names redisha's chart, which then counts as installed */
    List<Declaration> declarations(List<Declaration> declared, boolean isNamed) {
        List<Path> folders = tree.files().stream()
                .filter(file ->
                        file.endsWith("Chart.yaml") && tree.document(file).isPresent())
                .map(Path::getParent)
                .collect(Collectors.toCollection(ArrayList::new));
        folders.removeAll(folders.stream().flatMap(charts::subcharts).toList());
        folders.removeIf(folder -> charts.sections(folder).isEmpty()
                && (isNamed || !charts.leadsToOurs(folder) || read.contains(folder.resolve("values.yaml"))));
        Set<Path> namingCharts = declared.stream()
                .filter(each ->
                        !each.chart().name().isEmpty() || each.chart().folder().isPresent())
                .map(each -> WorkTree.absolute(each.where().source()))
                .collect(Collectors.toSet());
        List<Declaration> unread = tree.files().stream()
                .filter(file -> !folders.isEmpty())
                .flatMap(file -> UnknownTools.unread(file, tree, namingCharts).stream())
                .toList();
        List<Declaration> all = new ArrayList<>();
        for (Path folder : folders) {
            List<Field> files = unusedValues(folder);
            boolean isUnused = !charts.sections(folder).isEmpty() && !read.contains(folder.resolve("Chart.yaml"));
            List<Declaration> possible = new ArrayList<>();
            if (charts.leadsToOurs(folder)) {
                String chart = "the chart in " + NameFormat.quoted(name(folder));
                // A wrong default stays an error unless something is known that may replace it.
                boolean isAlone = isUnused && files.isEmpty();
                likely(folder, declared, unread)
                        .forEach(each -> possible.add(possible(
                                each, folder, "this file cannot be read whole, and may install " + chart, isAlone)));
                declared.stream()
                        .filter(each -> isUnused && missesChart(each, folder))
                        .forEach(each -> possible.add(possible(
                                each, folder, "its path leads to no chart, but it has values for " + chart, isAlone)));
            }
            all.addAll(possible);
            all.addAll(byHand(folder, files, isUnused && possible.isEmpty()));
        }
        return all;
    }

    /**
     * The values files beside a parent chart that nothing installs, which have no section for redisha's chart. They need no check of
     * their own, but the change that gives one its first section is a change of a release.
     */
    Stream<Declaration> otherEnvironments(List<DeclaredRelease> found) {
        return found.stream()
                .filter(release -> release.installation().tool() == Tool.HELM)
                .map(release -> WorkTree.absolute(release.where().source()))
                .filter(file -> file.endsWith("Chart.yaml"))
                .distinct()
                .flatMap(chart -> tree.files().stream()
                        .filter(file -> file.getParent().equals(chart.getParent()) && !read.contains(file))
                        .filter(file -> WorkTree.fileName(file).matches("values.+\\.ya?ml|.+values\\.ya?ml"))
                        .filter(file -> !new Git().mayKeepOut(file))
                        .flatMap(file -> tree.document(file).stream())
                        .map(file -> byHand(
                                tree.document(chart).orElseThrow(),
                                "",
                                values -> ValueFiles.add(values, file, Optional.of(WorkTree.fileOf(file))))));
    }

    /** Of the files that were not read whole, those count that mention the chart, or else one for all of them. */
    private static Stream<Declaration> likely(Path folder, List<Declaration> declared, List<Declaration> unread) {
        List<Declaration> likely = Stream.concat(
                        declared.stream()
                                .filter(each -> each.chart().isComputed()
                                        && each.chart().maker().isEmpty()
                                        && each.chart().mayBe(folder)),
                        unread.stream().filter(each -> WorkTree.text(
                                        WorkTree.absolute(each.where().source()))
                                .contains(WorkTree.fileName(folder))))
                .toList();
        return likely.isEmpty() ? unread.stream().limit(1) : likely.stream();
    }

    /** Whether a declaration has a section of this parent, and a path that leads to no chart. */
    private boolean missesChart(Declaration declaration, Path folder) {
        ChartReference chart = declaration.chart();
        if (!chart.isPath()
                || chart.isComputed()
                || chart.folder().isPresent()
                || chart.maker().isPresent()) {
            return false;
        }
        ValueLayers values = new ValueLayers(tree);
        declaration.values().accept(values);
        return values.layers().stream()
                .anyMatch(layer -> charts.sections(folder).stream().anyMatch(layer.entries()::containsKey));
    }

    private static Declaration possible(Declaration of, Path folder, String reason, boolean isAlone) {
        boolean isGuess = new Git().mayKeepOut(WorkTree.absolute(of.where().source()));
        return new Declaration(of.installation(), of.where(), ChartReference.in(folder), values -> {
            List<Tree.Mapping> below = isAlone ? List.of() : List.copyOf(values.layers());
            values.unseen().add(new Unseen(of.where(), reason, Unseen.Reach.VALUES, below).asGuessIf(isGuess));
        });
    }

    private List<Field> unusedValues(Path folder) {
        List<String> sections = charts.sections(folder);
        Git git = new Git();
        return tree.files().stream()
                .filter(file -> !sections.isEmpty() && file.startsWith(folder) && !read.contains(file))
                .filter(file -> Stream.of("values.yaml", "charts", "templates", "tests")
                        .noneMatch(folder.relativize(file)::startsWith))
                .filter(file -> !git.keepsOut(file))
                .flatMap(file -> tree.document(file).stream())
                .filter(root -> charts.mayConcernOurs(folder, root))
                .filter(root -> sections.stream()
                        .anyMatch(section -> root.at(section).exists()
                                || root.entries().entrySet().stream()
                                        .anyMatch(entry -> Charts.mayMean(entry.getKey(), section)
                                                && entry.getValue()
                                                        .at("enabled")
                                                        .isTrue())))
                .toList();
    }

    /** A parent chart that nothing installs is a release, and so is each unused values file in its folder. */
    private List<Declaration> byHand(Path folder, List<Field> files, boolean isUnused) {
        String reason = "nothing says which values files are used together";
        List<Declaration> all = new ArrayList<>();
        Field description = tree.document(folder.resolve("Chart.yaml")).orElseThrow();
        Git git = new Git();
        List<Field> tracked = files.stream()
                .filter(file -> !git.mayKeepOut(WorkTree.fileOf(file)))
                .toList();
        if (isUnused) {
            all.add(byHand(description, "", values -> {
                if (!files.isEmpty()) {
                    Unseen others =
                            new Unseen(description.where(), reason, Unseen.Reach.VALUES, List.copyOf(values.layers()));
                    values.unseen().add(others.asGuessIf(tracked.isEmpty()));
                }
            }));
        }
        for (Field file : files) {
            all.add(byHand(description, " -f " + Installation.word(file.where().source(), "FILE"), values -> {
                ValueFiles.add(values, file, Optional.of(WorkTree.fileOf(file)));
                if (files.size() > 1) {
                    Unseen others = new Unseen(file.where(), reason, Unseen.Reach.VALUES, replaceable(file, files));
                    values.unseen().add(others.asGuessIf(tracked.size() < 2));
                }
                if (!tracked.contains(file)) {
                    values.addUnseen(
                            file.where(),
                            "a .gitignore names this values file, so it may be private",
                            Unseen.Reach.PRIVATE);
                }
            }));
        }
        return all;
    }

    /** The values of a file that another one sets too. One that sets all of them is an alternative, and no later layer. */
    private static List<Tree.Mapping> replaceable(Field file, List<Field> files) {
        List<String> own = Trees.leaves(file).map(Field::path).toList();
        Set<String> shared = files.stream()
                .map(other -> Trees.leaves(other).map(Field::path).toList())
                .filter(keys -> !keys.containsAll(own))
                .flatMap(List::stream)
                .collect(Collectors.toSet());
        return List.of(Trees.without(
                file.manifest().tree(),
                Trees.leaves(file)
                        .filter(value -> !shared.contains(value.path()))
                        .map(value -> value.tree().where())
                        .collect(Collectors.toSet())));
    }

    private Declaration byHand(Field description, String options, Consumer<ValueLayers> values) {
        Path folder = WorkTree.folderOf(description);
        String chart = Installation.word(name(folder), "FOLDER");
        String command = "helm dependency build " + chart + " >&2 && helm template " + chart + options;
        Installation installation =
                new Installation(Tool.HELM, description.at("name").written(), "", "", command);
        return new Declaration(installation, description.where(), ChartReference.in(folder), values);
    }

    private String name(Path folder) {
        return tree.name(folder).isEmpty() ? "." : tree.name(folder);
    }
}
