package redisha.move;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.live.Credentials;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Selector;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;
import redisha.redis.RedisClient;
import redisha.redis.RedisFailure;
import redisha.redis.RedisInfo;

/** Finds the master behind a Service, which routes to its pod, to proxies, or to members whose Sentinels clients ask for it. */
final class OldServerSearch {
    private static final String HISTORY = "master_replid";

    private final NamespaceClient client;
    private final Servers servers;
    private final ClientService service;
    private final Map<String, String> selector;
    private final List<LivePod> selected;
    private Connections connections;

    /** @param selector that the Service had before the move */
    OldServerSearch(NamespaceClient client, Servers servers, ClientService service, Map<String, String> selector) {
        this.client = client;
        this.servers = servers;
        this.service = service;
        this.selector = selector;
        selected = client.list(Kind.POD).stream()
                .map(LivePod::of)
                .filter(pod -> !selector.isEmpty() && new Selector(selector, List.of()).matches(pod.labels()))
                .sorted(Comparator.comparing(LivePod::name))
                .toList();
    }

    List<LivePod> selected() {
        return selected;
    }

    List<LivePod> running() {
        return running(selected);
    }

    private static List<LivePod> running(List<LivePod> pods) {
        return pods.stream().filter(pod -> pod.state().equals("Running")).toList();
    }

    /**
     * @param known its pods with the master first, if they were recorded. While it copies the data back, no pod is a master.
     * @throws UserError when there is no master, or several
     */
    OldServer find(List<String> known) {
        LivePod first = running().stream()
                .filter(pod -> pod.runs(Program.REDIS) || pod.runs(Program.HAPROXY))
                .findFirst()
                .orElseThrow(() -> notOne("no running pod of Redis or HAProxy"));
        boolean proxied = !first.runs(Program.REDIS);
        Program program = proxied ? Program.HAPROXY : Program.REDIS;
        LiveRelease release = LiveRelease.find(client, first.name(), Runnable::run);
        // The release may have other servers with other passwords. It also knows one that is written in a
        // configuration.
        RedisAccess own = proxied ? release.access() : Credentials.of(client, first);
        boolean alone = release.running(Program.REDIS).size() == 1;
        connections = new Connections(alone ? release.access() : own, servers.timeout(), client::connect);
        List<LivePod> candidates = running(release.running(Program.REDIS));
        List<LivePod> members = known.stream()
                .flatMap(name -> candidates.stream().filter(pod -> pod.name().equals(name)))
                .toList();
        if (members.isEmpty() || !members.get(0).name().equals(known.get(0))) {
            members = sharingHistory(servers.of(connections, first, program).info(), candidates);
        }
        if (members.isEmpty()) {
            throw notOne("no Redis of the release " + release.name());
        } else if (!proxied) {
            checkAllAreMembers(members);
        }
        LivePod master = members.get(0);
        return assemble(
                release,
                members,
                proxied || !service.isForSentinel()
                        ? front(selector, first, program)
                        : front(Map.of(LiveRelease.POD_NAME, master.name()), master, Program.REDIS));
    }

    private void checkAllAreMembers(List<LivePod> members) {
        List<String> names = members.stream().map(LivePod::name).toList();
        if (!running().stream().map(LivePod::name).allMatch(names::contains)
                || running().size() > 1 && !service.isForSentinel()) {
            throw notOne(running().size() + " pods that are not all in sync with one master");
        }
    }

    /** All members of a set have the same history of writes, which no other Redis of the release has. The master is first. */
    private List<LivePod> sharingHistory(RedisInfo front, List<LivePod> candidates) {
        Map<String, Long> ranks = new HashMap<>();
        for (LivePod pod : candidates) {
            unlessForeign(() -> redis(pod).info())
                    .filter(info -> info.field(HISTORY).equals(front.field(HISTORY)))
                    .ifPresent(info ->
                            ranks.put(pod.name(), info.isMaster() ? Long.MAX_VALUE : info.number("connected_slaves")));
        }
        return candidates.stream()
                .filter(pod -> ranks.containsKey(pod.name()))
                .sorted(Comparator.comparing(pod -> -ranks.get(pod.name())))
                .toList();
    }

    /** Empty for a server with another password, which belongs to something else. */
    private static <T> Optional<T> unlessForeign(Supplier<T> question) {
        try {
            return Optional.of(question.get());
        } catch (RedisFailure failure) {
            if (failure.isWrongLogin()) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    private OldServer assemble(LiveRelease release, List<LivePod> members, OldServer.Front front) {
        Map<String, LivePod> pods = new LinkedHashMap<>();
        Stream.concat(members.stream(), running().stream()).forEach(pod -> pods.put(pod.name(), pod));
        RedisClient master = redis(members.get(0));
        String id = master.info().field("run_id");
        List<OldServer.Watcher> watchers = new ArrayList<>();
        for (LivePod pod : running(release.running(Program.SENTINEL))) {
            RedisClient sentinel = servers.of(connections, pod, Program.SENTINEL);
            for (Map<String, String> group : unlessForeign(
                            () -> sentinel.call("SENTINEL MASTERS", Jedis::sentinelMasters))
                    .orElse(List.of())) {
                if (id.equals(group.get("runid"))) {
                    watchers.add(new OldServer.Watcher(sentinel, group.get("name"), group.get("quorum")));
                    pods.put(pod.name(), pod);
                }
            }
        }
        return new OldServer(
                "pod " + members.get(0).name(),
                master,
                members.stream().skip(1).map(this::redis).toList(),
                watchers,
                List.copyOf(pods.values()),
                front);
    }

    private OldServer.Front front(Map<String, String> labels, LivePod pod, Program program) {
        int port = pod.port(program);
        return new OldServer.Front(
                labels,
                port,
                connections.tlsPorts().getOrDefault(pod.name() + ":" + port, false),
                connections.access());
    }

    private RedisClient redis(LivePod pod) {
        return servers.of(connections, pod, Program.REDIS);
    }

    private UserError notOne(String found) {
        return new UserError(
                "Service " + service.name() + " routes to " + found,
                "Name the Service by which applications reach the master, its HAProxy or its Sentinels. If a pod is restarting, try again.");
    }
}
