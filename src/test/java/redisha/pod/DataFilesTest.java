package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which files of a volume are data, what they tell, and which of them Redis loads. */
@Tag("servers")
@Judges({
    "state/data_files.sh",
    "state/set_aside.sh",
    "state/redis_conf.sh",
    "state/record.sh",
    "observe/files.sh",
    "act/volume.sh"
})
class DataFilesTest extends VolumeChecks {
    @Test
    void a_copy_gets_its_name_only_if_no_step_has_failed() throws IOException {
        members(Shell.BUSYBOX);
        write("dump.rdb", "whole", 0);

        String outcomes = run(
                FAILING
                        + """
                        ln() { false; }
                        for step in 1 2 3 4 5; do
                            left=$step
                            if link_or_copy /data/dump.rdb /data/new; then head /data/new; else ls /data/new || echo failed; fi
                        done 2>/dev/null""");

        assertThat(outcomes).isEqualTo("failed\n".repeat(4) + "whole");
    }

    @Test
    void a_file_with_the_configured_name_is_data_whatever_it_holds() throws IOException {
        members(Shell.BUSYBOX).addConfig(0, "dbfilename dumped\nappendfilename appended");
        List<String> paths = List.of("" + write("appended", "damaged", 0), "" + write("dumped", "damaged", 0));

        assertThat(run("data_files").lines()).isEqualTo(paths);
    }

    @Test
    void files_that_redis_will_load_stay_as_they_are_and_half_written_ones_go() throws IOException {
        members(Shell.BUSYBOX);
        run("prepare_files");
        List<Path> left = Stream.of(
                        "temp-41.rdb",
                        "temp-1800000000.41.rdb",
                        "temp-rewriteaof-41.aof",
                        "appendonlydir/temp-appendonly.aof.incr")
                .map(name -> write(name, "REDIS0011", 0))
                .toList();
        write("temp-notes.txt", "of the user", 0);
        Path appended = write("appendonlydir/appendonly.aof.1.incr.aof", APPENDED_KEY, 1);
        write("dump.rdb", "older", 0);
        run("prepare_files");
        Files.delete(appended);
        members.addConfig(0, "appendonly no");

        run("prepare_files");

        assertThat(files(members.data(0))).containsOnly("dump.rdb", "temp-notes.txt");
        assertThat(left).noneMatch(Files::exists);
    }

    /** Stale copies are the first to be deleted. */
    @Test
    void without_a_dump_append_only_files_are_stale_only_for_a_replica() throws IOException {
        members(Shell.BUSYBOX).addConfig(0, "appendonly no");
        write("appendonly.aof", APPENDED_KEY, 0);
        run("prepare_files");
        write("appendonly.aof", APPENDED_KEY, 0);
        write("conf/redis.conf", "replicaof elsewhere 6379\n", 0);

        run("prepare_files");

        assertThat(setAside(0)).contains("newer/appendonly.aof", "stale/appendonly.aof");
    }

    @Test
    void only_what_redis_would_load_and_its_tool_rejects_counts_as_damaged() throws IOException {
        members(Shell.BUSYBOX);
        assertThat(damaged()).isEmpty();
        write("dump.rdb", "damaged", 0);
        write("appendonlydir/appendonly.aof.manifest", "file part.aof seq 1 type i\n", 0);
        write("appendonlydir/part.aof", "damaged", 0);
        assertThat(damaged()).endsWith("/appendonly.aof.manifest");
        write("appendonlydir/part.aof", APPENDED_KEY, 0);
        assertThat(damaged()).isEmpty();
        write("appendonly.aof", "damaged", 0);
        assertThat(damaged()).endsWith("/appendonly.aof");
        members.addConfig(0, "appendonly no");
        assertThat(damaged()).endsWith("/dump.rdb");
        Members.executable(members.home(0).resolve("bin/redis-check-rdb"), "#!/bin/sh\nkill -KILL $$\n");
        assertThat(damaged()).isEmpty();
    }

    private String damaged() throws IOException {
        run("check_files");
        return Members.read(file(0, "conf/damaged"));
    }

    @Test
    void append_only_files_give_way_only_to_a_dump_that_redis_saved_when_it_went_on_without_them() throws IOException {
        members(Shell.BUSYBOX);
        Path appended = write("appendonly.aof", APPENDED_KEY, 1);
        Path part = write("appendonlydir/appendonly.aof.1.incr.aof", APPENDED_KEY, 1);
        writeDump("dump.rdb", "dumped", Instant.now());
        run("leave_stale_files; note_behind behind=0:::0");
        writeDump("dump.rdb", "dumped", Instant.now().minus(Duration.ofDays(2)));
        run("leave_stale_files");
        assertThat(appended).exists();
        writeDump("dump.rdb", "dumped", Instant.now());

        run("leave_stale_files");

        assertThat(setAside(0)).contains("stale/appendonly.aof");
        assertThat(part).doesNotExist();
    }

    @Test
    void if_they_cannot_be_set_aside_they_are_deleted_only_for_a_sound_dump() throws IOException {
        members(Shell.BUSYBOX);
        Path appended = write("appendonly.aof", APPENDED_KEY, 1);
        Path part = write("appendonlydir/appendonly.aof.1.incr.aof", APPENDED_KEY, 1);
        write("set-aside", "", 0);
        byte[] dump = Files.readAllBytes(writeDump("dump.rdb", "dumped", Instant.now()));
        Files.write(file(0, "dump.rdb"), Arrays.copyOf(dump, dump.length - 12));
        assertThat(run("note_behind behind=0:::0; leave_stale_files || true")).contains("loads the older");
        assertThat(appended).exists();
        Files.write(file(0, "dump.rdb"), dump);

        assertThat(run("leave_stale_files")).contains("They are deleted");

        assertThat(appended).doesNotExist();
        assertThat(part).doesNotExist();
    }

    @Test
    void without_a_dump_they_stay_although_they_begin_like_one() throws IOException {
        members(Shell.BUSYBOX);
        Path appended = age(writeDump("appendonly.aof", "dumped", Instant.now()), 1);

        run("note_behind behind=0:::0; leave_stale_files");

        assertThat(appended).exists();
    }

    @Test
    void a_member_tells_whether_its_files_have_keys_and_whether_it_was_the_last_master() throws IOException {
        members(Shell.BUSYBOX);
        writeDump("dump.rdb", "", Instant.now());
        assertThat(run("observe_files")).contains("kind=dump ", " master=0 keys=no ", " ctime=");
        writeDump("dump.rdb", "dumped", Instant.now());
        write("last-master", "4 cache-announce-0\n", 0);
        assertThat(run("observe_files")).contains(" epoch=4 leader=0 master=1 keys=yes ");
        // Redis 6 appends to the dump in the same file.
        Files.writeString(
                writeDump("appendonly.aof", "", Instant.now()),
                "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n" + APPENDED_KEY,
                StandardOpenOption.APPEND);
        assertThat(run("observe_files")).contains("kind=appended size=", " keys=yes ");
        write("dump.rdb", "REDIS0009", 0);
        members.addConfig(0, "appendonly no");
        assertThat(run("rm /data/appendonly.aof; observe_files")).contains(" keys=yes ");
    }

    @Test
    void it_tells_how_far_its_files_are_and_whether_redis_appends_to_them() throws IOException {
        members(Shell.BUSYBOX);
        write("appendonlydir/appendonly.aof.manifest", "file a.rdb seq 2 type b\nfile b.aof seq 2 type i\n", 0);
        write("appendonlydir/a.rdb", "123", 0);
        write("appendonlydir/b.aof", "1234", 0);
        writeDump("dump.rdb", "dumped", Instant.ofEpochSecond(1_700_000_000));
        assertThat(run("observe_files; observe_volume"))
                .contains("kind=appended base=2 size=7 ", " gated=yes ", " ctime=1700000000 ")
                .endsWith("appends=yes");
        write("appendonly.aof", "12", 0);
        write("appendonlydir/temp-appendonly.aof.incr", "", 0);
        members.addConfig(0, "masteruser mine");
        assertThat(run("observe_files; echo dump >/data/conf/unsynced; observe_volume"))
                .contains("kind=appended size=2 ", " gated= ")
                .endsWith("appends=later temporary=yes\n");
        members.addConfig(0, "appendonly no\nslave-priority 7");

        assertThat(run("rm /data/conf/unsynced; configured_value replica-priority 100; observe_volume"))
                .startsWith("7\nappends=no");
    }

    @Test
    void a_record_counts_as_written_only_when_it_is_on_the_disk() throws IOException {
        members(Shell.BUSYBOX);
        assertThat(status("sync() { false; }; write_record wrote=9")).isOne();
        assertThat(status("rm /data/in-sync; mkdir /data/in-sync; write_record wrote=9"))
                .isOne();
    }

    @Test
    void files_count_as_they_are_if_no_record_describes_them() throws IOException {
        members(Shell.BUSYBOX);
        write("in-sync", "wrote=9 marks=9:9", 0);
        assertThat(run("observe_files")).contains(" synced=0 ").endsWith("record \n");
        Files.delete(file(0, "in-sync"));
        long saved = Files.getLastModifiedTime(write("appendonly.aof", APPENDED_KEY, 3))
                .to(SECONDS);
        members.addConfig(0, "appendonly no");
        assertThat(run("observe_files")).contains("kind=dump saved=%1$d synced=%1$d ".formatted(saved));

        assertThat(run("write_record wrote=9; observe_files")).endsWith("record wrote=9\n");
    }

    @Test
    void only_the_deletions_after_the_last_other_command_are_counted() throws IOException {
        for (Shell shell : Shell.values()) {
            String set = "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$3\r\nDEL\r\n";
            String delete = "*2\r\n$3\r\nDEL\r\n$3\r\nkey\r\n";
            try (Members all = members(shell)) {
                write("appendonly.aof", delete + set + delete + delete, 0);
                assertThat(run("observe_files")).contains(" deletions=" + 2 * delete.length() + " ");

                Files.writeString(all.data(0).resolve("appendonly.aof"), delete + set);
                assertThat(run("observe_files")).contains(" deletions=0 ");
            }
        }
    }

    @Test
    void a_full_copy_that_became_the_base_file_tells_its_stream() throws IOException {
        try (Members all = members(Shell.BUSYBOX)) {
            String stream = "ab".repeat(20);
            // The fields at the beginning of a dump: a mark, and two texts that each begin with their length.
            String header = "REDIS0009\u00fa\7repl-id\50" + stream + "\u00fa\13repl-offset\003700";
            Path base = write("appendonlydir/appendonly.aof.2.base.rdb", "", 0);
            Files.writeString(base, header, StandardCharsets.ISO_8859_1);
            write("appendonlydir/appendonly.aof.2.incr.aof", "", 0);
            write(
                    "appendonlydir/appendonly.aof.manifest",
                    "file appendonly.aof.2.base.rdb seq 2 type b\nfile appendonly.aof.2.incr.aof seq 2 type i\n",
                    0);

            assertThat(all.runText(0, withLayers("observe_files")).output())
                    .contains("repl-id=" + stream + " repl-offset=700");
        }
    }

    @Test
    void a_member_that_has_joined_an_old_server_notes_that_its_files_are_behind() throws IOException {
        try (Members all = members(Shell.BUSYBOX)) {
            run("note_behind behind=1:ab::0; note_behind behind=2:cd:ab:9");

            assertThat(Records.of(all, 0)).isEqualTo(" behind=2:cd:ab:9");
            assertThat(Files.getLastModifiedTime(file(0, "in-sync")).to(SECONDS))
                    .isZero();
        }
    }

    @Test
    void the_record_still_describes_the_files_that_are_behind() throws IOException {
        members(Shell.BUSYBOX);
        Path record = write("in-sync", "wrote=9\n", 3);
        long time = Files.getLastModifiedTime(record).to(SECONDS);

        run("note_behind behind=1:ab::0");

        assertThat(record).hasContent("wrote=9 behind=1:ab::0");
        assertThat(Files.getLastModifiedTime(record).to(SECONDS)).isEqualTo(time);
    }

    @Test
    void a_dump_is_adopted_however_appending_is_written() throws IOException {
        assertAdopted("appendonly Yes", "appendonly.aof");
        assertAdopted("APPENDONLY 'yes'", "appendonly.aof");
        assertAdopted("include /data/missing\ninclude /data/more", "named.aof");
    }

    private void assertAdopted(String line, String expected) throws IOException {
        try (Members all = members(Shell.BUSYBOX)) {
            write("more", "\n  appendonly \"yes\"\r\nappendfilename named.aof", 0);
            write("dump.rdb", "REDIS0011", 0);
            all.addConfig(0, "appendonly no\n" + all.local(0, line));

            run("prepare_files");

            assertThat(all.data(0).resolve(expected)).hasContent("REDIS0011");
        }
    }

    @Test
    void a_dump_is_adopted_without_the_mark_of_redis_cli_and_otherwise_whole() throws IOException {
        for (Shell shell : Shell.values()) {
            String mark = "0123456789abcdef0123".repeat(2);
            String dump = "REDIS0011" + mark + "\377" + "01234567";
            try (Members all = members(shell)) {
                Path adopted = all.data(0).resolve("appendonly.aof");
                for (String given : List.of(dump, dump + mark)) {
                    Files.deleteIfExists(adopted);
                    Path file = age(Files.writeString(all.data(0).resolve("dump.rdb"), given, ISO_8859_1), 3);

                    run("prepare_files");

                    assertThat(adopted).content(ISO_8859_1).isEqualTo(dump);
                    assertThat(Files.getLastModifiedTime(adopted).to(SECONDS))
                            .isEqualTo(Files.getLastModifiedTime(file).to(SECONDS));
                    assertThat(file).content(ISO_8859_1).isEqualTo(given);
                }
            }
        }
    }

    @Test
    void a_copy_that_finds_no_room_names_the_file_and_its_size_and_leaves_no_part() throws IOException {
        for (Shell shell : Shell.values()) {
            String marked = "REDIS0011\n" + "0".repeat(40);
            try (Members all = members(shell)) {
                Path dump = write("dump.rdb", marked, 0);
                Path part = Files.createSymbolicLink(all.data(0).resolve("temp-0.rdb"), Path.of("/dev/full"));

                Members.Outcome outcome =
                        all.runText(0, withLayers("dump_to_appended /data/dump.rdb /data/appendonly.aof"));

                assertThat(outcome.code()).isOne();
                assertThat(outcome.output()).contains("Could not copy " + dump, "50 bytes", "A volume is full");
                assertThat(dump).hasContent(marked);
                assertThat(List.of(part, all.data(0).resolve("appendonly.aof"))).noneMatch(Files::exists);
            }
        }
    }

    @Test
    void append_only_files_that_redis_will_not_continue_are_set_aside() throws IOException {
        assertSetAsideAs(2, "stale");
        assertSetAsideAs(0, "newer");
    }

    private void assertSetAsideAs(int daysOld, String reason) throws IOException {
        try (Members all = members(Shell.DASH)) {
            write("dump.rdb", "the dump", 1);
            write("appendonlydir/appendonly.aof.1.incr.aof", "appended", daysOld);
            all.addConfig(0, "appendonly no");
            run("prepare_files");
            all.addConfig(0, "appendonly yes");

            run("prepare_files");

            assertThat(onlyCopy().toString()).endsWith(reason);
            assertThat(files(onlyCopy())).containsOnly("appendonlydir/appendonly.aof.1.incr.aof", "facts");
            assertThat(all.data(0).resolve("appendonly.aof")).hasContent("the dump");
        }
    }

    @Test
    void the_files_of_a_sealed_backup_are_not_the_data_of_the_member() throws IOException {
        try (Members all = members(Shell.DASH)) {
            write("backupdir/appendonly.aof.1.base.rdb", "REDIS0011", 0);
            write("dump.rdb", "REDIS0011", 0);

            assertThat(run("data_files").lines()).containsExactly(all.data(0) + "/dump.rdb");
        }
    }
}
