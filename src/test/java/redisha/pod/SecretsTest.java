package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.redis.Authority;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;
import redisha.support.Await;

/** Real servers follow Secrets that change while they run. */
@Tag("servers")
class SecretsTest {
    private static final String NEW = " n\"e\\w 'p#a$s%s&é ";

    @TempDir
    Path folder;

    @Test
    void the_old_password_stays_until_the_last_member_has_the_new_one() throws IOException {
        TestValues values = new TestValues()
                .withSlowSentinels()
                .with("{replicas: 2, authOverlapSeconds: 1, haproxy: {checkInterval: 1s}}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "first-secret", "first-secret")) {
            members.startAll();
            Proxy proxy = members.proxy();
            Await.seen("PONG", () -> proxy.ask("PING"));
            int redis = members.release().redis().ports().plain();
            int sentinel = members.release().sentinel().ports().plain();

            members.givePasswords(0, Map.of("redis", NEW, "sentinel", NEW));
            Await.seen("PONG", () -> Wire.ask(members.address(0), sentinel, NEW, "PING"));
            Await.seen("PONG", () -> Wire.ask(members.address(0), redis, NEW, "PING"));
            members.awaitSaid("haproxy", 0, "The checks of redis have a new password");
            members.givePasswords(0, Map.of("redis", NEW, "sentinel", "with\ttab-secret"));
            members.awaitSaid("guard", 0, "has a tab or another control character");
            members.awaitSaid("haproxy", 0, "the password of sentinel is empty or has a line break");
            members.givePasswords(0, Map.of("redis", "broken-secret\n", "sentinel", NEW));
            members.awaitSaid("guard", 0, "Secret cache, key auth, is empty or has a line break");
            members.awaitSaid("haproxy", 0, "the password of redis is empty or has a line break");
            members.set(0, "both work", 1);

            members.givePasswords(1, Map.of("redis", NEW, "sentinel", NEW));
            for (int index : List.of(0, 1)) {
                Await.seen("NOAUTH Authentication required.", () -> members.askRedis(index, "PING"));
                Await.seen("NOAUTH Authentication required.", () -> members.askSentinel(index, "PING"));
            }
            members.kill("sentinel", 1);
            members.sentinel(1);
            Await.seen("PONG", () -> Wire.ask(members.address(1), sentinel, NEW, "PING"));
            Wire.ask(members.address(0), redis, NEW, "CLIENT", "KILL", "TYPE", "replica");
            Await.seen("OK", () -> Wire.ask("127.0.0.1", proxy.port(), NEW, "SET", "key", "new"));
            Await.seen("new", () -> Wire.ask(members.address(1), redis, NEW, "GET", "key"));
            for (String kind : List.of("init", "guard", "redis", "sentinel", "haproxy")) {
                assertThat(members.said(kind, 0)).doesNotContain("-secret", "p#a$s");
            }
        }
    }

    @Test
    void certificates_that_do_not_work_are_left_alone_and_one_of_a_new_ca_is_loaded() throws IOException {
        TestValues values = new TestValues()
                .withSlowSentinels()
                .with(
                        """
                replicas: 1
                redis: {port: 0, tlsPort: 6379, authClients: "yes"}
                sentinel: {port: 0, tlsPort: 26379}
                tls: {certFile: tls.crt, keyFile: tls.key}
                haproxy:
                  checkInterval: 2s
                  timeout: {check: 2s}
                  tls: {enabled: true, secretName: certs, keyName: front.pem, certMountPath: /tls-certs}
                """);
        Instant end = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
        Authority authority = Authority.in(folder.resolve("first"));
        Map<String, String> first = authority.issue(end);
        Map<String, String> second = Authority.in(folder.resolve("second")).issue(end.plusSeconds(1));
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            Map<String, String> withoutCa = new HashMap<>(first);
            withoutCa.remove("ca.crt");
            members.giveCertificates(0, withoutCa);
            Members.Outcome init = members.run(0, "readonly-config/init.sh");
            assertThat(init.succeeded()).isFalse();
            assertThat(init.output()).contains("Secret certs", "nothing in its key ca.crt", "tls.caCertFile");

            members.giveCertificates(0, first);
            members.startAll();
            int front = members.proxy().port();
            List<Integer> ports = List.of(
                    front,
                    members.release().redis().ports().tls(),
                    members.release().sentinel().ports().tls());
            Await.seen(end.toString(), () -> served(members, front, first, first));
            assertThat(served(members, front, first, Map.of("tls.crt", "", "tls.key", "")))
                    .isEqualTo("refused");

            members.giveCertificates(0, authority.issue(end.minus(Duration.ofDays(2))));
            members.awaitSaid("guard", 0, "The certificate in the Secret certs is not loaded");
            members.awaitSaid("haproxy", 0, "the certificate is not valid now");
            ports.forEach(port -> Await.seen(end.toString(), () -> served(members, port, first, first)));

            Path refusal = members.home(0).resolve("run/redisha/state/tls-refused");
            members.giveCertificates(0, authority.issue(end, "extendedKeyUsage=serverAuth"));
            Await.containing("the usage 'client auth'", () -> Members.read(refusal));
            members.awaitSaid("haproxy", 0, "the members keep their certificate");
            ports.forEach(port -> Await.seen(end.toString(), () -> served(members, port, first, first)));

            members.giveCertificates(0, second);
            // Some versions of HAProxy end here, and the kubelet starts them again.
            String loaded = "Loaded " + members.data(0).resolve("client.pem");
            Await.until(
                    "HAProxy has loaded the certificate or has ended",
                    () -> !members.runs("haproxy", 0)
                            || members.said("haproxy", 0).contains(loaded));
            if (!members.runs("haproxy", 0)) {
                assertThat(members.said("haproxy", 0)).contains("so its container restarts");
                members.proxy();
            }
            for (int port : ports) {
                Await.seen(
                        end.plusSeconds(1) + " refused",
                        () -> served(members, port, second, second) + " " + served(members, port, second, first));
            }
            assertThat(members.runs("sentinel", 0)).isTrue();
            assertThat(members.sentinelRestarts(0)).isZero();
            assertThat(refusal).doesNotExist();
        }
    }

    /** The end of the certificate that a client gets, if it is let in. */
    private static String served(Members members, int port, Map<String, String> trusted, Map<String, String> shown) {
        RedisAccess.Tls tls = new RedisAccess.Tls(trusted.get("ca.crt"), shown.get("tls.crt"), shown.get("tls.key"));
        Connections connections = new Connections(new RedisAccess("", "", "", port, port, Optional.of(tls)), 5000);
        try (Jedis jedis = connections.redis(members.address(0), port)) {
            jedis.ping();
            return connections.expiries().get(members.address(0) + ":" + port).toString();
        } catch (JedisException e) {
            return "refused";
        }
    }
}
