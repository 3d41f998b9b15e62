package redisha.live;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.live.LivePod.Program;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.SecretKey;
import redisha.redis.RedisAccess;

/** Finds the passwords and certificates of pods, in their variables and in the Secrets that they use. */
public final class Credentials {
    private static final Pattern PASSWORD = Pattern.compile(
            "AUTH|REDISCLI_AUTH|(REDIS|VALKEY)_(MASTER_)?PASSWORD|SENTINELAUTH|REDIS_SENTINEL_PASSWORD");

    /** A password that everybody can read: an option of redis-server, or a line of redis.conf. */
    private static final Pattern OPEN_PASSWORD = Pattern.compile("(?m)(?:^\\s*|--)requirepass\\s+[\"']?([^\\s\"'$]+)");

    private static final Pattern CERTIFICATE =
            Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----");

    private final NamespaceClient client;
    private final Permissions permissions;
    private final Map<String, Map<String, String>> secrets = new TreeMap<>();

    Credentials(NamespaceClient client, Permissions permissions) {
        this.client = client;
        this.permissions = permissions;
    }

    static RedisAccess withOpenPassword(LivePod member, Map<String, String> configs, RedisAccess access) {
        List<Container> containers = member.spec().runningContainers();
        boolean secret = containers.stream()
                .anyMatch(container -> !passwordVariable(container, false).isEmpty());
        return secret || !access.password().isEmpty()
                ? access
                : Stream.concat(
                                containers.stream().map(container -> String.join(" ", container.words())),
                                configs.values().stream())
                        .flatMap(text -> OPEN_PASSWORD.matcher(text).results())
                        .map(password -> access.withPassword(password.group(1)))
                        .findFirst()
                        .orElse(access);
    }

    /** What clients of the Redis and the Sentinel in a pod need, without the group. */
    public static RedisAccess of(NamespaceClient client, LivePod member) {
        return new Credentials(client, Permissions.required()).access(List.of(member));
    }

    /** @param pods a member, and others whose certificates are trusted */
    RedisAccess access(List<LivePod> pods) {
        LivePod member = pods.get(0);

        String[] passwords = {"", ""};
        for (Container container : member.spec().runningContainers()) {
            for (Field variable : container.at("env").items()) {
                String name = variable.at("name").textOrEmpty();
                boolean ofExporter = variable.at("value").textOrEmpty().endsWith("/exporter.json");
                if (!ofExporter
                        && PASSWORD.matcher(name.replaceFirst("_FILE$", "")).matches()) {
                    passwords[name.contains("SENTINEL") ? 1 : 0] = SecretKey.of(member.spec(), container, variable)
                            .map(source -> secret(source.name()).getOrDefault(source.key(), ""))
                            .orElse(
                                    Container.namesFile(variable)
                                            ? ""
                                            : variable.at("value").textOrEmpty());
                }
            }
        }
        return new RedisAccess(
                "",
                user(member),
                passwords[0],
                passwords[1],
                member.port(Program.REDIS),
                member.port(Program.SENTINEL),
                tls(pods));
    }

    /** Empty for the default user. */
    private static String user(LivePod member) {
        return member.spec().runningContainers().stream()
                .flatMap(container -> container.at("env").items().stream())
                .filter(variable -> variable.at("name").textOrEmpty().equals("AUTH_USER"))
                .map(variable -> variable.at("value").textOrEmpty())
                .findFirst()
                .orElse("");
    }

    /**
     * The variable of a container that has the password of its Redis or Sentinel, or in a pod of redisha the path of its file. Empty
     * when there is none.
     */
    public static String passwordVariable(Container container, boolean sentinel) {
        return container.at("env").items().stream()
                .map(variable -> variable.at("name").textOrEmpty())
                .filter(name -> PASSWORD.matcher(name).matches() || name.matches("(SENTINEL)?AUTH_FILE"))
                .filter(name -> name.contains("SENTINEL") == sentinel)
                .findFirst()
                .orElse("");
    }

    private Map<String, String> secret(Field name) {
        if (!name.exists()) {
            return Map.of();
        }
        return secrets.computeIfAbsent(name.textOrEmpty(), each -> {
            Map<String, String> texts = new TreeMap<>();
            permissions
                    .ask(() -> client.get(Kind.SECRET, each), Optional.<Manifest>empty())
                    .ifPresent(secret -> secret.at("data")
                            .texts()
                            .forEach((key, data) -> texts.put(
                                    key, new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8))));
            return texts;
        });
    }

    /** Of the Secrets that pods mount: all certificates are trusted, and the first key with its certificate is shown. */
    private Optional<RedisAccess.Tls> tls(List<LivePod> pods) {
        List<Map<String, String>> mounted = pods.stream()
                .flatMap(pod -> pod.spec().volumes().stream())
                .map(volume -> volume.at("secret", "secretName"))
                .filter(Field::exists)
                .map(name -> secret(name))
                .toList();
        String trusted = mounted.stream()
                .flatMap(files -> files.values().stream())
                .flatMap(text -> CERTIFICATE.matcher(text).results())
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining("\n"));
        return trusted.isEmpty()
                ? Optional.empty()
                : mounted.stream()
                        .flatMap(files -> files.keySet().stream()
                                .filter(file -> file.endsWith(".key"))
                                .filter(file -> files.containsKey(file.replace(".key", ".crt")))
                                .map(key -> new RedisAccess.Tls(
                                        trusted, files.get(key.replace(".key", ".crt")), files.get(key))))
                        .findFirst()
                        .or(() -> Optional.of(new RedisAccess.Tls(trusted, "", "")));
    }
}
