package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.gitops.ChartReference.Maker;
import redisha.manifest.Field;
import redisha.repository.WorkTree;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.RepeatedKey;

/**
 * A release of a chart that is, or may be, redisha's.
 *
 * @param where the place that names the chart
 * @param chartVersion of the redisha that made the chart, as far as the repository tells it
 * @param section the keys of parent charts above its values, each with a dot
 * @param layers the values of that chart, lowest first
 * @param valuesPath the key of the declaration that has values, or would have them
 * @param unread what the repository has in the place of the unseen parts, by which a change of those shows
 * @param findings from reading the values
 * @param files all that it was read from
 */
record DeclaredRelease(
        Installation installation,
        Position where,
        Maker maker,
        String chartVersion,
        String section,
        List<Section> layers,
        String valuesPath,
        List<Unseen> unseen,
        List<Object> unread,
        List<Finding> findings,
        List<RepeatedKey> repeated,
        Set<Path> files) {
    static final String SECTION = "values/section";

    /** Helm and the controllers ask the cluster for its APIs. Kustomize knows only those that its file lists. */
    boolean mayKnow(String api) {
        return installation.tool() != Tool.KUSTOMIZE
                || WorkTree.text(WorkTree.absolute(where.source())).contains(api);
    }

    DeclaredRelease with(Installation other, Maker itsMaker) {
        return new DeclaredRelease(
                other,
                where,
                itsMaker,
                chartVersion,
                section,
                layers,
                valuesPath,
                unseen,
                unread,
                findings,
                repeated,
                files);
    }

    /** The layers up to the last {@linkplain Unseen.Reach#STAND_IN stand-in}, as a release of Helm. Empty without one. */
    Optional<DeclaredRelease> ofStandIns() {
        Set<Position> places = unseen.stream()
                .filter(part -> part.reach() == Unseen.Reach.STAND_IN)
                .flatMap(part -> part.below().stream().flatMap(Trees::places))
                .collect(Collectors.toSet());
        Installation byHelm = new Installation(Tool.HELM, installation.name(), installation.namespace(), "", "");
        return IntStream.range(0, layers.size())
                .filter(index -> Trees.places(layers.get(index).values()).anyMatch(places::contains))
                .mapToObj(index -> layers.subList(0, index + 1))
                .reduce((fewer, more) -> more)
                .map(lower -> new DeclaredRelease(
                        byHelm,
                        where,
                        maker,
                        chartVersion,
                        section,
                        lower,
                        valuesPath,
                        unseen,
                        unread,
                        findings,
                        repeated,
                        files));
    }

    /** All layers in one. */
    Field written() {
        return Trees.field(
                layers.stream().map(Section::values).reduce(Trees::merged).orElseThrow());
    }
}
