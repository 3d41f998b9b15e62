package redisha.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static redisha.backup.MockRelease.MEMBER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.finding.UserError;
import redisha.redis.Await;
import redisha.redis.LocalRedis;
import redisha.redis.RedisClient;
import redisha.support.FreePorts;

/** {@code redisha backup} writes a file only if that is whole, and only from a member that has the data of the release. */
@Tag("servers")
@Tag("gate")
class BackupSourceTest {
    private static final String STANDBY =
            "CONFIG SET replica-priority 0 proc-title-template '{title} side=standby copy=%s'";

    @TempDir
    Path folder;

    @TempDir
    Path target;

    private MockRelease release;

    @AfterEach
    void stop() {
        if (release != null) {
            release.close();
        }
    }

    @Test
    void the_replica_that_is_furthest_is_saved() {
        release = new MockRelease(folder, 3);
        member(1).ask("CLIENT PAUSE 600000 WRITE");
        write("later", 2);

        assertSaves("", "later", "replica " + MEMBER + 2);
    }

    @Test
    void a_replica_without_a_link_or_of_another_master_is_not() {
        release = new MockRelease(folder, 3);
        try (LocalRedis stranger = new LocalRedis(folder)) {
            release.cutLink(1);
            release.follow(2, stranger);

            assertSaves("", "present", "master " + MEMBER + 0);
        }
    }

    @Test
    void nor_is_one_that_has_rejected_a_command() {
        release = new MockRelease(folder, 2);
        member(1).start("databases 2");
        release.follow(1, member(0));
        try (RedisClient client = member(0).client()) {
            client.ask("SELECT", "9");
            client.ask("SET", "key", "of database 9");
        }
        LocalRedis.await("it is rejected", () -> member(1).info().number("unexpected_error_replies") > 0);

        assertSaves("", "of database 9", "master " + MEMBER + 0);
    }

    @Test
    void without_exactly_one_master_only_a_named_member_is_saved() {
        release = new MockRelease(folder, 2);
        member(1).ask("REPLICAOF NO ONE");
        member(1).ask("SET key astray");
        assertRefused("", "are masters");
        assertRefused("cache-1", "has no member 'cache-1'");
        member(0).close();
        member(1).ask("REPLICAOF " + LocalRedis.HOST + " " + FreePorts.next());
        assertRefused("", "answers as master");

        assertSaves(MEMBER + 1, "astray", "replica " + MEMBER + 1);
    }

    @Test
    void a_named_member_that_has_copied_nothing_gives_no_empty_dump() {
        release = new MockRelease(folder, 2);
        member(1).start("replicaof " + LocalRedis.HOST + " " + FreePorts.next());
        assertRefused(MEMBER + 1, "has no keys, and has not copied its master yet");
        member(0).ask("DEL key");

        assertSaves(MEMBER + 0, "REDIS", "about 0 keys");
    }

    @Test
    void a_replica_without_a_master_gives_no_older_dump_and_none_that_is_damaged() throws IOException {
        release = new MockRelease(folder, 2);
        member(1).ask("SAVE");
        write("later", 1);
        release.cutLink(1);
        Path dump = Path.of(member(1).ask("CONFIG GET dir").get(1), "dump.rdb");
        release.refuse("cat", "input/output error");
        assertRefused(MEMBER + 1, "input/output error");
        Files.delete(dump);
        Files.createDirectory(dump);

        assertRefused(MEMBER + 1, "cannot save to its disk");
    }

    @Test
    void its_save_is_waited_for() {
        release = new MockRelease(folder, 2);
        member(1).ask("SAVE");
        write("later", 1);
        release.cutLink(1);
        member(1).ask("CONFIG SET rdb-key-save-delay 500000");

        assertSaves(MEMBER + 1, "later", "replica " + MEMBER + 1);
    }

    @Test
    void a_server_that_sends_no_dump_leaves_no_file() {
        release = new MockRelease(folder, 1);
        member(0).ask("ACL SETUSER default -sync -psync");

        assertRefused("", "cannot copy the data of " + MEMBER + 0);
    }

    @Test
    void of_a_standby_only_a_member_that_is_in_sync_with_the_source_is_saved() {
        release = new MockRelease(folder, 3, "standby.enabled=true", "standby.host=source.test");
        try (LocalRedis source = new LocalRedis(folder)) {
            source.ask("SET key copied");
            for (int index = 0; index < 3; index++) {
                release.follow(index, source);
            }
            member(0).ask(STANDBY.formatted("stopped"));
            member(1).ask(STANDBY.formatted("current diverged=yes"));
            member(2).ask(STANDBY.formatted("stopped"));
            assertRefused("", "no member is in sync with the source");

            member(2).ask(STANDBY.formatted("current"));

            assertSaves("", "copied", "replica " + MEMBER + 2);
        }
    }

    @Test
    void once_a_standby_has_a_master_its_other_members_no_longer_speak_for_it() {
        release = new MockRelease(folder, 3, "standby.enabled=true", "standby.host=source.test");
        release.cutLink(2);
        try (LocalRedis source = new LocalRedis(folder)) {
            release.follow(1, source);
            member(1).ask(STANDBY.formatted("current"));

            assertSaves("", "present", "master " + MEMBER + 0);
        }
    }

    @Test
    void no_file_is_overwritten() throws IOException {
        Path file = Files.writeString(target.resolve("taken"), "earlier backup");
        Path link = Files.createSymbolicLink(target.resolve("link"), target.resolve("nowhere"));
        assertThatThrownBy(() -> Backup.checkTarget(file)).hasMessageContaining("exists already");
        assertThatThrownBy(() -> Backup.checkTarget(link)).hasMessageContaining("exists already");
        release = new MockRelease(folder, 1);

        assertThatThrownBy(() -> backup().to(file, "")).isInstanceOf(UserError.class);

        assertThat(file).hasContent("earlier backup");
    }

    private LocalRedis member(int index) {
        return release.members.get(index);
    }

    private void write(String value, int replica) {
        member(0).ask("SET key " + value);
        LocalRedis.await(
                "it has arrived", () -> member(replica).reply("GET key").equals(value));
    }

    private Backup backup() {
        return new Backup(release.cluster.client(), release.live(), release, new Await(System::nanoTime));
    }

    private void assertSaves(String member, String value, String said) {
        backup().to(target.resolve("dump.rdb"), member);

        assertThat(target.resolve("dump.rdb")).content(ISO_8859_1).contains(value);
        assertThat(target.toFile().list()).hasSize(1);
        assertThat(release.said.getLast()).contains(said);
    }

    private void assertRefused(String member, String reason) {
        assertThatThrownBy(() -> backup().to(target.resolve("dump.rdb"), member))
                .isInstanceOf(UserError.class)
                .hasMessageContaining(reason);
        assertThat(target).isEmptyDirectory();
    }
}
