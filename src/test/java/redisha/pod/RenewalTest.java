package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.pod.Issuer.Key;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;
import redisha.support.Await;

/** What cert-manager issues starts a release, and is renewed without a failed write. */
@Tag("servers")
class RenewalTest {
    /** The checks allow for a busy machine. */
    private static final String VALUES =
            """
            tls: {enabled: true}
            haproxy: {checkInterval: 2s, checkFastInterval: 2s, timeout: {check: 2s}}
            sentinel: {config: {down-after-milliseconds: 10000, failover-timeout: 30000}}
            """;

    @TempDir
    Path folder;

    @Test
    void members_that_get_a_self_signed_certificate_at_different_times_change_together() throws IOException {
        try (Members members = new Members(folder, new TestValues().with(VALUES), Shell.BUSYBOX)) {
            for (int index : members.release().indexes()) {
                Path script = members.home(index).resolve("readonly-config/passwords.sh");
                Members.executable(script, Files.readString(script).replace("SKEW=3", "SKEW=21"));
            }

            renewUnderWrites(members, Issuer.SELF_SIGNED, Key.RSA_2048_PKCS1);

            for (int index : members.release().indexes()) {
                assertThat(members.said("sentinel", index)).doesNotContain("+sdown master");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SELF_SIGNED, P256_SEC1",
        "SELF_SIGNED, ED25519",
        "ROOT, RSA_2048_PKCS1",
        "ROOT, P521_SEC1",
        "RENEWED_ROOT, P256_SEC1",
        "INTERMEDIATE, RSA_4096_PKCS8",
        "INTERMEDIATE, ED25519",
        "TWO_INTERMEDIATES, P384_PKCS8",
        "TWO_INTERMEDIATES, RSA_8192_PKCS1"
    })
    void each_chain_and_key(Issuer issuer, Key key) throws IOException {
        try (Members members = new Members(folder, new TestValues().with(VALUES).with("replicas: 1"), Shell.DASH)) {
            renewUnderWrites(members, issuer, key);

            assertThat(members.runs("haproxy", 0)).isTrue();
        }
    }

    @Test
    void a_chain_without_its_root_is_refused_with_that_cause() throws IOException {
        Path issued = folder.resolve("issuer");
        Map<String, String> secret = new HashMap<>(Issuer.INTERMEDIATE.issue(issued, Key.P256_SEC1, 30));
        secret.put("ca.crt", Files.readString(issued.resolve("ca1.crt")));
        try (Members members = new Members(folder, new TestValues().with(VALUES).with("replicas: 1"), Shell.DASH)) {
            members.giveCertificates(0, secret);
            assertThat(members.run(0, "readonly-config/init.sh").succeeded()).isTrue();

            members.guard(0);

            members.awaitSaid("guard", 0, "ca.crt must have the root of its chain");
        }
    }

    private void renewUnderWrites(Members members, Issuer issuer, Key key) throws IOException {
        Map<String, String> first = issuer.issue(folder.resolve("issuer"), key, 30);
        Map<String, String> second = issuer.issue(folder.resolve("issuer"), key, 90);
        List<Integer> indexes = members.release().indexes();
        for (int index : indexes) {
            members.giveCertificates(index, first);
        }
        members.startAll();
        Proxy proxy = members.proxy();
        Await.seen("200", () -> proxy.status("/readyz"));
        RedisAccess.Tls trust = new RedisAccess.Tls(first.get("ca.crt") + second.get("ca.crt"), "", "");
        AtomicBoolean writes = new AtomicBoolean(true);
        CompletableFuture<List<String>> writer = CompletableFuture.supplyAsync(
                () -> failedWrites(clients(trust), proxy.port(), writes), Await.OWN_THREAD);

        try {
            // The proxy has the volume of the member 0.
            for (int index = indexes.size() - 1; index >= 0; index--) {
                members.giveCertificates(index, second);
                LockSupport.parkNanos(Duration.ofSeconds(index == 0 ? 0 : 3).toNanos());
            }
            for (int index : indexes) {
                Path since = members.home(index).resolve("run/redisha/state/tls-since");
                members.awaitSaid("guard", index, "sentinel has loaded new certificates");
                Await.until("the change has ended", () -> !Files.exists(since));
            }
            Instant renewed = Instant.now().plus(Duration.ofDays(60));
            Await.until("clients get the new certificate", () -> renewed.isBefore(served(trust, proxy.port())));
            long loads = first.get("ca.crt").equals(second.get("ca.crt")) ? 0 : 3;
            Await.seen(loads, () -> members.said("haproxy", 0)
                    .lines()
                    .filter(line -> line.matches("Loaded .*/ca.crt"))
                    .count());
            Await.seen("200", () -> proxy.status("/readyz"));
        } finally {
            writes.set(false);
        }
        assertThat(Await.result("the writer has ended", writer)).isEmpty();
    }

    private static Connections clients(RedisAccess.Tls trust) {
        return new Connections(new RedisAccess("", "", "", 0, 0, Optional.of(trust)), 15_000);
    }

    /** The end of the certificate that a new client gets. One that resumes a session is shown none. */
    private static Instant served(RedisAccess.Tls trust, int port) {
        Connections client = clients(trust);
        try (Jedis jedis = client.redis("127.0.0.1", port)) {
            jedis.ping();
        }
        return client.expiries().get("127.0.0.1:" + port);
    }

    /** Writes on a connection that stays, and on new ones. */
    private static List<String> failedWrites(Connections clients, int port, AtomicBoolean writes) {
        List<String> failures = new ArrayList<>();
        try (Jedis staying = clients.redis("127.0.0.1", port)) {
            while (writes.get()) {
                try (Jedis fresh = clients.redis("127.0.0.1", port)) {
                    fresh.incr("key");
                    staying.incr("key");
                } catch (JedisException e) {
                    failures.add(e.toString());
                }
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
        }
        return failures;
    }
}
