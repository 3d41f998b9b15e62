package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.compatibility.StoredFormat;
import redisha.compatibility.StoredFormat.Archive;
import redisha.redis.LocalRedis;
import redisha.support.Await;

/**
 * The whole releases of the gate, with real guards, Redis, Sentinels and HAProxy; DefaultReleaseTest has one more. No timer of these runs
 * out by itself: the guards have a {@link ScriptClock}, and Sentinel and HAProxy wait for ten minutes. A new story replaces one of them.
 */
@Tag("servers")
@Tag("story")
class StoriesTest {
    private static final String PASSWORD = " a \"pass\\word' $%&é";
    private static final String PATIENT_PROXY = "haproxy: {timeout: {check: 10m, connect: 10m}}";
    private static final int[] ALL = {0, 1, 2};

    @TempDir
    Path folder;

    private final TestValues values = new TestValues().withSlowSentinels().with(PATIENT_PROXY);
    private final List<ScriptClock> clocks = new ArrayList<>();

    @Test
    void after_a_crash_the_proxy_leads_to_a_master_that_has_the_replicated_writes() throws IOException {
        try (Members members = members(PASSWORD)) {
            members.startAll();
            Proxy proxy = members.proxy();
            Await.seen("PONG", () -> proxy.ask("PING"));
            members.set(0, "replicated", 1, 2);

            // Without guards, only the Sentinels can replace it.
            members.kill("guard", 1);
            members.kill("guard", 2);
            members.crash(0);
            timersOfSentinels(members, "down-after-milliseconds 1000 failover-timeout 10000");
            members.awaitMasterOtherThan(0);
            timersOfSentinels(members, "down-after-milliseconds 600000");
            members.guard(1);
            members.guard(2);
            members.emptyDisk(0);
            members.start(0);

            Await.seen("OK", () -> proxy.ask("SET", "other", "later"));
            awaitOneMaster(members);
            for (int index : ALL) {
                Await.seen("replicated", () -> members.askRedis(index, "GET", "key"));
            }
        }
    }

    @Test
    void a_master_that_stops_hands_over_with_every_write() throws IOException {
        try (Members members = members(PASSWORD)) {
            members.startAll();
            Proxy proxy = members.proxy();

            try (ListWriter writer = new ListWriter(proxy)) {
                writer.awaitMore();
                members.stop(0);
                writer.awaitMore();
                List<String> acknowledged = writer.stop();

                assertThat(members.said("guard", 0)).contains("handed over to");
                assertThat(ListWriter.stored(members, members.masterIndex())).containsAll(acknowledged);
            }
            members.start(0);
            awaitOneMaster(members);
            assertThat(members.role(0)).startsWith("slave");
        }
    }

    /** In the stored volumes, member 0 lacks the last writes. */
    @Test
    void a_cold_start_finds_the_newest_copy_on_stored_volumes_and_on_those_of_today() throws IOException {
        Archive archive = StoredFormat.allArchives()
                .filter(each -> !each.has("pair") && !each.has("move"))
                .toList()
                .getLast();
        Path stored = archive.unpackTo(folder.resolve("stored"));
        try (Members members = withClocks(StoredRelease.members(folder.resolve("east"), archive, values))) {
            for (int index : ALL) {
                Members.copy(stored.resolve("east/" + index), members.data(index));
            }
            members.start(ALL);
            awaitOneMaster(members);
            for (int index : ALL) {
                assertThat(members.askRedis(index, StoredRelease.allKeys()))
                        .isEqualTo(Files.readString(stored.resolve("keys.txt")));
            }

            int master = members.masterIndex();
            members.set(master, "last", ALL);
            Records.awaitLevel(members, ALL);
            members.crash(ALL);
            members.emptyDisk(master);
            members.start(ALL);

            awaitOneMaster(members);
            assertAllHave(members, "last");
        }
    }

    @Test
    void a_backup_is_restored_on_all_members_and_that_can_be_undone() throws IOException {
        try (MembersInCluster release = new MembersInCluster(folder, values, Shell.BUSYBOX)) {
            Members members = withClocks(release.members);
            Path dump = folder.resolve("dump.rdb");
            members.startLevel();
            members.set(0, "saved", 1, 2);
            assertThat(release.redisha(0, "backup --to " + dump)).contains("from the replica");
            members.set(0, "later", 1, 2);
            long epoch = Records.number(" epoch=", Records.of(members, 0));

            String said = release.redisha(0, "restore --yes --from " + dump);

            assertAllHave(members, "saved");
            for (int index : ALL) {
                Await.until(
                        "the restore counts as a failover",
                        () -> Records.number(" epoch=", Records.of(members, index)) > epoch);
            }
            release.redisha(0, "restore --yes " + said.replaceFirst("(?s).*(--from-backup \\S+).*", "$1"));
            assertAllHave(members, "later");
        }
    }

    /** A link that begins with SYNC has no offset of the stream, so the switch would wait for that member for ever. */
    @Test
    void a_release_copies_an_old_server_and_takes_over_with_every_write() throws IOException {
        try (LocalRedis old = new LocalRedis(
                folder, "requirepass secret", "repl-diskless-sync yes", "repl-diskless-sync-delay 3600")) {
            values.with("join: {host: " + LocalRedis.HOST + ", port: " + old.port() + "}");
            try (Members members = members("secret")) {
                members.start(ALL);
                for (int follower : List.of(1, 2)) {
                    members.awaitSaid("redis", follower, " to PSYNC ");
                }
                Wire.ask(LocalRedis.HOST, old.port(), "secret", "CONFIG", "SET", "repl-diskless-sync-delay", "0");
                members.awaitReady(ALL);
                assertThat(members.askRedis(0, "INFO", "commandstats")).doesNotContain("cmdstat_sync:");

                try (ListWriter writer = new ListWriter(members.proxy())) {
                    writer.awaitMore();
                    Path request = Files.createFile(members.data(0).resolve("conf/switch"));
                    Await.until("the switch has ended", () -> !Files.exists(request));
                    assertThat(members.role(0)).isEqualTo("master");
                    writer.awaitMore();
                    List<String> acknowledged = writer.stop();

                    assertThat(ListWriter.stored(members, 0)).containsAll(acknowledged);
                }
                assertThat(Wire.ask(LocalRedis.HOST, old.port(), "secret", "SET", "late", "1"))
                        .startsWith("NOREPLICAS");
            }
        }
    }

    @Test
    void members_and_proxy_follow_a_new_password_and_refuse_the_old_one_after_the_overlap() throws IOException {
        try (Members members = members("first-secret")) {
            members.startAll();
            Proxy before = members.proxy();
            Proxy after = new Proxy(before.port(), before.readOnlyPort(), before.healthPort(), PASSWORD);
            for (int index : ALL) {
                members.givePasswords(index, Map.of("redis", PASSWORD));
            }
            members.awaitSaid("haproxy", 0, "The checks of redis have a new password");
            for (int index : ALL) {
                members.awaitSaid("guard", index, "uses the new login for redis");
                members.awaitSaid("guard", index, "uses the new login for sentinel");
            }
            Await.seen("OK", () -> before.ask("SET", "key", "with the old password"));

            for (int index : ALL) {
                clocks.get(index).advance(901);
                // The guard looks whenever the kubelet has written.
                members.givePasswords(index, Map.of("redis", PASSWORD));
                Await.containing("NOAUTH", () -> members.askRedis(index, "PING"));
            }

            members.stop(0);
            assertThat(members.said("guard", 0)).contains("handed over to");
            Await.seen("with the old password", () -> after.ask("GET", "key"));
            for (String kind : List.of("init", "guard", "redis", "sentinel", "haproxy")) {
                assertThat(members.said(kind, 0)).doesNotContain("first-secret", "pass\\word");
            }
        }
    }

    @Test
    void a_source_and_its_standby_change_sides_with_every_write() throws IOException {
        try (Side east = side("east", "source");
                Side west = side("west", "standby")) {
            east.name(west);
            west.name(east);
            // A new source listens for the other side for a while, and a standby pauses between its tries.
            runClocks();
            east.start();
            east.set("first");
            west.start();
            west.awaitCopy("first");

            try (ListWriter writer = new ListWriter(east.proxy(), west.proxy())) {
                writer.awaitMore();
                for (ScriptClock clock : clocks) {
                    clock.halt();
                }
                west.update("standby: {takeOver: 1}");
                Await.seen(1L, west::masters);
                runClocks();
                west.awaitSource();
                writer.awaitMore();
                List<String> acknowledged = writer.stop();

                assertThat(ListWriter.stored(west.members(), StoredRelease.master(west.members())))
                        .containsAll(acknowledged);
            }
            east.set("second");
            east.awaitCopy("second");
            assertThat(east.masters()).isZero();
        }
    }

    private Members members(String password) throws IOException {
        return withClocks(new Members(folder, values, Shell.BUSYBOX, password, null));
    }

    private Side side(String name, String role) throws IOException {
        String yaml = "{standby: {startAs: %s}, %s, %s}".formatted(role, TestValues.SLOW_SENTINELS, PATIENT_PROXY);
        Side side = new Side(folder.resolve(name), yaml, Shell.BUSYBOX, PASSWORD);
        withClocks(side.members());
        return side;
    }

    private Members withClocks(Members members) throws IOException {
        for (int index : ALL) {
            clocks.add(new ScriptClock(members, index));
        }
        return members;
    }

    private void runClocks() throws IOException {
        for (ScriptClock clock : clocks) {
            clock.run();
        }
    }

    private static void timersOfSentinels(Members members, String settings) {
        for (int index : List.of(1, 2)) {
            assertThat(members.askSentinel(index, ("SENTINEL SET mymaster " + settings).split(" ")))
                    .isEqualTo("OK");
        }
    }

    private static void awaitOneMaster(Members members) {
        StoredRelease.awaitLinks(members, 1, StoredRelease.ALL);
        members.awaitReady(ALL);
    }

    private static void assertAllHave(Members members, String value) {
        assertThat(StoredRelease.ALL)
                .map(index -> members.askRedis(index, "GET", "key"))
                .containsOnly(value);
    }
}
