package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;

/** Reads the releases that the files of Helmfile, kustomize and Fleet declare. */
final class FileReleases {
    private static final Pattern KEYS = Pattern.compile("(?m)^(releases|helmCharts|helm):");

    private FileReleases() {}

    static Stream<Declaration> in(Path file, WorkTree tree) {
        List<Field> documents = KEYS.matcher(WorkTree.text(file)).find() ? tree.documents(file) : List.of();
        return documents.stream().flatMap(root -> switch (WorkTree.fileName(file)) {
            case "kustomization.yaml", "kustomization.yml" ->
                root.at("helmCharts").children().map(chart -> ofKustomize(chart, root));
            case "fleet.yaml", "fleet.yml" -> ofFleet(root);
            default -> root.at("releases").items().stream().flatMap(new Helmfile(file, tree)::declarations);
        });
    }

    private static Declaration ofKustomize(Field entry, Field root) {
        String name = entry.at("name").written();
        ChartReference chart = new ChartReference(
                name,
                entry.at("repo").written(),
                entry.at("version").written(),
                WorkTree.in(
                        WorkTree.folderOf(root),
                        root.at("helmGlobals", "chartHome").textOr("charts") + "/" + name));
        return new Declaration(
                entry.at("releaseName").written(),
                entry.at("namespace").textOr(root.at("namespace").written()),
                entry.at("name").where(),
                chart,
                values -> {
                    switch (entry.at("valuesInline").exists()
                            ? entry.at("valuesMerge").written()
                            : "") {
                        case "replace" -> values.addInline(entry.at("valuesInline"));
                        case "merge" -> {
                            values.addInline(entry.at("valuesInline"));
                            values.addFile(entry.at("valuesFile"));
                        }
                        default -> {
                            values.addFile(entry.at("valuesFile"));
                            values.addInline(entry.at("valuesInline"));
                        }
                    }
                    entry.at("additionalValuesFiles").items().forEach(values::addFile);
                    Stream.of("patches", "patchesStrategicMerge", "patchesJson6902")
                            .forEach(key -> values.addPostRenderer(root.at(key)));
                });
    }

    /** Each customization is a release of its own. */
    private static Stream<Declaration> ofFleet(Field root) {
        Field helm = root.at("helm");
        String name = helm.at("chart").textOr(helm.at("repo").textOr("."));
        ChartReference chart = new ChartReference(
                name,
                helm.at("repo").written(),
                helm.at("version").written(),
                WorkTree.in(WorkTree.folderOf(root), name));
        Field targets = root.at("targetCustomizations");
        return (targets.isEmptyOrAbsent() ? Stream.of(targets) : targets.children())
                .map(target -> new Declaration(
                        helm.at("releaseName").written(),
                        root.at("defaultNamespace").written(),
                        helm.at("chart").where(),
                        chart,
                        values -> {
                            for (Field settings : List.of(helm, target.at("helm"))) {
                                values.addInline(settings.at("values"));
                                settings.at("valuesFiles").items().forEach(values::addFile);
                                values.addUnseen(
                                        settings.at("valuesFrom"), "valuesFrom brings values that cannot be read here");
                                values.addUnseen(settings.at("templateValues"), "a template makes some values");
                            }
                        }));
    }
}
