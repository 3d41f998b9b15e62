package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.support.Await;

/** A release from its first start on, and what the servers make of the files that the scripts write. */
@Tag("servers")
class MembersTest {
    /** Every printable character of ASCII, and some beyond. */
    private static final String NASTY = IntStream.range(' ' + 1, 127)
                    .collect(
                            StringBuilder::new,
                            (t, c) -> t.append((char) c).append(c % 9 == 0 ? " " : ""),
                            StringBuilder::append)
            + " äö€😀";

    @TempDir
    Path folder;

    private final TestValues values = new TestValues();

    @ParameterizedTest
    @EnumSource(Shell.class)
    void r02_members_start_together_and_hand_over_without_losing_a_write(Shell shell) throws Exception {
        try (Members members = new Members(folder, values.withSlowSentinels(), shell, NASTY, NASTY + "2")) {
            members.startAll();

            String first = members.address(0);
            assertThat(List.of(members.role(0), members.role(1), members.role(2)))
                    .containsExactly("master", "slave of " + first, "slave of " + first);
            assertThat(members.named()).isEqualTo(first);
            assertThat(members.askSentinel(2, "SENTINEL", "CKQUORUM", "mymaster"))
                    .startsWith("OK 3");

            CompletableFuture<Integer> writer =
                    CompletableFuture.supplyAsync(() -> writeUntilRefused(members), Await.OWN_THREAD);
            Await.seen("some", () -> members.askRedis(1, "GET", "counter").length() > 1 ? "some" : "none");
            members.stop(0);

            int master = members.masterIndex();
            assertThat(members.said("guard", 0)).contains("handed over to cache-server-" + master);
            assertThat(members.role(master)).isEqualTo("master");
            int counter = Integer.parseInt(members.askRedis(master, "GET", "counter"));
            assertThat(counter).isGreaterThanOrEqualTo(writer.get());

            members.start(0);
            members.awaitReady(0, 1, 2);
            assertThat(members.role(0)).isEqualTo("slave of " + members.address(master));
            assertThat(members.askRedis(0, "GET", "counter")).isEqualTo("" + counter);
        }
    }

    /** What was acknowledged last. */
    private static int writeUntilRefused(Members members) {
        int acknowledged = 0;
        while (members.askRedis(0, "SET", "counter", String.valueOf(acknowledged + 1))
                .equals("OK")) {
            acknowledged++;
        }
        return acknowledged;
    }

    @ParameterizedTest
    @EnumSource(Shell.class)
    void r03_a_password_reaches_redis_as_it_is_also_when_sentinel_has_written_it(Shell shell) throws IOException {
        values.with("replicas: 1");
        try (Members members = new Members(folder, values, shell, NASTY, null)) {
            members.startAll();
            assertThat(members.askSentinel(0, "SENTINEL", "FLUSHCONFIG")).isEqualTo("OK");
            members.kill("sentinel", 0);
            assertThat(Files.readString(members.data(0).resolve("conf/sentinel.conf")))
                    .contains("auth-pass mymaster " + NASTY);

            members.sentinel(0);

            Await.seen("OK", () -> members.askSentinel(0, "SENTINEL", "CKQUORUM", "mymaster")
                    .split(" ")[0]);
            assertThat(members.askRedis(0, "SET", "key", "value")).isEqualTo("OK");
        }
    }

    /** Redis does not wait for processes that others left behind, and each one that is left slows its next fork. */
    @Test
    void probes_and_hooks_leave_no_process_behind() throws IOException {
        values.with("replicas: 1");
        try (Members members = new Members(folder, values, Shell.BUSYBOX, "secret", "secret too")) {
            members.startAll();

            for (int i = 0; i < 30; i++) {
                assertThat(members.exec("redis", 0, "sh", "/health/redis_liveness.sh"))
                        .isEqualTo(new Members.Outcome(0, "PONG\n"));
                assertThat(members.exec("redis", 0, "sh", "/health/redis_readiness.sh"))
                        .isEqualTo(new Members.Outcome(0, ""));
                assertThat(members.exec("sentinel", 0, "sh", "/health/sentinel_liveness.sh"))
                        .isEqualTo(new Members.Outcome(0, "PONG\n"));
            }
            members.terminate("guard", 0);
            assertThat(members.exec("redis", 0, "sh", "/readonly-config/trigger-failover-if-master.sh"))
                    .matches(Members.Outcome::succeeded);
            assertThat(members.exec("sentinel", 0, "sh", "/health/sentinel_prestop.sh"))
                    .matches(Members.Outcome::succeeded);

            assertThat(members.zombies("redis", 0)).isZero();
            assertThat(members.zombies("sentinel", 0)).isZero();
            // What the probes must not call would be seen.
            members.exec("redis", 0, "timeout", "5", "true");
            Await.seen("1", () -> "" + members.zombies("redis", 0));
        }
    }

    @Test
    void the_guard_and_sentinel_may_record_a_failover_at_the_same_time() throws IOException {
        try (Members members = new Members(folder, values, Shell.BUSYBOX)) {
            assertThat(members.run(0, "readonly-config/init.sh")).matches(Members.Outcome::succeeded);
            String writer =
                    """
                    set -eu
                    . /health/redisha.sh
                    for round in $(seq 20); do
                        store_line /data/last-master "$round %s"
                        remember
                    done
                    """
                            .formatted(members.address(1));
            Files.writeString(members.home(0).resolve("writer.sh"), members.local(0, writer));

            CompletableFuture<Members.Outcome> other =
                    CompletableFuture.supplyAsync(() -> members.run(0, "writer.sh"), Await.OWN_THREAD);
            assertThat(members.run(0, "writer.sh")).isEqualTo(new Members.Outcome(0, ""));
            assertThat(Await.result("the other writer has ended", other)).isEqualTo(new Members.Outcome(0, ""));
        }
    }

    @Test
    void configurations_with_passwords_are_for_their_owner_alone() throws IOException {
        values.with("replicas: 1");
        try (Members members = new Members(folder, values, Shell.DASH, "secret", null)) {
            members.startAll();

            for (String file : new String[] {"redis.conf", "sentinel.conf"}) {
                Path path = members.data(0).resolve("conf").resolve(file);
                assertThat(path).content().contains("secret");
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void a_member_whose_name_does_not_resolve_says_which_and_what_to_do() throws IOException {
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.forget(1);

            Members.Outcome outcome = members.run(1, "readonly-config/init.sh");

            assertThat(outcome.code()).isEqualTo(1);
            assertThat(outcome.output()).contains("cache-announce-1 does not resolve", "kubectl get service");
        }
    }

    @Test
    void r08_members_that_are_never_promoted_are_those_named() throws IOException {
        values.with("ro_replicas: '10,2'");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            members.startAll();

            assertThat(List.of(0, 1, 2))
                    .map(index -> members.askRedis(index, "CONFIG", "GET", "replica-priority"))
                    .containsExactly("replica-priority\n100", "replica-priority\n100", "replica-priority\n0");
        }
    }
}
