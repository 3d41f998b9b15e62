package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.Programs;

/** decide.sh as a table. The members are a, b and c, and a asks. */
class DecisionTest {
    @TempDir
    Path folder;

    private static final List<String> WAITING = List.of("empty", "damaged", "old", "new", "last-master");
    private static final List<String> THERE =
            List.of("master", "replica", "behind", "unsynced", "loads", "busy", "hangs", "refuses");
    private static final List<String> OTHER = List.of("gone", "cut-off", "locked", "starting", "claims");
    private static final List<String> ALL =
            Stream.of(WAITING, THERE, OTHER).flatMap(List::stream).toList();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            start    | a | empty empty empty            |                              | claim
            start    | a | empty empty empty            | claim a                      | master
            start    | a | last-master claims old       | claim a                      | wait claim
            start    | a | empty empty gone             |                              | wait missing
            start    | a | last-master old gone         |                              | claim
            start    | a | last-master gone gone        |                              | wait majority
            start    | a | old gone gone                | by-hand                      | master
            start    | a | old new old                  |                              | wait newest b
            start    | c | new old gone                 | last 9 14 wait missing       | wait missing
            start    | c | new old gone                 | last 9 15 wait missing       | claim
            start    | c | new old gone                 | last 9 99 wait failover      | wait missing
            start    | c | new old starting             | last 9 99 wait missing       | wait offer
            start    | c | new old locked               | last 9 99 wait missing       | wait refuses c
            start    | a | damaged old empty            |                              | wait newest b
            start    | a | empty damaged empty          |                              | wait damaged b
            start    | b | damaged master gone          |                              | replica b keys
            start    | b | old master replica           | failover b c                 | wait failover
            start    | b | old loads old                |                              | wait loads b
            start    | b | old refuses refuses          |                              | wait refuses c
            start    | a | last-master replica gone     |                              | failover
            start    | a | last-master replica gone     | last 9 15 failover           | claim
            start    | a | last-master master gone      | last 9 99 failover           | failover
            start    | a | empty replica gone           | last 9 99 failover           | failover
            start    | a | last-master unsynced gone    |                              | claim
            check    | a | master gone gone             |                              | healthy a 2
            check    | b | replica gone gone            |                              | healthy b 2
            check    | a | loads gone gone              |                              | repair
            check    | a | refuses gone gone            |                              | repair
            check    | a | starting gone gone           |                              | start
            repair   | b | master master replica        |                              | confirm follow b
            repair   | b | master master replica        | last 2 9 confirm follow b    | follow b
            repair   | b | follows-c master replica     |                              | follow b
            repair   | b | follows-c master gone        |                              | follow b
            repair   | b | follows-c master master      |                              | confirm follow b
            repair   | b | follows-c master replica     | failover b c                 | wait failover
            repair   | b | follows-c master gone        | vote c 0 c c up 2            | confirm follow b
            repair   | b | follows-c new-master replica |                              | follow b
            repair   | b | follows-c new-master unsynced|                              | wait sync b
            repair   | b | follows-c new-master gone    |                              | wait sync b
            repair   | b | follows-c new-master gone    | last 4 5 wait sync b         | confirm follow b
            repair   | b | follows-c new-master gone    | last 2 9 confirm follow b    | follow b
            repair   | a | replica replica replica      | last 2 9 confirm promote     | promote
            repair   | b | follows-c replica replica    | last 2 9 confirm replace b   | confirm replace b
            repair   | b | follows-c replica replica    | last 6 9 confirm replace b   | replace b
            repair   | b | behind unsynced replica      | last 2 9 confirm replace b   | replace b
            repair   | b | follows-c replica master     | last 2 9 confirm replace b   | replace b
            repair   | b | behind gone replica          | last 2 9 confirm replace b   | replace b
            repair   | a | unsynced replica replica     |                              | confirm replace a
            repair   | b | replica gone behind          |                              | confirm replace b or-promote
            repair   | b | behind gone replica          |                              | confirm replace b
            repair   | b | replica gone behind          | claim b                      | wait claim
            repair   | b | replica cut-off replica      |                              | wait silent b
            repair   | b | replica refuses replica      |                              | wait refuses b
            election | a | master replica replica       | failover a b                 | hold
            election | a | master replica replica       |                              | resume
            election | a | master master cut-off        |                              | hold
            election | a | master replica gone          | vote b 2 c c up 2            | hold
            election | b | master master replica        |                              | follow b
            election | b | master last-master old       |                              | resume
            stop     | a | master replica replica       |                              | failover
            stop     | b | master gone replica          | failover b c                 | hold
            stop     | a | master replica behind        |                              | wait
            stop     | a | master replica unsynced      |                              | failover
            stop     | a | master unsynced unsynced     |                              | wait
            stop     | a | master replica replica       | failover a b                 | hold
            successor| a | master replica unsynced      |                              | promote b
            successor| a | master unsynced gone         |                              | none
            successor| a | master replica master        |                              | none
            successor| a | master replica replica       | failover a b                 | none
            successor| a | master replica gone          | vote b 2 c c up 2            | none
            successor| a | master replica gone          | vote a 1 c c down 2          | none
            successor| a | master starting gone         | runs slave b 9 a up 0 keys   | none
            told     | b | replica master replica       |                              | done b
            told     | a | replica master replica       |                              | failover
            told     | a | replica master gone          | vote b 2 c c up 2            | wait
            stuck    | b | replica master replica       |                              | over
            stuck    | c | deserted deserted gone       |                              | elect
            stuck    | c | candidate candidate gone     |                              | elect
            stuck    | c | candidate deserted gone      | failover c b                 | wait
            stuck    | c | candidate replica gone       |                              | wait
            stuck    | c | candidate gone gone          |                              | wait
            """)
    void decides(String question, String named, String states, String more, String action) throws Exception {
        Case given = new Case(question, named, List.of(states.split(" ")), more == null ? "" : more);

        assertThat(decide(Shell.DASH, List.of(given))).containsExactly(action);
    }

    @Test
    void in_no_combination_does_a_member_become_a_second_master_or_replace_newer_data() throws Exception {
        List<Case> cases = starts();
        List<String> actions = decide(Shell.DASH, cases);

        for (int i = 0; i < cases.size(); i++) {
            Case given = cases.get(i);
            if (actions.get(i).equals("master")) {
                String own = given.states().get(0);
                assertThat(given.states())
                        .as("%s", given)
                        .doesNotContain("master", "loads", "busy", "hangs", "refuses", "claims")
                        .allMatch(state -> WAITING.indexOf(state) <= WAITING.indexOf(own))
                        .allMatch(state -> given.more().endsWith("99 failover") && !own.equals("empty")
                                || state.equals("unsynced")
                                || !THERE.contains(state));
                assertThat(own).isNotEqualTo("damaged");
            }
            assertThat(actions.get(i).startsWith("replica"))
                    .as("%s", given)
                    .isEqualTo(given.ofNamed().equals("master"));
        }
        assertThat(actions).contains("master", "failover");
    }

    @Test
    void in_no_combination_is_a_master_replaced_that_is_there() throws Exception {
        List<Case> cases = repairs();
        List<String> actions = decide(Shell.DASH, cases);

        for (int i = 0; i < cases.size(); i++) {
            if (actions.get(i).matches(".*(replace|promote).*")) {
                assertThat(cases.get(i).ofNamed())
                        .as("%s", cases.get(i))
                        .isNotIn("master", "loads", "busy", "hangs", "refuses");
            }
        }
        assertThat(actions).contains("confirm replace b", "confirm promote");
    }

    @Test
    @Tag("servers")
    void the_awk_of_busybox_decides_the_same() throws Exception {
        for (List<Case> cases : List.of(starts(), repairs())) {
            assertThat(decide(Shell.BUSYBOX, cases)).hasSameSizeAs(cases).isEqualTo(decide(Shell.DASH, cases));
        }
    }

    private static List<Case> starts() {
        return combinations(
                "start", WAITING, List.of("claim a", "claim a\nlast 9 99 wait missing", "claim a\nlast 9 99 failover"));
    }

    private static List<Case> repairs() {
        return combinations("repair", List.of("master", "replica", "unsynced", "refuses"), List.of(""));
    }

    private static List<Case> combinations(String question, List<String> own, List<String> more) {
        List<Case> cases = new ArrayList<>();
        for (String a : own) {
            for (String b : ALL) {
                for (String c : ALL) {
                    // Naming c would repeat the cases that name b.
                    more.forEach(lines -> cases.add(new Case(question, "a", List.of(a, b, c), lines)));
                    more.forEach(lines -> cases.add(new Case(question, "b", List.of(a, b, c), lines)));
                }
            }
        }
        return cases;
    }

    private List<String> decide(Shell shell, List<Case> cases) throws Exception {
        Path input = Files.write(
                folder.resolve("input"), cases.stream().map(Case::observation).toList());
        String awk = shell == Shell.BUSYBOX ? "awk() { " + Programs.path("busybox") + " awk \"$@\"; }; " : "";
        Process process = new ProcessBuilder(
                        "sh",
                        "-c",
                        awk + "REPLICAS=3 MAJORITY=2 PATIENCE=15; . templates/scripts/guard/decide.sh; decide")
                .redirectInput(input.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> actions = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s", actions).isZero();
        return actions;
    }

    /** @param named the master of all Sentinels that answer */
    private record Case(String question, String named, List<String> states, String more) {
        private static final String LINES =
                """
                empty       vote; absent @; copy 0 0 0 @
                damaged     vote; absent @; copy 0 0 1 @
                old         vote; absent @; copy 9 1 1800000009 @
                new         vote; absent @; copy 10 0 1800000001 @
                last-master vote; absent @; copy 10 1 1800000000 @
                claims      vote; absent @; copy 0 0 0 @; claim @
                starting    vote; absent @
                master      vote; runs master @ 3000001234 - up 0 keys
                replica     vote; runs slave @ 3000001234 NAMED up 100 keys
                behind      vote; runs slave @ 3000001233 NAMED up 100 keys
                follows-c   vote; runs slave @ 3000001233 c up 100 keys
                new-master  vote; runs master @ 7 - up 0 empty
                unsynced    vote; runs slave @ 1 NAMED down 100 empty
                loads       vote; loads @
                busy        vote; busy @
                hangs       vote; silent @
                refuses     vote; refuses @
                locked      locked @; absent @
                deserted    vote NAMED 1 @ @ down 2
                candidate   vote NAMED 1 @ @ down 2; failover NAMED @; candidate @
                gone        absent @
                cut-off     silent @
                """;

        String ofNamed() {
            return states.get("abc".indexOf(named));
        }

        String observation() {
            StringBuilder text = new StringBuilder("question " + question + " a\n");
            for (int i = 0; i < 3; i++) {
                String state = states.get(i) + " ";
                String row = LINES.lines()
                        .filter(line -> line.startsWith(state))
                        .findFirst()
                        .orElseThrow();
                text.append(row.substring(state.length())
                                .strip()
                                .replace("vote;", "vote NAMED 1 @ @ up 2;")
                                .replace("NAMED", named)
                                .replace('@', "abc".charAt(i))
                                .replace("; ", "\n"))
                        .append('\n');
            }
            return text + more + "\n";
        }
    }
}
