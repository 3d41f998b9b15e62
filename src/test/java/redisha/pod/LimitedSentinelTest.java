package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redisha.model.Release;
import redisha.support.Await;

/** Real Sentinels without a password of their own, beside a Redis that has one. */
@Tag("servers")
class LimitedSentinelTest {
    private static final String PASSWORD = "a \"long\" secret";
    private static final String VOTE = "SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *";
    private static final List<String> CHANGES = List.of(
            VOTE,
            "SENTINEL SET mymaster parallel-syncs 1",
            "SENTINEL FAILOVER mymaster",
            "SENTINEL RESET mymaster",
            "SENTINEL REMOVE mymaster",
            "SENTINEL MONITOR other 127.0.0.1 1 1",
            "SENTINEL CONFIG GET sentinel-pass",
            "SENTINEL CONFIG SET announce-port 1",
            "SENTINEL FLUSHCONFIG",
            "PUBLISH __sentinel__:hello x",
            "ACL LIST",
            "ACL SETUSER other",
            "CLIENT KILL TYPE pubsub",
            "CLIENT PAUSE 1",
            "SHUTDOWN");

    private final TestValues values = new TestValues();

    @TempDir
    Path folder;

    @Test
    void clients_without_a_login_only_ask_from_the_start_and_after_a_new_password() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, PASSWORD, null)) {
            members.startAll();
            assertOnlyAsks(members, 0);
            members.kill("guard", 1);
            members.kill("sentinel", 1);
            members.sentinel(1);
            Await.seen("PONG", () -> anonymous(members, 1, "PING"));
            assertOnlyAsks(members, 1);
            members.guard(1);

            try (Wire listener = new Wire(members.address(0), port(members))) {
                assertThat(listener.send("PSUBSCRIBE", "*")).startsWith("psubscribe");
                for (int index : members.release().indexes()) {
                    members.givePasswords(index, Map.of("redis", "next-secret"));
                }
                for (int index : members.release().indexes()) {
                    Await.containing(
                            "next-secret",
                            () -> members.askSentinel(index, "SENTINEL", "CONFIG", "GET", "sentinel-pass"));
                }
                assertThat(eventsOf(listener)).doesNotContain("next-secret");
            }
            members.crash(0);
            members.awaitMasterOtherThan(0);
            assertOnlyAsks(members, 2);
        }
    }

    /** With two members, each needs the vote of the other. */
    @Test
    void a_member_without_the_login_gets_votes_for_as_long_as_it_runs() throws IOException {
        values.withSlowSentinels().with("replicas: 2");
        try (Members members = new Members(folder, values, Shell.DASH, PASSWORD, null)) {
            members.startAll();
            assertThat(anonymous(members, 0, VOTE)).startsWith("NOPERM");

            replace(
                    members,
                    values.copy().with("sentinel: {openToChanges: true}").release());
            assertThat(anonymous(members, 1, "SENTINEL SET mymaster parallel-syncs 1"))
                    .isEqualTo("OK");
            Await.containing("*", () -> anonymous(members, 0, VOTE));
            assertThat(anonymous(members, 0, "SENTINEL CONFIG GET sentinel-pass"))
                    .startsWith("NOPERM");

            replace(members, members.release());
            assertOnlyAsks(members, 1);
            Await.containing("NOPERM", () -> anonymous(members, 0, VOTE));
            assertOnlyAsks(members, 0);
        }
    }

    /** What a subscriber has heard so far, or until its connection was closed. */
    private static String eventsOf(Wire listener) {
        StringBuilder events = new StringBuilder();
        try {
            for (String event = ""; !event.startsWith("pong"); event = listener.send("PING")) {
                events.append(event);
            }
        } catch (IOException closed) {
            events.append(closed);
        }
        return events.toString();
    }

    private static void replace(Members members, Release release) throws IOException {
        members.stop(1);
        members.configure(1, release);
        members.start(1);
        members.awaitReady(1);
    }

    private static void assertOnlyAsks(Members members, int index) {
        for (String command : CHANGES) {
            assertThat(anonymous(members, index, command)).as(command).startsWith("NOPERM");
        }
        for (String command : List.of("HELLO 2", "INFO", "ROLE", "CLIENT ID", "SUBSCRIBE +switch-master")) {
            assertThat(anonymous(members, index, command))
                    .as(command)
                    .isNotEmpty()
                    .doesNotStartWith("NOPERM");
        }
        HostAndPort address = new HostAndPort(members.address(index), port(members));
        try (Jedis client = new Jedis(
                address, DefaultJedisClientConfig.builder().clientName("app").build())) {
            assertThat(client.sentinelGetMasterAddrByName("mymaster")).hasSize(2);
            assertThat(client.sentinelMasters()).hasSize(1);
            assertThat(client.sentinelReplicas("mymaster")).isNotEmpty();
            assertThat(client.sentinelSentinels("mymaster")).isNotEmpty();
        }
        try (Wire wire = new Wire(address.getHost(), address.getPort())) {
            assertThat(wire.send("AUTH", members.sentinelUser(index), "none")).startsWith("WRONGPASS");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String anonymous(Members members, int index, String command) {
        return Wire.ask(members.address(index), port(members), null, command.split(" "));
    }

    private static int port(Members members) {
        return members.release().sentinel().ports().plain();
    }
}
