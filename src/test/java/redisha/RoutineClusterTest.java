package redisha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * One backup and one changed password on one release. The backup needs the image of rclone.
 * {@link BackupClusterTest} and {@link SecretsClusterTest} have the other scenarios.
 */
@Tag("cluster")
class RoutineClusterTest {
    private static final int KEYS = 5000;
    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: backups}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            """;
    private static final String VALUES =
            """
            auth: true
            existingSecret: login
            sentinel: {auth: true, existingSecret: login, authKey: auth}
            authOverlapSeconds: 30
            haproxy: {replicas: 1}
            backup: {enabled: true, schedule: '@yearly', existingClaim: backups}
            """;

    private static DataRelease release;
    private static List<String> data;

    @BeforeAll
    static void install() {
        release = DataRelease.prepare();
        release.namespace().apply(CLAIM);
        release.namespace().secret("login", Map.of("auth", "secret-1"));
        release.install(VALUES);
        release.fill(KEYS);
        data = release.data(release.master(), KEYS);
    }

    @AfterAll
    static void delete() {
        if (release != null) {
            release.close();
        }
    }

    @Test
    void a_backup_of_the_cron_job_brings_deleted_keys_back() {
        release.runBackup("first", "Succeeded");
        release.deleteHalf(KEYS);

        release.redisha(0, "restore --yes --from-backup latest");

        release.master();
        release.assertAllHave(data);
        release.namespace().awaitReady();
    }

    @Test
    void a_new_password_replaces_the_old_one_without_a_restart() {
        String restarts = "get pod -l app=redis-ha -o jsonpath={.items[*].status.containerStatuses[*].restartCount}";
        String before = release.namespace().kubectl(restarts);

        release.namespace().secret("login", Map.of("auth", "secret-2"));
        // A change of a pod makes its kubelet update the volumes now.
        release.namespace().kubectl("annotate pod -l release=redis-ha seen=1");

        awaitEverywhere("secret-2", "PONG");
        awaitEverywhere("secret-1", "NOAUTH");
        release.master();
        release.assertAllHave(data);
        assertThat(release.namespace().kubectl(restarts)).isEqualTo(before);
    }

    /** At the proxy, and at each Redis and each Sentinel. */
    private static void awaitEverywhere(String password, String expected) {
        String script =
                """
                ask() { REDISCLI_AUTH=$1 timeout 5 redis-cli -h "redis-ha-$2" -p "$3" ping 2>/dev/null || :; }
                ask "$1" haproxy 6379
                for i in 0 1 2; do ask "$1" "announce-$i" 6379; ask "$1" "announce-$i" 26379; done
                sleep 1
                """;
        Namespace.await("all seven answer " + expected + " to " + password, () -> {
            String answers = release.namespace().shell("redis-ha-server-0", "redis", script, List.of(password));
            return answers.lines().filter(line -> line.startsWith(expected)).count() == 7 ? "" : answers;
        });
    }
}
