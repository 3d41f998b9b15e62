package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;
import redisha.support.FreePorts;
import redisha.support.Programs;

/** The standby of a plain Redis: it keeps its data, and takes over only when it is told to. */
@Tag("servers")
class StandbyTest {
    private static final String HOST = "127.0.0.20";

    @TempDir
    Path folder;

    private final int port = FreePorts.next();
    private Process source;
    private Side standby;
    private Members members;

    @BeforeEach
    void startBoth() throws IOException {
        startEmptySource();
        source("SET", "key", "first");
        standby = new Side(
                folder,
                "standby: {enabled: true, takeOver: 4, host: " + HOST + ", port: " + port + "}",
                Shell.BUSYBOX,
                null);
        members = standby.members();
        standby.start();
        standby.awaitCopy("first");
    }

    @AfterEach
    void stopBoth() {
        loseSource();
        standby.close();
    }

    private void startEmptySource() throws IOException {
        source = new ProcessBuilder(
                        Programs.path("redis-server").toString(),
                        "--bind",
                        HOST,
                        "--port",
                        "" + port,
                        "--repl-diskless-sync-delay",
                        "0")
                .directory(Files.createTempDirectory(folder, "source").toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Await.seen("PONG", () -> source("PING"));
    }

    private void loseSource() {
        Await.exitCode("the source", source.destroyForcibly());
    }

    private String source(String... command) {
        return Wire.ask(HOST, port, null, command);
    }

    private int memberThatCopiesTheSource() {
        Await.containing("connected_slaves:1", () -> source("INFO", "replication"));
        return standby.askAll("ROLE").stream()
                .map(role -> role.contains(HOST))
                .toList()
                .indexOf(true);
    }

    /** The guard dies when it has blocked the source: its next call of redis-cli hangs until then. */
    private void killGuardAfterBlock(int index) throws IOException {
        Path trap = Files.createFile(folder.resolve("trap"));
        members.beforeCli(
                index,
                "if [ -e %s ] && %s -h %s -p %d config get min-replicas-to-write </dev/null | grep -qx 1000; then sleep 600; fi"
                        .formatted(trap, Programs.path("redis-cli"), HOST, port));
        source("SET", "key", "last");
        standby.update("standby: {takeOver: 5}");
        Await.containing("NOREPLICAS", () -> source("SET", "key", "last"));
        members.kill("guard", index);
        Files.delete(trap);
    }

    @Test
    void a_switch_that_fails_leaves_the_source_as_it_was_although_the_guard_is_killed() throws IOException {
        source("CONFIG", "SET", "min-replicas-max-lag", "0", "min-replicas-to-write", "2");
        int first = memberThatCopiesTheSource();
        killGuardAfterBlock(first);

        source("ACL", "SETUSER", "default", "-psync", "-sync");
        source("CLIENT", "KILL", "TYPE", "replica");
        members.guard(first);

        members.awaitSaid("guard", first, "has its own min-replicas settings");
        assertThat(source("SET", "key", "later")).isEqualTo("OK");
        assertThat(source("CONFIG", "GET", "min-replicas-*")).contains("max-lag\n0", "to-write\n2");
        assertThat(standby.masters()).isZero();
    }

    @Test
    void a_guard_that_is_killed_during_a_switch_finishes_it_with_the_last_write() throws IOException {
        int first = memberThatCopiesTheSource();
        killGuardAfterBlock(first);

        members.guard(first);

        standby.awaitSource();
        assertThat(standby.keys()).containsOnly("last");
        assertThat(source("SET", "key", "late")).startsWith("NOREPLICAS");
    }

    @Test
    void an_order_that_is_withdrawn_while_no_pod_runs_is_used_up() throws IOException {
        source("ACL", "SETUSER", "default", "-config");
        standby.update("standby: {takeOver: 5}");
        standby.awaitLine("conf/waiting", "does not let this release block");
        standby.crash();

        standby.update("standby: {takeOver: 4}");
        members.startAll();
        standby.awaitCopy("first");

        for (int index = 0; index < 3; index++) {
            assertThat(members.data(index).resolve("side")).content().contains("used=5");
        }
    }

    @Test
    void it_keeps_its_data_when_the_source_is_gone_empty_or_unrelated() throws IOException {
        loseSource();
        standby.awaitLine("conf/waiting", "does not answer");
        startEmptySource();
        standby.awaitLine("conf/waiting", "has come back empty");
        // As Redis does by itself, before its guard has noticed the lost link.
        Await.containing("redisha-standby-waits", () -> {
            standby.askAll("REPLICAOF", HOST, "" + port);
            return source("ACL", "LOG");
        });
        Await.until("the guards have ended those tries", () -> standby.askAll("ROLE").stream()
                .noneMatch(role -> role.contains(HOST)));
        Await.seen("503", () -> standby.proxy().status("/readyz"));
        assertThat(standby.keys()).containsOnly("first");

        source("SET", "key", "unrelated");
        standby.restart();
        standby.awaitLine("conf/waiting", "is not known to have the data");
        assertThat(standby.keys()).containsOnly("first");
        assertThat(standby.masters()).isZero();
        assertThat(source("INFO", "stats")).contains("sync_full:0");

        for (int index = 0; index < 3; index++) {
            Files.createFile(members.data(index).resolve("conf/accept-source"));
        }
        standby.awaitCopy("unrelated");
    }

    @Test
    void forgotten_values_a_rollback_and_a_restart_change_no_role() throws IOException {
        standby.update("standby: {enabled: false}");
        standby.crash();
        members.start(0, 1, 2);
        standby.awaitLine("conf/waiting", "the values lack standby.enabled");
        assertThat(standby.masters()).isZero();

        standby.update("standby: {enabled: true, takeOver: 3}");
        standby.restart();
        standby.update("standby: {takeOver: 4}");
        standby.set("second");
        standby.awaitCopy("second");
        assertThat(source("GET", "key")).isEqualTo("second");
        assertThat(standby.masters()).isZero();

        standby.update("standby: {takeOver: 5}");
        standby.awaitSource();
        assertThat(source("SET", "key", "late")).startsWith("NOREPLICAS");
        for (String earlier : List.of("takeOver: 4", "enabled: false")) {
            standby.set(earlier);
            Await.seen(List.of(earlier, earlier, earlier), standby::keys);
            standby.update("standby: {" + earlier + "}");
            standby.restart();
            assertThat(standby.masters()).isOne();
            assertThat(standby.keys()).containsOnly(earlier);
        }
        assertThat(standby.setAside(0) + standby.setAside(1) + standby.setAside(2))
                .isEmpty();
    }

    @Test
    void the_copy_outlives_its_first_member_and_the_best_one_takes_over() throws IOException {
        int first = memberThatCopiesTheSource();
        members.crash(first);
        source("SET", "key", "second");
        Await.seen(2L, () -> standby.keys().stream().filter("second"::equals).count());
        loseSource();
        members.emptyDisk(first);
        members.start(first);
        members.awaitReady(first);

        Files.createFile(members.data(first).resolve("conf/take-over"));

        standby.awaitSource();
        assertThat(standby.keys()).containsOnly("second");
        startEmptySource();
        Await.containing("NOREPLICAS", () -> source("SET", "key", "late"));
    }

    @Test
    void a_promotion_closes_the_connections_to_the_source_before_the_other_guards_notice() throws IOException {
        int first = memberThatCopiesTheSource();
        List<Integer> others = Site.ALL.stream().filter(index -> index != first).toList();
        Await.until(
                "all members show that clients may go to the source",
                () -> standby.askAll("CONFIG", "GET", "proc-title-template").stream()
                        .allMatch(title -> title.contains(" forwards=yes")));
        Await.containing("leads to the source", () -> standby.proxy().page("/readyz"));
        others.forEach(index -> members.signal("STOP", "guard", index));

        // HAProxy takes its three servers for the source in turn.
        try (Wire one = forwardedClient();
                Wire two = forwardedClient();
                Wire three = forwardedClient()) {
            standby.update("standby: {host: '', takeOver: 5}", first);
            Await.seen(1L, standby::masters);

            Await.seen(0L, () -> Stream.of(one, two, three).filter(Wire::isOpen).count());
        }
    }

    private Wire forwardedClient() throws IOException {
        Wire client = new Wire("127.0.0.1", standby.proxy().port());
        assertThat(client.send("ROLE")).startsWith("master");
        return client;
    }

    /** As after a power cut, the record of member 1 has the last write and its files do not. Its address wins a tie. */
    private void loseSourceAndLastWriteOfOneMember() throws IOException {
        standby.awaitLine("in-sync", "whole=yes");
        source("SET", "key", "second");
        standby.awaitCopy("second");
        loseSource();
        standby.awaitLine("conf/waiting", "does not answer");
        String offset =
                members.askRedis(1, "INFO", "replication").replaceAll("(?s).*master_repl_offset:(\\d+).*", "$1");
        standby.awaitLine("in-sync", "marks=" + offset + ":");
        members.awaitAppended(1);
        members.crash(1);
        try (var files = Files.newDirectoryStream(members.data(1).resolve("appendonlydir"), "*.incr.aof")) {
            for (Path file : files) {
                String commands = Files.readString(file);
                Files.writeString(file, commands.substring(0, commands.lastIndexOf("*3")));
            }
        }
        members.start(1);
        members.awaitReady(1);
        assertThat(standby.keys()).containsExactly("second", "first", "second");
    }

    @Test
    void a_member_whose_files_have_lost_their_end_is_not_promoted_before_a_whole_copy() throws IOException {
        loseSourceAndLastWriteOfOneMember();

        standby.update("standby: {host: '', takeOver: 5}");

        standby.awaitSource();
        Await.seen(List.of("second", "second", "second"), standby::keys);
        assertThat(standby.setAside(0) + standby.setAside(1) + standby.setAside(2))
                .isEmpty();
    }

    @Test
    void a_dump_from_before_a_failover_of_the_source_is_not_promoted_before_a_later_copy() throws IOException {
        standby.crash();
        for (int index = 0; index < 3; index++) {
            members.emptyDisk(index);
        }
        standby.update("redis: {config: {appendonly: 'no'}}");
        members.startAll();
        standby.awaitCopy("first");
        source("SET", "key", "saved");
        standby.awaitCopy("saved");
        assertThat(members.askRedis(1, "SAVE")).isEqualTo("OK");
        source("REPLICAOF", "localhost", "0");
        source("REPLICAOF", "NO", "ONE");
        source("SET", "key", "second");
        standby.awaitCopy("second");
        standby.awaitLine(
                "side", source("INFO", "replication").replaceAll("(?s).*master_replid:(\\w+).*", "stream=$1"));
        loseSource();
        members.crash(1);
        members.start(1);
        members.awaitReady(1);
        assertThat(standby.keys()).containsExactly("second", "saved", "second");

        standby.update("standby: {host: '', takeOver: 5}");

        standby.awaitLine("side", "side=source");
        Await.until("all members have one value", () -> {
            members.restartEndedRedis();
            return standby.keys().stream().distinct().count() == 1;
        });
        assertThat(standby.keys()).containsOnly("second");
    }

    @Test
    void a_member_that_can_do_less_than_the_promoted_one_holds_up_a_rollout() throws IOException {
        members.addConfig(2, "rename-command APPEND \"\"");
        standby.restart();
        source("SET", "key", "second");
        standby.awaitCopy("second");
        source("APPEND", "key", " part");
        members.awaitSaid("guard", 2, "has rejected a command");

        standby.update("standby: {host: '', takeOver: 5}");

        members.awaitSaid("guard", 2, "It stays unready");
        members.awaitReady(0, 1);
        assertThat(members.data(2).resolve("conf/ready")).doesNotExist();
        assertThat(standby.keys()).containsExactly("second part", "second part", "second");
    }

    @Test
    void a_rejected_command_holds_up_a_switch_and_a_rehearsal_leaves_the_source_alone() throws IOException {
        // The members are then younger than the source, like the new pods of a rollout.
        standby.restart();
        source("SET", "key", "second");
        standby.awaitCopy("second");
        source("FLUSHALL");
        standby.awaitLine("conf/side-note", "diverged=yes");
        standby.update("standby: {takeOver: 5}");
        standby.awaitLine("conf/waiting", "has rejected commands");

        standby.update("standby: {host: '', takeOver: 6}");
        standby.awaitLine("side", "side=source");
        Await.seen(1L, standby::masters);

        standby.update("standby: {host: " + HOST + "}");
        Await.until("all members raise the alert", () -> standby.askAll("INFO", "errorstats").stream()
                .allMatch(errors -> errors.contains("TWOSOURCES")));
        assertThat(source("SET", "key", "still open")).isEqualTo("OK");

        standby.set("promoted");
        Await.seen(List.of("promoted", "promoted", "promoted"), standby::keys);
        standby.awaitSource();
        assertThat(standby.setAside(0) + standby.setAside(1) + standby.setAside(2))
                .isEmpty();
    }
}
