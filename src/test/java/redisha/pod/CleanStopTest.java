package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;

/** All members stop while their append-only files lack what they have in memory. */
@Tag("servers")
class CleanStopTest {
    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @Test
    void writes_survive_that_only_members_without_finished_files_have_and_those_are_not_ready() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", null)) {
            members.startLevel();
            members.set(0, "before", 1, 2);
            for (int replica : List.of(1, 2)) {
                members.stop(replica);
                members.addConfig(replica, "rdb-key-save-delay 600000000");
                members.start(replica);
                members.awaitSaid("redis", replica, "Background append only file rewriting started");
                // The rewrite keeps its delay, and the last dump has none.
                members.askRedis(replica, "CONFIG", "SET", "rdb-key-save-delay", "0");
                members.addConfig(replica, "rdb-key-save-delay 0");
            }
            members.crash(0);
            members.awaitMasterOtherThan(0);
            assertThat(members.askRedis(members.masterIndex(), "SET", "key", "after"))
                    .isEqualTo("OK");
            List<String> reasons = IntStream.of(1, 2)
                    .mapToObj(index -> members.said("guard", index))
                    .toList();

            stopTogether(members, 1, 2);
            members.startAll();

            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("after");
            assertThat(members.data(0).resolve("set-aside")).doesNotExist();
            assertThat(reasons).allMatch(log -> log.contains("first append-only files"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicas: 3", "{replicas: 1, redis: {config: {save: '\"\"'}}}"})
    void writes_survive_that_follow_config_set_appendonly_no(String release) throws IOException {
        try (Members members = new Members(folder, values.with(release), Shell.DASH)) {
            int[] all = IntStream.range(0, members.release().replicas()).toArray();
            members.startLevel();
            members.set(0, "before", all);
            IntStream.of(all).forEach(index -> configure(members, index, "appendonly no"));
            assertThat(members.askRedis(0, "SET", "key", "after")).isEqualTo("OK");

            stopTogether(members, all);
            members.startAll();

            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("after");
        }
    }

    /** A master that stops at the same time may have chosen it just before. No record would tell of its writes. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_replica_that_is_promoted_after_its_guard_has_stopped_takes_no_write(boolean isBusy) throws IOException {
        values.withSlowSentinels().with("redis: {config: {lua-time-limit: 100}}");
        try (Members members = new Members(folder, values.with("replicas: 2"), Shell.BUSYBOX)) {
            members.startLevel();
            members.set(0, "before", 1);
            Supplier<String> needed = () -> members.askRedis(1, "CONFIG", "GET", "min-replicas-to-write");
            String configured = needed.get();
            members.kill("guard", 0);
            if (isBusy) {
                stopGuardDuringScript(members);
            } else {
                configure(members, 1, "min-replicas-max-lag 0");
                members.terminate("guard", 1);
            }

            assertThat(members.askRedis(0, "FAILOVER")).isEqualTo("OK");
            Await.containing("state=online", () -> members.askRedis(1, "INFO", "replication"));

            assertThat(members.askRedis(1, "SET", "key", "after")).contains("NOREPLICAS");

            // The first try of the next guard to put the setting back gets no answer.
            members.beforeCli(
                    1,
                    "case $* in *'config set min-replicas-to-write 0') mkdir %s/asked 2>/dev/null && exit 1 ;; esac"
                            .formatted(folder));
            members.guard(0);
            members.guard(1);

            Await.until("the guard has put the setting back", () -> needed.get().equals(configured));
            assertThat(folder.resolve("asked")).exists();
        }
    }

    @Test
    void a_master_that_has_not_yet_noted_its_role_does_so_at_its_end() throws IOException {
        values.with("{replicas: 1, splitBrainDetection: {interval: 600}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            Path note = members.data(0).resolve("last-master");
            members.startAll();
            Await.until("the guard has noted the master", () -> Files.exists(note));
            Files.delete(note);

            members.stop(0);

            assertThat(note).content().endsWith(" cache-announce-0\n");
        }
    }

    private static void stopGuardDuringScript(Members members) {
        CompletableFuture.runAsync(() -> members.askRedis(1, "EVAL", "while true do end", "0"), Await.OWN_THREAD);
        Await.containing("BUSY", () -> members.askRedis(1, "PING"));
        members.signal("TERM", "guard", 1);
        Await.until(
                "the guard has ended or waits for Redis",
                () -> !members.runs("guard", 1) || members.said("guard", 1).contains("before it ends"));
        assertThat(members.askRedis(1, "SCRIPT", "KILL")).isEqualTo("OK");
        assertThat(members.exitCode("guard", 1)).isZero();
    }

    private static void configure(Members members, int index, String... settings) {
        for (String setting : settings) {
            assertThat(members.askRedis(index, ("CONFIG SET " + setting).split(" ")))
                    .isEqualTo("OK");
        }
    }

    private static void stopTogether(Members members, int... indexes) {
        IntStream.of(indexes)
                .mapToObj(index ->
                        CompletableFuture.runAsync(() -> members.stop(index), work -> new Thread(work).start()))
                .toList()
                .forEach(stop -> Await.result("the pod has stopped", stop));
    }
}
