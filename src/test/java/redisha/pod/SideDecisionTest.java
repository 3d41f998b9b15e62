package redisha.pod;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The decisions of side.awk for the member a. A row has what differs from a healthy pair, as {@code LINES: FIELDS}, the action, and
 * words of the record or note; one after {@code !} must be missing.
 */
class SideDecisionTest {
    private static final String BOTH =
            "own: member=a now=1000 address=far:1 port=2 start_as=standby take_over=0 on_disk=yes;"
                    + " other a b c: keys=yes loading=0 replid=S offset=500 needs=1 uptime=99;"
                    + " other: state=master history=D.x; a b c: state=replica link=up follows=a:2; record a b c: term=0 used=0;";
    private static final String STANDBY = BOTH
            + "record a b c: side=standby source=D.x stream=S reached=500 synced=999; a: follows=far:1; note: heard=999;";
    private static final String SOURCE = BOTH + "record a b c: side=source; a: state=master; own: history=D.x;";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    other: replid=T history=D.y,D.x                   | dial-source | forwards=yes source=D.y
                    other: replid=T history= replid2=S fork=501       | dial-source | other=known
                    other: replid=T history= replid2=S fork=400       | rest        | other=unrelated
                    other: replid=T history= run=R; record: source=R  | dial-source | other=known
                    other: keys=no                                    | dial-source | other=known
                    other: replid=T history=D.y,D.x keys=no           | rest        | other=empty !forwards=yes
                    other: replid=T history=D.z,D.empty-y,D.x         | rest        | other=unrelated source=D.x
                    other: replid=T history=D.z,D.x,D.empty-w         | dial-source | other=known
                    other: replid=T history=E.x; a: keys=no           | rest        | other=unrelated
                    other: replid=T history=E.x; a b c: keys=no       | dial-source | source=E.x
                    other: state=replica                              | rest        | other=refusing
                    other: state=silent; own: now=9000                | rest        | side=standby behind=8001
                    b: follows=far:1                                  | dial b      | other=known
                    b: follows=far:1 offset=400                       | await       | other=known
                    """)
    void a_member_without_a_link_copies_only_the_source_that_it_knows(String changes, String action, String words)
            throws IOException {
        check(STANDBY + "a: link=down;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: quiet=9                                           | rest    | behind=0
                    a: quiet=9; other: offset=600                        | cut     | goal=600
                    note: goal=450 asked=990; other: offset=600          | rest    | behind=10
                    own: address=; other: state=                         | cut     | other=none
                    own: take_over=1                                     | claim   | wants=1
                    b: wants=1                                           | claim   | told=1000
                    own: take_over=1; b: used=1                          | rest    | !told=1000
                    record: ordered=1                                    | rest    | used=1 !ordered=1
                    record: ordered=1; own: take_over=1                  | claim   | used=0 ordered=1
                    own: take_over=1 told=yes                            | claim   | wants=now ordered=1
                    b: side=source term=1 state=master                   | join b  | side=source term=1
                    b: side=source term=1 state=master reached=400       | compare | side=source
                    b: side=source state=master                          | rest    | side=standby
                    record: side=; a b c: side= state=silent joins=yes   | begin   | side=standby
                    record: side=; a b c: side= state=silent             | gather  | !side=standby
                    record: side=; a b c: side= state=silent; b: rank=1  | begin   | side=source
                    record: side=; own: start_as=source                  | begin   | side=standby !stream=S
                    """)
    void a_standby_keeps_its_link_and_its_role(String changes, String action, String words) throws IOException {
        check(STANDBY + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    other: term=6                                                     | switch    | term=7 used=1 covers=S blocks=far:1
                    b: claim=yes                                                      | rest      | side=standby
                    b c: state=silent side=                                           | rest      | waits=majority
                    other: offset=900; record: synced=980                             | rest      | waits=behind
                    other: needs=                                                     | rest      | waits=refusing
                    other: state=refusing                                             | rest      | waits=refusing
                    other: state=silent; a: link=down                                 | rest      | waits=silent
                    other: state=silent; a: link=down; note: heard=900                | take-over | term=1 !covers=S
                    other: state=silent; a: link=down offset=400; note: heard=900     | rest      | side=standby
                    other: state=silent; note: heard=900; b: loading=1                | rest      | waits=loading
                    other: state=silent; note: heard=900; a b c: keys=no synced=      | rest      | waits=no-copy
                    own: address=; other: state=; a: link=down                        | take-over | !blocks=far:1
                    """)
    void an_order_is_carried_out_when_nothing_speaks_against_it(String changes, String action, String words)
            throws IOException {
        check(STANDBY + "own: take_over=1; a: claim=yes;" + changes, action, words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    own: take_over=3                                                    | serve     | other=writable used=3
                    other: term=1 blocks=near:1 source=D.x covers=S; a: needs=1000      | step-down | side=standby !unique=yes
                    other: term=1 blocks=near:1 source=D.x covers=S                     | step-down | unique=yes
                    other: term=1 blocks=near:1 source=D.x; a: needs=1000               | step-down | unique=yes
                    other: term=1 blocks=near:1 source=F.x                              | serve     | side=source
                    other: term=1 source=D.x                                            | serve     | side=source
                    b: side=standby                                                     | serve     | side=source
                    b: side=standby term=1                                              | step-down | unique=yes
                    record: term=1 blocks=far:1 source=E.x covers=T                     | block     | !covers=T
                    record: term=1 blocks=far:1 source=F.x                              | serve     | other=writable
                    record: term=1 blocks=elsewhere:1 source=E.x                        | serve     | other=writable
                    record: term=1 blocks=far:1 source=E.x; other: term=1               | serve     | other=writable
                    record: term=1 blocks=far:1; other: history=D.x                     | serve     | other=standby
                    """)
    void a_source_beside_another_master_gives_way_only_to_its_successor(String changes, String action, String words)
            throws IOException {
        check(SOURCE + "other: replid=T history=E.x;" + changes, action, words);
    }

    private static void check(String observation, String action, String words) throws IOException {
        String answer = decide(observation);
        List<String> said = List.of(answer.split("\\s+"));

        assertThat(answer).startsWith(action + "\n");
        assertThat(words.split(" "))
                .as(answer)
                .allMatch(word -> word.startsWith("!") ? !said.contains(word.substring(1)) : said.contains(word));
    }

    /** Of two fields with one name, the later counts. */
    private static String decide(String observation) throws IOException {
        Map<String, String> lines = new LinkedHashMap<>();
        for (String change : observation.split(";")) {
            String[] parts = change.strip().split(":", 2);
            for (String name : parts[0].split(" ")) {
                String start = name.length() == 1 ? "vote member=" + name + "\nredis member=" + name : name;
                lines.put(name, lines.getOrDefault(name, start) + parts[1]);
            }
        }
        String command = "awk -v members=3 -v patience=15 -f templates/scripts/decide/record.awk"
                + " -f templates/scripts/standby/side.awk";
        Process awk =
                new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
        try (Writer input = awk.outputWriter()) {
            input.write(String.join("\n", lines.values()) + "\n");
        }
        return new String(awk.getInputStream().readAllBytes(), UTF_8);
    }
}
