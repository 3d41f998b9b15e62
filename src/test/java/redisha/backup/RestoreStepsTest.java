package redisha.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static redisha.backup.MockRelease.MEMBER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.cluster.NamespaceClient.Kind;
import redisha.finding.UserError;
import redisha.manifest.Field;
import redisha.manifest.Manifest;
import redisha.redis.LocalRedis;

/** {@code redisha restore} sends the guard only a whole dump that the release can hold, and reports only what it knows. */
@Tag("servers")
@Tag("gate")
class RestoreStepsTest {
    private static final String KEPT = "before-19700101T000000Z.rdb";
    private static final String SET_ASIDE = "20260101T000000Z-newer";
    private static final String OLDER = "20260101T000000Z_redis_cache.rdb";
    private static final String NEWER = "20260102T000000Z_redis_cache.rdb";

    /** Its data took 2,000,000 bytes of memory. A checksum of 0 is not checked. */
    private static final String DUMP = "REDIS0009\372\10used-mem\0072000000\0\3key\10restored\377" + "\0".repeat(8);

    @TempDir
    Path folder;

    private MockRelease release;

    @AfterEach
    void stop() {
        release.close();
    }

    @Test
    void the_master_gets_the_dump_without_the_mark_of_redis_cli_and_each_member_must_settle() throws IOException {
        start(3);
        member(1).ask("REPLICAOF NO ONE");
        release.follow(0, member(1));
        release.follow(2, member(1));
        release.answer("progress", KEPT + " done " + member(1).info().field("run_id"));

        restore().fromFile(file(DUMP + "0123456789".repeat(4)));

        assertThat(release.submitted).asString(ISO_8859_1).isEqualTo(DUMP);
        assertThat(release.requests)
                .contains(MEMBER + "1 submit " + KEPT + " " + DUMP.length() + " dump")
                .contains(MEMBER + "0 settle", MEMBER + "1 settle", MEMBER + "2 settle");
        assertThat(String.join("\n", release.said)).contains("Restored:", "--from-backup " + KEPT);
    }

    @Test
    void nothing_is_sent_without_a_yes_or_a_whole_dump_that_the_server_reads() throws IOException {
        start(1);
        assertRefused(DUMP.substring(0, DUMP.length() - 1), "truncated or damaged");
        assertRefused("some text", "is not an RDB file");
        release.answer("reads", "no");
        assertRefused(DUMP, "cannot read");
        release.answer("reads", "yes");
        release.agrees = false;
        assertRefused(DUMP, "has said no");
    }

    @Test
    void nor_without_exactly_one_master() throws IOException {
        start(2);
        member(1).ask("REPLICAOF NO ONE");

        assertRefused(DUMP, "are masters");
    }

    @Test
    void nor_to_a_standby() throws IOException {
        start(3, "standby.enabled=true", "standby.host=source.test");
        member(0).ask("REPLICAOF 127.0.0.1 0");
        member(0).ask("CONFIG SET replica-priority 0 proc-title-template '{title} side=standby'");

        assertRefused(DUMP, "is a standby");
        assertRefused(() -> restore().fromBackup(KEPT, ""), "is a standby");
    }

    @Test
    void nor_to_a_redis_that_its_guard_does_not_start() throws IOException {
        start(1, "redis.customCommand={redis-server}", "redis.customArgs={/data/conf/redis.conf}");

        assertRefused(DUMP, "does not run the scripts that a restore needs");
    }

    @Test
    void nor_if_a_member_lacks_the_memory() throws IOException {
        start(2);
        for (int index : List.of(0, 1)) {
            member(index).ask("CONFIG SET maxmemory 1800000");
            assertRefused(DUMP, MEMBER + index + " may use 1.8 MB");
            member(index).ask("CONFIG SET maxmemory 1900000");
        }

        restore().fromFile(file(DUMP));

        assertThat(release.submitted)
                .as("a full cache is somewhat above its maxmemory")
                .isNotNull();
    }

    @Test
    void nor_if_its_container_does() throws IOException {
        start(1, "redis.resources.limits.memory=200Mi");

        assertRefused(DUMP.replace("\0072000000", "\011300000000"), "may use 209.7 MB");
    }

    @Test
    void nor_if_a_disk_has_no_room_for_the_dump_and_the_way_back() throws IOException {
        start(2);
        release.answer(MEMBER + "0 free-kib", "100");
        assertRefused(DUMP, "on the disk of " + MEMBER + 0);
        release.answer(MEMBER + "0 free-kib", "");
        assertRefused(DUMP, "df does not say");
        release.answer(MEMBER + "0 free-kib", "1000000");
        release.answer(MEMBER + "1 free-kib", "1");

        assertRefused(
                DUMP.replace("\0\3key\10restored", "\0\3key\10restored".repeat(50)), "on the disk of " + MEMBER + 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    KEPT failed the disk is full | the release keeps its data: the disk is full
                    KEPT stuck it does not start | has not loaded the data from before either: it does not start
                    KEPT saving                  | is still at the step 'saving'
                    KEPT done another-run        | the master has changed
                    before-other.rdb done RUN    | has restarted
                    ''                           | has restarted
                    """)
    void only_the_end_of_this_restore_in_this_redis_counts_as_success(String progress, String problem) {
        start(1);
        release.answer(
                "progress",
                progress.replace("KEPT", KEPT).replace("RUN", member(0).info().field("run_id")));

        assertNotRestored(problem);
    }

    @Test
    void it_is_no_success_while_a_member_has_not_copied_the_data_or_has_not_written_it() {
        start(2);
        release.refuse(MEMBER + "1 settle", "the data is not on its disk yet");
        assertNotRestored("the data is not on its disk yet");
        release.answer(MEMBER + "1 settle", "");
        release.answer("submit", () -> {
            release.cutLink(1);
            return "";
        });

        assertNotRestored(MEMBER + "1 has not copied the master yet");
    }

    @Test
    void nor_if_the_guard_cannot_be_asked_or_the_master_has_become_a_replica() {
        start(1);
        release.answer("submit", () -> member(0).reply("REPLICAOF 127.0.0.1 0"));
        assertNotRestored("the master has changed");
        member(0).ask("REPLICAOF NO ONE");
        release.refuse("progress", "the container is gone");

        assertNotRestored("it is not known how the restore ends");
    }

    @Test
    void a_copy_on_a_volume_is_restored_only_whole_and_from_the_member_that_is_meant() {
        start(2);
        // It begins with a dump, and a power cut has shortened it.
        String writes = DUMP + "*3\r\n$3\r\nSE";
        release.answer("list", SET_ASIDE + ";" + writes.length() + ";aof");
        release.store(SET_ASIDE, writes.substring(1).getBytes(ISO_8859_1));
        assertRefused(() -> restore().fromBackup(SET_ASIDE, ""), "each have a copy");
        assertRefused(() -> restore().fromBackup("before-other.rdb", ""), "has no backup");
        assertRefused(() -> restore().fromBackup(SET_ASIDE, MEMBER + 1), "did not arrive whole");
        release.store(SET_ASIDE, writes.getBytes(ISO_8859_1));
        release.answer("appends", "no");
        assertRefused(() -> restore().fromBackup(SET_ASIDE, MEMBER + 1), "does not load those");
        assertThat(release.requests).noneMatch(request -> request.contains(" restored "));
        release.answer("appends", "yes");

        restore().fromBackup(SET_ASIDE, MEMBER + 1);

        assertThat(release.submitted).asString(ISO_8859_1).isEqualTo(writes);
        assertThat(release.requests)
                .contains(MEMBER + "0 submit " + KEPT + " " + writes.length() + " aof")
                .doesNotContain(MEMBER + "0 cat " + SET_ASIDE)
                .endsWith(MEMBER + "1 restored " + SET_ASIDE);
    }

    @Test
    void the_store_says_which_backup_is_the_latest_and_the_job_that_reads_it_is_deleted() {
        startWithStore(1);
        release.answer("reader list", "%s;%d\n%s;5\n".formatted(OLDER, DUMP.length(), NEWER));
        release.store(OLDER, DUMP.getBytes(ISO_8859_1));
        release.refuse("newest", NEWER + " has lost most of the keys of " + OLDER);
        assertRefused(() -> restore().fromBackup("latest", ""), "has lost most of the keys");
        release.answer("newest", OLDER);
        List<Manifest> jobs = new CopyOnWriteArrayList<>();
        release.answer("reader cat", () -> {
            release.cluster.get(Kind.JOB, "cache-redis-ha-backup-read-x").ifPresent(jobs::add);
            return "";
        });

        restore().fromBackup("latest", "");

        assertThat(release.submitted).asString(ISO_8859_1).isEqualTo(DUMP);
        assertThat(release.cluster.client().list(Kind.JOB)).isEmpty();
        Field pod = jobs.getFirst().at("spec", "template", "spec");
        assertThat(pod.at("initContainers").items()).as("it takes no dump").isEmpty();
        assertThat(pod.at("containers").items().getFirst().at("command").words())
                .as("it stores and deletes nothing")
                .noneMatch(word -> word.contains("backup.sh"));
    }

    @Test
    void the_list_has_the_backups_of_the_store_and_of_each_member_that_answers_with_the_oldest_first() {
        startWithStore(2);
        release.answer("reader list", NEWER + ";5\n");
        release.answer(MEMBER + "0 list", SET_ASIDE + ";7;aof\n");
        release.refuse(MEMBER + "1 list", "the container is gone");

        try (StoredBackups backups =
                new StoredBackups(release.cluster.client(), release.live(), release, MockRelease.quickClock())) {
            assertThat(backups.list())
                    .containsExactly(
                            new StoredBackups.Entry(SET_ASIDE, 7, MEMBER + 0, true),
                            new StoredBackups.Entry(NEWER, 5, "", false));
        }
        assertThat(release.said).singleElement().asString().contains("Not known", MEMBER + 1);
    }

    private void startWithStore(int replicas) {
        start(replicas, "backup.enabled=true", "backup.existingClaim=backups");
        release.putPod(
                "reader",
                "{\"job-name\": \"cache-redis-ha-backup-read-x\"}",
                "{\"containers\": [{\"name\": \"store\"}]}");
    }

    private void start(int replicas, String... settings) {
        release = new MockRelease(folder, replicas, settings);
        release.answer("reads", "yes");
        release.answer("free-kib", "1000000");
        release.answer("progress", KEPT + " done " + member(0).info().field("run_id"));
    }

    private LocalRedis member(int index) {
        return release.members.get(index);
    }

    private Restore restore() {
        return new Restore(release.cluster.client(), release.live(), release, MockRelease.quickClock(), () -> 0);
    }

    private Path file(String bytes) throws IOException {
        return Files.writeString(folder.resolve("given.rdb"), bytes, ISO_8859_1);
    }

    private void assertRefused(String bytes, String reason) throws IOException {
        Path file = file(bytes);
        assertRefused(() -> restore().fromFile(file), reason);
    }

    private void assertRefused(ThrowingCallable restore, String reason) {
        assertThatThrownBy(restore).isInstanceOf(UserError.class).hasMessageContaining(reason);
        assertThat(release.submitted).isNull();
    }

    private void assertNotRestored(String problem) {
        assertThatThrownBy(() -> restore().fromFile(file(DUMP)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(problem);
        assertThat(release.said).noneMatch(line -> line.startsWith("Restored"));
    }
}
