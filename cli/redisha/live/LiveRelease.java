package redisha.live;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.SimilarWord;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;

/**
 * A release of Redis with Sentinel that runs in a cluster: one of redisha, of the redis-ha chart, or another whose labels,
 * images and ports tell what it is. Without the permission to read something, its part is empty.
 *
 * @param name what its pods have in the label {@code release} or {@code app.kubernetes.io/instance}
 * @param pods all of them, by name
 * @param workloads its StatefulSets and Deployments
 * @param services those for its pods
 * @param endpoints the ready addresses of each Service, and whether each is ready
 * @param configs the texts of the ConfigMaps that members mount, by {@code ConfigMap/key}
 * @param access what clients need; connections to a pod are opened by its name
 */
public record LiveRelease(
        String name,
        String namespace,
        List<LivePod> pods,
        List<Manifest> workloads,
        List<Manifest> services,
        Map<String, Integer> endpoints,
        Map<String, String> configs,
        RedisAccess access) {
    private static final List<String> LABELS = List.of("release", "app.kubernetes.io/instance");
    public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
    private static final Pattern PASSWORD = Pattern.compile(
            "AUTH|REDISCLI_AUTH|(REDIS|VALKEY)_(MASTER_)?PASSWORD|SENTINELAUTH|REDIS_SENTINEL_PASSWORD");

    /** A password that everybody can read: an option of redis-server, or a line of redis.conf. */
    private static final Pattern OPEN_PASSWORD = Pattern.compile("(?m)(?:^\\s*|--)requirepass\\s+[\"']?([^\\s\"'$]+)");

    private static final Pattern CERTIFICATE =
            Pattern.compile("(?s)-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----");

    /** Redis answers these in other words, or does not say them. */
    private static final Pattern NO_SETTING = Pattern.compile(
            "#.*|requirepass|masterauth|masteruser|user|aclfile|include|notify-keyspace-events|client-output-buffer-limit"
                    + "|rename-command|loadmodule|tls-.*-pass|(replica|slave)of|(replica|slave)-announce-.*");

    private static final Pattern GROUP =
            Pattern.compile("(?m)^\\s*sentinel (?:monitor|down-after-milliseconds) (\\S+) ");

    /**
     * Finds a release.
     *
     * @param wanted its name, or that of one of its pods; empty when there is only one
     * @param parallel runs several requests at the same time
     * @throws UserError when there is none, or several and no name, or pods may not be listed
     */
    public static LiveRelease find(NamespaceClient client, String wanted, Executor parallel) {
        // Requests share a connection only when there is one, and to open it is most of the work.
        Map<String, List<LivePod>> releases = releases(client.list(Kind.POD));
        Map<Kind, CompletableFuture<List<Manifest>>> lists = new LinkedHashMap<>();
        for (Kind kind : List.of(Kind.SERVICE, Kind.STATEFUL_SET, Kind.DEPLOYMENT, Kind.ENDPOINT_SLICE)) {
            lists.put(kind, CompletableFuture.supplyAsync(() -> client.list(kind), parallel));
        }
        String name = choose(client, wanted, releases);
        List<LivePod> pods = releases.get(name);
        LivePod member =
                pods.stream().filter(pod -> pod.runs(Program.REDIS)).findFirst().orElse(pods.get(0));
        List<LivePod> programs = Stream.concat(
                        Stream.of(member),
                        pods.stream().filter(pod -> pod.runs(Program.HAPROXY)).limit(1))
                .toList();
        CompletableFuture<RedisAccess> access = CompletableFuture.supplyAsync(() -> access(client, programs), parallel);
        List<CompletableFuture<Optional<Manifest>>> maps = member.spec().volumes().stream()
                .map(volume -> volume.at("configMap", "name").textOrEmpty())
                .filter(map -> !map.isEmpty())
                .map(map -> CompletableFuture.supplyAsync(() -> client.get(Kind.CONFIG_MAP, map), parallel))
                .toList();
        Map<String, String> configs = new TreeMap<>();
        maps.forEach(map -> join(map)
                .ifPresent(found ->
                        found.at("data").texts().forEach((key, text) -> configs.put(found.name() + "/" + key, text))));
        List<Manifest> services = join(lists.get(Kind.SERVICE)).stream()
                .filter(service -> isFor(pods, service))
                .toList();
        Map<String, Integer> endpoints = new TreeMap<>();
        join(lists.get(Kind.ENDPOINT_SLICE))
                .forEach(slice -> endpoints.merge(
                        slice.at("metadata", "labels", "kubernetes.io/service-name")
                                .textOrEmpty(),
                        ready(slice),
                        Integer::sum));
        List<Manifest> workloads = new ArrayList<>();
        for (Kind kind : List.of(Kind.STATEFUL_SET, Kind.DEPLOYMENT)) {
            workloads.addAll(selecting(pods, join(lists.get(kind)), "spec", "selector", "matchLabels"));
        }
        return new LiveRelease(
                name,
                client.namespace(),
                pods,
                workloads,
                services,
                endpoints,
                configs,
                in(group(configs), withOpenPassword(member, configs, join(access))));
    }

    private static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** By name, those that run Redis or Sentinel. */
    private static Map<String, List<LivePod>> releases(List<Manifest> pods) {
        Map<String, List<LivePod>> releases = new TreeMap<>();
        for (Manifest each : pods) {
            LivePod pod = LivePod.of(each);
            if (!pod.isOver() && Stream.of(Program.values()).anyMatch(pod::runs)) {
                releases.computeIfAbsent(nameOf(pod), name -> new ArrayList<>()).add(pod);
            }
        }
        List.copyOf(releases.keySet()).forEach(name -> releases.putAll(parts(name, releases.remove(name))));
        releases.values().removeIf(group -> group.stream()
                .noneMatch(pod -> pod.runs(Program.REDIS) || pod.runs(Program.SENTINEL)));
        return releases;
    }

    /** A release may have several databases, such as a queue beside a redis-ha: their pods have other names of an application. */
    private static Map<String, List<LivePod>> parts(String release, List<LivePod> pods) {
        List<String> names = pods.stream()
                .filter(pod -> pod.runs(Program.REDIS))
                .map(LiveRelease::application)
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .toList();
        // The proxies of redis-ha are redis-ha-haproxy.
        List<String> databases = names.stream()
                .filter(name -> names.stream().noneMatch(other -> name.startsWith(other + "-")))
                .toList();
        return databases.size() < 2
                ? Map.of(release, pods)
                : pods.stream()
                        .collect(Collectors.groupingBy(pod -> release + "-"
                                + databases.stream()
                                        .filter(application(pod)::startsWith)
                                        .findFirst()
                                        .orElse(databases.get(0))));
    }

    private static String application(LivePod pod) {
        return pod.labels().getOrDefault("app.kubernetes.io/name", pod.labels().getOrDefault("app", ""));
    }

    /** Its label; without one, the name of the object that made it. */
    public static String nameOf(LivePod pod) {
        return LABELS.stream()
                .map(label -> pod.labels().getOrDefault(label, ""))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseGet(() -> pod.manifest().at("metadata", "ownerReferences").items().stream()
                        .map(owner -> owner.at("name").textOrEmpty())
                        .findFirst()
                        .orElse(pod.name()));
    }

    private static String choose(NamespaceClient client, String wanted, Map<String, List<LivePod>> releases) {
        String place = client.cluster() + ", namespace " + client.namespace();
        Optional<String> found = releases.containsKey(wanted)
                ? Optional.of(wanted)
                : releases.entrySet().stream()
                        .filter(release -> release.getValue().stream()
                                .anyMatch(pod -> pod.name().equals(wanted)))
                        .map(Map.Entry::getKey)
                        .findFirst();
        if (found.isPresent()) {
            return found.get();
        }
        if (releases.isEmpty()) {
            boolean allowed = client.missing().isEmpty();
            throw new UserError(
                    place + ": " + (allowed ? "no pod runs Redis" : "you may not list pods"),
                    allowed ? "Name the namespace with -n." : "This needs a role with the verb list for pods.");
        }
        String names = String.join(", ", releases.keySet());
        if (!wanted.isEmpty()) {
            throw new UserError(
                    place + ": there is no release " + wanted,
                    SimilarWord.of(wanted, releases.keySet())
                            .map(near -> "Did you mean '" + near + "'?")
                            .orElse("There is: " + names + "."));
        }
        if (releases.size() > 1) {
            throw new UserError(place + ": there are several releases", "Name one of them: " + names + ".");
        }
        return names;
    }

    /** It selects one of the pods, or names one and does not select it, for want of a label. */
    private static boolean isFor(List<LivePod> pods, Manifest service) {
        String named = service.at("spec", "selector", POD_NAME).textOrEmpty();
        return pods.stream().anyMatch(pod -> pod.name().equals(named))
                || !selecting(pods, List.of(service), "spec", "selector").isEmpty();
    }

    /** The objects whose selector takes one of the pods. */
    private static List<Manifest> selecting(List<LivePod> pods, List<Manifest> objects, String... selector) {
        return objects.stream()
                .filter(object -> !object.at(selector).isEmptyOrAbsent())
                .filter(object -> pods.stream()
                        .anyMatch(pod -> Selector.ofLabels(object.at(selector)).matches(pod.labels())))
                .toList();
    }

    private static int ready(Manifest slice) {
        return (int) slice.at("endpoints").items().stream()
                .filter(each -> !each.at("conditions", "ready").isFalse())
                .count();
    }

    /** The name that Sentinel has for the master. */
    private static String group(Map<String, String> configs) {
        Matcher group = GROUP.matcher(String.join("\n", configs.values()));
        return group.find() ? group.group(1) : "mymaster";
    }

    private static RedisAccess in(String group, RedisAccess access) {
        return new RedisAccess(
                group,
                access.password(),
                access.sentinelPassword(),
                access.redisPort(),
                access.sentinelPort(),
                access.tls());
    }

    private static RedisAccess withOpenPassword(LivePod member, Map<String, String> configs, RedisAccess access) {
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
    public static RedisAccess access(NamespaceClient client, LivePod member) {
        return access(client, List.of(member));
    }

    /** @param pods a member, and others whose certificates are trusted */
    private static RedisAccess access(NamespaceClient client, List<LivePod> pods) {
        LivePod member = pods.get(0);
        Map<String, Map<String, String>> secrets = new LinkedHashMap<>();
        String[] passwords = {"", ""};
        for (Container container : member.spec().runningContainers()) {
            for (Field variable : container.at("env").items()) {
                String name = variable.at("name").textOrEmpty();
                if (PASSWORD.matcher(name.replaceFirst("_FILE$", "")).matches()) {
                    Field reference = variable.at("valueFrom", "secretKeyRef");
                    String value = variable.at("value").textOrEmpty();
                    passwords[name.contains("SENTINEL") ? 1 : 0] = reference.exists()
                            ? secret(client, reference.at("name"), secrets)
                                    .getOrDefault(reference.at("key").textOrEmpty(), "")
                            : name.endsWith("_FILE") ? inFile(client, member, container, value, secrets) : value;
                }
            }
        }
        return new RedisAccess(
                "",
                passwords[0],
                passwords[1],
                member.port(Program.REDIS),
                member.port(Program.SENTINEL),
                tls(client, pods, secrets));
    }

    /** What a container reads from a file of a Secret; empty when the file is something else. */
    private static String inFile(
            NamespaceClient client,
            LivePod member,
            Container container,
            String path,
            Map<String, Map<String, String>> secrets) {
        String folder = path.replaceFirst("/[^/]*$", "");
        String file = path.substring(path.lastIndexOf('/') + 1);
        String name = container.at("volumeMounts").items().stream()
                .filter(mount -> mount.at("mountPath")
                        .textOrEmpty()
                        .replaceFirst("/$", "")
                        .equals(folder))
                .map(mount -> mount.at("name").textOrEmpty())
                .findFirst()
                .orElse("");
        return member.spec().volumes().stream()
                .filter(volume -> volume.at("name").textOrEmpty().equals(name))
                .map(volume -> volume.at("secret"))
                .map(secret -> secret(client, secret.at("secretName"), secrets)
                        .getOrDefault(
                                secret.at("items").items().stream()
                                        .filter(item ->
                                                item.at("path").textOrEmpty().equals(file))
                                        .map(item -> item.at("key").textOrEmpty())
                                        .findFirst()
                                        .orElse(file),
                                ""))
                .findFirst()
                .orElse("");
    }

    /** The variable of a container that has the password of its Redis or Sentinel; empty when there is none. */
    static String passwordVariable(Container container, boolean sentinel) {
        return container.at("env").items().stream()
                .map(variable -> variable.at("name").textOrEmpty())
                .filter(name -> PASSWORD.matcher(name).matches() && name.contains("SENTINEL") == sentinel)
                .findFirst()
                .orElse("");
    }

    private static Map<String, String> secret(
            NamespaceClient client, Field name, Map<String, Map<String, String>> secrets) {
        return secrets.computeIfAbsent(name.textOrEmpty(), each -> {
            Map<String, String> texts = new TreeMap<>();
            client.get(Kind.SECRET, each).ifPresent(secret -> secret.at("data")
                    .texts()
                    .forEach((key, data) ->
                            texts.put(key, new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8))));
            return texts;
        });
    }

    /** Of the Secrets that pods mount: all certificates are trusted, and the first key with its certificate is shown. */
    private static Optional<RedisAccess.Tls> tls(
            NamespaceClient client, List<LivePod> pods, Map<String, Map<String, String>> secrets) {
        List<Map<String, String>> mounted = pods.stream()
                .flatMap(pod -> pod.spec().volumes().stream())
                .map(volume -> volume.at("secret", "secretName"))
                .filter(Field::exists)
                .map(name -> secret(client, name, secrets))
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

    /**
     * Connections to its pods through the API server; addresses are names of pods.
     *
     * @param timeout milliseconds to wait for a connection, and for each answer
     */
    public Connections connections(NamespaceClient client, int timeout) {
        return new Connections(access, timeout, client::connect);
    }

    /** What redis.conf says, by directive; without passwords and what is written for each member. */
    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        configs.forEach((file, text) -> {
            if (file.endsWith("/redis.conf")) {
                text.lines()
                        .map(line -> line.strip().split("\\s+", 2))
                        .filter(line ->
                                line.length == 2 && !NO_SETTING.matcher(line[0]).matches())
                        .forEach(line -> settings.merge(
                                line[0].toLowerCase(Locale.ROOT),
                                line[1].replace("\"", ""),
                                (one, other) -> one + " " + other));
            }
        });
        return settings;
    }

    /** The pods that run a program. */
    public List<LivePod> running(Program program) {
        return pods.stream().filter(pod -> pod.runs(program)).toList();
    }

    /** The StatefulSet or Deployment of a pod. */
    public Optional<Manifest> workload(LivePod pod) {
        return selecting(List.of(pod), workloads, "spec", "selector", "matchLabels").stream()
                .findFirst();
    }

    /** The Service that gives one member an address that stays. */
    public Optional<Manifest> announceService(String pod) {
        return services.stream()
                .filter(service ->
                        service.at("spec", "selector", POD_NAME).textOrEmpty().equals(pod))
                .findFirst();
    }

    /** Whether an address or a host name is that of a pod, or of its announce Service. */
    boolean isAt(LivePod pod, String address) {
        String host = address + ".";
        return !address.isEmpty()
                && (address.equals(pod.address())
                        || host.startsWith(pod.name() + ".")
                        || announceService(pod.name())
                                .filter(service -> address.equals(
                                                service.at("spec", "clusterIP").textOrEmpty())
                                        || host.startsWith(service.name() + "."))
                                .isPresent());
    }

    /** The Service that clients use: that of the proxies; without proxies, the one behind which the Sentinels are. */
    public Optional<Manifest> endpoint() {
        List<LivePod> proxies = running(Program.HAPROXY);
        List<LivePod> behind = proxies.isEmpty() ? running(Program.SENTINEL) : proxies;
        return selecting(behind, services, "spec", "selector").stream()
                .filter(service -> !service.at("spec", "selector", POD_NAME).exists())
                .filter(service -> proxies.isEmpty()
                        || !service.at("spec", "clusterIP").textOrEmpty().equals("None"))
                .findFirst();
    }
}
