package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.repository.Glob;
import redisha.repository.WorkTree;

/**
 * What the generators of an ApplicationSet may make of the path or chart of a source. A parameter may have each value that
 * the repository shows for it, and any value if it shows none.
 */
record GeneratedName(Field generators, Field source, WorkTree tree, Path top) {
    private static final Pattern EXPRESSION = Pattern.compile("\\{\\{.*?}}");
    private static final Pattern WORD = Pattern.compile("\\w[\\w./-]*");
    private static final Pattern OF_GIT =
            Pattern.compile("(?:\\w+\\.)?path(?:\\.(path|basename|segments|filename)\\w*)?");
    private static final Pattern WITHOUT_SLASH = Pattern.compile(".*\\b(name|nameNormalized|labels)\\b.*");

    /** Whether it may be redisha's chart, a parent of it, or a folder for redisha's plugin. */
    boolean mayBeOurs() {
        boolean isChart = source.at("chart").exists();
        String name = source.at(isChart ? "chart" : "path").written().replaceAll("^\\.?/|/$", "");
        String address = source.at("repoURL").written();
        if (!name.contains("{{")
                || ChartReference.isOfDandy(address)
                || Stream.of("directory", "kustomize")
                        .anyMatch(key -> source.at(key).exists())) {
            return false;
        }
        Pattern possible = possible(name);
        boolean isOurs = address.matches(".*\\bredisha\\b.*")
                && possible.matcher(ChartReference.NAME).matches();
        return isNamed(name, isChart) || (isChart ? isOurs : hasFolder(possible));
    }

    /** The name of a folder says nothing about what is in it, unless it becomes the name of a chart. */
    private boolean isNamed(String name, boolean isChart) {
        return EXPRESSION
                .matcher(name)
                .results()
                .filter(last -> last.end() == name.length())
                .flatMap(last -> words(last.group()))
                .flatMap(word -> Stream.concat(written(word), isChart ? ofGit(word, "") : Stream.empty()))
                .anyMatch(ChartReference::isNamedBy);
    }

    private boolean hasFolder(Pattern possible) {
        return tree.files().stream()
                .filter(file -> file.endsWith("Chart.yaml") || file.endsWith(ArgoCd.PLUGIN_FILE))
                .filter(file -> file.startsWith(top)
                        && possible.matcher(Glob.relative(top, file.getParent()))
                                .matches())
                .anyMatch(file -> file.endsWith(ArgoCd.PLUGIN_FILE)
                        ? !source.at("helm").exists()
                                && source.at("plugin", "name").isEmptyOrAbsent()
                        : new Charts(tree).leadsToOurs(file.getParent()));
    }

    private Pattern possible(String name) {
        StringBuilder pattern = new StringBuilder();
        int from = 0;
        for (MatchResult expression : EXPRESSION.matcher(name).results().toList()) {
            pattern.append(Pattern.quote(name.substring(from, expression.start())))
                    .append(choices(expression));
            from = expression.end();
        }
        return Pattern.compile(pattern + Pattern.quote(name.substring(from)));
    }

    private String choices(MatchResult expression) {
        List<String> values = words(expression.group())
                .flatMap(word -> Stream.concat(written(word), ofGit(word, expression.group())))
                .map(value -> Pattern.quote(value.replaceAll("^\\./|/$", "")) + "/?")
                .distinct()
                .toList();
        boolean isOfGit =
                all("git").findAny().isPresent() && words(expression.group()).anyMatch(OF_GIT.asMatchPredicate());
        if (isOfGit || !values.isEmpty()) {
            return values.stream().collect(Collectors.joining("|", "(?:", ")"));
        }
        return expression.start() > 0
                        || WITHOUT_SLASH.matcher(expression.group()).matches()
                ? "[^/]+"
                : ".*";
    }

    private static Stream<String> words(String expression) {
        return WORD.matcher(expression).results().map(MatchResult::group);
    }

    /** The values of a parameter in lists, in the files of Git generators, and in the generators themselves. */
    private Stream<String> written(String parameter) {
        Stream<Field> elements = Stream.concat(
                all("list").flatMap(list -> list.at("elements").children()),
                files().flatMap(file -> tree.documents(file).stream()));
        return Stream.concat(
                        elements.filter(element -> Trees.scalars(element.tree())
                                        .noneMatch(value -> ChartReference.isOfDandy(value.source())))
                                .flatMap(element ->
                                        Stream.of(element.at(parameter), element.at(parameter.split("\\.")))),
                        all("values")
                                .filter(values -> parameter.startsWith("values."))
                                .map(values -> values.at(parameter.substring("values.".length()))))
                .flatMap(value -> value.text().stream())
                .filter(value -> !value.contains("{{"));
    }

    /** The values of a parameter that Git generators take from a path. */
    private Stream<String> ofGit(String parameter, String expression) {
        Matcher named = OF_GIT.matcher(parameter);
        if (!named.matches()) {
            return Stream.empty();
        }
        Stream<String> folders =
                Stream.concat(directories(), files().map(file -> Glob.relative(top, file.getParent())));
        return switch (Objects.toString(named.group(1), expression.contains("[") ? "segments" : "path")) {
            case "basename" -> folders.map(folder -> folder.replaceFirst(".*/", ""));
            case "segments" -> folders.flatMap(folder -> Stream.of(folder.split("/")));
            case "filename" -> files().map(file -> WorkTree.fileName(file).replaceFirst("\\.\\w+$", ""));
            default -> folders;
        };
    }

    private Stream<String> directories() {
        List<String> folders = tree.files().stream()
                .flatMap(file ->
                        Stream.iterate(file.getParent(), each -> each != null && each.startsWith(top), Path::getParent))
                .distinct()
                .map(folder -> Glob.relative(top, folder))
                .toList();
        return all("git").flatMap(git -> {
            Pattern included = patterns(git.at("directories"), false);
            Pattern excluded = patterns(git.at("directories"), true);
            return folders.stream()
                    .filter(included.asMatchPredicate()
                            .and(excluded.asMatchPredicate().negate()));
        });
    }

    private Stream<Path> files() {
        return all("git").flatMap(git -> {
            Pattern excluded = patterns(git.at("files"), true);
            return paths(git.at("files"), false)
                    .flatMap(path -> Glob.files(top, path).stream())
                    .filter(file -> !excluded.matcher(Glob.relative(top, file)).matches());
        });
    }

    private static Pattern patterns(Field entries, boolean exclude) {
        return Pattern.compile(
                paths(entries, exclude).map(path -> Glob.of(path).pattern()).collect(Collectors.joining("|")));
    }

    /** Within a matrix, a path may have the parameters of another generator. */
    private static Stream<String> paths(Field entries, boolean exclude) {
        return entries.children()
                .filter(entry -> entry.at("exclude").isTrue() == exclude)
                .map(entry -> entry.at("path").written())
                .filter(path -> !exclude || !path.contains("{{"))
                .map(path -> EXPRESSION.matcher(path).replaceAll("*").replaceFirst("^\\.?/+", ""));
    }

    /** The settings under this key, also within a matrix or a merge. */
    private Stream<Field> all(String key) {
        return Trees.parts(generators.tree())
                .map(part -> Trees.field(part).at(key))
                .filter(Field::exists);
    }
}
