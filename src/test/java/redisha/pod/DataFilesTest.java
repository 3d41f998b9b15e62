package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Which files of a volume are data, how they are set aside, and how long they stay. */
@Tag("servers")
class DataFilesTest {
    private static final List<String> DATA = List.of(
            "appendonlydir/appendonly.aof.1.base.rdb",
            "appendonlydir/appendonly.aof.1.incr.aof",
            "appendonlydir/appendonly.aof.manifest",
            "dump.rdb",
            "other name");

    @TempDir
    Path folder;

    private Members members;

    @ParameterizedTest
    @EnumSource(Shell.class)
    void data_of_any_name_is_set_aside_with_its_identity_and_nothing_else_is(Shell shell) throws IOException {
        try (Members all = members(shell)) {
            List<String> others = List.of(
                    "damaged/20260101T000000Z/dump.rdb",
                    "data-set",
                    "in-sync",
                    "last-master",
                    "redis.log",
                    "restore/before-20260101T000000Z.rdb",
                    "temp-12.rdb");
            others.forEach(name -> write(name, name, 0));
            assertThat(run("data_files; set_aside newer")).isEmpty();
            DATA.forEach(name -> write(name, "REDIS0011", 0));

            String said = run("set_aside other-data-set");

            Path copy = onlyCopy();
            assertThat(said).contains("another data set", copy.toString());
            assertThat(files(copy))
                    .containsAll(DATA)
                    .contains("data-set", "last-master", "facts")
                    .hasSize(DATA.size() + 3);
            assertThat(files(all.data(0))).containsAll(others).doesNotContainAnyElementsOf(DATA);
            assertThat(run("data_files")).isEmpty();
        }
    }

    @Test
    void a_power_cut_at_any_step_leaves_all_files_in_use_or_all_aside() throws IOException {
        try (Members all = members(Shell.BUSYBOX)) {
            int step = 0;
            boolean finished = false;
            while (!finished) {
                all.emptyDisk(0);
                DATA.forEach(name -> write(name, "REDIS0011", 0));
                finished = all.runText(
                                0,
                                script(
                                        """
                                left=%d
                                sync() { left=$((left - 1)); [ $left -ge 0 ] || kill -9 $$; }
                                set_aside newer"""
                                                .formatted(step++)))
                        .succeeded();

                long inUse = run("data_files 2>/dev/null").lines().count();

                assertThat(inUse == 0 ? files(onlyCopy()) : files(all.data(0)))
                        .as("step %d", step)
                        .containsAll(DATA);
            }
            assertThat(step).isGreaterThan(DATA.size());
        }
    }

    @Test
    void the_empty_files_that_redis_writes_after_a_copy_was_set_aside_count_as_no_data() throws IOException {
        try (Members all = members(Shell.DASH)) {
            write("dump.rdb", "REDIS0011", 0);
            write("in-sync", "", 0);

            run("SEEN=; leave_copy damaged");
            Files.createFile(all.data(0).resolve("appendonly.aof"));

            assertThat(run("read_own_copy; echo \"$COPY\"")).startsWith("rank=0:0:0 ");
        }
    }

    @ParameterizedTest
    @EnumSource(Shell.class)
    void only_the_deletions_after_the_last_other_command_are_counted(Shell shell) throws IOException {
        String set = "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$3\r\nDEL\r\n";
        String delete = "*2\r\n$3\r\nDEL\r\n$3\r\nkey\r\n";
        try (Members all = members(shell)) {
            write("appendonly.aof", delete + set + delete + delete, 0);
            assertThat(run("observe_files")).contains(" deletions=" + 2 * delete.length() + " ");

            Files.writeString(all.data(0).resolve("appendonly.aof"), delete + set);
            assertThat(run("observe_files")).contains(" deletions=0 ");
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

            assertThat(all.runText(0, script("observe_files")).output())
                    .contains("repl-id=" + stream + " repl-offset=700");
        }
    }

    @Test
    void a_member_that_has_joined_an_old_server_notes_that_its_files_are_behind() throws IOException {
        try (Members all = members(Shell.BUSYBOX)) {
            run("note_behind behind=1:ab::0; note_behind behind=2:cd:ab:9");

            assertThat(Records.of(all, 0)).isEqualTo(" behind=2:cd:ab:9");
        }
    }

    @Test
    void it_fails_and_moves_nothing_if_the_folder_cannot_be_made() throws IOException {
        try (Members all = members(Shell.DASH)) {
            write("dump.rdb", "REDIS0011", 0);
            write("set-aside", "", 0);

            assertThat(all.runText(0, script("if set_aside newer; then exit 0; fi; exit 1"))
                            .succeeded())
                    .isFalse();
            assertThat(all.data(0).resolve("dump.rdb")).exists();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
            appendonly Yes      | appendonly.aof
            APPENDONLY 'yes'    | appendonly.aof
            include /data/more  | named.aof
            """)
    void a_dump_is_adopted_however_appending_is_written(String line, String expected) throws IOException {
        try (Members all = members(Shell.BUSYBOX)) {
            write("more", "  appendonly \"yes\"\r\nappendfilename named.aof", 0);
            write("dump.rdb", "REDIS0011", 0);
            all.addConfig(0, "appendonly no\n" + all.local(0, line));

            run("prepare_files");

            assertThat(all.data(0).resolve(expected)).hasContent("REDIS0011");
        }
    }

    @ParameterizedTest
    @EnumSource(Shell.class)
    void a_dump_is_adopted_without_the_mark_of_redis_cli_and_otherwise_whole(Shell shell) throws IOException {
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

    @ParameterizedTest
    @EnumSource(Shell.class)
    void a_copy_that_finds_no_room_names_the_file_and_its_size_and_leaves_no_part(Shell shell) throws IOException {
        String marked = "REDIS0011\n" + "0".repeat(40);
        try (Members all = members(shell)) {
            Path dump = write("dump.rdb", marked, 0);
            Path part = Files.createSymbolicLink(all.data(0).resolve("temp-0.rdb"), Path.of("/dev/full"));

            Members.Outcome outcome = all.runText(0, script("dump_to_appended /data/dump.rdb /data/appendonly.aof"));

            assertThat(outcome.code()).isOne();
            assertThat(outcome.output()).contains("Could not copy " + dump, "50 bytes", "A volume is full");
            assertThat(dump).hasContent(marked);
            assertThat(List.of(part, all.data(0).resolve("appendonly.aof"))).noneMatch(Files::exists);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, stale", "0, newer"})
    void append_only_files_that_redis_will_not_continue_are_set_aside(int daysOld, String reason) throws IOException {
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

    @ParameterizedTest
    @EnumSource(Shell.class)
    void a_copy_is_deleted_only_when_a_newer_one_of_its_kind_is_30_days_old(Shell shell) throws IOException {
        try (Members all = members(shell)) {
            List<Path> expired = List.of(
                    copy("20200101T000000Z-newer", "a", 900), write("restore/before-20210101T000000Z.rdb", "", 700));
            write("restore/expire-from", "", 750);
            List<Path> kept = List.of(
                    copy("20200102T000000Z-newer", "a", 31),
                    copy("20200103T000000Z-newer", "a", 29),
                    copy("20200101T000000Z-other-data-set", "b", 900),
                    copy("20200102T000000Z-other-data-set", "c", 800),
                    copy("20200101T000000Z-damaged", "a", 900),
                    write("damaged/20190101T000000Z/dump.rdb", "", 999),
                    write("restore/before-20200101T000000Z.rdb", "", 800),
                    write("restore/before-20220101T000000Z.rdb", "", 600));
            // A folder whose data somebody has deleted replaces nothing.
            Files.delete(copy("20200102T000000Z-damaged", "a", 0).resolve("dump.rdb"));
            age(all.data(0).resolve("set-aside/20200102T000000Z-damaged"), 800);

            String said = run("tend_set_aside");

            assertThat(kept).allMatch(Files::exists);
            assertThat(expired).noneMatch(Files::exists).allMatch(path -> said.contains("Deleted " + path));
        }
    }

    private Members members(Shell shell) throws IOException {
        members = new Members(folder, new TestValues(), shell);
        return members;
    }

    @Test
    void a_member_keeps_three_copies_of_a_kind() throws IOException {
        try (Members all = members(Shell.BUSYBOX)) {
            for (int day = 1; day <= 4; day++) {
                Files.createFile(
                        copy("2020010" + day + "T000000Z-newer", "a", 0).resolve("facts"));
            }

            run("tend_set_aside");

            assertThat(all.data(0).resolve("set-aside").toFile().list())
                    .hasSize(3)
                    .doesNotContain("20200101T000000Z-newer");
        }
    }

    /** Without a failover since, or with keys in the present files, these are the later state. */
    @ParameterizedTest
    @CsvSource({"2, '', 1", "1, '', 0", "2, other keys, 0"})
    void the_links_of_version_1_1_go_unless_they_hold_the_only_copy(int failover, String present, int kept)
            throws IOException {
        try (Members all = members(Shell.DASH)) {
            String file = "appendonlydir/appendonly.aof.1.incr.aof";
            write("set-aside/held/last-master", "1 a\n", 0);
            write("set-aside/held/" + file, "the only copy", 0);
            write(file, present, 0);
            write("last-master", failover + " a\n", 0);

            run("take_over_links");

            assertThat(all.data(0).resolve("set-aside").toFile().list())
                    .hasSize(kept)
                    .doesNotContain("held");
            assertThat(all.data(0).resolve(file)).hasContent(present);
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

    private static String script(String text) {
        return "set -eu\nADDRESS=a\nSCRIPTS=/readonly-config; . $SCRIPTS/layers.sh\n" + text + "\n";
    }

    private String run(String text) throws IOException {
        Members.Outcome outcome = members.runText(0, script(text));
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output();
    }

    private Path copy(String name, String dataSet, int daysOld) throws IOException {
        write("set-aside/" + name + "/data-set", dataSet + "\n", daysOld);
        return age(write("set-aside/" + name + "/dump.rdb", "", daysOld).getParent(), daysOld);
    }

    private Path write(String name, String text, int daysOld) {
        try {
            Path file = members.data(0).resolve(name);
            Files.createDirectories(file.getParent());
            return age(Files.writeString(file, text), daysOld);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Path age(Path path, int days) throws IOException {
        return Files.setLastModifiedTime(path, FileTime.from(Instant.now().minus(Duration.ofDays(days))));
    }

    private Path onlyCopy() throws IOException {
        try (Stream<Path> copies = Files.list(members.data(0).resolve("set-aside"))) {
            List<Path> all = copies.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    private static List<String> files(Path below) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> below.relativize(file).toString())
                    .toList();
        }
    }
}
