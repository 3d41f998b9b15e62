package redisha.gitops;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.validate.repository.Overlay;
import redisha.validate.repository.Overlays;
import redisha.yaml.Tree;

/** Reads the releases that objects of Flux, Argo CD and k3s declare, once for each overlay that applies them. */
final class ObjectReleases {
    private static final Pattern KINDS = Pattern.compile(
            "kind[\"']?: *[\"']?(Helm|Application|GitRepository|OCIRepository|Kustomization|ConfigMap|Secret)");

    private final Map<Path, List<Manifest>> byFile = new LinkedHashMap<>();
    private final Map<List<String>, List<Manifest>> byKindAndName = new HashMap<>();
    private final Overlays overlays;

    /** An object after the patches of an overlay, and the changes that could not be followed. */
    private record Applied(Field root, Overlay overlay, List<Field> patches, List<Field> unfollowed) {
        String namespace() {
            return overlay.namespace(root.manifest());
        }

        void addChangesTo(ValueLayers values) {
            values.dependsOn(root);
            patches.forEach(values::dependsOn);
            unfollowed.forEach(change -> values.addUnseen(change, "kustomize may change the values"));
        }
    }

    ObjectReleases(WorkTree tree) {
        Map<Path, String> names = new LinkedHashMap<>();
        for (Path file : tree.files()) {
            names.put(file, tree.name(file));
            if (KINDS.matcher(WorkTree.text(file)).find()) {
                byFile.put(
                        file, tree.documents(file).stream().map(Field::manifest).toList());
                byFile.get(file).forEach(object -> byKindAndName
                        .computeIfAbsent(List.of(object.kind(), object.name()), key -> new ArrayList<>())
                        .add(object));
            }
        }
        overlays = new Overlays(names, byFile);
    }

    Stream<Declaration> all() {
        return byFile.values().stream().flatMap(List::stream).flatMap(object -> switch (object.group() + "/"
                + object.kind()) {
            case "helm.toolkit.fluxcd.io/HelmRelease" -> applied(object).map(this::ofFlux);
            case "argoproj.io/Application", "argoproj.io/ApplicationSet" ->
                applied(object).flatMap(ObjectReleases::ofArgo);
            case "helm.cattle.io/HelmChart" -> applied(object).map(this::ofK3s);
            default -> Stream.empty();
        });
    }

    private Stream<Applied> applied(Manifest object) {
        return overlays.of(WorkTree.fileOf(object.root())).stream()
                .flatMap(overlay -> applied(object, overlay).stream());
    }

    /** Empty if the overlay deletes the object. */
    private static Optional<Applied> applied(Manifest object, Overlay overlay) {
        Tree result = object.tree();
        List<Field> patches = overlay.patches(object);
        List<Field> unfollowed = new ArrayList<>(overlay.otherChanges(object));
        for (Field patch : patches) {
            if (Trees.directive(patch.tree()).equals("delete")) {
                return Optional.empty();
            }
            result = patch.tree() instanceof Tree.Mapping map ? Trees.merged(result, map) : result;
            for (Field operation : patch.items()) {
                Optional<Tree> next = Trees.operated(result, operation);
                result = next.orElse(result);
                if (next.isEmpty()) {
                    unfollowed.add(operation);
                }
            }
        }
        return Optional.of(new Applied(new Field(object, "", result, result.where()), overlay, patches, unfollowed));
    }

    /** Of several objects with this kind and name, the one that is applied with the asking one, or else is beside it. */
    private Optional<Applied> referred(String kind, String name, String namespace, Applied asking) {
        Path folder = WorkTree.folderOf(asking.root());
        Comparator<Manifest> nearness = Comparator.<Manifest>comparingInt(
                        object -> asking.overlay().distance(WorkTree.fileOf(object.root())))
                .thenComparing(object -> !WorkTree.folderOf(object.root()).equals(folder));
        List<Manifest> found = byKindAndName.getOrDefault(List.of(kind, name), List.of()).stream()
                .filter(object -> Manifests.sameNamespace(object.namespace(), namespace))
                .filter(object -> !overlays.of(WorkTree.fileOf(object.root())).isEmpty())
                .sorted(nearness)
                .toList();
        boolean isClear = found.size() == 1 || found.size() > 1 && nearness.compare(found.get(0), found.get(1)) < 0;
        return isClear ? applied(found.get(0), asking.overlay()) : Optional.empty();
    }

    private Optional<Applied> referred(Field reference, Applied asking) {
        return referred(
                reference.at("kind").written(),
                reference.at("name").written(),
                reference.at("namespace").textOr(asking.root().manifest().namespace()),
                asking);
    }

    /** An absent field if the object is not found. */
    private Field specOf(Field reference, Applied asking) {
        return referred(reference, asking).map(Applied::root).orElse(reference).at("spec");
    }

    private Declaration ofFlux(Applied release) {
        Field spec = release.root().at("spec");
        Field reference = spec.at("chartRef");
        Field template = reference.exists() ? specOf(reference, release) : spec.at("chart", "spec");
        ChartReference chart = template.at("chart").exists()
                ? chartOfFlux(template, release)
                : new ChartReference(
                        template.at("url").textOr(reference.at("name").written()),
                        "",
                        template.at("ref", "semver")
                                .textOr(template.at("ref", "tag").written()),
                        Optional.empty());
        String name =
                spec.at("targetNamespace").text().map(prefix -> prefix + "-").orElse("")
                        + release.root().manifest().name();
        return new Declaration(
                spec.at("releaseName").textOr(name),
                spec.at("targetNamespace").textOr(release.namespace()),
                (reference.exists() ? reference : template.at("chart")).where(),
                chart,
                values -> {
                    template.at("valuesFiles")
                            .items()
                            .forEach(file -> values.addFile(
                                    file, chart.folder().flatMap(folder -> WorkTree.fromTop(file, file.written()))));
                    List<Field> entries = spec.at("valuesFrom").items();
                    entries.stream()
                            .filter(entry -> !entry.at("targetPath").exists())
                            .forEach(entry -> addValuesFrom(entry, release, values));
                    values.addInline(spec.at("values"));
                    entries.stream()
                            .map(entry -> entry.at("targetPath"))
                            .filter(Field::exists)
                            .forEach(path -> values.addParameter(path.written(), path, path.at("value"), true));
                    values.checkKeys(spec, "values", "valuesFrom", "serviceAccountName");
                    release.addChangesTo(values);
                    values.addPostRenderer(spec.at("postRenderers"));
                });
    }

    private ChartReference chartOfFlux(Field template, Applied release) {
        Field source = template.at("sourceRef");
        String name = template.at("chart").written();
        String address = source.at("name").written() + " "
                + specOf(source, release).at("url").written();
        return new ChartReference(
                name,
                address,
                template.at("version").written(),
                source.at("kind").written().equals("HelmRepository")
                        ? Optional.empty()
                        : WorkTree.fromTop(template, name));
    }

    private void addValuesFrom(Field entry, Applied release, ValueLayers values) {
        String key = entry.at("valuesKey").textOr("values.yaml");
        String kind = entry.at("kind").written();
        Optional<Field> generated = release
                .overlay()
                .generators(kind, entry.at("name").written())
                .stream()
                .flatMap(generator -> generator.at("files").items().stream())
                .filter(file -> file.written()
                        .replaceFirst("=.*", "")
                        .replaceFirst(".*/", "")
                        .equals(key))
                .reduce((earlier, later) -> later);
        if (generated.isPresent()) {
            Field file = generated.get();
            values.dependsOn(file);
            values.addFile(
                    file, WorkTree.in(WorkTree.folderOf(file), file.written().replaceFirst(".*=", "")));
            return;
        }
        String data = kind.equals("Secret") ? "stringData" : "data";
        referred(entry, release)
                .filter(object -> !object.root().manifest().isEncrypted()
                        && object.root().at(data, key).exists())
                .ifPresentOrElse(
                        object -> {
                            values.addInline(object.root().at(data, key));
                            object.addChangesTo(values);
                        },
                        () -> values.addUnseen(entry, "valuesFrom brings values that cannot be read here"));
    }

    private static Stream<Declaration> ofArgo(Applied application) {
        Field root = application.root();
        boolean isSet = root.manifest().kind().equals("ApplicationSet");
        Field spec = isSet ? root.at("spec", "template", "spec") : root.at("spec");
        return (spec.at("sources").exists() ? spec.at("sources").children() : Stream.of(spec.at("source")))
                .map(source -> {
                    ChartReference chart = chartOfArgo(source);
                    Field helm = source.at("helm");
                    return new Declaration(
                            helm.at("releaseName").textOr(root.manifest().name()),
                            spec.at("destination", "namespace").written(),
                            source.at(source.at("chart").exists() ? "chart" : "path")
                                    .where(),
                            chart,
                            values -> {
                                helm.at("valueFiles")
                                        .items()
                                        .forEach(file -> values.addFile(file, valueFileOfArgo(file, chart)));
                                values.addInline(helm.at(helm.at("valuesObject").exists() ? "valuesObject" : "values"));
                                values.addParameters(helm.at("parameters"), false);
                                values.addParameters(helm.at("fileParameters"), true);
                                values.checkKeys(
                                        helm, "values", "valuesObject", "valueFiles", "parameters", "fileParameters");
                                values.addUnseen(source.at("plugin"), "a plugin may add values");
                                values.addUnseen(root.at("spec", "templatePatch"), "a template makes some values");
                                application.addChangesTo(values);
                            });
                });
    }

    private static ChartReference chartOfArgo(Field source) {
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

    /** A path begins in the chart; after {@code /} or the {@code $name} of another source, at the top of the repository. */
    private static Optional<Path> valueFileOfArgo(Field file, ChartReference chart) {
        String fromTop = file.written().replaceFirst("^(\\$[\\w-]+)?/", "");
        return fromTop.equals(file.written())
                ? chart.folder().flatMap(folder -> WorkTree.in(folder, file.written()))
                : WorkTree.fromTop(file, fromTop);
    }

    private Declaration ofK3s(Applied release) {
        Manifest object = release.root().manifest();
        Field spec = release.root().at("spec");
        ChartReference chart = new ChartReference(
                spec.at("chart").written(),
                spec.at("repo").written(),
                spec.at("version").written(),
                Optional.empty());
        return new Declaration(
                object.name(),
                spec.at("targetNamespace").textOr(release.namespace()),
                spec.at("chart").where(),
                chart,
                values -> {
                    Stream.concat(
                                    Stream.of(release),
                                    referred("HelmChartConfig", object.name(), object.namespace(), release).stream())
                            .forEach(each -> {
                                values.addInline(each.root().at("spec", "valuesContent"));
                                values.addInline(each.root().at("spec", "values"));
                                values.addUnseen(
                                        each.root().at("spec", "valuesSecrets"), "some values are in a Secret");
                                each.addChangesTo(values);
                            });
                    spec.at("set").entries().forEach((path, value) -> values.addParameter(path, value, value, false));
                    values.checkKeys(spec, "values", "valuesContent", "valuesSecrets");
                });
    }
}
