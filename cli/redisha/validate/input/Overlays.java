package redisha.validate.input;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.manifest.Manifest;

/** The ways in which kustomize, Flux and Argo CD apply the files of a repository. All paths are absolute. */
public final class Overlays {
    private final Kustomizations kustomizations;

    /**
     * @param files each with its name in findings
     * @param objects by file; only those of Flux and Argo CD count
     */
    public Overlays(Map<Path, String> files, Map<Path, List<Manifest>> objects) {
        kustomizations = new Kustomizations(files);
        kustomizations.addControllers(objects);
    }

    /** None for a patch, and one that changes nothing for a file that nothing applies. */
    public List<Overlay> of(Path file) {
        return kustomizations.isPatch(file)
                ? List.of()
                : continued(List.of(), kustomizations.applying(file)).toList();
    }

    /** The ways in which the kustomization in a folder is built, together with what it generates. */
    public List<Overlay> ofKustomization(Path folder) {
        return continued(List.of(), kustomizations.at(folder).stream().toList()).toList();
    }

    private Stream<Overlay> continued(List<Kustomization> chain, List<Kustomization> next) {
        if (next.isEmpty()) {
            return Stream.of(new Overlay(kustomizations, chain));
        }
        return next.stream()
                .distinct()
                .flatMap(each -> continued(
                        Stream.concat(chain.stream(), Stream.of(each)).toList(), includingWithoutCircles(each)));
    }

    private List<Kustomization> includingWithoutCircles(Kustomization included) {
        return kustomizations.including(included).stream()
                .filter(outer -> !kustomizations.above(List.of(outer)).contains(included))
                .toList();
    }
}
