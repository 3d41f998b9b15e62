package redisha.status;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.internal.WebSocketMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.command.Main;
import redisha.manifest.Manifest;
import redisha.manifest.ManifestWriter;

/** {@code redisha status} with an API server that has objects, but lets nobody through to the pods. */
@Tag("slow")
class StatusCommandTest {
    private static final String PASSWORD = "nobody-may-see-this";

    /** Milliseconds, in which a program on a busy machine may not have answered. */
    private static final long SLOW = 3000;

    private static final String PLACE = "/api/v1/namespaces/redis/";

    @TempDir
    private Path folder;

    private final KubernetesMockServer server = new KubernetesMockServer(false);

    @BeforeEach
    void start() throws IOException {
        server.init();
        for (String list : List.of(
                "api/v1/%s/services",
                "apis/apps/v1/%s/statefulsets",
                "apis/apps/v1/%s/deployments",
                "apis/discovery.k8s.io/v1/%s/endpointslices")) {
            serve("/" + list.formatted("namespaces/redis"), "{\"kind\": \"List\"}");
        }
        Files.writeString(
                folder.resolve("config"),
                """
                kind: Config
                current-context: dev
                contexts: [{name: dev, context: {cluster: dev, user: jane, namespace: redis}}]
                clusters: [{name: dev, cluster: {server: 'http://localhost:%d'}}]
                users: [{name: jane, user: {token: a}}]
                """
                        .formatted(server.getPort()));
    }

    @AfterEach
    void stop() {
        server.destroy();
    }

    @Test
    void a_bug_report_has_objects_and_logs_and_no_secret() throws IOException {
        serve(
                PLACE + "pods",
                pods().replaceFirst("(\"image\": \"redis\")", "$1, \"args\": [\"--masterauth\", \"third-secret\"]"));
        serve(
                PLACE + "secrets/redis",
                "{\"kind\": \"Secret\", \"metadata\": {}, \"data\": {\"auth\": \""
                        + Base64.getEncoder().encodeToString(PASSWORD.getBytes(UTF_8)) + "\"}}");
        serve(
                PLACE + "configmaps/conf",
                "{\"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"conf\"}, \"data\":"
                        + " {\"redis.conf\": \"port 6379\\nmasterauth another-secret\\n\"}}");
        serve(PLACE + "pods/redis-ha-server-0/log?container=redis&tailLines=500", "started with " + PASSWORD + "\n");

        assertThat(run("--file", folder.resolve("report").toString()))
                .contains("redis-ha-server-0")
                .doesNotContain(PASSWORD);

        try (Stream<Path> files = Files.list(folder.resolve("report"))) {
            assertThat(files).hasSizeGreaterThan(4).allSatisfy(file -> assertThat(file)
                    .content()
                    .doesNotContain(PASSWORD, "another-secret", "third-secret"));
        }
        assertThat(folder.resolve("report/redis-ha-server-0.redis.log")).hasContent("started with ***");
        assertThat(folder.resolve("report/conf.redis.conf")).content().contains("port 6379", "masterauth ***");
    }

    @Test
    void several_releases_have_to_be_told_apart() throws IOException {
        serve(PLACE + "pods", pods().replaceFirst("\"release\": \"redis-ha\"", "\"release\": \"other\""));

        assertThat(run()).contains("there are several releases").contains("other");
    }

    @Test
    void a_release_without_pods_is_not_said_to_be_gone() throws IOException {
        serve(PLACE + "pods", pods());
        assertThat(run("stopped")).contains("no release stopped with a Redis pod", "scaled to 0", "statefulset,pvc");
    }

    @Test
    void a_namespace_without_pods_may_still_have_a_release() {
        serve(PLACE + "pods", "{\"kind\": \"List\"}");
        assertThat(run("stopped")).contains("no pod runs Redis", "scaled to 0", "statefulset,pvc");
    }

    @Test
    void the_databases_of_one_release_are_told_apart() throws IOException {
        serve(PLACE + "pods", pods().replaceFirst("\"app\": \"redis-ha\"", "\"app.kubernetes.io/name\": \"queue\""));

        assertThat(run()).contains("redis-ha-queue, redis-ha-redis-ha");
        assertThat(run("redis-ha-queue")).contains("redis-ha-server-0").doesNotContain("redis-ha-server-1");
        assertThat(run("redis-ha-server-1")).contains("redis-ha-haproxy-x").doesNotContain("redis-ha-server-0");
    }

    @Test
    void a_password_that_cannot_be_read_is_no_wrong_one() throws IOException {
        serve(PLACE + "pods", pods());
        for (int member = 0; member < 3; member++) {
            server.expect()
                    .get()
                    .withPath(PLACE + "pods/redis-ha-server-" + member + "/portforward?ports=6379")
                    .andUpgradeToWebSocket()
                    .open(message(0, "00"), message(0, "00"))
                    .expect("\0*2\r\n$5\r\nHELLO\r\n$1\r\n2\r\n")
                    .andEmit(message(0, "-NOAUTH HELLO must be called with the client already authenticated\r\n"))
                    .always()
                    .done()
                    .always();
        }

        assertThat(run()).contains("read the password of Redis").doesNotContain("delete pod", "failover");
    }

    @Test
    void refused_credentials_are_no_empty_namespace() {
        server.expect().get().withPath(PLACE + "pods").andReturn(401, "{}").always();

        assertThat(run()).contains("does not accept the credentials (401)");
    }

    @Test
    void a_slow_member_is_waited_for_and_none_is_to_be_deleted() throws IOException {
        serve(PLACE + "pods", pods());
        server.expect()
                .get()
                .withPath(PLACE + "pods/redis-ha-server-1/portforward?ports=6379")
                .andUpgradeToWebSocket()
                .open(message(0, "00"), message(0, "00"))
                .expect("\0*2\r\n$5\r\nHELLO\r\n$1\r\n2\r\n")
                .andEmit(message(0, "*2\r\n$5\r\nproto\r\n:2\r\n"))
                .always()
                .expect("\0*1\r\n$4\r\nINFO\r\n")
                .andEmit(message(SLOW, "$12\r\nrole:slave\r\n\r\n"))
                .always()
                .done()
                .always();

        assertThat(run()).containsPattern("redis-ha-server-1 +replica").doesNotContain("delete pod");
    }

    /** Of channel 0, which has the data. */
    private static WebSocketMessage message(long millis, String text) {
        return new WebSocketMessage(millis, ("\0" + text).getBytes(UTF_8), false, true);
    }

    private void serve(String path, String body) {
        server.expect().get().withPath(path).andReturn(200, body).always();
    }

    /** Those of {@code healthy.yaml}, with a password and a ConfigMap. */
    private static String pods() throws IOException {
        List<Manifest> pods = StatesTest.objects().stream()
                .filter(object -> object.kind().equals("Pod"))
                .toList();
        return ManifestWriter.json(pods)
                .replaceAll("(\"volumes\": \\[)", "$1{\"name\": \"c\", \"configMap\": {\"name\": \"conf\"}},");
    }

    private String run(String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(out, false, UTF_8);
        String[] args = Stream.concat(
                        Stream.of(
                                "status",
                                "--kubeconfig",
                                folder.resolve("config").toString()),
                        Stream.of(options))
                .toArray(String[]::new);
        assertThat(Main.run(InputStream.nullInputStream(), stream, stream, args))
                .as(() -> out.toString(UTF_8))
                .isBetween(1, 2);
        return out.toString(UTF_8);
    }
}
