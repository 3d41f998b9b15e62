package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.manifest.Field;

/** Finds the places that name the chart in a form that no reader of {@link Declarations} understands. */
final class UnknownTools {
    private static final Pattern NAMES_CHART = Pattern.compile(
            "\\b(chart|chartName|name|path)[\"']?: *[\"']?(\\S*/)?" + ChartReference.NAME + "(?![\\w/.-])");
    private static final Pattern IN_TEXT = Pattern.compile(
            "^[^#]*\\b(chart|chartName|path)[\"']?: *[\"']?(\\S*/)?" + ChartReference.NAME + "(?![\\w/.-])");
    private static final Pattern NO_DECLARATION =
            Pattern.compile("(?i)metadata|status|.*(labels|annotations|selector)");
    private static final String COMMAND = Installation.checkOfValues("helm get values NAME -n NAMESPACE -o yaml");

    private UnknownTools() {}

    static List<Coverage.NotChecked> in(Path file, WorkTree tree) {
        String text = WorkTree.text(file);
        if (!text.contains(ChartReference.NAME)
                || ChartReference.isOfDandy(text)
                || !(text.contains("chart") || text.contains("Chart") || text.contains("path"))
                || !NAMES_CHART.matcher(text).find()) {
            return List.of();
        }
        List<Field> documents = tree.documents(file);
        List<String> lines = text.lines().toList();
        Stream<Coverage.NotChecked> unreadable = IntStream.rangeClosed(1, lines.size())
                .filter(line -> IN_TEXT.matcher(lines.get(line - 1)).find() && !isRead(line, documents))
                .mapToObj(line -> new Coverage.NotChecked(
                        new Position(tree.name(file), line, 1),
                        "its declaration is a template or no valid YAML",
                        COMMAND));
        Stream<Coverage.NotChecked> unknown = documents.stream()
                .filter(UnknownTools::mayDeclare)
                .flatMap(root -> namesOfChart(root, !root.at("kind").exists()))
                .map(name -> new Coverage.NotChecked(
                        name.where(), "redisha does not know the tool that installs it", COMMAND));
        return Stream.concat(unreadable, unknown).toList();
    }

    private static boolean isRead(int line, List<Field> documents) {
        return documents.stream()
                .flatMap(root -> Trees.scalars(root.tree()))
                .anyMatch(value -> line >= value.where().line()
                        && line
                                <= value.where().line()
                                        + value.source()
                                                .chars()
                                                .filter(c -> c == '\n')
                                                .count());
    }

    /** The sources of Flux name a chart without installing it. */
    private static boolean mayDeclare(Field root) {
        return !Declarations.isRead(root) && !root.manifest().group().equals("source.toolkit.fluxcd.io");
    }

    /** @param mayBePath whether a path counts; that of an object or a kustomization is one of manifests */
    private static Stream<Field> namesOfChart(Field field, boolean mayBePath) {
        boolean isGenerator = field.at("kind").written().equals("HelmChartInflationGenerator");
        Stream<Field> own = Stream.of(
                        field.at("chart"),
                        field.at("chartName"),
                        field.at("chart", "name"),
                        field.at(isGenerator ? "name" : ""),
                        field.at(mayBePath ? "path" : ""))
                .filter(name -> ChartReference.isNamedBy(name.written()));
        Stream<Field> below = Stream.concat(
                field.items().stream(),
                field.entries().entrySet().stream()
                        .filter(entry -> !NO_DECLARATION.matcher(entry.getKey()).matches())
                        .map(entry -> entry.getValue()));
        return Stream.concat(own, below.flatMap(each -> namesOfChart(each, mayBePath)));
    }
}
