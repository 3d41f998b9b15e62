package redisha.incluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.command.Main;
import redisha.support.Await;
import redisha.support.GoldenRun;
import redisha.support.Namespace;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code redisha status} names what is wrong with a release in a real cluster, and the command that it prints ends it. */
@Tag("cluster")
@TestMethodOrder(OrderAnnotation.class)
class StatusClusterTest {
    /** Commands of the cases. {@code MASTER}, {@code REPLICA} and {@code OTHER} are pods. */
    private static final String WORDS =
            """
            set -e
            k() { kubectl -n "$N" "$@"; }
            redis() { pod=$1; shift; k exec "$pod" -c redis -- sh -c 'REDISCLI_AUTH="$AUTH" redis-cli "$@"' sh "$@"; }
            sentinel() { pod=$1; shift; redis "$pod" -p 26379 --user redisha-admin "$@"; }
            announce() { echo "${1%-server-*}-announce-${1##*-}"; }
            address() { k get service "$(announce "$1")" -o 'jsonpath={.spec.clusterIP}'; }
            node() { k get pod "$1" -o 'jsonpath={.spec.nodeName}'; }
            # The guard restarts a Sentinel that has no group, and may do so before the second command.
            name_itself() {
                own=$(address "$1")
                sentinel "$1" sentinel remove mymaster
                sentinel "$1" sentinel monitor mymaster "$own" 6379 2 || true
            }
            """;

    private static final String IN_MEMORY = "emptyDir: {medium: Memory, sizeLimit: 64Mi}";

    /** Fixes may write files. */
    @TempDir
    private static Path folder;

    /** With a password, volumes, statistics of HAProxy, and three nodes for its members, so that one can be closed. */
    private static Namespace release;

    private static Namespace release() {
        if (release == null) {
            release = Namespace.create();
            Namespace.run("", "kubectl label --overwrite node " + nodes() + " redisha-status=" + release);
            release.apply(run(
                    0,
                    "render -n " + release
                            + " --set auth=true,redisPassword=first,haproxy.metrics.enabled=true,haproxy.replicas=1"
                            + ",nodeSelector.redisha-status=" + release));
        }
        return release;
    }

    /** Another release, in the place of the first: in 64 MiB of memory, or the same like the redis-ha chart. */
    private static Namespace install(String kind) throws IOException {
        delete();
        Namespace other = Namespace.create();
        other.apply(
                switch (kind) {
                    case "memory" ->
                        run(
                                0,
                                "render -n " + other
                                        + " --set auth=false,persistentVolume.enabled=false,emptyDir.medium=Memory,emptyDir.sizeLimit=64Mi");
                    case "chart" ->
                        Files.readString(Path.of("bench/chart-shape/manifests.yaml"))
                                .replace("namespace: default", "namespace: " + other)
                                .replace("initialDelaySeconds: 30", "initialDelaySeconds: 3")
                                // Otherwise its own script may shut a second master down in the middle of the fix.
                                .replace("rest 60", "rest 3600")
                                .replaceFirst("(?s)  volumeClaimTemplates:.*", "")
                                .replaceFirst(
                                        "(?s)(.*\n      volumes:\n)",
                                        "$1      - name: data\n        " + IN_MEMORY + "\n");
                    default -> throw new IllegalArgumentException(kind);
                });
        return other;
    }

    @AfterAll
    static void delete() {
        if (release != null) {
            Namespace.run("", "kubectl uncordon " + nodes());
            Namespace.run("", "kubectl label node " + nodes() + " redisha-status-");
            release.close();
            release = null;
        }
    }

    private static String nodes() {
        return Namespace.nodes().stream().limit(3).collect(Collectors.joining(" "));
    }

    @Order(1)
    @Test
    void a_healthy_release_is_healthy() {
        JsonNode status = awaitHealthy(release());

        assertThat(status.path("takesWrites").asBoolean()).isTrue();
        assertThat(status.at("/proxies/0/leadsTo")).isEqualTo(status.path("master"));
        // Two votes are enough for a healthy release, and status does not wait for statistics.
        Namespace.await("all three Sentinels vote", () -> {
            String votes = status(release).at("/proxies/0/votes").toString();
            return votes.contains(":3") ? "" : "votes: " + votes;
        });
    }

    @Order(1)
    @Test
    void nobody_drills_it_without_a_yes() {
        awaitHealthy(release());

        assertThat(LiveDrillClusterTest.redisha(2, "drill --live -n " + release()))
                .contains("Give --yes");
    }

    /** These last until they are fixed, and no pod restarts for them. */
    @Order(1)
    @Test
    void a_service_a_setting_and_a_password_are_put_back() {
        fixes(
                release(),
                "announce-missing config-differs",
                "k delete service $(announce $REPLICA); redis $MASTER config set min-replicas-max-lag 60");
        fixes(release(), "password-line-break", "k patch secret redis-ha -p '{\"data\":{\"auth\":\"Zmlyc3QK\"}}'");
    }

    /**
     * The guard ends these in its next round, which may come before status has looked. Then the fault is made again. In this order:
     * Sentinels stay of different opinions only before the first failover.
     */
    @Order(2)
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    sentinels-disagree | name_itself $REPLICA
                    wrong-master       | redis $REPLICA replicaof $(k get pod $OTHER -o 'jsonpath={.status.podIP}') 6379
                    replica-password   | redis $OTHER config set masterauth wrong; redis $OTHER client kill type master
                    """)
    void states_that_the_guard_ends_are_named_while_they_last(String state, String commands) {
        Set<String> cures = new LinkedHashSet<>();
        Namespace.await("status names " + state, () -> {
            breaks(release(), commands);
            return collectCures(state, release(), cures);
        });
        heal(state, cures, release());
        assertDataIsKept(release());
    }

    @Order(3)
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    dead-peers                      | sentinel $REPLICA publish __sentinel__:hello 127.0.0.2,26380,$(printf %040d 0),0,mymaster,$(address $MASTER),6379,0
                    two-masters maxmemory           | redis $REPLICA replicaof no one; redis $MASTER config set maxmemory-policy noeviction; redis $MASTER config set maxmemory 1mb
                    no-master                       | redis $MASTER replicaof $(address $REPLICA) 6379
                    announce-missing announce-empty | k delete service redis-ha-announce-${REPLICA##*-}; k patch service redis-ha-announce-${OTHER##*-} -p '{"spec":{"selector":{"app":"other"}}}'
                    failover                        | redis $MASTER client pause 12000
                    no-answer                       | redis $REPLICA client pause 60000
                    no-quorum                       | sentinel $REPLICA client pause 60000; sentinel $OTHER client pause 60000
                    too-few-members                 | k scale statefulset redis-ha-server --replicas=1; k wait --for=delete pod/redis-ha-server-1 --timeout=2m
                    rollout-hangs                   | k set image statefulset/redis-ha-server redis=localhost:1/none@sha256:0123456789012345678901234567890123456789012345678901234567890123
                    pending-cordoned                | kubectl cordon $(node $REPLICA); k delete pod $REPLICA
                    """)
    void states_are_named_and_their_cures_end_them(String states, String commands) {
        fixes(release(), states, commands);
    }

    @Order(5)
    @ParameterizedTest
    @CsvSource({"memory", "chart"})
    void the_same_without_volumes_and_for_a_release_like_that_of_the_chart(String kind) throws IOException {
        try (Namespace other = install(kind)) {
            fixes(other, "announce-missing", "k delete service $(announce $OTHER)");
            fixes(other, "scratch-full", "k exec $OTHER -c redis -- sh -c 'head -c 60000000 /dev/zero >/data/old.rdb'");
            fixes(other, "two-masters", "redis $REPLICA replicaof no one");
        }
    }

    /** Where there is no terminal, it prints each change. */
    @Order(4)
    @Test
    void the_watch_shows_who_takes_over() {
        String master = awaitHealthy(release()).path("master").asString();
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        AtomicBoolean closed = new AtomicBoolean();
        PrintStream out = new PrintStream(new FilterOutputStream(frames) {
            @Override
            public void flush() throws IOException {
                if (closed.get()) {
                    throw new IOException("closed");
                }
            }
        });
        CompletableFuture<Integer> watch = CompletableFuture.supplyAsync(
                () -> Main.run(InputStream.nullInputStream(), out, out, "status", "--watch", "-n", release.toString()),
                Await.OWN_THREAD);

        Namespace.await("the master is shown", () -> frames.toString(UTF_8).contains("\n* " + master) ? "" : "nothing");
        release.kubectl("delete pod --wait=false " + master);
        Namespace.await("another master, and a healthy release", () -> {
            String all = frames.toString(UTF_8);
            String last = all.substring(all.lastIndexOf("\n\n20") + 1);
            return last.contains(": healthy\n") && !last.contains("\n* " + master) ? "" : all;
        });

        closed.set(true);
        watch.join();
        assertThat(frames.toString(UTF_8))
                .contains(master + ": Terminating.")
                .as("each frame has its time, and nothing follows the last one")
                .doesNotContain("\n\nredis-ha (");
    }

    /** {@code NODE_POWER} is a command that cuts and restores the power of a node: {@code $NODE_POWER crash node-1}. */
    @Order(6)
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("power")
    void members_of_a_lost_node_start_elsewhere(String power) throws IOException {
        for (String kind : List.of("memory", "chart")) {
            try (Namespace other = install(kind)) {
                breaks(other, "");
                String node = other.kubectl("get pod -o jsonpath={.spec.nodeName} "
                        + awaitHealthy(other).path("master").asString());
                shell(power + " crash " + node);
                try {
                    heal("node-lost", cures("node-lost", other), other);
                } finally {
                    shell(power + " start " + node);
                }
            }
        }
    }

    static Stream<String> power() {
        return Stream.ofNullable(System.getenv("NODE_POWER"));
    }

    /** The states are named, their fixes end them, and the data is still there. */
    private static void fixes(Namespace namespace, String states, String commands) {
        breaks(namespace, commands);
        heal(states, cures(states, namespace), namespace);
        assertDataIsKept(namespace);
    }

    private static void assertDataIsKept(Namespace namespace) {
        shell("N=" + namespace + "\n" + WORDS + "redis "
                + awaitHealthy(namespace).path("master").asString() + " del kept | grep -x 1");
    }

    private static void breaks(Namespace namespace, String commands) {
        JsonNode before = awaitHealthy(namespace);
        String master = before.path("master").asString();
        List<String> replicas = before.path("members").findValuesAsString("pod");
        replicas.remove(master);
        shell("N=%s MASTER=%s REPLICA=%s OTHER=%s\n".formatted(namespace, master, replicas.get(0), replicas.get(1))
                + WORDS
                + "redis $MASTER set kept yes\n" + commands);
    }

    /** The commands that are printed when each state is named. */
    private static Set<String> cures(String states, Namespace namespace) {
        Set<String> cures = new LinkedHashSet<>();
        for (String state : states.split(" ")) {
            Namespace.await("status names " + state, () -> collectCures(state, namespace, cures));
        }
        return cures;
    }

    /** Empty if status names the state, otherwise what it says. */
    private static String collectCures(String state, Namespace namespace, Set<String> cures) {
        JsonNode now = status(namespace);
        for (JsonNode each : now.path("states")) {
            if (each.path("id").asString().equals(state)) {
                each.path("cures").forEach(cure -> cures.add(cure.asString()));
                return "";
            }
        }
        return summary(now);
    }

    private static void heal(String states, Set<String> cures, Namespace... namespaces) {
        cures.forEach(StatusClusterTest::shell);
        for (Namespace namespace : namespaces) {
            Namespace.await("nothing of " + states + " after " + cures, () -> {
                JsonNode now = status(namespace);
                List<String> left = now.path("states").findValuesAsString("id");
                left.retainAll(List.of(states.split(" ")));
                return left.isEmpty() && now.has("states") ? "" : summary(now);
            });
        }
    }

    /** More memory than redis.conf allows is a setting that differs. */
    private static JsonNode awaitHealthy(Namespace namespace) {
        AtomicReference<JsonNode> status = new AtomicReference<>();
        Namespace.await("a healthy release", () -> {
            JsonNode now = status(namespace);
            status.set(now);
            now.path("states")
                    .findValues("cures")
                    .forEach(cures -> cures.forEach(cure -> {
                        if (cure.asString().contains(" config set ")) {
                            shell(cure.asString());
                        }
                    }));
            return now.path("healthy").asBoolean() ? "" : summary(now);
        });
        return status.get();
    }

    /** Empty for a healthy release. */
    static String troubles(Namespace namespace) {
        JsonNode now = status(namespace);
        return now.path("healthy").asBoolean() ? "" : summary(now);
    }

    /** Never empty, also when the command has printed nothing. */
    private static String summary(JsonNode status) {
        return "states: " + status.path("states").toPrettyString() + " " + status.path("reason");
    }

    private static void shell(String script) {
        Namespace.run("cd " + folder + "\n" + script, "sh");
    }

    private static JsonNode status(Namespace namespace) {
        return new ObjectMapper().readTree(run(-1, "status -o json -n " + namespace));
    }

    /** @param exitCode negative for any */
    private static String run(int exitCode, String commandLine) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                GoldenRun.words(commandLine).toArray(String[]::new));
        assertThat(exitCode < 0 && code < 3 ? exitCode : code)
                .as(() -> err.toString(UTF_8))
                .isEqualTo(exitCode);
        return out.toString(UTF_8);
    }
}
