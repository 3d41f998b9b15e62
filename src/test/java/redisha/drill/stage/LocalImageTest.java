package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.drill.stage.TestPods.address;
import static redisha.drill.stage.TestPods.container;
import static redisha.drill.stage.TestPods.idle;
import static redisha.drill.stage.TestPods.ping;
import static redisha.drill.stage.TestPods.said;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.drill.release.DrillContainer;
import redisha.drill.release.DrillWorkload.Volume;
import redisha.support.Await;

@InNamespaces
@Tag("servers")
class LocalImageTest {
    private static final int READABLE = 0644;

    @Test
    void redis_is_reachable_without_a_password_as_in_its_image() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container server = redis(pods.pod("a", configuration("bind 0.0.0.0")));
            ContainerRuntime.Container client = idle(pods.pod("b"));

            assertThat(ping(client, address(TestPods.count() - 1))).isEqualTo("PONG");
            assertThat(said(server, "redis-cli config get protected-mode")).isEqualTo("protected-mode\nno");
        }
    }

    @Test
    void a_configuration_that_asks_for_protected_mode_has_it() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container server = redis(pods.pod("a", configuration("bind 0.0.0.0\nprotected-mode yes")));

            assertThat(said(server, "redis-cli config get protected-mode")).isEqualTo("protected-mode\nyes");
        }
    }

    @Test
    void programs_of_redis_have_the_names_of_valkey_too() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container container = idle(pods.pod("a"));

            assertThat(said(container, "redis-server --version")).contains("server v=");
            assertThat(said(container, "valkey-server --version")).isEqualTo(said(container, "redis-server --version"));
            assertThat(said(container, "redis-cli --version")).startsWith("redis-cli");
            assertThat(said(container, "haproxy -v")).startsWith("HAProxy version");
        }
    }

    @Test
    void redis_sentinel_runs_as_a_sentinel() {
        try (TestPods pods = new TestPods()) {
            ContainerRuntime.Container sentinel = container(
                    pods.pod("a"),
                    List.of("sh", "-c", ": >/tmp/sentinel.conf; exec redis-sentinel /tmp/sentinel.conf"));

            Await.seen("PONG", () -> said(sentinel, "redis-cli -p 26379 ping"));
            assertThat(said(sentinel, "redis-cli -p 26379 info server")).contains("redis_mode:sentinel");
        }
    }

    private static ContainerRuntime.Container redis(ContainerRuntime.Sandbox pod) {
        ContainerRuntime.Container redis = container(
                pod,
                List.of("redis-server", "/config/redis.conf"),
                new DrillContainer.Mount("config", "/config", "", true));
        Await.seen("PONG", () -> said(redis, "redis-cli ping"));
        return redis;
    }

    private static Map<String, Volume> configuration(String text) {
        byte[] content = (text + "\n").getBytes(StandardCharsets.UTF_8);
        return Map.of("config", new Volume.Files(Map.of("redis.conf", content), READABLE));
    }
}
