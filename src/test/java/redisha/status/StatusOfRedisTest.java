package redisha.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;
import redisha.cluster.MockCluster;
import redisha.cluster.Models;
import redisha.cluster.NamespaceClient.Kind;
import redisha.cluster.NamespaceClient.Output;
import redisha.cluster.TestCertificate;
import redisha.command.Main;
import redisha.redis.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;

/** The whole command, with a mock API server and a real Redis in the pod. */
@Tag("servers")
class StatusOfRedisTest {
    private static final String POD =
            """
    apiVersion: v1
    kind: Pod
    metadata: {name: cache-0, uid: u, labels: {release: cache}}
    spec:
      volumes: [{name: conf, configMap: {name: conf}}, {name: tls, secret: {secretName: tls}}]
      containers: [{name: redis, image: redis, ports: [{containerPort: 6379}]}]
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
    """;

    private static final String PROXY =
            """
    apiVersion: v1
    kind: Pod
    metadata: {name: proxy-%s, labels: {release: cache, app: proxy}}
    spec:
      nodeName: %s
      containers: [{name: haproxy, image: haproxy, ports: [{name: probe, containerPort: 8888}, {name: redis, containerPort: 6379}]}]
    status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
    """;

    @TempDir
    private Path folder;

    private final int port = FreePorts.next();
    private MockCluster cluster;
    private Process redis;

    @BeforeEach
    void start() {
        cluster = new MockCluster(folder);
        cluster.put(POD);
    }

    @AfterEach
    void stop() {
        cluster.close();
        if (redis != null) {
            redis.destroyForcibly().onExit().join();
        }
    }

    @Test
    void of_a_directive_that_is_given_twice_the_last_counts() throws IOException {
        serve("maxmemory 100mb\nmaxmemory 200mb\nsave 900 1\nsave 300 10");

        assertThat(status(0)).contains(": healthy");
    }

    @Test
    void a_setting_that_the_guard_holds_is_no_difference_from_redis_conf() throws IOException {
        serve("replica-serve-stale-data yes");
        try (Jedis guard = new Jedis("127.0.0.1", port)) {
            guard.configSet("replica-serve-stale-data", "no");
        }
        Path data = Files.createDirectories(folder.resolve("data/conf")).getParent();
        cluster.onExec((pod, container, command) ->
                command.contains("/data") ? inShell(command, data) : new Output(1, "", ""));
        assertThat(status(1)).contains("(config-differs)");

        Files.writeString(data.resolve("conf/held-replica-serve-stale-data"), "yes\n");

        assertThat(status(0)).doesNotContain("config-differs");
    }

    @Test
    void a_step_of_the_clock_makes_no_guard_stuck() throws IOException {
        serve("save 900 1");
        Path data = folder.resolve("data");
        Path due = Files.createDirectories(data.resolve("conf/processes")).resolve("round-due");
        cluster.onExec((pod, container, command) ->
                command.contains("/data") ? inShell(command, data) : new Output(1, "", ""));
        FileTime longAgo = FileTime.from(Instant.now().minus(Duration.ofHours(1)));

        Files.setLastModifiedTime(Files.writeString(due, "2000000000 60\n"), longAgo);
        assertThat(status(0)).doesNotContain("guard-stuck");

        Files.setLastModifiedTime(Files.writeString(due, "1 60\n"), longAgo);
        assertThat(status(1)).contains("(guard-stuck)");
    }

    @Test
    void a_raise_for_outside_replicas_is_reported_as_the_lack_of_members() throws IOException {
        serve("min-replicas-to-write 1");
        try (Jedis guard = new Jedis("127.0.0.1", port)) {
            guard.configSet("min-replicas-to-write", "2");
        }
        Path data = Files.createDirectories(folder.resolve("data/conf")).getParent();
        cluster.onExec((pod, container, command) ->
                command.contains("/data") ? inShell(command, data) : new Output(1, "", ""));
        assertThat(status(1)).contains("(config-differs)");

        Files.writeString(data.resolve("conf/held-min-replicas-to-write"), "1 1 2\n");

        assertThat(status(1)).contains("(no-writes)", "needs 1 member(s)").doesNotContain("config-differs");
    }

    @Test
    void a_standby_names_the_dump_that_its_redis_cannot_read() throws IOException {
        try (ServerSocket source = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            source.setSoTimeout(60_000);
            serve("replicaof 127.0.0.1 " + source.getLocalPort());
            try (Socket link = source.accept();
                    Jedis guard = new Jedis("127.0.0.1", port)) {
                String replies = "+PONG\r\n+OK\r\n+OK\r\n+FULLRESYNC " + "a".repeat(40) + " 1\r\n$9\r\nREDIS0999";
                link.getOutputStream().write(replies.getBytes(StandardCharsets.UTF_8));
                awaitLog("failed trying to load");
                guard.configSet("proc-title-template", "{title} side=standby other=known copy=stopped tries=1 retry=1");
            }
        }
        cluster.log(
                "cache-0",
                "redis",
                Files.readString(folder.resolve("log")) + "Unable to AUTH to MASTER\n".repeat(5000));

        assertThat(status(1))
                .containsIgnoringWhitespaces("(standby-sync-fails)", "cannot read the dump", "version 999");
    }

    /** Runs a command of redisha with this folder in the place of the volume. */
    private static Output inShell(List<String> command, Path data) {
        List<String> line = command.stream()
                .map(word -> word.equals("/data") ? data.toString() : word)
                .toList();
        try {
            Process shell = new ProcessBuilder(line).start();
            String out = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Output(shell.onExit().join().exitValue(), out, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_script_that_does_not_end_is_named_and_the_only_copy_is_not_stopped() throws IOException {
        serve("lua-time-limit 10");
        try (Socket client = new Socket("127.0.0.1", port)) {
            client.getOutputStream().write("EVAL \"while true do end\" 0\r\n".getBytes(StandardCharsets.UTF_8));
            awaitLog("slow script detected");

            assertThat(status(1)).contains("(script-busy)", "script kill").doesNotContain("shutdown nosave", "Wait");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_server_at_maxclients_is_named_with_the_address_that_holds_them(boolean withTls) throws Exception {
        serve("maxclients 1\n" + (withTls ? tls() : ""));
        cluster.onExec((pod, container, command) -> command.toString().contains("/proc/net/tcp")
                ? new Output(0, output(command).replace("%04X ".formatted(port), "%04X ".formatted(6379)), "")
                : new Output(1, "", ""));
        try (Socket leaked = new Socket()) {
            leaked.connect(new InetSocketAddress("127.0.0.1", port));

            assertThat(status(1))
                    .contains("(maxclients)", "grep -wF 127.0.0.1")
                    .doesNotContain("(refuses)", "no master");
        }
    }

    private static String output(List<String> command) {
        try (InputStream out = new ProcessBuilder(command).start().getInputStream()) {
            return new String(out.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void a_user_whose_key_is_missing_is_named() throws IOException {
        serve("");
        String sources = "{secret: {name: users, items: [{key: %1$s, path: user-%1$s}]}}";
        cluster.put(POD.replace(
                "volumes: [",
                "volumes: [{name: redisha-passwords, projected: {sources: [%s, %s]}}, "
                        .formatted(sources.formatted("shop"), sources.formatted("jobs"))));
        cluster.put("--- {apiVersion: v1, kind: Secret, metadata: {name: users}, data: {shop: YQ==}}");

        assertThat(status(1))
                .contains("(secret-key-missing)", "has no key jobs")
                .doesNotContain("no key shop");
    }

    @Test
    void applications_and_tools_that_name_redis_are_no_members() throws IOException {
        serve("");
        List<String> others = List.of(
                "image: shop, args: [--redis=cache, --host, redis-server]",
                "image: shop, args: [--sentinel=cache-haproxy]",
                "image: rediscommander/redis-commander");
        others.forEach(each -> cluster.put(POD.replace("cache-0", "web-" + others.indexOf(each))
                .replace("name: redis, image: redis", "name: web, " + each)
                .replace("6379", "8080")));

        assertThat(status(0)).doesNotContain("web-");
    }

    @Test
    void a_release_without_any_of_its_proxies_is_not_healthy() throws IOException {
        serve("");
        cluster.put(
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: proxy}
                spec:
                  replicas: 2
                  selector: {matchLabels: {app: proxy}}
                  template:
                    metadata: {labels: {app: proxy, release: cache}}
                    spec: {containers: [{name: haproxy, image: haproxy, ports: [{containerPort: 6379}]}]}
                """);

        assertThat(status(1)).contains("(pods-missing)", "proxy has 0 of 2 pods", "no proxy runs");
    }

    @Test
    void a_full_proxy_a_zone_with_one_proxy_and_a_failed_backup_are_read_from_the_cluster() throws IOException {
        serve("");
        cluster.put(POD.replace("configMap: {name: conf}", "configMap: {name: cache-health-configmap}"));
        cluster.put("--- {apiVersion: v1, kind: ConfigMap, metadata: {name: cache-health-configmap},"
                + " data: {settings.sh: '', haproxy.cfg: 'if { path /clients }'}}");
        cluster.put("--- {apiVersion: v1, kind: Service, metadata: {name: cache-haproxy},"
                + " spec: {selector: {app: proxy}, trafficDistribution: PreferSameNode}}");
        cluster.put("--- {apiVersion: batch/v1, kind: CronJob, metadata: {name: cache-backup}}");
        cluster.put(
                """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: backup-now, ownerReferences: [{kind: CronJob, name: cache-backup}]}
                status: {conditions: [{type: Failed, status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z'}]}
                """);
        for (String node : List.of("a1", "a2", "b1")) {
            cluster.put(
                    "--- {apiVersion: v1, kind: Node, metadata: {name: %s, labels: {topology.kubernetes.io/zone: %s}}}"
                            .formatted(node, node.charAt(0)));
        }
        HttpServer health = HttpServer.create(new InetSocketAddress("127.0.0.1", FreePorts.next()), 0);
        health.createContext("/clients", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("296 of 300\n".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        for (String node : List.of("a1", "b1")) {
            cluster.put(PROXY.formatted(node, node));
            cluster.forward("proxy-" + node, 6379, port);
            cluster.forward("proxy-" + node, 8888, health.getAddress());
        }

        health.start();
        try {
            assertThat(status(1))
                    .contains("proxy-a1 has 296 clients", "zone a depends on the proxy on a1", "Job backup-now failed")
                    .doesNotContain("zone b");
        } finally {
            health.stop(0);
        }
    }

    @Test
    void an_ec_key_is_read_and_an_expired_certificate_is_named() throws Exception {
        serve(tls());
        assertThat(status(0)).contains("MASTER");

        secret(TestCertificate.of("EC", "cache", "2020-01-01"));
        assertThat(status(1)).contains("(certificate-expired)", "2020-01-01").doesNotContain("delete pod");
    }

    @Test
    void a_failure_of_the_api_server_is_no_failure_of_the_release() {
        cluster.intercept(request -> request.contains("portforward") ? 503 : 0);

        assertThat(status(2)).contains("not known whether", "(503)").doesNotContain("no master");
    }

    @Test
    void a_member_that_does_not_answer_may_be_the_master() throws Exception {
        serve("");
        new ProcessBuilder("kill", "-STOP", "" + redis.pid()).start().waitFor();

        assertThat(status(1)).contains("(no-answer)").doesNotContain("no master");
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "appendonly yes, appendonly.aof, damaged-file",
        "appendonly no, dump.rdb, damaged-file",
        "nonsense 1, none, Bad directive"
    })
    void the_cause_of_a_crash_is_read_from_the_log(String conf, String file, String cause) throws IOException {
        Files.writeString(folder.resolve(file), "*1\r\nnot what Redis wrote\n");
        launch(conf).onExit().orTimeout(1, TimeUnit.MINUTES).join();
        cluster.log("cache-0", "redis", Files.readString(folder.resolve("log")));
        cluster.put(POD.replaceFirst(
                "conditions: .*",
                "containerStatuses: [{name: redis, state: {waiting: {reason: CrashLoopBackOff}},"
                        + " lastState: {terminated: {exitCode: 1}}}]}"));

        assertThat(status(1)).contains(cause).doesNotContain("delete pod");
    }

    @Test
    void a_member_that_waits_says_why() {
        cluster.put(POD.replaceFirst(
                "conditions: .*", "containerStatuses: [{name: split-brain-fix, state: {running: {}}}]}"));
        cluster.put(
                "--- {apiVersion: v1, kind: Event, metadata: {name: e}, involvedObject: {uid: u}, type: Warning, reason: Unhealthy}");
        cluster.onExec((pod, container, command) ->
                new Output(0, command.contains("/data/conf/waiting") ? "cache-1 restores" : "", ""));

        assertThat(status(1)).contains("The guard of cache-0 waits: cache-1 restores", "cache-0: Unhealthy");
    }

    @Test
    void a_report_has_no_secret_of_the_values() throws IOException {
        Path values = Files.writeString(
                folder.resolve("values.yaml"),
                """
    restore: {redis: {source: "redis://:hush-1@old:6379"}}
    haproxy: {extraConfig: "listen more\\n  bind :9000\\n  stats auth me:hush-2"}
    redis: {config: {user: "app on >hush-3", rename-command: DEBUG hush-4}}
    podAnnotations: {check: '{"login": "hush-5"}'}
    extraContainers:
    - {name: side, image: side, args: [--api-token, hush-6, "--db=sql://me:hush-7@db"], env: [{name: DSN, value: hush-8}]}
    """);
        cluster.put(run(0, "render", "cache", "-n", "redis", "--no-validate", "-f", values.toString()));
        PodTemplateSpec template = Models.typed(
                cluster.client().list(Kind.STATEFUL_SET).get(0).at("spec", "template"), PodTemplateSpec.class);
        cluster.put(new PodBuilder()
                .withNewMetadataLike(template.getMetadata())
                .withName("cache-0")
                .endMetadata()
                .withSpec(template.getSpec())
                .build());
        cluster.log("cache-0", "sentinel", ">>> 'sentinel auth-pass mymaster \"hush-9'\nUnbalanced quotes");

        status(1, "--file", folder.resolve("report").toString());

        try (Stream<Path> files = Files.list(folder.resolve("report"))) {
            assertThat(files.flatMap(file -> Assertions.linesOf(file).stream()).toList())
                    .noneMatch(line -> line.contains("hush"))
                    .contains("Unbalanced quotes", "  stats auth ***")
                    .anyMatch(line -> line.contains("name: restore-redis"));
        }
    }

    /** Issues a certificate, and returns the settings with which Redis serves it. */
    private String tls() throws Exception {
        TestCertificate valid = TestCertificate.of("EC", "cache", "2999-01-01");
        secret(valid);
        Files.writeString(folder.resolve("pem"), valid.certificate() + valid.oldKey());
        return "port 0\ntls-port " + port + "\ntls-cert-file pem\ntls-key-file pem\ntls-ca-cert-file pem";
    }

    private void secret(TestCertificate tls) {
        Base64.Encoder base64 = Base64.getEncoder();
        cluster.put(new SecretBuilder()
                .withNewMetadata()
                .withName("tls")
                .endMetadata()
                .addToData("tls.crt", base64.encodeToString(tls.certificate().getBytes(StandardCharsets.UTF_8)))
                .addToData("tls.key", base64.encodeToString(tls.oldKey().getBytes(StandardCharsets.UTF_8)))
                .build());
    }

    private Process launch(String conf) throws IOException {
        Files.writeString(folder.resolve("redis.conf"), "bind 127.0.0.1\nport " + port + "\n" + conf);
        redis = new ProcessBuilder(Programs.path("redis-server").toString(), "redis.conf")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        return redis;
    }

    private void serve(String conf) throws IOException {
        launch(conf);
        cluster.forward("cache-0", 6379, port);
        cluster.put(new ConfigMapBuilder()
                .withNewMetadata()
                .withName("conf")
                .endMetadata()
                .addToData("redis.conf", conf)
                .build());
        awaitLog("ready to accept");
    }

    private void awaitLog(String lowerCase) {
        new Await(System::nanoTime).until("Redis logs " + lowerCase, Duration.ofMinutes(1), () -> {
            String log = Assertions.contentOf(folder.resolve("log").toFile());
            return log.toLowerCase(Locale.ROOT).contains(lowerCase) ? "" : "log: " + log;
        });
    }

    private String status(int exitCode, String... options) {
        return run(
                exitCode,
                Stream.concat(
                                Stream.of(
                                        "status",
                                        "--kubeconfig",
                                        cluster.kubeconfig().toString()),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String run(int exitCode, String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int actual = Main.run(InputStream.nullInputStream(), new PrintStream(out), new PrintStream(err), args);
        assertThat(actual).as(() -> out + "\n" + err).isEqualTo(exitCode);
        return out.toString(StandardCharsets.UTF_8);
    }
}
