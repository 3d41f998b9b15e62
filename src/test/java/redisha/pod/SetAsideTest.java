package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a copy of the data is set aside, and how long it stays. */
@Tag("servers")
@Judges({"state/set_aside.sh", "state/data_files.sh", "observe/files.sh", "act/volume.sh", "state/record.sh"})
class SetAsideTest extends VolumeChecks {
    private static final List<String> DATA = List.of(
            "appendonlydir/appendonly.aof.1.base.rdb",
            "appendonlydir/appendonly.aof.1.incr.aof",
            "appendonlydir/appendonly.aof.manifest",
            "dump.rdb",
            "other name");

    @Test
    void data_of_any_name_is_set_aside_with_its_identity_and_nothing_else_is() throws IOException {
        for (Shell shell : Shell.values()) {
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
                                withLayers(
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
    void a_step_that_fails_is_reported_and_leaves_all_files_in_use_or_all_aside() throws IOException {
        members(Shell.BUSYBOX);
        write("data-set", "set.own", 0);

        List<String> outcomes = run(FAILING
                        + """
                        while [ $left -le 0 ]; do
                            left=1000; rm -rf $ASIDE; : >/data/a.rdb; : >/data/b.rdb
                            left=$((step += 1))
                            if move_aside newer "/data/a.rdb
                        /data/b.rdb" >/dev/null; then outcome=succeeded; else outcome=failed; fi
                            (left=1000; finish_set_aside >/dev/null)
                            echo $outcome $(find /data -name '?.rdb' | grep -c newer) $(find /data -name data-set | grep -c newer)
                        done""")
                .lines()
                .toList();

        assertThat(outcomes).endsWith("succeeded 2 1");
        assertThat(outcomes.subList(0, outcomes.size() - 1)).containsOnly("failed 0 0", "failed 2 1");
    }

    @Test
    void a_copy_does_not_overwrite_one_of_the_same_second() throws IOException {
        members(Shell.BUSYBOX);

        run(
                """
                now=1; date() { echo ${now}Z; }; sleep() { now=2; }
                for copy in first second; do echo $copy >/data/dump.rdb; set_aside newer; done""");

        assertThat(file(0, "set-aside/1Z-newer/dump.rdb")).hasContent("first");
        assertThat(file(0, "set-aside/2Z-newer/dump.rdb")).hasContent("second");
    }

    @Test
    void nothing_is_loaded_or_moved_while_half_of_a_copy_cannot_be_set_aside() throws IOException {
        members(Shell.BUSYBOX);
        Path rest = write("appendonlydir/part.aof", APPENDED_KEY, 0);
        Path obstacle = write("set-aside/1Z-newer/appendonlydir", "", 0);
        write("set-aside/moving", obstacle.getParent() + "\n" + rest + "\n", 0);

        assertThat(status("prepare_files")).isOne();
        assertThat(status("move_aside damaged " + rest)).isOne();
        Files.delete(obstacle);
        run("prepare_files");

        assertThat(setAside(0)).containsExactly("newer/appendonlydir/part.aof");
    }

    @Test
    void the_empty_files_that_redis_writes_after_a_copy_was_set_aside_count_as_no_data() throws IOException {
        try (Members all = members(Shell.DASH)) {
            write("dump.rdb", "REDIS0011", 0);
            write("in-sync", "", 0);

            List<Path> marks = Stream.of("data-set", "conf/damaged", "conf/starts", "diverged")
                    .map(name -> write(name, "", 0))
                    .toList();

            run("SEEN=; leave_copy damaged");
            assertThat(marks).noneMatch(Files::exists);
            Files.createFile(all.data(0).resolve("appendonly.aof"));

            assertThat(run("read_own_copy; echo \"$COPY\"")).startsWith("rank=0:0:0 ");
        }
    }

    @Test
    void it_fails_and_moves_nothing_if_the_folder_cannot_be_made() throws IOException {
        try (Members all = members(Shell.DASH)) {
            write("dump.rdb", "REDIS0011", 0);
            write("set-aside", "", 0);
            write("data-set", "set.own", 0);

            assertThat(status("leave_copy newer")).isOne();

            assertThat(files(all.data(0))).contains("dump.rdb", "data-set");
        }
    }

    @Test
    void a_copy_is_deleted_only_when_a_newer_one_of_its_kind_is_30_days_old() throws IOException {
        for (Shell shell : Shell.values()) {
            try (Members all = members(shell)) {
                List<Path> expired = List.of(
                        copy("20200101T000000Z-newer", "a", 900),
                        write("restore/before-20210101T000000Z.rdb", "", 700));
                write("restore/expire-from", "", 750);
                List<Path> kept = List.of(
                        copy("20200102T000000Z-newer", "a", 31),
                        copy("20200103T000000Z-newer", "a", 29),
                        copy("20200101T000000Z-other-data-set", "b", 900),
                        copy("20200102T000000Z-other-data-set", "c", 800),
                        copy("20200101T000000Z-damaged", "a", 900),
                        write("damaged/20190101T000000Z/dump.rdb", "", 999),
                        write("restore/before-20190101T000000Z.rdb", "", 900),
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
            Path ofEarlierVersion = copy("20190101T000000Z-newer", "a", 0);
            run("tend_set_aside");
            assertThat(ofEarlierVersion).exists();
        }
    }

    /** Without a failover since, or with keys in the present files, these are the later state. */
    @Test
    void the_links_of_version_1_1_go_unless_they_hold_the_only_copy() throws IOException {
        assertLinksKept(2, "", 1);
        assertLinksKept(1, "", 0);
        assertLinksKept(2, "other keys", 0);
    }

    private void assertLinksKept(int failover, String present, int kept) throws IOException {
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
    void they_stay_if_they_hold_the_only_copy_and_cannot_be_renamed() throws IOException {
        members(Shell.BUSYBOX);
        write("set-aside/held/last-master", "1 a\n", 0);
        Path only = write("set-aside/held/dump.rdb", "the only copy", 0);
        write("appendonly.aof", "", 0);

        assertThat(status("mv() { false; }; take_over_links")).isOne();

        assertThat(only).exists();
        assertThat(run("take_over_links")).contains("The files are now in");
    }

    @Test
    void the_next_history_of_version_1_1_counts_only_for_files_that_were_written_after_it() throws IOException {
        members(Shell.BUSYBOX);
        Path history = write("data-set", "own", 0);
        write("appendonlydir/appendonly.aof.2.base.rdb", "", 2);
        write("data-set.next", "copied", 1);
        run("take_over_links");
        assertThat(history).hasContent("own");
        write("data-set.next", "copied", 3);

        run("take_over_links");

        assertThat(history).hasContent("copied");
    }

    @Test
    void each_step_is_on_the_disk_before_the_next_one_rests_on_it() throws IOException {
        members(Shell.BUSYBOX);
        write("dump.rdb", "REDIS0011", 0);
        String watched =
                "for name in sync mv rm; do eval \"$name() { echo $name \\\"\\$@\\\" >&3; command $name \\\"\\$@\\\"; }\"; done";

        String steps = run("exec 3>&1; " + watched + "; set_aside newer >/dev/null");

        assertThat(steps.replace("" + onlyCopy(), "COPY")
                        .replace("" + members.data(0), "")
                        .lines())
                .containsSubsequence(
                        "sync /set-aside/moving.new",
                        "mv /set-aside/moving.new /set-aside/moving",
                        "sync /set-aside ",
                        "mv /dump.rdb COPY/dump.rdb",
                        "sync COPY/dump.rdb COPY ",
                        "sync COPY",
                        "rm /set-aside/moving",
                        "sync /set-aside");
    }

    private Path copy(String name, String dataSet, int daysOld) throws IOException {
        write("set-aside/" + name + "/data-set", dataSet + "\n", daysOld);
        return age(write("set-aside/" + name + "/dump.rdb", "", daysOld).getParent(), daysOld);
    }
}
