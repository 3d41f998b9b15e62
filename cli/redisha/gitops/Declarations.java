package redisha.gitops;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.repository.Sign;
import redisha.repository.WorkTree;

/** The one list of the tools whose declarations are read. */
final class Declarations {
    private static final String FLUX = "helm.toolkit.fluxcd.io/HelmRelease";
    private static final String ARGO = "argoproj.io/Application";
    private static final String ARGO_SET = "argoproj.io/ApplicationSet";
    private static final String K3S = "helm.cattle.io/HelmChart";

    /** What the files of Helmfile, kustomize and Fleet have if they declare a release. */
    static final Sign OF_FILE = Sign.anyOf("releases", "helm");

    private Declarations() {}

    static Stream<Declaration> in(WorkTree tree) {
        AppliedObjects objects = new AppliedObjects(tree);
        return Stream.concat(
                objects.all().flatMap(object -> ofObject(object, objects, tree)),
                tree.files().stream().flatMap(file -> ofFile(file, objects, tree)));
    }

    /** Whether a document is of one of these tools, whatever it declares. A base of a helmfile has only templates. */
    static boolean isRead(Field root) {
        return List.of(FLUX, ARGO, ARGO_SET, K3S).contains(kind(root.manifest()))
                || root.at("helmCharts").exists()
                || isFleet(root)
                || root.at("templates").exists() && !root.at("kind").exists()
                || !root.at("releases").items().isEmpty();
    }

    private static Stream<Declaration> ofObject(Manifest object, AppliedObjects objects, WorkTree tree) {
        return switch (kind(object)) {
            case FLUX ->
                objects.applied(object)
                        .map(release ->
                                new Flux(release, objects, tree).declaration().in(release));
            case ARGO, ARGO_SET ->
                objects.applied(object)
                        .flatMap(each -> ArgoCd.declarations(each, tree).map(one -> one.in(each)));
            case K3S ->
                objects.applied(object)
                        .map(release -> K3s.declaration(release, objects, tree).in(release));
            default -> Stream.empty();
        };
    }

    private static Stream<Declaration> ofFile(Path file, AppliedObjects objects, WorkTree tree) {
        if (!tree.has(file, OF_FILE)) {
            return Stream.empty();
        }
        return tree.documents(file).stream().flatMap(root -> {
            if (root.at("helmCharts").exists()) {
                return FileReleases.ofKustomize(root, objects)
                        .flatMap(each -> objects.building(root).map(overlay -> each.builtIn(overlay, root.manifest())));
            }
            if (isFleet(root)) {
                return FileReleases.ofFleet(root);
            }
            List<Field> releases = root.at("releases").items();
            return releases.isEmpty()
                    ? Stream.empty()
                    : releases.stream().flatMap(new Helmfile(file, tree)::declarations);
        });
    }

    private static boolean isFleet(Field root) {
        return WorkTree.fileName(WorkTree.fileOf(root)).matches("fleet\\.ya?ml");
    }

    private static String kind(Manifest object) {
        return object.group() + "/" + object.kind();
    }
}
