package redisha.pod.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of member.awk, and disk.awk, against the situations in members.txt. */
class MemberTableTest {
    @TempDir
    Path folder;

    static Stream<Arguments> situations() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/members.txt")).stream()
                .filter(row -> !row.startsWith("#"))
                .map(row -> Arguments.of((Object[]) row.split(" *\\| ")));
    }

    @ParameterizedTest
    @MethodSource("situations")
    void each_situation_has_its_state(String situation, String cells) throws IOException {
        String facts = situation
                .replace("OFF", "aof_enabled=0")
                .replace("REWRITES", "aof_rewrite_in_progress=1")
                .replace("SCHEDULED", "aof_rewrite_scheduled=1")
                .replace("REWRITE_FAILED", "aof_last_bgrewrite_status=err")
                .replace("WRITE_FAILED", "aof_last_write_status=err");
        String expected = "started=%s ready=%s promotable=%s stale-reads=%s writable=%s dump=%s"
                .formatted((Object[]) cells.replace("*", "").split(" +"));

        String answer = ask(facts.contains("members=1") ? 1 : 3, "own %1$s\nredis member=a %1$s\n".formatted(facts));

        assertThat(answer.split(" ")).containsExactlyInAnyOrder(expected.split(" "));
    }

    /** The member that asks is "own". */
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
            OrderedReady, own gone gone,       wait majority,  0, yes
            OrderedReady, waits own gone,      wait missing,   0, yes
            OrderedReady, own replica gone,    failover,       0, yes
            OrderedReady, own silent silent,   wait majority, 15, yes
            OrderedReady, own silent silent,   wait majority, 14, no
            OrderedReady, silent own silent,   wait majority, 99, no
            OrderedReady, gone gone own,       wait majority, 99, no
            OrderedReady, master own gone,     wait offer,     0, no
            OrderedReady, own replica replica, wait failover,  0, no
            OrderedReady, waits own waits,     wait newest,    0, no
            OrderedReady, own gone gone,       start,          0, no
            Parallel,     own gone gone,       wait majority, 99, no
            """)
    void a_member_without_redis_is_ready_only_to_have_the_next_one_created(
            String policy, String pods, String action, int seconds, String ready) throws IOException {
        assertThat(ask(3, survey("waiting", policy, pods, action, seconds))).endsWith("ready=" + ready);
    }

    /** With only one pod in the list, the guard has asked no other. */
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
            OrderedReady, own gone gone,       wait majority,  0, yes
            OrderedReady, own silent silent,   wait majority, 15, yes
            OrderedReady, own silent silent,   wait majority, 14, no
            OrderedReady, own,                 wait majority, 99, no
            OrderedReady, gone own gone,       wait majority, 99, no
            OrderedReady, own replica gone,    wait failover, 99, no
            OrderedReady, own replica replica, wait majority, 99, no
            Parallel,     own gone gone,       wait majority, 99, no
            """)
    void so_is_a_replica_that_has_lost_the_majority(
            String policy, String pods, String action, int seconds, String ready) throws IOException {
        assertThat(ask(3, survey("recovering", policy, pods, action, seconds))).endsWith("ready=" + ready);
    }

    private static String survey(String phase, String policy, String pods, String action, int seconds) {
        StringBuilder lines = new StringBuilder(
                "own phase=%s policy=%s\nlast seconds=%d action=%s\n".formatted(phase, policy, seconds, action));
        String[] states = pods.split(" ");
        for (int index = 0; index < states.length; index++) {
            String address = states[index].equals("own") ? "a" : "m" + index;
            String state = states[index].replace("own", phase.equals("waiting") ? "absent" : "replica");
            lines.append("redis member=%s state=%s\n".formatted(address, state.replaceAll("gone|waits", "absent")));
            if (!states[index].matches("gone|silent")) {
                lines.append("vote member=%s index=%d names=m0\n".formatted(address, index));
            }
        }
        return lines.toString();
    }

    private String ask(int members, String lines) throws IOException {
        String settings = new Settings(members, List.of(), false).line();
        return Rules.current(folder)
                .decide(List.of(settings + "question ask=wanted me=a\n" + lines))
                .get(0);
    }
}
