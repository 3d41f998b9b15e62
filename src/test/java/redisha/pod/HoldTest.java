package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;

/** New connections to an HAProxy that has no master. */
@Tag("servers")
class HoldTest {
    @TempDir
    Path folder;

    @Test
    void a_connection_waits_for_a_master_and_the_write_of_a_client_that_gave_up_never_runs() throws IOException {
        try (Members members = holding(300)) {
            Proxy proxy = started(members);
            try (Socket patient = send(proxy, "SET patient 1");
                    Socket impatient = send(proxy, "SET impatient 1")) {
                impatient.shutdownOutput();
                assertThat(answer(impatient)).isEmpty();

                members.startAll();

                assertThat(answer(patient)).isEqualTo("+OK");
                assertThat(members.askRedis(0, "KEYS", "*")).isEqualTo("patient");
                assertThat(members.said("haproxy", 0)).doesNotContain("Lua function");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Tag("gate")
    void a_master_without_votes_gets_no_connection_when_the_time_is_over(int seconds) throws IOException {
        try (Members members = holding(seconds)) {
            members.redisAlone(0);
            Proxy proxy = started(members);

            assertThat(proxy.ask("SET", "small", "1")).isEmpty();
            assertThat(proxy.ask("SET", "large", "x".repeat(100_000))).isEmpty();
            assertThat(members.askRedis(0, "DBSIZE")).isEqualTo("0");
            assertThat(members.said("haproxy", 0)).doesNotContain("Lua function");
        }
    }

    private Members holding(int seconds) throws IOException {
        return new Members(
                folder,
                new TestValues().with("haproxy: {timeout: {check: 5s}, holdSeconds: " + seconds + "}"),
                Shell.DASH);
    }

    private static Proxy started(Members members) throws IOException {
        Proxy proxy = members.proxy();
        Await.seen("503", () -> proxy.status("/readyz"));
        return proxy;
    }

    private static Socket send(Proxy proxy, String command) throws IOException {
        Socket socket = new Socket("127.0.0.1", proxy.port());
        socket.setSoTimeout(90_000);
        socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
        return socket;
    }

    private static String answer(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(3), UTF_8);
    }
}
