package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.incluster.LiveDrillClusterTest.redisha;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.command.Main;
import redisha.redis.OpenSsl;
import redisha.support.Await;
import redisha.support.Checkout;
import redisha.support.FreePorts;
import redisha.support.GoldenRun;
import redisha.support.Namespace;

/** {@code redisha move} in a real cluster, while clients of the old server go on writing. */
@Tag("cluster")
class MoveClusterTest {
    private static final String OLD =
            """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: redis}
            spec:
              selector: {matchLabels: {app: redis}}
              template:
                metadata: {labels: {app: redis}}
                spec:
                  containers:
                    - name: redis
                      image: redis:8.12
                      command: [sh, -c, "exec redis-server --protected-mode no --appendonly yes --dir /data"]
                      volumeMounts: [{name: data, mountPath: /data}]
                  volumes: [{name: data, emptyDir: {}}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: redis}
            spec: {selector: {app: redis}, ports: [{port: 6379}]}
            """;

    /** The same with the Redis of this machine, which is older than that of the cluster for CI. */
    private static final String OLDER = OLD.replace(
            "exec redis-server",
            "until [ -e /data/old/copied ]; do sleep 0.1; done; exec /data/old/ld-linux-x86-64.so.2 --library-path /data/old"
                    + " /data/old/redis-server");

    private static final String COPY =
            """
            redis=$(command -v redis-server)
            tar -ch --transform 's,.*/,,' -f - "$redis" $(ldd "$redis" | grep -o '/[^ ]*') 2>/dev/null |
                kubectl -n %s exec -i deployment/redis -- sh -c 'mkdir -p /data/old; cd /data/old; tar -x; touch copied'
            """;

    /** Keys of all types, some of which expire tomorrow. */
    private static final String FILL =
            """
            for i = 1, 100 do
                local k = "data:" .. i
                redis.call("SET", k .. ":string", i)
                redis.call("RPUSH", k .. ":list", i, "b", "c")
                redis.call("SADD", k .. ":set", i, 7)
                redis.call("HSET", k .. ":hash", "field", i, "other", "b")
                redis.call("ZADD", k .. ":zset", i, "a", 2, "b")
                redis.call("XADD", k .. ":stream", i .. "-1", "field", i)
                redis.call("EXPIRE", k .. ":string", 86400 + i)
                redis.call("EXPIRE", k .. ":hash", 86400 + i)
            end
            """;

    /** Their number, and a digest of their names, contents and times; the same in all versions. */
    private static final String DIGEST =
            """
            local commands = {string = {"GETRANGE", 0, -1}, list = {"LRANGE", 0, -1}, set = {"SMEMBERS"}, hash = {"HGETALL"},
                zset = {"ZRANGE", 0, -1, "WITHSCORES"}, stream = {"XRANGE", "-", "+"}}
            local all = {}
            for _, k in ipairs(redis.call("KEYS", "data:*")) do
                local command = commands[redis.call("TYPE", k).ok]
                local content = redis.call(command[1], k, unpack(command, 2))
                all[#all + 1] = k .. redis.call("PEXPIRETIME", k) .. cjson.encode(content)
            end
            table.sort(all)
            return #all .. " " .. redis.sha1hex(table.concat(all))
            """;

    /** Clients keep their password, and most of the old servers have none. */
    private static final String OPEN = " --set auth=false";

    private static final Pattern ACKNOWLEDGED = Pattern.compile("(?m)^0 \\S+ [0-9a-f]{40} (\\d{16,17})$");

    private Namespace app;
    private String options;

    @BeforeEach
    void create() {
        app = Namespace.create();
        options = " -n " + app + " --to cache";
    }

    /** Installs the old server, and fills it. */
    private void start(String manifests, String host) {
        app.apply(manifests);
        String password = manifests.contains("redis-password") ? "--env=REDISCLI_AUTH=secret " : "";
        app.kubectl("run client --image=redis:7.2 " + password + "--command -- sleep 86400");
        app.kubectl("wait --for=condition=Ready pod/client --timeout=5m");
        app.awaitReady();
        if (manifests.equals(OLDER)) {
            Namespace.run("", List.of("sh", "-c", COPY.formatted(app)));
        }
        shell(
                FILL,
                "until redis-cli -h " + host + " ping; do sleep 0.2; done; redis-cli -h " + host
                        + " eval \"$(cat)\" 0");
    }

    /** @param group with which clients ask the Sentinels behind the host for the master; may be empty */
    private void write(String host, int port, String group) throws IOException {
        String writer = Files.readString(Path.of("cli/redisha/drill/live/writer.sh"));
        shell(
                writer,
                "cat >/tmp/writer; export WRITERS=1 INTERVAL=0.01 HOST=" + host + " PORT=" + port + " GROUP=" + group
                        + " SENTINEL_PASSWORD=secret TIMEOUT=1 KEYS=written- VALUE=x EXPIRY=3600 TLS=;"
                        + " setsid sh /tmp/writer </dev/null >>/tmp/log 2>&1 & echo $! >/tmp/pid");
    }

    @AfterEach
    void delete() {
        app.close();
    }

    /** A script in the pod of the client. */
    private String shell(String stdin, String script) {
        return Namespace.run(
                stdin, List.of("kubectl", "-n", app.toString(), "exec", "-i", "client", "--", "sh", "-c", script));
    }

    private String digest(String host) {
        return shell(DIGEST, "redis-cli -h " + host + " eval \"$(cat)\" 0").strip();
    }

    private void awaitWrites() {
        String before = shell("", "wc -l </tmp/log");
        Namespace.await("clients write", () -> {
            String last = shell("", "tail -n 1 /tmp/log");
            return ACKNOWLEDGED.matcher(last.strip()).find()
                            && !shell("", "wc -l </tmp/log").equals(before)
                    ? ""
                    : last;
        });
    }

    private void assertNothingIsLost(String host) {
        String log = shell("", "cat /tmp/log");
        Set<String> written = app.redis(host, "lrange written-0 0 -1")
                .lines()
                .map(entry -> entry.split(":")[0])
                .collect(Collectors.toSet());
        assertThat(ACKNOWLEDGED.matcher(log).results().map(each -> each.group(1)))
                .hasSizeGreaterThan(100)
                .allMatch(written::contains);
    }

    /** Whichever becomes master, it takes no writes. */
    private void assertOldMembersAreShut(String host) {
        for (int i = 0; i < 3; i++) {
            String member = host.formatted(i);
            assertThat(app.redis(member, "config get min-replicas-to-write")).endsWith("1000");
            assertThat(app.redis(member, "-p 26379 sentinel ckquorum mymaster")).startsWith("NOQUORUM");
        }
    }

    @Test
    void no_write_is_lost_although_the_old_server_is_older_and_restarts_meanwhile() throws IOException {
        start(OLDER, "redis");
        write("redis", 6379, "");
        String data = digest("redis");
        assertThat(data).startsWith("600 ");
        assertThat(redisha(0, "move redis" + options + OPEN + " --set persistentVolume.size=1Gi"))
                .contains("Clients still use the old server");
        app.redis("redis", "shutdown");
        awaitWrites();

        assertThat(redisha(0, "move redis --switch" + options)).contains("cache has taken over");

        awaitWrites();
        assertNothingIsLost("redis");
        assertThat(digest("redis")).isEqualTo(data);
        assertThat(digest("redis-old")).isEqualTo(data);
        assertThat(app.redis("redis-old", "set late 1")).contains("NOREPLICAS");
    }

    @Test
    void clients_can_go_back_to_the_old_server_with_all_that_was_written_since() throws IOException {
        start(OLD, "redis");
        write("redis", 6379, "");
        String data = digest("redis");
        app.kubectl("create service clusterip redis-old --tcp=6379");
        assertThat(redisha(2, "move redis" + options + OPEN)).contains("was not made by redisha move");
        app.kubectl("delete service redis-old");
        assertThat(redisha(2, "move redis --set auth=true,redisPassword=new,replicas=2" + options))
                .contains("it has no password", "Set replicas: 3");
        redisha(0, "move redis --yes" + options + OPEN);
        awaitWrites();
        assertThat(redisha(0, "move redis --back --yes" + options)).contains("routes to the old server again");

        awaitWrites();
        assertNothingIsLost("redis");
        assertThat(digest("redis")).isEqualTo(data);
        assertThat(app.redis("redis", "info replication")).contains("role:master", "connected_slaves:0");
        assertThat(app.redis("cache-redis-ha-haproxy", "set late 1")).contains("NOREPLICAS");
        assertThat(redisha(2, "move redis --switch" + options)).contains("name a new release");
    }

    /** {@code -Dhaproxy.tag=3.4} chooses another HAProxy. */
    @Test
    void a_slow_copy_keeps_a_flush_a_subscriber_and_a_blocked_client() throws IOException {
        start(OLD, "redis");
        write("redis", 6379, "");
        String tag = System.getProperty("haproxy.tag", "");
        String values = OPEN + " --set persistentVolume.size=1Gi"
                + (tag.isEmpty() ? "" : " --set-string haproxy.image.tag=" + tag);
        // 20,000 keys with a delay of 10 ms each take 200 s. Both clients reconnect when their connection is closed.
        shell(
                """
                redis-cli -h redis eval "for i = 1, 20000 do redis.call('SET', 'data:' .. i, string.rep(i, 20)) end" 0
                redis-cli -h redis config set repl-diskless-sync yes rdbcompression no rdb-key-save-delay 10000 save ''
                redis-cli -h redis -n 1 set flushed 1
                setsid sh -c 'while :; do redis-cli -h redis subscribe news; sleep 0.2; done' </dev/null >/tmp/news 2>&1 &
                setsid sh -c 'while :; do redis-cli -h redis blpop jobs 0; sleep 0.2; done' </dev/null >/tmp/jobs 2>&1 &
                """,
                "sh");
        CompletableFuture<String> copy =
                CompletableFuture.supplyAsync(() -> redisha(0, "move redis" + options + values), Await.OWN_THREAD);
        Namespace.await(
                "the copy begins",
                () -> copy.isDone() || app.redis("redis", "info").contains("rdb_bgsave_in_progress:1")
                        ? ""
                        : "not yet");
        shell("multi\nflushdb\nset kept 1\nexec\n", "redis-cli -h redis -n 1");
        System.out.println(copy.join() + app.redis("redis", "info persistence | grep rdb_last_bgsave_time_sec"));
        app.redis("redis", "config set rdb-key-save-delay 0");
        awaitDelivery("before");

        redisha(0, "move redis --switch" + options);

        awaitDelivery("after");
        awaitWrites();
        assertNothingIsLost("redis");
        assertThat(digest("redis")).startsWith("20600 ").isEqualTo(digest("redis-old"));
        assertThat(app.redis("redis", "-n 1 --scan")).isEqualTo("kept");

        redisha(0, "move redis --finish --yes" + options + values);

        awaitWrites();
        assertNothingIsLost("redis");
        assertThat(app.redis("redis", "-n 1 flushdb")).isEqualTo("OK");
        assertThat(app.redis("redis", "config get maxmemory-policy")).endsWith("noeviction");
    }

    /** With {@code -Dmove.earlier=PROGRAM}, that version of redisha begins the move. */
    @Test
    void a_move_without_a_record_gets_other_values_and_goes_on() throws IOException {
        start(OLD, "redis");
        write("redis", 6379, "");
        String data = digest("redis");
        String first = "move redis" + options + OPEN + " --set persistentVolume.size=1Gi";
        String earlier = System.getProperty("move.earlier", "");
        assertThat(earlier.isEmpty() ? redisha(0, first) : Namespace.run("", earlier + " " + first))
                .contains("has all data");
        app.kubectl("delete configmap redisha-move-redis --ignore-not-found");

        redisha(0, first + ",redis.config.timeout=900 --yes");

        awaitWrites();
        assertNothingIsLost("redis");
        assertThat(digest("redis")).isEqualTo(data);
        assertThat(app.redis("redis", "config get timeout")).endsWith("900");
        assertThat(app.redis("redis", "-n 1 flushdb")).isEqualTo("OK");
    }

    private void awaitDelivery(String message) {
        assertThat(app.redis("redis", "rpush jobs " + message)).isEqualTo("1");
        Namespace.await("both clients get the message", () -> {
            app.redis("redis", "publish news " + message);
            return shell("", "grep -Lx " + message + " /tmp/news /tmp/jobs || true");
        });
    }

    /** The member that is master of the new release; empty when there is none. */
    private String newMaster() {
        return Stream.of("0", "1", "2")
                .filter(member ->
                        app.redis("cache-redis-ha-announce-" + member, "role").startsWith("master"))
                .findFirst()
                .orElse("");
    }

    /** A release as the redis-ha chart makes it, which starts faster. */
    private static String chart(String podManagement) throws IOException {
        return Files.readString(Path.of("bench/chart-shape/manifests.yaml"))
                .replace("namespace: default", "")
                .replaceAll("(initialDelay|period)Seconds: .*", "$1Seconds: 1")
                .replaceAll("(terminationGracePeriod)Seconds: .*", "$1Seconds: 10")
                .replace("OrderedReady", podManagement);
    }

    @Test
    void a_set_with_proxies_of_its_own_is_moved_through_them() throws IOException {
        start(chart("Parallel"), "redis-ha-haproxy");
        write("redis-ha-haproxy", 6379, "");
        String data = digest("redis-ha-haproxy");
        assertThat(redisha(2, "move redis-ha-haproxy" + options + OPEN)).contains("Set redis.masterGroupName");
        String values = OPEN + " --set redis.masterGroupName=cache,persistentVolume.size=1Gi";

        app.kubectl("annotate service redis-ha-haproxy meta.helm.sh/release-name=redis-ha");
        assertThat(redisha(2, "move redis-ha-haproxy --yes" + options + values))
                .contains("Helm manages the Service", "Or give --force");
        redisha(0, "move redis-ha-haproxy --switch --force" + options);

        awaitWrites();
        assertNothingIsLost("redis-ha-haproxy");
        assertThat(digest("redis-ha-haproxy")).isEqualTo(data);
        assertOldMembersAreShut("redis-ha-announce-%d");

        redisha(0, "move redis-ha-haproxy --finish --yes" + options + values);
        redisha(0, "move redis-ha-haproxy --finish --yes" + options + values);

        assertThat(app.kubectl("get deployment,statefulset -l release=redis-ha -o jsonpath={.items[*].spec.replicas}"))
                .isEqualTo("0 0");
        awaitWrites();
        assertNothingIsLost("redis-ha-haproxy");
        assertThat(digest("redis-ha-haproxy")).isEqualTo(data);
    }

    @Test
    void clients_that_ask_a_sentinel_change_their_address_before_the_switch() throws IOException {
        start(Files.readString(Path.of("src/test/resources/move/sentinel.yaml")), "redis-node-0.redis-headless");
        write("redis", 26379, "mymaster");
        String data = digest("redis");
        String values = " --set redis.masterGroupName=cache,persistentVolume.size=1Gi"
                + ",auth=true,existingSecret=redis,authKey=redis-password";
        assertThat(redisha(0, "move redis" + options + values))
                .contains("Change the address of clients to cache-redis-ha-haproxy:6379");
        assertThat(redisha(2, "move redis --switch" + options)).contains("yet: pod client");
        shell("", "kill -- -$(cat /tmp/pid)");

        assertThat(app.redis("redis", "-p 26379 sentinel failover mymaster")).isEqualTo("OK");
        Namespace.await(
                "another master",
                () -> app.redis("redis-node-0.redis-headless", "role").startsWith("slave") ? "" : "none");
        redisha(0, "move redis" + options);
        write("cache-redis-ha-haproxy", 6379, "");
        awaitWrites();
        assertThat(redisha(0, "move redis --switch" + options)).contains("cache-redis-ha-haproxy:6379 routes to it");

        awaitWrites();
        assertNothingIsLost("cache-redis-ha-haproxy");
        assertThat(digest("cache-redis-ha-haproxy")).isEqualTo(data);
        assertOldMembersAreShut("redis-node-%d.redis-headless");

        redisha(0, "move redis --back --yes" + options);

        String old = app.redis("redis", "-p 26379 sentinel get-master-addr-by-name mymaster")
                .lines()
                .findFirst()
                .orElseThrow();
        assertNothingIsLost(old);
        assertThat(digest(old)).isEqualTo(data);
        assertThat(app.redis(old, "set late 1")).isEqualTo("OK");
        assertThat(app.redis("redis", "-p 26379 sentinel ckquorum mymaster")).startsWith("OK");

        String master = newMaster();
        app.deletePods("cache-redis-ha-server-" + master);
        Namespace.await("another master", () -> Set.of("", master).contains(newMaster()) ? "none" : "");
        redisha(0, "move redis --back --yes" + options);
        assertThat(app.redis(old, "get late")).as("nothing is copied twice").isEqualTo("1");
    }

    /** A Service stands for the server outside: redisha finds its name in a file, and gets there through kubectl. */
    @Test
    void a_server_outside_of_the_cluster_is_copied(@TempDir Path folder) throws IOException {
        String host = "outside." + app + ".svc";
        app.kubectl("create secret generic tls --from-file="
                + OpenSsl.certificate(folder.resolve("tls"), "genrsa", "DNS:" + host));
        start(
                OLD.replace(
                                "--appendonly yes",
                                "--tls-port 6380 --tls-auth-clients no --tls-ca-cert-file /tls/ca.crt"
                                        + " --tls-cert-file /tls/redis.crt --tls-key-file /tls/redis.key")
                        .replace("[{name: data, m", "[{name: tls, mountPath: /tls}, {name: data, m")
                        .replace("[{name: data, e", "[{name: tls, secret: {secretName: tls}}, {name: data, e"),
                "redis");
        String data = digest("redis");
        int port = FreePorts.next();
        app.kubectl("expose deployment redis --name outside --target-port 6380 --port " + port);
        String server = URI.create(
                        Namespace.run("", "kubectl config view --minify -o jsonpath={.clusters[0].cluster.server}"))
                .getHost();
        Path hosts = Files.writeString(
                folder.resolve("hosts"),
                "127.0.0.1 " + host + "\n" + InetAddress.getByName(server).getHostAddress() + " " + server + "\n");
        List<String> move = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                Checkout.classPath(),
                Main.class.getName(),
                "move",
                "--source=rediss://" + host + ":" + port));
        move.addAll(GoldenRun.words(
                options + OPEN + " --set persistentVolume.size=1Gi,tls.secretName=tls,redis.tlsPort=6380"));
        Process forward = new ProcessBuilder(
                        "kubectl", "-n", app.toString(), "port-forward", "deployment/redis", port + ":6380")
                .redirectErrorStream(true)
                .start();
        try (BufferedReader lines = forward.inputReader()) {
            assertThat(lines.readLine()).startsWith("Forwarding");

            assertThat(Namespace.run("", move))
                    .contains("Change the address of clients to cache-redis-ha-haproxy:6379");
            write("cache-redis-ha-haproxy", 6379, "");
            awaitWrites();
            move.add("--switch");
            Namespace.run("", move);
        } finally {
            forward.destroy();
        }

        awaitWrites();
        assertNothingIsLost("cache-redis-ha-haproxy");
        assertThat(digest("cache-redis-ha-haproxy")).isEqualTo(data);
        assertThat(app.redis("redis", "set late 1")).contains("NOREPLICAS");
    }

    /** A killed command, and a Service that is lost, by which the new release reaches the old server. */
    @Test
    void whatever_breaks_on_the_way_the_next_command_goes_on() throws Exception {
        start(OLD, "redis");
        write("redis", 6379, "");
        String data = digest("redis");
        String values = OPEN + " --set persistentVolume.size=1Gi";
        killed("move redis" + options + values, "get pods -l release=cache -o name");
        redisha(0, "move redis" + options + values);

        app.kubectl("delete service redis-old");
        app.redis("redis", "client kill type replica");
        Namespace.await(
                "a lost connection",
                () -> app.redis("cache-redis-ha-announce-0", "info replication").contains("master_link_status:down")
                        ? ""
                        : "none");
        killed("move redis --switch" + options, "get service redis -o jsonpath={.spec.selector.release}");
        redisha(0, "move redis --switch" + options);

        awaitWrites();
        assertNothingIsLost("redis");
        assertThat(digest("redis")).isEqualTo(data);
        assertThat(app.redis("redis-old", "set late 1")).contains("NOREPLICAS");
    }

    /** Kills redisha as soon as kubectl prints something. However far it has come by then, a repeat must go on from there. */
    private void killed(String command, String seen) throws Exception {
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                Checkout.classPath(),
                Main.class.getName()));
        line.addAll(List.of(command.split(" ")));
        // Surefire reads the results of the tests from the standard output of this JVM.
        Process process = new ProcessBuilder(line)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            Namespace.await(seen, () -> process.isAlive() && app.kubectl(seen).isEmpty() ? "nothing" : "");
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(app.kubectl(seen)).isNotEmpty();
    }

    /** Its old pods call new scripts, since these change while the pods run. */
    @Test
    void a_release_of_the_redis_ha_chart_is_replaced_in_place() throws IOException {
        start(chart("OrderedReady"), "redis-ha-haproxy");
        write("redis-ha-haproxy", 6379, "");
        String data = digest("redis-ha-haproxy");

        app.apply(redisha(
                0,
                "render --set podManagementPolicy=OrderedReady --set sentinel.namespacedIds=false -n " + app + OPEN));

        app.kubectl("rollout status statefulset/redis-ha-server --timeout=5m");
        awaitWrites();
        assertNothingIsLost("redis-ha-haproxy");
        assertThat(digest("redis-ha-haproxy")).isEqualTo(data);
    }
}
