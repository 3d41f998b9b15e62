package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.gitops.ChartReference.Maker;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/**
 * A release of a chart that is, or may be, redisha's.
 *
 * @param where the place that names the chart
 * @param layers the values of that chart, lowest first
 * @param findings from reading them
 * @param files all that it was read from
 * @param uncertain those of the files that may belong to something else
 * @param isDeclared false for a parent chart that nothing in the repository is known to install
 */
record DeclaredRelease(
        String name,
        String namespace,
        Position where,
        Maker maker,
        List<Section> layers,
        List<Unseen> unseen,
        List<Finding> findings,
        Set<Path> files,
        Set<Path> uncertain,
        boolean isDeclared) {
    static final String SECTION = "values/section";

    /** The id of the note about a release that was not checked, or only in part. */
    static final String NOTE = "input/release";

    /** Helm and the controllers ask the cluster for its APIs. Kustomize knows only those that its file lists. */
    boolean mayKnow(String api) {
        Path file = WorkTree.absolute(where.source());
        return !WorkTree.fileName(file).startsWith("kustomization.")
                || WorkTree.text(file).contains(api);
    }

    /**
     * Values that cannot be seen.
     *
     * @param reason a clause
     * @param below the values that they may replace
     * @param areValues false for changes of the rendered objects
     */
    record Unseen(Position where, String reason, List<Tree.Mapping> below, boolean areValues) {}
}
