package redisha.move;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import redisha.cluster.NamespaceClient;
import redisha.finding.Finding;
import redisha.live.Credentials;
import redisha.live.LivePod;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.PodSpec;
import redisha.model.Password;
import redisha.model.Release;
import redisha.redis.RedisAccess;
import redisha.redis.RedisConf;
import redisha.values.GivenValues;

/** Renders and validates the new release for the cluster of a move. */
public interface ReleaseRenderer {
    /** Whether the command has any values at all. */
    boolean hasValues();

    GivenValues values();

    /** The options that give these values again, each after a blank. Empty if they may hold a secret, or read standard input. */
    Optional<String> options();

    Rendering render(GivenValues values);

    /** @param findings warnings about the values, and the errors and warnings of validation */
    record Rendering(Release release, List<Manifest> manifests, List<Finding> findings) {
        Manifest members() {
            return new Manifests(manifests).ofKind("StatefulSet").findFirst().orElseThrow();
        }

        ServerVersion version() {
            Map<?, ?> image = (Map<?, ?>) release.values().get("image");
            return ServerVersion.ofImage(
                    image.get("repository").toString(), image.get("tag").toString());
        }

        RedisConf conf() {
            return RedisConf.parse(manifests.stream()
                    .flatMap(manifest -> manifest.at("data", "redis.conf").text().stream())
                    .findFirst()
                    .orElseThrow());
        }

        /** Whether the release will have this password, or none for the empty one. A Secret that is missing still stands for one. */
        boolean hasPassword(String password, NamespaceClient client) {
            return password.isEmpty()
                    ? !release.redis().hasPassword()
                    : password.equals(access(client).password());
        }

        /** How clients will reach the release once it is installed. */
        RedisAccess access(NamespaceClient client) {
            RedisAccess access = Credentials.of(
                    client, new LivePod(members(), new PodSpec(members().at("spec", "template", "spec"))));
            Password password = release.redis().password();
            return password == null || password.literal() == null ? access : access.withPassword(password.literal());
        }
    }
}
