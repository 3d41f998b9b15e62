package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redisha.support.Await;

/** What a member tells {@code redisha restore} about its server, its disk and the copies on its volume is true. */
@Tag("servers")
@Judges("backup/replace_request.sh")
class RestoreRequestChecksTest extends ScriptChecks {
    private static final String WRITE = "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$3\r\nold\r\n";
    private static final String NEWER = "20260101T000000Z-newer";
    private static final String OLDER = "20260102T000000Z-older";
    private static final String DAMAGED = "20260104T000000Z";

    @Test
    void the_server_itself_says_which_formats_it_reads() throws IOException {
        release(1, "{}");
        assertFailed(request("reads REDIS0009"), "its guard has not started yet");
        write(members.data(0).resolve("conf/processes/job-record_position.pid"), "");
        before(0, "redis-server", "sleep 0.15");
        before(0, "sleep", "echo >>/dev/shm/naps");

        assertThat(answer("reads REDIS0009")).isEqualTo("yes\n");
        assertThat(answer("reads REDIS0099")).isEqualTo("no\n");

        assertThat(Files.readAllLines(members.home(0).resolve("dev/shm/naps")))
                .as("an answer ends the wait")
                .hasSizeLessThan(400);
        assertThat(members.data(0).resolve("conf")).isDirectoryNotContaining("glob:**/format.*");
        before(0, "redis-server", "exit 1");
        Members.executable(members.home(0).resolve("bin/sleep"), "#!/bin/sh\n");
        assertFailed(request("reads REDIS0009"), "a server that was to try the format says");
    }

    @Test
    void only_a_redis_that_will_append_is_said_to_load_append_only_files() throws IOException {
        release(1, "{}");
        assertThat(answer("appends")).isEqualTo("yes\n");

        members.addConfig(0, "appendonly no");

        assertThat(answer("appends")).isEqualTo("no\n");
    }

    @Test
    void each_copy_is_listed_and_sent_as_redis_would_load_it() throws IOException {
        release(1, "{}");
        assertThat(answer("list")).isEmpty();
        write(members.data(0).resolve("restore/before-1.rdb"), "kept");
        write(aside(NEWER + "/dump.rdb"), "an older dump");
        write(
                aside(NEWER + "/appendonlydir/manifest.manifest"),
                "file b seq 2 type b\nfile a seq 1 type h\nfile c seq 2 type i\n");
        write(aside(NEWER + "/appendonlydir/a"), "replaced,");
        write(aside(NEWER + "/appendonlydir/b"), "base,");
        write(aside(NEWER + "/appendonlydir/c"), "writes");
        write(aside(OLDER + "/facts"), "written=1");
        write(aside(OLDER + "/other.rdb"), "dump");
        write(aside("20260103T000000Z-older/facts"), "written=1");

        assertThat(answer("list").lines()).containsExactly("before-1.rdb;4", NEWER + ";11;aof", OLDER + ";4");
        assertThat(answer("cat before-1.rdb")).isEqualTo("kept");
        assertThat(answer("cat " + NEWER)).isEqualTo("base,writes");
        assertThat(answer("cat " + OLDER)).isEqualTo("dump");

        assertThat(Path.of(answer("restored " + NEWER).strip()).resolve("appendonlydir/c"))
                .hasContent("writes");
        assertThat(aside(NEWER)).doesNotExist();
    }

    @Test
    void a_damaged_copy_is_sent_only_once_it_is_repaired() throws IOException {
        release(1, "{}");
        Path file =
                write(members.data(0).resolve("damaged/" + DAMAGED + "/appendonly.aof"), WRITE + "garbage\r\n" + WRITE);
        assertThat(answer("list")).startsWith(DAMAGED + "-damaged;");
        assertFailed(request("cat " + DAMAGED + "-damaged"), "redis-check-aof --fix");

        write(file, WRITE);

        assertThat(answer("cat " + DAMAGED + "-damaged")).isEqualTo(WRITE);
    }

    @Test
    void a_member_has_settled_when_its_disk_has_the_data_and_a_replica_when_it_can_also_fail_over() throws IOException {
        release(1, "sentinel: {quorum: 1}");
        init(0);
        members.redisAlone(0);
        startSentinel(0);
        before(0, "sleep", "exit 0");
        write(members.data(0).resolve("in-sync"), "wrote=none id=01234567 size=1 run=01234567 checked=yes\n");
        assertFailed(request("settle"), "not on its disk yet");
        try (Wire guard = new Wire(
                members.address(0), members.release().sentinel().ports().plain())) {
            guard.send("CLIENT", "SETNAME", "claim");
            recordData();
            assertSucceeded(request("settle"));
            startOutside();
            members.askRedis(0, "REPLICAOF", OUTSIDE, "" + outsidePort);
            Await.containing("master_link_status:up", () -> members.askRedis(0, "INFO", "replication"));
            recordData();
            assertFailed(request("settle"), "has not found the master");

            guard.send("CLIENT", "SETNAME", "ended");

            assertSucceeded(request("settle"));
        }
        assertThat(members.askSentinel(0, "SENTINEL", "MASTER", "mymaster")).contains("quorum\n1\n");
    }

    /** As the guard does once the files have what Redis has. */
    private void recordData() throws IOException {
        String info = members.askRedis(0, "INFO");
        write(
                members.data(0).resolve("in-sync"),
                info.replaceFirst(
                        "(?s).*\nrun_id:(.{8}).*\nmaster_replid:(.{8}).*",
                        "wrote=none id=$2 size=1 run=$1 checked=yes\n"));
    }

    private Path aside(String path) {
        return members.data(0).resolve("set-aside").resolve(path);
    }

    private Members.Outcome request(String words) throws IOException {
        return members.runText(0, "sh /readonly-config/replace_request.sh " + words);
    }

    private String answer(String words) throws IOException {
        Members.Outcome outcome = request(words);
        assertSucceeded(outcome);
        return outcome.output();
    }
}
