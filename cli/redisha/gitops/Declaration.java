package redisha.gitops;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.validate.input.Overlay;

/**
 * A release of any chart, as a tool declares it.
 *
 * @param where the place that names the chart
 * @param values adds its values, lowest first; they are read only if the chart is of interest
 */
record Declaration(
        Installation installation, Position where, ChartReference chart, Consumer<ValueLayers> values, Route route) {
    /**
     * How a release is applied.
     *
     * @param overlay the kustomizations that it goes through
     * @param renaming what those do to the names and the namespace of its finished objects
     */
    record Route(List<String> overlay, String renaming) {
        static final Route DIRECT = new Route(List.of(), "");
    }

    Declaration(Installation installation, Position where, ChartReference chart, Consumer<ValueLayers> values) {
        this(installation, where, chart, values, Route.DIRECT);
    }

    Declaration in(AppliedObjects.Applied object) {
        return new Declaration(
                installation, where, chart, values, new Route(object.overlay().sources(), ""));
    }

    /** For a chart that kustomize renders itself, so that an overlay changes its objects and not its declaration. */
    Declaration builtIn(Overlay overlay, Manifest kustomization) {
        String renaming = Stream.concat(
                        Stream.of(overlay.namespace(kustomization)),
                        overlay.nameAffixes().map(Field::written))
                .collect(Collectors.joining(" "));
        return new Declaration(installation, where, chart, values, new Route(overlay.sources(), renaming));
    }
}
