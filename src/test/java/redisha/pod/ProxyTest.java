package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;
import redisha.support.FreePorts;

/** The rendered haproxy.cfg in a running HAProxy. */
@Tag("servers")
class ProxyTest {
    private static final String NASTY = " !\"#$%&'()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[\\]^_`"
            + "abcdefghijklmnopqrstuvwxyz{|}~ äö€😀";

    @TempDir
    Path folder;

    /** An answer that is late never counts as a failed check. */
    private final TestValues values = new TestValues().with("haproxy: {timeout: {check: 10m}, holdSeconds: 1}");

    @Test
    void clientsReachTheMasterWhateverThePasswordIs() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH, NASTY, NASTY + NASTY)) {
            members.startAll();
            Proxy proxy = members.proxy();

            Await.seen("200", () -> proxy.status("/readyz"));
            assertThat(proxy.ask("SET", "key", "value")).isEqualTo("OK");
            Await.seen("value", () -> proxy.askReadOnly("GET", "key"));
            assertThat(proxy.askReadOnly("ROLE")).startsWith("slave");

            members.failOver();

            Await.seen("200 R" + members.masterIndex() + " is master", () -> proxy.page("/readyz"));
            assertThat(proxy.ask("SET", "key", "other")).isEqualTo("OK");
            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("other");
        }
    }

    @Test
    @Tag("gate")
    void theListenersForHealthAndMetricsSpeakOnlyHttp1() throws IOException {
        int metrics = FreePorts.next();
        values.with("{replicas: 1, auth: false, haproxy: {metrics: {enabled: true, port: " + metrics + "}}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            Proxy proxy = members.proxy();
            Await.seen("200", () -> proxy.status("/healthz"));

            for (int port : List.of(proxy.healthPort(), metrics)) {
                assertThat(firstBytes(port, "GET / HTTP/1.0\r\n\r\n")).isEqualTo("HTTP/1.");
                // The preface of HTTP/2 and an empty frame of settings.
                assertThat(firstBytes(port, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"))
                        .isIn("HTTP/1.", "");
            }
        }
    }

    private static String firstBytes(int port, String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readNBytes("HTTP/1.".length()), UTF_8);
        }
    }

    @Test
    void tlsLeadsToTheMasterWhereThereIsNoPlainPort() throws IOException {
        values.with(Variant.TLS_ONLY.yaml);
        try (Members members = new Members(folder, values, Shell.DASH, "secret", "secret too")) {
            members.startAll();
            Proxy proxy = members.proxy();

            Await.seen("200", () -> proxy.status("/readyz"));
            assertThat(proxy.ask("SET", "key", "value")).isEqualTo("OK");
            members.stop(0);
            Await.seen("OK", () -> proxy.ask("SET", "key", "other"));

            // HAProxy 3.2 crashes at its end if Lua still has a server with a certificate.
            members.signal("USR1", "haproxy", 0);
            assertThat(members.exitCode("haproxy", 0))
                    .as(members.said("haproxy", 0))
                    .isZero();
        }
    }

    @Test
    @Tag("gate")
    void anAddressThatIsTheBeginningOfTheMastersIsNotTheMasters() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            votes.name("127.0.0.10");
            Proxy proxy = members.proxy();
            Await.seen("127.0.0.10", () -> proxy.ask("GET", "me"));

            for (int i = 0; i < 20; i++) {
                assertThat(proxy.ask("GET", "me")).isEqualTo("127.0.0.10");
            }
            votes.name("127.0.0.1");
            Await.seen("127.0.0.1", () -> proxy.ask("GET", "me"));
        }
    }

    @Test
    @Tag("gate")
    void aSentinelThatChangesItsMindIsBelievedWithoutWaitingForTheCheckToTimeOut() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Proxy proxy = members.proxy();
            Await.seen("200 R1 is master", () -> proxy.page("/readyz"));

            votes.name("127.0.0.10");

            Await.seen("200 R0 is master", () -> proxy.page("/readyz"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hand-over", "Sentinel"})
    void theListenersFindANewMasterWithoutAnyCheck(String by) throws IOException {
        values.with("haproxy: {checkInterval: 10m, timeout: {check: 10m}}");
        try (Members members = new Members(folder, values, Shell.DASH, "secret", "secret too")) {
            members.startAll();
            Proxy proxy = members.proxy();
            Await.seen("OK", () -> proxy.ask("SET", "key", "old"));
            members.awaitSaid("haproxy", 0, "Clients go to the master R0");
            assertThat(members.said("haproxy", 0)).doesNotContain("ALERT");

            if (by.equals("hand-over")) {
                members.stop(0);
            } else {
                members.failOver();
            }

            Await.until(
                    "another member gets clients", () -> proxy.page("/readyz").matches("200 R[12] is master"));
            Await.seen("OK", () -> proxy.ask("SET", "key", "value"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWriteThatWaitedReachesTheSuccessorWhenThatHasEnoughReplicasOrGetsNoMore(boolean replicaComes)
            throws IOException {
        values.with("haproxy: {holdSeconds: 300}");
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            if (replicaComes) {
                Path file = members.home(0).resolve("readonly-config/haproxy_decide.lua");
                Files.writeString(
                        file, Files.readString(file).replace("AWAIT_REPLICAS = 2000", "AWAIT_REPLICAS = 1e6"));
            }
            members.askRedis(0, "REPLICAOF", "127.0.0.1", "1");
            members.askRedis(0, "CONFIG", "SET", "min-replicas-to-write", "2");
            members.redisAlone(2);
            Proxy proxy = ready(members);
            members.awaitSaid("haproxy", 0, "Clients go to the master R1");
            members.askRedis(1, "REPLICAOF", "127.0.0.1", "1");
            Await.seen("503", () -> proxy.status("/readyz"));

            try (Socket waiting = new Socket("127.0.0.1", proxy.port())) {
                waiting.setSoTimeout(90_000);
                waiting.getOutputStream().write("SET key value\r\n".getBytes(UTF_8));
                members.askRedis(0, "REPLICAOF", "NO", "ONE");
                members.askRedis(0, "CLIENT", "KILL", "TYPE", "pubsub");
                votes.name("127.0.0.10");
                String port = "" + members.release().redis().ports().plain();
                members.askRedis(2, "REPLICAOF", "127.0.0.10", port);
                if (replicaComes) {
                    Await.until("the successor has one replica", () -> members.askRedis(0, "INFO", "replication")
                            .contains("min_slaves_good_slaves:1"));
                    members.awaitSaid("haproxy", 0, "R0 has too few replicas");
                    votes.of(0).awaitHeard();
                    members.askRedis(1, "REPLICAOF", "127.0.0.10", port);
                }

                assertThat(new String(waiting.getInputStream().readNBytes(3), UTF_8))
                        .isEqualTo(replicaComes ? "+OK" : "-NO");
            }
        }
    }

    @Test
    @Tag("gate")
    void withoutAMajorityOfVotesClientsAreRefusedAndTheProxyIsAliveButNotReady() throws IOException {
        try (Members members = twoMasters()) {
            Proxy proxy;
            try (Votes votes = new Votes(members)) {
                votes.name("127.0.0.10");
                proxy = members.proxy();
                Await.seen("200", () -> proxy.status("/readyz"));
                votes.name(0, "127.0.0.1");
                votes.name(1, "127.0.0.12");
                Await.seen("503", () -> proxy.status("/readyz"));
            }

            assertThat(proxy.ask("PING")).isEmpty();
            assertThat(proxy.status("/healthz")).isEqualTo("200");
            assertThat(proxy.status("/elsewhere")).isEqualTo("503");
        }
    }

    @Test
    void withoutVotesOneMemberIsServedToEveryoneWhereTheValuesSayRole() throws IOException {
        values.with("haproxy: {onNoQuorum: role}");
        try (Members members = twoMasters()) {
            Proxy proxy = members.proxy();
            Await.seen("200 R0 calls itself master", () -> proxy.page("/readyz"));

            for (int i = 0; i < 20; i++) {
                assertThat(proxy.ask("GET", "me")).isEqualTo("127.0.0.10");
            }
            try (Votes votes = new Votes(members)) {
                votes.name("127.0.0.1");
                Await.seen("127.0.0.1", () -> proxy.ask("GET", "me"));
            }
        }
    }

    @Test
    void theVotesDecideWhereTheMembersHaveKeptAPasswordThatTheProxyLacks() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            members.askRedis(0, "CONFIG", "SET", "requirepass", "kept");
            members.askRedis(1, "CONFIG", "SET", "requirepass", "kept");
            votes.name("127.0.0.10");
            Proxy proxy = members.proxy();

            Await.seen("127.0.0.10", () -> Wire.ask("127.0.0.1", proxy.port(), "kept", "GET", "me"));
        }
    }

    @Test
    @Tag("gate")
    void anHaproxyWithoutLuaFollowsTheVotes() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Path file = members.home(0).resolve("readonly-config/haproxy.cfg");
            Files.writeString(file, Files.readString(file).replace("feature(LUA)", "feature(NONE)"));
            Proxy proxy = ready(members);

            votes.name("127.0.0.10");

            Await.seen("127.0.0.10", () -> proxy.ask("GET", "me"));
            assertThat(members.said("haproxy", 0)).contains("has no Lua");
        }
    }

    @Test
    @Tag("gate")
    void theVotesAloneRouteWhenTheListenersCannotConnect() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Path file = members.home(0).resolve("readonly-config/haproxy.cfg");
            Files.writeString(file, Files.readString(file).replaceAll("_R(\\d)[.]sock", "_X$1.sock"));
            Proxy proxy = ready(members);

            votes.name("127.0.0.10");

            Await.seen("127.0.0.10", () -> proxy.ask("GET", "me"));
        }
    }

    /** No check tells of an election, so only a listener that has connected again can see it. */
    @Test
    void aSentinelWhoseConnectionsAreCutInSilenceIsHeardAgain() throws IOException {
        values.with("haproxy: {timeout: {check: 1s}, checkFall: 1000}");
        try (Members members = twoMasters();
                Votes votes = new Votes(members);
                Wire session = session(ready(members))) {
            votes.of(2).awaitSubscriber();
            votes.of(2).awaitHeard();
            votes.of(2).cutInSilence();
            votes.of(2).awaitSubscriber();
            assertThat(session.send("PING")).isEqualTo("PONG");

            votes.of(2).cutInSilence();
            votes.of(2).reports("master,failover_in_progress", "wait_start");

            members.awaitSaid("haproxy", 0, "R1 is being replaced");
            Await.until("HAProxy has closed the session", () -> !answers(session));
        }
    }

    @Test
    void theListenersDoNotKeepAProxyFromStopping() throws IOException {
        values.with("haproxy: {hardStopAfter: null}");
        try (Members members = twoMasters();
                Votes votes = new Votes(members);
                Wire session = session(ready(members))) {
            votes.of(0).awaitSubscriber();

            members.signal("USR1", "haproxy", 0);

            Await.until("only the client and this test are connected", () -> members.askRedis(1, "INFO", "clients")
                    .contains("connected_clients:2\r"));
            assertThat(session.send("PING")).isEqualTo("PONG");
        }
    }

    @Test
    @Tag("gate")
    void connectionsToAMasterThatIsNoneAnyMoreAreClosed() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            votes.name("127.0.0.10");
            Proxy proxy = members.proxy();
            Await.seen("127.0.0.10", () -> proxy.ask("GET", "me"));
            try (Wire old = new Wire("127.0.0.1", proxy.port())) {
                assertThat(old.send("GET", "me")).isEqualTo("127.0.0.10");

                members.askRedis(0, "REPLICAOF", "127.0.0.1", "1");
                Await.seen("503", () -> proxy.status("/readyz"));

                assertThatThrownBy(() -> old.send("PING")).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    @Tag("gate")
    void anElectionClosesTheSessionsOfTheMasterUntilItFailsOrPromotesAnother() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Proxy proxy = ready(members);
            try (Wire session = session(proxy)) {
                votes.of(2).reports("master,failover_in_progress", "wait_start");
                Await.seen("503", () -> proxy.status("/readyz"));

                assertThat(proxy.ask("SET", "key", "lost")).isEmpty();
                Await.until("HAProxy has closed the session", () -> !answers(session));
            }
            votes.of(2).reports("master", null);
            Await.seen("127.0.0.1", () -> proxy.ask("GET", "me"));

            votes.of(2).reports("s_down,o_down,master,failover_in_progress,force_failover", "wait_promotion");
            Await.seen("503", () -> proxy.status("/readyz"));
            votes.of(2).hasPromoted("127.0.0.10");
            votes.name(0, "127.0.0.10");
            Await.seen("127.0.0.10", () -> proxy.ask("GET", "me"));
        }
    }

    @Test
    void aHandOverOrOneConfusedSentinelCutsNobodyButAMajorityThatSaysDownStopsNewClients() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Proxy proxy = ready(members);
            try (Wire session = session(proxy)) {
                votes.of(0).reports("master,failover_in_progress,force_failover", "wait_promotion");
                votes.of(2).reports("s_down,o_down,master", null);
                votes.of(2).awaitHeard();
                assertThat(session.send("PING")).isEqualTo("PONG");

                votes.name(2, "127.0.0.12");
                votes.of(2).reports("s_down,o_down,master,failover_in_progress", "wait_start");
                votes.of(2).awaitHeard();
                assertThat(session.send("PING")).isEqualTo("PONG");
                Await.seen("PONG", () -> proxy.ask("PING"));
            }
            votes.of(1).reports("s_down,o_down,master", null);
            Await.seen("503", () -> proxy.status("/readyz"));
        }
    }

    @Test
    void aMasterThatWakesUpInAnElectionOfRealSentinelsGetsNoClients() throws IOException {
        // With one Sentinel left, the election neither succeeds nor ends.
        values.with("{sentinel: {config: {failover-timeout: 600000}}, haproxy: {onNoQuorum: role}}");
        try (Members members = new Members(folder, values, Shell.DASH, "secret", "secret too")) {
            members.startAll();
            Proxy proxy = members.proxy();
            Await.seen("200 R0 is master", () -> proxy.page("/readyz"));
            members.kill("guard", 0);
            members.crash(1, 2);
            members.askSentinel(0, "SENTINEL", "DEBUG", "election-timeout", "600000");
            members.askSentinel(0, "SENTINEL SET mymaster quorum 1 down-after-milliseconds 1000".split(" "));

            members.signal("STOP", "redis", 0);
            members.awaitSaid("sentinel", 0, "+try-failover");
            Await.seen("503", () -> proxy.status("/readyz"));
            members.signal("CONT", "redis", 0);
            members.awaitSaid("sentinel", 0, "-odown");
            members.askRedis(0, "BLPOP", "nothing", "2");

            assertThat(proxy.ask("PING")).isEmpty();
            members.askSentinel(0, "SENTINEL", "DEBUG", "election-timeout", "1");
            Await.seen("PONG", () -> proxy.ask("PING"));
        }
    }

    @Test
    void oneSentinelThatNeverHearsFromAMasterAgainDoesNotKeepItsClientsAway() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Proxy proxy = ready(members);
            votes.of(2).reports("s_down,master", null);
            members.kill("redis", 1);
            Await.seen("503", () -> proxy.status("/readyz"));
            votes.of(2).awaitHeard();

            members.redisAlone(1);

            Await.seen("PONG", () -> proxy.ask("PING"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"feature(LUA)", "feature(NONE)"})
    void votesFollowAMemberToItsNewAddress(String lua) throws IOException {
        int admin = FreePorts.next();
        values.with("haproxy: {extraConfig: \"global\\n  stats socket 127.0.0.1:" + admin + " level admin\"}");
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Path file = members.home(0).resolve("readonly-config/haproxy.cfg");
            Files.writeString(file, Files.readString(file).replace("feature(LUA)", lua));
            Proxy proxy = ready(members);
            assertThat(members.askRedis(1, "CONFIG", "SET", "bind", "127.0.0.1 127.0.0.77"))
                    .isEqualTo("OK");
            // What HAProxy's resolver does when DNS has another answer.
            try (Socket socket = new Socket("127.0.0.1", admin)) {
                socket.getOutputStream().write("set server bk_redis_master/R1 addr 127.0.0.77\n".getBytes(UTF_8));
                assertThat(socket.getInputStream()).asString(UTF_8).contains("127.0.0.77");
            }
            if (lua.contains("LUA")) {
                votes.of(0).awaitHeard();
                Await.seen("PONG", () -> proxy.ask("PING"));
            }

            votes.name("127.0.0.99");
            Await.seen("503", () -> proxy.status("/readyz"));
            votes.name("127.0.0.77");
            Await.seen("PONG", () -> proxy.ask("PING"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis: {config: {maxclients: 60}}", "haproxy: {maxconn: 45}"})
    void onlyTheSurplusOfConnectionsIsRefused(String limit) throws IOException {
        values.with(limit);
        List<Wire> sessions = new ArrayList<>();
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            Proxy proxy = ready(members);
            Await.until("40 sessions are open", () -> fill(proxy, sessions) >= 40);
            votes.of(0).awaitHeard();

            assertThat(fill(proxy, sessions)).isLessThan(60);
            members.awaitSaid("haproxy", 0, limit.contains("maxconn") ? "maxconn of 45" : "maxclients of the master");
            Await.seen(
                    "200 " + sessions.size() + " of " + (limit.contains("maxconn") ? 45 : 1000),
                    () -> proxy.page("/clients"));
            assertThat(proxy.status("/healthz")).isEqualTo("200");
            assertThat(members.askRedis(1, "PING")).isEqualTo("PONG");
            for (Wire session : sessions) {
                assertThat(session.send("PING")).isEqualTo("PONG");
                session.close();
            }
        }
    }

    @Test
    void aMasterThatOtherClientsHaveFilledKeepsItsSessions() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members);
                Wire session = session(ready(members))) {
            assertThat(session.send("CONFIG", "SET", "maxclients", "1")).isEqualTo("OK");
            votes.of(0).awaitHeard();
            votes.of(0).awaitHeard();

            assertThat(session.send("PING")).isEqualTo("PONG");
        }
    }

    @Test
    void aReplicaGetsReadersOnlyAfterItsFirstSyncAndKeepsThemWithoutAMaster() throws IOException {
        try (Members members = twoMasters();
                Votes votes = new Votes(members)) {
            members.askRedis(0, "REPLICAOF", "127.0.0.1", "" + FreePorts.next());
            Proxy proxy = ready(members);
            votes.of(0).awaitHeard();
            assertThat(proxy.askReadOnly("PING")).isEmpty();

            members.askRedis(
                    0,
                    "REPLICAOF",
                    "127.0.0.1",
                    "" + members.release().redis().ports().plain());
            Await.seen("127.0.0.1", () -> proxy.askReadOnly("GET", "me"));
            members.kill("redis", 1);
            votes.of(0).awaitHeard();
            assertThat(proxy.askReadOnly("GET", "me")).isEqualTo("127.0.0.1");
        }
    }

    @Test
    void aMasterThatLoadsItsDataGetsNoClients() throws IOException {
        values.with("redis: {config: {enable-debug-command: 'yes'}}");
        try (Members members = twoMasters();
                Votes votes = new Votes(members);
                Socket socket = new Socket(
                        "127.0.0.1", members.release().redis().ports().plain())) {
            votes.name("127.0.0.1");
            Proxy proxy = ready(members);
            members.askRedis(1, "DEBUG", "POPULATE", "10000", "key", "1024");
            members.askRedis(
                    1,
                    "CONFIG SET rdbcompression no key-load-delay 20000 loading-process-events-interval-bytes 1024"
                            .split(" "));
            socket.getOutputStream().write("DEBUG RELOAD\r\n".getBytes(UTF_8));

            Await.seen("LOADING 503", () -> members.askRedis(1, "PING").split(" ")[0] + " " + proxy.status("/readyz"));
        }
    }

    @Test
    void aMemberWhoseNameDoesNotResolveIsNoReasonToDieWhileAMajorityDoes() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.forget(2);
            Members.Outcome two = members.run(0, "readonly-config/haproxy_init.sh");
            members.forget(1);
            Members.Outcome one = members.run(0, "readonly-config/haproxy_init.sh");

            assertThat(two.code()).isZero();
            assertThat(two.output()).contains("do not resolve: cache-announce-2.", "Going on without");
            assertThat(one.code()).isEqualTo(1);
            assertThat(one.output()).contains("do not resolve: cache-announce-2 cache-announce-1.");
        }
    }

    @Test
    @Tag("gate")
    void theTenthMemberIsNotTheFirst() throws IOException {
        values.with("replicas: 12");
        values.with("haproxy: {customConfig: 'REPLACE_ANNOUNCE1 REPLACE_ANNOUNCE10 REPLACE_ANNOUNCE11"
                + " cache-announce-1.prod.svc:6379 @VOTE_1@'}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            members.run(0, "readonly-config/haproxy_init.sh");

            assertThat(Files.readString(members.data(0).resolve("haproxy.cfg")))
                    .contains(
                            "127.0.0.1 127.0.0.110 127.0.0.111 cache-announce-1.prod.svc.test:6379 $9\\r\\n127.0.0.1\\r\\n");
        }
    }

    @Test
    void a_client_beyond_the_limit_of_a_member_waits_for_a_free_place() throws Exception {
        values.with("{replicas: 1, auth: false, haproxy: {backendMaxConn: 1, timeout: {queue: 10m}}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();
            Proxy proxy = members.proxy();
            Await.seen("OK", () -> proxy.ask("SET", "key", "value"));
            try (Socket second = new Socket()) {
                try (Wire first = new Wire("127.0.0.1", proxy.port())) {
                    assertThat(first.send("PING")).isEqualTo("PONG");
                    second.connect(new InetSocketAddress("127.0.0.1", proxy.port()));
                    second.getOutputStream().write("SET key second\r\n".getBytes(UTF_8));
                    Await.containing("2 of", () -> proxy.page("/clients"));
                    assertThat(first.send("GET", "key")).isEqualTo("value");
                }

                assertThat(second.getInputStream().readNBytes(3)).asString().isEqualTo("+OK");
            }
        }
    }

    @Test
    @Tag("gate")
    void theHealthPortCountsTheFailedHandshakesOfClients() throws IOException {
        values.with("{tls: {enabled: true, secretName: tls, certFile: redis.crt, keyFile: redis.key}}");
        try (Members members = new Members(folder, values, Shell.DASH, "secret", "secret too")) {
            Proxy proxy = members.proxy();
            Await.seen("200", () -> proxy.status("/healthz"));

            proxy.ask("PING");

            Await.seen("1", () -> {
                List<String> rows = proxy.page("/handshakes;csv").lines().toList();
                int column = List.of(rows.getFirst().split(",")).indexOf("ssl_failed_handshake");
                assertThat(rows).hasSize(2).last().asString().startsWith("ft_redis_master,FRONTEND,");
                return rows.getLast().split(",")[column];
            });
        }
    }

    private static Proxy ready(Members members) throws IOException {
        Proxy proxy = members.proxy();
        Await.seen("200 R1 is master", () -> proxy.page("/readyz"));
        return proxy;
    }

    /** A connection that has reached Redis. */
    private static Wire session(Proxy proxy) {
        List<Wire> sessions = new ArrayList<>();
        Await.until("HAProxy accepts a session", () -> connect(proxy, sessions));
        return sessions.get(0);
    }

    /** Connects until a connection is refused, and returns how many are open. */
    private static int fill(Proxy proxy, List<Wire> sessions) {
        boolean accepted = true;
        while (accepted) {
            accepted = connect(proxy, sessions);
        }
        return sessions.size();
    }

    private static boolean connect(Proxy proxy, List<Wire> sessions) {
        try {
            Wire wire = new Wire("127.0.0.1", proxy.port());
            return answers(wire) && sessions.add(wire);
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean answers(Wire session) {
        try {
            return session.send("PING").equals("PONG");
        } catch (IOException e) {
            return false;
        }
    }

    /** Two servers that both call themselves master and tell their address. */
    private Members twoMasters() throws IOException {
        Members members = new Members(folder, values, Shell.DASH);
        for (int i = 0; i < 2; i++) {
            members.redisAlone(i);
            members.askRedis(i, "SET", "me", members.address(i));
        }
        return members;
    }
}
