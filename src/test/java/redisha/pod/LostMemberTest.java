package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;

/** New connections to an HAProxy that has not yet given up a member which is lost, slow or about to stop. */
@Tag("servers")
class LostMemberTest {
    private static final int MASTER = 1;

    @TempDir
    Path folder;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private Members members;
    private Votes votes;
    private Proxy proxy;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_request_that_has_not_reached_the_master_runs_once_on_the_next_unless_its_client_gave_up(boolean nodeIsLost)
            throws IOException {
        start("{checkInterval: 1s, checkFall: " + (nodeIsLost ? 5 : 12) + "}");
        kill(MASTER);
        if (nodeIsLost) {
            answerNoConnect();
        }
        Socket patient = send("INCR patient");
        Socket impatient = send("INCR impatient");
        impatient.shutdownOutput();
        Await.seen("503", () -> proxy.status("/readyz"));

        promote(0);

        assertThat(answer(patient)).isEqualTo(":1");
        assertThat(answer(impatient)).isEmpty();
        assertThat(members.askRedis(0, "MGET", "impatient", "patient")).isEqualTo("\n1");
    }

    /** The master has read the request but not answered it, so nobody knows whether it has run. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_request_that_has_reached_the_master_never_runs_on_the_next(boolean nodeIsLost) throws IOException {
        start("{checkInterval: 1s, checkFall: 3, timeout: {check: 1s}}");
        members.askRedis(MASTER, "CLIENT", "PAUSE", "600000", "WRITE");
        Socket client = send("INCR reached");
        Await.until("the master holds the request", () -> members.askRedis(MASTER, "CLIENT", "LIST")
                .contains("cmd=incr"));

        members.signal(nodeIsLost ? "STOP" : "KILL", "redis", MASTER);
        promote(0);

        Await.seen("200 R0 is master", () -> proxy.page("/readyz"));
        assertThat(proxy.ask("INCR", "later")).isEqualTo("1");
        assertThat(answer(client)).isEmpty();
        assertThat(members.askRedis(0, "MGET", "reached", "later")).isEqualTo("\n1");
    }

    @Test
    void behind_a_sidecar_that_accepts_and_closes_connections_wait_from_the_first_failed_check() throws IOException {
        start("{checkFall: 1000}");
        kill(MASTER);
        acceptAndClose();
        awaitChecks();
        Socket client = send("INCR key");

        promote(0);

        assertThat(answer(client)).isEqualTo(":1");
    }

    /** A connection that has closed its sending side would be dropped if it had to wait. */
    @Test
    void no_connection_is_held_for_a_master_that_is_only_slow() throws IOException {
        start("{checkFall: 1000, timeout: {check: 200ms}}");
        // A master that falls silent before its first check counts as lost.
        Await.containing("L7OK", this::checkOfMaster);
        members.signal("STOP", "redis", MASTER);
        Await.containing("L7TOUT", this::checkOfMaster);
        awaitChecks();
        send("INCR key").shutdownOutput();
        awaitChecks();

        members.signal("CONT", "redis", MASTER);

        Await.seen("1", () -> members.askRedis(MASTER, "GET", "key"));
    }

    @Test
    void connections_wait_for_the_successor_of_a_master_that_hands_over() throws IOException {
        start("{}");
        Await.seen("1", () -> members.askRedis(MASTER, "PUBLISH", "redisha:hand-over", members.address(MASTER)));
        Await.seen("", () -> answerWithoutWaiting("PING"));
        Socket client = send("INCR key");

        members.askRedis(MASTER, "REPLICAOF", "127.0.0.1", "1");
        promote(0);

        assertThat(answer(client)).isEqualTo(":1");
    }

    @Test
    void readers_avoid_a_replica_that_leaves_and_return_to_it_when_the_other_one_does() throws IOException {
        start("{}");
        Await.seen(Set.of(members.address(0), members.address(2)), this::serversOfReaders);

        leave(0);
        Await.seen(Set.of(members.address(2)), this::serversOfReaders);
        leave(2);
        Await.seen(Set.of(members.address(0)), this::serversOfReaders);
    }

    @Test
    void a_reader_that_cannot_reach_one_replica_gets_another() throws IOException {
        start("{checkFall: 1000}");
        Await.seen(Set.of(members.address(0), members.address(2)), this::serversOfReaders);

        kill(0);

        assertThat(serversOfReaders()).containsExactly(members.address(2));
    }

    @AfterEach
    void stop() throws Exception {
        String log = members.said("haproxy", 0);
        for (AutoCloseable each : opened) {
            each.close();
        }
        assertThat(log.replace("changed from Lua script", "")).doesNotContain("Lua");
    }

    /** A master with two replicas, and Sentinels that name whom the test says. */
    private void start(String haproxy) throws IOException {
        TestValues values = new TestValues().with("haproxy: {timeout: {check: 5s, connect: 1s}, holdSeconds: 60}");
        members = open(new Members(folder, values.with("haproxy: " + haproxy), Shell.DASH));
        members.release().indexes().forEach(members::redisAlone);
        for (int replica : List.of(0, 2)) {
            members.askRedis(replica, "REPLICAOF", members.address(MASTER), "" + port());
        }
        votes = open(new Votes(members));
        proxy = members.proxy();
        Await.seen("200 R1 is master", () -> proxy.page("/readyz"));
        members.awaitSaid("haproxy", 0, "Clients go to the master R1");
    }

    /** The line of HAProxy's statistics with the last check of the master. */
    private String checkOfMaster() {
        try (SocketChannel admin =
                SocketChannel.open(UnixDomainSocketAddress.of(members.home(0).resolve("redisha.sock")))) {
            admin.write(UTF_8.encode("show stat\n"));
            return new String(Channels.newInputStream(admin).readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("bk_redis_master,R1,"))
                    .collect(Collectors.joining());
        } catch (IOException e) {
            return e.toString();
        }
    }

    private void kill(int index) {
        members.kill("redis", index);
        Await.seen("", () -> members.askRedis(index, "PING"));
    }

    private void promote(int index) {
        members.askRedis(index, "REPLICAOF", "NO", "ONE");
        votes.name(members.address(index));
    }

    private void leave(int index) {
        Await.seen("1", () -> members.askRedis(index, "PUBLISH", "redisha:leaving", members.address(index)));
    }

    private Set<String> serversOfReaders() {
        return Stream.generate(() -> proxy.askReadOnly("CONFIG", "GET", "bind"))
                .limit(6)
                .map(answer -> answer.replaceAll("bind\n| .*", ""))
                .collect(Collectors.toSet());
    }

    private void awaitChecks() {
        votes.of(0).awaitHeard();
        votes.of(0).awaitHeard();
    }

    /** Linux ignores connects to a socket whose backlog is full. */
    private void answerNoConnect() throws IOException {
        ServerSocket server = listen();
        for (int i = 0; i < 3; i++) {
            SocketChannel filler = open(SocketChannel.open());
            filler.configureBlocking(false);
            filler.connect(new InetSocketAddress(server.getInetAddress(), port()));
        }
    }

    private void acceptAndClose() throws IOException {
        ServerSocket server = listen();
        Thread sidecar = new Thread(() -> {
            while (!server.isClosed()) {
                try {
                    server.accept().close();
                } catch (IOException e) {
                    // The test is over.
                }
            }
        });
        sidecar.setDaemon(true);
        sidecar.start();
    }

    private ServerSocket listen() throws IOException {
        return open(new ServerSocket(port(), 1, InetAddress.getByName(members.address(MASTER))));
    }

    private int port() {
        return members.release().redis().ports().plain();
    }

    private Socket send(String command) throws IOException {
        Socket socket = open(new Socket("127.0.0.1", proxy.port()));
        socket.setSoTimeout(90_000);
        socket.getOutputStream().write((command + "\r\n").getBytes(UTF_8));
        return socket;
    }

    /** Empty if the connection would have to wait. */
    private String answerWithoutWaiting(String command) {
        try (Socket socket = send(command)) {
            socket.shutdownOutput();
            return answer(socket);
        } catch (IOException e) {
            return "";
        }
    }

    private static String answer(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(2), UTF_8);
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.add(resource);
        return resource;
    }
}
