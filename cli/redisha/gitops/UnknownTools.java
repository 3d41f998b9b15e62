package redisha.gitops;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.repository.Git;
import redisha.repository.GoTemplate;
import redisha.repository.Sign;
import redisha.repository.WorkTree;
import redisha.yaml.Tree;

/** Finds what may install a chart in a form that no reader of {@link Declarations} understands. */
final class UnknownTools {
    private static final Pattern NAMING = Pattern.compile(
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

    private static final String GENERATOR = "HelmChartInflationGenerator";

    private static final String COMMAND = Installation.checkOfValues("helm get values NAME -n NAMESPACE -o yaml");

    static final Sign NAMES_CHART = new Sign(text -> hasLine(text, NAMING.asPredicate()));

    /** Whether a line may name the chart where no document has it. */
    static final Sign CHART_IN_LINE = new Sign(text -> hasLine(text, UnknownTools::namesChartInText));

    private UnknownTools() {}

    static List<Finding> in(Path file, WorkTree tree) {
        if (!tree.has(file, NAMES_CHART)) {
            return List.of();
        }
        List<Field> documents = tree.documents(file);
        List<String> lines =
                tree.has(file, CHART_IN_LINE) ? WorkTree.text(file).lines().toList() : List.of();
        Stream<Finding> unreadable = IntStream.rangeClosed(1, lines.size())
                .filter(line -> namesChartInText(lines.get(line - 1)) && !isRead(line, documents))
                .mapToObj(line -> notChecked(
                        new Position(tree.name(file), line, 1), "its declaration is a template or no valid YAML"));
        boolean isOfChart = Files.exists(file.resolveSibling("Chart.yaml"));
        Stream<Finding> unknown = documents.stream()
                .filter(root -> !root.at("kind").exists() || hasKeyOfChart(root.tree()))
                .filter(UnknownTools::mayDeclare)
                .flatMap(root -> namesOfChart(root, root.at("kind").exists(), isOfChart));
        List<Finding> found = Stream.concat(unreadable, unknown).toList();
        return found.isEmpty() || mayBeOurs(WorkTree.text(file)) ? found : List.of();
    }

    private static boolean mayBeOurs(String text) {
        return !ChartReference.isOfDandy(text)
                && (text.contains("chart") || text.contains("Chart") || text.contains("path"));
    }

    private static boolean namesChartInText(String line) {
        return (line.contains("chart") || line.contains("path"))
                && IN_TEXT.matcher(line).find();
    }

    /** Tries only the lines with the name of the chart. They are few, and matching is slow. */
    private static boolean hasLine(String text, Predicate<String> wanted) {
        for (int at = text.indexOf(ChartReference.NAME); at >= 0; ) {
            int start = at;
            int end = at;
            while (start > 0 && !isLineEnd(text.charAt(start - 1))) {
                start--;
            }
            while (end < text.length() && !isLineEnd(text.charAt(end))) {
                end++;
            }
            if (wanted.test(text.substring(start, end))) {
                return true;
            }
            at = text.indexOf(ChartReference.NAME, end);
        }
        return false;
    }

    private static boolean isLineEnd(char character) {
        return character == '\n' || character == '\r';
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

    /** Whether {@link #namesOfChart} may find something in an object. Few objects have these keys. */
    private static boolean hasKeyOfChart(Tree tree) {
        if (tree instanceof Tree.Mapping map) {
            return map.get("chart") != null
                    || map.get("chartName") != null
                    || map.get("kind") instanceof Tree.Scalar kind
                            && kind.source().equals(GENERATOR)
                    || map.entries().values().stream().map(Tree.Entry::value).anyMatch(UnknownTools::hasKeyOfChart);
        }
        return tree instanceof Tree.Sequence list && list.items().stream().anyMatch(UnknownTools::hasKeyOfChart);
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
        boolean isGenerator = field.at("kind").written().equals(GENERATOR);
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
