package redisha.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.UserError;
import redisha.manifest.Manifest;
import redisha.model.Logins;
import redisha.model.Release;

/**
 * Logins and TLS that an update would switch off, as when the values file is forgotten beside {@code --from}.
 *
 * @param installed the StatefulSet
 */
record LostProtection(Manifest installed, Release release) {
    List<String> warnings() {
        Set<String> had = variablesAndPorts();
        List<String> warnings = new ArrayList<>();
        List<String> ports = new ArrayList<>();
        if (had.contains("redis-tls") && !release.redis().ports().hasTls()) {
            ports.add("redis.tlsPort");
        }
        if (had.contains("sentinel-tls") && !release.sentinel().ports().hasTls()) {
            ports.add("sentinel.tlsPort");
        }
        if (!ports.isEmpty()) {
            warnings.add("redisha: warning: these values switch off " + String.join(", ", ports) + " of StatefulSet "
                    + installed.name() + ". --from does not copy values; give those of the release with -f.");
        }
        if (!had.contains("AUTH") && release.redis().hasPassword() && release.replicas() > 1) {
            warnings.add(
                    "redisha: warning: these values switch on auth. Redis stays open to clients without the password"
                            + " until " + release.values().get("authOverlapSeconds")
                            + " s after its last pod is replaced.");
        }
        return warnings;
    }

    /** Of a release that lacks a login although its values do not say so. */
    Optional<UserError> refusal() {
        Set<String> had = variablesAndPorts();
        Logins logins = release.logins();
        Map<String, String> lost = new TreeMap<>();
        if (had.contains("AUTH") && isByDefault(logins.redis(), "open")) {
            lost.put("auth: false", "open Redis to everybody");
        }
        if (had.contains("AUTH_USER") && isByDefault(logins.redis(), "password")) {
            lost.put("acl.defaultUser: true", "switch the user 'default' on again");
        }
        if (had.contains("SENTINELAUTH") && isByDefault(logins.sentinel(), "open")) {
            lost.put("sentinel.auth: false", "open Sentinel to everybody");
        }
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new UserError(
                installed.at("metadata", "name").where(),
                "StatefulSet " + installed.name() + " has a login that these values lack: they would "
                        + String.join(" and ", lost.values()),
                "--from does not copy values; give those of the release with -f. To give up the login, write '"
                        + String.join("' and '", lost.keySet()) + "' into them."));
    }

    private static boolean isByDefault(Logins.Login login, String access) {
        return login.access().equals(access) && !login.written();
    }

    /** Of the servers; a sidecar may have a variable of the same name. */
    private Set<String> variablesAndPorts() {
        return installed.at("spec", "template", "spec", "containers").items().stream()
                .filter(container -> container.at("name").textOrEmpty().matches("redis|sentinel"))
                .flatMap(container -> Stream.of(container.at("env"), container.at("ports")))
                .flatMap(list -> list.items().stream())
                .map(item -> item.at("name").textOrEmpty())
                .collect(Collectors.toSet());
    }
}
