package redisha.move;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import redisha.cluster.NamespaceClient;
import redisha.finding.UserError;
import redisha.live.LivePod;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.live.Side;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.move.Waiting.Activity;
import redisha.redis.Connections;
import redisha.redis.RedisClient;
import redisha.redis.RedisFailure;
import redisha.redis.RedisInfo;

/** The release that clients move to, with what its members answered at one moment. */
final class NewRelease {
    private final NamespaceClient client;
    private final LiveRelease live;
    private final Servers servers;
    private final Connections connections;
    private final Map<String, RedisInfo> answers = new TreeMap<>();

    /** Of members that Kubernetes takes for ready, so they are not lost. */
    private final List<RedisFailure> unknown = new ArrayList<>();

    NewRelease(NamespaceClient client, LiveRelease live, Servers servers) {
        this.client = client;
        this.live = live;
        this.servers = servers;
        connections = live.connections(client, servers.timeout());
        for (LivePod pod : members()) {
            try {
                if (!pod.state().equals("Pending")) {
                    answers.put(pod.name(), redis(pod).info());
                }
            } catch (RedisFailure failure) {
                if (pod.ready()) {
                    unknown.add(failure);
                }
            }
        }
    }

    LiveRelease live() {
        return live;
    }

    List<LivePod> members() {
        return live.running(Program.REDIS);
    }

    List<LivePod> answering() {
        return members().stream().filter(pod -> answers.containsKey(pod.name())).toList();
    }

    /** Without fields if the member did not answer. */
    RedisInfo info(LivePod member) {
        return answers.getOrDefault(member.name(), new RedisInfo(Map.of()));
    }

    RedisClient redis(LivePod member) {
        return servers.of(connections, member, Program.REDIS);
    }

    /** New connections, since a proxy chooses the server when a client connects. */
    List<RedisClient> proxies() {
        List<RedisClient> proxies = live.running(Program.HAPROXY).stream()
                .filter(pod -> pod.state().equals("Running"))
                .map(pod -> servers.of(connections, pod, Program.HAPROXY))
                .toList();
        proxies.forEach(RedisClient::close);
        if (proxies.isEmpty()) {
            throw failed("has no running HAProxy");
        }
        return proxies;
    }

    /** The member that copies the old server. */
    LivePod first() {
        return members().stream()
                .filter(pod -> pod.name().endsWith("-0"))
                .findFirst()
                .orElseThrow(() -> failed("lacks its first member"));
    }

    /** @throws RedisFailure if a member that could not be asked may be the master */
    void checkKnown() {
        if (!unknown.isEmpty()) {
            throw unknown.get(0);
        }
    }

    /** @throws UserError if it is a standby, whose members look like those of a release that joins */
    void refuseStandby() {
        if (answering().stream()
                .anyMatch(pod -> Side.askIfStandby(redis(pod), info(pod)).isStandby())) {
            throw new UserError(
                    "the release " + live.name() + " is a standby",
                    "Give --to the name of a new release. A standby takes over with standby.takeOver; see docs/standby.md.");
        }
    }

    /** Until then, all members are replicas that may not be promoted. */
    boolean hasTakenOver() {
        return answers.values().stream().anyMatch(info -> info.isMaster() || info.number("slave_priority") > 0);
    }

    Optional<LivePod> findMaster() {
        checkKnown();
        List<LivePod> masters =
                members().stream().filter(pod -> info(pod).isMaster()).toList();
        if (masters.size() > 1) {
            throw failed("has several masters at the moment");
        }
        return masters.stream().findFirst();
    }

    LivePod master() {
        return findMaster().orElseThrow(() -> failed("has no master at the moment"));
    }

    boolean refusesWrites() {
        return findMaster().map(this::redis).filter(WriteBlock::isOn).isPresent();
    }

    /** @throws UserError unless it has a master that clients can stay with */
    void checkWritable() {
        if (WriteBlock.isOn(redis(master()))) {
            throw new UserError(
                    "the release " + live.name() + " refuses writes, since clients are on their way back",
                    "Run the command with --back to complete that.");
        }
    }

    /** @throws UserError if a member dropped writes of the old server, which its offset does not show */
    void checkNothingRejected() {
        answers.forEach((pod, info) -> {
            long rejected = info.number("unexpected_error_replies");
            if (rejected > 0) {
                throw new UserError(
                        pod + " rejected " + rejected + " of the old server's commands, so its data differs",
                        "Its log names them. Run the command with --back, delete the StatefulSet of " + live.name()
                                + " and its volume claims, and begin again with values that have these commands or modules.");
            }
        });
    }

    private UserError failed(String problem) {
        return new UserError(
                "the release " + live.name() + " " + problem,
                "'redisha status " + live.name() + client.options()
                        + "' shows more. Run the same command again when this is fixed.");
    }

    /** Whether it is configured for this old server. The line of haproxy.cfg is the same in all versions of redisha. */
    boolean joins(Source source) {
        String line = "server old " + source.host(client.namespace()) + ":" + source.port() + " ";
        return live.configs().values().stream().anyMatch(text -> text.contains(line));
    }

    Optional<AdoptedSettings> adopted() {
        return live.workloads().stream()
                .flatMap(workload -> AdoptedSettings.of(workload).stream())
                .findFirst();
    }

    /** The Service of its proxies. */
    Manifest endpoint() {
        return live.endpoint()
                .filter(service -> !live.running(Program.HAPROXY).isEmpty())
                .orElseThrow(() -> failed("has no HAProxy with a Service"));
    }

    /** Where clients reach it, and through it the old master until the switch. */
    String address() {
        return endpoint().name() + ":"
                + endpoint().at("spec", "ports").items().get(0).at("port").plain();
    }

    /**
     * Empty when all pods are up to date and ready, and all replicas get every write.
     *
     * @param source asks the server that the first member copies
     */
    Optional<Activity> pending(Supplier<RedisInfo> source) {
        for (LivePod pod : members()) {
            RedisInfo info = info(pod);
            // A pod is still ready for some seconds after it has lost its link.
            if (info.fields().isEmpty()) {
                return Optional.of(new Activity(pod.name() + " is " + pod.state() + " and does not answer"));
            } else if (!info.isMaster() && !info.isLinked()) {
                LivePod master = members().stream()
                        .filter(each -> info(each).isMaster())
                        .findFirst()
                        .orElse(members().get(0));
                return Optional.of(
                        Activity.ofReplica(pod.name(), info, pod.equals(master) ? source : () -> info(master)));
            }
        }
        long wanted =
                live.workloads().stream().mapToLong(LiveRelease::wantedPods).sum();
        return live.pods().stream()
                .filter(pod -> !pod.ready() && !pod.state().equals("Terminating"))
                .map(pod -> pod.name() + " is " + pod.state() + " and not ready")
                .findFirst()
                .or(() -> live.workloads().stream()
                        .filter(NewRelease::isUpdating)
                        .map(workload -> workload.name() + " replaces its pods")
                        .findFirst())
                .or(() -> Optional.of("more pods are created")
                        .filter(text -> live.pods().size() < wanted))
                .map(Activity::new);
    }

    private static boolean isUpdating(Manifest workload) {
        Field strategy = workload.at("spec", "updateStrategy");
        int wanted = LiveRelease.wantedPods(workload)
                - strategy.at("rollingUpdate", "partition").integerOr(0);
        Field status = workload.at("status");
        Field updated = status.at(workload.kind().equals("DaemonSet") ? "updatedNumberScheduled" : "updatedReplicas");
        return status.exists()
                && !strategy.at("type").textOrEmpty().equals("OnDelete")
                && (status.at("observedGeneration").integerOr(0)
                                < workload.at("metadata", "generation").integerOr(0)
                        || updated.integerOr(0) < wanted);
    }

    /** The last line in the log of the first member about its copy, for the end of a message. */
    String lastLogLine() {
        try {
            return client.log(
                            first().name(),
                            first().container(Program.REDIS).orElseThrow().name(),
                            20)
                    .lines()
                    .filter(line -> line.matches(".*(MASTER|PRIMARY|SYNC|sync|RDB|space|[Mm]odule).*"))
                    .reduce((earlier, later) -> later)
                    .map(line -> " (" + line.strip() + ")")
                    .orElse("");
        } catch (UserError unreadable) {
            return " (no log: " + unreadable.getMessage() + ")";
        }
    }
}
