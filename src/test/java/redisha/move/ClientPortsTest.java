package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.cluster.NamespaceClient.Kind;

/** Moves of a Service with several ports. */
@Tag("servers")
@Tag("gate")
class ClientPortsTest {
    private MockMove move;

    @BeforeEach
    void start(@TempDir Path folder) {
        move = new MockMove(folder);
    }

    @AfterEach
    void stop() {
        move.close();
    }

    @Test
    void ports_for_monitoring_are_not_routed_to_redis() {
        setPorts("{name: http-metrics, port: 80, targetPort: web}, {name: stats-db, port: 6379, targetPort: 6379},"
                + " {name: alias, port: 7000, targetPort: 6379}, {name: more, port: 9121, targetPort: 9121},"
                + " {name: tcp-haproxyreadonly, port: 6380, targetPort: 6380}");
        List<String> before = targets();

        String output = move.expect(0, "--yes " + MockMove.options(Step.COPY));

        assertThat(targets()).containsExactly("web", "redis", "redis", "9121", "redis");
        assertThat(output).contains("for monitoring (80, 9121)");
        move.expect(0, MockMove.options(Step.BACK));
        assertThat(targets()).isEqualTo(before);
    }

    @Test
    void a_port_of_unknown_use_stops_the_copy_and_the_switch() {
        setPorts("{name: plain, port: 6379, targetPort: 6379}, {name: tls, port: 6380, targetPort: 6380}");

        assertThat(move.expect(2, MockMove.options(Step.COPY))).contains("6379, 6380", "--force");
        assertThat(move.state()).isEqualTo(MoveState.NEW);
        move.expect(0, "--force " + MockMove.options(Step.COPY));
        assertThat(move.expect(2, "--switch")).contains("6379, 6380");
        assertThat(targets()).containsExactly("6379", "6380");

        move.expect(0, "--switch --force");
        assertThat(targets()).containsExactly("redis", "redis");
    }

    private void setPorts(String ports) {
        move.cluster.put(MockMove.SERVICE.replace("{port: 6379, targetPort: 6379}", ports));
    }

    private List<String> targets() {
        return move.cluster.get(Kind.SERVICE, "redis").orElseThrow().at("spec", "ports").items().stream()
                .map(port -> String.valueOf(port.at("targetPort").plain()))
                .toList();
    }
}
