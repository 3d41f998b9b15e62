package redisha.gitops;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Shown;
import redisha.gitops.AppliedObjects.Applied;
import redisha.manifest.Field;
import redisha.manifest.NameFormat;
import redisha.repository.WorkTree;
import redisha.validate.MisspeltNames;
import redisha.values.ValuesSchema;
import redisha.yaml.Tree;

/** Reads a HelmRelease. */
record Flux(Applied release, AppliedObjects objects, WorkTree tree) {
    private static final String SPEC = "chart chartRef commonMetadata dependsOn driftDetection healthCheckExprs install"
            + " interval kubeConfig maxHistory persistentClient postRenderers postRenderStrategy releaseName rollback"
            + " serviceAccountName storageNamespace suspend targetNamespace test timeout uninstall upgrade values"
            + " valuesFrom waitStrategy";
    private static final String CHART = "chart ignoreMissingValuesFiles interval reconcileStrategy sourceRef suspend"
            + " valuesFile valuesFiles verify version";

    Declaration declaration() {
        Field spec = release.root().at("spec");
        Field reference = spec.at("chartRef");
        Field template = reference.exists() ? specOf(reference) : spec.at("chart", "spec");
        ChartReference chart = template.at("chart").exists()
                ? chartOf(template)
                : new ChartReference(
                        template.at("url").textOr(reference.at("name").written()),
                        "",
                        template.at("ref", "semver")
                                .textOr(template.at("ref", "tag").written()),
                        Optional.empty());
        String name = release.root().manifest().name();
        String prefix =
                spec.at("targetNamespace").text().map(text -> text + "-").orElse("");
        Installation installation = Installation.byHelm(
                        Tool.FLUX,
                        spec.at("releaseName").textOr(prefix + name),
                        spec.at("targetNamespace").textOr(release.namespace()),
                        spec.at("storageNamespace").textOr(release.namespace()))
                .withValuesCommand(
                        "flux debug helmrelease " + Installation.release(name, release.namespace()) + " --show-values");
        return new Declaration(
                installation, (reference.exists() ? reference : template.at("chart")).where(), chart, values -> {
                    addFilesOfChart(template, chart, values);
                    addValues(spec, values);
                    checkSource(reference, values);
                    checkSource(template.at("sourceRef"), values);
                });
    }

    /** An absent field if the object is not found. */
    private Field specOf(Field reference) {
        return objects.referred(reference, release)
                .map(Applied::root)
                .orElse(reference)
                .at("spec");
    }

    private ChartReference chartOf(Field template) {
        Field source = template.at("sourceRef");
        String name = template.at("chart").written();
        return new ChartReference(
                name,
                source.at("name").written() + " " + specOf(source).at("url").written(),
                template.at("version").written(),
                source.at("kind").written().equals("HelmRepository") ? Optional.empty() : tree.fromTop(template, name));
    }

    private void checkSource(Field source, ValueLayers values) {
        objects.probablyMeant(source)
                .map(meant -> MisspeltNames.finding(meant.kind(), source.at("name"), meant))
                .ifPresent(values.findings()::add);
    }

    private void addFilesOfChart(Field template, ChartReference chart, ValueLayers values) {
        Field reference = release.root().at("spec", "chartRef");
        if (reference.at("kind").written().equals("HelmChart") && !template.exists()) {
            values.addUnseen(reference, "its HelmChart is not in the repository, and may name values files");
        }
        boolean isOptional = template.at("ignoreMissingValuesFiles").isTrue();
        for (String key : List.of("valuesFile", "valuesFiles")) {
            ValueLayers.listed(template.at(key)).forEach(file -> {
                if (chart.folder().isPresent()) {
                    ValueFiles.addAll(values, file, tree.tops(file), file.written(), isOptional);
                } else {
                    ValueFiles.addOfRemoteChart(values, file);
                }
            });
        }
    }

    private void addValues(Field spec, ValueLayers values) {
        List<Field> entries = ValueLayers.listed(spec.at("valuesFrom")).toList();
        Map<Boolean, List<Field>> byHasPath = entries.stream()
                .filter(entry -> !(entry.at("optional").isTrue() && lacksKey(entry, keyIn(entry))))
                .collect(Collectors.partitioningBy(
                        entry -> !entry.at("targetPath").isEmptyOrAbsent()));
        byHasPath.get(false).forEach(entry -> addLayer(entry, values));
        ValueFiles.addInline(values, spec.at("values"));
        byHasPath.get(true).forEach(entry -> addValue(entry, values));
        ToolKeys.checkBesideValues(values, spec, SPEC);
        ToolKeys.check(values, release.root(), AppliedObjects.KEYS);
        ToolKeys.check(values, spec.at("chart"), "metadata spec");
        ToolKeys.check(values, spec.at("chart", "spec"), CHART);
        entries.forEach(entry -> ToolKeys.check(values, entry, "kind literal name optional targetPath valuesKey"));
        entries.forEach(entry -> checkName(entry, values));
        release.addChangesTo(values);
        objects.unlisted(release).filter(Flux::isPatchOfValues).forEach(patch -> {
            values.dependsOn(patch);
            values.findings().add(AppliedObjects.notListed(patch, "patch", "the patches"));
        });
        values.addPostRenderer(spec.at("postRenderers"));
    }

    private static boolean isPatchOfValues(Field object) {
        Field spec = object.at("spec");
        return !spec.at("chart", "spec", "chart").exists()
                && !spec.at("chartRef").exists()
                && (spec.at("values").exists() || spec.at("valuesFrom").exists());
    }

    private void checkName(Field entry, ValueLayers values) {
        String kind = kind(entry);
        if (release.overlay().addsHash(kind, entry.at("name").written())
                && !release.overlay().mayRename(kind, "HelmRelease", "spec/valuesFrom/name")) {
            values.addUnseen(
                    entry,
                    "kustomize adds a hash to the name of this " + kind
                            + ", but not to this reference, so Flux does not find it"
                            + " (set disableNameSuffixHash, or add a nameReference to configurations)",
                    Unseen.Reach.NOTHING);
        }
    }

    private void addLayer(Field entry, ValueLayers values) {
        String key = keyIn(entry);
        List<Field> generators = generators(entry);
        Optional<Field> file = generators.stream()
                .flatMap(generator -> generator.at("files").items().stream())
                .filter(each -> keyOf(each).equals(key))
                .reduce((earlier, later) -> later);
        file.ifPresent(found -> {
            values.dependsOn(found);
            ValueFiles.add(
                    values,
                    found,
                    WorkTree.in(WorkTree.folderOf(found), found.written().replaceFirst(".*=", "")));
        });
        if (file.isEmpty()) {
            data(entry, values)
                    .ifPresentOrElse(
                            each -> ValueFiles.addInline(values, each), () -> values.addUnseen(entry, absent(entry)));
        }
        generators.stream()
                .filter(generator ->
                        generator.at("literals").words().stream().anyMatch(text -> text.startsWith(key + "="))
                                || file.isPresent()
                                        && generator.at("behavior").written().equals("replace")
                                        && !generator.at("files").items().contains(file.get()))
                .forEach(generator -> values.addUnseen(generator, "a generator of kustomize may change the values"));
    }

    private void addValue(Field entry, ValueLayers values) {
        Field path = entry.at("targetPath");
        Optional<Field> value =
                data(entry, values).filter(found -> generators(entry).isEmpty());
        if (value.filter(found ->
                        found.tree() instanceof Tree.Scalar && !PartialRendering.isPlaceholder(found.written()))
                .isPresent()) {
            new FluxValue(path, value.get(), entry.at("literal").isTrue()).addTo(values);
        } else {
            values.addUnseenValue(path.written(), path, absent(entry));
        }
    }

    private static String keyIn(Field entry) {
        return entry.at("valuesKey").textOr("values.yaml");
    }

    private List<Field> generators(Field entry) {
        return release.overlay()
                .generators(entry.at("kind").written(), entry.at("name").written());
    }

    private Optional<Field> data(Field entry, ValueLayers values) {
        Optional<Applied> object = objects.referred(entry, release);
        if (object.filter(found -> found.root().manifest().isEncrypted()).isPresent()) {
            if (!ValuesSchema.load().secret(entry.at("targetPath").written())) {
                Stream.of("data", "stringData").forEach(part -> values.unread()
                        .add(object.get().root().at(part, keyIn(entry)).written()));
            }
            return Optional.empty();
        }
        object.ifPresent(found -> found.addChangesTo(values));
        return object.map(Applied::root)
                .map(root ->
                        kind(entry).equals("Secret") ? ofSecret(root, keyIn(entry)) : root.at("data", keyIn(entry)))
                .filter(Field::exists);
    }

    /** An absent field for a text that is not Base64, such as a placeholder. */
    private static Field ofSecret(Field secret, String key) {
        Field plain = secret.at("stringData", key);
        Field encoded = secret.at("data", key);
        if (plain.exists() || !encoded.exists()) {
            return plain;
        }
        try {
            String text = new String(
                    Base64.getDecoder().decode(encoded.written().replaceAll("\\R", "")), StandardCharsets.UTF_8);
            return new Field(
                    encoded.manifest(),
                    encoded.path(),
                    new Tree.Scalar(text, text, true, encoded.where()),
                    encoded.where());
        } catch (IllegalArgumentException _) {
            return plain;
        }
    }

    private String absent(Field entry) {
        String key = keyIn(entry);
        if (lacksKey(entry, key)) {
            return "this " + kind(entry) + " has no key " + NameFormat.quoted(Shown.name(key));
        }
        return objects.probablyMeant(entry)
                .map(meant -> "the repository has no " + kind(entry) + " "
                        + NameFormat.quoted(entry.at("name").written()) + ", but one named "
                        + NameFormat.quoted(meant.name()))
                .or(() -> objects.otherNamespace(entry, release)
                        .map(other -> "the repository has this " + kind(entry) + " only in the namespace "
                                + NameFormat.quoted(other)))
                .filter(reason -> generators(entry).isEmpty())
                .orElse("the repository does not have the values of this " + kind(entry) + " in plain text");
    }

    /** False unless all keys of the ConfigMap or Secret are known. */
    private boolean lacksKey(Field entry, String key) {
        List<Field> generators = generators(entry);
        Optional<Field> object = objects.referred(entry, release).map(Applied::root);
        boolean isKnown = object.isPresent()
                || generators.stream()
                        .anyMatch(each -> !each.at("behavior").written().equals("merge"));
        return isKnown
                && object.stream().flatMap(Field::children).noneMatch(data -> data.at(key)
                        .exists())
                && generators.stream()
                        .noneMatch(each ->
                                each.at("envs").exists() || each.at("env").exists())
                && generators.stream()
                        .flatMap(each -> Stream.concat(
                                each.at("files").children(), each.at("literals").children()))
                        .noneMatch(each -> keyOf(each).equals(key));
    }

    /** The key that a file or a literal of a generator gets. */
    private static String keyOf(Field item) {
        return item.written().replaceFirst("(?s)=.*", "").replaceFirst(".*/", "");
    }

    private static String kind(Field entry) {
        return entry.at("kind").written().equals("Secret") ? "Secret" : "ConfigMap";
    }
}
