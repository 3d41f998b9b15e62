package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.repository.Glob;
import redisha.repository.GoTemplate;
import redisha.repository.WorkTree;
import redisha.values.SetOption;

/** Reads the releases of a helmfile. One whose values may depend on the environment is a release in each of them. */
final class Helmfile {
    private static final String ENVIRONMENT = GoTemplate.mark(".Environment.Name");
    static final String DEFAULT = "default";
    private static final String KEYS = "adopt apiVersions atomic cascade chart cleanupOnFail condition createNamespace"
            + " deleteTimeout deleteWait dependencies description devel disableAutoDetectedKubeVersionForDiff"
            + " disableOpenAPIValidation disableValidation disableValidationOnInstall force forceConflicts forceGoGetter"
            + " forceNamespace historyMax hooks inherit insecureSkipTLSVerify installed installedTemplate jsonPatches"
            + " keyring kubeContext kubeVersion labels missingFileHandler missingFileHandlerConfig name namespace needs"
            + " plainHttp postRenderer postRendererArgs recreatePods secrets set setString setTemplate skipDeps"
            + " skipRefresh skipSchemaValidation strategicMergePatches suppressDiff syncReleaseLabels takeOwnership"
            + " timeout transformers unitTests values valuesTemplate verify verifyTemplate version wait waitForJobs"
            + " waitRetries waitTemplate";

    private final WorkTree tree;
    private final Path file;
    private final Path folder;

    /** Those of the file and of its bases. */
    private final List<Field> documents;

    Helmfile(Path file, WorkTree tree) {
        this.tree = tree;
        this.file = file;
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
        ChartReference chart = chart(release, chartName.exists() ? filled(chartName, release) : ChartReference.ANY);
        if (chart.maker().isEmpty() && chart.folder().isEmpty() && !chart.isComputed() && !chart.isPath()
                || isSwitchedOff(release)) {
            return Stream.empty();
        }
        String name = release.at("name").written();
        return environmentsOf(release).stream()
                .map(environment -> new Declaration(
                        new Installation(
                                Tool.HELMFILE,
                                name,
                                filled(setting(release, "namespace"), release),
                                environment.equals(DEFAULT)
                                        ? setting(release, "kubeContext").written()
                                        : environment,
                                "",
                                command(tree.name(file), environment, name)),
                        chartName.where(),
                        chart,
                        values -> addValues(release, environment, values)));
    }

    /** The command that prints a release, or all releases if its name is not known. */
    static String command(String file, String environment, String name) {
        return "helmfile -f " + Installation.word(file, "FILE")
                + (environment.equals(DEFAULT) ? "" : " -e " + Installation.word(environment, "ENVIRONMENT"))
                + (Installation.word(name, "").isEmpty() ? "" : " -l name=" + Installation.word(name, ""))
                + " template";
    }

    private boolean isSwitchedOff(Field release) {
        boolean isOff = setting(release, "installed").isFalse()
                || conditionOf(release).equals(List.of("false"))
                        && valuesOfEnvironments().allMatch(Optional::isPresent)
                        && all("environments")
                                .noneMatch(each -> each.at("secrets").exists());
        return isOff && !GoTemplate.hasStatements(WorkTree.text(file));
    }

    private List<String> conditionOf(Field release) {
        Field condition = setting(release, "condition");
        return condition.exists() ? inEnvironments(GoTemplate.mark(".Values." + condition.written())) : List.of("true");
    }

    /** The default environment always exists, but beside others it is in use only if it has a file. */
    private List<String> environmentsOf(Field release) {
        List<String> paths = valuesOf(release)
                .map(entry -> filled(entry, release))
                .filter(path -> path.contains(ENVIRONMENT))
                .toList();
        List<String> named = documents.stream()
                .flatMap(root -> root.at("environments").entries().keySet().stream())
                .toList();
        boolean isComputed = valuesOf(release)
                .flatMap(Trees::leaves)
                .map(value -> filled(value, release))
                .anyMatch(text -> GoTemplate.hasMark(text) || text.endsWith(".gotmpl"));
        if (!isComputed || named.isEmpty()) {
            return List.of(DEFAULT);
        }
        boolean usesDefault = paths.stream().anyMatch(path -> WorkTree.in(folder, path.replace(ENVIRONMENT, DEFAULT))
                .isPresent());
        return Stream.concat(Stream.of(DEFAULT).filter(name -> usesDefault), named.stream())
                .distinct()
                .toList();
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
        List<String> found = GoTemplate.hasMark(mark) ? inEnvironments(mark) : List.of();
        return found.size() == 1 ? found.get(0) : mark;
    }

    private List<String> inEnvironments(String mark) {
        return valuesOfEnvironments()
                .flatMap(Optional::stream)
                .flatMap(values -> referredTo(mark, ".Values", values))
                .distinct()
                .toList();
    }

    /** Each is empty if it cannot be read. */
    private Stream<Optional<Field>> valuesOfEnvironments() {
        Stream<Optional<Field>> own = documents.stream()
                .flatMap(root -> root.at("environments").entries().entrySet().stream())
                .flatMap(each -> each.getValue().at("values").children().map(entry -> read(entry, each.getKey())));
        return Stream.concat(all("values").map(entry -> read(entry, DEFAULT)), own);
    }

    private Optional<Field> read(Field entry, String environment) {
        return entry.text().isEmpty()
                ? Optional.of(entry)
                : Stream.of(folder, WorkTree.folderOf(entry))
                        .flatMap(
                                start -> WorkTree.in(start, entry.written().replace(ENVIRONMENT, environment)).stream())
                        .flatMap(found -> tree.document(found).stream())
                        .findFirst();
    }

    private static Stream<String> referredTo(String mark, String reference, Field value) {
        return GoTemplate.mark(reference).equals(mark)
                ? Stream.of(value.written())
                : value.entries().entrySet().stream()
                        .flatMap(entry -> referredTo(mark, reference + "." + entry.getKey(), entry.getValue()));
    }

    private void addValues(Field release, String environment, ValueLayers values) {
        values.dependsOn(release);
        if (!conditionOf(release).contains("true")) {
            values.addUnseen(setting(release, "condition"), "its condition may switch it off", Unseen.Reach.EVERYTHING);
        }
        settings(release, "inherit")
                .flatMap(ValueLayers::listed)
                .filter(entry -> template(entry).isEmpty())
                .forEach(entry -> values.addUnseen(entry, "it inherits from a template that was not found"));
        boolean isOptional = settings(release, "missingFileHandler")
                .reduce((earlier, later) -> later)
                .filter(handler -> handler.written().matches("Warn|Info|Debug"))
                .isPresent();
        for (Field entry : valuesOf(release).toList()) {
            String path = filled(entry, release);
            if (entry.text().isEmpty()) {
                ValueFiles.addInline(values, entry);
            } else {
                // Nothing says which environments there are if the file lists none.
                boolean isKnown = !path.contains(ENVIRONMENT)
                        || all("environments").findAny().isPresent();
                ValueFiles.addAll(
                        values,
                        entry,
                        List.of(folder),
                        isKnown ? path.replace(ENVIRONMENT, environment) : path,
                        isOptional);
            }
        }
        settings(release, "secrets").forEach(each -> values.addUnseen(each, "a values file is encrypted"));
        settings(release, "secrets")
                .flatMap(ValueLayers::listed)
                .flatMap(entry -> Glob.files(folder, filled(entry, release).replace(ENVIRONMENT, environment)).stream())
                .forEach(encrypted -> values.unread().add(WorkTree.text(encrypted)));
        settings(release, "setTemplate").forEach(each -> values.addUnseen(each, "a template makes some values"));
        settings(release, "set")
                .flatMap(ValueLayers::listed)
                .forEach(each -> values.addParameter(SetOption.TYPED, each));
        settings(release, "setString")
                .flatMap(ValueLayers::listed)
                .forEach(each -> values.addParameter(SetOption.STRING, each));
        ToolKeys.checkBesideValues(values, release, KEYS);
        Stream.of("jsonPatches", "strategicMergePatches", "transformers", "postRenderer")
                .flatMap(key -> settings(release, key))
                .forEach(values::addPostRenderer);
        addSettingsOfFile(values);
    }

    private void addSettingsOfFile(ValueLayers values) {
        all("bases")
                .filter(base -> WorkTree.in(folder, base.written()).isEmpty())
                .forEach(base -> values.addUnseen(base, "a base of the helmfile is not in the repository"));
        for (Field root : documents) {
            root.at("helmDefaults", "args").items().stream()
                    .filter(argument -> argument.written().matches("(?s)(--set|--values|-f).*"))
                    .forEach(argument -> values.addUnseen(argument, "an argument for Helm adds values"));
            values.addPostRenderer(root.at("helmDefaults", "postRenderer"));
        }
    }

    private Stream<Field> valuesOf(Field release) {
        return Stream.of("valuesTemplate", "values")
                .flatMap(key -> settings(release, key))
                .flatMap(ValueLayers::listed);
    }

    private Field setting(Field release, String key) {
        return settings(release, key).reduce(release.at(key), (earlier, later) -> later);
    }

    /** A key in the templates that a release inherits, and then in the release. */
    private Stream<Field> settings(Field release, String key) {
        return settings(release, key, new HashSet<>());
    }

    private Stream<Field> settings(Field release, String key, Set<Field> visited) {
        Stream<Field> inherited = ValueLayers.listed(release.at("inherit"))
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
}
