package redisha.drill.live;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import redisha.cluster.ApiFailure;
import redisha.cluster.ApiFailure.Reason;
import redisha.cluster.NamespaceClient;
import redisha.cluster.NamespaceClient.Kind;
import redisha.drill.stage.Platform;
import redisha.drill.stage.StagePod;
import redisha.finding.UserError;
import redisha.live.LivePod.Program;
import redisha.live.LiveRelease;
import redisha.manifest.Manifest;
import redisha.redis.Await;

/** The faults that a drill can cause in a cluster. */
final class LiveStage implements Platform {
    /** Grace periods, hooks, and a new pod that waits for the others. */
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private static final int MOST_CONFLICTS = 5;
    private static final int MILLIS = 10_000;

    /**
     * Process 1 of a container cannot be killed from inside it. Redis ends at once, without saving, when it is interrupted
     * twice (server.c, sigShutdownHandler).
     */
    private static final String KILL =
            """
            for process in /proc/[0-9]*; do
                read -r name <$process/comm || continue
                case $name in redis-server | valkey-server | keydb-server)
                    kill -KILL ${process#/proc/}
                    while kill -INT ${process#/proc/}; do :; done ;;
                esac
            done 2>/dev/null""";

    private final NamespaceClient client;
    private final LiveRelease release;
    private final ReleaseWatch watch;
    private final Await await;
    private final long start;
    private final Set<String> cordoned = new ConcurrentSkipListSet<>();

    /** @param start seconds since 1970 */
    LiveStage(NamespaceClient client, LiveRelease release, ReleaseWatch watch, Await await, long start) {
        this.client = client;
        this.release = release;
        this.watch = watch;
        this.await = await;
        this.start = start;
    }

    @Override
    public List<StagePod> members() {
        return running(Program.REDIS);
    }

    @Override
    public List<StagePod> proxies() {
        return running(Program.HAPROXY);
    }

    private List<StagePod> running(Program program) {
        return watch.pods().stream()
                .filter(pod -> pod.now().runs(program))
                .sorted(Comparator.comparing(WatchedPod::ordinal))
                .map(StagePod.class::cast)
                .toList();
    }

    int expectedMembers() {
        return expected(Program.REDIS);
    }

    int expectedProxies() {
        return expected(Program.HAPROXY);
    }

    private int expected(Program program) {
        return release.running(program).stream()
                .limit(1)
                .flatMap(pod -> release.workload(pod).stream())
                .mapToInt(LiveRelease::wantedPods)
                .sum();
    }

    @Override
    public void delete(StagePod pod) {
        client.delete(Kind.POD, pod.name());
        awaitEnd(pod);
    }

    private void awaitEnd(StagePod pod) {
        await.until(pod.name() + " is gone", LIMIT, () -> watch.pods().contains(pod) ? "it still exists" : "");
    }

    /** Controllers change nodes and workloads all the time, so a conflict means to read again. */
    private <T extends HasMetadata> void change(Kind kind, String name, Class<T> type, Consumer<T> edit) {
        for (int attempt = 1; ; attempt++) {
            try {
                client.change(
                        client.get(kind, name)
                                .orElseThrow(() -> new UserError(name + " is gone", "Run the drill again.")),
                        type,
                        edit);
                return;
            } catch (ApiFailure e) {
                if (e.reason() != Reason.CONFLICT || attempt == MOST_CONFLICTS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void crash(StagePod pod, String container) {
        WatchedPod crashed = (WatchedPod) pod;
        String redis = crashed.now().container(Program.REDIS).orElseThrow().name();
        String before = crashed.id(redis);
        try {
            client.exec(pod.name(), redis, MILLIS, "sh", "-c", KILL);
        } catch (ApiFailure e) {
            // The command may end with its container. The restart shows whether it has run.
            if (e.reason() != Reason.UNKNOWN) {
                throw e;
            }
        }
        await.until(
                "the kubelet restarts " + redis + " of " + pod.name(),
                LIMIT,
                () -> crashed.id(redis).equals(before) ? "it runs as before" : "");
    }

    @Override
    public void rollOut() {
        List<StagePod> old = members();
        Manifest workload = release.workload(((WatchedPod) old.get(0)).now()).orElseThrow();
        Instant now = Instant.ofEpochSecond(start).plusNanos(await.nanos());
        change(Kind.STATEFUL_SET, workload.name(), StatefulSet.class, members -> members.getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .put("kubectl.kubernetes.io/restartedAt", now.toString()));
        await.until("all members are replaced", LIMIT, () -> {
            List<StagePod> members = members();
            long done = members.stream()
                    .filter(pod -> !old.contains(pod) && pod.ready())
                    .count();
            return done == old.size() && members.size() == old.size() ? "" : done + " of " + old.size() + " are";
        });
    }

    @Override
    public void drain(StagePod master) {
        String node = ((WatchedPod) master).now().node();
        boolean closedBefore = client.get(Kind.NODE, node)
                .map(each -> each.at("spec", "unschedulable").isTrue())
                .orElse(false);
        if (!closedBefore) {
            cordon(node);
        }
        List<WatchedPod> evicted = watch.pods().stream()
                .filter(pod -> pod.now().node().equals(node) && !pod.now().isOfDaemonSet())
                .toList();
        for (WatchedPod pod : evicted) {
            await.until(
                    pod.name() + " may be evicted",
                    LIMIT,
                    () -> client.evict(pod.name()) ? "" : "its disruption budget does not allow it");
        }
        evicted.forEach(this::awaitEnd);
    }

    /** Without an answer, the node may be cordoned. */
    private void cordon(String node) {
        cordoned.add(node);
        try {
            change(Kind.NODE, node, Node.class, each -> each.getSpec().setUnschedulable(true));
        } catch (ApiFailure e) {
            if (e.reason() == Reason.FORBIDDEN) {
                cordoned.remove(node);
            }
            throw e;
        }
    }

    @Override
    public void reopen() {
        for (String node : cordoned) {
            change(Kind.NODE, node, Node.class, each -> each.getSpec().setUnschedulable(false));
            cordoned.remove(node);
        }
    }

    /** The nodes that this drill has cordoned and not opened again. */
    Set<String> cordoned() {
        return cordoned;
    }

    @Override
    public Optional<String> crashLoop() {
        return Optional.empty();
    }

    @Override
    public void close() {
        watch.close();
        reopen();
    }
}
