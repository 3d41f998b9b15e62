package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.gitops.ChartReference.Maker;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.RepeatedKey;

/**
 * A release of a chart that is, or may be, redisha's.
 *
 * @param where the place that names the chart
 * @param layers the values of that chart, lowest first
 * @param valuesPath the key of the declaration that has values, or would have them
 * @param findings from reading the values
 * @param files all that it was read from
 */
record DeclaredRelease(
        Installation installation,
        Position where,
        Maker maker,
        List<Section> layers,
        String valuesPath,
        List<Unseen> unseen,
        List<Finding> findings,
        List<RepeatedKey> repeated,
        Set<Path> files) {
    static final String SECTION = "values/section";

    /** Helm and the controllers ask the cluster for its APIs. Kustomize knows only those that its file lists. */
    boolean mayKnow(String api) {
        return installation.tool() != Tool.KUSTOMIZE
                || WorkTree.text(WorkTree.absolute(where.source())).contains(api);
    }

    /** The same values, given to redisha's chart whichever chart the declaration names. */
    DeclaredRelease ofRedisha() {
        return new DeclaredRelease(
                installation, where, Maker.REDISHA, layers, valuesPath, unseen, findings, repeated, files);
    }

    /** @param parts those that were found in reading the release, and in checking it */
    Coverage coverage(List<Unseen> parts) {
        if (parts.isEmpty()) {
            return new Coverage.Whole();
        }
        boolean valuesSuffice = parts.stream().noneMatch(part -> part.reach() == Unseen.Reach.OBJECTS);
        return new Coverage.NotChecked(parts.get(0).where(), parts.get(0).reason(), installation.check(valuesSuffice));
    }
}
