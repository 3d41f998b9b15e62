package redisha.incluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Checkout;
import redisha.support.CommandRun;
import redisha.support.Namespace;

/** Backups and restores in a real cluster, which needs the image of rclone. {@code rclone serve s3} is the store. */
@Tag("cluster")
class BackupClusterTest {
    private static final int MANY = 200_000;
    private static final int FEW = 5000;
    private static final String PLAIN = "auth: false\nhaproxy: {enabled: false}\n";
    private static final String KEYS =
            "create secret generic s3 --from-literal=AWS_ACCESS_KEY_ID=test-id --from-literal=AWS_SECRET_ACCESS_KEY=test-secret";
    private static final String PROTECTED =
            """
            haproxy: {enabled: false}
            auth: true
            redisPassword: it's secret
            redis: {port: 0, tlsPort: 6385}
            sentinel: {port: 0, tlsPort: 26385, auth: true, password: other}
            tls: {secretName: tls}
            networkPolicy: {enabled: true}
            ignoreChecks: {open-proxy: only the members have a policy}
            """;

    @TempDir
    Path folder;

    @Test
    void every_key_comes_back_from_a_file_and_from_s3_and_in_a_new_namespace() {
        try (Namespace store = Namespace.create()) {
            store.kubectl(
                    "run s3 --image=rclone/rclone:1.73.3 --port=9000 --expose --command -- sh -c"
                            + " 'mkdir -p /tmp/s3/bucket && exec rclone serve s3 --addr :9000 --auth-key test-id,test-secret /tmp/s3'");
            String s3 = "'s3://bucket/cache', existingSecret: s3, endpoint: 'http://s3." + store + ".svc:9000'";
            List<String> data;
            try (DataRelease release = DataRelease.prepare()) {
                release.namespace().kubectl(KEYS);
                release.namespace().kubectl("create secret generic tls --from-file=src/test/resources/tls");
                release.install(PROTECTED + "backup: {enabled: true, keep: 2, schedule: '@yearly', s3: {destination: "
                        + s3 + "}}");
                release.runBackup("first", "Succeeded");
                release.runBackup("second", "Succeeded");
                release.fill(MANY);
                data = release.data(release.master(), MANY);
                assertThat(release.runBackup("third", "Succeeded"))
                        .containsOnlyOnce("deleted")
                        .containsPattern("stored \\w+Z_" + MANY + "-keys_cluster-\\w{8}_")
                        .doesNotContain("announce-0");
                fromFileAndAfterRestart(release, data);
                whileTheStoreIsDown(release, store);
                whileOneMemberIsAway(release, data);
            }
            try (DataRelease second = DataRelease.prepare()) {
                second.namespace().kubectl(KEYS);
                second.install(PLAIN + "restore: {s3: {source: " + s3 + "}}");
                second.master();
                second.assertAllHave(data);
            }
        }
    }

    private void fromFileAndAfterRestart(DataRelease release, List<String> data) {
        Path file = folder.resolve("dump.rdb");
        assertThat(release.redisha(0, "backup --to " + file)).contains("from the replica");
        release.deleteHalf(MANY);
        assertThat(release.redisha(0, "restore --yes --from " + file)).contains("all 100000 keys", "has 200000 keys");
        release.assertAllHave(data);
        release.namespace().deletePods("-l app=redis-ha");
        release.namespace().awaitReady();
        release.master();
        release.assertAllHave(data);
    }

    private static void whileTheStoreIsDown(DataRelease release, Namespace store) {
        String before = release.redisha(0, "backup --list");
        assertThat(before.lines().filter(line -> line.endsWith("store"))).hasSize(2);
        store.kubectl("label --overwrite pod s3 run=away");
        assertThat(release.runBackup("down", "Failed")).contains("No backup was deleted");
        assertThat(release.redisha(2, "restore --yes --from-backup latest")).contains("the store is down");
        store.kubectl("label --overwrite pod s3 run=s3");
        assertThat(release.redisha(0, "backup --list")).isEqualTo(before);
    }

    /** It returns with the newer data when no other member runs. */
    private static void whileOneMemberIsAway(DataRelease release, List<String> data) {
        release.deleteHalf(MANY);
        scale(release, 2);
        release.master();
        release.redisha(0, "restore --yes --from-backup latest");
        scale(release, 0);
        scale(release, 3);
        release.namespace().awaitReady();
        release.master();
        release.assertAllHave(data);
    }

    private static void scale(DataRelease release, int members) {
        release.namespace().kubectl("scale statefulset redis-ha-server --replicas=" + members);
        Namespace.await(
                members + " members",
                () -> release.namespace()
                                        .kubectl("get pods -l app=redis-ha -o name")
                                        .lines()
                                        .count()
                                == members
                        ? ""
                        : "others");
    }

    @Test
    void an_interrupted_restore_leaves_the_old_data_or_the_new() throws IOException {
        try (DataRelease release = DataRelease.prepare()) {
            release.install(PLAIN);
            release.fill(FEW);
            List<String> whole = release.data(release.master(), FEW);
            release.redisha(0, "backup --to " + folder.resolve("dump.rdb"));
            release.deleteHalf(FEW);
            List<String> half = release.data(release.master(), FEW);

            for (String step : List.of("Sending", "Saving|Restarting", "Restarting", "Waiting")) {
                release.deleteHalf(FEW);
                interrupt(release, step, Process::destroyForcibly);
                List<String> found = release.data(release.master(), FEW);
                assertThat(found.equals(whole) || step.equals("Sending") && found.equals(half))
                        .as(step)
                        .isTrue();
                release.assertAllHave(found);
            }
            for (String step : List.of("Restarting", "Saving|Restarting")) {
                release.deleteHalf(FEW);
                interrupt(release, step, command -> release.namespace()
                        .deletePods("-l app=redis-ha", "--grace-period=1"));
                release.namespace().awaitReady();
                List<String> found = release.data(release.master(), FEW);
                assertThat(found.equals(whole) || found.equals(half)).as(step).isTrue();
                release.assertAllHave(found);
            }
        }
    }

    private void interrupt(DataRelease release, String step, Consumer<Process> fault) throws IOException {
        Process command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        Checkout.classPath(),
                        "redisha.command.Main",
                        "restore",
                        "--yes",
                        "--namespace=" + release.namespace(),
                        "--from=" + folder.resolve("dump.rdb"))
                .redirectErrorStream(true)
                .start();
        try {
            StringBuilder said = new StringBuilder();
            boolean reached = command.inputReader()
                    .lines()
                    .peek(said::append)
                    .anyMatch(line -> line.matches("(" + step + "|Waiting).*"));
            assertThat(reached).as("%s", said).isTrue();
            fault.accept(command);
        } finally {
            command.destroyForcibly();
        }
    }

    @Test
    void a_single_member_keeps_its_data_whatever_fails_and_a_restore_can_be_undone() throws IOException {
        try (DataRelease release = DataRelease.prepare()) {
            release.namespace()
                    .apply(
                            """
                    apiVersion: v1
                    kind: PersistentVolumeClaim
                    metadata: {name: backups}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                    """);
            release.install(
                    PLAIN
                            + """
                    replicas: 1
                    persistentVolume: {enabled: false}
                    emptyDir: {medium: Memory, sizeLimit: 32Mi}
                    backup: {enabled: true, schedule: '@yearly', existingClaim: backups}
                    """);
            release.fill(FEW);
            List<String> whole = release.data(release.master(), FEW);
            release.runBackup("first", "Succeeded");
            release.redisha(0, "backup --to " + folder.resolve("dump.rdb"));
            release.deleteHalf(FEW);
            List<String> half = release.data(release.master(), FEW);
            assertThat(CommandRun.of("", "status", "-n", release.namespace()).output())
                    .containsPattern("last backup: \\d+ min ago");

            String said = release.redisha(0, "restore --yes --from-backup latest");
            release.assertAllHave(whole);
            release.redisha(0, "restore --yes " + said.replaceFirst("(?s).*(--from-backup \\S+).*", "$1"));
            release.assertAllHave(half);

            refusals(release, Files.readAllBytes(folder.resolve("dump.rdb")));
            release.assertAllHave(half);

            release.namespace()
                    .kubectl(
                            "patch cronjob redis-ha-backup -p '{\"spec\": {\"jobTemplate\": {\"spec\": {\"template\": {\"spec\": {\"volumes\":"
                                    + " [{\"name\": \"backups\", \"persistentVolumeClaim\": null, \"emptyDir\": {\"medium\": \"Memory\", \"sizeLimit\": \"16Ki\"}}]}}}}}}'");
            assertThat(release.runBackup("full", "Failed")).contains("No backup was deleted");
        }
    }

    private void refusals(DataRelease release, byte[] dump) throws IOException {
        String pod = release.master();
        String end = "\377" + "\0".repeat(8);
        assertThat(release.redisha(2, "restore --from " + folder.resolve("dump.rdb")))
                .contains("Give --yes");
        assertThat(refusal(release, Arrays.copyOf(dump, dump.length / 2))).contains("truncated or damaged");
        assertThat(refusal(release, ("REDIS0099" + end).getBytes(ISO_8859_1))).contains("(REDIS0099)", "cannot read");
        release.shell(pod, "r config set maxmemory-policy noeviction maxmemory 1mb");
        assertThat(refusal(release, dump)).contains("Raise redis.config.maxmemory");
        release.shell(pod, "r config set maxmemory 0; head -c 32000000 /dev/zero >/data/temp-ballast");
        assertThat(refusal(release, dump)).contains("Enlarge the volume");
        release.shell(pod, "rm /data/temp-ballast");
        // Only Redis finds out that it has no database 63.
        assertThat(refusal(release, ("REDIS0009\376\077" + end).getBytes(ISO_8859_1)))
                .contains("keeps its data", "did not start with the dump");
    }

    private String refusal(DataRelease release, byte[] dump) throws IOException {
        return release.redisha(2, "restore --yes --from " + Files.write(folder.resolve("bad.rdb"), dump));
    }
}
