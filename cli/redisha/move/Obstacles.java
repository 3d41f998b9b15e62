package redisha.move;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import redisha.capacity.Capacity;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.ClusterSource;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.ReleasePodsReader;
import redisha.cluster.NamespaceClient;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.UserError;
import redisha.live.Credentials;
import redisha.live.LivePod;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.PodSpec;
import redisha.manifest.Quantity;
import redisha.model.Password;
import redisha.model.Release;
import redisha.redis.RedisAccess;

/** Finds everything that stands in the way of a move, before anything is changed. */
final class Obstacles {
    private static final Pattern VERSION = Pattern.compile("^v?(\\d+)(?:\\.(\\d+))?");
    private static final Pattern MODULE = Pattern.compile("name, ([^,\\]]+)");
    private static final String MAXMEMORY = "(?i)^maxmemory \"?(\\d+)([kmg]?)b?\"?";
    private static final int FEWEST_MEMBERS = 3;
    private static final int FIRST_WITH_MODULES = 8;

    /** CLIENT PAUSE with the mode WRITE came with Redis 6.2. */
    private static final int FIRST_WITH_PAUSE = 602;

    private static final int DATABASES = 16;
    private static final long KIBI = 1024;

    private final NamespaceClient client;
    private final Optional<Manifest> service;
    private final OldServer old;
    private final Map<String, String> info;
    private final Release release;
    private final List<Manifest> manifests;
    private final List<Finding> found = new ArrayList<>();

    /** @param service of the clients; empty when they change their address */
    Obstacles(
            NamespaceClient client,
            Optional<Manifest> service,
            OldServer old,
            Release release,
            List<Manifest> manifests) {
        this.client = client;
        this.service = service;
        this.old = old;
        this.info = old.info();
        this.release = release;
        this.manifests = manifests;
    }

    /** @throws UserError with all of them */
    void check(ClusterSource cluster) {
        server();
        version();
        password();
        users();
        contents();
        size();
        target();
        capacity(cluster);
        manifests.forEach(manifest -> client.apply(manifest, true));
        if (!found.isEmpty()) {
            throw new UserError(found.stream().distinct().toList());
        }
    }

    private void add(String place, String problem, String hint) {
        found.add(Finding.error("", Position.of(place), "", problem, hint));
    }

    private void addOld(String problem, String hint) {
        add((old.pods().isEmpty() ? "" : "pod ") + old.master().host(), problem, hint);
    }

    private long number(String field) {
        return Long.parseLong(info.getOrDefault(field, "0"));
    }

    private void server() {
        if (!"master".equals(info.get("role")) || "1".equals(info.get("cluster_enabled"))) {
            addOld("it is a replica or part of a Redis Cluster", "Name the Service of a master that has all keys.");
        }
        if (old.hasOtherSentinels()) {
            addOld(
                    "it is watched by a Sentinel that does not answer or is not part of its release",
                    "Stop that Sentinel first, or try again when all of them run.");
        }
        String group = release.redis().masterGroup();
        if (old.sentinels().values().stream().anyMatch(each -> group.equals(each.get("name")))) {
            add(
                    "values",
                    "its Sentinels also call their master " + group + ", and would mix with those of the new release",
                    "Set redis.masterGroupName to another name, such as "
                            + release.names().full() + ".");
        }
        boolean configurable = old.ask("CONFIG", "GET", OldServer.REPLICAS).contains(OldServer.REPLICAS);
        if (old.pods().isEmpty()
                && (!configurable || old.ask("COMMAND", "INFO", "PSYNC").contains("null"))) {
            addOld(
                    "it does not allow CONFIG or PSYNC, as most managed services, so no other Redis can copy it and take over",
                    "RIOT and RedisShake copy key by key, and most services export a backup for the values restore.s3."
                            + " docs/move.md has more.");
        } else if (!configurable) {
            addOld(
                    "it does not allow CONFIG, by which it is kept from taking writes after the switch",
                    "Allow the default user the command, or take out its rename-command.");
        }
    }

    private void version() {
        if (version(info).orElse(FIRST_WITH_PAUSE) < FIRST_WITH_PAUSE) {
            addOld("it is " + name(info) + ", which cannot pause writes", "Update it to 6.2 or newer first.");
        }
        Map<?, ?> image = (Map<?, ?>) release.values().get("image");
        String now = image.get("tag").toString();
        boolean valkey = image.get("repository").toString().contains("valkey");
        Map<String, String> then = Map.of(valkey ? "valkey_version" : "redis_version", now);
        if (version(then).isPresent() && version(info).isPresent() && !reads(then, info)) {
            addOld(
                    "it is " + name(info) + ", whose data " + name(then) + " cannot read",
                    "Set image.repository and image.tag to the same version or a newer one.");
        }
    }

    /**
     * Whether a server can load what another one wrote: the same or an older version; Valkey left Redis at 7.2.
     *
     * @param reader what it answers to INFO
     * @param writer the same of the other one
     */
    static boolean reads(Map<String, String> reader, Map<String, String> writer) {
        int now = version(reader).orElse(0);
        int then = version(writer).orElse(0);
        boolean toValkey = reader.containsKey("valkey_version");
        return toValkey == writer.containsKey("valkey_version")
                ? now >= then
                : toValkey ? then <= 702 : then < 900 && now >= 702;
    }

    private static String name(Map<String, String> info) {
        return info.containsKey("valkey_version")
                ? "Valkey " + info.get("valkey_version")
                : "Redis " + info.get("redis_version");
    }

    private static Optional<Integer> version(Map<String, String> info) {
        return version(info.getOrDefault("valkey_version", info.getOrDefault("redis_version", "")));
    }

    /** 7.2 as 702. */
    private static Optional<Integer> version(String text) {
        return VERSION.matcher(text)
                .results()
                .map(match -> 100 * Integer.parseInt(match.group(1))
                        + (match.group(2) == null ? 99 : Integer.parseInt(match.group(2))))
                .findFirst();
    }

    /** How clients will reach a release that is not installed yet. */
    static RedisAccess access(NamespaceClient client, Release release, List<Manifest> manifests) {
        Manifest members = manifests.stream()
                .filter(manifest -> manifest.kind().equals("StatefulSet"))
                .findFirst()
                .orElseThrow();
        RedisAccess access =
                Credentials.of(client, new LivePod(members, new PodSpec(members.at("spec", "template", "spec"))));
        Password password = release.redis().password();
        return password == null || !password.isLiteral() ? access : access.withPassword(password.literal());
    }

    /** Clients keep theirs. */
    private void password() {
        if (!access(client, release, manifests).password().equals(old.password())) {
            addOld(
                    old.password().isEmpty()
                            ? "it has no password, and the new release has one"
                            : "it has a password, and the new release has another one or none",
                    old.password().isEmpty()
                            ? "Set auth: false for the move, and add the password later."
                            : "Set auth: true, and name the Secret with the password in existingSecret and authKey.");
        }
        boolean secure = release.haproxy() != null && release.haproxy().hasTls();
        if (secure && !old.speaksTls()) {
            add("values", "clients would need TLS, and now they connect without it", "Add haproxy.tls after the move.");
        } else if (!secure && old.speaksTls() && !old.pods().isEmpty()) {
            add("values", "clients use TLS, and HAProxy would not", "Set haproxy.tls.enabled and its certificate.");
        }
    }

    private void users() {
        List<String> lines = release.redis().configLines();
        List<String> missing = old.ask("ACL", "USERS").stream()
                .filter(user -> !user.equals("default") && !user.contains(" "))
                .filter(user -> lines.stream().noneMatch(line -> line.startsWith("user " + user + " ")))
                .toList();
        if (!missing.isEmpty()) {
            addOld(
                    "it has the users " + String.join(", ", missing) + ", which the new release does not have",
                    "Copy their lines of 'ACL LIST' to redis.config.user.");
        }
    }

    /** Types of modules, and more databases than there are by default. */
    private void contents() {
        boolean bundled = version(info.getOrDefault("redis_version", "")).orElse(0) >= 100 * FIRST_WITH_MODULES;
        List<String> modules = old.ask("MODULE", "LIST").stream()
                .flatMap(module -> MODULE.matcher(module).results())
                .map(module -> module.group(1))
                .toList();
        if (!modules.isEmpty() && !bundled && line("loadmodule .*").isEmpty()) {
            addOld(
                    "it has the modules " + String.join(", ", modules) + ", which the new release does not load",
                    "Choose an image that has them, and load them with redis.config.loadmodule.");
        }
        int databases = line("databases (\\d+)")
                .map(match -> Integer.parseInt(match.group(1)))
                .orElse(DATABASES);
        info.keySet().stream()
                .filter(key -> key.matches("db\\d+") && Integer.parseInt(key.substring(2)) >= databases)
                .forEach(key -> addOld(
                        "it has keys in " + key + ", and the new release has " + databases + " databases",
                        "Set redis.config.databases."));
    }

    /** The last line of the new redis.conf that matches. */
    private Optional<MatchResult> line(String pattern) {
        return release.redis().configLines().stream()
                .flatMap(line -> Pattern.compile(pattern).matcher(line).results())
                .reduce((first, last) -> last);
    }

    private void size() {
        long used = number("used_memory");
        String data = "it uses " + info.get("used_memory_human") + " of memory";
        Field template = statefulSet().at("spec");
        template.at("template", "spec", "containers").items().stream()
                .filter(container -> container.at("name").textOrEmpty().equals("redis"))
                .flatMap(container -> Quantity.at(container.at("resources", "limits", "memory")).stream())
                .filter(limit -> limit.whole() < used * 5 / 4)
                .forEach(limit -> addOld(
                        data + ", and the new members may use " + limit,
                        "Raise redis.resources.limits.memory to twice the size of the data."));
        template.at("volumeClaimTemplates").items().stream()
                .flatMap(claim -> Quantity.at(claim.at("spec", "resources", "requests", "storage")).stream())
                .filter(size -> size.whole() < 2 * used)
                .forEach(size -> addOld(
                        data + ", and the new volumes have " + size,
                        "Raise persistentVolume.size to at least twice the size of the data."));
        line(MAXMEMORY)
                .filter(most -> bytes(most) > 0 && bytes(most) < used)
                .ifPresent(most -> addOld(
                        data + ", and the new members would evict or refuse what is beyond their " + most.group(),
                        "Raise redis.config.maxmemory."));
    }

    private static long bytes(MatchResult size) {
        long bytes = Long.parseLong(size.group(1));
        for (int i = " kmg"
                        .indexOf((size.group(2) + " ").toLowerCase(Locale.ROOT).charAt(0));
                i > 0;
                i--) {
            bytes *= KIBI;
        }
        return bytes;
    }

    private Manifest statefulSet() {
        return manifests.stream()
                .filter(each -> each.kind().equals("StatefulSet"))
                .findFirst()
                .orElseThrow();
    }

    private void target() {
        if (!release.hasHaproxy() || release.haproxy().hasCustomConfig()) {
            add(
                    "values",
                    "clients of a Service need HAProxy, with its own configuration",
                    "Set haproxy.enabled: true, and take out haproxy.customConfig.");
        }
        if (release.replicas() < FEWEST_MEMBERS) {
            add("values", release.replicas() + " members cannot replace a master that fails", "Set replicas: 3.");
        }
        if (service.filter(each -> each.at("spec", "clusterIP").textOrEmpty().equals("None"))
                .isPresent()) {
            add(
                    "Service/" + service.get().name(),
                    "it is headless, so clients know the address of the pod and would not notice the switch",
                    "Let clients use a Service with an address of its own first.");
        }
    }

    /** Not known without the right to read nodes and pods of the whole cluster. */
    private void capacity(ClusterSource source) {
        try {
            Cluster cluster = source.read(null).cluster();
            new Capacity(cluster, ReleasePodsReader.read(manifests, client.namespace(), true, cluster.limitRanges()))
                    .install().placements().stream()
                            .filter(placement -> !placement.isPlaced())
                            .map(PodPlacement::sentence)
                            .forEach(sentence -> add(
                                    "cluster",
                                    "a pod of the new release finds no node: " + sentence,
                                    "'redisha capacity' tries which change would help."));
        } catch (UserError unknown) {
            // The pods will tell.
        }
    }
}
