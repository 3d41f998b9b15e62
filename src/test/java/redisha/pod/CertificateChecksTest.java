package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redisha.redis.Authority;
import redisha.redis.Connections;
import redisha.redis.RedisAccess;
import redisha.support.Await;
import redisha.support.FreePorts;

/** Servers get only certificates that work, and a new CA in steps that cut no member off. */
@Tag("servers")
class CertificateChecksTest extends SecretChecks {
    private static final String TLS =
            "{redis: {tlsPort: %d, tlsReplication: true, authClients: '%s'}, sentinel: {tlsPort: %d, authClients: '%2$s'},"
                    + " tls: {certFile: tls.crt, keyFile: tls.key}}";

    /** As ScriptTimes sets it. */
    private static final int SKEW = 3;

    /** The Redis that tries a certificate gets a free port, and as long as it needs to start. No member waits for its turn. */
    private static final String TRIAL =
            """
            trial_port=%d
            sleep() {
                case $1 in
                    0.3) while kill -0 "$trial" 2>/dev/null && redis-cli -p "$trial_port" ping 2>&1 | grep -q refused; do :; done ;;
                    0.*) command sleep 0.01 ;;
                esac
            }
            """;

    private final int redisPort = FreePorts.next();
    private final int sentinelPort = FreePorts.next();
    private final Instant end = Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);
    private final Instant later = end.plusSeconds(1);

    private Authority authority;
    private Map<String, String> first;

    @Test
    void no_pod_starts_without_a_file_that_it_needs() throws IOException {
        prepare("yes");
        members.giveCertificates(0, without("ca.crt"));
        assertDoesNotStart(0, "nothing in its key ca.crt. Add the certificate of the CA");
        members.giveCertificates(0, without("tls.key"));
        assertDoesNotStart(0, "nothing in its key tls.key. Name the keys");
    }

    @Test
    void both_servers_load_a_renewed_certificate_once() throws IOException {
        serve("yes");
        assertThat(follow()).isEqualTo("done\n");

        members.giveCertificates(0, authority.issue(later));

        assertThat(follow()).contains("redis has loaded", "sentinel has loaded").endsWith("done\n");
        assertServes(later, first, first);
        assertThat(members.sentinelRestarts(0)).as("restarts of its container").isZero();
        assertThat(follow()).isEqualTo("done\n");
    }

    @Test
    void the_job_of_the_guard_loads_it_and_explains_one_with_which_redis_cannot_start() throws IOException {
        serve("yes");
        members.giveCertificates(0, authority.issue(later));
        String job = TRIAL.formatted(FreePorts.next())
                .replace("0.*)", "1) [ -z \"${slept-}\" ] || exit 0; slept=yes ;; 0.*)");
        // It is the turn of member 0.
        clock(0).advance(4 - clock(0).now() % 4);
        inPod(0, job + "follow_secrets");
        assertServes(later, first, first);
        replacePod(0, TLS.formatted(redisPort, "yes", sentinelPort));
        members.giveCertificates(0, authority.issue(end.minus(Duration.ofDays(4))));
        init(0);

        assertThat(inPod(0, job + "follow_secrets")).contains("that this pod has from the Secret certs does not work");
    }

    @Test
    void files_that_do_not_work_are_not_loaded_and_the_reason_is_noted() throws IOException {
        serve("yes");
        Map<String, String> otherKey = new HashMap<>(authority.issue(later));
        otherKey.put("tls.key", first.get("tls.key"));
        Map<String, Map<String, String>> secrets = Map.of(
                "must be valid now", authority.issue(end.minus(Duration.ofDays(4))),
                "the usage 'client auth'", authority.issue(later, "extendedKeyUsage=serverAuth"),
                "nothing in its key ca.crt", without("ca.crt"),
                "Failed to load private key", otherKey);
        for (String reason : secrets.keySet()) {
            members.giveCertificates(0, secrets.get(reason));

            assertThat(follow()).contains("is not loaded", reason).doesNotContain("has loaded");

            assertThat(state(0, "tls-refused")).content().contains(reason);
            assertServes(end, first, first);
        }
        members.giveCertificates(0, first);
        follow();
        assertThat(state(0, "tls-refused")).doesNotExist();
    }

    @Test
    void a_certificate_only_for_servers_will_do_if_no_member_asks_for_one_of_a_client() throws IOException {
        serve("no");
        members.giveCertificates(0, without("ca.crt"));
        follow();
        members.giveCertificates(0, authority.issue(later, "extendedKeyUsage=serverAuth"));

        follow();

        assertServes(later, first, first);
        assertThat(state(0, "tls-refused")).doesNotExist();
    }

    @Test
    void a_new_ca_is_trusted_before_its_certificate_is_shown_and_the_old_one_is_dropped_last() throws IOException {
        serve("yes");
        Map<String, String> second = Authority.in(folder.resolve("second")).issue(later);
        assertThat(served(redisPort, first, second)).isEmpty();
        members.giveCertificates(0, second);

        for (int seconds : List.of(0, SKEW - 1)) {
            clock(0).advance(seconds);
            assertThat(follow()).endsWith("more to do\n");
            assertServes(end, first, first);
            assertServes(end, first, second);
        }
        for (int seconds : List.of(1, SKEW - 1)) {
            clock(0).advance(seconds);
            assertThat(follow()).endsWith("more to do\n");
            assertServes(later, second, first);
            assertServes(later, second, second);
        }
        clock(0).advance(1);

        assertThat(follow()).endsWith("done\n");
        Await.until("the old CA counts no more", () -> served(sentinelPort, second, first)
                .isEmpty());
        assertServes(later, second, second);
        assertThat(served(redisPort, second, first)).isEmpty();
        assertThat(served(sentinelPort, second, first)).isEmpty();
    }

    @Test
    void a_certificate_that_has_expired_is_replaced_at_once_also_by_one_of_a_new_ca() throws IOException {
        prepare("yes");
        members.giveCertificates(0, authority.issue(end.minus(Duration.ofDays(4))));
        start(0);
        Map<String, String> second = Authority.in(folder.resolve("second")).issue(later);
        members.giveCertificates(0, second);

        follow();

        assertServes(later, second, second);
    }

    @Test
    void self_signed_certificates_change_in_one_step_when_all_members_can_have_the_secret() throws IOException {
        prepare("yes");
        first = selfSigned(30);
        members.giveCertificates(0, first);
        start(0);
        Map<String, String> second = selfSigned(60);
        members.giveCertificates(0, second);
        assertThat(follow()).doesNotContain("has loaded").endsWith("more to do\n");
        assertThat(served(redisPort, first, first)).isPresent();
        clock(0).advance(SKEW / 3);
        before(0, "redis-cli", "case $* in '-p '*' ping') echo 'certificate verify failed'; exit ;; esac");

        assertThat(follow()).as("another member has changed").endsWith("done\n");

        assertThat(served(redisPort, second, second)).isPresent();
        assertThat(served(redisPort, first, first)).isEmpty();
    }

    @Test
    void no_sentinel_restarts_during_a_failover_and_a_server_that_is_down_is_told_later() throws IOException {
        serve("yes");
        before(
                0,
                "redis-cli",
                "[ ! -e /data/conf/busy ] || case $* in *' sentinel master '*) echo failover_in_progress; exit ;; *' config '*) exit 1 ;; esac");
        write(members.data(0).resolve("conf/busy"), "");
        members.giveCertificates(0, authority.issue(later));
        assertThat(follow()).isEqualTo("more to do\n");
        assertServes(end, first, first);
        Files.delete(members.data(0).resolve("conf/busy"));

        assertThat(follow()).endsWith("done\n");

        assertServes(later, first, first);
    }

    private void prepare(String authClients) throws IOException {
        authority = Authority.in(folder.resolve("first"));
        first = authority.issue(end);
        String path = "secrets/certificates.sh";
        changed = new HashMap<>(changed);
        changed.put(path, script(path).replace("20000 + ", "trial_port + 0 * "));
        pods(1, TLS.formatted(redisPort, authClients, sentinelPort));
    }

    private void serve(String authClients) throws IOException {
        prepare(authClients);
        members.giveCertificates(0, first);
        start(0);
    }

    private Map<String, String> without(String key) {
        Map<String, String> files = new HashMap<>(first);
        files.remove(key);
        return files;
    }

    private Map<String, String> selfSigned(int days) throws IOException {
        return Issuer.SELF_SIGNED.issue(Files.createDirectories(folder.resolve("own")), Issuer.Key.P256_SEC1, days);
    }

    private String follow() throws IOException {
        return inPod(
                0,
                TRIAL.formatted(FreePorts.next())
                        + "take_certificates; if load_certificates; then echo done; else echo more to do; fi");
    }

    /** Sentinel may be restarting. */
    private void assertServes(Instant expiry, Map<String, String> trusted, Map<String, String> shown) {
        assertThat(served(redisPort, trusted, shown)).contains(expiry);
        Await.seen(Optional.of(expiry), () -> served(sentinelPort, trusted, shown));
    }

    /** The end of the certificate that a client gets, if the two accept each other. */
    private Optional<Instant> served(int port, Map<String, String> trusted, Map<String, String> shown) {
        RedisAccess.Tls tls = new RedisAccess.Tls(trusted.get("ca.crt"), shown.get("tls.crt"), shown.get("tls.key"));
        Connections connections =
                new Connections(new RedisAccess("", "", "", port, port, Optional.of(tls)), Await.millisForAnswer());
        try (Jedis client = connections.redis(members.address(0), port)) {
            client.ping();
            return Optional.of(connections.expiries().get(members.address(0) + ":" + port));
        } catch (JedisException _) {
            return Optional.empty();
        }
    }
}
