package redisha.drill.stage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.drill.load.HealthCheck;
import redisha.drill.release.DrillRelease;
import redisha.drill.release.DrillWorkload;
import redisha.drill.timeline.Recorder;
import redisha.manifest.ManifestReader;
import redisha.manifest.Manifests;
import redisha.redis.Await;
import redisha.redis.Connections;
import redisha.redis.RedisInfo;

/**
 * Runs inside namespaces: starts the manifests on its standard input, writes, deletes the master's pod and writes again. Its first
 * line is the outcome, as starts.txt names it, and the logs of the containers follow.
 */
record StageProgram(Stage stage, DrillRelease release, Connections connections) {
    private static final Duration LIMIT = Duration.ofSeconds(150);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(400);
    private static final int TIMEOUT_MILLIS = 5000;

    /** Without the user "default", the client has the account of the release, which may write only such keys. */
    private static final String PREFIX = "redisha:";

    public static void main(String[] args) throws IOException {
        byte[] text = Namespaces.receivePlan(System.in).getBytes(StandardCharsets.UTF_8);
        Manifests manifests = new Manifests(ManifestReader.read("stdin", text).complete());
        DrillRelease release = DrillRelease.read(manifests, 1);
        Programs programs = Programs.find(List.of(), System.getenv("PATH"));
        Recorder recorder = new Recorder(System::nanoTime);
        try (Stage stage = ClusterStage.start(programs, release, Map.of(), recorder, System::nanoTime)) {
            StageProgram program = new StageProgram(stage, release, new Connections(release.access(), TIMEOUT_MILLIS));
            try {
                System.out.println(program.outcome());
            } catch (Await.TimedOut | JedisException failure) {
                System.out.println(failure.getMessage());
            }
            program.printLogs();
        }
    }

    private String outcome() {
        await("the release is healthy", this::problems);
        await("it takes a write", () -> write(PREFIX + "before"));
        StagePod first = master();
        stage.delete(first);
        boolean handedOver =
                stage.members().stream().anyMatch(pod -> pod.ordinal() != first.ordinal() && isMaster(pod));
        await("the release is healthy again", this::problems);
        await("it takes a write again", () -> write(PREFIX + "after"));
        try (Jedis client = client()) {
            if (client.get(PREFIX + "before") == null) {
                return "forgets";
            }
        }
        return handedOver ? "hands-over" : "recovers";
    }

    private static void await(String what, Supplier<String> missing) {
        Await await = new Await(System::nanoTime);
        await.until(what, LIMIT, () -> {
            await.sleep(BETWEEN_LOOKS);
            return missing.get();
        });
    }

    private String problems() {
        int proxies = release.proxies().map(DrillWorkload::replicas).orElse(0);
        return HealthCheck.problems(
                connections, stage.members(), release.members().replicas(), stage.proxies(), proxies);
    }

    /** Answers why the write failed, or nothing. */
    private String write(String key) {
        try (Jedis client = client()) {
            client.set(key, "written");
            return "";
        } catch (JedisException refusal) {
            return refusal.toString();
        }
    }

    /** Connects as an application does: through the Service of the proxies, if there are any. */
    private Jedis client() {
        Optional<DrillRelease.ProxyService> service = release.proxyService();
        if (service.isEmpty()) {
            StagePod master = master();
            return connections.redis(master.address(), master.redisPort());
        }
        Stage.Endpoint proxy = stage
                .endpoints(service.get().name(), service.get().port())
                .stream()
                .findFirst()
                .orElseThrow(() -> new JedisException("no proxy is ready"));
        return connections.redis(proxy.address(), proxy.port());
    }

    private StagePod master() {
        return stage.members().stream()
                .filter(this::isMaster)
                .findFirst()
                .orElseThrow(() -> new JedisException(HealthCheck.NO_MASTER));
    }

    private boolean isMaster(StagePod pod) {
        try (Jedis member = connections.redis(pod.address(), pod.redisPort())) {
            return RedisInfo.ask(member, "replication").isMaster();
        }
    }

    private void printLogs() throws IOException {
        try (Stream<Path> files = Files.walk(stage.logs())) {
            for (Path log : files.filter(Files::isRegularFile).sorted().toList()) {
                System.out.println("==> " + stage.logs().relativize(log));
                Files.copy(log, System.out);
            }
        }
    }
}
