package redisha.live;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.live.LivePod.Program;
import redisha.manifest.Manifest;
import redisha.manifest.Reference;
import redisha.redis.RedisAccess;
import redisha.redis.RedisConf;

/** Reads the objects that belong to the pods of a release. */
record ReleaseReader(NamespaceClient client, Permissions permissions, Executor parallel) {
    LiveRelease read(String name, List<LivePod> pods) {
        Map<Kind, CompletableFuture<List<Manifest>>> lists = new LinkedHashMap<>();
        for (Kind kind : List.of(Kind.SERVICE, Kind.STATEFUL_SET, Kind.DEPLOYMENT, Kind.ENDPOINT_SLICE)) {
            lists.put(kind, CompletableFuture.supplyAsync(() -> list(kind), parallel));
        }

        LivePod member =
                pods.stream().filter(pod -> pod.runs(Program.REDIS)).findFirst().orElse(pods.get(0));
        List<LivePod> programs = Stream.concat(
                        Stream.of(member),
                        pods.stream().filter(pod -> pod.runs(Program.HAPROXY)).limit(1))
                .toList();
        CompletableFuture<RedisAccess> access =
                CompletableFuture.supplyAsync(() -> new Credentials(client, permissions).access(programs), parallel);
        List<CompletableFuture<Optional<Manifest>>> maps = member.spec().volumes().stream()
                .flatMap(volume -> Reference.configMapsOf(volume).stream())
                .distinct()
                .map(map -> CompletableFuture.supplyAsync(
                        () -> permissions.ask(() -> client.get(Kind.CONFIG_MAP, map), Optional.<Manifest>empty()),
                        parallel))
                .toList();
        Map<String, String> configs = new TreeMap<>();
        maps.forEach(map -> join(map)
                .ifPresent(found ->
                        found.at("data").texts().forEach((key, text) -> configs.put(found.name() + "/" + key, text))));
        List<Manifest> services = join(lists.get(Kind.SERVICE)).stream()
                .filter(service -> isFor(pods, service))
                .toList();
        List<Manifest> all = new ArrayList<>(join(lists.get(Kind.STATEFUL_SET)));
        all.addAll(join(lists.get(Kind.DEPLOYMENT)));
        boolean hasProxies = pods.stream().anyMatch(pod -> pod.runs(Program.HAPROXY));
        // Only a release that may have a DaemonSet needs the permission to list them.
        if (pods.stream().anyMatch(pod -> pod.runs(Program.HAPROXY) && pod.isOfDaemonSet())
                || !hasProxies
                        && all.stream().noneMatch(each -> LiveRelease.isProxyOf(name, each))
                        && join(lists.get(Kind.SERVICE)).stream().anyMatch(each -> isForProxiesOf(name, each))) {
            all.addAll(list(Kind.DAEMON_SET));
        }
        List<Manifest> workloads = new ArrayList<>(LiveRelease.selecting(pods, all, "spec", "selector", "matchLabels"));
        if (!hasProxies) {
            all.stream()
                    .filter(each -> !each.kind().equals("StatefulSet") && LiveRelease.isProxyOf(name, each))
                    .forEach(workloads::add);
        }
        return new LiveRelease(
                name,
                client.namespace(),
                pods,
                workloads,
                services,
                LiveRelease.Endpoint.of(join(lists.get(Kind.ENDPOINT_SLICE))),
                configs,
                in(group(configs), Credentials.withOpenPassword(member, configs, join(access))));
    }

    private static <T> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** It selects one of the pods, or names one and does not select it, for want of a label. */
    private static boolean isFor(List<LivePod> pods, Manifest service) {
        String named = service.at("spec", "selector", LiveRelease.POD_NAME).textOrEmpty();
        return pods.stream().anyMatch(pod -> pod.name().equals(named))
                || !LiveRelease.selecting(pods, List.of(service), "spec", "selector")
                        .isEmpty();
    }

    private static boolean isForProxiesOf(String release, Manifest service) {
        return service.name().endsWith("-haproxy")
                && service.at("spec", "selector", "release").textOrEmpty().equals(release);
    }

    private static RedisAccess in(String group, RedisAccess access) {
        return new RedisAccess(
                group,
                access.user(),
                access.password(),
                access.sentinelPassword(),
                access.redisPort(),
                access.sentinelPort(),
                access.tls());
    }

    /** The name that Sentinel has for the master. */
    private static String group(Map<String, String> configs) {
        return RedisConf.parse(String.join("\n", configs.values())).lines().stream()
                .filter(line -> line.name().matches("sentinel (monitor|down-after-milliseconds)"))
                .map(line -> line.argument(0))
                // Scripts write such lines, with variables.
                .filter(group -> !group.contains("$"))
                .findFirst()
                .orElse("mymaster");
    }

    /** Only reports look at endpoints. */
    private List<Manifest> list(Kind kind) {
        return (kind == Kind.ENDPOINT_SLICE ? permissions.asOptional() : permissions)
                .ask(() -> client.list(kind), List.of());
    }
}
