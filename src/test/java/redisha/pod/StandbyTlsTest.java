package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** A pair whose proxies end TLS, with a certificate that lacks the name in standby.host. */
@Tag("servers")
class StandbyTlsTest {
    /** The tests put a member's address in the place of 'localhost' in lower case. */
    private static final String VALUES =
            """
            redis: {port: 0, tlsPort: 6379, tlsReplication: true}
            sentinel: {port: 0, tlsPort: 26379, tlsReplication: true, config: {down-after-milliseconds: 5000}}
            haproxy:
              readOnly: {enabled: false}
              checkInterval: 1s
              timeout: {check: 2s}
              tls: {enabled: true, secretName: certs, certMountPath: /tls-certs/, keyName: client.pem}
            standby: {enabled: true, host: LOCALHOST, tls: true, startAs: %s}
            """;

    @Test
    void a_switchover_stalls_no_redis_and_both_addresses_serve(@TempDir Path folder) throws IOException {
        try (Side east = new Side(folder.resolve("east"), VALUES.formatted("source"), Shell.BUSYBOX, null);
                Side west = new Side(folder.resolve("west"), VALUES.formatted("standby"), Shell.BUSYBOX, null)) {
            east.update("standby: {port: " + port(west) + "}");
            west.update("standby: {port: " + port(east) + "}");
            west.start();
            east.start();
            set(east, "first");
            west.awaitCopy("first");

            west.update("standby: {takeOver: 1}");
            west.awaitSource();

            for (int index = 0; index < 3; index++) {
                assertThat(west.members().said("redis", index)).doesNotContain("Master did not respond");
            }
            for (Side side : List.of(east, west)) {
                set(side, "second");
            }
            east.awaitCopy("second");
        }
    }

    private static int port(Side side) {
        return side.members().release().haproxy().port();
    }

    /** The member 1 has the address 127.0.0.1, as the proxies do. */
    private static void set(Side side, String value) {
        Await.seen("OK", () -> side.members().askWithTls(1, port(side), null, "SET", "key", value));
    }
}
