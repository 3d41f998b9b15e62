package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** {@code redisha restore}, with the real guards and servers. */
@Tag("servers")
class RestoreTest {
    private static final String END = "\377" + "\0".repeat(8);
    private static final String COPY = "20260101T000000Z-other-data-set";

    @TempDir
    Path folder;

    private MembersInCluster release;
    private Members members;

    @AfterEach
    void stop() {
        release.close();
    }

    @Test
    void the_output_of_redis_cli_is_a_dump_and_so_is_one_without_keys_also_without_hard_links() throws IOException {
        start(1, Shell.DASH, "appendonly no");
        Members.executable(members.home(0).resolve("bin/ln"), "#!/bin/sh\nexit 1\n");
        members.set(0, "saved");
        members.runText(
                0,
                "redis-cli -p %d --rdb - >%s"
                        .formatted(members.release().redis().ports().plain(), dump()));
        members.set(0, "later");

        release.redisha(0, "restore --yes --from " + dump());
        assertAllHave("saved");

        // From here on, Redis starts from a copy of the dump.
        members.addConfig(0, "appendonly yes");
        members.set(0, "later");
        release.redisha(0, "restore --yes --from " + dump());
        assertAllHave("saved");

        Files.writeString(dump(), "REDIS0009" + END, ISO_8859_1);
        assertThat(release.redisha(0, "restore --yes --from " + dump())).contains("has 0 keys");
    }

    @Test
    void the_runbook_restores_the_dump_that_it_has_fetched() throws IOException {
        start(1, Shell.BUSYBOX, "");
        members.set(0, "saved");
        followRunbook("member \\$FROM eval .*");
        members.set(0, "later");

        followRunbook("kube exec -i .*\\n *submit .*");

        Await.until("the restore has ended", () -> {
            members.restartEndedRedis();
            return members.said("guard", 0).matches("(?s).*restore: (done|failed|stuck).*");
        });
        assertAllHave("saved");
    }

    @Test
    void the_runbook_replaces_the_damaged_only_copy_with_a_backup_and_keeps_its_files() throws IOException {
        start(1, Shell.BUSYBOX, "");
        members.set(0, "saved");
        followRunbook("member \\$FROM eval .*");
        members.crash(0);
        Files.writeString(members.data(0).resolve("appendonlydir/appendonly.aof.manifest"), "spoiled\n");
        members.start(0);
        Await.containing("is damaged, and no member has a sound copy", () -> {
            members.restartEndedRedis();
            return members.said("guard", 0);
        });

        String said = followRunbook("member \\$N .*mktemp.*\\n *kube exec -i .*");
        members.crash(0);
        members.startLevel();

        assertThat(said).startsWith(Files.size(dump()) + " ");
        assertAllHave("saved");
        assertThat(members.runText(0, "cat /data/damaged.*/appendonlydir/*.manifest")
                        .output())
                .contains("spoiled");
    }

    @Test
    void what_redis_cannot_load_or_does_not_load_leaves_the_data() throws IOException {
        start(1, Shell.BASH, "");
        members.set(0, "saved");
        release.redisha(0, "backup --to " + dump());
        members.set(0, "later");

        // Valkey's checker accepts every version.
        Path checker = Files.writeString(members.home(0).resolve("bin/redis-check-rdb"), "#!/bin/sh\n");
        assertThat(checker.toFile().setExecutable(true)).isTrue();
        assertThat(refusal("REDIS0099" + END)).contains("(REDIS0099)", "Nothing was changed");
        Files.delete(checker);
        // Only Redis finds out that it has no database 63.
        assertThat(refusal("REDIS0009\376\077" + END)).contains("keeps its data", "did not start with the dump");
        assertAllHave("later");

        Path server = members.home(0).resolve("bin/redis-server");
        String onceWithoutFiles =
                "if [ -e /data/restore/rollback ] && mkdir /data/conf/once; then rm /data/*.aof /data/*.rdb; fi";
        Files.writeString(
                server, Files.readString(server).replace("exec ", members.local(0, onceWithoutFiles) + "\nexec "));
        assertThat(release.redisha(2, "restore --yes --from " + dump())).contains("keeps its data", "loaded no key");
        assertAllHave("later");

        members.askRedis(0, "CONFIG", "SET", "dbfilename", "other.rdb");
        assertThat(release.redisha(2, "restore --yes --from " + dump())).contains("keeps its data", "dbfilename");
    }

    @Test
    @Tag("gate")
    void nothing_is_replaced_without_a_yes_or_without_room_for_the_dump() throws IOException {
        startWithoutGuards(1);
        members.set(0, "saved");
        release.redisha(0, "backup --to " + dump());
        String restore = "restore --from " + dump();

        assertThat(release.redisha(2, restore)).contains("Give --yes");
        members.askRedis(0, "CONFIG", "SET", "maxmemory-policy", "noeviction", "maxmemory", "100kb");
        assertThat(release.redisha(2, restore)).contains("Raise redis.config.maxmemory");
        members.askRedis(0, "CONFIG", "SET", "maxmemory", "0");
        Members.executable(members.home(0).resolve("bin/df"), "#!/bin/sh\necho disk 100 99 1 99% /data\n");
        assertThat(release.redisha(2, restore)).contains("Enlarge the volume");

        assertThat(members.data(0).resolve("conf/restore")).doesNotExist();
    }

    @Test
    void append_only_files_that_a_replica_has_set_aside_are_reported_until_they_are_restored() throws IOException {
        start(3, Shell.BUSYBOX, "");
        members.askRedis(0, "SET", "in-base", "1");
        members.askRedis(0, "BGREWRITEAOF");
        Await.containing("aof_rewrites:1", () -> members.askRedis(0, "INFO", "persistence"));
        Await.containing("aof_rewrite_in_progress:0", () -> members.askRedis(0, "INFO", "persistence"));
        members.askRedis(0, "CONFIG", "SET", "appendfsync", "always");
        members.set(0, "aside", 1, 2);
        members.askRedis(0, "CONFIG", "SET", "appendfsync", "everysec");
        for (int index : new int[] {1, 2}) {
            Path copy = Files.createDirectories(members.data(index).resolve("set-aside/" + COPY));
            Members.copy(members.data(0).resolve("appendonlydir"), copy.resolve("appendonlydir"));
        }
        Path copy = members.data(2).resolve("set-aside/" + COPY);
        // As a power cut leaves it.
        Files.writeString(
                copy.resolve("appendonlydir/appendonly.aof.2.incr.aof"), "*3\r\n$3\r\nSE", StandardOpenOption.APPEND);
        members.askRedis(0, "DEL", "in-base");
        members.set(0, "later", 1, 2);

        String restore = "--from-backup " + COPY + " --member cache-server-2";
        Files.writeString(copy.resolve("facts"), "written=1800000000\n");
        assertThat(release.redisha(1, "status"))
                .containsSubsequence("(data-set-aside)", "kB)", "2027-01-15T08:00:00Z", " tar ", " rm ", restore);
        Await.containing("errorstat_SETASIDE", () -> members.askRedis(2, "INFO", "errorstats"));
        assertThat(members.askRedis(0, "INFO", "errorstats")).doesNotContain("SETASIDE");
        assertThat(release.redisha(0, "backup --list")).containsPattern(COPY + " .* cache-server-2");
        assertThat(release.redisha(2, "restore --yes --from-backup " + COPY)).contains("Choose one with --member");

        assertThat(release.redisha(0, "restore --yes " + restore)).contains("has 2 keys");

        assertAllHave("aside");
        assertThat(release.redisha(1, "status")).contains("(copy-kept)").doesNotContain(restore);
    }

    @Test
    void what_a_released_version_has_set_aside_is_restored_once_it_is_repaired() throws IOException {
        start(1, Shell.DASH, "");
        Path file = Files.createDirectories(members.data(0).resolve("damaged/20260101T000000Z"))
                .resolve("appendonly.aof");
        String sound = "*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$3\r\nold\r\n";
        String restore = "restore --yes --from-backup 20260101T000000Z-damaged";

        Files.writeString(file, sound + "garbage\r\n" + sound);
        assertThat(release.redisha(2, restore)).contains("redis-check-aof --fix");

        Files.writeString(file, sound);
        release.redisha(0, restore);
        assertAllHave("old");
        assertThat(file).hasContent(sound);
    }

    @Test
    void append_only_files_from_before_a_time_without_them_do_not_win() throws IOException {
        start(1, Shell.BUSYBOX, "");
        members.set(0, "first");
        restartWith("appendonly no");
        members.set(0, "second");

        restartWith("appendonly yes");

        assertAllHave("second");
    }

    private void restartWith(String line) throws IOException {
        members.stop(0);
        members.addConfig(0, line);
        members.startLevel();
    }

    private void start(int replicas, Shell shell, String config) throws IOException {
        release = new MembersInCluster(folder, new TestValues().with("replicas: " + replicas), shell);
        members = release.members;
        for (int index : members.release().indexes()) {
            members.addConfig(index, "enable-protected-configs yes\n" + config);
        }
        members.startLevel();
    }

    private void startWithoutGuards(int replicas) throws IOException {
        release = new MembersInCluster(folder, new TestValues().with("replicas: " + replicas), Shell.BUSYBOX);
        members = release.members;
        release.startWithoutGuards();
    }

    /** Runs the command of the runbook that matches, with the guard's container in the place of kubectl. */
    private String followRunbook(String pattern) throws IOException {
        Matcher command = Pattern.compile(pattern).matcher(Files.readString(Path.of("docs/runbook.md")));
        assertThat(command.find()).as(pattern).isTrue();
        String setup =
                """
                N=0 FROM=0 KIND=dump FILE='%s'
                filename() { echo $FILE; }
                kube() { while [ "$1" != -- ]; do shift; done; shift; "$@"; }
                member() { . /readonly-config/settings.sh; . /readonly-config/connect.sh; shift; "$@"; }
                """
                        .formatted(dump());
        var outcome = members.exec("guard", 0, "sh", "-c", setup + command.group());
        assertThat(outcome.code()).as(outcome.output()).isZero();
        return outcome.output();
    }

    private Path dump() {
        return folder.resolve("dump.rdb");
    }

    private String refusal(String bytes) throws IOException {
        return release.redisha(
                2, "restore --yes --from " + Files.writeString(folder.resolve("bad.rdb"), bytes, ISO_8859_1));
    }

    private void assertAllHave(String value) {
        assertThat(members.release().indexes()).allSatisfy(index -> assertThat(members.askRedis(index, "GET", "key"))
                .isEqualTo(value));
    }
}
