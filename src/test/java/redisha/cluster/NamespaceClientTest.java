package redisha.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.cluster.ApiFailure.Reason;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.manifest.Manifest;

class NamespaceClientTest {
    private static final int MILLIS = 60_000;
    private static final String RETRIES = "kubernetes.request.retry.backoffLimit";

    private MockCluster cluster;
    private NamespaceClient client;
    private Manifest service;

    @BeforeEach
    void start(@TempDir Path folder) {
        cluster = new MockCluster(folder);
        cluster.put(
                """
    apiVersion: v1
    kind: Service
    metadata: {name: redis}
    spec: {selector: {app: old, tier: db}, future: kept}
    ---
    {apiVersion: v1, kind: Pod, metadata: {name: p}}
    """);
        System.setProperty(RETRIES, "0");
        client = cluster.client();
        System.clearProperty(RETRIES);
        service = client.get(Kind.SERVICE, "redis").orElseThrow();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"403, FORBIDDEN", "401, REFUSED", "422, REFUSED", "503, UNKNOWN"})
    void no_failure_looks_like_an_empty_answer(int code, Reason reason) {
        cluster.intercept(request -> code);

        assertThat(List.<Runnable>of(
                        () -> client.get(Kind.SERVICE, "redis"),
                        () -> client.list(Kind.POD),
                        () -> client.log("p", "c", 1),
                        () -> client.create(Models.typed(service, Service.class)),
                        () -> client.change(service, Service.class, each -> {}),
                        () -> client.apply(service, false),
                        () -> client.delete(service),
                        () -> client.delete(Kind.POD, "p"),
                        () -> client.evict("p"),
                        () -> client.exec("p", "c", MILLIS, "true"),
                        () -> client.watch(Kind.POD, pod -> {}, pod -> {}),
                        client::version,
                        client::apiVersions))
                .extracting(NamespaceClientTest::reason)
                .containsOnly(reason);
        assertThatThrownBy(() -> client.connect("p", 1, MILLIS)).cause().hasFieldOrPropertyWithValue("reason", reason);
    }

    @Test
    void only_what_is_not_found_is_empty() {
        assertThat(client.get(Kind.SERVICE, "other")).isEmpty();
        assertThat(client.list(Kind.JOB)).isEmpty();

        cluster.intercept(request -> 200);
        assertThat(reason(() -> client.list(Kind.JOB))).isEqualTo(Reason.UNKNOWN);
        assertThat(reason(() -> client.get(Kind.JOB, "other"))).isEqualTo(Reason.UNKNOWN);
    }

    @Test
    void a_change_carries_the_version_that_was_read() {
        Manifest changed =
                client.change(service, Service.class, each -> each.getSpec().setSelector(Map.of("app", "new")));

        assertThat(changed.at("spec").plain()).isEqualTo(Map.of("selector", Map.of("app", "new"), "future", "kept"));
        assertThat(reason(() -> client.change(service, Service.class, each -> each.setSpec(null))))
                .isEqualTo(Reason.CONFLICT);
        assertThat(reason(() -> client.delete(service))).isEqualTo(Reason.CONFLICT);
        client.delete(changed);
        client.delete(changed);
        assertThat(cluster.get(Kind.SERVICE, "redis")).isEmpty();
    }

    @Test
    void a_dry_run_changes_nothing_and_an_object_is_created_once() {
        Service other = new ServiceBuilder()
                .withNewMetadata()
                .withName("other")
                .endMetadata()
                .build();

        client.apply(Models.manifest(other), true);
        assertThat(cluster.get(Kind.SERVICE, "other")).isEmpty();
        client.apply(Models.manifest(other), false);
        assertThat(reason(() -> client.create(other))).isEqualTo(Reason.CONFLICT);
    }

    @Test
    void a_busy_server_is_asked_again() {
        cluster.apis("monitoring.coreos.com/v1");
        cluster.requests().clear();
        cluster.intercept(request -> cluster.requests().size() <= 2 ? 429 : 0);

        assertThat(client.version()).isEqualTo("v1.36.1");
        assertThat(client.apiVersions()).containsExactly("monitoring.coreos.com/v1", "v1");
    }

    @Test
    void a_command_has_a_result_only_if_it_has_ended() {
        cluster.onExec((pod, container, command) -> new Output(3, command.get(1), pod + container));
        assertThat(client.exec("p", "c", MILLIS, "echo", "a+b &$c\n%")).isEqualTo(new Output(3, "a+b &$c\n%", "pc"));
        assertThat(cluster.requests())
                .filteredOn(request -> request.contains("/pods"))
                .hasSize(1);

        cluster.onExec((pod, container, command) -> null);
        assertThat(reason(() -> client.exec("p", "c", MILLIS, "true"))).isEqualTo(Reason.UNKNOWN);
    }

    @Test
    void a_forwarded_port_loses_no_byte_when_the_server_is_slower() throws IOException {
        byte[] sent = new byte[16 << 20];
        new Random(1).nextBytes(sent);
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            cluster.forward("p", 6379, port.getLocalPort());
            try (Socket socket = client.connect("p", 6379, MILLIS);
                    Socket pod = port.accept()) {
                pod.setSoTimeout(MILLIS);
                new Thread(new FutureTask<>(() -> new ByteArrayInputStream(sent).transferTo(socket.getOutputStream())))
                        .start();
                assertThat(Arrays.mismatch(pod.getInputStream().readNBytes(sent.length), sent))
                        .isEqualTo(-1);

                pod.getOutputStream().write(7);
                pod.shutdownOutput();
                assertThat(socket.getInputStream().readAllBytes()).containsExactly(7);
            }
        }
    }

    @Test
    void a_closed_port_is_not_an_empty_answer() throws IOException {
        try (Socket socket = client.connect("p", 6379, MILLIS)) {
            assertThatThrownBy(() -> socket.getInputStream().readAllBytes())
                    .hasMessage("nothing listens on this port of the pod");
        }
    }

    private static Reason reason(Runnable request) {
        return catchThrowableOfType(ApiFailure.class, request::run).reason();
    }
}
