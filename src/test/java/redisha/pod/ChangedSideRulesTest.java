package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** The tables of {@link SideDecisionTest} notice when one of these lines is taken out of the standby's rules. */
@Tag("slow")
class ChangedSideRulesTest {
    private static final Path RULES = Path.of("templates/scripts/standby");
    private static final List<Row> ROWS = rows();

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            side  # if (of(member, "needs") != BLOCKED
            side  # if (successor_despite(of(member, "yields"), of(member, "covers")) != ""
            side  # if (count_with("joins", "yes") < members)
            side  # if (!is_old && other["state"] ~ /silent|refusing/
            side  # if (of(me, "needs") == BLOCKED)
            side  # if (of(me, "state") != "master") return "serve"
            side  # if (is_deserted())
            side  # if (own["caller"] != ""
            side  # if (!runs(me)) return is_at_other_side(kept["id"] "")
            side  # if (of(me, "state") == "master"
            side  # if (record["yields"] != ""
            side  # if (of(member, "side") == "standby"
            side  # if (other["state"] != "master" || other["blocks"] == ""
            side  # if (is_same_data_set(other["history"] "", own["history"] ""))
            side  # if (record["blocks"] != own["address"]
            side  # if (is_heard() && now - note["since"] > 0
            side  # if (!has_other_data
            side  # if (runs(me) && !has_more
            side  # if (!knows_place(me)
            side  # if (!runs(me)) return own["on_disk"] == "yes"
            side  # if (of(me, "loading") == "1")
            copy  # if (branch == ""
            copy  # if (other["keys"] != "yes")
            copy  # if (base == ""
            copy  # if (of(each, "source") == branch
            copy  # if (other["keys"] != of(me, "keys"))
            copy  # if (other["term"] - record["term"] != 0)
            copy  # if (own["on_disk"] != "yes"
            copy  # if (!is_linked(leader)
            copy  # if (is_marked(leader)
            copy  # if (!knows_place(me)
            copy  # if (note["retry"] - now > 0)
            copy  # if (of(member, "side") != "standby"
            copy  # if (stands_back(one) != stands_back(another))
            copy  # if (has_copy(one) != has_copy(another))
            copy  # if (knows_place(member)
            copy  # if (of(one, "keys") != of(another, "keys"))
            copy  # if (is_spoilt(one) != is_spoilt(another))
            copy  # if (share_offsets(one, another))
            copy  # if (of(one, "stream") == stream_of(another)
            copy  # if (is_further(one, another))
            copy  # if (!has_copy(one)
            order # if (is_stalled())
            order # if (count_with("side", "standby") < majority
            order # if (successor != me)
            order # if (count_with("claim", "yes") > (of(me, "claim") != ""))
            order # if (of(me, "claim") == "")
            order # if (are_alike
            order # if (note["other"] == "yielded" && has_last_write(successor))
            order # if (other["needs"] == "")
            order # if (!is_leading(successor)
            order # if (note["other"] == "refusing")
            order # if (note["other"] ~ /older|unrelated/)
            order # if (note["other"] == "none"
            order # if (!may_force)
            order # if (note["other"] == "standby"
            order # if (note["other"] ~ /silent|standby/
            order # if (count_with("loading", "1"))
            order # if (note["other"] != "none"
            order # if (!is_for_source(record["lifts"] "")
            """)
    void a_row_fails_without_the_line_that_has(String file, String rule, @TempDir Path folder) throws IOException {
        Path original = RULES.resolve(file + ".awk");
        List<String> lines = new ArrayList<>(Files.readAllLines(original));
        assertThat(lines)
                .filteredOn(line -> line.contains(rule))
                .as("the lines with " + rule + "; if that rule has new words, write them here")
                .hasSize(1);
        lines.removeIf(line -> line.contains(rule));
        SideDecisionTest tables = tablesWith(original, Files.write(folder.resolve("changed.awk"), lines));

        assertThat(ROWS.stream().anyMatch(row -> row.holdsIn(tables)))
                .as("awk still runs the rules")
                .isTrue();
        assertThat(ROWS.stream().allMatch(row -> row.holdsIn(tables)))
                .as("all rows hold without " + rule)
                .isFalse();
    }

    @Test
    void no_row_fails_with_a_whole_copy(@TempDir Path folder) throws IOException {
        Path original = RULES.resolve("side.awk");
        SideDecisionTest tables = tablesWith(original, Files.copy(original, folder.resolve("copy.awk")));

        assertThat(ROWS).isNotEmpty().allMatch(row -> row.holdsIn(tables));
    }

    private record Row(Method table, List<String> cells) {
        boolean holdsIn(SideDecisionTest tables) {
            try {
                ReflectionSupport.invokeMethod(table, tables, cells.toArray());
                return true;
            } catch (AssertionError wrong) {
                return false;
            }
        }
    }

    private static List<Row> rows() {
        return Stream.of(SideDecisionTest.class.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(CsvSource.class))
                .sorted(Comparator.comparing(Method::getName))
                .flatMap(table -> table.getAnnotation(CsvSource.class)
                        .textBlock()
                        .lines()
                        .map(line -> new Row(table, List.of(line.strip().split(" *\\| *")))))
                .toList();
    }

    private static SideDecisionTest tablesWith(Path original, Path changed) {
        return new SideDecisionTest() {
            @Override
            List<String> awk(List<String> arguments) throws IOException {
                return super.awk(arguments.stream()
                        .map(word -> word.equals(original.toString()) ? changed.toString() : word)
                        .toList());
            }
        };
    }
}
