package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.values.ValuesSchema;

/** Reads the releases of a helmfile. Each way to fill in the paths of its values files is a release of its own. */
final class Helmfile {
    private static final String ENVIRONMENT = GoTemplate.mark(".Environment.Name");

    private final WorkTree tree;
    private final Path folder;

    /** Those of the file and of its bases. */
    private final List<Field> documents;

    /** @param texts what the marks of a path stand for if it means this file */
    private record Match(Path file, Map<String, String> texts) {}

    Helmfile(Path file, WorkTree tree) {
        this.tree = tree;
        this.folder = file.getParent();
        this.documents = new ArrayList<>(tree.documents(file));
        documents.addAll(all("bases")
                .flatMap(base -> WorkTree.in(folder, base.written()).stream())
                .flatMap(base -> tree.templateDocuments(base).stream())
                .toList());
    }

    private Stream<Field> all(String key) {
        return documents.stream().flatMap(root -> root.at(key).children());
    }

    Stream<Declaration> declarations(Field release) {
        Field chartName = setting(release, "chart");
        ChartReference chart = chart(release, filled(chartName, release));
        if (setting(release, "installed").isFalse()
                || chart.maker().isEmpty() && chart.folder().isEmpty()) {
            return Stream.empty();
        }
        List<Map<String, String>> alternatives = valuesOf(release)
                .map(entry -> filled(entry, release))
                // An expression by itself may be a map of values.
                .filter(path -> GoTemplate.hasMark(path)
                        && !GoTemplate.MARK.matcher(path).matches())
                .flatMap(path -> matches(folder, path).filter(match -> mayBeMeant(match, path, release)))
                .map(Match::texts)
                .distinct()
                .toList();
        return (alternatives.isEmpty() ? Stream.of(Map.<String, String>of()) : alternatives.stream())
                .map(texts -> new Declaration(
                        release.at("name").written(),
                        filled(setting(release, "namespace"), release),
                        chartName.where(),
                        chart,
                        values -> addValues(release, texts, values)));
    }

    private ChartReference chart(Field release, String name) {
        String address = all("repositories")
                .filter(repository -> name.startsWith(repository.at("name").written() + "/"))
                .map(repository -> repository.at("url").written())
                .findFirst()
                .orElse("");
        String version = setting(release, "version").written();
        return new ChartReference(
                name,
                address,
                name.contains(ChartReference.NAME) ? ofEnvironments(version) : version,
                WorkTree.in(folder, name));
    }

    /** What a mark stands for, if the environments that have this value agree on it. */
    private String ofEnvironments(String mark) {
        List<String> found = Stream.concat(all("values"), all("environments").flatMap(each -> each.at("values")
                        .children()))
                .filter(entry -> GoTemplate.hasMark(mark))
                .flatMap(entry -> entry.text().isEmpty()
                        ? Stream.of(entry)
                        : Stream.of(folder, WorkTree.folderOf(entry))
                                .flatMap(start -> matches(start, entry.written()))
                                .flatMap(match -> tree.documents(match.file()).stream()))
                .flatMap(values -> referredTo(mark, ".Values", values))
                .distinct()
                .toList();
        return found.size() == 1 ? found.get(0) : mark;
    }

    private static Stream<String> referredTo(String mark, String reference, Field value) {
        return GoTemplate.mark(reference).equals(mark)
                ? Stream.of(value.written())
                : value.entries().entrySet().stream()
                        .flatMap(entry -> referredTo(mark, reference + "." + entry.getKey(), entry.getValue()));
    }

    private void addValues(Field release, Map<String, String> texts, ValueLayers values) {
        values.dependsOn(release);
        settings(release, "inherit")
                .flatMap(Helmfile::listed)
                .filter(entry -> template(entry).isEmpty())
                .forEach(entry -> values.addUnseen(entry, "a template makes some values"));
        for (Field entry : valuesOf(release).toList()) {
            if (entry.text().isEmpty()) {
                values.addInline(entry);
                continue;
            }
            String path = filled(entry, release);
            Optional<Path> file = WorkTree.in(folder, GoTemplate.filled(path, texts));
            values.addFile(entry, file);
            if (GoTemplate.hasMark(path) && !isCertain(texts)) {
                file.ifPresent(values.uncertain()::add);
            }
        }
        settings(release, "secrets").forEach(each -> values.addUnseen(each, "a values file is encrypted"));
        settings(release, "setTemplate").forEach(each -> values.addUnseen(each, "a template makes some values"));
        settings(release, "set").forEach(each -> values.addParameters(each, false));
        settings(release, "setString").forEach(each -> values.addParameters(each, true));
        values.checkKeys(release, "values", "labels");
        Stream.of("jsonPatches", "strategicMergePatches", "transformers", "postRenderer")
                .flatMap(key -> settings(release, key))
                .forEach(values::addPostRenderer);
    }

    private Stream<Field> valuesOf(Field release) {
        return Stream.of("valuesTemplate", "values")
                .flatMap(key -> settings(release, key))
                .flatMap(Helmfile::listed);
    }

    private static Stream<Field> listed(Field list) {
        return list.items().isEmpty() && !list.isEmptyOrAbsent() ? Stream.of(list) : list.children();
    }

    private Field setting(Field release, String key) {
        return settings(release, key).reduce(release.at(key), (earlier, later) -> later);
    }

    /** A key in the templates that a release inherits, and then in the release. */
    private Stream<Field> settings(Field release, String key) {
        return settings(release, key, new HashSet<>());
    }

    private Stream<Field> settings(Field release, String key, Set<Field> visited) {
        Stream<Field> inherited = listed(release.at("inherit"))
                .filter(entry -> !entry.at("except").words().contains(key))
                .flatMap(entry -> template(entry).stream())
                .filter(visited::add)
                .flatMap(template -> settings(template, key, visited));
        return Stream.concat(inherited, Stream.of(release.at(key)).filter(Field::exists));
    }

    private Optional<Field> template(Field entry) {
        return documents.stream()
                .map(root -> root.at("templates", entry.at("template").written()))
                .filter(Field::exists)
                .findFirst();
    }

    /** A text with the release's own fields in it. */
    private String filled(Field text, Field release) {
        Map<String, String> own = new HashMap<>();
        settings(release, "labels").forEach(labels -> labels.texts()
                .forEach((key, label) -> own.put(GoTemplate.mark(".Release.Labels." + key), label)));
        own.put(GoTemplate.mark(".Release.Name"), release.at("name").written());
        own.put(GoTemplate.mark(".Release.Chart"), setting(release, "chart").written());
        own.put(
                GoTemplate.mark(".Release.Namespace"),
                GoTemplate.filled(setting(release, "namespace").written(), own));
        own.values().removeIf(String::isEmpty);
        return GoTemplate.filled(text.written(), own);
    }

    /** The files that a path may mean, if each mark stands for a name or a part of one. */
    private Stream<Match> matches(Path start, String path) {
        if (path.indexOf(0) >= 0) {
            return Stream.empty();
        }
        String whole = start.resolve(path).normalize().toString();
        List<String> marks =
                GoTemplate.MARK.matcher(whole).results().map(MatchResult::group).toList();
        Pattern pattern = Pattern.compile(Stream.of(GoTemplate.MARK.split(whole, -1))
                .map(Pattern::quote)
                .collect(Collectors.joining("([^/\\\\]+)")));
        List<Match> matches = new ArrayList<>();
        for (Path file : tree.files()) {
            Matcher found = pattern.matcher(file.toString());
            if (found.matches()) {
                Map<String, String> texts = new HashMap<>();
                marks.forEach(mark -> texts.put(mark, found.group(marks.indexOf(mark) + 1)));
                matches.add(new Match(file, texts));
            }
        }
        return matches.stream();
    }

    private List<String> environments() {
        return documents.stream()
                .flatMap(root -> root.at("environments").entries().keySet().stream())
                .toList();
    }

    private boolean isCertain(Map<String, String> texts) {
        return Stream.concat(Stream.of("default"), environments().stream())
                .anyMatch(name -> texts.equals(Map.of(ENVIRONMENT, name)));
    }

    /** A wide pattern also matches the files of other charts, and of environments that do not exist. */
    private boolean mayBeMeant(Match match, String path, Field release) {
        if (isCertain(match.texts())) {
            return true;
        }
        if (match.texts().keySet().equals(Set.of(ENVIRONMENT))
                && !environments().isEmpty()
                && environments().stream().noneMatch(GoTemplate::hasMark)) {
            return false;
        }
        String name = release.at("name").written();
        return !GoTemplate.hasMark(name) && List.of(path.split("[/.]")).contains(name)
                || tree.document(match.file()).filter(Helmfile::hasOurKeys).isPresent();
    }

    private static boolean hasOurKeys(Field values) {
        long ours = values.entries().keySet().stream()
                .filter(key -> key.equals(ChartReference.NAME)
                        || ValuesSchema.load().key(key).isPresent())
                .count();
        return ours * 2 >= values.entries().size();
    }
}
