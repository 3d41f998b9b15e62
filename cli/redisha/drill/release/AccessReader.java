package redisha.drill.release;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.drill.release.DrillWorkload.Volume;
import redisha.redis.RedisAccess;
import redisha.redis.RedisAccess.Tls;

/**
 * Finds what clients need to connect in the configurations of a release.
 *
 * @param texts of all configurations
 * @param members the pods that run Redis, which are the first of all
 * @param generated for clients if the configuration of Redis names no certificate
 */
record AccessReader(
        String texts, DrillWorkload.Template members, List<DrillWorkload.Template> pods, GeneratedTls generated) {
    private static final Pattern GROUP =
            Pattern.compile("(?m)^\\s*sentinel (?:monitor|down-after-milliseconds) (\\S+) ");

    RedisAccess read() {
        Matcher group = GROUP.matcher(texts);
        return new RedisAccess(
                group.find() ? group.group(1) : "mymaster",
                variable("AUTH_USER"),
                password("AUTH"),
                password("SENTINELAUTH"),
                port("redis", 6379),
                port("sentinel", 26379),
                tls());
    }

    /** The port of this name; where there is none, the one for TLS. */
    private int port(String name, int otherwise) {
        return members.port(name).orElse(members.port(name + "-tls").orElse(otherwise));
    }

    /** From the variable, or from the file whose path is in {@code NAME_FILE}. */
    private String password(String name) {
        return content(variable(name + "_FILE")).orElse(variable(name));
    }

    /** Empty when no container of the members has the variable. */
    private String variable(String name) {
        return members.containers().stream()
                .flatMap(container -> container.environment().stream())
                .filter(variable -> variable.name().equals(name))
                .map(variable -> new ContainerEnvironment(Map.of(), List.of(variable), field -> "")
                        .values()
                        .get(name))
                .findFirst()
                .orElse("");
    }

    /** Clients show the certificate of Redis itself. */
    private Optional<Tls> tls() {
        String trusted = Stream.of("tls-ca-cert-file", "tls-cert-file", "crt")
                .flatMap(this::files)
                .collect(Collectors.joining("\n"));
        if (trusted.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> certificate = files("tls-cert-file").findFirst();
        Optional<String> key = files("tls-key-file").findFirst();
        GeneratedTls.Pem shown = certificate.isPresent() && key.isPresent()
                ? new GeneratedTls.Pem(certificate.get(), key.get())
                : generated.pem();
        return Optional.of(new Tls(trusted, shown.certificate(), shown.key()));
    }

    /** The contents of the files that a directive names. */
    private Stream<String> files(String directive) {
        return Pattern.compile("(?m)(?:^|\\s)" + directive + "\\s+\"?([^\\s\"]+)")
                .matcher(texts)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .flatMap(path -> content(path).stream());
    }

    private Optional<String> content(String path) {
        return pods.stream()
                .flatMap(pod -> pod.containers().stream()
                        .flatMap(container -> container.mounts().stream())
                        .map(mount -> content(path, mount, pod.volumes().get(mount.volume()))))
                .filter(Objects::nonNull)
                .findFirst()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Null when the mount does not have the file. */
    private static byte[] content(String path, DrillContainer.Mount mount, Volume volume) {
        String folder = mount.path().replaceFirst("/+$", "");
        if (!(volume instanceof Volume.Files files)) {
            return null;
        }
        if (!mount.subPath().isEmpty()) {
            return path.equals(folder) ? files.files().get(mount.subPath()) : null;
        }
        return path.startsWith(folder + "/") ? files.files().get(path.substring(folder.length() + 1)) : null;
    }
}
