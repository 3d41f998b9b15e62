package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.move.MockMove.VALUES;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.cluster.Models;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.command.QuickMove;
import redisha.manifest.Field;
import redisha.redis.LocalRedis;
import redisha.redis.RedisClient;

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

    @Test
    void the_way_back_is_not_begun_if_another_program_would_route_the_clients_to_the_release_again() {
        move.reach(MoveState.SWITCHED);
        Service service = Models.typed(move.cluster.get(Kind.SERVICE, "redis").orElseThrow(), Service.class);
        service.getMetadata().setAnnotations(Map.of("argocd.argoproj.io/tracking-id", "shop"));
        move.cluster.put(service);

        assertThat(move.expect(2, "--back --yes")).contains("would route clients to the new release again");

        move.assertClientsHaveAllWritesOn(move.first());
    }

    @Test
    void two_servers_on_one_host_do_not_share_a_record() {
        move.expect(0, "--source 127.0.0.1:" + move.old.port() + " " + MockMove.options(Step.COPY));

        assertThat(move.cluster.get(Kind.CONFIG_MAP, "redisha-move-127.0.0.1." + move.old.port()))
                .isPresent();
    }

    @Test
    void no_service_of_somebody_else_is_taken_or_overwritten() {
        move.cluster.put("--- {apiVersion: v1, kind: Service, metadata: {name: cache-redis-ha-haproxy}}");
        assertNotInstalled(VALUES, "does not belong to cache");

        move.cluster.put("--- {apiVersion: v1, kind: Service, metadata: {name: redis-old}}");
        assertNotInstalled(VALUES, "was not made by redisha move");
    }

    @Test
    void the_service_of_the_old_server_must_not_select_the_new_pods() {
        assertNotInstalled(VALUES + ",nameOverride=redis", "would also select pods of the new release");
    }

    @Test
    void the_release_reaches_the_old_server_through_a_service_that_selects_only_that() {
        move.reach(MoveState.COPYING);

        Field spec = move.cluster.get(Kind.SERVICE, "redis-old").orElseThrow().at("spec");

        assertThat(spec.at("selector").texts()).isEqualTo(Map.of("app", "redis"));
        assertThat(spec.at("ports").items().getFirst().at("targetPort").integerOr(0))
                .isEqualTo(6379);
    }

    @Test
    void an_old_server_that_cannot_pause_its_writes_is_not_moved() throws IOException {
        try (OtherVersion ancient = new OtherVersion(move.old, "6.0")) {
            move.cluster.forward("redis-1", 6379, ancient.port());

            assertNotInstalled(VALUES, "cannot pause writes");
        }
    }

    @Test
    void an_old_server_that_cannot_read_the_data_of_the_release_keeps_its_own_on_the_way_back() throws IOException {
        move.reach(MoveState.SWITCHED);
        move.first().ask("SET since switch");
        try (OtherVersion newer = new OtherVersion(move.first(), "9.9")) {
            move.cluster.forward(MockMove.MEMBERS + "-0", 6379, newer.port());

            assertThat(move.expect(0, "--back --yes")).contains("cannot read the data");
        }
        assertThat(move.old.ask("KEYS *")).containsExactly("written");
    }

    @Test
    void clients_with_a_password_get_no_release_with_another_one_or_none() {
        move.old.ask("CONFIG SET requirepass theirs");
        Pod pod = Models.typed(move.cluster.get(Kind.POD, "redis-1").orElseThrow(), Pod.class);
        pod.getSpec().getContainers().getFirst().setEnv(List.of(new EnvVar("REDIS_PASSWORD", "theirs", null)));
        move.cluster.put(pod);

        assertNotInstalled(VALUES, "another one or none");
        assertNotInstalled(VALUES + ",auth=true,redisPassword=other", "another one or none");
    }

    @Test
    void a_server_that_an_unknown_sentinel_could_replace_is_not_moved() {
        try (RedisClient sentinel = move.old.client()) {
            sentinel.ask("SUBSCRIBE", "__sentinel__:hello");

            assertNotInstalled(VALUES, "watched by a Sentinel");
        }
    }

    @Test
    void nor_are_the_clients_of_a_service_that_leads_to_two_servers() {
        Pod second = Models.typed(move.cluster.get(Kind.POD, "redis-1").orElseThrow(), Pod.class);
        second.getMetadata().setName("redis-2");
        move.cluster.put(second);
        move.cluster.forward("redis-2", 6379, move.first().port());

        assertNotInstalled(VALUES, "not all in sync with one master");
    }

    @Test
    void no_switch_begins_while_a_member_has_no_link() {
        move.reach(MoveState.COPYING);
        move.members.get(2).ask("REPLICAOF " + LocalRedis.HOST + " 0");
        move.program = QuickMove::withoutWaiting;

        assertThat(move.expect(2, "--switch")).contains("no progress", MockMove.MEMBERS + "-2");

        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void a_request_to_the_guard_that_was_killed_is_not_taken_for_a_refusal() {
        move.reach(MoveState.COPYING);
        move.cluster.onExec((_, _, _) -> new Output(137, "", ""));

        assertThat(move.expect(2, "--switch")).contains("it is not known whether");

        assertThat(move.state()).isEqualTo(MoveState.SWITCHING);
    }

    @Test
    void the_old_server_is_not_stopped_while_the_release_refuses_writes() {
        move.reach(MoveState.SWITCHED);
        move.first().ask("CONFIG SET min-replicas-to-write 1000");

        assertThat(move.expect(2, MockMove.options(Step.FINISH))).contains("refuses writes");
        assertThat(move.expect(2, "--switch")).contains("refuses writes");
    }

    @Test
    void a_way_back_that_is_repeated_opens_the_old_server_and_copies_nothing() {
        move.reach(MoveState.BACK);
        move.old.ask("CONFIG SET min-replicas-to-write 1000");

        move.expect(0, "--back --yes");

        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void the_old_server_gets_its_own_settings_back() {
        move.old.ask("CONFIG SET min-replicas-max-lag 7 masteruser theirs");

        move.reach(MoveState.BACK);

        assertThat(move.old.ask("CONFIG GET min-replicas-max-lag masteruser")).contains("7", "theirs");
    }

    private void assertNotInstalled(String options, String reason) {
        assertThat(move.expect(2, options)).contains(reason);
        assertThat(move.cluster.get(Kind.STATEFUL_SET, MockMove.MEMBERS)).isEmpty();
    }
}
