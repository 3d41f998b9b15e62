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
            commentCharacter = '\0',
            quoteCharacter = '`',
            textBlock =
                    """
            side  # if (takes_writes
            side  # if (is_void)
            side  # if (count_with("joins", "yes") < members)
            side  # if (!has_run && other["state"] ~ UNREACHABLE
            side  # if (is_blocked(me))
            side  # if (!is_master(me)) return "serve"
            side  # if (is_asked)
            side  # if (!runs(me)) return is_at_other_side(kept["id"] "")
            side  # if (is_master(me) && !is_blocked(me))
            side  # if (has_blocked_copy)
            side  # if (is_standby(member) && same_id(stream, copied))
            side  # if (!is_promoted)
            side  # if (is_same_data_set(other["history"] "", own["history"] ""))
            side  # if (!is_successor)
            side  # if (is_clone)
            side  # if (!has_other_data
            side  # if (can_join && is_replica(successor))
            side  # if (!is_comparable)
            side  # if (!runs(me)) return own["on_disk"] == "yes"
            side  # if (is_loading(me))
            copy  # if (!same_id(kept["id"] "", expected["stream"] ""))
            copy  # if (note["other"] == "known") expect_stream()
            copy  # if (branch == ""
            copy  # if (other["keys"] != "yes")
            copy  # if (base == ""
            copy  # if (of(each, "source") == branch
            copy  # if (other["keys"] != of(me, "keys"))
            copy  # if (lead != 0)
            copy  # if (!may_record)
            copy  # if (!is_leader_current)
            copy  # if (is_marked(leader)
            copy  # if (is_starting
            copy  # if (note["retry"] - now > 0)
            copy  # if (!is_standby(member) || rejects_source)
            copy  # if (stands_back(one) != stands_back(another))
            copy  # if (has_copy(one) != has_copy(another))
            copy  # if (shows_place(member)
            copy  # if (of(one, "keys") != of(another, "keys"))
            copy  # if (is_spoilt(one) != is_spoilt(another))
            copy  # if (share_offsets(one, another))
            copy  # if (has_passed(one, another))
            copy  # if (is_further(one, another))
            copy  # if (!has_whole_copy)
            order # if (is_stalled())
            order # if (!has_majority)
            order # if (successor != me)
            order # if (has_rival)
            order # if (!has_claimed)
            order # if (are_alike
            order # if (is_marked(each)
            order # if (!is_further(other_member, member))
            order # if (!knows_last_write(other_member))
            order # if (note["other"] == "yielded" && has_last_write(successor))
            order # if (other["needs"] == "")
            order # if (!is_current)
            order # if (note["other"] == "refusing")
            order # if (note["other"] ~ OTHER_KEYS)
            order # if (note["other"] == "none"
            order # if (!may_force)
            order # if (has_rival && note["better"] != "here")
            order # if (note["other"] ~ ABSENT
            order # if (count_with("loading", "1"))
            order # if (has_no_copy && needs_copy)
            order # if (!can_lift)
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
