package redisha.values;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.values.ValuesSearch.Section;
import redisha.yaml.Tree;

/**
 * Which release the values of a file are for.
 *
 * @param name empty if the file does not say
 * @param namespace empty if the file does not say
 * @param hasChart false for a patch or a ConfigMap, whose name need not be that of a release
 * @param isComplete whether it has what Flux or Argo CD require. Beside such an object, one without that is a patch
 */
record ReleaseName(String name, String namespace, String kind, boolean hasChart, boolean isComplete) {

    /** The files of each release, in their order. A file that names none of the releases is a layer of all. */
    static Map<String, List<ValuesFile>> grouped(List<ValuesFile> files) {
        List<ReleaseName> releases = new ArrayList<>();
        files.stream()
                .map(ReleaseName::of)
                .filter(each -> each.hasChart && !each.name.isEmpty())
                .filter(each ->
                        each.isComplete || files.stream().map(ReleaseName::of).noneMatch(each::mayPatch))
                .sorted(Comparator.comparing(each -> each.namespace.isEmpty()))
                .forEachOrdered(each -> {
                    if (releases.stream().noneMatch(each::matches)) {
                        releases.add(each);
                    }
                });
        Map<String, List<ValuesFile>> groups = new LinkedHashMap<>();
        for (ReleaseName release : releases) {
            groups.put(
                    release.namespace.isEmpty() ? release.name : release.namespace + "/" + release.name,
                    files.stream()
                            .filter(file -> of(file).matches(release)
                                    || releases.stream().noneMatch(of(file)::matches))
                            .toList());
        }
        return groups.isEmpty() ? Map.of("", files) : groups;
    }

    private boolean mayPatch(ReleaseName other) {
        return other.isComplete && kind.equals(other.kind);
    }

    private boolean matches(ReleaseName other) {
        return name.equals(other.name)
                && (namespace.isEmpty() || other.namespace.isEmpty() || namespace.equals(other.namespace));
    }

    private static ReleaseName of(ValuesFile file) {
        int line = file.section().map(section -> section.tree().where().line()).orElse(0);
        Tree document = file.documents().stream()
                .filter(each -> each.where().line() <= line)
                .reduce((earlier, later) -> later)
                .orElse(null);
        Tree owner = file.section().map(Section::owner).orElse(null);
        Tree named = at(document, "metadata") == null ? owner : at(document, "metadata");
        return new ReleaseName(
                text(named, at(named, "releaseName") == null ? "name" : "releaseName"),
                text(named, "namespace"),
                at(document, "kind") instanceof Tree.Scalar kind ? kind.source() : "",
                owner != null || at(at(document, "spec"), "chartRef") != null,
                isComplete(document));
    }

    private static boolean isComplete(Tree document) {
        Tree spec = at(document, "spec");
        return at(spec, "interval") != null || at(spec, "destination") != null;
    }

    private static Tree at(Tree tree, String key) {
        return tree instanceof Tree.Mapping map ? map.get(key) : null;
    }

    /** Empty also for what can be no name, such as a placeholder or a pattern. */
    private static String text(Tree tree, String key) {
        return at(tree, key) instanceof Tree.Scalar text && text.source().matches("[a-z0-9][a-z0-9.-]*")
                ? text.source()
                : "";
    }
}
