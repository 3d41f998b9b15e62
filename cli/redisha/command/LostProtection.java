package redisha.command;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Manifest;

/** Passwords and TLS that an update would switch off, as when the values file is forgotten beside {@code --from}. */
final class LostProtection {
    /** The key that gives a container each of these variables and ports. */
    private static final Map<String, String> KEYS = Map.of(
            "AUTH",
            "auth",
            "SENTINELAUTH",
            "sentinel.auth",
            "redis-tls",
            "redis.tlsPort",
            "sentinel-tls",
            "sentinel.tlsPort");

    private LostProtection() {}

    /** A warning, if the rendered StatefulSet has less than the installed one. */
    static Optional<String> between(Manifest installed, Manifest rendered) {
        Set<String> lost = keys(installed);
        lost.removeAll(keys(rendered));
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("redisha: warning: these values switch off " + String.join(", ", lost)
                        + " of StatefulSet " + installed.name()
                        + ". --from does not copy values; give those of the release with -f.");
    }

    private static Set<String> keys(Manifest set) {
        return set.at("spec", "template", "spec", "containers").items().stream()
                .flatMap(container -> Stream.of(container.at("env"), container.at("ports")))
                .flatMap(list -> list.items().stream())
                .map(item -> item.at("name").textOrEmpty())
                .filter(KEYS::containsKey)
                .map(KEYS::get)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
