package redisha.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.support.RenderResult;
import redisha.support.Sandbox;
import redisha.support.Sandbox.Shell;

/** The kubelet gives a container variables for each Service of the namespace, and every program of a script inherits them. */
@Tag("servers")
@Tag("gate")
class ServiceLinksTest {
    private static final String LINKS =
            """
            WEB_SERVICE_HOST=10.96.1.1 WEB_SERVICE_PORT=80 WEB_SERVICE_PORT_HTTP_ALT=80 WEB_PORT=tcp://10.96.1.1:80
            WEB_PORT_80_TCP=tcp://10.96.1.1:80 WEB_PORT_80_TCP_PROTO=tcp WEB_PORT_80_TCP_PORT=80 WEB_PORT_80_TCP_ADDR=10.96.1.1
            WEB_DNS_PORT=udp://10.96.1.2:53 WEB_DNS_PORT_53_UDP_ADDR=10.96.1.2 WEB_ANNOUNCE_0_SERVICE_HOST=10.96.1.3
            3D_SERVICE_HOST=10.96.1.4 REDIS_PORT=tcp://10.96.1.5:80 REDIS_HA_ANNOUNCE_1_SERVICE_HOST=10.96.7.7
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Shell.class)
    void the_guard_keeps_only_the_addresses_of_its_members_and_what_is_no_link(Shell shell) throws Exception {
        SimulatedPod pod = new SimulatedPod(folder, shell, RenderResult.of(), 0)
                .set("AUTH", "tcp://secret")
                .set("AGENT_PORT", "8126");
        for (String link : LINKS.strip().split("\\s+")) {
            pod.set(link.split("=")[0], link.split("=")[1]);
        }

        Sandbox.Outcome outcome = pod.runText(
                """
                set -eu
                . /readonly-config/redisha.sh
                . /readonly-config/observe.sh
                env
                echo "port $REDIS_PORT, member $(first_address redis-ha-announce-1)"
                """);

        assertThat(outcome.out())
                .as(outcome.err())
                .doesNotContain("WEB_")
                .contains("AUTH=tcp://secret", "AGENT_PORT=8126", "SENTINEL_ID_0=", "port 6379, member 10.96.7.7");
    }
}
