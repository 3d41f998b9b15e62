package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.repository.WorkTree;
import redisha.values.ValuesSearch.Section;

/** A release as one overlay applies it. Several clusters may have the same name for theirs. */
public final class Instance {
    private final DeclaredRelease release;
    private final Declaration.Route route;

    /** @param leftOut the values that only another tool can evaluate, by their paths */
    public record Rendered<T>(T result, Map<String, String> leftOut) {}

    Instance(DeclaredRelease release, Declaration.Route route) {
        this.release = release;
        this.route = route;
    }

    public Installation installation() {
        return release.installation();
    }

    /** Its cluster or environment, and what an overlay does to its names; empty if nothing names either. */
    public String destination() {
        return (installation().destination() + " " + route.renaming()).strip();
    }

    public Position where() {
        return release.where();
    }

    /** The name of its chart, or the alias under which a parent has it. */
    public String chart() {
        return release.section().isEmpty()
                ? ChartReference.NAME
                : List.of(release.section().split("\\.")).getLast();
    }

    /** As the declaration has it, which may be a range; empty if it has none. */
    public String chartVersion() {
        return release.chartVersion();
    }

    public boolean isOfAnotherChart() {
        return release.maker() == ChartReference.Maker.OTHER;
    }

    /** The file of the declaration, and those of the overlay. Without a declaration, only its values files tell it from others. */
    public List<Path> place() {
        return installation().tool() == Tool.HELM
                ? List.copyOf(files())
                : Stream.concat(Stream.of(where().source()), route.overlay().stream())
                        .map(WorkTree::absolute)
                        .toList();
    }

    public Set<Path> files() {
        return release.files();
    }

    /** All layers in one. */
    public Field values() {
        return release.written();
    }

    /** What the repository has in the place of the values and patches that redisha cannot read. */
    public List<Object> unread() {
        return release.unread();
    }

    /**
     * @param renderer takes the APIs that the cluster is assumed to have, and the layers of values
     * @throws UserError when it refuses a value
     */
    public <T> Rendered<T> render(BiFunction<Set<String>, List<Section>, T> renderer) {
        PartialRendering rendering = new PartialRendering(release);
        Optional<T> result = rendering.attempt(renderer);
        if (result.isEmpty() || rendering.lacksValues()) {
            throw rendering.findings.isEmpty()
                    ? new UserError("they cannot be rendered without what another tool fills in", "")
                    : new UserError(rendering.findings);
        }
        Map<String, String> leftOut = new TreeMap<>();
        Trees.leaves(values()).forEach(value -> leftOut.put(value.path(), value.written()));
        Trees.leaves(rendering.values()).forEach(value -> leftOut.remove(value.path(), value.written()));
        return new Rendered<>(result.get(), leftOut);
    }
}
