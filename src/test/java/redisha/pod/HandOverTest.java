package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Await;

/** The master's pod stops while a client writes through HAProxy. */
@Tag("servers")
class HandOverTest {
    /** The commands from the pause to the last message, as patterns of the shell. */
    private static final List<String> STEPS = List.of(
            "client?pause*", "client?kill*", "failover?to*", "*:hello*[0-9][0-9]", "replicaof*", "config?rewrite");

    @TempDir
    Path folder;

    private final TestValues values = new TestValues().with("haproxy: {timeout: {check: 5s}}");

    @Test
    void the_replica_with_the_lowest_priority_takes_over_without_an_election() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.BUSYBOX, "secret", "other");
                Writes writes = new Writes(members)) {
            members.askRedis(1, "CONFIG", "SET", "replica-priority", "10");
            members.askRedis(2, "CONFIG", "RESETSTAT");

            members.stop(0);

            // Its readers are closed once, and its subscribers once.
            assertThat(members.askRedis(2, "INFO", "commandstats")).contains("cmdstat_client|kill:calls=2,");
            writes.assertAllKept();
            assertThat(members.masterIndex()).isEqualTo(1);
            Await.seen("slave of " + members.address(1), () -> members.role(2));
            assertThat(members.said("guard", 0)).contains("handed over to").doesNotContain("asked the Sentinel");
        }
    }

    /** A replica whose writes are paused answers the guard, but runs no command of its master. */
    @Test
    void a_successor_that_falls_behind_at_the_last_moment_gets_every_write_first() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.BUSYBOX);
                Writes writes = new Writes(members)) {
            Path chosen = folder.resolve("chosen");
            Path behind = folder.resolve("behind");
            beforeCommand(
                    members,
                    "case $command in failover?abort) : >%s; until [ -e %s ]; do sleep 0.1; done ;; esac"
                            .formatted(chosen, behind));

            CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> members.stop(0), Await.OWN_THREAD);
            Await.until("the guard has chosen a successor", () -> Files.exists(chosen));
            List.of(1, 2).forEach(index -> members.askRedis(index, "CLIENT", "PAUSE", "2000", "WRITE"));
            assertThat(members.askRedis(0, "SET", "key", "last")).isEqualTo("OK");
            Files.createFile(behind);
            Await.result("the pod has stopped", stop);

            writes.assertAllKept();
            assertThat(members.askRedis(members.masterIndex(), "GET", "key")).isEqualTo("last");
        }
    }

    @Test
    void a_successor_that_stops_at_once_does_not_hand_back_to_the_stopping_master() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH)) {
            // The guard of the master gets no further than to the wait for the votes.
            Path waits = folder.resolve("waits");
            Members.executable(
                    members.home(0).resolve("bin/sleep"),
                    "#!/bin/sh\n[ $1 != 0.5 ] || [ ! -e %1$s ] || { echo yes >%1$s; set 100; }\nexec /bin/sleep $1\n"
                            .formatted(waits));
            members.startAll();
            members.beforeCli(0, "case $* in *redisha:hand-over*) : >>%s ;; esac".formatted(waits));
            members.askRedis(0, "CONFIG", "SET", "replica-priority", "1");
            members.signal("TERM", "guard", 0);
            Await.seen("yes", () -> Members.read(waits));

            members.stop(2);

            assertThat(members.role(1)).isEqualTo("master");
        }
    }

    @Test
    void a_sentinel_is_asked_when_redis_refuses_to_swap_the_roles() throws IOException {
        values.with("redis: {disableCommands: [FAILOVER]}");
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH);
                Writes writes = new Writes(members)) {
            members.stop(0);

            writes.assertAllKept();
            assertThat(members.said("guard", 0)).contains("did not take over", "asked the Sentinel", "handed over to");
        }
    }

    /** The filter stands for Sentinels that ignore every message of the guard, or only one that names another master. */
    @ParameterizedTest
    @CsvSource({"'', do not accept a message", "'.*,[1-9][0-9]*$', asked the Sentinel"})
    void no_write_is_lost_when_the_sentinels_ignore_the_message(String ignored, String said) throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH);
                Writes writes = new Writes(members)) {
            members.spoilHellos(0, ignored);

            members.stop(0);

            writes.assertAllKept();
            assertThat(members.said("guard", 0)).contains(said, "asked the Sentinel", "handed over to");
        }
    }

    @Test
    void a_hand_over_through_sentinel_closes_waiting_clients_before_they_get_an_error() throws IOException {
        values.with("redis: {quickHandOver: false}");
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.BUSYBOX);
                Writes writes = new Writes(members)) {
            // HAProxy closes its own clients, if it is quick enough.
            CompletableFuture<String> direct = CompletableFuture.supplyAsync(
                    () -> members.askRedis(0, "BLPOP", "jobs", "0"), work -> new Thread(work).start());
            Await.containing("blocked_clients:2", () -> members.askRedis(0, "INFO", "clients"));

            members.stop(0);

            writes.assertAllKept();
            assertThat(Await.result("the client has an answer", direct)).isEmpty();
        }
    }

    @Test
    void no_client_is_left_on_a_master_whose_replicas_have_gone_to_the_successor() throws IOException {
        values.with("redis: {quickHandOver: false, config: {min-replicas-to-write: 1}}");
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH);
                Writes writes = new Writes(members);
                Wire idle = new Wire(
                        members.address(0), members.release().redis().ports().plain())) {
            Path seen = folder.resolve("seen");
            // The guard is slow to change the role.
            beforeCommand(
                    members,
                    "case $command in client?kill*) until [ -e %s ]; do sleep 0.1; done ;; esac".formatted(seen));

            CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> members.stop(0), Await.OWN_THREAD);
            Await.containing("connected_slaves:0", () -> members.askRedis(0, "INFO", "replication"));

            assertThatIOException()
                    .isThrownBy(() -> assertThat(idle.send("SET", "a", "b")).isEmpty());
            Files.createFile(seen);
            Await.result("the pod has stopped", stop);
            writes.assertAllKept();
        }
    }

    @Test
    void a_replica_that_missed_the_hand_over_follows_without_waiting_for_a_sentinel() throws IOException {
        values.with("splitBrainDetection: {retryInterval: 600}");
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH);
                Writes writes = new Writes(members)) {
            beforeCommand(members, "case $command in replicaof*) continue ;; esac");

            members.stop(0);

            Await.seen("slave of " + members.address(1), () -> members.role(2));
            writes.assertAllKept();
        }
    }

    @Test
    void the_master_serves_until_a_stalled_replica_that_its_successor_needs_has_caught_up() throws IOException {
        values.with("redis: {config: {min-replicas-to-write: 1, repl-backlog-size: 1mb}}");
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH);
                Writes writes = new Writes(members)) {
            Path surveys = folder.resolve("surveys");
            members.signal("STOP", "redis", 1);
            members.askRedis(0, "EVAL", "for i = 1, 300 do redis.call('SET', 'big', ('x'):rep(100000)) end", "0");
            members.beforeCli(
                    0,
                    "case $* in *redisha:leaving*) : >%1$s ;; *%2$s) [ ! -e %1$s ] || echo x >>%1$s ;; esac"
                            .formatted(
                                    surveys,
                                    members.release().redis().ports().plain() + "' -h '" + members.address(1)));

            CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> members.stop(0), Await.OWN_THREAD);
            Await.containing("x\nx", () -> Members.read(surveys));
            writes.awaitMore();
            assertThat(members.role(0)).isEqualTo("master");
            members.signal("CONT", "redis", 1);
            Await.result("the pod has stopped", stop);

            writes.assertAllKept();
            assertThat(members.askRedis(2, "INFO", "stats")).contains("sync_full:0");
        }
    }

    /** As on a node without free processor time. The proxy goes on when the guard has asked for it twice, or has handed over. */
    @Test
    void the_roles_change_only_when_a_slow_proxy_holds_its_clients() throws IOException {
        try (Members members = new Members(folder, values.withSlowSentinels(), Shell.DASH);
                Writes writes = new Writes(members)) {
            members.signal("STOP", "haproxy", 0);
            CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> members.stop(0), Await.OWN_THREAD);
            Await.until("the guard waits or has handed over", () -> members.askRedis(0, "INFO", "all")
                    .matches("(?s).*(numsub:calls=(?!1,)|role:slave).*"));
            String role = members.role(0);
            members.signal("CONT", "haproxy", 0);
            Await.result("the pod has stopped", stop);

            writes.assertAllKept();
            assertThat(role).isEqualTo("master");
        }
    }

    static List<String> steps() {
        return Boolean.getBoolean("handover.every") ? STEPS : List.of("failover?to*");
    }

    @ParameterizedTest
    @MethodSource("steps")
    void no_write_is_lost_when_the_guard_is_killed_before_a_step(String step) throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH);
                Writes writes = new Writes(members)) {
            Path reached = folder.resolve("reached");
            beforeCommand(members, "case $command in %s) : >%s; sleep 100 ;; esac".formatted(step, reached));

            members.signal("TERM", "guard", 0);
            Await.until("the guard has reached " + step, () -> Files.exists(reached));
            members.kill("guard", 0);
            members.terminate("redis", 0);
            members.terminate("sentinel", 0);

            writes.assertAllKept();
        }
    }

    @Test
    void an_election_that_nobody_wins_is_repeated_without_waiting_for_the_time_out() throws IOException {
        values.with("sentinel: {config: {failover-timeout: 600000}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();
            for (int index : List.of(1, 2)) {
                members.askSentinel(index, "SENTINEL", "DEBUG", "election-timeout", "600000");
                members.askSentinel(index, "SENTINEL", "SET", "mymaster", "quorum", "1");
                members.askSentinel(
                        index, "ACL", "SETUSER", members.sentinelUser(index), "-sentinel|is-master-down-by-addr");
            }

            members.crash(0);
            List.of(1, 2).forEach(index -> members.awaitSaid("sentinel", index, "+try-failover"));
            List.of(1, 2)
                    .forEach(index ->
                            members.askSentinel(index, "ACL", "SETUSER", members.sentinelUser(index), "+@all"));

            members.awaitMasterOtherThan(0);
            Await.containing(
                    "failover-timeout\n600000", () -> members.askSentinel(1, "SENTINEL", "MASTER", "mymaster"));
        }
    }

    /** Has the master's guard run this shell text before each command that it sends on standard input. */
    private static void beforeCommand(Members members, String text) throws IOException {
        members.beforeCli(
                0,
                """
                for word; do before=${last-} last=$word; done
                if [ -z "${FILTERED-}" ] && { [ "$last" = --csv ] || [ "$before" = -h ]; }; then
                    while read -r command; do %s; echo "$command"; [ "$command" != quit ] || break; done | FILTERED=yes "$0" "$@"
                    exit
                fi"""
                        .formatted(text));
    }

    /** Starts the release, and adds numbers to a set, each on a new connection. Another client waits for jobs. */
    private static final class Writes implements AutoCloseable {
        private final List<String> acknowledged = new CopyOnWriteArrayList<>();
        private final List<String> refusals = new CopyOnWriteArrayList<>();
        private final Members members;
        private final CompletableFuture<Void> worker;
        private final CompletableFuture<Void> writer;
        private volatile boolean closed;

        Writes(Members members) throws IOException {
            this.members = members;
            members.startAll();
            Proxy proxy = members.proxy();
            writer = CompletableFuture.runAsync(() -> write(proxy), work -> new Thread(work).start());
            worker = CompletableFuture.runAsync(() -> awaitJobs(proxy), work -> new Thread(work).start());
            awaitMore();
        }

        private void awaitJobs(Proxy proxy) {
            while (!closed) {
                ask(proxy, "BLPOP", "jobs", "0");
                LockSupport.parkNanos(5_000_000);
            }
        }

        /** Applications connect again after a closed connection, but many end after these errors. */
        private String ask(Proxy proxy, String... command) {
            String reply = proxy.ask(command);
            if (reply.matches("(READONLY|UNBLOCKED).*")) {
                refusals.add(reply);
            }
            return reply;
        }

        private void write(Proxy proxy) {
            for (int number = 0; !closed; number++) {
                if (ask(proxy, "SADD", "numbers", "" + number).equals("1")) {
                    acknowledged.add("" + number);
                }
                LockSupport.parkNanos(5_000_000);
            }
        }

        private void awaitMore() {
            int goal = acknowledged.size() + 20;
            Await.seen("writes", () -> acknowledged.size() >= goal ? "writes" : members.said("haproxy", 0));
        }

        void assertAllKept() {
            members.awaitMasterOtherThan(0);
            awaitMore();
            close();
            assertThat(members.askRedis(members.masterIndex(), "SMEMBERS", "numbers")
                            .lines())
                    .containsAll(acknowledged);
            assertThat(refusals).isEmpty();
        }

        @Override
        public void close() {
            closed = true;
            members.release().indexes().forEach(index -> members.askRedis(index, "CLIENT", "KILL", "TYPE", "normal"));
            Await.result("the clients have ended", CompletableFuture.allOf(writer, worker));
        }
    }
}
