package redisha.gitops;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import redisha.finding.Shown;
import redisha.gitops.AppliedObjects.Applied;
import redisha.gitops.ChartReference.Maker;
import redisha.gitops.Unseen.Reach;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.values.SetOption;

/**
 * Reads one source of an Application.
 *
 * @param root the Application, or the template of an ApplicationSet with its parameters filled in
 */
record ArgoCd(Applied object, Field root, Field source) {
    private static final String SPEC = "destination ignoreDifferences info project revisionHistoryLimit source"
            + " sourceHydrator sources syncPolicy";
    private static final String SOURCE = "chart directory helm kustomize name path plugin ref repoURL targetRevision";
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
                    .map(source -> new ArgoCd(object, root, source).declaration(tree));
        });
    }

    private Declaration declaration(WorkTree tree) {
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
                    new ArgoCd(object, object.root().at("spec", "template"), source).installation(Tool.ARGO_CD),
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
        return new Installation(
                tool,
                source.at("helm", "releaseName").textOr(name),
                source.at("helm", "namespace")
                        .textOr(root.at("spec", "destination", "namespace").written()),
                "",
                "argocd app manifests " + Installation.word(name, "NAME"));
    }

    private ChartReference chart() {
        String address = source.at("repoURL").written();
        String path = source.at("path").written();
        return source.at("chart").exists() || address.startsWith("oci://")
                ? new ChartReference(
                        source.at("chart").textOr(address),
                        address,
                        source.at("targetRevision").written(),
                        Optional.empty())
                : new ChartReference(path, address, "", WorkTree.fromTop(source, path));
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
        return WorkTree.fromTop(source, source.at("path").written())
                .flatMap(folder -> WorkTree.in(folder, PLUGIN_FILE));
    }

    private void addValuesOfPlugin(ValueLayers values) {
        fileOfPlugin()
                .ifPresentOrElse(
                        file -> values.addFile(source.at("path"), Optional.of(file)),
                        () -> values.addUnseen(
                                source.at("plugin"), "its " + PLUGIN_FILE + " is not in the repository"));
        source.at("plugin", "env").items().stream()
                .filter(variable -> variable.at("name").written().equals("PROFILE")
                        && !variable.at("value").isEmptyOrAbsent())
                .forEach(variable -> values.addProfile(variable.at("value")));
        values.checkKeys(source.at("plugin"), "env name");
    }

    private void addValuesOfHelm(ChartReference chart, ValueLayers values) {
        Field helm = source.at("helm");
        addFiles(helm, chart, values);
        boolean hasObject = helm.at("valuesObject").exists();
        values.addInline(helm.at(hasObject ? "valuesObject" : "values"));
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
        values.checkKeysBesideValues(helm, HELM);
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
                .anyMatch(file ->
                        !WorkTree.matching(WorkTree.tops(file), fromTop(file)).isEmpty());
        for (Field file : files) {
            if (!fromTop(file).equals(file.written())) {
                boolean isHere = file.written().startsWith("$")
                        ? isThisRepository
                        : chart.folder().isPresent();
                values.addFiles(file, WorkTree.tops(file), fromTop(file), isOptional && isHere);
            } else if (chart.folder().isPresent()) {
                values.addFiles(file, List.of(chart.folder().get()), file.written(), isOptional);
            } else if (file.written().startsWith("../") && source.at("path").exists()) {
                String path = NameFormat.quoted(Shown.name(source.at("path").written()));
                values.addUnseen(source.at("path"), "the chart's path " + path + " is not in the repository");
            } else {
                values.addFileOfRemoteChart(file);
            }
        }
    }

    private static String fromTop(Field file) {
        return file.written().replaceFirst("^(\\$[\\w-]+)?/", "");
    }

    private void addTheRest(ValueLayers values) {
        values.checkKeys(source, SOURCE);
        values.checkKeys(root.at("spec"), SPEC);
        values.checkKeys(object.root(), AppliedObjects.KEYS + " operation");
        if (ApplicationSet.isOne(object.root())) {
            new ApplicationSet(object.root()).addUnseenTo(values, source);
        }
        object.addChangesTo(values);
    }
}
