package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.compatibility.ReleasedVersion;
import redisha.redis.Authority;
import redisha.support.Namespace;

/** A release of the newest released version is updated and rolled back with {@code kubectl apply} while clients write. */
@Tag("cluster")
class UpgradeClusterTest {
    private static final String TLS = " --tls --sni localhost --cacert /tmp/ca.crt";
    private static final String WITH_PASSWORD_AND_TLS = "-f " + ReleasedVersion.DATA.resolve("tls.yaml");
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
    void an_open_release_is_updated_rolled_back_and_updated_again() throws IOException {
        try (Namespace namespace = Namespace.create()) {
            String released = released("open", namespace);
            String today = today(namespace, "--set auth=false");
            install(namespace, released);
            CountingClients clients = new CountingClients(namespace, "redis-ha", "");

            rollOut(namespace, today);
            clients.check("the update");
            rollOut(namespace, released);
            clients.check("the rollback");
            rollOut(namespace, today);
            clients.check("the second update");

            checkWrites(namespace);
        }
    }

    @Test
    void a_release_with_password_and_tls_takes_the_new_manifests(@TempDir Path folder) throws IOException {
        try (Namespace namespace = Namespace.create()) {
            CountingClients clients = installWithPasswordAndTls(namespace, folder);

            rollOutWithPassword(namespace, today(namespace, WITH_PASSWORD_AND_TLS), clients, "the update");
        }
    }

    @Test
    void such_a_release_is_rolled_back(@TempDir Path folder) throws IOException {
        try (Namespace namespace = Namespace.create()) {
            CountingClients clients = installWithPasswordAndTls(namespace, folder);

            rollOutWithPassword(namespace, today(namespace, WITH_PASSWORD_AND_TLS), clients, "the update");
            rollOutWithPassword(namespace, released("tls", namespace), clients, "the rollback");
        }
    }

    private static CountingClients installWithPasswordAndTls(Namespace namespace, Path folder) throws IOException {
        Map<String, String> files =
                Authority.in(folder.resolve("authority")).issue(Instant.now().plus(Duration.ofDays(20)));
        namespace.secret("redis-tls", files);
        namespace.secret("redis-front-tls", files);
        namespace.secret("redis-password", Map.of("password", "secret-1"));
        namespace.install(released("tls", namespace));
        namespace.giveClient(files);
        return new CountingClients(namespace, "redis-ha", TLS + " --no-auth-warning --user default --pass secret-1");
    }

    private static void rollOutWithPassword(
            Namespace namespace, String manifests, CountingClients clients, String step) {
        rollOut(namespace, manifests);

        clients.check(step);
        for (int i = 0; i < 3; i++) {
            assertThat(namespace.redis("redis-ha-announce-" + i, TLS + " ping")).contains("NOAUTH");
        }
    }

    private static String released(String rendering, Namespace namespace) throws IOException {
        return ReleasedVersion.newest().rendering(rendering).replaceAll("\\bshop\\b", namespace.toString());
    }

    private static String today(Namespace namespace, String options) {
        ReleasedVersion.Answer rendered = ReleasedVersion.run("render -n " + namespace + " " + options);
        assertThat(rendered.exitCode()).as(rendered.err()).isZero();
        return rendered.out();
    }

    private static void install(Namespace namespace, String manifests) {
        namespace.install(manifests);
        Namespace.await("clients can write", () -> {
            String answer = shell(
                    namespace,
                    "redis-cli -h redis-ha-haproxy eval \"for i=1,50000 do redis.call('set',i,i) end return 1\" 0 2>&1 || :");
            return answer.equals("1") ? "" : "the answer is " + answer;
        });
        shell(namespace, WRITER);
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
        for (int i = 0; i < 3; i++) {
            assertThat(namespace.shell(
                            "redis-ha-server-" + i, "redis", "ls /data/set-aside 2>/dev/null || :", List.of()))
                    .isBlank();
        }
    }

    private static void checkWrites(Namespace namespace) {
        List<String> acknowledged = shell(
                        namespace,
                        "touch /tmp/stop; for i in $(seq 60); do [ -e /tmp/stopped ] || sleep 1; done; cat /tmp/acknowledged")
                .lines()
                .toList();
        Namespace.await("all keys are there", () -> {
            String keys = namespace.redis("redis-ha-haproxy", "dbsize");
            return keys.equals("50002") ? "" : "DBSIZE is " + keys;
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
