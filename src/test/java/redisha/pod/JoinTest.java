package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;

/** A release that begins as a copy of a Redis that runs already, and takes over from it. */
@Tag("servers")
class JoinTest {
    private static final String HOST = "127.0.0.20";

    @TempDir
    Path folder;

    private final int port = FreePorts.next();
    private final int tlsPort = FreePorts.next();
    private final TestValues values = new TestValues();
    private Process old;

    @BeforeEach
    void startWithData() throws IOException {
        start();
        assertThat(old("SET", "first", "1")).isEqualTo("OK");
    }

    private void start() throws IOException {
        Path data = Files.createDirectories(folder.resolve("old"));
        Path certificates = Path.of("src/test/resources/tls").toRealPath();
        old = new ProcessBuilder(Programs.path("redis-server").toString(), "-")
                .directory(data.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (Writer settings = old.outputWriter()) {
            settings.write(
                    """
                    appendonly yes
                    bind %1$s
                    port %2$d
                    tls-port %3$d
                    tls-cert-file %4$s/redis.crt
                    tls-key-file %4$s/redis.key
                    tls-ca-cert-file %4$s/ca.crt
                    """
                            .formatted(HOST, port, tlsPort, certificates));
        }
        Await.seen("PONG", () -> old("PING"));
    }

    @AfterEach
    void stop() {
        Await.exitCode("the old Redis", old.destroyForcibly());
    }

    private String old(String... command) {
        return Wire.ask(HOST, port, null, command);
    }

    private Members members(Shell shell) throws IOException {
        return members(shell, "port: " + port);
    }

    private Members members(Shell shell, String reach) throws IOException {
        return new Members(folder, values.with("join: {host: " + HOST + ", " + reach + "}"), shell);
    }

    private static void awaitEndOfSwitch(Members members) {
        Await.until(
                "the request to switch is gone",
                () -> !Files.exists(members.data(0).resolve("conf/switch")));
    }

    @Test
    void it_takes_over_when_it_is_told_to_and_loses_no_write() throws IOException {
        takeOverUnderWrites(false);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    false | redis: {port: 7000, tlsPort: 7001, tlsReplication: true, authClients: "no"}
                    true  | redis: {port: 7000, tlsPort: 7001}
                    """)
    void so_it_does_with_tls(boolean oldHasTls, String more) throws IOException {
        values.with(more);
        takeOverUnderWrites(oldHasTls);
    }

    private void takeOverUnderWrites(boolean oldHasTls) throws IOException {
        try (Members members =
                members(Shell.BUSYBOX, oldHasTls ? "port: " + tlsPort + ", tls: true" : "port: " + port)) {
            members.startAll();
            assertThat(members.role(0)).isEqualTo("slave of " + HOST);
            Proxy proxy = members.proxy();
            Await.seen("200 leads to the old server", () -> proxy.page("/readyz"));
            List<String> acknowledged = Collections.synchronizedList(new ArrayList<>());
            CompletableFuture<Void> writer = CompletableFuture.runAsync(
                    () -> {
                        for (int i = 0; old.isAlive() && !members.role(0).equals("master"); i++) {
                            if (proxy.ask("RPUSH", "written", "" + i).matches("\\d+")) {
                                acknowledged.add("" + i);
                            }
                        }
                    },
                    Await.OWN_THREAD);
            Await.seen("yes", () -> acknowledged.size() > 50 ? "yes" : "no");
            assertThat(old("LRANGE", "written", "0", "9").lines()).hasSize(10);

            Files.createFile(members.data(0).resolve("conf/switch"));

            awaitEndOfSwitch(members);
            assertThat(members.said("guard", 0))
                    .as("the request stays until the guard is done with the old server")
                    .contains("refuses writes from now on");
            Await.seen("master", () -> members.role(0));
            Await.seen("OK", () -> proxy.ask("SET", "last", "2"));
            Await.result("the writer has ended", writer);
            assertThat(members.askRedis(0, "LRANGE", "written", "0", "-1").lines())
                    .containsAll(acknowledged);
            Await.seen("NOREPLICAS Not enough good replicas to write.", () -> old("SET", "late", "3"));
            // The values still have 'join', but the release has data of its own now.
            Await.seen(
                    "[0-9]* cache-announce-0",
                    () -> Members.read(members.data(1).resolve("last-master")).replaceFirst("^[0-9]+ ", "[0-9]* "));
            members.awaitAppended(0);
            members.crash(0, 1, 2);
            members.start(0, 1, 2);
            members.awaitReady(0, 1, 2);
            assertThat(members.askRedis(members.masterIndex(), "GET", "last")).isEqualTo("2");
        }
    }

    @Test
    void it_takes_over_when_a_member_starts_without_join_in_the_values() throws IOException {
        try (Members members = members(Shell.DASH)) {
            members.startAll();
            // Without 'join' the command is disabled, and Redis could not load an append-only file that holds it.
            old("SET", "flushed", "1");
            old("FLUSHALL");
            old("SET", "first", "2");
            Await.seen("2", () -> members.askRedis(2, "GET", "first"));
            assertThat(members.askRedis(2, "EXISTS", "flushed")).isEqualTo("0");
            Await.seen("", () -> members.exec(
                            "guard",
                            2,
                            "grep",
                            "-ril",
                            "flushall",
                            members.data(2).resolve("appendonlydir").toString())
                    .output());
            members.configure(2, values.with("join: {host: ''}").release());
            members.stop(2);
            assertThat(members.role(0)).isEqualTo("slave of " + HOST);

            members.start(2);

            members.awaitReady(2);
            assertThat(members.role(0)).isEqualTo("master");
            assertThat(members.askRedis(2, "GET", "first")).isEqualTo("2");
        }
    }

    @Test
    void a_failure_while_writes_pause_costs_nothing_and_the_next_try_works() throws Throwable {
        try (Members members = members(Shell.DASH)) {
            members.startAll();
            Path cut = folder.resolve("cut");
            Path program = members.home(0).resolve("bin/redis-cli");
            String network =
                    """
                    #!/bin/sh
                    case $* in
                        *' client pause '*) : >%2$s ;;
                        *' %1$s '*) [ ! -e %2$s ] || exit 1 ;;
                    esac
                    """
                            .formatted(HOST, cut);
            Members.executable(program, network + Files.readString(program));
            Executable networkFails = () -> members.awaitSaid("guard", 0, "did not take over");
            Executable memberFails = () -> {
                members.crash(0);
                members.start(0);
            };
            Executable oldServerFails = () -> {
                stop();
                start();
                awaitEndOfSwitch(members);
                members.awaitSaid("guard", 0, "did not take over");
            };
            int writes = 0;
            for (Executable failure : List.of(networkFails, memberFails, oldServerFails)) {
                Files.createFile(members.data(0).resolve("conf/switch"));
                Await.until("the guard has reached the cut", () -> Files.exists(cut));

                failure.execute();

                Files.delete(cut);
                old("CLIENT", "UNPAUSE");
                assertThat(old("RPUSH", "written", "1")).isEqualTo("" + ++writes);
                members.awaitReady(0, 1, 2);
                assertThat(members.role(0)).isEqualTo("slave of " + HOST);
            }
            members.kill("sentinel", 1);
            Members.executable(program, Files.readString(program).replace(network, ""));
            Files.createFile(members.data(0).resolve("conf/switch"));
            Await.seen("master", () -> members.role(0));
            members.sentinel(1);
            members.awaitReady(0, 1, 2);
            assertThat(members.askRedis(0, "LLEN", "written")).isEqualTo("" + writes);

            stop();
            start();
            Await.seen("NOREPLICAS Not enough good replicas to write.", () -> old("SET", "late", "3"));
        }
    }

    /** The others hear of the new master some seconds later, and no Sentinel may promote them before that. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_master_that_dies_right_after_it_took_over_is_replaced_and_nothing_is_lost(boolean returns)
            throws IOException {
        try (Members members = members(Shell.DASH)) {
            members.startAll();
            members.signal("STOP", "guard", 1);
            members.signal("STOP", "guard", 2);
            Files.createFile(members.data(0).resolve("conf/switch"));
            members.awaitSaid("guard", 0, "refuses writes from now on: OK");
            assertThat(members.askRedis(0, "SET", "last", "2")).isEqualTo("OK");
            Await.seen("2", () -> members.askRedis(1, "GET", "last"));
            Await.seen("2", () -> members.askRedis(2, "GET", "last"));

            members.crash(0);
            members.emptyDisk(0);
            members.signal("CONT", "guard", 1);
            members.signal("CONT", "guard", 2);
            if (returns) {
                members.start(0);
                members.awaitReady(0, 1, 2);
            } else {
                members.awaitMasterOtherThan(0);
            }

            assertThat(members.askRedis(members.masterIndex(), "MGET", "first", "last"))
                    .isEqualTo("1\n2");
        }
    }

    @Test
    void the_first_member_may_be_lost_while_join_is_taken_out_of_the_values() throws IOException {
        try (Members members = members(Shell.DASH)) {
            members.startAll();
            members.signal("STOP", "guard", 0);
            values.with("join: {host: ''}");
            members.configure(2, values.release());
            members.stop(2);
            members.start(2);
            members.configure(0, values.release());
            members.crash(0);

            members.start(0);

            members.awaitReady(0, 1, 2);
            assertThat(members.askRedis(members.masterIndex(), "GET", "first")).isEqualTo("1");
        }
    }

    @Test
    void the_rescue_works_without_an_earlier_switch_and_disconnects_subscribers() throws IOException {
        try (Members members = members(Shell.DASH);
                Socket subscriber = new Socket(HOST, port)) {
            members.startAll();
            subscriber.getOutputStream().write("SUBSCRIBE news\r\n".getBytes(StandardCharsets.US_ASCII));
            Await.seen("1", () -> old("PUBLISH", "news", "before"));

            Files.createFile(members.data(0).resolve("conf/master"));

            members.awaitSaid("guard", 0, "refuses writes from now on: OK");
            Await.seen("0", () -> old("PUBLISH", "news", "after"));
        }
    }

    @Test
    void a_release_that_has_data_keeps_it() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();
            members.askRedis(0, "SET", "own", "1");
            Await.seen("1", () -> members.askRedis(1, "GET", "own"));
            Await.seen("1", () -> members.askRedis(2, "GET", "own"));
            members.release().indexes().forEach(members::awaitAppended);
            members.crash(0, 1, 2);
            members.emptyDisk(0);
            for (int i = 0; i < 3; i++) {
                members.configure(
                        i,
                        values.with("join: {host: " + HOST + ", port: " + port + "}")
                                .release());
            }

            members.start(0, 1, 2);

            members.awaitReady(0, 1, 2);
            assertThat(members.askRedis(members.masterIndex(), "GET", "own")).isEqualTo("1");
            assertThat(members.askRedis(0, "GET", "first")).isEmpty();
        }
    }
}
