package redisha.incluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.command.Main;
import redisha.support.GoldenRun;
import redisha.support.Namespace;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What redisha renders, run by a real Kubernetes. {@code ./verify -Pcluster} runs these tests, the plain build does not. */
@Tag("cluster")
public class ClusterTest {
    private static final int MEMBERS = 3;
    private static final int HOUR = 3600;
    private static final String HAPROXY = "redis-ha-haproxy";

    /** With default values, and so with a password. Every test finds all of its pods Ready. */
    private static Namespace release;

    @BeforeAll
    static void install() {
        release = Namespace.create();
        release.installWithAwaitedSecret(redisha(0, "render -n " + release + placement()));
    }

    @BeforeEach
    void start() {
        release.kubectl(
                "patch statefulset redis-ha-server -p '{\"spec\":{\"replicas\":3,\"ordinals\":{\"start\":0}}}'");
        release.awaitReady();
    }

    @AfterAll
    static void delete() {
        if (release != null) {
            release.close();
        }
    }

    /** Some clients send at once, others about 50 ms after the connect. */
    @Test
    void a_command_runs_although_the_client_closes_its_sending_side_at_once() {
        awaitWrite(release, "closed 0");
        String script =
                """
                send() { printf 'auth %s\\nincr closed\\n' "$REDISCLI_AUTH"; }
                for client in $(seq 300); do send | nc "$1" 6379; done >/dev/null
                for wait in $(seq 10450 10599); do (sleep "0.${wait#1}" && send) | nc "$1" 6379; done >/dev/null
                true
                """;

        release.shell("client", "client", script, List.of(HAPROXY));

        assertThat(release.redis(HAPROXY, "get closed")).isEqualTo("450");
    }

    @Test
    void a_client_without_the_password_reaches_no_data_and_cannot_change_a_sentinel() {
        awaitWrite(release, "private yes");

        assertThat(withoutLogin("-h " + HAPROXY + " get private")).startsWith("NOAUTH");
        for (int member = 0; member < MEMBERS; member++) {
            assertThat(withoutLogin("-h " + announce(member) + " get private")).startsWith("NOAUTH");
            assertThat(withoutLogin("-h " + announce(member) + " -p 26379 sentinel reset mymaster"))
                    .startsWith("NOPERM");
        }
    }

    private static String withoutLogin(String arguments) {
        return release.shell(
                "client",
                "client",
                "unset REDISCLI_AUTH; timeout 10 redis-cli " + arguments + " 2>&1 || true",
                List.of());
    }

    @Test
    void a_replica_refuses_writes() {
        int replica = (master(release) + 1) % MEMBERS;

        assertThat(release.redis(announce(replica), "set color red")).startsWith("READONLY");
    }

    @Test
    void sentinel_names_the_announce_service_of_the_master() {
        String address = release.kubectl("get service -o jsonpath={.spec.clusterIP} " + announce(master(release)));

        assertThat(withoutLogin("-h redis-ha -p 26379 sentinel masters")).contains("ip\n" + address + "\nport\n6379\n");
    }

    @Test
    void another_member_takes_over_with_the_profile_redis_ha() {
        try (Namespace namespace = Namespace.create()) {
            String values = " --profile redis-ha --set haproxy.enabled=true --no-validate";
            // With the probes of the profile, each pod in turn would idle for most of a minute.
            String soon = Stream.of(
                            "redis.startupProbe",
                            "redis.readinessProbe",
                            "sentinel.startupProbe",
                            "sentinel.readinessProbe",
                            "splitBrainDetection.readinessProbe")
                    .map(" --set %1$s.initialDelaySeconds=1,%1$s.periodSeconds=2,%1$s.failureThreshold=40"::formatted)
                    .collect(Collectors.joining());
            namespace.install(redisha(0, "render -n " + namespace + placement() + values + soon));

            deleteMaster(namespace);
        }
    }

    private static void deleteMaster(Namespace namespace) {
        int old = master(namespace);
        awaitWrite(namespace, "first yes");

        namespace.deletePods("redis-ha-server-" + old);

        awaitWrite(namespace, "second yes");
        assertThat(master(namespace)).isNotEqualTo(old);
        assertThat(namespace.redis(HAPROXY, "mget first second")).isEqualTo("yes\nyes");
        Namespace.await("member " + old + " is a replica", () -> {
            String role = namespace.redis(announce(old), "role");
            return role.startsWith("slave") && role.contains("\nconnected\n") ? "" : role;
        });
    }

    /** HAProxy is still connecting to the master when it marks it down. {@code timeout} ends a client that hangs. */
    @Test
    void a_client_that_connects_just_after_a_crash_gets_an_answer_or_is_disconnected() {
        awaitWrite(release, "crash soon");
        String script =
                """
                redis-cli -h "$1" shutdown nosave now
                for client in 1 2 3 4 5 6; do
                    (timeout 40 redis-cli -h "$2" ping >/dev/null 2>&1; echo $?) &
                    sleep 0.1
                done
                wait
                """;

        String exitCodes = release.shell("client", "client", script, List.of(announce(master(release)), HAPROXY));

        assertThat(exitCodes.lines()).hasSize(6).isSubsetOf("0", "1");
        awaitWrite(release, "crash over");
    }

    /** The next test shows this too. */
    @Test
    void data_is_kept_when_all_members_stop_and_start() {
        awaitWrite(release, "kept yes");

        stop();
        start();

        assertThat(release.redis(HAPROXY, "get kept")).isEqualTo("yes");
    }

    /** Member 0 is the one to start first, so it is the one that missed the last writes. */
    @Test
    void the_newest_data_wins_when_all_members_start() {
        awaitWrite(release, "version old");
        release.kubectl(
                "patch statefulset redis-ha-server -p '{\"spec\":{\"replicas\":2,\"ordinals\":{\"start\":1}}}'");
        release.kubectl("wait --for=delete pod/redis-ha-server-0 --timeout=2m");
        awaitWrite(release, "version new");

        stop();
        start();

        assertThat(release.redis(HAPROXY, "get version")).isEqualTo("new");
    }

    private static void stop() {
        release.kubectl("scale statefulset redis-ha-server --replicas=0");
        release.kubectl("wait --for=delete pod -l redis-ha=replica --timeout=5m");
    }

    /** Every drill counts the processes that probes leave behind; this does it under a kubelet. */
    @Test
    void an_hour_of_probes_leaves_no_process_behind() {
        String pod = "redis-ha-server-0";
        Map<String, Integer> before = new LinkedHashMap<>();
        JsonNode containers = json(release.kubectl("get pod -o json " + pod)).at("/spec/containers");
        for (JsonNode container : containers) {
            String name = container.path("name").asString();
            before.put(name, processes(pod, name).size());
            for (String kind : List.of("livenessProbe", "readinessProbe")) {
                JsonNode command = container.at("/" + kind + "/exec/command");
                if (!command.isMissingNode()) {
                    int calls =
                            HOUR / container.at("/" + kind + "/periodSeconds").asInt();
                    String loop = "for call in $(seq " + calls + "); do \"$@\"; done >/dev/null 2>&1; true";
                    List<String> words = new ArrayList<>();
                    command.forEach(word -> words.add(word.asString()));
                    release.shell(pod, name, loop, words);
                }
            }
        }

        before.forEach((container, count) -> Namespace.await("no process is left behind", () -> {
            List<String> now = processes(pod, container);
            long zombies =
                    now.stream().filter(process -> process.contains(") Z ")).count();
            return zombies == 0 && now.size() <= count
                    ? ""
                    : "%s has %d processes, %d of them zombies, and had %d before"
                            .formatted(container, now.size(), zombies, count);
        }));
    }

    /** A line of {@code /proc/PID/stat} for each; a process may end while they are read. */
    private static List<String> processes(String pod, String container) {
        return release.shell(pod, container, "cat /proc/[0-9]*/stat 2>/dev/null; true", List.of())
                .lines()
                .toList();
    }

    @Test
    void pods_without_a_node_stay_pending_for_the_reason_that_capacity_predicts() {
        try (Namespace namespace = Namespace.create()) {
            String values = " -n " + namespace + " --set nodeSelector.kubernetes\\.io/hostname="
                    + Namespace.nodes().get(0);
            List<String> predicted = new ArrayList<>();
            for (JsonNode placement :
                    json(redisha(1, "capacity -o json" + values)).at("/install/placements")) {
                if (placement.has("sentence")
                        && placement.path("pod").asString().contains("-server-")) {
                    predicted.add(placement.path("sentence").asString());
                }
            }
            assertThat(predicted).isNotEmpty();

            Namespace.run(redisha(0, "render" + values), "kubectl apply -f -");

            Namespace.await("as many pods are refused by the scheduler as capacity predicts: " + predicted, () -> {
                List<String> refused = namespace
                        .kubectl("get pods -l redis-ha=replica -o 'jsonpath={range .items[*]}"
                                + "{.status.conditions[?(@.reason==\"Unschedulable\")].message}{\"\\n\"}{end}'")
                        .lines()
                        .filter(line -> !line.isEmpty())
                        .toList();
                boolean same = refused.size() == predicted.size()
                        && IntStream.range(0, refused.size())
                                .allMatch(pod -> refused.get(pod).startsWith(predicted.get(pod)));
                return same ? "" : refused.toString();
            });
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("helms")
    void the_chart_installs_upgrades_passes_its_tests_and_uninstalls(String helm, @TempDir Path folder) {
        redisha(0, "chart -d " + folder + placement());
        try (Namespace namespace = Namespace.create()) {
            String chart = " redis-ha " + folder + "/redis-ha --wait --timeout 5m -n " + namespace;
            Namespace.run("", helm + " install" + chart);
            Namespace.run("", helm + " upgrade" + chart + " --set haproxy.replicas=2");
            assertThat(namespace.kubectl("get deployment -o jsonpath={.items[*].status.readyReplicas}"))
                    .isEqualTo("2");
            Namespace.run("", helm + " test redis-ha --timeout 5m -n " + namespace);
            Namespace.run("", helm + " uninstall redis-ha --wait --timeout 5m -n " + namespace);
            assertThat(namespace.kubectl(
                            "get statefulset,deployment,service,configmap,role -l release=redis-ha -o name"))
                    .isEmpty();
        }
    }

    /** The commands in the variable HELM, separated by blanks; without it, those that are on PATH. */
    public static List<String> helms() {
        String given = System.getenv("HELM");
        List<String> helms = given != null
                ? List.of(given.split(" "))
                : Stream.of("helm", "helm3", "helm4")
                        .filter(name -> Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                .anyMatch(folder -> Files.isExecutable(Path.of(folder, name))))
                        .toList();
        assertThat(helms)
                .as("there is no helm on PATH; install it, or name its command in HELM")
                .isNotEmpty();
        return helms;
    }

    /** Members need a node each, and so do proxies; where there are fewer than three nodes they share. */
    private static String placement() {
        return Namespace.nodes().size() < MEMBERS ? " --set hardAntiAffinity=false,haproxy.hardAntiAffinity=false" : "";
    }

    private static String announce(int member) {
        return "redis-ha-announce-" + member;
    }

    /** The number of the member that is master. */
    private static int master(Namespace namespace) {
        return IntStream.range(0, MEMBERS)
                .filter(member -> namespace.redis(announce(member), "role").startsWith("master"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no master"));
    }

    private static void awaitWrite(Namespace namespace, String keyAndValue) {
        Namespace.await("clients can write", () -> {
            String answer = namespace.redis(HAPROXY, "set " + keyAndValue);
            return answer.equals("OK") ? "" : answer;
        });
    }

    private static JsonNode json(String text) {
        return new ObjectMapper().readTree(text);
    }

    private static String redisha(int exitCode, String commandLine) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertThat(Main.run(
                        InputStream.nullInputStream(),
                        new PrintStream(out, false, UTF_8),
                        new PrintStream(err, false, UTF_8),
                        GoldenRun.words(commandLine).toArray(String[]::new)))
                .as(() -> err.toString(UTF_8))
                .isEqualTo(exitCode);
        return out.toString(UTF_8);
    }
}
