package redisha.gitops;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.repository.Git;
import redisha.repository.GoTemplate;
import redisha.repository.WorkTree;

/** Finds what may install a chart in a form that no reader of {@link Declarations} understands. */
final class UnknownTools {
    private static final Pattern NAMES_CHART = Pattern.compile(
            "\\b(chart|chartName|name|path)[\"']?: *[\"']?(\\S*/)?" + ChartReference.NAME + "(?![\\w/.-])");
    private static final Pattern IN_TEXT = Pattern.compile(
            "^[^#]*\\b(chart|chartName|path)[\"']?: *[\"']?(\\S*/)?" + ChartReference.NAME + "(?![\\w/.-])");
    private static final Pattern NO_DECLARATION =
            Pattern.compile("(?i)metadata|status|.*(labels|annotations|selector)");
    /** What a tool needs beside the chart in order to install it. */
    private static final Pattern OF_INSTALL =
            Pattern.compile("(?i).*(value|namespace|release|revision).*|set|helm|parameters");

    private static final Pattern OF_TOOL = Pattern.compile(
            "(?m)^(kind: *[\"']?((?<argo>Application(Set)?)|HelmRelease|HelmChart)\\b|helmCharts:|helm:\\s+chart:)");

    /** Other products have kinds of the same names. */
    private static final Pattern OF_GROUP =
            Pattern.compile("(argoproj|helm\\.(toolkit\\.)?fluxcd|helm\\.cattle)\\.io/v");

    private static final String COMMAND = Installation.checkOfValues("helm get values NAME -n NAMESPACE -o yaml");

    private UnknownTools() {}

    static List<Finding> in(Path file, WorkTree tree) {
        String text = WorkTree.text(file);
        if (!text.contains(ChartReference.NAME)
                || ChartReference.isOfDandy(text)
                || !(text.contains("chart") || text.contains("Chart") || text.contains("path"))
                || !NAMES_CHART.matcher(text).find()) {
            return List.of();
        }
        List<Field> documents = tree.documents(file);
        List<String> lines = text.lines().toList();
        Stream<Finding> unreadable = IntStream.rangeClosed(1, lines.size())
                .filter(line -> IN_TEXT.matcher(lines.get(line - 1)).find() && !isRead(line, documents))
                .mapToObj(line -> notChecked(
                        new Position(tree.name(file), line, 1), "its declaration is a template or no valid YAML"));
        boolean isOfChart = Files.exists(file.resolveSibling("Chart.yaml"));
        Stream<Finding> unknown = documents.stream()
                .filter(UnknownTools::mayDeclare)
                .flatMap(root -> namesOfChart(root, root.at("kind").exists(), isOfChart));
        return Stream.concat(unreadable, unknown).toList();
    }

    private static Finding notChecked(Position where, String reason) {
        return new Unseen(where, reason, Unseen.Reach.EVERYTHING).warning(COMMAND);
    }

    /** A declaration of any chart, if the file is one of a tool and may declare more than was read. */
    static Optional<Declaration> unread(Path file, WorkTree tree, Set<Path> namingCharts) {
        String text = WorkTree.text(file);
        Matcher sign = OF_TOOL.matcher(text);
        Installation installation;
        boolean isComputed;
        if (WorkTree.isHelmfile(file, text)) {
            installation = new Installation(
                    Tool.HELMFILE, "", "", "", Helmfile.command(tree.name(file), Helmfile.DEFAULT, ""));
            isComputed = GoTemplate.addsLines(text)
                    || tree.documents(file).stream()
                            .anyMatch(root ->
                                    GoTemplate.hasMark(root.at("releases").written()));
        } else if (sign.find()
                && (!sign.group().startsWith("kind") || OF_GROUP.matcher(text).find())) {
            installation = sign.group("argo") == null
                    ? Installation.byHelm(Tool.FLUX, "", "", "")
                    : new Installation(Tool.ARGO_CD, "", "", "", "argocd app manifests NAME");
            isComputed = WorkTree.isTemplate(file) && !namingCharts.contains(file);
        } else {
            return Optional.empty();
        }
        ChartReference any = new ChartReference(ChartReference.ANY, "", "", Optional.empty());
        return Optional.of(new Declaration(installation, new Position(tree.name(file), 1, 1), any, values -> {}))
                .filter(declaration -> (isComputed || tree.isBroken(file)) && !Git.ignores(file));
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

    /**
     * @param isObject whether the document is one; its paths are those of manifests
     * @param isOfChart whether it has values of a chart, whose templates may make objects of them
     */
    private static Stream<Finding> namesOfChart(Field field, boolean isObject, boolean isOfChart) {
        boolean isGenerator = field.at("kind").written().equals("HelmChartInflationGenerator");
        boolean installs =
                isObject || isOfChart || field.entries().keySet().stream().anyMatch(OF_INSTALL.asMatchPredicate());
        Stream<Finding> own = Stream.of(
                        field.at("chart"),
                        field.at("chartName"),
                        field.at("chart", "name"),
                        field.at(isGenerator ? "name" : ""),
                        field.at(isObject ? "" : "path"))
                .filter(name -> ChartReference.isNamedBy(name.written()))
                .map(name -> installs
                        ? notChecked(name.where(), "redisha does not know the tool that installs it")
                        : Unseen.note(
                                name.where(),
                                "this names the chart, but gives it no values",
                                "If it installs the chart, check the values with -f."));
        Stream<Field> below = Stream.concat(
                field.items().stream(),
                field.entries().entrySet().stream()
                        .filter(entry -> !NO_DECLARATION.matcher(entry.getKey()).matches())
                        .map(entry -> entry.getValue()));
        return Stream.concat(own, below.flatMap(each -> namesOfChart(each, isObject, isOfChart)));
    }
}
