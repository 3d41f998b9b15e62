package redisha.incluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.command.Main;
import redisha.support.Checkout;
import redisha.support.GoldenRun;
import redisha.support.Namespace;
import redisha.support.Programs;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code redisha drill --live} on a release in a real cluster whose namespace has the strictest pod security. */
@Tag("cluster")
class LiveDrillClusterTest {
    private static final String KEYS = "--scan --pattern redisha-drill*";

    private static Namespace release;

    @BeforeAll
    static void install() {
        release = Namespace.create();
        release.install(redisha(0, "render -n " + release + " --set auth=true,redisPassword=secret"));
        Namespace.run("", "kubectl label namespace " + release + " pod-security.kubernetes.io/enforce=restricted");
    }

    @AfterAll
    static void delete() {
        if (release != null) {
            release.close();
        }
    }

    /** Pods are ready a moment before every proxy routes to the master, and only a healthy release is drilled. */
    @BeforeEach
    void awaitHealthy() {
        Namespace.await("a healthy release", () -> StatusClusterTest.troubles(release));
    }

    @AfterEach
    void nothing_is_left_behind() {
        assertThat(release.kubectl("get jobs,pods -l app.kubernetes.io/name=redisha-drill -o name"))
                .isEmpty();
        assertThat(release.redis("redis-ha-haproxy", "-a secret --no-auth-warning " + KEYS))
                .isEmpty();
        assertThat(cordoned()).isEmpty();
    }

    private static String cordoned() {
        return Namespace.run("", "kubectl get nodes -o jsonpath={.items[?(@.spec.unschedulable)].metadata.name}");
    }

    @Test
    void a_deleted_master_hands_over_without_losing_a_write(@TempDir Path folder) throws IOException {
        redisha(
                0,
                "drill --live --yes --scenario planned --max-outage 60s -n " + release + " -o json=" + folder
                        + "/drill.json -o text=" + folder + "/drill.txt");

        JsonNode run = new ObjectMapper()
                .readTree(folder.resolve("drill.json").toFile())
                .at("/scenarios/0/runs/0");
        assertThat(run.at("/figures/acknowledged").asInt()).isPositive();
        assertThat(run.at("/figures/lost").asInt(-1)).isZero();
        List<JsonNode> masters = run.path("masters").findValues("members");
        assertThat(masters).as("the masters before and after the fault").hasSizeGreaterThan(1);
        assertThat(masters.get(0)).hasSize(1);
        assertThat(masters.get(masters.size() - 1)).hasSize(1).doesNotContainAnyElementsOf(masters.get(0));
        assertThat(Files.readString(folder.resolve("drill.txt")))
                .contains("its pod is deleted", "+switch-master", "bk_redis_master", "SuccessfulCreate");
    }

    @Test
    void ctrl_c_opens_the_node_again_and_removes_the_writer(@TempDir Path folder) throws Exception {
        Path errors = folder.resolve("errors");
        List<String> command = new ArrayList<>(Programs.allowingCtrlC());
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", Checkout.classPath(), Main.class.getName()));
        command.addAll(List.of("drill", "--live", "--yes", "--scenario=drain", "--namespace=" + release));
        Process drill = new ProcessBuilder(command)
                .redirectError(errors.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            Namespace.await("the master's node is drained", () -> cordoned().isEmpty() ? "no node is cordoned" : "");

            new ProcessBuilder("kill", "-INT", String.valueOf(drill.pid()))
                    .start()
                    .waitFor();

            assertThat(drill.waitFor(4, TimeUnit.MINUTES)).as("the drill ends").isTrue();
        } finally {
            drill.destroyForcibly();
        }
        assertThat(errors).content().contains("Interrupted.", "Nothing of the drill is left");
        release.awaitReady();
    }

    @Test
    void a_release_that_is_not_fit_for_it_is_not_drilled() {
        assertThat(redisha(2, "drill --live -n " + release)).contains("Give --yes");

        release.kubectl("scale statefulset redis-ha-server --replicas=2");
        Namespace.await(
                "the third member stops",
                () -> release.kubectl("get pod redis-ha-server-2 --ignore-not-found -o name"));
        assertThat(redisha(2, "drill --live --yes -n " + release))
                .containsPattern("redis-ha (is not healthy|has 2 member)")
                .doesNotContain("on purpose");
        release.kubectl("scale statefulset redis-ha-server --replicas=3");
        release.awaitReady();
    }

    /** What it prints, on both outputs. */
    static String redisha(int exitCode, String commandLine) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        List<String> words = GoldenRun.words(commandLine);
        int actual = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                words.toArray(String[]::new));
        assertThat(actual).as(() -> err.toString(UTF_8)).isEqualTo(exitCode);
        return exitCode == 0 ? out.toString(UTF_8) : err.toString(UTF_8);
    }
}
