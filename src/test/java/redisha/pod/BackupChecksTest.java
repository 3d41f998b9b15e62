package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** A scheduled backup succeeds only with a sound and current dump, and deletes older backups only then. */
@Tag("servers")
@Judges({"backup/backup.sh", "backup/store.sh"})
class BackupChecksTest extends ScriptChecks {
    private static final String OLDEST = "20200101T000000Z_prod_cache.rdb";
    private static final String OLDER = "20200102T000000Z_prod_cache.rdb";
    private static final String OF_OTHER_RELEASE = "20190101T000000Z_test_prod_cache.rdb";

    private Path store;

    @Test
    void the_dump_has_the_data() throws IOException {
        startMaster();

        assertSucceeded(backup("", "dump"));

        assertThat(dump()).content(ISO_8859_1).contains("current");
        store = buckets().resolve("store");
        assertSucceeded(backup("STORE=" + store, "store"));
        assertThat(store.toFile().list()).singleElement().asString().endsWith("Z_1-keys_prod_cache.rdb");
    }

    @Test
    void a_damaged_dump_fails_the_backup() throws IOException {
        startMaster();
        before(
                0,
                "redis-cli",
                "case $* in *--rdb*) real \"$@\"; sed -i s/current/curr_nt/ %s; exit ;; esac".formatted(dump()));

        assertFailed(backup("", "dump"), "the dump is damaged");
    }

    @Test
    void a_server_that_gives_a_client_no_dump_is_copied_as_by_a_replica() throws IOException {
        startMaster();
        members.askRedis(0, "ACL", "SETUSER", "default", "-sync");

        assertSucceeded(backup("", "dump"));

        assertThat(dump()).content(ISO_8859_1).contains("current");
    }

    @Test
    void a_server_that_gives_nobody_a_dump_fails_the_backup() throws IOException {
        startMaster();
        members.askRedis(0, "ACL", "SETUSER", "default", "-sync", "-psync");

        assertFailed(backup("", "dump"), "the dump failed");
        before(0, "redis-server", "exit 1");
        assertFailed(backup("", "dump"), "the dump failed");
    }

    @Test
    void a_server_that_no_sentinel_names_is_not_saved() throws IOException {
        startMaster();
        members.kill("sentinel", 0);

        assertFailed(backup("", "dump"), "no member answers that is the master");
    }

    @Test
    void a_replica_that_has_lost_its_master_is_not_saved() throws IOException {
        prepare(3);
        for (int index : List.of(0, 1)) {
            init(index);
            startSentinel(index);
            members.redisAlone(index);
        }
        members.askRedis(0, "SET", "key", "current");
        members.askRedis(1, "CONFIG", "SET", "masteruser", "nobody", "masterauth", "wrong");
        members.askRedis(
                1,
                "REPLICAOF",
                members.address(0),
                "" + members.release().redis().ports().plain());
        Await.seen("slave of " + members.address(0), () -> members.role(1));

        assertSucceeded(backup("", "dump"));

        assertThat(dump()).content(ISO_8859_1).contains("current");
    }

    @Test
    void only_the_oldest_backups_of_this_release_are_deleted() throws IOException {
        fillStore();
        write(store.resolve(OLDER + ".part"), "half");

        assertSucceeded(backup("STORE=" + store, "store"));

        assertStoredInPlaceOfOldest();
    }

    @Test
    void no_backup_is_deleted_unless_the_new_one_is_stored_and_on_the_disk() throws IOException {
        fillStore();
        before(0, "rclone", "[ \"$1\" != \"$FAILS\" ] || { [ \"$1\" = moveto ] || real \"$@\"; exit 1; }");
        before(0, "sync", "case $1 in *\"$FAILS\") exit 1 ;; esac");

        for (String step : List.of("copyto", ".part", "moveto", "/store")) {
            assertFailed(backup("FAILS=" + step + " STORE=" + store, "store"), "No backup was deleted");
            assertThat(store.toFile().list()).contains(OLDEST, OLDER).noneMatch(name -> name.endsWith(".part"));
        }
    }

    @Test
    void a_bucket_needs_a_login() throws IOException {
        fillStore();

        assertFailed(backup("STORE=s3://store", "store"), "there is no login");
        assertSucceeded(backup("STORE=s3://store AWS_ACCESS_KEY_ID=id", "store"));

        assertStoredInPlaceOfOldest();
    }

    @Test
    void a_store_that_cannot_be_read_is_not_taken_for_an_empty_one() throws IOException {
        fillStore();

        assertThat(backup("STORE=" + store, "list").output()).contains(OLDEST);
        assertThat(backup("STORE=" + store, "cat " + OLDEST).output()).isEqualTo("earlier");
        assertThat(backup("STORE=" + store + "/new", "list").output()).doesNotContain(".rdb", "backup:");
        before(0, "rclone", "exit 1");
        assertFailed(backup("STORE=" + store, "list"), "the store is down");
    }

    @Test
    void the_newest_backup_is_never_guessed_among_those_of_several_releases() throws IOException {
        fillStore();
        assertThat(backup("STORE=" + store, "newest")).isEqualTo(new Members.Outcome(0, OLDER + "\n"));

        write(store.resolve("20210101T000000Z_prod_other.rdb"), "other");

        assertFailed(backup("STORE=" + store, "newest"), "several releases");
    }

    @Test
    void the_last_backup_with_the_data_stays_and_latest_names_both() throws IOException {
        fillStore();
        write(store.resolve(OLDER), "all the data that the release had");
        String empty = "20200103T000000Z_prod_cache.rdb";
        write(store.resolve(empty), "none");

        Members.Outcome run = backup("STORE=" + store, "store");

        assertThat(store.toFile().list()).contains(OLDER, empty).doesNotContain(OLDEST);
        assertThat(run.output()).contains("--from-backup " + OLDER);
        assertFailed(backup("STORE=" + store, "newest"), OLDER);
    }

    @Test
    void the_same_release_in_another_cluster_keeps_its_backups_and_its_upload() throws IOException {
        fillStore();
        List<String> others = List.of(
                "20190101T000000Z_5-keys_cluster-00000000_prod_cache.rdb",
                "20190102T000000Z_5-keys_cluster-00000000_prod_cache.rdb.part");
        for (String name : others) {
            write(store.resolve(name), "other");
        }
        Path running = write(store.resolve(OLDER + ".part"), "half");
        Path abandoned = write(store.resolve(OLDEST + ".part"), "half");
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(1000));

        assertSucceeded(backup("CLUSTER_CA=certificate STORE=" + store, "store"));

        assertThat(store.toFile().list())
                .containsAll(others)
                .doesNotContain(OLDEST)
                .anyMatch(name -> name.matches(".*Z_cluster-\\w{8}_prod_cache.rdb"));
        assertThat(List.of(running, abandoned)).filteredOn(Files::exists).containsExactly(running);
        assertSucceeded(backup("CLUSTER_CA=certificate STORE=" + store, "newest"));
        assertFailed(backup("CLUSTER_CA=third STORE=" + store, "newest"), "several releases");
    }

    private void prepare(int replicas) throws IOException {
        release(replicas, "backup: {enabled: true, existingClaim: backups}");
        install(0, "backup.sh", script("backup/backup.sh").replace("/scratch", "" + dump().getParent()));
        Files.createDirectories(dump().getParent());
    }

    private void startMaster() throws IOException {
        prepare(1);
        init(0);
        members.redisAlone(0);
        startSentinel(0);
        members.askRedis(0, "CONFIG", "SET", "hz", "100");
        members.askRedis(0, "SET", "key", "current");
    }

    private void fillStore() throws IOException {
        prepare(1);
        store = buckets().resolve("store");
        for (String name : List.of(OLDEST, OLDER, OF_OTHER_RELEASE, "notes.txt")) {
            write(store.resolve(name), "earlier");
        }
        write(dump(), "newest");
    }

    private void assertStoredInPlaceOfOldest() {
        assertThat(store.toFile().list()).contains(OLDER, OF_OTHER_RELEASE, "notes.txt");
        assertThat(store.toFile().listFiles(file -> file.length() == "newest".length()))
                .singleElement()
                .matches(file -> file.getName().endsWith("Z_prod_cache.rdb"));
        assertThat(store.toFile().list()).hasSize(4);
    }

    private Path dump() {
        return folder.resolve("copy/dump.rdb");
    }

    private Members.Outcome backup(String variables, String step) throws IOException {
        return members.runText(
                0, "OWNER=prod_cache KEEP=2 ENDPOINT= REGION= " + variables + " sh /readonly-config/backup.sh " + step);
    }
}
