package redisha.live;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.Permissions;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.PodSpec;
import redisha.manifest.Selector;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;
import redisha.redis.RedisConf;

/**
 * A release of Redis with Sentinel that runs in a cluster: one of redisha, of the redis-ha chart, or another whose labels,
 * images and ports tell what it is.
 *
 * @param name what its pods have in the label {@code release} or {@code app.kubernetes.io/instance}
 * @param pods all of them, by name
 * @param workloads its StatefulSets, Deployments and DaemonSets
 * @param services those for its pods
 * @param endpoints the ready ones of each Service in the namespace; empty when they may not be listed
 * @param configs the texts of the ConfigMaps that members mount, by {@code ConfigMap/key}
 * @param access what clients need; connections to a pod are opened by its name
 */
public record LiveRelease(
        String name,
        String namespace,
        List<LivePod> pods,
        List<Manifest> workloads,
        List<Manifest> services,
        Map<String, List<Endpoint>> endpoints,
        Map<String, String> configs,
        RedisAccess access) {
    private static final List<String> LABELS = List.of("release", "app.kubernetes.io/instance");
    private static final int REDIS_PORT = 6379;
    public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    /** An address to which a Service leads, and the EndpointSlice that says so. */
    public record Endpoint(String address, String slice) {
        /** The ready ones, by their Service. */
        public static Map<String, List<Endpoint>> of(List<Manifest> slices) {
            Map<String, List<Endpoint>> endpoints = new TreeMap<>();
            for (Manifest slice : slices) {
                String service = slice.at("metadata", "labels", "kubernetes.io/service-name")
                        .textOrEmpty();
                List<Endpoint> ready = endpoints.computeIfAbsent(service, name -> new ArrayList<>());
                slice.at("endpoints").items().stream()
                        .filter(each -> !each.at("conditions", "ready").isFalse())
                        .map(each -> each.at("addresses").words().stream()
                                .findFirst()
                                .orElse(""))
                        .forEach(address -> ready.add(new Endpoint(address, slice.name())));
            }
            return endpoints;
        }
    }

    /**
     * Finds a release.
     *
     * @param wanted its name, or that of one of its pods; empty when there is only one
     * @param parallel runs several requests at the same time
     * @throws UserError when there is none, or several and no name, or a part of it cannot be read
     */
    public static LiveRelease find(NamespaceClient client, String wanted, Executor parallel) {
        return find(client, wanted, parallel, Permissions.required());
    }

    /** The same, without the parts for which an optional permission is missing. */
    public static LiveRelease find(NamespaceClient client, String wanted, Executor parallel, Permissions permissions) {
        Map<String, List<LivePod>> releases = PodGroups.releases(client.list(Kind.POD));
        String name = PodGroups.choose(client, wanted, releases);
        return new ReleaseReader(client, permissions, parallel).read(name, releases.get(name));
    }

    /** The release of exactly this name; empty only when the pods were listed and none belongs to it. */
    public static Optional<LiveRelease> named(NamespaceClient client, String name, Executor parallel) {
        return Optional.ofNullable(PodGroups.releases(client.list(Kind.POD)).get(name))
                .map(pods -> new ReleaseReader(client, Permissions.required(), parallel).read(name, pods));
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

    /** Whether a workload makes the proxies of a release. An application beside it may have a HAProxy for other things. */
    static boolean isProxyOf(String release, Manifest workload) {
        Field template = workload.at("spec", "template");
        LivePod pod = new LivePod(workload, new PodSpec(template.at("spec")));
        return LABELS.stream()
                        .map(template.at("metadata", "labels").texts()::get)
                        .anyMatch(release::equals)
                && pod.container(Program.HAPROXY).stream()
                        .flatMap(container -> container.ports().stream())
                        .anyMatch(port ->
                                port.name().contains("redis") || port.number().orElse(0) == REDIS_PORT);
    }

    /** Whether it has a workload for proxies, and no pod of it. */
    public boolean lacksProxies() {
        return running(Program.HAPROXY).isEmpty() && workloads.stream().anyMatch(each -> isProxyOf(name, each));
    }

    /** The objects whose selector takes one of the pods. */
    static List<Manifest> selecting(List<LivePod> pods, List<Manifest> objects, String... selector) {
        return objects.stream()
                .filter(object -> !object.at(selector).isEmptyOrAbsent())
                .filter(object -> pods.stream()
                        .anyMatch(pod -> Selector.ofLabels(object.at(selector)).matches(pod.labels())))
                .toList();
    }

    /**
     * Connections to its pods through the API server; addresses are names of pods.
     *
     * @param timeout milliseconds to wait for a connection, and for each answer
     */
    public Connections connections(NamespaceClient client, int timeout) {
        return new Connections(access, timeout, client::connect);
    }

    /** The redis.conf of the members; empty when no ConfigMap has one. */
    public RedisConf redisConf() {
        return RedisConf.parse(config("redis.conf"));
    }

    /** The text of a file that the members mount; empty when no ConfigMap has it. */
    public String config(String key) {
        return configs.entrySet().stream()
                .filter(file -> file.getKey().endsWith("/" + key))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining("\n"));
    }

    /** The pods that run a program. */
    public List<LivePod> running(Program program) {
        return pods.stream().filter(pod -> pod.runs(program)).toList();
    }

    /** The StatefulSet, Deployment or DaemonSet of a pod. */
    public Optional<Manifest> workload(LivePod pod) {
        // During a change of haproxy.kind, a Deployment and a DaemonSet can have the same selector.
        return selecting(List.of(pod), workloads, "spec", "selector", "matchLabels").stream()
                .filter(workload -> workload.kind().equals("DaemonSet") == pod.isOfDaemonSet())
                .findFirst();
    }

    /** How many pods a workload should have; for a DaemonSet, its controller counts the nodes. */
    public static int wantedPods(Manifest workload) {
        return workload.kind().equals("DaemonSet")
                ? workload.at("status", "desiredNumberScheduled").integerOr(1)
                : workload.at("spec", "replicas").integerOr(1);
    }

    /** How many pods a workload has fewer than it should. */
    public long missingPods(Manifest workload) {
        long there = pods.stream()
                .filter(pod -> workload(pod).filter(workload::equals).isPresent())
                .count();
        return Math.max(0, wantedPods(workload) - there);
    }

    /** The Service that gives one member an address that stays. */
    public Optional<Manifest> announceService(String pod) {
        return services.stream()
                .filter(service ->
                        service.at("spec", "selector", POD_NAME).textOrEmpty().equals(pod))
                .findFirst();
    }

    /** Those of both families, IPv6 first. A headless Service has none. */
    public static List<String> addressesOf(Manifest service) {
        return Stream.concat(
                        service.at("spec", "clusterIP").text().stream(),
                        service.at("spec", "clusterIPs").words().stream())
                .filter(address -> !address.isEmpty() && !address.equals("None"))
                .distinct()
                .sorted(Comparator.comparing(address -> !address.contains(":")))
                .toList();
    }

    /** By which the other members know a pod. */
    public String announcedAddress(LivePod pod) {
        return announceService(pod.name())
                .flatMap(service -> addressesOf(service).stream().findFirst())
                .orElse(pod.address());
    }

    /** Whether an address or a host name is that of a pod, or of its announce Service. */
    public boolean isAt(LivePod pod, String address) {
        String host = address + ".";
        boolean isElsewhere = host.contains(".svc.") && !host.contains("." + namespace + ".svc.");
        return !address.isEmpty()
                && !isElsewhere
                && (pod.addresses().contains(address)
                        || host.startsWith(pod.name() + ".")
                        || announceService(pod.name())
                                .filter(service ->
                                        addressesOf(service).contains(address) || host.startsWith(service.name() + "."))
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
