package redisha.drill;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redisha.drill.load.Contents;
import redisha.drill.load.HealthCheck;
import redisha.drill.load.Load;
import redisha.drill.load.MemberReplies;
import redisha.drill.load.Roles;
import redisha.drill.load.SentinelReader;
import redisha.drill.release.DrillRelease;
import redisha.drill.release.DrillWorkload;
import redisha.drill.stage.Stage;
import redisha.drill.stage.Stage.Endpoint;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.redis.Await;
import redisha.redis.Connections;

/** Real clients: they connect through the Service of the proxies, or to the master that Sentinel names if there are none. */
final class RedisClients implements RunningRelease.Clients {
    /** Each check opens two connections to each member, and takes processor time from the release that it waits for. */
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(200);

    private final Stage stage;
    private final DrillRelease release;
    private final Optional<DrillRelease.ProxyService> proxies;
    private final Connections connections;
    private final LoadPlan plan;
    private final Recorder recorder;
    private final Await await;
    private Optional<Load> lastLoad = Optional.empty();

    RedisClients(Stage stage, DrillRelease release, LoadPlan plan, Recorder recorder, Await await) {
        this.stage = stage;
        this.release = release;
        this.proxies = release.proxyService();
        this.connections = new Connections(release.access(), plan.timeout());
        this.plan = plan;
        this.recorder = recorder;
        this.await = await;
    }

    @Override
    public Runnable start(Set<StagePod> minority) {
        deleteLists();
        Roles roles = new Roles(connections, this::servers, recorder, await);
        Load load = new Load(connections, plan, recorder, await, roles::podOf);
        load.write(majority(minority), "writer");
        if (!minority.isEmpty()) {
            load.write(minority(minority), "minority-writer");
        }
        proxies.flatMap(DrillRelease.ProxyService::readOnlyPort)
                .ifPresent(port -> load.read(
                        Load.Target.oneOf(Route.READ_ONLY, () -> endpoints(port, pod -> !minority.contains(pod)))));
        lastLoad = Optional.of(load);
        return () -> {
            load.close();
            roles.close();
        };
    }

    @Override
    public Runnable readThroughSentinel(String key) {
        return new SentinelReader(connections, stage::members, key, recorder, await)::close;
    }

    private List<StagePod> servers() {
        return Stream.concat(stage.members().stream(), stage.old().stream()).toList();
    }

    /** Otherwise the numbers of an earlier run would count as written by this one. */
    private void deleteLists() {
        lastLoad.ifPresent(
                load -> master().ifPresent(master -> load.lists().forEach(list -> redis(master, "DEL", list))));
    }

    private Load.Target majority(Set<StagePod> minority) {
        return proxies.map(service ->
                        Load.Target.oneOf(Route.PROXY, () -> endpoints(service.port(), pod -> !minority.contains(pod))))
                .orElseGet(() -> new Load.Target(Route.PROXY, () -> master().map(RedisClients::endpoint)));
    }

    /** Clients that are cut off use the proxies on their side; without one they stay with the master they know. */
    private Load.Target minority(Set<StagePod> minority) {
        if (minority.stream().anyMatch(pod -> pod.ordinal() < 0)) {
            String port = proxies.orElseThrow().port();
            return Load.Target.oneOf(Route.MINORITY, () -> endpoints(port, minority::contains));
        }
        Optional<Endpoint> master = minority.stream().findFirst().map(RedisClients::endpoint);
        return new Load.Target(Route.MINORITY, () -> master);
    }

    private List<Endpoint> endpoints(String port, Predicate<StagePod> allowed) {
        return stage.endpoints(proxies.orElseThrow().name(), port).stream()
                .filter(endpoint -> allowed.test(endpoint.pod()))
                .toList();
    }

    private Optional<StagePod> master() {
        return new RunningRelease(stage, this).master();
    }

    private static Endpoint endpoint(StagePod member) {
        return new Endpoint(member, member.address(), member.redisPort());
    }

    @Override
    public Map<String, List<Long>> written(StagePod master) {
        return lastLoad.map(load -> load.written(master)).orElse(Map.of());
    }

    @Override
    public Map<String, String> contents(StagePod member) {
        return Contents.of(connections, member);
    }

    @Override
    public List<String> redis(StagePod member, String... command) {
        return MemberReplies.ofRedis(connections, member, command);
    }

    @Override
    public List<String> sentinel(StagePod member, String question, String... more) {
        return MemberReplies.ofSentinel(connections, member, question, more);
    }

    @Override
    public String problems() {
        String problems = HealthCheck.problems(
                connections,
                stage.members(),
                release.members().replicas(),
                stage.proxies(),
                release.proxies().map(DrillWorkload::replicas).orElse(0));
        if (!problems.isEmpty()) {
            await.sleep(BETWEEN_CHECKS);
        }
        boolean joins = release.old().isPresent() && lastLoad.isEmpty();
        return joins && problems.equals(HealthCheck.NO_MASTER) ? "" : problems;
    }
}
