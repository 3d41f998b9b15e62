package redisha.pod;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;
import redisha.support.FreePorts;

/** Dumps of real members, by {@code redisha backup} and by the Job. */
@Tag("servers")
class BackupTest {
    @TempDir
    Path folder;

    @Test
    void a_named_member_is_saved_with_two_masters_and_without_its_master() throws IOException {
        try (MembersInCluster release = new MembersInCluster(folder, new TestValues(), Shell.DASH)) {
            Members members = release.members;
            release.startWithoutGuards();
            members.set(1, "astray");
            members.askRedis(2, "SAVE");
            members.set(2, "cut off");
            members.askRedis(2, "REPLICAOF", members.address(0), "" + FreePorts.next());

            assertThat(release.redisha(2, "backup --to " + folder.resolve("0"))).contains("are masters", "--member");
            assertThat(release.redisha(2, "backup --member cache-1 --to " + folder.resolve("0")))
                    .contains("Its members are cache-server-0");
            release.redisha(0, "backup --member cache-server-1 --to " + folder.resolve("1"));
            release.redisha(0, "backup --member cache-server-2 --to " + folder.resolve("2"));

            assertThat(folder.resolve("1")).content(ISO_8859_1).contains("astray");
            assertThat(folder.resolve("2")).content(ISO_8859_1).contains("cut off");
            assertThat(release.redisha(2, "restore --from " + folder.resolve("1")))
                    .contains("are masters", "Nothing was changed");
        }
    }

    @Test
    void a_named_member_that_has_copied_nothing_gives_no_empty_dump() throws IOException {
        try (MembersInCluster release =
                new MembersInCluster(folder, new TestValues().with("replicas: 2"), Shell.DASH)) {
            Members members = release.members;
            members.addConfig(1, "replicaof " + members.address(0) + " " + FreePorts.next());
            release.startWithoutGuards();

            assertThat(release.redisha(2, "backup --member cache-server-1 --to " + folder.resolve("1")))
                    .contains("cache-server-1 has no keys, and has not copied its master yet");

            assertThat(folder.resolve("1")).doesNotExist();
            assertThat(release.redisha(0, "backup --member cache-server-0 --to " + folder.resolve("0")))
                    .contains("0 keys");
        }
    }

    @Test
    void a_replica_that_has_rejected_a_command_is_not_saved() throws IOException {
        try (MembersInCluster release =
                new MembersInCluster(folder, new TestValues().with("replicas: 2"), Shell.DASH)) {
            Members members = release.members;
            int port = members.release().redis().ports().plain();
            members.addConfig(1, "databases 2\nreplicaof " + members.address(0) + " " + port);
            release.startWithoutGuards();
            members.set(0, "value", 1);
            assertThat(release.redisha(0, "backup --to " + folder.resolve("0"))).contains("from the replica");
            try (Wire client = new Wire(members.address(0), port)) {
                client.send("SELECT", "9");
                client.send("SET", "key", "of database 9");
            }
            Await.containing("unexpected_error_replies:1", () -> members.askRedis(1, "INFO", "stats"));

            assertThat(release.redisha(0, "backup --to " + folder.resolve("1"))).contains("from the master");
        }
    }

    @Test
    void the_job_copies_a_replica_also_behind_a_sidecar_and_when_redis_cli_gets_no_dump() throws IOException {
        TestValues values =
                new TestValues().withSlowSentinels().with("backup: {enabled: true, existingClaim: backups}");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "pass \"word", "other");
                ServerSocket redis = new ServerSocket();
                ServerSocket sentinel = new ServerSocket()) {
            members.startAll();
            members.set(0, "value", 1, 2);
            members.crash(2);
            Await.seen("", () -> members.askRedis(2, "PING") + members.askSentinel(2, "PING"));
            acceptAndClose(
                    redis, members.address(2), members.release().redis().ports().plain());
            acceptAndClose(
                    sentinel,
                    members.address(2),
                    members.release().sentinel().ports().plain());
            // The pod of the Job has no volume of a member, and is none.
            Members.delete(members.data(2));
            Members.delete(members.home(2).resolve("run"));
            Files.writeString(members.home(2).resolve("hostname"), "cache-backup-29012345-x7k2p\n");
            Path script = members.home(2).resolve("readonly-config/backup.sh");
            assertThat(script).content().contains("/scratch");
            Files.writeString(script, Files.readString(script).replace("/scratch", folder.toString()));

            Members.Outcome job = members.runText(2, "sh /readonly-config/backup.sh dump");

            assertThat(job.code()).as(job.output()).isZero();
            assertThat(job.output()).contains("dump of cache-announce-1");
            assertThat(folder.resolve("dump.rdb")).content(ISO_8859_1).contains("value");

            // So Valkey 9.1 answers a client once a hash field has an expiry.
            members.beforeCli(2, "case $* in *--rdb*) exit 1 ;; esac");
            members.set(0, "later", 1);
            job = members.runText(2, "sh /readonly-config/backup.sh dump");

            assertThat(job.code()).as(job.output()).isZero();
            assertThat(folder.resolve("dump.rdb")).content(ISO_8859_1).contains("later");
        }
    }

    private static void acceptAndClose(ServerSocket sidecar, String address, int port) throws IOException {
        sidecar.setReuseAddress(true);
        sidecar.bind(new InetSocketAddress(address, port));
        CompletableFuture.runAsync(
                () -> {
                    try {
                        while (!sidecar.isClosed()) {
                            sidecar.accept().close();
                        }
                    } catch (IOException e) {
                        // The test has ended.
                    }
                },
                task -> new Thread(task).start());
    }
}
