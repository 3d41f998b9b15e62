package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.finding.SimilarWord;
import redisha.manifest.Container;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.Manifests;
import redisha.manifest.Reference;
import redisha.manifest.Selector;
import redisha.manifest.Workload;
import redisha.validate.rule.Findings;
import redisha.validate.rule.Input;
import redisha.validate.rule.Rule;

/**
 * The Redis Sentinel releases and the HAProxies of an input, read once for all rules. Servers belong together when they are in
 * the same pods, when one names the host of the other, or when there is nobody else in the namespace.
 */
final class Releases {
    /** Workloads that are replicas of something. */
    private static final Pattern REPLICA = Pattern.compile("replica|slave|secondary|follower");

    private final Map<String, List<Manifest>> configMaps = new HashMap<>();
    private final Map<Manifest, List<ConfigText>> filesOf = new IdentityHashMap<>();
    private final Map<Workload, List<Manifest>> services = new IdentityHashMap<>();
    private final Map<Workload, List<Manifest>> budgets = new IdentityHashMap<>();
    private final Map<String, List<Server>> byService = new HashMap<>();
    private final Map<String, List<Server>> byWorkload = new HashMap<>();
    private final Map<String, List<Server>> byConfigMap = new HashMap<>();

    /** The servers that belong together, by the workload of each. */
    private final Map<Workload, List<Server>> groups = new IdentityHashMap<>();

    private final Map<Workload, Release> byMember = new IdentityHashMap<>();
    private final List<Release> releases = new ArrayList<>();
    private final List<HaproxyPods> haproxies = new ArrayList<>();
    private final Map<Release, List<HaproxyPods>> proxies = new IdentityHashMap<>();

    private Releases(Input input) {
        input.manifests().ofKind("ConfigMap").forEach(map -> add(configMaps, map.name(), map));
        input.manifests().ofKind("Service").forEach(service -> {
            Selector selector = Selector.ofLabels(service.at("spec", "selector"));
            if (!selector.isEmpty()) {
                input.selected(service.namespace(), selector).forEach(workload -> add(services, workload, service));
            }
        });
        input.manifests().ofKind("PodDisruptionBudget").forEach(budget -> {
            Field selector = budget.at("spec", "selector");
            if (selector.exists()) {
                input.selected(budget.namespace(), Selector.of(selector))
                        .forEach(workload -> add(budgets, workload, budget));
            }
        });
        List<Server> servers = new ArrayList<>();
        Map<Workload, List<ConfigText>> texts = new IdentityHashMap<>();
        for (Workload workload : input.workloads()) {
            texts.put(workload, texts(workload));
            List<Server> own = Server.of(workload, texts.get(workload), services(workload), budgets(workload));
            for (Server server : own) {
                services(workload).forEach(service -> add(byService, service.name(), server));
                configMapNames(workload).forEach(name -> add(byConfigMap, name, server));
                add(byWorkload, workload.manifest().name(), server);
            }
            if (!own.isEmpty()) {
                groups.put(workload, new ArrayList<>(own));
                servers.addAll(own);
            }
        }
        join(servers);
        for (Server server : servers) {
            List<Server> group = groups.get(server.workload());
            if (group.get(0) == server && group.stream().anyMatch(Server::isSentinel)) {
                Release release = new Release(
                        group.stream().filter(each -> !each.isSentinel()).toList(),
                        group.stream().filter(Server::isSentinel).toList());
                releases.add(release);
                group.forEach(each -> byMember.put(each.workload(), release));
            }
        }
        for (Workload workload : input.workloads()) {
            HaproxyPods.of(workload, texts.get(workload), this).ifPresent(haproxies::add);
        }
        haproxies.forEach(proxy -> proxy.release().ifPresent(release -> add(proxies, release, proxy)));
    }

    private void join(List<Server> servers) {
        for (Server server : servers) {
            Stream.concat(
                            server.conf().named("sentinel monitor").map(line -> line.argument(1)),
                            server.conf().named("replicaof").map(line -> line.argument(0)))
                    .distinct()
                    .flatMap(host -> at(server.workload().manifest().namespace(), host).stream())
                    .forEach(other -> join(server, other));
        }
        List<Server> redis = servers.stream()
                .filter(server -> !server.isSentinel() && isAlone(server))
                .toList();
        List<Server> sentinels = servers.stream().filter(Server::isSentinel).toList();
        sentinels.stream().filter(this::isAlone).forEach(sentinel -> joinClosest(sentinel, redis));
        // Replicas that follow nobody.
        redis.stream()
                .filter(server -> isAlone(server)
                        && REPLICA.matcher(server.workload().manifest().name()).find())
                .forEach(server -> joinClosest(server, sentinels));
    }

    /** Whether it is a Redis without Sentinel, or the other way round. */
    private boolean isAlone(Server server) {
        return groups.get(server.workload()).stream().allMatch(other -> other.isSentinel() == server.isSentinel());
    }

    /** Joins a server with the one in its namespace whose name is most like its own. */
    private void joinClosest(Server server, List<Server> others) {
        others.stream()
                .filter(other -> Manifests.sameNamespace(
                        server.workload().manifest().namespace(),
                        other.workload().manifest().namespace()))
                .min(Comparator.comparingInt(other -> SimilarWord.distance(
                        server.workload().manifest().name(),
                        other.workload().manifest().name())))
                .ifPresent(other -> join(server, other));
    }

    private void join(Server one, Server other) {
        List<Server> group = groups.get(one.workload());
        List<Server> others = groups.get(other.workload());
        if (group != others) {
            group.addAll(others);
            others.forEach(each -> groups.put(each.workload(), group));
        }
    }

    private static <K, V> void add(Map<K, List<V>> map, K key, V value) {
        map.computeIfAbsent(key, any -> new ArrayList<>()).add(value);
    }

    /** A rule about each release. */
    static Rule each(String id, BiConsumer<Release, Findings> check) {
        return Rule.each(id, input -> in(input).releases().stream(), check);
    }

    /** What a rule checks of some pods of a release. */
    interface ServerCheck {
        void accept(Server server, Release release, Findings findings);
    }

    /** A rule about the pods of each workload that run Redis. */
    static Rule eachRedis(String id, ServerCheck check) {
        return each(id, (release, findings) -> release.redis().forEach(each -> check.accept(each, release, findings)));
    }

    /** A rule about the pods of each workload that run Sentinel. */
    static Rule eachSentinel(String id, ServerCheck check) {
        return each(
                id, (release, findings) -> release.sentinels().forEach(each -> check.accept(each, release, findings)));
    }

    /** A rule about the pods of each workload that run Redis, and those that run Sentinel. */
    static Rule eachServer(String id, ServerCheck check) {
        return each(
                id, (release, findings) -> release.servers().forEach(each -> check.accept(each, release, findings)));
    }

    /** A rule about each workload that runs Redis or Sentinel. */
    static Rule eachWorkload(String id, BiConsumer<Workload, Findings> check) {
        return each(id, (release, findings) -> release.workloads().forEach(each -> check.accept(each, findings)));
    }

    /** A rule about each HAProxy. */
    static Rule eachHaproxy(String id, BiConsumer<HaproxyPods, Findings> check) {
        return Rule.each(id, input -> in(input).haproxies().stream(), check);
    }

    static Releases in(Input input) {
        return input.reading(Releases.class, Releases::new);
    }

    /** The workloads of all releases and HAProxies. */
    static Stream<Workload> workloads(Input input) {
        return Stream.concat(
                in(input).releases.stream().flatMap(release -> release.workloads().stream()),
                in(input).haproxies.stream().map(HaproxyPods::workload));
    }

    List<Release> releases() {
        return releases;
    }

    /** The containers that may be clients of Redis: those of other pods, without exporters of metrics. */
    static Stream<Container> clients(Input input) {
        Releases all = in(input);
        return input.workloads().stream()
                .filter(workload -> !all.byMember.containsKey(workload))
                .flatMap(workload -> workload.spec().containers().stream())
                .filter(container -> !container.image().contains("exporter"));
    }

    List<HaproxyPods> haproxies() {
        return haproxies;
    }

    /** The release that a server belongs to; empty for a Redis without Sentinel. */
    Optional<Release> of(Server server) {
        return Optional.ofNullable(byMember.get(server.workload()));
    }

    /** Whether these run the Redis servers of one release, or its Sentinels, and nothing else. */
    boolean areAlike(List<Workload> workloads) {
        Release release = byMember.get(workloads.get(0));
        return release != null
                && Stream.of(release.redis(), release.sentinels())
                        .map(servers -> servers.stream().map(Server::workload).toList())
                        .anyMatch(own -> own.containsAll(workloads));
    }

    /** The proxies that lead to a release. */
    List<HaproxyPods> proxiesOf(Release release) {
        return proxies.getOrDefault(release, List.of());
    }

    List<Manifest> services(Workload workload) {
        return services.getOrDefault(workload, List.of());
    }

    List<Manifest> budgets(Workload workload) {
        return budgets.getOrDefault(workload, List.of());
    }

    /** The servers that a host name leads to: those behind a Service, or a single pod. */
    List<Server> at(String namespace, String host) {
        String[] labels = host.split("\\.");
        if (labels.length == 0) {
            return List.of();
        }
        List<Server> servers = in(namespace, byService.getOrDefault(labels[0], List.of()));
        return servers.isEmpty()
                ? in(namespace, byWorkload.getOrDefault(labels[0].replaceAll("-\\d+$", ""), List.of()))
                : servers;
    }

    /** The servers whose pods read this ConfigMap. */
    List<Server> reading(String namespace, String configMap) {
        return in(namespace, byConfigMap.getOrDefault(configMap, List.of()));
    }

    private static List<Server> in(String namespace, List<Server> servers) {
        return servers.stream()
                .filter(server ->
                        Manifests.sameNamespace(server.workload().manifest().namespace(), namespace))
                .toList();
    }

    /** The files that the pods of a workload can read from ConfigMaps. */
    private List<ConfigText> texts(Workload workload) {
        Set<ConfigText> texts = new LinkedHashSet<>();
        for (Field volume : workload.spec().volumes()) {
            List<ConfigText> files = new ArrayList<>();
            for (String name : Reference.configMapsOf(volume)) {
                files.addAll(files(name, workload.manifest().namespace()));
            }
            texts.addAll(ConfigText.visible(files));
        }
        return List.copyOf(texts);
    }

    private List<ConfigText> files(String configMap, String namespace) {
        for (Manifest map : configMaps.getOrDefault(configMap, List.of())) {
            if (Manifests.sameNamespace(map.namespace(), namespace)) {
                return filesOf.computeIfAbsent(map, Releases::files);
            }
        }
        return List.of();
    }

    private static List<ConfigText> files(Manifest configMap) {
        return configMap.at("data").entries().entrySet().stream()
                .map(file -> ConfigText.of(file.getKey(), file.getValue()))
                .toList();
    }

    static Stream<String> configMapNames(Workload workload) {
        return workload.spec().volumes().stream()
                .flatMap(volume -> Reference.configMapsOf(volume).stream())
                .distinct();
    }
}
