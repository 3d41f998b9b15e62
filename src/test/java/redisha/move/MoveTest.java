package redisha.move;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.move.MockMove.VALUES;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.command.Main;
import redisha.command.QuickMove;
import redisha.drill.load.Fixtures;
import redisha.redis.Connections;
import redisha.redis.LocalRedis;
import redisha.redis.RedisClient;
import redisha.redis.RedisWords;
import redisha.support.FreePorts;
import redisha.support.Programs;
import redisha.yaml.YamlWriter;

/** What can go wrong beside the usual path of a move. */
@Tag("servers")
@Tag("gate")
class MoveTest {
    @TempDir
    Path folder;

    private MockMove move;

    @BeforeEach
    void start() {
        move = new MockMove(folder);
    }

    @AfterEach
    void stop() {
        move.close();
    }

    @Test
    void the_proxies_may_be_a_daemon_set() {
        move.expect(0, MockMove.options(Step.COPY) + " --set haproxy.kind=DaemonSet");
        move.expect(0, MockMove.options(Step.SWITCH));
        move.expect(0, MockMove.options(Step.FINISH) + " --set haproxy.kind=DaemonSet");

        move.assertClientsHaveAllWritesOn(move.first());
        assertThat(move.cluster.get(Kind.DAEMON_SET, "cache-redis-ha-haproxy")).isPresent();
    }

    @Test
    void a_mistyped_release_changes_nothing() {
        move.reach(MoveState.SWITCHED);

        for (Step step : List.of(Step.BACK, Step.COPY, Step.SWITCH, Step.FINISH)) {
            assertThat(move.expect(2, "--to cahce --force " + MockMove.options(step)))
                    .contains("--to cache");
        }

        move.assertClientsHaveAllWritesOn(move.first());
    }

    @Test
    void a_release_that_cannot_be_read_is_not_taken_for_lost() {
        move.reach(MoveState.SWITCHED);
        for (String request : List.of("/configmaps/cache", "/pods(\\?|$)", "server-0/portforward")) {
            for (int code : List.of(503, 403)) {
                move.fail(request, code);
                move.expect(2, "--back --yes --force");
                move.assertClientsHaveAllWritesOn(move.first());
            }
        }
    }

    @Test
    void a_release_that_is_lost_during_the_copy_back_needs_force_and_leaves_a_writable_master() {
        move.reach(MoveState.COPYING_BACK);
        move.loseRelease();
        assertThat(move.expect(2, "--back --yes")).contains("--force");

        assertThat(move.expect(0, "--back --yes --force")).contains("clients will not see it");

        assertThat(move.served().reply("SET late 1")).isEqualTo("OK");
    }

    @Test
    void a_command_that_the_old_server_refuses_stops_the_way_back() {
        move.reach(MoveState.SWITCHED);
        move.old.ask("ACL SETUSER default -config|set");

        assertThat(move.expect(2, "--back --yes")).contains("refuses CONFIG SET");

        move.assertClientsHaveAllWritesOn(move.first());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_data_is_copied_again_if_a_master_restarts_during_an_interrupted_way_back(boolean old) {
        move.reach(MoveState.SWITCHING_BACK);
        if (old) {
            move.old.start();
        } else {
            move.first().ask("CONFIG SET min-replicas-to-write 0");
            assertThat(move.write()).isTrue();
        }

        move.expect(0, "--back --yes");

        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void a_way_back_that_fails_at_its_end_is_completed_without_copying_over_new_writes() {
        move.reach(MoveState.SWITCHED);
        move.fail("DELETE .*/services/redis-old", 503);
        move.expect(2, "--back --yes");
        assertThat(move.state()).isEqualTo(MoveState.SWITCHING_BACK);
        assertThat(move.write()).isTrue();

        move.expect(0, "--back --yes");

        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void a_flush_that_the_old_server_rejects_on_the_way_back_needs_a_new_copy() {
        move.old.start("rename-command FLUSHDB ''");
        move.reach(MoveState.SWITCHED);
        move.fault = request -> {
            if (move.old.info().isLinked()) {
                move.first().reply("FLUSHDB");
            }
            return 0;
        };
        assertThat(move.expect(2, "--back --yes")).contains("the old server rejected");
        assertThat(move.served().reply("SET late 1")).isEqualTo("OK");

        move.expect(0, "--back --yes");

        assertThat(move.old.ask("KEYS *")).containsExactly("late");
    }

    @Test
    void subscribers_of_the_release_are_disconnected_on_the_way_back() {
        move.reach(MoveState.SWITCHED);
        try (RedisClient subscriber = move.first().client()) {
            subscriber.ask("SUBSCRIBE", "news");

            move.expect(0, "--back --yes");

            assertThat(move.first().reply("PUBSUB NUMSUB news")).isEqualTo("news 0");
        }
    }

    @Test
    void a_subscriber_with_the_old_address_stops_the_switch() throws IOException {
        String source = "--source 127.0.0.1:" + move.old.port() + " ";
        move.expect(0, source + VALUES);
        move.cluster.put("--- {apiVersion: v1, kind: Pod, metadata: {name: chat}, status: {podIP: 127.0.0.9}}");
        try (Socket subscriber = new Socket(LocalRedis.HOST, move.old.port(), InetAddress.getByName("127.0.0.9"), 0)) {
            subscriber.getOutputStream().write("SUBSCRIBE news\r\n".getBytes(StandardCharsets.UTF_8));
            assertThat(subscriber.getInputStream().read()).isEqualTo('*');

            assertThat(move.expect(2, source + "--switch")).contains("yet: pod chat");
        }
        move.expect(0, source + "--switch");
        move.expect(0, source + "--finish " + VALUES);
    }

    @Test
    void a_switch_whose_answer_is_lost_leaves_the_old_server_blocked() {
        move.reach(MoveState.COPYING);
        move.cluster.onExec((pod, container, command) -> {
            move.old.ask("CONFIG SET min-replicas-to-write 1000");
            return null;
        });
        move.expect(2, "--switch");
        assertThat(move.write()).isFalse();
        move.takeOver();

        move.expect(0, "--switch");

        move.assertClientsHaveAllWritesOn(move.first());
    }

    @Test
    void a_guard_that_does_not_take_over_says_why() {
        move.reach(MoveState.COPYING);
        move.cluster.onExec((pod, container, command) -> new Output(1, "", ""));
        move.cluster.log(MockMove.MEMBERS + "-0", "split-brain-fix", "did not take over: a member is behind\n");

        assertThat(move.expect(2, "--switch")).contains("did not take over: a member is behind");

        assertThat(move.state()).isEqualTo(MoveState.COPYING);
        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void the_old_sentinels_and_replicas_can_make_no_other_master_during_the_switch() throws IOException {
        move.reach(MoveState.COPYING);
        int port = FreePorts.next();
        Path conf = Files.writeString(
                folder.resolve("sentinel.conf"),
                "bind %1$s\nport %2$d\nsentinel monitor old %1$s %3$d 1\n"
                        .formatted(LocalRedis.HOST, port, move.old.port()));
        Process sentinel = new ProcessBuilder(Programs.path("redis-server").toString(), "" + conf, "--sentinel")
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (LocalRedis replica = new LocalRedis(folder, "replicaof " + LocalRedis.HOST + " " + move.old.port())) {
            LocalRedis.await("the replica is linked", () -> replica.info().isLinked());
            LocalRedis.await(
                    "the Sentinel knows the master",
                    () -> move.old.reply("PUBSUB NUMSUB __sentinel__:hello").endsWith(" 1")
                            && oldGroup(port).contains(move.old.info().field("run_id")));
            assertThat(move.expect(2, "--switch")).contains("not all Sentinels");
            putOldMember(replica.port(), port);
            List<String> meanwhile = new CopyOnWriteArrayList<>();
            move.cluster.onExec((pod, container, command) -> {
                meanwhile.add(oldGroup(port) + " " + replica.reply("CONFIG GET min-replicas-to-write"));
                return new Output(1, "", "");
            });

            assertThat(move.expect(2, "--switch")).contains("did not take over");

            assertThat(meanwhile).singleElement().asString().contains(" quorum 1000 ", "min-replicas-to-write 1000");
            assertThat(oldGroup(port)).contains(" quorum 1 ");
            assertThat(replica.reply("CONFIG GET min-replicas-to-write")).endsWith(" 0");
        } finally {
            sentinel.destroyForcibly().onExit().join();
        }
    }

    @Test
    void after_the_rescue_the_move_ends_without_the_old_server() {
        move.reach(MoveState.COPYING);
        move.awaitLastWrite();
        move.old.close();
        move.cluster.remove(Kind.POD, "redis-1");
        move.promote();

        move.expect(0, "--switch");
        move.expect(0, "--finish --yes " + VALUES);

        move.assertClientsHaveAllWritesOn(move.first());
    }

    @Test
    void the_switch_is_refused_after_a_member_rejected_a_write() {
        move.first().start("rename-command FLUSHDB ''");
        move.reach(MoveState.COPYING);
        move.old.ask("FLUSHDB");
        move.awaitLastWrite();

        assertThat(move.expect(2, "--switch --force")).contains("rejected 1 of the old server's commands");

        assertThat(move.served()).isSameAs(move.old);
    }

    @ParameterizedTest
    @CsvSource({"SERVICE, services, redis", "CONFIG_MAP, configmaps, redisha-move-redis"})
    void an_object_that_changed_since_it_was_read_is_not_overwritten(Kind kind, String plural, String name) {
        move.reach(MoveState.COPYING);
        move.fault = request -> {
            if (request.startsWith("PATCH") && request.contains(plural + "/" + name)) {
                move.cluster.put(move.cluster.get(kind, name).orElseThrow());
            }
            return 0;
        };

        move.expect(2, "--switch");

        move.assertClientsHaveAllWritesOn(move.old);
    }

    @Test
    void programs_that_manage_the_service_stop_the_switch() {
        move.reach(MoveState.COPYING);
        new TreeMap<>(Map.of(
                        "labels: {app.kubernetes.io/instance: shop}", "Argo CD may manage",
                        "ownerReferences: [{kind: Redis, name: shop}]", "the operator of Redis/shop manages",
                        "annotations: {argocd.argoproj.io/tracking-id: shop}", "Argo CD manages",
                        "labels: {kustomize.toolkit.fluxcd.io/name: shop}", "Flux manages",
                        "annotations: {meta.helm.sh/release-name: shop}", "Helm manages"))
                .forEach((mark, message) -> {
                    move.cluster.put(MockMove.SERVICE.replace("name: redis", "name: redis, " + mark));
                    assertThat(move.expect(2, "--switch")).contains(message);
                });

        move.expect(0, "--switch --force");

        move.assertClientsHaveAllWritesOn(move.first());
    }

    @Test
    void what_is_installed_is_validated() {
        assertThat(move.expect(2, VALUES + ",sentinel.config.down-after-milliseconds=500"))
                .contains("down-after-milliseconds", "ha/");

        assertThat(move.cluster.requests())
                .allMatch(request -> request.startsWith("GET") || request.contains("dryRun"));
    }

    @Test
    void values_that_would_cut_clients_off_do_not_finish_a_move() {
        move.reach(MoveState.SWITCHED);
        String finish = MockMove.options(Step.FINISH) + " --set ";

        assertThat(move.expect(2, finish + "image.tag=6.2.14")).contains("cannot read the data");
        assertThat(move.expect(2, finish + "haproxy.enabled=false")).contains("no HAProxy");
        assertThat(move.expect(2, finish + "auth=true,redisPassword=new")).contains("another password");
        assertThat(move.expect(2, "--finish --yes --set haproxy.replicas=1"))
                .contains("another password", "auth: false");

        assertThat(move.state()).isEqualTo(MoveState.SWITCHED);
    }

    @Test
    void the_apis_of_the_cluster_count() {
        move.cluster.apis("apps/v1", "monitoring.coreos.com/v1");

        move.expect(0, VALUES + ",exporter.enabled=true,exporter.serviceMonitor.enabled=true");

        assertThat(move.cluster.requests()).anyMatch(request -> request.contains("/servicemonitors/"));
    }

    @Test
    void printed_commands_can_be_pasted() {
        String output = move.expect(0, "--context mock " + VALUES);
        assertThat(output)
                .contains("--context mock", "--kubeconfig " + move.cluster.kubeconfig(), "scripts are not copied");

        for (MoveState next : List.of(MoveState.SWITCHED, MoveState.FINISHED)) {
            output = QuickMove.run(RedisWords.split(output.replaceFirst("(?s).*redisha move ", "--yes ")))
                    .output();
            assertThat(move.state()).as(output).isEqualTo(next);
        }
    }

    @Test
    void a_password_among_the_options_is_neither_printed_nor_recorded() {
        String output = move.expect(0, "--yes " + VALUES + ",sentinel.auth=true,sentinel.password=hunter2");

        assertThat(output
                        + move.cluster
                                .get(Kind.CONFIG_MAP, MockMove.RECORD)
                                .orElseThrow()
                                .at("data")
                                .texts())
                .contains("has taken over")
                .doesNotContain("hunter2");
    }

    @Test
    void applications_meet_the_same_settings_and_a_rendering_that_would_undo_them_warns() throws IOException {
        move.old.start(
                "databases 32",
                "maxmemory 50mb",
                "maxmemory-policy allkeys-lru",
                "notify-keyspace-events Ex",
                "rename-command FLUSHALL ''");
        String output = move.expect(0, "--yes " + VALUES);
        move.expect(0, "--finish --yes " + VALUES);

        assertThat(move.redisConf().lines())
                .contains(
                        "databases 32",
                        "maxmemory 52428800",
                        "maxmemory-policy allkeys-lru",
                        "notify-keyspace-events xE",
                        "rename-command FLUSHALL \"\"")
                .noneMatch(line -> line.contains("FLUSHDB"));
        Path installed = Files.writeString(
                folder.resolve("installed.yaml"),
                YamlWriter.write(move.cluster
                        .get(Kind.STATEFUL_SET, MockMove.MEMBERS)
                        .orElseThrow()
                        .tree()));
        Path values = Files.writeString(folder.resolve("values.yaml"), output.split("\n\n")[1] + "\nauth: false\n");
        for (String verb : List.of("render", "validate")) {
            assertThat(warnings(
                            verb,
                            "cache",
                            "-n",
                            "redis",
                            "--from",
                            installed.toString(),
                            "--set",
                            "auth=false,redis.config.databases=20"))
                    .contains("undo settings", "maxmemory-policy: allkeys-lru")
                    .doesNotContain("databases:");
            assertThat(warnings(verb, "cache", "-n", "redis", "--from", installed.toString(), "-f", values.toString()))
                    .doesNotContain("undo");
        }
    }

    private static String warnings(String... arguments) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertThat(Main.run(
                        InputStream.nullInputStream(),
                        new PrintStream(arguments[0].equals("validate") ? err : OutputStream.nullOutputStream()),
                        new PrintStream(err),
                        arguments))
                .as(err::toString)
                .isZero();
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void what_the_values_choose_stays_and_is_pointed_out() {
        move.old.ask("CONFIG SET maxmemory 50mb");

        assertThat(
                        move.expect(
                                0,
                                VALUES
                                        + ",redis.config.maxmemory-policy=volatile-lru,redis.config.maxmemory=null,redis.disableCommands={FLUSHALL}"))
                .contains(
                        "change maxmemory-policy from noeviction to volatile-lru",
                        "change maxmemory from 52428800 to 0",
                        "disable FLUSHALL")
                .doesNotContain("Add them");
    }

    @Test
    void all_obstacles_are_named_before_anything_changes() {
        move.old.ask("ACL SETUSER shop on");
        move.old.ask("MOVE written 9");
        move.old.ask("CONFIG SET min-replicas-to-write 1000");
        move.cluster.put(
                "--- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: store-cache-redis-ha-0}, status: {phase: Bound}}");

        assertThat(move.expect(
                        2,
                        "--set auth=true,redisPassword=new,replicas=2,redis.config.databases=2,redis.config.maxmemory=1k"
                                + ",statefulSetSuffix=,dataVolumeOverride=store"))
                .contains(
                        "it has no password",
                        "Set replicas: 3",
                        "the users shop",
                        "keys in db9",
                        "maxmemory 1k",
                        "it refuses writes",
                        "data of an earlier release");

        assertThat(move.state()).isEqualTo(MoveState.NEW);
    }

    @Test
    void a_secret_or_key_that_is_missing_does_not_count_as_no_password() {
        assertThat(move.expect(2, "--set haproxy.replicas=1")).contains("it has no password", "auth: false");

        String values = VALUES + ",auth=true,existingSecret=login";
        assertThat(move.expect(2, values)).containsOnlyOnce("Secret/login: it does not exist");

        move.cluster.put("--- {apiVersion: v1, kind: Secret, metadata: {name: login}, data: {other: eA==}}");
        assertThat(move.expect(2, values)).containsOnlyOnce("Secret/login: it has no key auth");

        assertThat(move.state()).isEqualTo(MoveState.NEW);
    }

    @Test
    void a_server_that_refuses_to_be_copied_is_named_with_other_ways() {
        move.old.start("rename-command CONFIG ''");

        assertThat(move.expect(2, "--source redis://127.0.0.1:" + move.old.port()))
                .contains("RIOT");
    }

    @Test
    void a_rediss_source_never_gets_the_password_in_clear_text() {
        String options = "--source rediss://127.0.0.1:" + move.old.port() + " " + VALUES
                + ",auth=true,redisPassword=secret,tls.secretName=tls,redis.tlsPort=6380";
        move.program = QuickMove::withoutAnswer;
        String withoutSecret = move.expect(2, options);
        move.cluster.put("--- {apiVersion: v1, kind: Secret, metadata: {name: tls}, data: {ca.crt: '%s'}}"
                .formatted(Base64.getEncoder()
                        .encodeToString(Fixtures.text("ca.crt").getBytes(StandardCharsets.UTF_8))));
        String withSecret = move.expect(2, options);

        assertThat(move.old.reply("INFO commandstats")).doesNotContain("cmdstat_auth", "cmdstat_info");
        assertThat(withoutSecret).contains("needs TLS");
        assertThat(withSecret).contains("must speak TLS");
    }

    @Test
    void a_source_of_another_form_is_refused_without_repeating_it() {
        for (String url : List.of(
                "redis://:hunter2@old",
                "redis://old:99999",
                "'redis://o ld'",
                "http://old",
                "redis://old/2",
                "redis://")) {
            assertThat(move.expect(2, "--source " + url))
                    .contains("has to be redis://HOST:PORT")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void a_record_with_an_unknown_state_stops_every_step() {
        move.cluster.put(
                "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: redisha-move-redis}, data: {source: redis, to: cache, state: LATER}}");

        for (Step step : Step.values()) {
            assertThat(move.expect(2, MockMove.options(step))).contains("Use the version that began the move");
        }
    }

    /** It has the owner of the old server, and the Service does not select it. */
    private void putOldMember(int redisPort, int sentinelPort) {
        move.cluster.put(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: redis-2, ownerReferences: [{kind: ReplicaSet, name: redis-5d8f}]}
                spec:
                  containers:
                    - {name: redis, image: "redis:7.0", ports: [{containerPort: 6379}]}
                    - {name: sentinel, image: "redis:7.0", ports: [{containerPort: 26379}]}
                status: {phase: Running, conditions: [{type: Ready, status: "True"}]}
                """);
        move.cluster.forward("redis-2", 6379, redisPort);
        move.cluster.forward("redis-2", 26379, sentinelPort);
    }

    private static String oldGroup(int port) {
        Connections connections = new Connections(LocalRedis.OPEN, 30_000);
        try (RedisClient sentinel = RedisClient.ofSentinel(connections, LocalRedis.HOST, port)) {
            return String.join(" ", sentinel.ask("SENTINEL", "MASTER", "old"));
        }
    }
}
