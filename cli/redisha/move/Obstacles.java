package redisha.move;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.capacity.Capacity;
import redisha.capacity.schedule.Cluster;
import redisha.capacity.schedule.PodPlacement;
import redisha.capacity.schedule.ReleasePodsReader;
import redisha.cluster.ApiFailure;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.Finding;
import redisha.finding.Position;
import redisha.finding.Severity;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.KubeVersion;
import redisha.manifest.Manifest;
import redisha.manifest.Quantity;
import redisha.model.Release;
import redisha.move.ReleaseRenderer.Rendering;
import redisha.redis.RedisConf;
import redisha.redis.RedisInfo;

/** Finds everything that stands in the way of a move, before anything is changed. */
final class Obstacles {
    private static final int FEWEST_MEMBERS = 3;

    /** CLIENT PAUSE with the mode WRITE came with Redis 6.2. */
    private static final int FIRST_WITH_PAUSE = 602;

    private static final int DATABASES = 16;

    private final Situation now;
    private final Dialog dialog;
    private final OldServer old;
    private final RedisInfo info;
    private final Rendering rendering;
    private final Release release;
    private final RedisConf conf;
    private final List<Finding> found = new ArrayList<>();

    Obstacles(Situation now, Rendering rendering, Dialog dialog) {
        this.now = now;
        this.dialog = dialog;
        this.rendering = rendering;
        old = now.old();
        info = old.master().info();
        release = rendering.release();
        conf = rendering.conf();
    }

    /** @throws UserError if the old server lacks the commands that all other checks need */
    static void checkCommands(OldServer old) {
        // A wrong password is not a missing command.
        old.master().info();
        boolean configurable = old.askIfAllowed("CONFIG", "GET", WriteBlock.REPLICAS)
                .orElse(List.of())
                .contains(WriteBlock.REPLICAS);
        if (!configurable || old.lacks("PSYNC")) {
            throw new UserError(
                    old.name() + " does not allow CONFIG or PSYNC, so no other Redis can copy it and take over",
                    old.pods().isEmpty()
                            ? "Most managed services refuse them. RIOT and RedisShake copy key by key, and most services export a"
                                    + " backup for the values restore.s3. docs/move.md has more."
                            : "Allow the default user these commands, or take out their rename-command.");
        }
    }

    /**
     * @param modules of the old server that the release cannot load
     * @throws UserError with all of them
     */
    void check(List<String> modules, Optional<Cluster> cluster) {
        server();
        version();
        password();
        found.addAll(MissingSecrets.of(rendering.manifests(), now.client));
        users();
        contents(modules);
        size();
        target();
        labels();
        now.routable()
                .filter(service -> !now.force)
                .flatMap(ClientService::ambiguousPorts)
                .ifPresent(found::add);
        validation();
        unlessForbidden("whether the names of the release are free", this::names);
        unlessForbidden("whether volumes of an earlier release are left", this::volumes);
        cluster.ifPresent(this::capacity);
        rendering.manifests().forEach(this::dryRun);
        if (!found.isEmpty()) {
            throw new UserError(found.stream().distinct().toList());
        }
    }

    private void validation() {
        for (Finding finding : rendering.findings()) {
            if (finding.severity() == Severity.ERROR) {
                found.add(finding);
            } else {
                dialog.warn(finding.text());
            }
        }
    }

    private void dryRun(Manifest manifest) {
        try {
            now.client.apply(manifest, true);
        } catch (ApiFailure failure) {
            if (failure.reason() == ApiFailure.Reason.UNKNOWN) {
                throw failure;
            }
            add(manifest.kind() + "/" + manifest.name(), failure.getMessage(), failure.hint());
        }
    }

    /** For a check that needs rights which the move itself does not. */
    private void unlessForbidden(String question, Runnable check) {
        try {
            check.run();
        } catch (ApiFailure failure) {
            if (failure.reason() != ApiFailure.Reason.FORBIDDEN) {
                throw failure;
            }
            dialog.warn("Not checked " + question + ": " + failure.getMessage() + ".");
        }
    }

    /** Clients of the old server would reach replicas, and the first member could copy itself. */
    private void labels() {
        if (now.service().isPresent()
                && rendering.manifests().stream()
                        .map(each -> each.at("spec", "template", "metadata", "labels")
                                .texts())
                        .anyMatch(labels ->
                                labels.entrySet().containsAll(now.oldSelector().entrySet()))) {
            add(
                    "Service/" + now.source,
                    "it would also select pods of the new release",
                    "Give them other labels: change nameOverride, or the labels in the values.");
        }
    }

    /** A workload of somebody else fails the dry run by its selector. These objects would be overwritten. */
    private void names() {
        Map<String, Kind> kinds = Map.of("Service", Kind.SERVICE, "ConfigMap", Kind.CONFIG_MAP, "Secret", Kind.SECRET);
        for (Manifest wanted : rendering.manifests()) {
            if (now.state() == MoveState.NEW && kinds.containsKey(wanted.kind())) {
                now.client
                        .get(kinds.get(wanted.kind()), wanted.name())
                        .filter(there -> !now.to.equals(
                                there.at("metadata", "labels", "release").textOrEmpty()))
                        .ifPresent(there -> add(
                                wanted.kind() + "/" + wanted.name(),
                                "it exists, and does not belong to " + now.to,
                                "Name another release with --to, or change fullnameOverride."));
            }
        }
    }

    /** Members with data of their own do not copy: they would start as a master, and block the old server. */
    private void volumes() {
        if (now.state() != MoveState.NEW) {
            return;
        }
        for (Field template :
                rendering.members().at("spec", "volumeClaimTemplates").items()) {
            String claims = template.at("metadata", "name").textOrEmpty() + "-"
                    + rendering.members().name() + "-";
            now.client.list(Kind.VOLUME_CLAIM).stream()
                    .filter(claim -> claim.name().matches(Pattern.quote(claims) + "\\d+"))
                    .filter(claim -> claim.at("status", "phase").textOrEmpty().equals("Bound") && !now.force)
                    .forEach(claim -> add(
                            "PersistentVolumeClaim/" + claim.name(),
                            "it may hold data of an earlier release, which would replace that of the old server",
                            "Name another release with --to, or delete the claim. If it is empty, give --force."));
        }
    }

    private void add(String place, String problem, String hint) {
        found.add(Finding.error("", Position.of(place), "", problem, hint));
    }

    private void addOld(String problem, String hint) {
        add(old.name(), problem, hint);
    }

    private void server() {
        if (!info.isMaster() || "1".equals(info.field("cluster_enabled"))) {
            addOld("it is a replica or part of a Redis Cluster", "Name the Service of a master that has all keys.");
        }
        if (old.hasOtherSentinels()) {
            addOld(
                    "it is watched by a Sentinel that does not answer or is not part of its release",
                    "Stop that Sentinel first, or try again when all of them run.");
        }
        String group = release.redis().masterGroup();
        if (old.sentinels().stream().anyMatch(each -> group.equals(each.group()))) {
            add(
                    "values",
                    "its Sentinels also call their master " + group + ", and would mix with those of the new release",
                    "Set redis.masterGroupName to another name, such as "
                            + release.names().full() + ".");
        }
        if (old.refusesWrites()) {
            addOld(
                    "it refuses writes, as it does after another release has taken over",
                    "If it has the newest data, allow writes with 'CONFIG SET min-replicas-to-write 0'.");
        }
    }

    private void version() {
        ServerVersion before = ServerVersion.of(info);
        if (before.number().orElse(FIRST_WITH_PAUSE) < FIRST_WITH_PAUSE) {
            addOld("it is " + before + ", which cannot pause writes", "Update it to 6.2 or newer first.");
        }
        ServerVersion after = rendering.version();
        if (after.number().isPresent() && before.number().isPresent() && !after.reads(before)) {
            addOld(
                    "it is " + before + ", whose data " + after + " cannot read",
                    "Set image.repository and image.tag to the same version or a newer one.");
        }
    }

    /** Clients keep theirs. */
    private void password() {
        if (!rendering.hasPassword(old.front().access().password(), now.client)) {
            addOld(
                    old.front().access().password().isEmpty()
                            ? "it has no password, and the new release has one"
                            : "it has a password, and the new release has another one or none",
                    old.front().access().password().isEmpty()
                            ? "Set auth: false for the move, and add the password later."
                            : "Set auth: true, and name the Secret with the password in existingSecret and authKey.");
        }
        boolean secure = release.haproxy() != null && release.haproxy().hasTls();
        if (secure && !old.front().tls()) {
            add("values", "clients would need TLS, and now they connect without it", "Add haproxy.tls after the move.");
        } else if (!secure && old.front().tls() && !old.pods().isEmpty()) {
            add("values", "clients use TLS, and HAProxy would not", "Set haproxy.tls.enabled and its certificate.");
        }
    }

    private void users() {
        Optional<List<String>> users = old.askIfAllowed("ACL", "USERS");
        if (users.isEmpty() && !now.force) {
            addOld(
                    "it refuses ACL USERS, so its users are not known",
                    "If clients use only the default user, give --force.");
        }
        List<String> missing = users.orElse(List.of()).stream()
                .filter(user -> !user.equals("default") && !hasUser(release, user))
                .filter(user ->
                        conf.named("user").noneMatch(line -> line.argument(0).equals(user)))
                .toList();
        if (!missing.isEmpty()) {
            addOld(
                    "it has the users " + String.join(", ", missing) + ", which the new release does not have",
                    "Add them to acl.users, or copy their lines of 'ACL LIST' to redis.config.user.");
        }
    }

    /** Types of modules, and more databases than there are by default. */
    private void contents(List<String> modules) {
        if (!modules.isEmpty()) {
            addOld(
                    "it has the modules " + String.join(", ", modules) + ", which the new release does not load",
                    "Choose an image that has them, and load them with redis.bundledModules or redis.config.loadmodule.");
        }
        long databases = conf.number("databases").orElse(DATABASES);
        databasesBeyond(databases, info)
                .forEach(key -> addOld(
                        "it has keys in " + key + ", and the new release has " + databases + " databases",
                        "Set redis.config.databases."));
    }

    /** Those that have keys, such as {@code db20}. */
    static List<String> databasesBeyond(long count, RedisInfo info) {
        return info.fields().keySet().stream()
                .filter(key -> key.matches("db\\d+") && Long.parseLong(key.substring(2)) >= count)
                .toList();
    }

    private void size() {
        long used = info.number("used_memory");
        String data = "it uses " + info.field("used_memory_human") + " of memory";
        Field template = rendering.members().at("spec");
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
        long most = RedisConf.bytes(conf.text("maxmemory")).orElse(0);
        // A full cache uses a little more than its own limit.
        if (most > 0 && most < used && most != info.number("maxmemory")) {
            addOld(
                    data + ", and the new members would evict or refuse what is beyond their maxmemory "
                            + conf.text("maxmemory"),
                    "Raise redis.config.maxmemory.");
        }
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
        if (now.routable()
                .filter(each ->
                        each.manifest().at("spec", "clusterIP").textOrEmpty().equals("None"))
                .isPresent()) {
            add(
                    "Service/" + now.source,
                    "it is headless, so clients know the address of the pod and would not notice the switch",
                    "Let clients use a Service with an address of its own first.");
        }
    }

    private void capacity(Cluster cluster) {
        try {
            new Capacity(
                            cluster,
                            ReleasePodsReader.read(
                                    rendering.manifests(),
                                    now.client.namespace(),
                                    KubeVersion.NEWEST.minor(),
                                    cluster.admission()))
                    .install().placements().stream()
                            .filter(placement -> !placement.isPlaced())
                            .map(PodPlacement::sentence)
                            .forEach(sentence -> add(
                                    "cluster",
                                    "a pod of the new release finds no node: " + sentence,
                                    "'redisha capacity' tries which change would help."));
        } catch (UserError unknown) {
            // Pods that find no node cost no data.
            dialog.warn("Not checked whether the new pods fit: " + unknown.getMessage() + ".");
        }
    }

    private static boolean hasUser(Release release, String name) {
        return ((Map<?, ?>) release.values().get("acl")).get("users") instanceof List<?> users
                && users.stream().anyMatch(user -> name.equals(((Map<?, ?>) user).get("name")));
    }
}
