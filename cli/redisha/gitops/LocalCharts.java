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
import redisha.repository.WorkTree;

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
            List<Declaration> possible = charts.leadsToOurs(folder) ? possible(folder, declared, unread) : List.of();
            all.addAll(possible);
            all.addAll(byHand(folder, possible.isEmpty() && !read.contains(folder.resolve("Chart.yaml"))));
        }
        return all;
    }

    /** Of the files that were not read whole, those count that mention the chart, or else one for all of them. */
    private List<Declaration> possible(Path folder, List<Declaration> declared, List<Declaration> unread) {
        List<Declaration> likely = Stream.concat(
                        declared.stream()
                                .filter(each -> each.chart().isComputed()
                                        && each.chart().maker().isEmpty()
                                        && each.chart().mayBe(folder)),
                        unread.stream().filter(each -> WorkTree.text(
                                        WorkTree.absolute(each.where().source()))
                                .contains(WorkTree.fileName(folder))))
                .toList();
        String reason =
                "this file cannot be read whole, and may install the chart in " + NameFormat.quoted(name(folder));
        return (likely.isEmpty() ? unread.stream().limit(1) : likely.stream())
                .map(each -> new Declaration(
                        each.installation(),
                        each.where(),
                        ChartReference.in(folder),
                        values -> values.addUnseen(each.where(), reason, Unseen.Reach.VALUES)))
                .toList();
    }

    /** A parent chart that nothing installs is a release, and so is each unused values file in its folder. */
    private List<Declaration> byHand(Path folder, boolean isUnused) {
        List<String> sections = charts.sections(folder);
        List<Field> files = tree.files().stream()
                .filter(file -> !sections.isEmpty() && file.startsWith(folder) && !read.contains(file))
                .filter(file ->
                        Stream.of("values.yaml", "charts", "templates").noneMatch(folder.relativize(file)::startsWith))
                .flatMap(file -> tree.document(file).stream())
                .filter(root -> sections.stream()
                        .anyMatch(section -> root.at(section).exists()
                                || root.entries().entrySet().stream()
                                        .anyMatch(entry -> Charts.mayMean(entry.getKey(), section)
                                                && entry.getValue()
                                                        .at("enabled")
                                                        .isTrue())))
                .toList();
        String reason = "nothing says which values files are used together";
        List<Declaration> all = new ArrayList<>();
        Field description = tree.document(folder.resolve("Chart.yaml")).orElseThrow();
        if (isUnused && !sections.isEmpty()) {
            all.add(byHand(description, "", values -> files.stream()
                    .limit(1)
                    .forEach(file -> values.addUnseen(description.where(), reason, Unseen.Reach.VALUES))));
        }
        for (Field file : files) {
            all.add(byHand(description, " -f " + Installation.word(file.where().source(), "FILE"), values -> {
                ValueFiles.add(values, file, Optional.of(WorkTree.fileOf(file)));
                // A value that is wrong by itself stays an error: this file must not need another one to correct it.
                if (files.size() > 1) {
                    values.unseen().add(new Unseen(file.where(), reason, Unseen.Reach.VALUES));
                }
            }));
        }
        return all;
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
