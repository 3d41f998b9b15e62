package redisha.update;

import java.util.Optional;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.model.Release;
import redisha.model.Target;
import redisha.values.GivenValues;

/** The release that is to replace the installed one. */
public record Wanted(Target target, GivenValues values, Release release, Manifests manifests) {
    public Manifest members() {
        return manifests
                .find("StatefulSet", target.namespace(), release.names().server())
                .orElseThrow();
    }

    Optional<Manifest> proxies() {
        return manifests
                .ofKind("Deployment", "DaemonSet")
                .filter(each -> each.name().equals(release.names().haproxy()))
                .findFirst();
    }

    boolean ignores(String id) {
        return !values.merged().reasonToIgnore(id).isEmpty();
    }
}
