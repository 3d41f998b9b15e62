package redisha.compare;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import redisha.finding.Position;
import redisha.manifest.Manifests;
import redisha.model.Target;

/**
 * One release as one commit or one input has it.
 *
 * @param destination its cluster or environment, if the declaration names one
 * @param place the files that tell it from other releases of the same name, the main one first
 * @param files all that it was read from
 * @param content equal for two revisions that are known to give the same objects
 * @param renderer takes the target of a later revision, if that is to replace its own
 */
public record Revision(
        Name name,
        String destination,
        Position where,
        List<Path> place,
        Set<Path> files,
        Kind kind,
        Object content,
        Function<Optional<Target>, Rendering> renderer) {

    public enum Kind {
        VALUES,
        /** A parent chart that nothing in the repository installs, so its name is a guess. */
        UNDECLARED,
        MANIFESTS,
        /** It is installed in a way that cannot be read. */
        UNREAD,
        OTHER_CHART
    }

    /**
     * What the names of its objects follow from.
     *
     * @param chart the name of the chart, or its alias in a parent; empty for plain values
     */
    public record Name(String release, String namespace, String chart) {
        /** Plain values name no chart, and do not say whose they are. */
        public boolean mayBe(Name other) {
            return chart.isEmpty()
                    || other.chart.isEmpty()
                    || release.equals(other.release) && Manifests.sameNamespace(namespace, other.namespace);
        }

        /** As the object of a finding. */
        public String id() {
            return "Release/" + (namespace.isEmpty() ? "" : namespace + "/")
                    + (release.isEmpty() ? "unnamed" : release);
        }

        @Override
        public String toString() {
            return release.isEmpty()
                    ? "this release"
                    : "release " + release + (namespace.isEmpty() ? "" : " in namespace " + namespace);
        }
    }

    /** The kustomizations through which it is applied, the innermost first. */
    List<Path> overlay() {
        return place.stream().skip(1).toList();
    }

    Revision at(Position other) {
        return new Revision(name, destination, other, place, files, kind, content, renderer);
    }

    /** The same release with other objects. */
    public Revision withRenderer(Function<Optional<Target>, Rendering> other) {
        return new Revision(name, destination, where, place, files, kind, new Object(), other);
    }

    Rendering rendering() {
        return renderer.apply(Optional.empty());
    }
}
