package redisha.update;

import java.util.Map;
import java.util.Optional;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.model.Release;
import redisha.model.Target;
import redisha.values.GivenValues;

/** The release that is to replace the installed one. */
public record Wanted(Target target, GivenValues values, Release release, Manifests manifests) {
    Manifest members() {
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

    /** The configuration files of this release among some manifests, by their names. */
    Map<String, String> filesIn(Manifests objects) {
        return objects.find("ConfigMap", target.namespace(), release.names().configMap())
                .map(map -> map.at("data").texts())
                .orElse(Map.of());
    }

    boolean ignores(String id) {
        return !values.merged().reasonToIgnore(id).isEmpty();
    }
}
