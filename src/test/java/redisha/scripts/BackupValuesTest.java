package redisha.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.CommandRun;
import redisha.support.Programs;
import redisha.support.RenderResult;
import redisha.support.Sandbox;

/** The values of backups and restores, and the script that stores a backup with the real rclone. */
@Tag("slow")
@Tag("gate")
class BackupValuesTest {
    private static final String OLDEST = "20200101T000000Z_ns1_cache.rdb";
    private static final String OLD = "20200102T000000Z_ns1_cache.rdb";
    private static final String FOREIGN = "20200103T000000Z_ns2_cache.rdb";
    private static final String HALF = "20200104T000000Z_ns1_cache.rdb.part";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            backup: {enabled: true}                                                | exactly one place
            backup: {enabled: true, existingClaim: c, s3: {destination: "s3://b"}} | exactly one place
            backup: {enabled: true, s3: {destination: bucket}}                     | Write s3://bucket/folder
            backup: {enabled: true, existingClaim: c, schedule: daily}             | not a cron schedule
            backup: {s3: {destination: "s3://b"}}                                  | backup.enabled is false
            prometheusRule: {enabled: true, alerts: true}                          | needs exporter.enabled
            """)
    void values_that_would_protect_nothing_are_refused(String values, String message) {
        assertThat(RenderResult.of(values).refusal()).contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"existingClaim: c", "s3: {destination: 's3://b', existingSecret: s}"})
    void the_policies_admit_the_pods_of_a_backup_and_all_is_valid(String place) {
        RenderResult rendered = RenderResult.with("--profile", "recommended")
                .of("networkPolicy: {clients: [{}]}", "backup: {enabled: true, " + place + "}");
        CommandRun validated = CommandRun.of(rendered.output(), "validate", "-");

        assertThat(validated.exitCode()).as(validated.output()).isZero();
        assertThat(validated.output()).doesNotContain("-backup");
        assertThat(rendered.at("CronJob/redis-ha-backup", "spec.jobTemplate.spec.template.metadata.labels.app"))
                .isEqualTo(rendered.at("NetworkPolicy/redis-ha-backup", "spec.podSelector.matchLabels.app"))
                .isEqualTo(rendered.at(
                        "NetworkPolicy/redis-ha-network-policy",
                        "spec.ingress[2].from[0].podSelector.matchLabels.app"));
    }

    @Test
    void releases_that_back_up_into_one_folder_get_a_warning() throws IOException {
        String values = "{auth: false, backup: {enabled: true, s3: {destination: 's3://bucket/%s'}}}";
        Files.writeString(folder.resolve("orders.yaml"), values.formatted("orders"));
        Files.writeString(folder.resolve("production.yaml"), values.formatted("cache"));
        Files.writeString(folder.resolve("staging.yaml"), values.formatted("cache/"));

        assertThat(CommandRun.of("", "validate", "--release-from", folder).output())
                .containsOnlyOnce("also backs up")
                .contains("production-redis-ha-backup also backs up into bucket/cache");
    }

    @ParameterizedTest
    @CsvSource({
        "'', docker.io/rclone/rclone:1",
        "repository: own/s3cmd, own/s3cmd:latest",
        "tag: v2, docker.io/s3cmd/s3cmd:v2"
    })
    void half_an_image_of_a_restore_keeps_its_meaning(String image, String expected) {
        assertThat(RenderResult.of("restore: {s3: {source: 's3://b/d.rdb', image: {" + image + "}}}")
                        .at("StatefulSet/redis-ha-server", "spec.template.spec.initContainers[restore-s3].image"))
                .asString()
                .startsWith(expected);
    }

    @Test
    @Tag("servers")
    void only_a_successful_run_deletes_and_only_old_backups_of_its_own_release() throws Exception {
        String script = Files.readString(Path.of("templates/scripts/backup/backup.sh"));
        Sandbox pod = new Sandbox(folder, Sandbox.Shell.BUSYBOX)
                .copy("templates/scripts/backup/store.sh")
                .file(
                        "backup.sh",
                        script.replace("/readonly-config", "./templates/scripts/backup")
                                .replace("/scratch", "."))
                .program("rclone", "exec " + Programs.path("rclone") + " \"$@\"")
                .program("cut", "exec cut \"$@\"")
                .program("sync", "exec sync \"$@\"")
                .set("STORE", "store")
                .set("OWNER", "ns1_cache")
                .set("KEEP", "2");
        for (String name : List.of(OLDEST, OLD, FOREIGN, HALF, "notes")) {
            pod.file("store/" + name, "x");
        }

        assertThat(pod.run("backup.sh", "list").out().lines())
                .containsExactly(OLDEST + ";1", OLD + ";1", FOREIGN + ";1");
        assertThat(pod.run("backup.sh", "newest").err()).contains("several releases");
        assertThat(pod.run("backup.sh", "store").err()).contains("No backup was deleted");
        assertThat(stored(pod)).containsExactly(OLDEST, OLD, FOREIGN, HALF, "notes");

        assertThat(pod.file("dump.rdb", "REDIS").run("backup.sh", "store").exitCode())
                .isZero();
        String newest = pod.run("backup.sh", "newest").out().strip();
        assertThat(stored(pod)).containsExactly(OLD, FOREIGN, newest, "notes");
        assertThat(pod.run("backup.sh", "cat", newest).out()).isEqualTo("REDIS");
    }

    private static List<String> stored(Sandbox pod) throws IOException {
        try (Stream<Path> files = Files.list(pod.root().resolve("store"))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
