package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Await;

/** What the guard makes of each kind of answer. */
@Tag("servers")
class SurveyTest {
    /** A call has a limit only where no answer can come. */
    private static final String SOURCES = "SCRIPTS=/readonly-config; . $SCRIPTS/layers.sh; LIMIT=\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Shell.class)
    @Tag("gate")
    void absent_refused_busy_and_silent_are_told_apart(Shell shell) throws IOException {
        try (Members members = new Members(folder, new TestValues(), shell)) {
            assertThat(survey(members, "")).isEqualTo("absent");
            members.redisAlone(1);
            assertThat(survey(members, "")).isEqualTo("master");

            try (Wire admin = new Wire(
                    members.address(1), members.release().redis().ports().plain())) {
                admin.send("CONFIG", "SET", "requirepass", "other");
                assertThat(survey(members, "")).isEqualTo("refusing");
                assertThat(survey(members, "AUTH=wrong")).isEqualTo("refusing");
                admin.send("CONFIG", "SET", "maxclients", "1");
                assertThat(survey(members, "AUTH=other")).isEqualTo("refusing");
                admin.send("CONFIG", "SET", "maxclients", "100", "requirepass", "", "lua-time-limit", "1");
            }

            CompletableFuture.runAsync(() -> members.askRedis(1, "EVAL", "while true do end", "0"), Await.OWN_THREAD);
            Await.seen("BUSY", () -> members.askRedis(1, "PING").split(" ")[0]);
            assertThat(survey(members, "")).isEqualTo("busy");
            members.signal("STOP", "redis", 1);
            assertThat(survey(members, "LIMIT=1")).isEqualTo("silent");
            assertThat(members.runText(0, SOURCES + "LIMIT=1; survey >/dev/null")
                            .output())
                    .as("the guard's log")
                    .isEmpty();
        }
    }

    /** The answers end after the first, or the connection is closed just before the question for the history. */
    @ParameterizedTest
    @ValueSource(strings = {"1q", "/proc-title/i client kill type normal skipme no"})
    @Tag("gate")
    void half_an_answer_is_not_taken_for_a_master_without_a_history(String edit) throws IOException {
        try (Members members = new Members(folder, new TestValues(), Shell.DASH)) {
            members.redisAlone(1);
            members.beforeCli(0, "[ -n \"$EDITED\" ] || { sed '" + edit + "' | EDITED=yes \"$0\" \"$@\"; exit; }");

            assertThat(survey(members, "")).isIn("silent", "closing");
        }
    }

    @Test
    @Tag("gate")
    void a_failed_tls_handshake_is_never_taken_for_absence() throws IOException {
        TestValues values =
                new TestValues().with("{redis: {port: 0, tlsPort: 6385}, sentinel: {port: 0, tlsPort: 26385}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            assertThat(survey(members, "")).isEqualTo("absent");
            members.redisAlone(1);

            assertThat(survey(members, "")).isEqualTo("master");
            for (String mistake : List.of("TLS_CA=", "REDIS_TLS=", "REDIS_WANTS_CERTIFICATE=false")) {
                assertThat(survey(members, mistake)).as(mistake).isIn("refusing", "closing");
            }
        }
    }

    /** As the sidecar of a service mesh does while nothing listens behind it. */
    @Test
    @Tag("gate")
    void a_connection_that_is_accepted_and_closed_is_no_refusal() throws IOException {
        try (Members members = new Members(folder, new TestValues(), Shell.BUSYBOX);
                ServerSocket sidecar = new ServerSocket(
                        members.release().redis().ports().plain(), 9, InetAddress.getByName(members.address(1)))) {
            CompletableFuture.runAsync(() -> closeAll(sidecar), work -> new Thread(work).start());

            assertThat(survey(members, "")).isEqualTo("closing");
        }
    }

    private static void closeAll(ServerSocket sidecar) {
        try {
            while (!sidecar.isClosed()) {
                sidecar.accept().close();
            }
        } catch (IOException e) {
            assertThat(sidecar.isClosed()).isTrue();
        }
    }

    /** Debian 12's awk prints such a number as 3e+09. */
    @ParameterizedTest
    @EnumSource(Shell.class)
    @Tag("gate")
    void an_offset_above_two_gibibytes_stays_exact(Shell shell) throws IOException {
        try (Members members = new Members(folder, new TestValues(), shell)) {
            members.beforeCli(0, "printf 'role:master\\r\\nmaster_repl_offset:3000001234\\r\\n'; exit");

            assertThat(survey(members, "", "offset")).isEqualTo("3000001234");
        }
    }

    /** musl writes a line of more than 1,024 bytes in two parts, and a pipe keeps no more than 4,096 bytes together. */
    @Test
    @Tag("gate")
    void the_longest_history_and_names_arrive_whole_and_so_do_longer_ones() throws IOException {
        String longestNames = "known_address() { echo %s${1##*-}.%s.svc; }\n".formatted("n".repeat(62), "s".repeat(63));
        String ancestor =
                ",empty-1a2b3c4d@9999:1:1790000000@9999:1a2b3c4d:N:N:5e6f7a8b:N:N".replace("N", "9".repeat(18));
        try (Members members = new Members(folder, new TestValues(), Shell.BUSYBOX)) {
            members.release().indexes().forEach(members::redisAlone);

            assertWhole(members, ancestor.repeat(8), longestNames + "for _ in $(seq 20); do survey; done", 60);
            assertWhole(members, ancestor.repeat(400), longestNames + "survey | { sleep 1; cat; }", 3);
        }
    }

    private static void assertWhole(Members members, String ancestors, String script, int lines) throws IOException {
        String history = " history=1a2b3c4d.empty-5e6f7a8b" + ancestors;
        for (int index : members.release().indexes()) {
            assertThat(members.askRedis(index, "CONFIG", "SET", "proc-title-template", "{title}" + history))
                    .isEqualTo("OK");
        }

        assertThat(members.runText(0, SOURCES + script)
                        .output()
                        .replace(history, " HISTORY")
                        .lines())
                .hasSize(lines)
                .allMatch(line -> line.matches("redis member=\\S+ state=master( \\w+=-?\\w*)+ HISTORY"));
    }

    /** A Sentinel lists its clients between the two answers that make its vote. */
    @Test
    void a_sentinel_with_many_clients_keeps_its_vote_and_a_healthy_guard_does_not_list_them() throws IOException {
        try (Members members = new Members(folder, new TestValues(), Shell.BUSYBOX)) {
            members.startAll();
            Path asked = folder.resolve("asked");
            String record = "case $ONCE$* in -*%s) tee -a %s | ONCE=yes \"$0\" \"$@\"; exit ;; esac";
            members.beforeCli(2, record.formatted(members.address(2), asked));
            members.beforeCli(
                    0,
                    """
                    [ -z "$CLIENTS" ] || exec awk -v more="$CLIENTS" '{ print }
                        /^id=/ && sub(/ name=copy:/, " name=application:") { while (more--) print }' <<END
                    $(CLIENTS= "$0" "$@")
                    END""");
            try (Wire guard = new Wire(
                    members.address(1), members.release().sentinel().ports().plain())) {
                guard.send("CLIENT", "SETNAME", "copy:1:0:5/keys=yes");

                assertThat(members.runText(0, SOURCES + "export CLIENTS=50000; survey")
                                .output())
                        .contains("vote member=" + members.address(1))
                        .contains("offer member=" + members.address(1) + " rank=1:0:5 keys=yes");
            }

            Await.containing("get-master-addr-by-name", () -> Members.read(asked));
            assertThat(Members.read(asked)).doesNotContain("client list");
        }
    }

    /** What member 0 finds out about member 1. */
    private static String survey(Members members, String settings) throws IOException {
        return survey(members, settings, "state");
    }

    private static String survey(Members members, String settings, String key) throws IOException {
        String script = SOURCES + "%s\nsurvey | pick %s member=%s";
        return members.runText(0, script.formatted(settings, key, members.address(1)))
                .output()
                .strip();
    }
}
