package redisha.status;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import redisha.capacity.schedule.Node;
import redisha.cluster.NamespaceClient.Permission;
import redisha.live.BackupSchedule;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.manifest.PodSpec;

/**
 * A release and all that its pods said at one moment.
 *
 * @param answers by pod
 * @param noNode why pods are Pending
 * @param lostNodes the nodes that are not ready, by the pods on them
 * @param warnings the last warning of Kubernetes about each pod and workload, by its name
 * @param nodes those of the cluster; they are read only if the Service of the proxies keeps clients in their zone
 * @param claims those of the members, by name
 * @param backups empty when there are no scheduled ones, or they may not be read
 * @param owners of the addresses that the release uses and that no member has, as far as they may be read
 * @param missing permissions without which the rest is not known
 * @param now seconds since 1970
 * @param steady for how many seconds all have had the same roles, and as many pods have been missing
 */
public record Observation(
        LiveRelease release,
        Map<String, Answers> answers,
        Map<String, NoNode> noNode,
        Map<String, String> lostNodes,
        Map<String, String> warnings,
        List<Node> nodes,
        Map<String, Manifest> claims,
        Optional<BackupSchedule> backups,
        Map<String, Owner> owners,
        Set<Permission> missing,
        long now,
        long steady) {

    /** Seconds without an answer after which a program hangs. */
    static final int PATIENCE = 10;

    /**
     * Why a pod finds no node.
     *
     * @param sentence of the scheduler
     * @param opened the cordoned node that would take it; empty when there is none
     */
    public record NoNode(String sentence, String opened) {}

    /** Whether clients can write through the endpoint, and why not; both empty when that is not known. */
    public record Writes(Optional<Boolean> taken, String reason) {
        private static Writes no(String reason) {
            return new Writes(Optional.of(false), reason);
        }
    }

    Observation with(Map<String, Owner> found) {
        return new Observation(
                release, answers, noNode, lostNodes, warnings, nodes, claims, backups, found, missing, now, steady);
    }

    public Answers of(LivePod pod) {
        return answers.get(pod.name());
    }

    public Pair pair() {
        return new Pair(this);
    }

    public List<LivePod> members() {
        return release.running(Program.REDIS);
    }

    public List<LivePod> sentinels() {
        return release.running(Program.SENTINEL);
    }

    public List<LivePod> proxies() {
        return release.running(Program.HAPROXY);
    }

    /** Whether a program does not answer, although its pod runs and its node is not known to be lost. */
    boolean isSilent(LivePod pod, String what) {
        return runs(pod, what) && of(pod).silence().containsKey(what);
    }

    /** A Sentinel goes on while the Redis beside it crashes. */
    boolean runs(LivePod pod, String what) {
        boolean isBesideCrash = what.equals("sentinel")
                && !pod.state().equals("Terminating")
                && ContainerStatus.of(pod, Program.SENTINEL)
                        .filter(ContainerStatus::isRunning)
                        .isPresent();
        return (pod.state().equals("Running") || isBesideCrash) && !lostNodes.containsKey(pod.name());
    }

    /** Whether its StatefulSet would make the pod from another template now. */
    boolean isOutdated(LivePod pod) {
        return release.workload(pod)
                .flatMap(workload -> workload.at("status", "updateRevision").text())
                .filter(revision -> !revision.equals(pod.labels().getOrDefault("controller-revision-hash", revision)))
                .isPresent();
    }

    /** Whether a pod is known to be of redisha. One that waits for its turn may be of the chart from which the release was adopted. */
    boolean isOfRedisha(LivePod pod) {
        return !isOutdated(pod)
                && release.workload(pod)
                        .filter(workload -> workload.at("metadata", "annotations", "redisha.dev/version")
                                .exists())
                        .isPresent();
    }

    /** The ids of the Sentinels that the pods and their template provide for, also of those that do not run. */
    Stream<String> sentinelIds() {
        return Stream.concat(
                        release.pods().stream().map(LivePod::spec),
                        release.workloads().stream().map(each -> new PodSpec(each.at("spec", "template", "spec"))))
                .flatMap(spec -> spec.allContainers().stream())
                .flatMap(container -> container.at("env").items().stream())
                .filter(variable -> variable.at("name").textOrEmpty().startsWith("SENTINEL_ID_"))
                .map(variable -> variable.at("value").textOrEmpty())
                .distinct();
    }

    /** Whether to look again, because something has not answered and it is too early to say that it hangs. */
    public boolean isUndecided() {
        boolean mayHang = members().stream()
                .map(this::of)
                .anyMatch(each -> !each.waitingForDisk(0).isEmpty()
                        && each.waitingForDisk(DiskWaits.HANGS).isEmpty());
        return mayHang
                || proxies().stream().anyMatch(proxy -> of(proxy).setting(FailedHandshakes.UNDECIDED) > 0)
                || release.pods().stream().anyMatch(pod -> of(pod).silence().entrySet().stream()
                        .anyMatch(each -> each.getValue() < PATIENCE
                                && (isSilent(pod, each.getKey())
                                        || each.getKey().equals("log") && !lostNodes.containsKey(pod.name()))));
    }

    /** Whether a workload lacks pods although its controller has no other pod to wait for. */
    boolean isShortOfPods(Manifest workload) {
        int settled = workload.at("spec", "minReadySeconds").integerOr(0) + PATIENCE;
        return release.missingPods(workload) > 0
                && release.pods().stream()
                        .filter(pod -> release.workload(pod).equals(Optional.of(workload)))
                        .allMatch(pod -> pod.ready()
                                && !pod.state().equals("Terminating")
                                && secondsSince(pod.condition("Ready").at("lastTransitionTime")) > settled);
    }

    /** The member that has an address: its own, that of its announce Service, or the one that it still announces. */
    public Optional<LivePod> at(String address) {
        return members().stream()
                .filter(pod -> release.isAt(pod, address))
                .findFirst()
                .or(() -> members().stream()
                        .filter(pod -> !address.isEmpty()
                                && address.equals(of(pod).config().get("replica-announce-ip")))
                        .findFirst());
    }

    /** What the Sentinel of one pod knows of the Redis and the Sentinel of a member. */
    Stream<Map<String, String>> views(LivePod watcher, LivePod member) {
        return of(watcher).views().filter(view -> at(view.getOrDefault("ip", ""))
                .equals(Optional.of(member)));
    }

    /** The name of the member at an address, or the address. */
    String nameAt(String address) {
        return at(address).map(LivePod::name).orElse(address);
    }

    /** Seconds since a time of Kubernetes; 0 when there is none. */
    long secondsSince(Field time) {
        return time.text()
                .map(text -> now - Instant.parse(text).getEpochSecond())
                .orElse(0L);
    }

    /** By which the others know a member. */
    String address(LivePod pod) {
        return release.announcedAddress(pod);
    }

    /** The address that most Sentinels name as master; empty when none answers. */
    String named() {
        Map<String, Integer> votes = new HashMap<>();
        sentinels().forEach(pod -> votes.merge(of(pod).named(), 1, Integer::sum));
        votes.remove("");
        return votes.entrySet().stream()
                .max(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse("");
    }

    /** The member that says it is master; of several, the one that most Sentinels name. */
    public Optional<LivePod> master() {
        Optional<LivePod> named = at(named()).filter(pod -> of(pod).isMaster());
        List<LivePod> masters =
                members().stream().filter(pod -> of(pod).isMaster()).toList();
        // Beside a named master that cannot be asked, another one may be a stale one.
        boolean hidden = at(named()).filter(pod -> of(pod).isUnknown("redis")).isPresent();
        return named.isPresent() || hidden || masters.size() != 1 ? named : Optional.of(masters.get(0));
    }

    /** The member that a proxy routes to. Each start of a Redis has another {@code run_id}. */
    public Optional<LivePod> behind(LivePod proxy) {
        String id = of(proxy).redis("run_id");
        return members().stream()
                .filter(pod -> !id.isEmpty() && of(pod).redis("run_id").equals(id))
                .findFirst();
    }

    /** {@code redis-ha-haproxy.redis.svc:6379}, or the Sentinels that clients ask; empty when Services are not known. */
    public Optional<String> endpoint() {
        return release.endpoint().filter(service -> !release.lacksProxies()).map(service -> {
            String port = service.at("spec", "ports").items().stream()
                    .filter(each ->
                            proxies().isEmpty() == each.at("name").textOrEmpty().contains("sentinel"))
                    .map(each -> each.at("port").written())
                    .findFirst()
                    .orElse("6379");
            return service.name() + "." + release.namespace() + ".svc:" + port
                    + (proxies().isEmpty() ? " (Sentinel, " + release.access().group() + ")" : "");
        });
    }

    /** Redis would refuse a write for the same reasons. Nothing is written to find out. */
    public Writes writes() {
        if (release.lacksProxies()) {
            return Writes.no("no proxy runs");
        }
        Collection<Answers> asked = (proxies().isEmpty() ? members() : proxies())
                .stream().map(this::of).toList();
        if (asked.stream().allMatch(each -> each.redis().isEmpty())
                && (!missing.isEmpty() || asked.stream().anyMatch(each -> each.isNotAsked("redis")))) {
            return new Writes(Optional.empty(), "");
        }
        Optional<Manifest> service = release.endpoint();
        if (!proxies().isEmpty()
                && service.map(each -> release.endpoints().get(each.name()))
                        .filter(List::isEmpty)
                        .isPresent()) {
            return Writes.no("its Service routes to no proxy that is ready");
        }
        Optional<LivePod> master = master();
        // redisha logs in with the password of the Secret, and clients may still have the one that Redis accepts.
        if (isLockedOut(master)) {
            return new Writes(Optional.empty(), "");
        }
        if (master.isEmpty()) {
            return pair().isStandby() ? throughStandby() : withoutMaster();
        }
        if (!proxies().isEmpty() && proxies().stream().map(this::behind).noneMatch(master::equals)) {
            return Writes.no(
                    proxies().stream().map(this::of).anyMatch(Answers::isFullProxy)
                            ? "HAProxy refuses new clients (haproxy.maxconn)"
                            : "no proxy routes to the master");
        }
        return replicasBeforeRaise(master.get())
                .filter(usual -> of(master.get()).lacksReplicas())
                .map(usual -> Writes.no("the master needs " + usual
                        + " member(s) in sync (min-replicas-to-write), and outside replicas do not count"))
                .orElse(writesTo(of(master.get())));
    }

    private boolean isLockedOut(Optional<LivePod> master) {
        if (master.isPresent()) {
            return !proxies().isEmpty() && proxies().stream().map(this::of).allMatch(Answers::refusesPassword);
        }
        return at(named()).map(List::of).orElse(members()).stream()
                .map(this::of)
                .anyMatch(Answers::refusesPassword);
    }

    /**
     * The usual min-replicas-to-write, while the guard has added the outside replicas to it because too few members are in sync.
     * Its record may be a minute old or not be readable, so the numbers of Redis count too.
     */
    Optional<Long> replicasBeforeRaise(LivePod member) {
        Answers own = of(member);
        long now = own.setting(Answers.NEEDS);
        String held = own.files().getOrDefault(Answers.RAISED, "");
        // The guard also notes the number with which a Redis that ends refuses all writes.
        if (held.matches("(?s)\\d{1,9}( \\d+)? " + now + "(\n.*)?") && now < Answers.BLOCKED) {
            return Optional.of(Long.valueOf(held.split(" ")[0]));
        }
        return Optional.of(Answers.number(Settings.of(release), Answers.NEEDS))
                .filter(usual -> usual > 0 && usual < now && now <= usual + own.hiddenReplicas())
                .filter(usual -> own.isMaster() && own.lacksReplicas());
    }

    /** A setting of a member's Redis, without that raise. */
    Optional<String> usualSetting(LivePod member, String name) {
        Optional<Long> before = name.equals(Answers.NEEDS) ? replicasBeforeRaise(member) : Optional.empty();
        return before.map(String::valueOf)
                .or(() -> Optional.ofNullable(of(member).config().get(name)));
    }

    private static Writes writesTo(Answers master) {
        return refusal(master).map(Writes::no).orElse(new Writes(Optional.of(true), ""));
    }

    /** The member that copies another server. Until the release takes over, no member is master or may become it. */
    Optional<LivePod> joining() {
        if (members().stream().map(this::of).anyMatch(each -> each.isMaster() || each.number("slave_priority") > 0)) {
            return Optional.empty();
        }
        return members().stream()
                .filter(pod -> of(pod).redis("slave_priority").equals("0")
                        && !of(pod).side().isStandby())
                .filter(pod -> at(of(pod).redis("master_host")).isEmpty())
                .filter(pod -> !of(pod).redis("master_host").equals(named()))
                .findFirst();
    }

    private Writes throughStandby() {
        return proxies().stream()
                .map(this::of)
                .filter(Answers::isMaster)
                .findFirst()
                .map(Observation::writesTo)
                .orElse(
                        proxies().stream().anyMatch(pair()::isRefusedBySource)
                                ? new Writes(Optional.empty(), "")
                                : Writes.no("this is a standby, and no proxy routes to the source"));
    }

    private Writes withoutMaster() {
        Optional<Answers> oldServer = joining().flatMap(first -> proxies().stream()
                .map(this::of)
                .filter(Answers::isMaster)
                .findFirst());
        if (oldServer.isPresent()) {
            return writesTo(oldServer.get());
        }
        List<Answers> possible = at(named()).map(List::of).orElse(members()).stream()
                .map(this::of)
                .toList();
        if (possible.stream().anyMatch(Answers::runsScript)) {
            return Writes.no("the master is busy with a script");
        }
        // redisha logs in with the certificate that the members have refused, and clients may have another.
        if (members().stream().anyMatch(pod -> of(pod).files().containsKey(Answers.TLS_REFUSED))) {
            return new Writes(Optional.empty(), "");
        }
        if (possible.stream().anyMatch(each -> each.refuses("redis"))) {
            return Writes.no("the master refuses new clients");
        }
        boolean unseen = at(named()).isEmpty() && members().stream().anyMatch(pod -> isSilent(pod, "redis"));
        if (unseen || possible.stream().anyMatch(each -> each.isNotAsked("redis"))) {
            return new Writes(Optional.empty(), "");
        }
        boolean silent = at(named()).filter(pod -> isSilent(pod, "redis")).isPresent();
        return Writes.no(silent ? "the master does not answer" : "there is no master");
    }

    private static Optional<String> refusal(Answers master) {
        // Without the right to read settings, INFO still says whether there is this one.
        long wanted = Math.max(
                master.setting("min-replicas-to-write"), master.redis().containsKey("min_slaves_good_slaves") ? 1 : 0);
        boolean full = master.refusesMore() && master.number("used_memory") > master.number("maxmemory");
        return Stream.of(
                        master.number("loading") == 1 ? "the master loads its data" : "",
                        wanted > master.number("min_slaves_good_slaves")
                                ? "the master needs " + wanted + " replica(s) in sync (min-replicas-to-write)"
                                : "",
                        master.redis("rdb_last_bgsave_status").equals("err")
                                        || master.redis("aof_last_write_status").equals("err")
                                ? "the master cannot save to its disk"
                                : "",
                        full ? "the master has reached maxmemory" : "")
                .filter(reason -> !reason.isEmpty())
                .findFirst();
    }
}
