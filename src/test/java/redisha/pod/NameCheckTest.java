package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.redis.Authority;
import redisha.support.Await;

/** From Redis 8.12 on, redis-cli and Sentinel check the names in a certificate. A stand-in gives that check to older ones. */
@Tag("servers")
class NameCheckTest {
    private static final Path STAND_IN =
            Path.of("src/test/resources/checks-names.sh").toAbsolutePath();
    private static final String VALUES =
            """
            tls: {certFile: tls.crt, keyFile: tls.key}
            haproxy: {enabled: false}
            backup: {enabled: true, existingClaim: backups}
            """;
    private static final int OLDER = 2;

    @TempDir
    Path folder;

    @Test
    void members_with_and_without_the_check_work_with_a_certificate_that_has_no_address() throws IOException {
        TestValues values =
                new TestValues().with(Variant.TLS_ONLY.yaml).with(VALUES).withSlowSentinels();
        Map<String, String> files =
                Authority.in(folder.resolve("ca")).issue(Instant.now().plus(Duration.ofDays(1)));
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", null)) {
            for (int index : members.release().indexes()) {
                members.giveCertificates(index, files);
                if (index != OLDER) {
                    checkNames(members, index);
                }
            }
            members.startAll();
            members.set(0, "value", 1, OLDER);

            for (String script :
                    List.of("health/redis_liveness.sh", "health/sentinel_liveness.sh", "tests/service_test.sh")) {
                assertThat(members.run(1, script)).as(script).matches(Members.Outcome::succeeded);
            }
            assertThat(backup(members)).content(ISO_8859_1).contains("value");
            anotherCaIsStillRefused(members);
            theOlderSentinelStartsOnTheFileOfANewerOne(members);

            members.stop(0);
            members.awaitMasterOtherThan(0);
            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("value");
        }
    }

    private static void checkNames(Members members, int index) throws IOException {
        Path certificate = members.home(index).resolve("tls-certs/tls.crt");
        for (String kind : List.of("cli", "sentinel")) {
            Path program = members.home(index).resolve("bin/redis-" + kind);
            Path older = Files.move(program, program.resolveSibling("older-" + kind));
            Members.executable(
                    program,
                    "#!/bin/sh\nexec sh '%s' '%s' %s '%s' \"$@\"\n".formatted(STAND_IN, certificate, kind, older));
        }
    }

    private Path backup(Members members) throws IOException {
        Path script = members.home(1).resolve("readonly-config/backup.sh");
        Files.writeString(script, Files.readString(script).replace("/scratch", folder.toString()));
        Members.Outcome job = members.runText(1, "sh /readonly-config/backup.sh dump");
        assertThat(job.output()).doesNotContain("trying again");
        return folder.resolve("dump.rdb");
    }

    private static void anotherCaIsStillRefused(Members members) throws IOException {
        Path other = Path.of("src/test/resources/tls/ca.crt").toAbsolutePath();
        String ping = ". /health/settings.sh; . /health/connect.sh; exec_redis localhost --cacert '" + other + "' ping";
        assertThat(members.runText(1, ping).output()).contains("certificate verify failed");
    }

    private static void theOlderSentinelStartsOnTheFileOfANewerOne(Members members) throws IOException {
        members.kill("sentinel", OLDER);
        Files.writeString(
                members.data(OLDER).resolve("conf/sentinel.conf"),
                "sentinel tls-verify-hostnames no\n",
                StandardOpenOption.APPEND);
        members.sentinel(OLDER);
        for (int index : members.release().indexes()) {
            Await.containing("\nflags\nmaster\n", () -> members.askSentinel(index, "SENTINEL", "MASTER", "mymaster"));
        }
    }
}
