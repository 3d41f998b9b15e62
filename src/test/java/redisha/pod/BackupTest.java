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

/** The Job of a scheduled backup, with real members. */
@Tag("servers")
class BackupTest {
    @TempDir
    Path folder;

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
