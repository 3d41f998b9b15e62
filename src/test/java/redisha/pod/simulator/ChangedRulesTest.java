package redisha.pod.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table or the simulator notices each of these changes to a rule. */
class ChangedRulesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            quoteCharacter = '`',
            textBlock =
                    """
            start       # if (named == "") return "wait majority"            #
            start       # if (replaced[named]) return "wait failover"        #
            start       # count_of(claims) > claims[me] + 0                  # 0
            start       # claims[me] ? "master" : "claim"                    # "master"
            start       # if (!would_erase(named, me))                       # if (1)
            start       # !is_still_empty(named) ||                          #
            start       # if (has_keys[member]) return                       # if (0) return
            start       # if (displaced[me] && is_still_empty(named))        # if (0)
            start       # if (other_masters) return "failover"               #
            start       # if (best != me) return "failover"                  #
            start       # undeclared ||                                      #
            start       # saved[best] == DAMAGED                             # 0
            start       # lasted("wait missing", patience)                   # 1
            start       # !is_read_only(member) &&                           #
            start       # in_sync_until[eligible] >= saved[first]            # 1
            start       # lead_of(one, other) > 0                            # lead_of(one, other) < 0
            copies      # return !is_old                                     # return 1
            copies      # return !is_old                                     # return 0
            copies      # if (files[other] == "") return 1                   #
            copies      # lower(saved[owner], last_sync[owner])              # saved[owner]
            copies      # return covers(parts[2], owner)                     # return 1
            copies      # parts[3] + CLOSE                                   # parts[3] - 1
            copies      # && parts[2] == 1                                   # && 0
            stop        # unsaved[member] * 1e13 +                           #
            observation # && !never_linked[member]                           #
            start       # || count_of(displaced) && !copy_has_keys[member]   #
            copies      # copy_has_keys[owner] &&                            #
            copies      # || replid[master] != replid[me]                    #
            repair      # if (failovers) return "wait failover"              #
            repair      # if (is_unknown(named))                             # if (0)
            repair      # down[named] < majority                             # 0
            repair      # split_vote && runs(me) && is_in_the_way()          # 0
            repair      # if (is_in_the_way())                               # if (0)
            repair      # ? 6 : 2                                            # ? 2 : 2
            election    # replaced[me] || outvoted                           # replaced[me]
            election    # failovers > candidates                             # 0
            stop        # offset[member] < offset[me]                        # 0
            stop        # || !priority[member]                               #
            observation # if (++votes[master] == majority)                   # if (++votes[master] == 1)
            observation # pod_answers ? "refusing" : "silent"                # "silent"
            """)
    void a_change_is_caught(String file, String rule, String changed) throws IOException {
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

        assertThat(isCaught(Rules.in(files, "awk", folder))).isTrue();
    }

    private static boolean isCaught(Rules rules) throws IOException {
        return !Decisions.wrongRows(rules).isEmpty()
                || SimulatorTest.RELEASES.stream()
                        .map(settings -> new Simulator(rules, settings).play(0, 10_000))
                        .anyMatch(runs -> !Simulator.violations(runs).isEmpty());
    }
}
