package redisha.incluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.compatibility.ReleasedVersion;
import redisha.redis.Authority;
import redisha.support.Namespace;

/** Passwords, users and certificates change while clients write. */
@Tag("cluster")
class SecretsClusterTest {
    private static final List<Integer> MEMBERS = List.of(0, 1, 2);
    private static final String BASE =
            """
            authOverlapSeconds: 45
            haproxy: {replicas: 2}
            exporter: {enabled: true, readinessProbe: {initialDelaySeconds: 1, periodSeconds: 5, successThreshold: 1}}
            """;
    private static final String OPEN = "{auth: false, sentinel: {auth: false}}";
    private static final String AUTH =
            "{auth: true, existingSecret: login, sentinel: {auth: true, existingSecret: login, authKey: auth}}";
    private static final String TLS_ONLY =
            """
            redis: {port: 0, tlsPort: 6379, authClients: "yes"}
            sentinel: {port: 0, tlsPort: 26379, authClients: "yes"}
            tls: {secretName: certs, certFile: tls.crt, keyFile: tls.key}
            haproxy: {replicas: 1, readOnly: {enabled: true}, tls: {enabled: true, secretName: certs, keyName: front.pem}}
            """;
    private static final String USERS =
            """
            acl:
              defaultUser: false
              users:
                - {name: app, rules: "~app:* +@all -@dangerous", existingSecret: users, key: app}
            """;
    private static final String GUEST = "    - {name: guest, rules: +ping, existingSecret: users, key: guest}\n";
    private static final String TLS = " --tls --sni localhost --cacert /tmp/ca.crt";
    private static final String CERTIFICATE = TLS + " --cert /tmp/front.pem --key /tmp/front.pem";

    private final Namespace namespace = Namespace.create();
    private final String name = "redis-ha";

    @TempDir
    Path folder;

    @AfterEach
    void delete() {
        namespace.close();
    }

    @Test
    void a_password_is_switched_on_changed_twice_and_switched_off() throws IOException {
        namespace.secret("login", Map.of("auth", "secret-1"));
        namespace.install(render(BASE, OPEN));
        CountingClients clients = new CountingClients(namespace, name, as("default", "secret-1"));

        update(render(BASE, AUTH));
        everywhere("", "NOAUTH");
        clients.check("auth on");

        namespace.secret("login", Map.of("auth", "secret-2"));
        refresh("--all");
        answers(name + "-haproxy", as("default", "secret-2") + " ping", "PONG");
        clients.logIn(as("default", "secret-2"));
        assertThat(namespace.redis(name + "-haproxy", as("default", "secret-1") + " ping"))
                .isEqualTo("PONG");
        everywhere(as("default", "secret-2"), "PONG");
        everywhere(as("default", "secret-1"), "NOAUTH");
        clients.check("a new password");

        // The master has the next password first, and its new pod has no other.
        int master = master();
        namespace.secret("login", Map.of("auth", "secret-3"));
        refresh(pod(master));
        answers(host(master), as("default", "secret-3") + " ping", "PONG");
        namespace.deletePods(pod(master));
        refresh("--all");
        answers(name + "-haproxy", as("default", "secret-3") + " ping", "PONG");
        clients.logIn(as("default", "secret-3"));
        everywhere(as("default", "secret-3"), "PONG");
        everywhere(as("default", "secret-2"), "NOAUTH");
        namespace.awaitReady();
        clients.check("a new password, with the master deleted");
        exportersWork();
        assertThat(namespace.kubectl("logs -l release --all-containers --tail=-1")
                        + namespace.kubectl("get configmap,pod -o yaml"))
                .doesNotContainPattern("secret-\\d");

        update(render(BASE, OPEN));
        everywhere("", "PONG");
        clients.check("auth off");
    }

    @Test
    void a_certificate_is_renewed_and_no_port_is_open() throws IOException {
        Authority authority = Authority.in(folder.resolve("authority"));
        Instant end = Instant.now().plus(Duration.ofMinutes(5)).truncatedTo(ChronoUnit.SECONDS);
        Instant later = end.plus(Duration.ofDays(20));
        Map<String, String> renewed = authority.issue(later);
        namespace.secret("certs", authority.issue(end));
        namespace.secret("login", Map.of("auth", "secret-1"));
        namespace.secret("users", Map.of("app", "secret-2", "guest", "secret-3"));
        namespace.install(render(BASE, AUTH, TLS_ONLY, USERS + GUEST));
        namespace.giveClient(renewed);
        CountingClients clients = new CountingClients(namespace, name, CERTIFICATE + as("app", "secret-2"));
        assertThat(healthyStatus()).contains("certificate-expires", end.toString());

        namespace.secret("certs", renewed);
        refresh("--all");
        noPortIsOpen();
        while (Instant.now().isBefore(end.plusSeconds(5))) {
            LockSupport.parkUntil(end.plusSeconds(5).toEpochMilli());
        }
        assertThat(healthyStatus()).contains(later.toString()).doesNotContain(end.toString());
        assertThat(namespace.kubectl("get pod -o jsonpath={..restartCount}")).matches("[0 ]+");
        exportersWork();
        clients.check("a renewed certificate");
    }

    @Test
    void users_keep_their_rights_until_they_are_removed() throws IOException {
        String values = "haproxy: {replicas: 1}";
        namespace.secret("login", Map.of("auth", "secret-1"));
        namespace.secret("users", Map.of("app", "secret-2", "guest", "secret-3"));
        namespace.install(render(values, AUTH, USERS + GUEST));
        CountingClients clients = new CountingClients(namespace, name, as("app", "secret-2"));

        replace(master());
        rightsHold();
        clients.check("a failover");

        namespace.deletePods("-l redis-ha=replica", "--force", "--grace-period=0");
        rightsHold();
        namespace.awaitReady();
        clients.check("all members lost at once");

        MEMBERS.forEach(i -> answers(host(i), as("guest", "secret-3") + " ping", "PONG"));
        update(render(values, AUTH, USERS));
        MEMBERS.forEach(i -> answers(host(i), as("guest", "secret-3") + " ping", "WRONGPASS"));
        clients.check("a removed user");
    }

    private void rightsHold() {
        String app = as("app", "secret-2");
        for (int i : MEMBERS) {
            answers(host(i), app + " type app:count", "string");
            assertThat(namespace.redis(host(i), app + " get other")).contains("NOPERM");
            assertThat(namespace.redis(host(i), as("default", "secret-1") + " ping"))
                    .contains("WRONGPASS");
        }
    }

    /** Each port of each Service: with nothing, with the password alone, and with the certificate alone. */
    private void noPortIsOpen() {
        List<String> services = namespace
                .kubectl("get service --no-headers -o custom-columns=N:.metadata.name,P:.spec.ports[*].port")
                .lines()
                .toList();
        assertThat(services).hasSize(5);
        for (String service : services) {
            String host = service.split(" +")[0];
            for (String port : service.split(" +")[1].split(",")) {
                if (!port.matches("6379|6380|26379")) {
                    assertThat(page(host + ":" + port
                                    + "/scrape?target=rediss://localhost:6379&check-single-keys=app:count"))
                            .doesNotContain("app:count");
                    continue;
                }
                boolean sentinel = port.equals("26379");
                String password = sentinel ? as("default", "secret-1") : as("app", "secret-2");
                String commands =
                        sentinel ? "sentinel failover mymaster" : "type app:count\\nset app:open 1\\nfailover";
                answers(host, "-p " + port + CERTIFICATE + password + " ping", "PONG");
                assertThat(namespace.shell(
                                "client",
                                "client",
                                "for login; do printf 'ping\\n" + commands + "\\n' | timeout 10 redis-cli -h " + host
                                        + " -p " + port + " $login 2>&1; done; :",
                                List.of("", password, TLS + password, CERTIFICATE)))
                        .as(host + ":" + port)
                        .doesNotContainPattern("(?m)^(PONG|OK|string|READONLY|NOPERM)");
            }
        }
    }

    private void exportersWork() {
        MEMBERS.forEach(i -> assertThat(page(host(i) + ":9121/metrics")).contains("\nredis_up 1\n"));
    }

    private String page(String url) {
        return namespace.shell("client", "client", "wget -qO- \"http://$1\" || true", List.of(url));
    }

    private String healthyStatus() {
        String[] last = {""};
        Namespace.await("status says healthy", () -> {
            last[0] = ReleasedVersion.run("status -n " + namespace).out();
            return last[0].contains(": healthy") ? "" : last[0];
        });
        return last[0];
    }

    private static String as(String user, String password) {
        return " --no-auth-warning --user " + user + " --pass " + password;
    }

    private void everywhere(String login, String expected) {
        answers(name + "-haproxy", login + " ping", expected);
        for (int i : MEMBERS) {
            answers(host(i), login + " ping", expected);
            answers(host(i), login + " -p 26379 ping", expected);
        }
    }

    private void answers(String host, String command, String expected) {
        Supplier<String> missing = () -> {
            String answer = namespace.redis(host, command);
            if (answer.contains(expected)) {
                return "";
            }
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            return "the answer is " + answer;
        };
        Namespace.await(host + " answers " + expected + " to " + command, missing);
    }

    private int master() {
        String role = ". /readonly-config/redisha.sh; redis_at localhost role";
        return MEMBERS.stream()
                .filter(i -> namespace
                        .shell(pod(i), "split-brain-fix", role, List.of())
                        .startsWith("master"))
                .findFirst()
                .orElseThrow();
    }

    private String host(int index) {
        return name + "-announce-" + index;
    }

    private String pod(int index) {
        return name + "-server-" + index;
    }

    private void replace(int index) {
        namespace.deletePods(pod(index));
        namespace.awaitReady();
    }

    private void update(String manifests) {
        namespace.apply(manifests);
        refresh(pod(0) + " " + pod(1));
        // A proxy may become ready only after the members.
        namespace.kubectl("rollout status statefulset/" + name + "-server --timeout=10m");
        namespace.awaitReady();
    }

    /** A change of a pod makes its kubelet update the volumes now. */
    private void refresh(String pods) {
        namespace.kubectl("annotate --overwrite pod " + pods + " seen=" + System.nanoTime());
    }

    private String render(String... layers) throws IOException {
        StringBuilder command = new StringBuilder("render " + name.replace("-redis-ha", "") + " -n " + namespace);
        for (String layer : layers) {
            command.append(" -f ").append(Files.writeString(Files.createTempFile(folder, "values", ".yaml"), layer));
        }
        ReleasedVersion.Answer rendered = ReleasedVersion.run(command.toString());
        assertThat(rendered.exitCode()).as(rendered.err()).isZero();
        return rendered.out();
    }
}
