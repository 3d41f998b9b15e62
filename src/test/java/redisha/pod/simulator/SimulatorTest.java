package redisha.pod.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redisha.Cases;
import redisha.pod.simulator.Simulator.Run;

/** A step is one second of one release. -Dsteps and -Dseed choose other runs; -Dwhole=true prints a violation without shortening it. */
class SimulatorTest {
    private Simulator simulator;

    @BeforeEach
    void readRules(@TempDir Path folder) throws IOException {
        simulator = new Simulator(Rules.current(folder), Rules.previous(folder));
    }

    @Test
    @Tag("cases")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void the_invariants_hold_after_every_step() {
        int steps = Cases.of("steps", 20_000, 150_000);

        List<Run> runs = simulator.play(Simulator.plans(Long.getLong("seed", 0), steps));

        int made = runs.stream().mapToInt(Run::seconds).sum();
        System.out.println(made + " steps in " + runs.size() + " runs: "
                + runs.stream()
                        .flatMap(run -> Stream.concat(run.reports().stream(), run.violations().stream()))
                        .collect(Collectors.groupingBy(kind -> kind, TreeMap::new, Collectors.counting())));
        assertNoViolation(runs);
        assertThat(made).isGreaterThanOrEqualTo(steps);
    }

    @Test
    void they_hold_in_the_storms_that_version_1_1_did_not_survive() {
        assertNoViolation(simulator.play(Stream.of(880_032, 880_267, 880_526)
                .flatMap(seed -> Plan.RELEASES.stream().limit(4).map(settings -> Plan.storm(seed, settings)))
                .toList()));
    }

    @Test
    void they_hold_with_the_seeds_that_have_shown_faults() {
        assertNoViolation(simulator.play(Stream.of(
                        154, 1073, 1350, 1676, 1873, 10_561, 10_890, 10_986, 11_163, 11_475, 20_275, 21_154, 21_292,
                        30_036, 31_254, 31_894, 40_769, 41_542, 41_800, 802_836, 803_703, 900_055, 900_512, 902_295,
                        902_519, 900_202, 903_747, 1_001_330, 1_001_883, 1_005_033, 1_007_081, 1_008_792, 1_010_691,
                        1_012_094, 1_012_552, 1_014_601, 1_019_171, 1_025_110)
                .map(Plan::of)
                .toList()));
    }

    @Test
    @Tag("slow")
    void with_the_rules_of_version_1_1_it_finds_an_older_copy_that_wins_an_erased_one_and_a_false_alarm() {
        List<Run> runs = simulator.play(
                Simulator.plans(0, 40_000).stream().map(Plan::neverUpdated).toList());

        assertThat(Simulator.violations(runs).keySet()).contains(Judge.OLDER_WINS, Judge.ERASED, Judge.FALSE_ALARM);
    }

    private void assertNoViolation(List<Run> runs) {
        assertThat(Simulator.violations(runs).values().stream().map(simulator::report))
                .isEmpty();
    }
}
