package redisha.pod.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.pod.simulator.Decisions.Case;
import redisha.support.Programs;

/** The decision files against their table, and in every combination of three members. */
class DecisionTest {
    @TempDir
    Path folder;

    private static final List<String> WAITING = List.of("empty", "damaged", "old", "new", "last-master");
    private static final List<String> THERE =
            List.of("master", "replica", "behind", "unsynced", "loads", "busy", "hangs", "refuses");
    private static final List<String> OTHER = List.of("gone", "cut-off", "locked", "starting", "claims");
    private static final List<String> ALL =
            Stream.of(WAITING, THERE, OTHER).flatMap(List::stream).toList();

    @Test
    void each_row_of_the_table_holds() throws IOException {
        assertThat(Decisions.wrongRows(Rules.current(folder))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "question ask=strat me=a, the unknown question 'strat'",
        "voet member=a, the unknown line 'voet member=a'",
        "redis member=a state=slave, the unknown state 'slave'"
    })
    void what_is_unknown_is_an_error(String line, String problem) {
        assertThatThrownBy(() -> Rules.current(folder).decide(List.of(Decisions.SETTINGS.line() + line + "\n")))
                .hasMessageContaining(problem);
    }

    @Test
    void in_no_combination_does_a_member_become_a_second_master_or_win_against_a_newer_copy_that_is_offered()
            throws Exception {
        List<Case> cases = starts();
        List<String> actions = decide(cases);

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
        List<String> actions = decide(cases);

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
    @Tag("gate")
    void the_awk_of_busybox_decides_the_same() throws Exception {
        Rules busybox = Rules.in(Rules.FILES, Programs.muslBusybox() + " awk", folder);

        assertThat(Decisions.wrongRows(busybox)).isEmpty();
        for (List<Case> cases : List.of(starts(), repairs())) {
            assertThat(Decisions.decide(busybox, cases)).hasSameSizeAs(cases).isEqualTo(decide(cases));
        }
    }

    private static List<Case> starts() {
        return combinations(
                "start", WAITING, List.of("claim a", "claim a; last 9 99 wait missing", "claim a; last 9 99 failover"));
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

    private List<String> decide(List<Case> cases) throws IOException {
        return Decisions.decide(Rules.current(folder), cases);
    }
}
