package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static redisha.pod.StoredRelease.ALL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.compatibility.StoredFormat;
import redisha.compatibility.StoredFormat.Archive;
import redisha.redis.LocalRedis;
import redisha.support.Await;

/** Today's release starts on the volumes of each stored format, and restores its backups. */
@Tag("servers")
class StoredVolumesTest {
    @TempDir
    Path folder;

    static Stream<Archive> releases() throws IOException {
        return StoredFormat.allArchives().filter(archive -> !archive.has("pair") && !archive.has("move"));
    }

    static Stream<Archive> pairs() throws IOException {
        return StoredFormat.allArchives().filter(archive -> archive.has("pair"));
    }

    static Stream<Archive> backups() throws IOException {
        return StoredFormat.allArchives().filter(archive -> archive.has("restore"));
    }

    @Test
    void every_format_has_volumes() throws IOException {
        assertThat(Stream.concat(releases(), pairs()).map(Archive::format)).containsAll(StoredFormat.all());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("releases")
    void every_member_gets_all_the_data_and_keeps_its_copies(Archive archive) throws IOException {
        Path stored = archive.unpackTo(folder.resolve("stored"));
        try (Members members = members(archive, stored, "east", values())) {
            if (archive.has("password") && Files.exists(members.data(0).resolve("conf-logins"))) {
                assertThat(output(members, 0, ". /readonly-config/access.sh; volume_access redis"))
                        .as("the login that the volume remembers")
                        .isEqualTo("password");
            }

            members.start(0, 1, 2);

            assertAllHave(members, 1, stored.resolve("keys.txt"));
            for (int index : ALL) {
                assertCopiesOpen(members, index, stored);
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pairs")
    void both_sides_keep_the_roles_that_they_had_swapped_and_get_all_the_data(Archive archive) throws IOException {
        Path stored = archive.unpackTo(folder.resolve("stored"));
        TestValues ofEast = values();
        TestValues ofWest = values();
        try (Members east = members(archive, stored, "east", ofEast);
                Members west = members(archive, stored, "west", ofWest)) {
            ofEast.with(StoredRelease.standby("source", west, 0));
            ofWest.with(StoredRelease.standby("standby", east, 1));
            for (int index : ALL) {
                east.configure(index, ofEast.release());
                west.configure(index, ofWest.release());
            }

            for (Members side : List.of(east, west)) {
                side.start(0, 1, 2);
                side.proxy();
            }

            assertAllHave(west, 1, stored.resolve("keys.txt"));
            Await.seen(Files.readString(stored.resolve("keys.txt")), () -> east.askRedis(0, StoredRelease.allKeys()));
            assertAllHave(east, 0, stored.resolve("keys.txt"));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("backups")
    void the_newest_backup_is_found_and_restored(Archive archive) throws IOException {
        Path stored = archive.unpackTo(folder.resolve("stored"));
        Path dump = folder.resolve("backup.rdb");
        TestValues values = values().with("{replicas: 1, auth: false}").with(StoredRelease.BACKUPS);
        try (MembersInCluster release = new MembersInCluster(folder, values, Shell.BUSYBOX)) {
            Members members = release.members;
            members.start(0);
            Path store = stored.resolve("backups");
            String backup = "OWNER=prod_cache STORE=" + store + " sh /readonly-config/backup.sh ";
            String name = output(members, 0, backup + "newest");
            assertThat(store.resolve(name)).as("the newest backup").isRegularFile();
            output(members, 0, backup + "cat " + name + " >" + dump);
            members.awaitReady(0);

            release.redisha(0, "restore --yes --from " + dump);

            assertThat(members.askRedis(0, StoredRelease.allKeys()))
                    .isEqualTo(Files.readString(stored.resolve("backup.txt")));
        }
    }

    private static TestValues values() {
        return new TestValues().withSlowSentinels();
    }

    private Members members(Archive archive, Path stored, String side, TestValues values) throws IOException {
        Members members = StoredRelease.members(folder.resolve(side), archive, values);
        for (int index : ALL) {
            Members.copy(stored.resolve(side + "/" + index), members.data(index));
            Files.createDirectory(members.data(index).resolve("conf"));
        }
        return members;
    }

    private static void assertAllHave(Members members, int masters, Path keys) throws IOException {
        StoredRelease.awaitLinks(members, masters, ALL);
        for (int index : ALL) {
            assertThat(members.askRedis(index, StoredRelease.allKeys()))
                    .as("member %d, whose guard has said: %s", index, members.said("guard", index))
                    .isEqualTo(Files.readString(keys));
        }
    }

    /** Asks for the copies as {@code redisha restore --from-backup} does. A damaged one need only be listed. */
    private void assertCopiesOpen(Members members, int index, Path stored) throws IOException {
        String request = "sh /readonly-config/replace_request.sh ";
        for (String name : StoredRelease.copies(stored.resolve("east/" + index))) {
            List<String> listed = output(members, index, request + "list")
                    .lines()
                    .filter(line -> line.startsWith(name + ";"))
                    .toList();
            assertThat(listed).as(name).hasSize(1);
            if (!name.endsWith("-damaged")) {
                boolean appends = listed.get(0).endsWith(";aof");
                Path copy = Files.createTempDirectory(folder, "copy");
                output(
                        members,
                        index,
                        request + "cat " + name + " >" + copy + (appends ? "/appendonly.aof" : "/dump.rdb"));
                try (LocalRedis redis = new LocalRedis(folder, "dir " + copy, appends ? "appendonly yes" : "")) {
                    LocalRedis.await(
                            "the copy is loaded", () -> redis.reply("PING").equals("PONG"));
                    assertThat(Wire.ask(LocalRedis.HOST, redis.port(), null, StoredRelease.allKeys()))
                            .isEqualTo(Files.readString(stored.resolve("copies/" + index + "/" + name)));
                }
            }
        }
    }

    private static String output(Members members, int index, String script) throws IOException {
        Members.Outcome outcome = members.runText(index, script);
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output().strip();
    }
}
