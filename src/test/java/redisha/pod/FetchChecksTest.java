package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.render.ConfigFiles;

/** The values {@code restore} fetch a dump only into an empty volume, and a failure never passes for a backup without keys. */
@Tag("servers")
@Judges({"backup/restore.sh", "backup/store.sh"})
class FetchChecksTest extends ScriptChecks {
    private String kind;
    private Path bucket;

    @Test
    void an_empty_volume_gets_the_dump_with_a_time_that_loses_against_any_write() throws IOException {
        fromRedis("");
        List<Path> ofEarlierData = List.of(
                write(members.data(0).resolve("last-master"), "7 cache-announce-0\n"),
                write(members.data(0).resolve("in-sync"), "whole=yes epoch=7\n"),
                write(members.data(0).resolve("data-set"), "set.earlier\n"),
                Files.createDirectory(members.data(0).resolve("diverged")));

        assertSucceeded(restore());

        assertThat(dump()).content(ISO_8859_1).contains("outside");
        assertThat(Files.getLastModifiedTime(dump()).toInstant()).isBefore(Instant.parse("2001-01-01T00:00:00Z"));
        assertThat(ofEarlierData).noneMatch(Files::exists);
    }

    @Test
    void a_volume_with_data_is_left_alone_and_so_is_that_of_a_member_whose_release_runs() throws IOException {
        fromRedis("");
        for (String name :
                List.of("dump.rdb", "appendonlydir/part.aof", "appendonly.aof", "set-aside/moving", "no-restore")) {
            Path file = write(members.data(0).resolve(name), "the user's");

            assertSucceeded(restore());

            assertThat(file).hasContent("the user's");
            Files.delete(file);
            assertThat(dump()).as(name).doesNotExist();
            members.emptyDisk(0);
        }
    }

    @Test
    void only_the_first_member_fetches_from_a_running_redis() throws IOException {
        fromRedis("");
        write(members.home(0).resolve("hostname"), "cache-server-10\n");

        assertSucceeded(restore());

        assertThat(dump()).doesNotExist();
    }

    @Test
    void a_redis_that_gives_a_client_no_dump_is_copied_as_by_a_replica_with_the_same_login() throws IOException {
        fromRedis("reader:secret@");
        askOutside("ACL SETUSER reader on >secret +@all");
        askOutside("ACL SETUSER default -sync -psync");
        Members.Outcome asClient = restore();
        assertThat(asClient.output()).contains("restore: done").doesNotContain("as a replica");
        Files.delete(dump());
        askOutside("ACL SETUSER reader -sync");

        assertSucceeded(restore());

        assertThat(dump()).content(ISO_8859_1).contains("outside");
    }

    @Test
    void a_member_does_not_start_empty_if_the_redis_gives_no_dump() throws IOException {
        fromRedis("");
        askOutside("ACL SETUSER default -sync -psync");

        assertNothingFetched("failed or took longer");
    }

    @Test
    void half_a_dump_is_not_used_if_the_redis_then_stops_answering() throws IOException {
        startOutside();
        prepare("redis", "redis://" + OUTSIDE + ":" + outsidePort, ", timeout: 1");
        before(0, "redis-cli", "echo half >/data/dump.rdb_; exit 1");
        askOutside("CLIENT PAUSE 600000 ALL");
        clock(0).hurry();

        Members.Outcome outcome = restore();

        assertFailed(outcome, "took longer than 1 s");
        assertThat(outcome.output())
                .as("the limit of the values counts, not that of Redis")
                .doesNotContain("Timeout");
        assertThat(members.data(0).toFile().list()).containsExactly("conf");
    }

    @Test
    void a_download_that_breaks_off_is_not_used() throws IOException {
        fromBucket("/dump.rdb");
        write(bucket.resolve("dump.rdb"), "backup");
        before(0, "rclone", "real \"$@\"; exit 1");

        assertNothingFetched("failed or took longer");
    }

    @Test
    void after_a_failure_a_member_starts_only_if_another_one_has_the_data() throws IOException {
        fromBucket("/missing.rdb");
        before(0, "getent", "echo 127.0.0.1 \"$2\"; exit");

        assertSucceeded(restore());

        assertThat(dump()).doesNotExist();
    }

    @Test
    void an_empty_file_is_no_backup() throws IOException {
        fromBucket("/dump.rdb");
        write(bucket.resolve("dump.rdb"), "");

        assertNothingFetched("is empty");
    }

    @Test
    void a_folder_without_backups_is_no_backup() throws IOException {
        fromBucket("");
        write(bucket.resolve("notes.txt"), "text");
        write(members.data(0).resolve("dump.rdb_"), "half, from a container that was killed");

        assertNothingFetched("is neither a file nor a folder with backups");
    }

    @Test
    void a_folder_gives_its_newest_backup_unless_that_may_belong_to_another_release() throws IOException {
        fromBucket("");
        write(bucket.resolve("20200101T000000Z_old_cache.rdb"), "older");
        write(bucket.resolve("20200102T000000Z_old_cache.rdb"), "newest");
        write(bucket.resolve("20200103T000000Z_old_cache.rdb.part"), "half");
        assertSucceeded(restore());
        assertThat(dump()).hasContent("newest");
        Files.delete(dump());

        write(bucket.resolve("20200104T000000Z_old_other.rdb"), "other");

        assertNothingFetched("several releases");
    }

    @Test
    void a_folder_whose_newest_backup_has_lost_the_data_gives_none_and_names_both() throws IOException {
        fromBucket("");
        write(bucket.resolve("20200101T000000Z_old_cache.rdb"), "all the data that the release had");
        write(bucket.resolve("20200102T000000Z_old_cache.rdb"), "none");

        assertNothingFetched("20200101T000000Z_old_cache.rdb");
        assertNothingFetched("20200102T000000Z_old_cache.rdb");
    }

    private void fromRedis(String login) throws IOException {
        startOutside();
        prepare("redis", "redis://" + login + OUTSIDE + ":" + outsidePort, "");
    }

    private void fromBucket(String path) throws IOException {
        prepare("s3", "s3://bucket" + path, "");
        bucket = Files.createDirectories(buckets().resolve("bucket"));
    }

    /** No member is ready, so the Service has no address. */
    private void prepare(String chosen, String source, String more) throws IOException {
        kind = chosen;
        // With an endpoint the script uses rclone, also on a machine that has s3cmd.
        release(
                1,
                "restore: {%s: {source: '%s'%s}%s}"
                        .formatted(kind, source, kind.equals("s3") ? ", endpoint: 'http://store.test'" : "", more));
        before(0, "getent", "exit 2");
    }

    private Members.Outcome restore() throws IOException {
        // The settings have no function, and store.sh begins with one.
        String settings = ConfigFiles.of(members.release()).restore().get(kind).split("(?m)^\\w+\\(\\) \\{")[0];
        return members.runText(0, settings + script("backup/store.sh") + script("backup/restore.sh"));
    }

    private void assertNothingFetched(String reason) throws IOException {
        assertFailed(restore(), reason);
        assertThat(members.data(0).toFile().list()).containsExactly("conf");
    }

    private Path dump() {
        return members.data(0).resolve("dump.rdb");
    }
}
