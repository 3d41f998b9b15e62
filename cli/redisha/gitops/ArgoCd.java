package redisha.gitops;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.gitops.AppliedObjects.Applied;
import redisha.gitops.ChartReference.Maker;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.repository.Git;
import redisha.repository.Glob;
import redisha.repository.WorkTree;
import redisha.values.SetOption;
import redisha.values.ValuesReader;

/**
 * Reads one source of an Application.
 *
 * @param root the Application, or the template of an ApplicationSet with its parameters filled in
 */
record ArgoCd(Applied object, Field root, Field source, WorkTree tree) {
    private static final String SPEC = "destination ignoreDifferences info project revisionHistoryLimit source"
            + " sourceHydrator sources syncPolicy";
    private static final String SOURCE =
            "chart directory helm kustomize name path plugin ref repoURL tagPrefix targetRevision";
    private static final String HELM = "apiVersions fileParameters ignoreMissingValueFiles kubeVersion namespace"
            + " parameters passCredentials releaseName skipCrds skipSchemaValidation skipTests valueFiles values"
            + " valuesObject version";
    static final String PLUGIN_FILE = "redisha.yaml";

    static Stream<Declaration> declarations(Applied object, WorkTree tree) {
        Stream<Field> applications = ApplicationSet.isOne(object.root())
                ? new ApplicationSet(object.root()).applications()
                : Stream.of(object.root());
        return applications.flatMap(root -> {
            Field spec = root.at("spec");
            return ValueLayers.listed(spec.at(spec.at("sources").isEmptyOrAbsent() ? "source" : "sources"))
                    .map(source -> new ArgoCd(object, root, source, tree).declaration());
        });
    }

    private Declaration declaration() {
        Field named = source.at(source.at("chart").exists() ? "chart" : "path");
        if (usesOurPlugin()) {
            return new Declaration(
                    installation(Tool.ARGO_CD_PLUGIN), named.where(), ChartReference.by(Maker.REDISHA), values -> {
                        addValuesOfPlugin(values);
                        addTheRest(values);
                    });
        }
        ChartReference chart = chart();
        if (chart.maker().isEmpty()
                && ApplicationSet.isOne(object.root())
                && new ApplicationSet(object.root()).mayChooseOurChart(source, tree)) {
            // The elements of a list count as one, since it is not known which of them has the chart.
            return new Declaration(
                    new ArgoCd(object, object.root().at("spec", "template"), source, tree).installation(Tool.ARGO_CD),
                    named.where(),
                    ChartReference.by(Maker.REDISHA),
                    values -> values.addUnseen(named, "a generator chooses the chart", Reach.EVERYTHING));
        }
        return new Declaration(installation(Tool.ARGO_CD), named.where(), chart, values -> {
            addValuesOfHelm(chart, values);
            addTheRest(values);
        });
    }

    private Installation installation(Tool tool) {
        String name = root.at("metadata", "name").written();
        Field destination = root.at("spec", "destination");
        String cluster = destination.at("server").textOr(destination.at("name").written());
        return new Installation(
                tool,
                source.at("helm", "releaseName").textOr(name),
                source.at("helm", "namespace")
                        .textOr(root.at("spec", "destination", "namespace").written()),
                cluster.matches("in-cluster|https://kubernetes\\.default\\.svc/?") ? "" : cluster,
                "",
                "argocd app manifests " + Installation.word(name, "NAME"));
    }

    private ChartReference chart() {
        String address = source.at("repoURL").written();
        if (source.at("chart").exists() || address.startsWith("oci://")) {
            String version = source.at("targetRevision").written();
            return new ChartReference(source.at("chart").textOr(address), address, version, Optional.empty());
        }
        String path = source.at("path").written();
        Optional<Path> folder = tree.fromTop(source, path);
        // Argo CD takes a folder without a Chart.yaml for one of manifests, whatever its name is.
        boolean mayBeChart = source.at("helm").exists()
                || folder.isEmpty()
                        && !source.at("kustomize").exists()
                        && !source.at("directory").exists();
        boolean isHere = path.matches("\\w.*")
                && Git.whyAnother(WorkTree.fileOf(source), address).isEmpty();
        // The tags of another repository are not versions of redisha.
        String tag = address.matches(".*\\bredisha\\b.*")
                ? source.at("targetRevision").written()
                : "";
        return new ChartReference(mayBeChart ? (isHere ? "./" : "") + path : "", address, tag, folder);
    }

    /** Argo CD also finds the plugin without its name, by its values file. */
    private boolean usesOurPlugin() {
        String name = source.at("plugin", "name").written();
        return name.equals("redisha")
                || name.isEmpty()
                        && !source.at("helm").exists()
                        && fileOfPlugin().isPresent();
    }

    private Optional<Path> fileOfPlugin() {
        return tree.fromTop(source, source.at("path").written()).flatMap(folder -> WorkTree.in(folder, PLUGIN_FILE));
    }

    private void addValuesOfPlugin(ValueLayers values) {
        fileOfPlugin()
                .ifPresentOrElse(
                        file -> ValueFiles.add(values, source.at("path"), Optional.of(file)),
                        () -> values.addUnseen(
                                source.at("plugin"), "its " + PLUGIN_FILE + " is not in the repository"));
        source.at("plugin", "env").items().stream()
                .filter(variable -> variable.at("name").written().equals("PROFILE")
                        && !variable.at("value").isEmptyOrAbsent())
                .forEach(variable -> values.addProfile(variable.at("value")));
        ToolKeys.check(values, source.at("plugin"), "env name");
    }

    private void addValuesOfHelm(ChartReference chart, ValueLayers values) {
        Field helm = source.at("helm");
        addFiles(helm, chart, values);
        boolean hasObject = helm.at("valuesObject").exists();
        ValueFiles.addInline(values, helm.at(hasObject ? "valuesObject" : "values"));
        if (hasObject && !helm.at("values").isEmptyOrAbsent()) {
            values.warn(
                    helm.at("values").where(),
                    "values",
                    "is ignored beside valuesObject, as in Argo CD",
                    "Move these values there.");
        }
        // Argo CD gives Helm all typed parameters before the strings.
        for (SetOption option : List.of(SetOption.TYPED, SetOption.STRING)) {
            ValueLayers.listed(helm.at("parameters"))
                    .filter(each -> each.at("forceString").isTrue() == (option == SetOption.STRING))
                    .forEach(each -> values.addParameter(option, each));
        }
        ValueLayers.listed(helm.at("fileParameters")).forEach(each -> values.addParameter(SetOption.FILE, each));
        ToolKeys.checkBesideValues(values, helm, HELM);
        values.addUnseen(source.at("plugin"), "a plugin may add values");
        chart.folder().stream()
                .flatMap(folder -> Stream.of(
                                "", "-" + root.at("metadata", "name").written())
                        .flatMap(suffix -> WorkTree.in(folder, ".argocd-source" + suffix + ".yaml").stream()))
                .filter(Files::isRegularFile)
                .forEach(file -> values.addUnseen(source, WorkTree.fileName(file) + " may replace its parameters"));
    }

    /** A path begins in the chart; after {@code /} or the {@code $name} of another source, at the top of a repository. */
    private void addFiles(Field helm, ChartReference chart, ValueLayers values) {
        List<Field> files = ValueLayers.listed(helm.at("valueFiles")).toList();
        boolean isOptional = helm.at("ignoreMissingValueFiles").isTrue();
        // Another source may be another repository, unless one of its files is here.
        boolean isThisRepository = files.stream()
                .filter(file -> file.written().startsWith("$"))
                .anyMatch(file -> tree.tops(file).stream()
                        .anyMatch(top -> !Glob.files(top, fromTop(file)).isEmpty()));
        for (Field file : files) {
            Optional<String> doubt = file.written().matches("\\$[\\w-]+/.*")
                    ? doubtOf(file.written().replaceAll("^\\$|/.*", ""))
                    : Optional.empty();
            if (doubt.isPresent()) {
                List<Path> found = tree.tops(file).stream()
                        .flatMap(top -> Glob.files(top, fromTop(file)).stream())
                        .toList();
                found.forEach(each -> ValueFiles.add(values, file, Optional.of(each)));
                values.addUnseen(file, doubt.get(), reachOfDoubt(found, chart));
            } else if (!fromTop(file).equals(file.written())) {
                boolean isHere = file.written().startsWith("$")
                        ? isThisRepository
                        : chart.folder().isPresent();
                ValueFiles.addAll(values, file, tree.tops(file), fromTop(file), isOptional && isHere);
            } else if (chart.folder().isPresent()) {
                ValueFiles.addAll(values, file, List.of(chart.folder().get()), file.written(), isOptional);
            } else if (file.written().startsWith("../") && source.at("path").exists()) {
                String path = NameFormat.quoted(source.at("path").written());
                values.addUnseen(source.at("path"), "the chart's path " + path + " is not in the repository");
            } else {
                ValueFiles.addOfRemoteChart(values, file);
            }
        }
    }

    /** A repository may have been renamed, so a file at the same path stands in, unless it is another chart's. */
    private Reach reachOfDoubt(List<Path> found, ChartReference chart) {
        if (found.isEmpty()) {
            return Reach.VALUES;
        }
        // Of a parent's values, only the section of this chart is judged.
        boolean isForeign = chart.maker().isPresent()
                && found.stream()
                        .flatMap(file -> tree.document(file).stream())
                        .anyMatch(file ->
                                !ValuesReader.hasOnlyOurKeys(file.manifest().tree())
                                        && !ValuesReader.holdsValues(WorkTree.text(WorkTree.fileOf(file))));
        return isForeign ? Reach.EVERYTHING : Reach.STAND_IN;
    }

    /** Why the files of the source with this ref may not be those of this repository. */
    private Optional<String> doubtOf(String ref) {
        return root.at("spec", "sources")
                .children()
                .filter(other -> other.at("ref").written().equals(ref))
                .map(other -> Git.whyAnother(
                        WorkTree.fileOf(source), other.at("repoURL").written()))
                .findFirst()
                .orElse(Optional.of("no source has this ref"));
    }

    private static String fromTop(Field file) {
        return file.written().replaceFirst("^(\\$[\\w-]+)?/", "");
    }

    private void addTheRest(ValueLayers values) {
        ToolKeys.check(values, source, SOURCE);
        ToolKeys.check(values, root.at("spec"), SPEC);
        ToolKeys.check(values, object.root(), AppliedObjects.KEYS + " operation");
        if (ApplicationSet.isOne(object.root())) {
            new ApplicationSet(object.root()).addUnseenTo(values, source);
        }
        object.addChangesTo(values);
    }
}
