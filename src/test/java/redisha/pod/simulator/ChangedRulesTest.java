package redisha.pod.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each of these changes to a rule is noticed. */
@Tag("slow")
class ChangedRulesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            commentCharacter = '\0',
            quoteCharacter = '`',
            textBlock =
                    """
            start       # if (named == "") return "wait majority"            #
            start       # if (replaced[named]) return "wait failover"        #
            start       # count_of(claims) > claims[me] + 0                  # 0
            start       # claims[me] ? "master" : "claim"                    # "master"
            start       # if (!would_erase())                                # if (1)
            start       # is_still_empty(named) && !had_keys                 # !had_keys
            start       # if (has_keys[member]) return                       # if (0) return
            start       # if (displaced[me] && is_still_empty(named))        # if (0)
            start       # if (other_masters) return "failover"               #
            start       # if (best != me) return "failover"                  #
            start       # if (undeclared)                                    # if (0)
            start       # copies >= majority &&                              #
            start       # reach(one) > reach(other)                          # 0
            copies      # if (predates_doubt())                              # if (0)
            follow      # replid[me] == replid[named] &&                     #
            stop        # is_below(one) != is_below(other)                   # 0
            repair      # has_all_of_the_others() ||                         # 1 ||
            start       # saved[best] == DAMAGED                             # 0
            start       # is_left_to_sentinels() && lasted                   # lasted
            start       # down[named] >= majority &&                         #
            start       # lasted("wait missing", patience)                   # 1
            start       # !is_read_only(member) &&                           #
            stop        # lacks_room(one) != lacks_room(other)               # 0
            stop        # if (equal && !hopeful)                             # if (0)
            stop        # (priority[member] || is_read_only(member))         # 1
            observation # && !never_linked[member]                           #
            start       # || (count_of(displaced) && !copy_has_keys[member]) #
            repair      # if (failovers) return "wait failover"              #
            repair      # if (is_unknown(named))                             # if (0)
            repair      # down[named] < majority                             # 0
            election    # votes[vote[one]] != votes[vote[other]]             # 0
            election    # names_a_master(one) != names_a_master(other)       # 0
            election    # if (failovers || voters < majority ||              # if (
            position    # record["behind"] == "" ||                          #
            position    # || behind["id"] == "" ?                            # || 1 ?
            repair      # if (is_in_the_way())                               # if (0)
            repair      # MORE_CONFIRMATIONS = 6                             # MORE_CONFIRMATIONS = 2
            repair      # (has_copied(member) || !synced)                    # 1
            repair      # furthest == me &&                                  #
            repair      # claims[named] &&                                   # 0 &&
            start       # ? " keys" : ""                                     # ? "" : ""
            start       # named == me && saved[me]                           # named == me
            start       # restores == "true"                                 # 0
            start       # is_outrun(one) != is_outrun(other)                 # 0
            copies      # ANCESTORS = 8                                      # ANCESTORS = 1
            copies      # CLOSE = 2                                          # CLOSE = 3
            copies      # theirs["wrote"] == "none"                          # 0
            copies      # last_epoch(copy) >= epoch[named]                   # 0
            copies      # || leader[me] == ordinal[named] ""                 #
            copies      # if (failovers_ahead > 0)                           # if (0)
            record      # && (changed || has_saved)                          #
            record      # sample["disk"] == "whole" ||                       # 1 ||
            position    # earlier == fingerprint()                           # 0
            follow      # && replid[master] == replid[me]                    #
            room        # newer[kind] >= KEPT_COPIES                         # 0
            election    # member != me && epoch[member] == newest            # 0
            election    # failovers > candidates                             # 0
            stop        # offset[member] < offset[me]                        # 0
            stop        # || !priority[member]                               #
            observation # if (votes[master] == majority)                     # if (votes[master] == 1)
            observation # pod_answers ? "refusing" : "silent"                # "silent"
            """)
    void the_table_notices(String file, String rule, String changed) throws IOException {
        assertThat(Decisions.wrongRows(change(file, rule, changed))).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("harmfulChanges")
    void the_simulator_alone_notices(String file, String rule, String changed, String violation) throws IOException {
        Simulator simulator = Simulator.of(change(file, rule, changed));

        assertThat(Simulator.violations(simulator.play(Simulator.plans(60_000_000, 20_000)))
                        .keySet())
                .contains(violation);
    }

    /** A master hands over to a replica whose guard has made its last record. */
    @Test
    void the_simulator_finds_lost_writes_if_a_replica_stays_writable_at_its_end() throws IOException {
        Rules rules = change(
                "member",
                "function add_state(text) {",
                "function add_state(text) { sub(/-           no /, \"- - \", text);");

        List<Simulator.Run> runs = Simulator.of(rules)
                .play(LongStream.range(0, 40).mapToObj(Plan::cleanStops).toList());

        assertThat(Simulator.violations(runs).keySet()).contains(Judge.ERASED);
    }

    static Stream<Arguments> harmfulChanges() {
        return Stream.of(
                Arguments.of(
                        "start", "function is_newer(one, other)", "function is_newer(other, one)", Judge.OLDER_WINS),
                Arguments.of("start", "!would_erase()", "!copy_has_keys[me]", Judge.ORDINARY_REPORT),
                Arguments.of("start", "!would_erase()", "1", Judge.ERASED),
                Arguments.of("member", "serving    any     first ", "serving any none ", World.READY_EARLY),
                Arguments.of(
                        "election",
                        "election(    member) {",
                        "election(member) { return \"resume\"",
                        World.TWO_WRITERS));
    }

    private Rules change(String file, String rule, String changed) throws IOException {
        Path files = Files.createDirectory(folder.resolve("decide"));
        try (Stream<Path> all = Files.list(Rules.FILES)) {
            for (Path each : all.toList()) {
                Files.copy(each, files.resolve(each.getFileName()));
            }
        }
        Path target = files.resolve(file + ".awk");
        String text = Files.readString(target);
        assertThat(text).containsOnlyOnce(rule);
        Files.writeString(target, text.replace(rule, changed == null ? "" : changed));
        return Rules.in(files, "awk", folder);
    }
}
