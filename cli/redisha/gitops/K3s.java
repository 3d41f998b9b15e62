package redisha.gitops;

import java.util.Optional;
import java.util.stream.Stream;
import redisha.gitops.AppliedObjects.Applied;
import redisha.gitops.ChartReference.Maker;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.repository.WorkTree;
import redisha.values.SetOption;

/** Reads a HelmChart of k3s, with its HelmChartConfig. */
final class K3s {
    private static final String SPEC = "authPassCredentials authSecret backOffLimit bootstrap chart chartContent"
            + " createNamespace dockerRegistrySecret driver failurePolicy forceConflicts helmVersion"
            + " insecureSkipTLSVerify jobImage plainHTTP podSecurityContext repo repoCA repoCAConfigMap securityContext"
            + " serverSide set takeOwnership targetNamespace timeout values valuesContent valuesSecrets version";

    private static final String CONFIG = "HelmChartConfig";

    private K3s() {}

    static Declaration declaration(Applied release, AppliedObjects objects, WorkTree tree) {
        Manifest object = release.root().manifest();
        Field spec = release.root().at("spec");
        Field content = spec.at("chartContent");
        Optional<ChartArchive> archive = ChartArchive.read(content.written());
        String namespace = spec.at("targetNamespace").textOr(release.namespace());
        return new Declaration(
                Installation.byHelm(Tool.K3S, object.name(), namespace, namespace),
                (content.exists() ? content : spec.at("chart")).where(),
                archive.map(ChartArchive::chart).orElseGet(() -> chartOf(spec, tree)),
                values -> {
                    archive.ifPresent(found -> found.addOwnValuesTo(values, content));
                    addValues(release, values);
                    Optional<Applied> config = objects.referred(CONFIG, object.name(), object.namespace(), release);
                    config.ifPresent(found -> addValues(found, values));
                    if (config.isEmpty() && objects.has(CONFIG, object.name())) {
                        values.addUnseen(spec, "it is not clear which HelmChartConfig belongs to it");
                    }
                    spec.at("set")
                            .entries()
                            .forEach((path, value) -> values.addParameter(option(value), path, value, value));
                    ToolKeys.checkBesideValues(values, spec, SPEC);
                });
    }

    private static ChartReference chartOf(Field spec, WorkTree tree) {
        if (spec.at("chartContent").exists()) {
            ValueLayers values = new ValueLayers(tree);
            Stream.of("valuesContent", "values").map(spec::at).forEach(each -> ValueFiles.addInline(values, each));
            if (values.layers().stream().map(Trees::field).anyMatch(ChartReference::namesProfile)) {
                return ChartReference.by(Maker.REDISHA);
            }
        }
        return new ChartReference(
                spec.at("chart").written(),
                spec.at("repo").written(),
                spec.at("version").written(),
                Optional.empty());
    }

    private static void addValues(Applied object, ValueLayers values) {
        Field spec = object.root().at("spec");
        ValueFiles.addInline(values, spec.at("valuesContent"));
        ValueFiles.addInline(values, spec.at("values"));
        values.addUnseen(spec.at("valuesSecrets"), "some values are in a Secret");
        if (object.root().manifest().kind().equals(CONFIG)) {
            ToolKeys.check(values, spec, "failurePolicy forceConflicts serverSide values valuesContent valuesSecrets");
        }
        ToolKeys.check(values, object.root(), AppliedObjects.KEYS);
        object.addChangesTo(values);
    }

    /** A string stays one, unless it is a boolean or null. */
    private static SetOption option(Field value) {
        return value.text().filter(text -> !text.matches("(?i)true|false|null")).isPresent()
                ? SetOption.STRING
                : SetOption.TYPED;
    }
}
