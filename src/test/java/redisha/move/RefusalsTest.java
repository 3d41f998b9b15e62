package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.move.MockMove.VALUES;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.command.QuickMove;
import redisha.redis.LocalRedis;

/** No step of a move goes on where it could cost writes or cut clients off. */
@Tag("servers")
@Tag("gate")
class RefusalsTest {
    private MockMove move;

    @BeforeEach
    void start(@TempDir Path folder) {
        move = new MockMove(folder);
    }

    @AfterEach
    void stop() {
        move.close();
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    REPLICAOF 127.0.0.1 0           | replicas=3                        | it is a replica
                    ACL SETUSER default -acl        | replicas=3                        | it refuses ACL USERS
                    PING                            | image.tag=6.2.14-alpine           | cannot read
                    SETRANGE large 60000000 x       | redis.resources.limits.memory=64Mi,redis.resources.requests.memory=64Mi | the new members may use
                    SETRANGE large 6000000 x        | persistentVolume.size=10Mi        | the new volumes have
                    PING                            | haproxy.enabled=false             | need HAProxy
                    PING                            | haproxy.tls.enabled=true,haproxy.tls.secretName=f,haproxy.tls.keyName=f.pem | clients would need TLS
                    PING                            | standby.enabled=true,standby.host=other | cannot be combined with join.host
                    """)
    void no_release_is_installed_that_cannot_take_the_place_of_the_old_server(
            String command, String settings, String reason) {
        move.old.ask(command);

        assertNotInstalled(VALUES + "," + settings, reason);
    }

    @Test
    void nor_one_for_the_clients_of_a_headless_service() {
        move.cluster.put(MockMove.SERVICE.replace("spec: {", "spec: {clusterIP: None, "));

        assertNotInstalled(VALUES, "it is headless");
    }

    @Test
    void the_last_step_needs_a_yes_and_the_values_of_the_release() {
        move.reach(MoveState.SWITCHED);
        String finish = "--finish --yes " + VALUES + ",";

        assertThat(move.expect(2, finish + "auth=true,redisPassword=other")).contains("another password");
        assertThat(move.expect(2, finish + "fullnameOverride=other")).contains("other names");
        assertThat(move.expect(2, finish + "image.tag=6.2.14-alpine")).contains("cannot read the data");
        assertThat(move.expect(2, finish + "haproxy.enabled=false")).contains("have no HAProxy");
        assertThat(move.expect(2, "--finish --yes")).contains("are needed");
        assertThat(move.expect(2, "--finish " + VALUES)).contains("--yes");
        move.cluster.put(MockMove.SERVICE);
        assertThat(move.expect(2, "--finish --yes " + VALUES)).contains("does not route to cache");

        assertThat(move.cluster
                        .get(Kind.DEPLOYMENT, "redis")
                        .orElseThrow()
                        .at("spec", "replicas")
                        .integerOr(0))
                .isOne();
    }

    @Test
    void no_client_is_routed_to_a_proxy_that_leads_to_another_server() {
        move.reach(MoveState.COPYING);
        move.cluster.forward(MockMove.PROXY + "-a", 6379, move.members.get(1).port());
        move.program = QuickMove::withoutWaiting;

        assertThat(move.expect(2, "--switch")).contains("one routes to another server");

        assertThat(move.state()).isEqualTo(MoveState.COPYING);
        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void clients_stay_with_the_release_if_its_last_write_does_not_reach_the_old_server() {
        move.reach(MoveState.SWITCHED);
        move.fault = request -> {
            if (request.startsWith("PATCH") && move.old.info().isLinked()) {
                // It keeps its link, and applies nothing.
                move.old.ask("CLIENT PAUSE 600000 WRITE");
                move.first().reply("SET last write");
            }
            return 0;
        };

        assertThat(move.expect(2, "--back --yes")).contains("the last writes did not arrive");

        assertThat(move.first().reply("SET next write")).isEqualTo("OK");
        move.old.ask("CLIENT UNPAUSE");
        move.assertClientsHaveAllWritesOn(move.first());
    }

    @Test
    void the_way_back_needs_a_yes_one_master_and_an_old_server_that_can_hold_the_data_and_has_taken_no_write() {
        move.old.start("databases 2");
        move.reach(MoveState.SWITCHED);
        assertThat(move.expect(2, "--back")).contains("--yes");
        move.first().ask("COPY written written DB 9");
        assertThat(move.expect(2, "--back --yes")).contains("the old server lacks db9");
        move.old.ask("CONFIG SET min-replicas-to-write 0");
        assertThat(move.expect(2, "--back --yes")).contains("the old server takes writes");
        move.members.get(1).ask("REPLICAOF NO ONE");
        assertThat(move.expect(2, "--back --yes")).contains("several masters");
        move.members.forEach(member -> member.ask("REPLICAOF " + LocalRedis.HOST + " 0"));
        assertThat(move.expect(2, "--back --yes")).contains("has no master at the moment");

        assertThat(move.state()).isEqualTo(MoveState.SWITCHED);
        assertThat(move.old.info().isMaster()).isTrue();
    }

    @Test
    void the_way_back_waits_for_a_switch_that_the_guard_is_still_making_and_then_calls_off_all_guards() {
        move.reach(MoveState.SWITCHING);
        List<String> left = new CopyOnWriteArrayList<>();
        move.cluster.onExec((pod, _, command) -> {
            if (command.contains(JoinRequests.SETTLE)) {
                move.takeOver();
                move.write();
            } else if (command.contains(JoinRequests.LEAVE)) {
                left.add(pod);
            }
            return new Output(0, "", "");
        });

        move.expect(0, "--back --yes");

        move.assertClientsHaveAllWritesOn(move.old);
        assertThat(left).hasSize(3);
        assertThat(move.members).allSatisfy(member -> assertThat(member.reply("CONFIG GET min-replicas-to-write"))
                .endsWith(" 1000"));
    }

    private void assertNotInstalled(String options, String reason) {
        assertThat(move.expect(2, options)).contains(reason);
        assertThat(move.cluster.get(Kind.STATEFUL_SET, MockMove.MEMBERS)).isEmpty();
    }
}
