package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.redis.Authority;

/** A release of a released version is updated with {@code kubectl apply} while a client writes. */
@Tag("cluster")
class UpgradeClusterTest {
    private static final String TLS = " --tls --sni localhost --cacert /tmp/ca.crt";
    private static final String PARTITION = " --set redis.updateStrategy.rollingUpdate.partition=";
    private static final String WRITER =
            """
            write() {
                number=0
                until [ -e /tmp/stop ]; do
                    number=$((number + 1))
                    [ "$(redis-cli -t 2 -h redis-ha-haproxy sadd writes $number)" != 1 ] || echo $number
                    sleep 0.1
                done
                touch /tmp/stopped
            }
            exec </dev/null >/tmp/acknowledged 2>/dev/null
            write &
            """;

    @Test
    @Tag("long")
    void a_release_of_0_2_0_takes_the_new_manifests_as_they_are() throws IOException {
        try (Namespace namespace = Namespace.create()) {
            install(namespace, "0.2.0");

            update(namespace, "");
        }
    }

    @Test
    @Tag("long")
    void a_release_of_0_1_0_takes_them_with_from(@TempDir Path folder) throws IOException {
        try (Namespace namespace = Namespace.create()) {
            install(namespace, "0.1.0");
            Path installed = Files.writeString(
                    folder.resolve("installed.yaml"), namespace.kubectl("get statefulset,deployment -o yaml"));

            update(namespace, " --from " + installed);
        }
    }

    @ParameterizedTest
    @MethodSource("versionsToRollBackTo")
    @Tag("long")
    void a_release_is_updated_rolled_back_and_updated_again(String version) throws IOException {
        try (Namespace namespace = Namespace.create()) {
            install(namespace, version);
            replaceMembers(namespace, "");
            rollOut(namespace, released(version, "default", namespace));

            update(namespace, "");
        }
    }

    @Test
    @Tag("long")
    void pods_of_1_2_0_restart_and_are_made_again_while_the_update_stands_still() throws IOException {
        try (Namespace namespace = Namespace.create()) {
            install(namespace, "1.2.0");
            namespace.apply(ReleasedVersion.run("render -n " + namespace + PARTITION + 3)
                    .out());
            namespace.kubectl("annotate pod -l redis-ha=replica woken=1");
            for (String pod : List.of("redis-ha-server-0", "redis-ha-server-1")) {
                Namespace.await(pod + " sees the new ConfigMaps", () -> namespace
                        .shell(
                                pod,
                                "redis",
                                "ls /readonly-config/earlier_member.sh /health/earlier_copy.sh 2>&1 >/dev/null || :",
                                List.of())
                        .strip());
            }

            for (String container : List.of("sentinel", "redis", "split-brain-fix")) {
                namespace.shell("redis-ha-server-1", container, "(sleep 1; kill 1) >/dev/null 2>&1 &", List.of());
            }
            Namespace.await("they have restarted", () -> {
                String counts = namespace.kubectl(
                        "get pod redis-ha-server-1 -o jsonpath={.status.containerStatuses[*].restartCount}");
                return counts.contains("0") ? counts : "";
            });
            awaitReady(namespace, "redis-ha-server-1");
            namespace.deletePods("redis-ha-server-0");
            awaitReady(namespace, "redis-ha-server-0");

            assertThat(namespace.kubectl("logs redis-ha-server-0 -c split-brain-fix"))
                    .contains("starts as replica");
            assertThat(namespace.kubectl("get pod redis-ha-server-0 -o yaml")).doesNotContain("-scripts-member");
            update(namespace, PARTITION + 0);
        }
    }

    @ParameterizedTest
    @MethodSource("newestVersion")
    void a_release_with_password_and_tls_takes_the_new_manifests(String version, @TempDir Path folder)
            throws IOException {
        updateWithPasswordAndTls(version, folder);
    }

    @ParameterizedTest
    @MethodSource("olderVersionsWithTls")
    @Tag("long")
    void so_does_an_older_one(String version, @TempDir Path folder) throws IOException {
        updateWithPasswordAndTls(version, folder);
    }

    static List<String> versionsToRollBackTo() throws IOException {
        return versionsFrom("1.1.0");
    }

    static List<String> newestVersion() throws IOException {
        List<String> versions = versionsFrom("0.2.0");
        return List.of(versions.get(versions.size() - 1));
    }

    /** 1.2.0 has a scenario of its own. */
    static List<String> olderVersionsWithTls() throws IOException {
        List<String> newest = newestVersion();
        return versionsFrom("0.2.0").stream()
                .filter(version -> !version.equals("1.2.0") && !newest.contains(version))
                .toList();
    }

    private static List<String> versionsFrom(String first) throws IOException {
        return ReleasedVersion.all().stream()
                .map(ReleasedVersion::name)
                .dropWhile(version -> !version.equals(first))
                .toList();
    }

    private static void awaitReady(Namespace namespace, String pod) {
        Namespace.await(pod + " is ready", () -> {
            String state = namespace.kubectl("get pod --no-headers --ignore-not-found " + pod);
            return state.contains(" 3/3 ") ? "" : "its state is " + state;
        });
    }

    private static void updateWithPasswordAndTls(String version, Path folder) throws IOException {
        Map<String, String> files =
                Authority.in(folder.resolve("authority")).issue(Instant.now().plus(Duration.ofDays(20)));
        try (Namespace namespace = Namespace.create()) {
            namespace.secret("redis-tls", files);
            namespace.secret("redis-front-tls", files);
            namespace.secret("redis-password", Map.of("password", "secret-1"));
            // With TLS, those versions do not start on a Redis that checks the names in certificates.
            namespace.install(released(version, "tls", namespace).replace("/redis:8.12.0-", "/redis:8.8.0-"));
            namespace.giveClient(files);
            CountingClients clients = new CountingClients(
                    namespace, "redis-ha", TLS + " --no-auth-warning --user default --pass secret-1");

            replaceMembers(namespace, " -f " + ReleasedVersion.DATA.resolve("tls.yaml"));

            clients.check("the update from " + version);
            for (int i = 0; i < 3; i++) {
                assertThat(namespace.redis("redis-ha-announce-" + i, TLS + " ping"))
                        .contains("NOAUTH");
            }
        }
    }

    /** Some versions name an image of HAProxy that no registry is known to have. */
    private static String released(String version, String rendering, Namespace namespace) throws IOException {
        return new ReleasedVersion(version)
                .rendering(rendering)
                .replaceAll("\\bshop\\b", namespace.toString())
                .replaceAll("/haproxy:3\\.(0\\.26|2\\.30)-", "/haproxy:3.2.26-");
    }

    private static void install(Namespace namespace, String version) throws IOException {
        namespace.install(released(version, "default", namespace));
        Namespace.await("clients can write", () -> {
            String answer = shell(
                    namespace,
                    "redis-cli -h redis-ha-haproxy eval \"for i=1,50000 do redis.call('set',i,i) end return 1\" 0 2>&1 || :");
            return answer.equals("1") ? "" : "the answer is " + answer;
        });
        shell(namespace, WRITER);
    }

    private static void replaceMembers(Namespace namespace, String options) {
        ReleasedVersion.Answer rendered = ReleasedVersion.run("render -n " + namespace + options);
        assertThat(rendered.exitCode()).as(rendered.err()).isZero();

        rollOut(namespace, rendered.out());

        for (int i = 0; i < 3; i++) {
            assertThat(namespace.shell(
                            "redis-ha-server-" + i, "redis", "ls /data/set-aside 2>/dev/null || :", List.of()))
                    .isBlank();
        }
    }

    private static void rollOut(Namespace namespace, String manifests) {
        String members = "get pod -l redis-ha=replica -o jsonpath={.items[*].metadata.uid}";
        String[] old = namespace.kubectl(members).split(" ");
        namespace.apply(manifests);
        // A change of a pod makes the kubelet update its ConfigMaps now, so the old pods run the new scripts.
        namespace.kubectl("annotate pod redis-ha-server-0 redis-ha-server-1 seen=1");
        // A proxy may become ready only after the members.
        namespace.kubectl("rollout status statefulset/redis-ha-server --timeout=10m");
        namespace.awaitReady();

        assertThat(namespace.kubectl(members).split(" ")).hasSize(3).doesNotContain(old);
    }

    private static void update(Namespace namespace, String options) {
        replaceMembers(namespace, options);

        List<String> acknowledged = shell(
                        namespace,
                        "touch /tmp/stop; for i in $(seq 60); do [ -e /tmp/stopped ] || sleep 1; done; cat /tmp/acknowledged")
                .lines()
                .toList();
        Namespace.await("all keys are there", () -> {
            String keys = namespace.redis("redis-ha-haproxy", "dbsize");
            return keys.equals("50001") ? "" : "DBSIZE is " + keys;
        });

        assertThat(acknowledged)
                .isNotEmpty()
                .isSubsetOf(namespace
                        .redis("redis-ha-haproxy", "smembers writes")
                        .lines()
                        .toList());
    }

    private static String shell(Namespace namespace, String script) {
        return namespace.shell("client", "client", script, List.of()).strip();
    }
}
