package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Await;

/** Two releases with the same group name that name each other, and change sides. */
@Tag("servers")
class StandbyPairTest {
    @TempDir
    Path folder;

    private Side east;
    private Side west;

    private void start(Shell shell, String password) throws IOException {
        east = new Side(folder.resolve("east"), "standby: {startAs: source}", shell, password);
        west = new Side(folder.resolve("west"), "standby: {startAs: standby}", shell, password);
        east.name(west);
        west.name(east);
        east.start();
        east.set("first");
        west.start();
        west.awaitCopy("first");
        Await.containing(" user=standby:", () -> String.join("\n", east.askAll("CLIENT", "LIST", "TYPE", "replica")));
    }

    @AfterEach
    void stop() {
        east.close();
        west.close();
    }

    @Test
    void a_planned_switch_loses_no_write_in_either_direction() throws IOException {
        start(Shell.BUSYBOX, "a 'secret' word");
        east.members().failOver();
        west.set("second");
        west.awaitCopy("second");
        assertThat(west.members().askSentinel(0, "SENTINEL", "MASTER", "mymaster"))
                .contains("num-other-sentinels\n2", "config-epoch\n0");

        switchUnderWrites(east, west, "there");
        switchUnderWrites(west, east, "back");

        // The values of both still say takeOver: 1.
        west.restart();
        west.set("last");
        west.awaitCopy("last");
        assertThat(west.masters()).isZero();
        for (int index = 0; index < 3; index++) {
            assertThat(east.setAside(index) + west.setAside(index)).isEmpty();
        }
    }

    private static void switchUnderWrites(Side from, Side to, String list) throws IOException {
        AtomicBoolean writes = new AtomicBoolean(true);
        CompletableFuture<List<String>> writer = CompletableFuture.supplyAsync(
                () -> {
                    List<String> acknowledged = new ArrayList<>();
                    for (int i = 0; writes.get(); i++) {
                        if ((i % 2 == 0 ? from : to)
                                .proxy()
                                .ask("RPUSH", list, "" + i)
                                .matches("\\d+")) {
                            acknowledged.add("" + i);
                        }
                        LockSupport.parkNanos(5_000_000);
                    }
                    return acknowledged;
                },
                Await.OWN_THREAD);
        try {
            Await.seen("1", () -> from.proxy().ask("EXISTS", list));
            to.update("standby: {takeOver: 1}");
            to.awaitSource();
            from.set(list);
            from.awaitCopy(list);
        } finally {
            writes.set(false);
        }
        List<String> acknowledged = Await.result("the writer has ended", writer);
        assertThat(to.members()
                        .askRedis(to.members().masterIndex(), "LRANGE", list, "0", "-1")
                        .lines())
                .containsAll(acknowledged);
        assertThat(from.masters()).isZero();
    }

    @Test
    void a_replica_of_the_old_source_takes_no_write_if_it_is_promoted_before_its_guard_acts() throws IOException {
        start(Shell.BASH, null);
        Await.containing("side=source", () -> east.members().askRedis(1, "CONFIG", "GET", "proc-title-template"));
        east.members().kill("guard", 1);
        west.update("standby: {takeOver: 1}");
        Await.seen(1L, west::masters);

        east.members().askRedis(1, "REPLICAOF", "NO", "ONE");

        assertThat(east.members().askRedis(1, "SET", "key", "late")).startsWith("NOREPLICAS");
    }

    @Test
    void after_a_disaster_the_old_source_sets_aside_what_only_it_has() throws IOException {
        start(Shell.DASH, null);
        west.crash();
        east.members().set(0, "only in the east", 1, 2);
        east.crash();
        west.members().startAll();
        west.update("standby: {takeOver: 1}");
        west.awaitSource();
        assertThat(west.keys()).containsOnly("first");

        east.members().startAll();

        east.set("after");
        east.awaitCopy("after");
        assertThat(west.proxy().ask("GET", "key")).isEqualTo("after");
        for (int index = 0; index < 3; index++) {
            assertThat(east.members().said("guard", index)).doesNotContain("starts as master");
            assertThat(east.setAside(index)).contains("only in the east");
        }
    }

    @Test
    void a_source_that_restarts_is_copied_and_one_that_is_installed_anew_is_not() throws IOException {
        start(Shell.BUSYBOX, null);
        // The second start skips a branch without writes.
        east.restart();
        west.awaitLine(
                "side",
                Members.read(east.members().data(0).resolve("conf/history")).split(",")[0]);
        east.restart();
        east.set("second");
        west.awaitCopy("second");

        east.crash();
        List.of(0, 1, 2).forEach(east.members()::emptyDisk);
        east.members().startAll();
        west.awaitLine("conf/waiting", "has come back empty");
        east.members().set(0, "unrelated", 1, 2);
        west.awaitLine("conf/waiting", "is not known to have the data");
        assertThat(west.keys()).containsOnly("second");

        west.update("standby: {takeOver: 1}");
        west.awaitLine("conf/waiting", "serves keys that the standby has not copied");
        east.set("still serves");
        assertThat(west.masters()).isZero();
    }
}
