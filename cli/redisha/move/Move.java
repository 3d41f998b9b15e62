package redisha.move;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.args.ClientType;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ClientKillParams;
import redis.clients.jedis.params.SetParams;
import redisha.capacity.schedule.ClusterSource;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;
import redisha.manifest.Selector;
import redisha.model.Release;
import redisha.redis.Await;
import redisha.redis.Connections;
import redisha.redis.RedisInfo;
import redisha.yaml.JsonWriter;
import redisha.yaml.Tree;
import redisha.yaml.YamlReader;

/**
 * Moves the clients of a Service from the Redis behind it to a new release. Each step can be repeated, and begins where the last
 * one ended: what was done is seen in the cluster.
 *
 * <p>The Service {@code NAME-old} leads to the old master for as long as the move takes. Its annotations have the ports that the
 * Service of the clients had before, and the settings of the old server.
 *
 * <p>Clients that ask a Sentinel for the master or use a server outside of the cluster cannot be led by a Service. They have to use
 * the new release before it takes over.
 */
public final class Move {
    private static final String PORTS = "redisha/ports";
    private static final String SETTINGS = "redisha/settings";

    /** The old server has everything, and must not copy the new release any more. */
    private static final String BACK = "redisha/back";

    private static final String GUARD = "split-brain-fix";
    private static final int REDIS_PORT = 6379;
    private static final int TIMEOUT = 5000;
    private static final int SWITCH_TIMEOUT = 30_000;
    private static final Duration PAUSE = Duration.ofMillis(500);

    private static final Duration MOMENT = Duration.ofMillis(100);

    /** Without any progress. */
    private static final Duration STALL = Duration.ofMinutes(3);

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** Every node learns within a second or two where a Service leads. */
    private static final Duration NODES_LEARN = Duration.ofSeconds(3);

    private final NamespaceClient client;
    private final String service;
    private final ClientService clients;
    private final Optional<URI> outside;
    private final String to;
    private final Await await;
    private final Consumer<String> progress;

    /** Held while clients could be left without a server that takes their writes. */
    private final ReentrantLock step = new ReentrantLock();

    /**
     * Changes nothing yet.
     *
     * @param service by which the clients know the old server, or {@code redis://HOST:PORT} outside of the cluster; with TLS
     *     {@code rediss}
     * @param to the name of the new release
     */
    public Move(NamespaceClient client, String service, String to, Await await, Consumer<String> progress) {
        this.client = client;
        this.service = service;
        this.clients = new ClientService(client, service);
        this.outside = service.contains(":") ? Optional.of(url(service)) : Optional.empty();
        this.to = to;
        this.await = await;
        this.progress = progress;
    }

    private static URI url(String text) {
        URI url = URI.create(text.matches("rediss?://[^/?#@]+") ? text + (text.matches(".*:\\d+") ? "" : ":6379") : "");
        if (url.getHost() == null) {
            throw new UserError(
                    "--source has to be redis://HOST:PORT, or rediss://HOST:PORT with TLS, without a password",
                    "redisha uses the password of the new release, which has to be the same.");
        }
        return url;
    }

    /** The values {@code join} of the new release. */
    public Map<String, Object> join() {
        return outside.<Map<String, Object>>map(
                        url -> Map.of("host", url.getHost(), "port", url.getPort(), "tls", OldServer.isSecure(url)))
                .orElseGet(() -> Map.of("host", oldHost(), "tls", old().speaksTls()));
    }

    private String oldHost() {
        return oldService() + "." + client.namespace() + ".svc";
    }

    private String oldService() {
        return service + "-old";
    }

    private Optional<Manifest> copy() {
        Optional<Manifest> copy = outside.isPresent() ? Optional.empty() : client.get(Kind.SERVICE, oldService());
        copy.filter(other -> !other.at("metadata", "annotations", PORTS).exists())
                .ifPresent(other -> {
                    throw new UserError(
                            "there is a Service " + oldService() + " that was not made by redisha move",
                            "redisha needs this name for the old server. Delete that Service or give it another name.");
                });
        return copy;
    }

    private OldServer old() {
        if (outside.isPresent()) {
            return OldServer.outside(outside.get(), release().access());
        }
        Manifest now = clients.get();
        OldServer old = OldServer.behind(client, leadsClients() ? copy().orElse(now) : now);
        if (old.pods().values().stream().anyMatch(pod -> LiveRelease.nameOf(pod).equals(to))) {
            throw new UserError(
                    "Service " + service + " leads to " + to + " already", "There is no old server to move.");
        }
        return old;
    }

    public boolean isOutside() {
        return outside.isPresent();
    }

    /** Whether clients keep their address. */
    public boolean leadsClients() {
        return outside.isEmpty() && !OldServer.isForSentinel(clients.get());
    }

    /** Where clients reach the new release, and through it the old master until the switch. */
    public String newAddress() {
        Manifest endpoint = endpoint(release());
        return endpoint.name() + ":"
                + endpoint.at("spec", "ports").items().get(0).at("port").plain();
    }

    private Optional<LiveRelease> find() {
        try {
            return Optional.of(LiveRelease.find(client, to, Runnable::run));
        } catch (UserError none) {
            return Optional.empty();
        }
    }

    private LiveRelease release() {
        return find().orElseThrow(() -> new UserError(
                "there is no release " + to + " in namespace " + client.namespace() + " yet",
                "Run the same command without --switch, --back and --finish first."));
    }

    /** Whether the new release runs already. */
    public boolean isInstalled() {
        return find().isPresent();
    }

    /**
     * Whether the new release has taken over.
     *
     * @throws UserError when the release is not for the old server
     */
    public boolean isOver() {
        Optional<LiveRelease> release = find();
        release.filter(found -> !joins(found) && !isLed(found)).ifPresent(this::refuse);
        return release.flatMap(this::master).isPresent();
    }

    private void refuse(LiveRelease other) {
        throw new UserError(
                "the release " + other.name() + " exists, and does not copy " + service,
                "Name a new release with --to, or the one that was made for this move.");
    }

    /** Its scripts connect to the old server, until {@link #finish}. */
    private boolean joins(LiveRelease release) {
        String host = outside.map(URI::getHost).orElseGet(this::oldHost);
        String options = "-h " + host + " -p " + outside.map(URI::getPort).orElse(REDIS_PORT) + " ";
        return release.configs().values().stream().anyMatch(text -> text.contains(options));
    }

    private boolean isLed(LiveRelease release) {
        return leadsClients() && clients.leadsTo(endpoint(release));
    }

    private Optional<LivePod> master(LiveRelease release) {
        return release.running(Program.REDIS).stream()
                .filter(pod -> info(release, pod, Program.REDIS)
                        .getOrDefault("role", "")
                        .equals("master"))
                .findFirst();
    }

    /** Of a member, or of the Redis to which a proxy leads; empty when it does not answer. */
    private Map<String, String> info(LiveRelease release, LivePod pod, Program program) {
        try (Jedis jedis = release.connections(client, TIMEOUT).redis(pod.name(), pod.port(program))) {
            return RedisInfo.parse(jedis.info()).fields();
        } catch (JedisException none) {
            return Map.of();
        }
    }

    /**
     * Installs the new release beside the old server.
     *
     * @param manifests of a release with the values {@link #join}
     * @throws UserError with everything that stands in the way; then nothing was changed
     */
    public void install(Release release, List<Manifest> manifests, ClusterSource cluster) {
        OldServer old = outside.map(url -> OldServer.outside(url, Obstacles.access(client, release, manifests)))
                .orElseGet(this::old);
        Optional<Manifest> led = leadsClients() ? Optional.of(clients.get()) : Optional.empty();
        new Obstacles(client, led, old, release, manifests).check(cluster);
        follow(old);
        apply(manifests);
    }

    /** Leads the new release to the present master of the old set, which may be another one since a failover. */
    public void follow() {
        follow(old());
    }

    private void follow(OldServer old) {
        Optional<Manifest> copy = copy();
        if (outside.isPresent()) {
            return;
        } else if (copy.isEmpty()) {
            apply(List.of(copyOf(old)));
        } else if (!copy.get().at("spec", "selector").texts().equals(old.selector())) {
            client.change(copy.get(), Service.class, each -> each.getSpec().setSelector(old.selector()));
        }
    }

    /** The Service that goes on leading to the old server. */
    private Manifest copyOf(OldServer old) {
        Map<String, Object> metadata = new LinkedHashMap<>();
        metadata.put("name", oldService());
        metadata.put(
                "annotations",
                Map.of(
                        PORTS,
                        JsonWriter.compact(clients.get().at("spec", "ports").tree()),
                        SETTINGS,
                        JsonWriter.compact(old.settings())));
        Map<String, Object> port = new LinkedHashMap<>();
        port.put("port", (long) REDIS_PORT);
        port.put("targetPort", (long) old.front().port());
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("selector", old.selector());
        spec.put("ports", List.of(port));
        Map<String, Object> copy = new LinkedHashMap<>();
        copy.put("apiVersion", "v1");
        copy.put("kind", "Service");
        copy.put("metadata", metadata);
        copy.put("spec", spec);
        return new Manifest(oldService(), (Tree.Mapping) tree(JsonWriter.compact(copy)));
    }

    private static Tree tree(String json) {
        return YamlReader.read("", json).get(0);
    }

    private void apply(List<Manifest> manifests) {
        apply(manifests, false);
    }

    /** @param onlyAsk whether the cluster would accept them */
    private void apply(List<Manifest> manifests, boolean onlyAsk) {
        for (Manifest manifest : manifests) {
            client.apply(manifest, onlyAsk);
        }
    }

    /** Waits until the new release has all data and every new write. */
    public void awaitCopy() {
        String state = copying();
        while (!state.isEmpty()) {
            String before = state;
            progress.accept(state);
            try {
                await.until("the copy goes on", STALL, () -> {
                    await.sleep(PAUSE);
                    return copying().equals(before) ? before : "";
                });
            } catch (Await.TimedOut stall) {
                throw new UserError(
                        to + " does not get on: " + stall.seen() + why(),
                        "Clients still use the old server. 'redisha status " + to + " -n " + client.namespace()
                                + "' shows more. Then run the same command again.");
            }
            state = copying();
        }
    }

    /** What is not there yet; empty when the new release is ready to take over. */
    private String copying() {
        Optional<LiveRelease> release = find();
        if (release.isEmpty()) {
            return "its pods are created";
        }
        for (LivePod pod : release.get().pods()) {
            Map<String, String> info = pod.runs(Program.REDIS) ? info(release.get(), pod, Program.REDIS) : Map.of();
            // A pod is still ready for some seconds after it has lost its link.
            if (!pod.ready() || "down".equals(info.get("master_link_status"))) {
                long total = Long.parseLong(info.getOrDefault("master_sync_total_bytes", "0"));
                long read = Long.parseLong(info.getOrDefault("master_sync_read_bytes", "0"));
                return pod.name() + " "
                        + (total > 0
                                ? "copies the data, " + 100 * read / total + " % of " + total + " bytes"
                                : "is " + (pod.state().equals("Running") ? "not ready" : pod.state()));
            }
        }
        long wanted = release.get().workloads().stream()
                .mapToLong(workload -> workload.at("spec", "replicas").integerOr(1))
                .sum();
        return release.get().pods().size() < wanted ? "more pods are created" : "";
    }

    /** The last line of the first member about its copy. */
    private String why() {
        return find().stream()
                .flatMap(release -> release.running(Program.REDIS).stream().limit(1))
                .flatMap(pod -> client.log(
                                pod.name(),
                                pod.container(Program.REDIS).orElseThrow().name(),
                                20)
                        .lines())
                .filter(line -> line.matches(".*(MASTER|SYNC|sync|RDB|space).*"))
                .reduce((first, last) -> last)
                .map(line -> " (" + line.strip() + ")")
                .orElse("");
    }

    /**
     * The new release takes over. Until its first member becomes master, everything can be undone.
     *
     * @param force also when another program manages the Service of the clients, or some do not use the new release yet
     */
    public void change(boolean force) {
        LiveRelease release = release();
        boolean over = master(release).isPresent();
        checkUsed(release);
        if (leadsClients()) {
            clients.lead(endpoint(release), newAddress(), force);
        }
        if (!over) {
            OldServer old = old();
            if (!leadsClients() && !force) {
                checkClients(release, old);
            }
            awaitProxies(release, old.info().get("run_id"), "every HAProxy leads to the old server");
            await.sleep(NODES_LEARN);
            step.lock();
            try {
                progress.accept("writes pause");
                old.hold();
                takeOver(release.running(Program.REDIS).get(0));
            } catch (UserError e) {
                if (master(release).isEmpty()) {
                    old.release(settings(copy()));
                }
                throw e;
            } finally {
                step.unlock();
            }
        }
        LivePod master = master(release).orElseThrow(this::noMaster);
        awaitProxies(
                release, info(release, master, Program.REDIS).get("run_id"), "every HAProxy leads to " + master.name());
        until("a write arrives", () -> write(release));
    }

    private UserError noMaster() {
        return new UserError(
                "the release " + to + " has no master at the moment",
                "'redisha status " + to + " -n " + client.namespace()
                        + "' shows more. Run the same command again when it has one.");
    }

    /** Returns when nothing is half done: the process must not end before. */
    public void awaitStep() {
        step.lock();
    }

    /** Of the old server, before the move. */
    private static Map<String, String> settings(Optional<Manifest> copy) {
        return copy.map(service ->
                        tree(service.at("metadata", "annotations", SETTINGS).textOr("{}")))
                .map(settings -> new Manifest("", (Tree.Mapping) settings).at().texts())
                .orElse(Map.of());
    }

    /** Who still has the old address would stay with the old server. */
    private void checkClients(LiveRelease release, OldServer old) {
        Map<String, String> names = new TreeMap<>();
        client.list(Kind.POD).forEach(pod -> names.put(LivePod.of(pod).address(), "pod " + pod.name()));
        Stream.concat(release.pods().stream(), old.pods().values().stream())
                .forEach(pod -> names.put(pod.address(), ""));
        // On the way out of the cluster, addresses are translated.
        release.running(Program.HAPROXY).stream()
                .flatMap(proxy -> addresses(clientInfo(release, proxy)))
                .forEach(address -> names.put(address, ""));
        addresses(old.ask("CLIENT", "INFO").get(0)).forEach(address -> names.put(address, ""));
        String others = addresses(old.ask("CLIENT", "LIST", "TYPE", "NORMAL").get(0))
                .filter(address -> !address.matches("127\\..*|\\[::1]"))
                .map(address -> names.getOrDefault(address, address))
                .filter(name -> !name.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            throw new UserError(
                    "not all clients use " + newAddress() + " yet: " + others,
                    "It leads to the old master until the switch. Change the address there and run the same command again,"
                            + " or give --force to leave these clients behind.");
        }
    }

    private static Stream<String> addresses(String clients) {
        return Pattern.compile(" addr=(\\S+):\\d+ ").matcher(clients).results().map(address -> address.group(1));
    }

    private String clientInfo(LiveRelease release, LivePod proxy) {
        try (Jedis jedis = release.connections(client, TIMEOUT).redis(proxy.name(), proxy.port(Program.HAPROXY))) {
            return jedis.clientInfo();
        } catch (JedisException older) {
            return "";
        }
    }

    /** Whether clients were led back since it took over. Then both have writes that the other lacks. */
    public boolean isBack() {
        LiveRelease release = release();
        boolean ended =
                copy().map(Move::isLeft).orElseGet(() -> outside.isEmpty() && joins(release) && !isLed(release));
        return master(release).filter(pod -> ended || isShut(release, pod)).isPresent();
    }

    private static boolean isLeft(Manifest copy) {
        return copy.at("metadata", "annotations", BACK).exists();
    }

    /** Whether it refuses writes. */
    private boolean isShut(LiveRelease release, LivePod master) {
        try (Jedis jedis = release.connections(client, TIMEOUT).redis(master.name(), master.port(Program.REDIS))) {
            return jedis.configGet(OldServer.REPLICAS).containsValue(OldServer.NEVER);
        }
    }

    private void checkUsed(LiveRelease release) {
        if (isBack()) {
            throw new UserError(
                    "the release " + release.name()
                            + " took over once, and then clients were led back to the old server",
                    "Each has writes that the other lacks. To move again, name a new release with --to.");
        }
    }

    private void until(String expected, Supplier<String> missing) {
        try {
            await.until(expected, LIMIT, missing);
        } catch (Await.TimedOut late) {
            throw new UserError(
                    late.getMessage(),
                    "'redisha status " + to + " -n " + client.namespace()
                            + "' shows more. Run the same command again when this is settled.");
        }
    }

    private void awaitProxies(LiveRelease release, String runId, String expected) {
        until(expected, () -> release.running(Program.HAPROXY).stream()
                .filter(proxy -> !info(release, proxy, Program.HAPROXY)
                        .getOrDefault("run_id", "")
                        .equals(runId))
                .findFirst()
                .map(proxy -> proxy.name() + " does not")
                .orElse(""));
    }

    /** The guard of the first member does it, so that it does not depend on the connection from here. */
    private void takeOver(LivePod first) {
        String command =
                "touch /data/conf/switch; while [ -e /data/conf/switch ]; do sleep 0.1; done; [ -e /data/last-master ]";
        Output output = client.exec(first.name(), GUARD, SWITCH_TIMEOUT, "sh", "-c", command);
        if (output.exitCode() != 0) {
            throw new UserError(
                    "the new release did not take over: "
                            + (output.exitCode() < 0
                                    ? output.err()
                                    : client.log(first.name(), GUARD, 1).strip()),
                    "Unless it says otherwise, clients still use the old server. Run the same command again.");
        }
    }

    private String write(LiveRelease release) {
        LivePod proxy = release.running(Program.HAPROXY).get(0);
        Connections connections = release.connections(client, TIMEOUT);
        try (Jedis jedis = connections.redis(proxy.name(), proxy.port(Program.HAPROXY))) {
            return "OK"
                            .equals(jedis.set(
                                    "redisha-move", "1", SetParams.setParams().ex(1)))
                    ? ""
                    : "no answer";
        } catch (JedisException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private Manifest endpoint(LiveRelease release) {
        return release.endpoint()
                .orElseThrow(() -> new UserError(
                        "the release " + to + " has no Service for HAProxy",
                        "Set haproxy.enabled: true in its values."));
    }

    /** Whether the old server can take over what the new release has written. */
    public boolean keepsWrites() {
        LiveRelease release = release();
        Map<String, String> old = old().info();
        return release.running(Program.REDIS).stream()
                .map(pod -> info(release, pod, Program.REDIS))
                .filter(info -> !info.isEmpty())
                .allMatch(info -> Obstacles.reads(old, info));
    }

    /**
     * Leads clients to the old server again. The new release takes no more writes. What it has written stays there alone, unless
     * {@link #keepsWrites}.
     *
     * @param force also when another program manages the Service of the clients, or the new release has lost its master
     */
    public void back(boolean force) {
        OldServer old = old();
        Optional<Manifest> copy = copy();
        if (copy.isEmpty() && !old.isShut()) {
            // It was done before.
            return;
        }
        Optional<LiveRelease> release = find();
        release.ifPresent(this::awaitGuard);
        Optional<LivePod> master = release.flatMap(this::master);
        boolean over = copy.filter(Move::isLeft).isEmpty() && (master.isPresent() || old.isShut());
        if (over && !force && release.isPresent()) {
            checkServers(old, release.get(), master);
        }
        Optional<Manifest> led = copy.filter(service -> leadsClients());
        led.ifPresent(service -> clients.checkBack(service.at("spec", "selector"), force));
        Supplier<Jedis> connection = () -> release.get()
                .connections(client, TIMEOUT)
                .redis(master.get().name(), master.get().port(Program.REDIS));
        CopyBack writes = new CopyBack(old, connection, await, progress);
        boolean kept = over && master.isPresent() && keepsWrites();
        if (kept) {
            writes.follow();
        }
        step.lock();
        try {
            if (kept) {
                writes.takeOver();
            } else if (over && master.isPresent()) {
                onMaster(connection, jedis -> jedis.configSet(OldServer.REPLICAS, OldServer.NEVER));
            }
            copy.filter(service -> over)
                    .ifPresent(service -> client.change(service, Service.class, each -> each.getMetadata()
                            .getAnnotations()
                            .put(BACK, "true")));
            led.ifPresent(service -> clients.select(
                    service.at("spec", "selector"),
                    tree(service.at("metadata", "annotations", PORTS).textOrEmpty())));
            old.release(settings(copy));
            if (master.isPresent()) {
                // Another master of the release would keep the old server from taking writes.
                copy.ifPresent(service -> client.delete(Kind.SERVICE, oldService()));
                onMaster(connection, this::sendClientsAway);
            }
        } finally {
            step.unlock();
        }
    }

    /** The guard of the first member may be at it, since an earlier command was killed. */
    private void awaitGuard(LiveRelease release) {
        String command = "i=0; while [ -e /data/conf/switch ] && [ $((i += 1)) -lt 200 ]; do sleep 0.1; done;"
                + " rm -f /data/conf/switch";
        release.running(Program.REDIS).stream()
                .limit(1)
                .forEach(first -> client.exec(first.name(), GUARD, SWITCH_TIMEOUT, "sh", "-c", command));
    }

    /** @throws UserError unless it is clear which of both has the newest data */
    private void checkServers(OldServer old, LiveRelease release, Optional<LivePod> master) {
        if (master.isEmpty()) {
            throw new UserError(
                    "the release " + to + " has no master at the moment, whose data the old server could copy",
                    "Run the same command again when it has one. If it is lost, give --force: clients get the data of the"
                            + " moment of the switch.");
        } else if (!old.isShut() && !isShut(release, master.get())) {
            throw new UserError(
                    "the old server takes writes at the moment, since it has restarted",
                    "The release " + to + " ends that within a minute. Then run the same command again.");
        }
    }

    private static void onMaster(Supplier<Jedis> connection, Consumer<Jedis> what) {
        try (Jedis jedis = connection.get()) {
            what.accept(jedis);
        } catch (JedisException e) {
            throw new UserError(
                    "the master of the new release does not answer: " + e.getMessage(),
                    "It has to refuse writes while clients go back. Run the same command again.");
        }
    }

    /** Some of them come again until every node knows where the Service leads now. */
    private void sendClientsAway(Jedis master) {
        for (Duration spent = Duration.ZERO; spent.compareTo(NODES_LEARN) < 0; spent = spent.plus(MOMENT)) {
            master.clientKill(ClientKillParams.clientKillParams().type(ClientType.NORMAL));
            await.sleep(MOMENT);
        }
        master.clientUnpause();
    }

    /** @throws UserError unless clients use the new release */
    public void checkOver() {
        LiveRelease release = release();
        // Without that Service, the old server was stopped before, and the release does not join it any more.
        if (copy().isPresent() && !joins(release)) {
            refuse(release);
        } else if (master(release).isEmpty()) {
            throw new UserError(
                    to + " has not taken over yet, or has no master", "Run the same command with --switch first.");
        }
        checkUsed(release);
    }

    /**
     * Stops the old server.
     *
     * @param manifests of the release, which no longer joins
     */
    public void finish(List<Manifest> manifests) {
        checkOver();
        apply(manifests, true);
        Optional<Manifest> copy = copy();
        Collection<LivePod> old =
                copy.filter(this::runs).isPresent() ? old().pods().values() : List.of();
        for (Kind kind : List.of(Kind.DEPLOYMENT, Kind.STATEFUL_SET)) {
            client.list(kind).stream()
                    .filter(workload -> old.stream().anyMatch(pod -> Selector.of(workload.at("spec", "selector"))
                            .matches(pod.labels())))
                    .forEach(workload -> client.change(
                            workload, GenericKubernetesResource.class, each -> each.<Map<String, Object>>get("spec")
                                    .put("replicas", 0)));
        }
        copy.ifPresent(client::delete);
        apply(manifests);
        awaitCopy();
    }

    /** Whether the old server has not been stopped by somebody else. */
    private boolean runs(Manifest copy) {
        Selector selector = Selector.ofLabels((leadsClients() ? copy : clients.get()).at("spec", "selector"));
        return client.list(Kind.POD).stream()
                .anyMatch(pod -> selector.matches(LivePod.of(pod).labels()));
    }
}
