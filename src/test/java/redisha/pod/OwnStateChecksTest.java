package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.SecretChecks.Server.REDIS;
import static redisha.pod.SecretChecks.Server.SENTINEL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** Each round puts back the users and settings by which a member refuses masters, replicas and Sentinels of other releases. */
@Tag("servers")
class OwnStateChecksTest extends SecretChecks {
    private static final String OPEN = "{}";
    private static final String ROUND = "ADDRESS=$(own_address); keep_users; keep_settings";
    private static final String HELLO = "PUBLISH __sentinel__:hello x";

    @Test
    void only_the_users_of_the_present_branch_may_replicate_and_tell_their_port() throws IOException {
        start(OPEN);
        closeGate("aa.old");
        assertThat(askAs(0, REDIS, "open@aa.old", "none", "REPLCONF listening-port 1"))
                .isEqualTo("OK");
        assertThat(askAs(0, REDIS, "open@aa.old", "none", "GET key")).startsWith("NOPERM");
        assertThat(ask(0, REDIS, "REPLCONF listening-port 1")).startsWith("NOPERM");
        assertThat(setting(0, "masteruser")).isEqualTo("open@aa.old");
        assertThat(inPod(0, ROUND)).isEmpty();
        ask(0, REDIS, "ACL SETUSER app@work on");

        inPod(0, "ADDRESS=$(own_address); change_history bb.new,aa.old");

        assertThat(ask(0, REDIS, "ACL USERS").lines())
                .containsExactlyInAnyOrder("default", "app@work", "open@bb.new", "default@bb.new", "standby:bb.new");
        assertThat(setting(0, "masteruser")).isEqualTo("open@bb.new");
        assertThat(setting(0, "proc-title-template")).contains("history=bb.new,aa.old");
    }

    @Test
    void what_an_operator_has_changed_of_them_comes_back_and_all_else_stays() throws IOException {
        start(PASSWORD);
        closeGate("aa.old");
        List<String> settings = List.of("masteruser", "masterauth", "replica-announce-ip", "proc-title-template");
        for (String name : settings) {
            members.askRedis(0, "CONFIG", "SET", name, "7");
        }
        members.askRedis(0, "CONFIG", "SET", "hz", "20");
        members.askRedis(0, "ACL", "SETUSER", "default@aa.old", "off", "-psync");

        inPod(0, ROUND);

        for (String name : settings) {
            assertThat(setting(0, name)).as(name).isNotEqualTo("7");
        }
        assertThat(setting(0, "hz")).isEqualTo("20");
        assertThat(accepts(0, REDIS, "default@aa.old", OLD)).isTrue();
        assertThat(accepts(0, REDIS, "default@aa.old", "guessed")).isFalse();
        assertThat(accepts(0, REDIS, "standby:aa.old", "guessed")).isFalse();
        assertThat(accepts(0, REDIS, "open@aa.old", "none")).isFalse();
    }

    @Test
    void a_user_of_the_release_that_was_deleted_is_set_again() throws IOException {
        start("{auth: true, existingSecret: s, acl: {users: [{name: app, rules: +ping, existingSecret: app}]}}");
        round(0);
        members.askRedis(0, "ACL", "DELUSER", "redisha");

        inPod(0, ROUND);
        round(0);

        assertThat(accepts(0, REDIS, "redisha", OLD)).isTrue();
    }

    @Test
    void an_outside_replica_that_has_told_its_port_must_connect_again() throws IOException {
        start(OPEN);
        startOutside();
        askOutside("REPLICAOF " + members.address(0) + " " + port(REDIS));
        Await.containing("port=" + outsidePort, () -> ask(0, REDIS, "INFO replication"));

        closeGate("aa.old");

        assertThat(ask(0, REDIS, "INFO replication")).doesNotContain("port=" + outsidePort);
    }

    @Test
    void an_outside_replica_may_choose_how_its_copy_is_packed() throws IOException {
        start(OPEN);

        closeGate("aa.old");

        assertThat(List.of("compression", "rdb-no-compress"))
                .noneMatch(option -> ask(0, REDIS, "REPLCONF " + option + " 1").startsWith("NOPERM"));
    }

    /** Redis has deprecated rules for the first argument of a command. */
    @Test
    void a_redis_that_refuses_to_hide_outside_replicas_keeps_its_gate_and_is_asked_once() throws IOException {
        start(OPEN);
        before(0, "redis-cli", "case $* in *localhost) sed 's/+replconf|/+removed|/g' | real \"$@\"; exit ;; esac");

        assertThat(closeGate("aa.old")).containsOnlyOnce("cannot hide outside replicas");

        assertThat(inPod(0, ROUND)).isEmpty();
        assertThat(ask(0, REDIS, "SET key value")).isEqualTo("OK");
        assertThat(setting(0, "masteruser")).isEqualTo("open@aa.old");
        assertThat(askAs(0, REDIS, "open@aa.old", "none", "REPLCONF listening-port 1"))
                .isEqualTo("OK");
        assertDoorIsClosed();
    }

    @Test
    void behind_the_closed_door_no_stranger_gives_orders_or_sends_messages() throws IOException {
        start(OPEN);

        closeGate("aa.old");

        assertDoorIsClosed();
        assertThat(askAs(0, SENTINEL, members.sentinelUser(0), "none", HELLO)).isEqualTo("1");
    }

    /** Valkey writes names and ids in quotes from 9.0.9 on. */
    @Test
    void the_door_is_known_in_the_file_of_a_sentinel_that_quotes_its_words() throws IOException {
        pods(2, OPEN);
        start(0);
        members.kill("sentinel", 0);
        Path conf = members.data(0).resolve("conf/sentinel.conf");
        write(conf, sentinelConf(0).replaceAll(" (PSUBSCRIBE|[0-9a-f]{40})\\b", " \"$1\""));
        Path told = members.data(0).resolve("told");
        String keepDoor =
                "last_address() { echo 127.0.0.77; }; sentinel_at() { cat >/data/told; }; ADDRESS=own; keep_door </dev/null";

        closeGate("aa.old");
        inPod(0, keepDoor);

        assertThat(ask(0, REDIS, "SLAVEOF NO ONE")).startsWith("NOPERM");
        assertThat(told).as("for a Sentinel that it knows at another address").doesNotExist();
        write(conf, sentinelConf(0).replaceAll("sentinel known-sentinel .*", ""));
        inPod(0, keepDoor);
        assertThat(told).content().contains("publish __sentinel__:hello 127.0.0.77,");
    }

    @Test
    void the_door_is_open_only_while_a_member_needs_that() throws IOException {
        pods(2, OPEN);
        start(0);
        start(1);
        closeGate("aa.old");
        String look = "ADDRESS=$(own_address); look_at_peer cache-announce-1; keep_door; " + ROUND;
        inPod(0, look);
        assertDoorIsClosed();
        // As the Sentinel of an earlier version.
        ask(1, SENTINEL, "ACL DELUSER " + members.sentinelUser(1));

        inPod(0, look);

        assertThat(ask(0, SENTINEL, HELLO)).isEqualTo("1");
        assertThat(ask(0, REDIS, "SLAVEOF NO ONE")).isEqualTo("OK");
        members.kill("sentinel", 1);
        inPod(0, look);
        assertThat(ask(0, SENTINEL, HELLO)).as("while that member is away").isEqualTo("1");
        replacePod(1, OPEN);
        start(1);
        inPod(0, look);
        assertDoorIsClosed();
    }

    @Test
    void a_stranger_at_the_address_of_a_member_opens_no_door_and_is_forgotten() throws IOException {
        pods(2, PASSWORD);
        start(0);
        replacePod(1, "{auth: false}");
        startStranger();
        Path note = members.data(0).resolve("conf/peers/cache-announce-1");

        String said = inPod(0, "ADDRESS=$(own_address); look_at_peer cache-announce-1; forget_strangers $ADDRESS");

        assertThat(note).hasContent("stranger");
        assertThat(inPod(0, "anonymous_rules")).doesNotContain("failover");
        assertThat(said).contains("another server has this address");
        assertThat(members.askSentinel(0, "SENTINEL", "REPLICAS", "mymaster")).isEmpty();
        assertThat(inPod(0, "ADDRESS=$(own_address); sentinel_config $ADDRESS 1 | grep known- || true"))
                .isEmpty();
    }

    @Test
    void sentinel_gives_votes_without_a_login_only_for_a_member_that_has_none() throws IOException {
        pods(2, PASSWORD);
        start(0);
        String rules = "look_at_peer cache-announce-1; anonymous_rules";
        start(1);
        assertThat(inPod(0, rules)).doesNotContain("failover");
        replacePod(1, "{auth: true, existingSecret: s, sentinel: {openToChanges: true}}");
        start(1);

        assertThat(inPod(0, rules)).contains("failover");

        replacePod(1, PASSWORD);
        start(1);
        assertThat(inPod(0, rules)).doesNotContain("failover");
    }

    /** A Sentinel of another release answers in the place of member 1. */
    private void startStranger() throws IOException {
        write(
                members.data(1).resolve("conf/sentinel.conf"),
                "port %d\nsentinel monitor mymaster 127.0.0.77 %d 2\nsentinel announce-ip 127.0.0.77\n"
                        .formatted(port(SENTINEL), port(REDIS)));
        members.sentinel(1);
        Await.seen("PONG", () -> ask(1, SENTINEL, "PING"));
    }

    private String closeGate(String history) throws IOException {
        Files.writeString(members.data(0).resolve("conf/gate"), "closed\n");
        Files.writeString(members.data(0).resolve("conf/history"), history + "\n");
        return inPod(0, ROUND);
    }

    private void assertDoorIsClosed() {
        assertThat(ask(0, SENTINEL, HELLO)).startsWith("NOPERM");
        assertThat(ask(0, REDIS, "SLAVEOF NO ONE")).startsWith("NOPERM");
        assertThat(sentinelConf(0)).contains("SUBSCRIBE PSUBSCRIBE", "SLAVEOF REPLICAOF");
    }
}
