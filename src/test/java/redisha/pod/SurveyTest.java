package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.Await;

/** What the guard makes of each kind of answer. */
@Tag("servers")
class SurveyTest {
    private static final String SOURCES = ". /readonly-config/redisha.sh; . /readonly-config/observe.sh\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(Shell.class)
    void absent_refused_busy_and_silent_are_told_apart(Shell shell) throws IOException {
        try (Members members = new Members(folder, new TestValues(), shell)) {
            assertThat(survey(members, "")).startsWith("absent");
            members.redisAlone(1);
            assertThat(survey(members, "")).startsWith("runs master");

            try (Wire admin = new Wire(
                    members.address(1), members.release().redis().ports().plain())) {
                admin.send("CONFIG", "SET", "requirepass", "other");
                assertThat(survey(members, "")).startsWith("refuses");
                assertThat(survey(members, "AUTH=wrong")).startsWith("refuses");
                admin.send("CONFIG", "SET", "maxclients", "1");
                assertThat(survey(members, "AUTH=other")).startsWith("refuses");
                admin.send("CONFIG", "SET", "maxclients", "100", "requirepass", "", "lua-time-limit", "1");
            }

            CompletableFuture.runAsync(() -> members.askRedis(1, "EVAL", "while true do end", "0"));
            Await.seen("BUSY", () -> members.askRedis(1, "PING").split(" ")[0]);
            assertThat(survey(members, "")).startsWith("busy");
            members.signal("STOP", "redis", 1);
            assertThat(survey(members, "LIMIT=1")).startsWith("silent");
            assertThat(members.runText(0, SOURCES + "LIMIT=1; survey >/dev/null")
                            .output())
                    .as("the guard's log")
                    .isEmpty();
        }
    }

    @Test
    void a_failed_tls_handshake_is_a_refusal() throws IOException {
        TestValues values =
                new TestValues().with("{redis: {port: 0, tlsPort: 6385}, sentinel: {port: 0, tlsPort: 26385}}");
        try (Members members = new Members(folder, values, Shell.DASH)) {
            assertThat(survey(members, "")).startsWith("absent");
            members.redisAlone(1);

            assertThat(survey(members, "")).startsWith("runs master");
            for (String mistake : List.of("TLS_CA=", "REDIS_TLS=", "REDIS_WANTS_CERTIFICATE=false")) {
                assertThat(survey(members, mistake)).as(mistake).startsWith("refuses");
            }
        }
    }

    /** Debian 12's awk prints such a number as 3e+09. */
    @ParameterizedTest
    @EnumSource(Shell.class)
    void an_offset_above_two_gibibytes_stays_exact(Shell shell) throws IOException {
        try (Members members = new Members(folder, new TestValues(), shell)) {
            members.beforeCli(0, "printf 'role:master\\r\\nmaster_repl_offset:3000001234\\r\\n'; exit");

            assertThat(survey(members, "")).contains(" 3000001234");
        }
    }

    /** What member 0 finds out about member 1. */
    private static String survey(Members members, String settings) throws IOException {
        String script = SOURCES + "%s\nsurvey | grep -wF %s";
        return members.runText(0, script.formatted(settings, members.address(1)))
                .output();
    }
}
