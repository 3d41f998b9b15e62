package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import redisha.finding.Finding;
import redisha.manifest.Field;
import redisha.repository.WorkTree;

/** Reads the releases that the files of kustomize and Fleet declare. */
final class FileReleases {
    private static final String KUSTOMIZE = "additionalValuesFiles apiVersions debug devel includeCRDs kubeVersion name"
            + " nameTemplate namespace releaseName repo skipHooks skipTests valuesFile valuesInline valuesMerge version";
    private static final String FLEET =
            "atomic chart disableDependencyUpdate disableDNS disablePreProcess force maxHistory"
                    + " releaseName repo skipSchemaValidation takeOwnership templateValues timeoutSeconds values valuesFiles"
                    + " valuesFrom version waitForJobs";

    private FileReleases() {}

    static Stream<Declaration> ofKustomize(Field root, AppliedObjects objects) {
        return ValueLayers.listed(root.at("helmCharts")).map(entry -> {
            String name = entry.at("name").written();
            String home = root.at("helmGlobals", "chartHome").textOr("charts");
            Path folder =
                    Objects.requireNonNullElse(Path.of(root.where().source()).getParent(), Path.of("."));
            return new Declaration(
                    new Installation(
                            Tool.KUSTOMIZE,
                            entry.at("releaseName").written(),
                            entry.at("namespace").textOr(root.at("namespace").written()),
                            "",
                            "kustomize build --enable-helm --load-restrictor LoadRestrictionsNone "
                                    + Installation.word(folder.toString(), "FOLDER")),
                    entry.at("name").where(),
                    new ChartReference(
                            name,
                            entry.at("repo").written(),
                            entry.at("version").written(),
                            WorkTree.in(WorkTree.folderOf(root), home + "/" + name)),
                    values -> {
                        addValuesOfKustomize(entry, root, values);
                        objects.nameAffixes(root).forEach(affix -> warnOfAffix(affix, values));
                    });
        });
    }

    private static void warnOfAffix(Field affix, ValueLayers values) {
        values.dependsOn(affix);
        String problem = "renames the Services of redis-ha but not their names in its configuration, so the pods stop";
        String hint = "Remove it, and use another releaseName or fullnameOverride.";
        values.findings().add(Finding.warning("kustomize/bad-entry", affix.where(), affix.path(), problem, hint));
    }

    private static void addValuesOfKustomize(Field entry, Field root, ValueLayers values) {
        ValueFiles.add(values, entry.at("valuesFile"));
        ValueFiles.addInline(values, entry.at("valuesInline"));
        ValueLayers.listed(entry.at("additionalValuesFiles")).forEach(each -> ValueFiles.add(values, each));
        Field merge = entry.at("valuesMerge");
        if (entry.at("valuesInline").exists() && !merge.written().equals("override")) {
            values.addUnseen(merge, "redisha does not follow valuesMerge", Unseen.Reach.EVERYTHING);
        }
        ToolKeys.checkBesideValues(values, entry, KUSTOMIZE);
        ToolKeys.checkPlaceOfValues(values, root);
        Stream.of("patches", "patchesStrategicMerge", "patchesJson6902", "replacements", "transformers")
                .forEach(key -> values.addPostRenderer(root.at(key)));
    }

    /** Each customization is a release of its own. */
    static Stream<Declaration> ofFleet(Field root) {
        Field helm = root.at("helm");
        String name = helm.at("chart").textOr(helm.at("repo").textOr("."));
        ChartReference chart = new ChartReference(
                name,
                helm.at("repo").written(),
                helm.at("version").written(),
                WorkTree.in(WorkTree.folderOf(root), name));
        String namespace =
                root.at("namespace").textOr(root.at("defaultNamespace").written());
        Field targets = root.at("targetCustomizations");
        return (targets.isEmptyOrAbsent() ? Stream.of(targets) : targets.children())
                .map(target -> new Declaration(
                        Installation.byHelm(Tool.FLEET, helm.at("releaseName").written(), namespace, namespace)
                                .withDestination(target.at("name").written()),
                        helm.at("chart").where(),
                        chart,
                        values -> List.of(root, target).forEach(part -> addValuesOfFleet(part, values))));
    }

    private static void addValuesOfFleet(Field part, ValueLayers values) {
        Field helm = part.at("helm");
        ValueFiles.addInline(values, helm.at("values"));
        ValueLayers.listed(helm.at("valuesFiles")).forEach(each -> ValueFiles.add(values, each));
        values.addUnseen(helm.at("valuesFrom"), "some values are in a ConfigMap or Secret of the cluster");
        values.addUnseen(helm.at("templateValues"), "a template makes some values");
        values.addUnseen(part.at("yaml", "overlays"), "an overlay of Fleet may replace files");
        values.addPostRenderer(part.at("kustomize"));
        ToolKeys.check(values, helm, FLEET);
        ToolKeys.checkPlaceOfValues(values, part);
    }
}
