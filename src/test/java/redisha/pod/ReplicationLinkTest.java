package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import redisha.support.Await;

/** The guard ends a replication link that is dead, and none that only looks so. Member 1 copies member 0 through a relay. */
@Tag("servers")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class ReplicationLinkTest {
    private static final int BACKLOG = 1 << 20;
    /** The guard needs 5 s at most to end a dead link. */
    private static final int SILENT_SECONDS = 6;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Members members;
    private ServerSocket relay;
    private volatile Connection link;
    private List<Long> syncsBefore;

    private static final class Connection {
        private volatile boolean isDead;
        private volatile boolean isSlow;
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        TestValues values = new TestValues()
                .withSlowSentinels()
                .with("splitBrainDetection: {interval: 10}")
                .with("redis: {config: {min-replicas-to-write: 1, repl-timeout: 3600, repl-ping-replica-period: 600}}");
        members = new Members(folder, values, Shell.BUSYBOX);
        members.addConfig(0, "repl-backlog-size " + BACKLOG);
        members.startAll();
        relay = new ServerSocket(0, 0, InetAddress.getByName(members.address(0)));
        threads.submit(this::accept);
        members.askRedis(1, "REPLICAOF", members.address(0), "" + relay.getLocalPort());
    }

    @AfterAll
    void stop() throws IOException {
        members.close();
        relay.close();
        threads.shutdownNow();
    }

    @BeforeEach
    void countSyncs() {
        if (link != null) {
            link.isDead = false;
        }
        syncsBefore = syncs();
    }

    @Test
    void a_replica_replaces_a_dead_link_and_continues_its_stream() {
        link.isDead = true;

        assertNewSyncs(0, 1);
        members.awaitSaid("guard", 1, "Redis connects again");
    }

    /** The pause also holds the messages of the Sentinels. */
    @Test
    void an_idle_or_paused_master_keeps_its_links() {
        members.askRedis(0, "CLIENT", "PAUSE", "600000", "WRITE");
        awaitSilence();
        members.askRedis(0, "CLIENT", "UNPAUSE");

        assertNewSyncs(0, 0);
    }

    @Test
    void a_busy_master_keeps_its_links() {
        members.signal("STOP", "redis", 0);
        awaitSilence();
        members.signal("CONT", "redis", 0);

        assertNewSyncs(0, 0);
    }

    @Test
    void a_replica_that_wakes_behind_its_master_keeps_its_link() {
        members.signal("STOP", "redis", 1);
        write(BACKLOG / 4);
        letPass(SILENT_SECONDS);
        members.signal("CONT", "redis", 1);

        assertNewSyncs(0, 0);
    }

    @Test
    void a_large_value_may_take_long() {
        link.isSlow = true;
        String key = write(BACKLOG / 4);
        letPass(SILENT_SECONDS);
        assertThat(members.askRedis(1, "EXISTS", key)).isEqualTo("0");
        link.isSlow = false;

        assertNewSyncs(0, 0);
    }

    @Test
    void a_full_sync_may_stand_still() throws IOException {
        long keys = Long.parseLong(members.askRedis(0, "DBSIZE"));
        members.askRedis(0, "CONFIG", "SET", "rdb-key-save-delay", "" + SILENT_SECONDS * 1_000_000 / keys);
        try (Wire replica = new Wire(members.address(1), port())) {
            replica.send("MULTI");
            replica.send("REPLICAOF", "NO", "ONE");
            replica.send("REPLICAOF", members.address(0), "" + relay.getLocalPort());
            replica.send("EXEC");
        }

        assertNewSyncs(1, 0);
        members.askRedis(0, "CONFIG", "SET", "rdb-key-save-delay", "0");
    }

    @Test
    void a_link_that_the_backlog_cannot_replace_may_recover() {
        link.isDead = true;
        write(2 * BACKLOG);
        awaitSilence();
        link.isDead = false;

        assertNewSyncs(0, 0);
    }

    @Test
    void such_a_link_is_replaced_if_the_master_refuses_writes_without_it() {
        Connection dead = link;
        dead.isDead = true;
        members.signal("STOP", "redis", 2);
        try {
            String key = write(2 * BACKLOG);

            Await.seen("1", () -> members.askRedis(1, "EXISTS", key));
        } finally {
            members.signal("CONT", "redis", 2);
            dead.isDead = false;
        }
    }

    /** TCP tries again after at most as long as the outage has lasted, so the link is back within twice that time. */
    @Test
    void after_an_outage_the_link_gets_the_time_that_tcp_needs_although_writes_are_refused() throws IOException {
        Path outage = members.home(1).resolve("outage");
        members.beforeCli(
                1, "case $* in *' %s info') [ ! -e %s ] || exit 1 ;; esac".formatted(members.address(0), outage));
        Files.createFile(outage);
        link.isDead = true;
        members.signal("STOP", "redis", 2);
        try {
            write(2 * BACKLOG);
            awaitSilence();
            Files.delete(outage);
            letPass(SILENT_SECONDS);
        } finally {
            link.isDead = false;
            members.signal("CONT", "redis", 2);
        }

        assertNewSyncs(0, 0);
    }

    private void assertNewSyncs(int full, int partial) {
        syncs();
        // The guard looks a second time before it acts.
        letPass(2);
        assertThat(syncs()).containsExactly(syncsBefore.get(0) + full, syncsBefore.get(1) + partial);
    }

    /** The full and partial syncs so far, once a new write has arrived. */
    private List<Long> syncs() {
        String key = write(1);
        Await.seen("1", () -> members.askRedis(1, "EXISTS", key));
        String stats = members.askRedis(0, "INFO", "stats");
        return List.of(Records.number("sync_full:", stats), Records.number("sync_partial_ok:", stats));
    }

    private String write(int bytes) {
        String key = "key-" + members.askRedis(0, "DBSIZE");
        Await.seen("OK", () -> members.askRedis(0, "SET", key, "x".repeat(bytes)));
        return key;
    }

    private void awaitSilence() {
        Await.until("the link has been silent for long", () -> {
            String info = members.askRedis(1, "INFO", "replication");
            return Records.number("master_last_io_seconds_ago:", info) >= SILENT_SECONDS;
        });
    }

    private static void letPass(int seconds) {
        Instant end = Instant.now().plusSeconds(seconds);
        Await.until("the guard has had its time", () -> Instant.now().isAfter(end));
    }

    private int port() {
        return members.release().redis().ports().plain();
    }

    private Void accept() throws IOException {
        while (true) {
            Socket replica = relay.accept();
            Socket master = new Socket(members.address(0), port());
            // A full sync of Redis 8 has two connections.
            Connection its = link == null || link.isDead ? new Connection() : link;
            link = its;
            threads.submit(() -> pass(replica, master, its));
            threads.submit(() -> pass(master, replica, its));
        }
    }

    private static Void pass(Socket from, Socket to, Connection link) throws IOException, InterruptedException {
        byte[] bytes = new byte[1024];
        try (from;
                to) {
            for (int count = 0; count >= 0; count = from.getInputStream().read(bytes)) {
                while (link.isDead) {
                    Link.delayBy(50_000_000);
                }
                Link.delayBy(link.isSlow ? 200_000_000 : 0);
                to.getOutputStream().write(bytes, 0, count);
            }
        }
        return null;
    }
}
