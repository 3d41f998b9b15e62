package redisha.pod.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import redisha.pod.simulator.Simulator.Run;
import redisha.support.Cases;

/** A step is one second of one release. -Dsteps and -Dseed choose other runs; -Dwhole=true prints a violation without shortening it. */
@Tag("slow")
@Tag("gate")
class SimulatorTest {
    /** Of all runs; docs/internals/copies.md states it. */
    private static final int MOST_PERCENT_WITH_FALSE_REPORT = 6;

    /** A share needs about 500 runs, so every suite but the quick one plays them all. */
    private static final int STEPS = 150_000;

    private static final int QUICK_STEPS = 20_000;

    /** A known fault, which docs/internals/copies.md states. Fewer runs than these may have none. */
    private static final int RUNS_PER_OLDER_WINNER = 1000;

    private Simulator simulator;

    @BeforeEach
    void readRules(@TempDir Path folder) throws IOException {
        simulator = Simulator.of(Rules.current(folder));
    }

    @Test
    @Tag("cases")
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void the_invariants_hold_after_every_step() {
        boolean isQuick = Cases.of(QUICK_STEPS, STEPS) == QUICK_STEPS;
        int steps = Integer.getInteger("steps", isQuick ? QUICK_STEPS : STEPS);

        List<Run> runs = simulator.play(Simulator.plans(Long.getLong("seed", 0), steps));

        Tally tally = new Tally(runs);
        System.out.print(tally);
        Map<Boolean, List<Run>> older =
                runs.stream().collect(Collectors.partitioningBy(SimulatorTest::showsKnownLimit));
        assertNoViolation(older.get(false));
        if (older.get(true).size() > runs.size() / RUNS_PER_OLDER_WINNER) {
            assertNoViolation(older.get(true));
        }
        if (steps >= STEPS) {
            assertThat(100.0 * tally.runsWithFalseReport() / runs.size()).isLessThan(MOST_PERCENT_WITH_FALSE_REPORT);
        }
        assertThat(tally.steps()).isGreaterThanOrEqualTo(steps);
    }

    /** A copy with the mark goes last, so an older one may win. The newer one must then be kept. */
    @Test
    @Tag("cases")
    void a_release_heals_and_erases_nothing_although_replicas_reject_commands_and_strangers_answer() {
        long first = Long.getLong("seed", 0);
        List<Run> runs = simulator.play(LongStream.range(first, first + Cases.of(30, Integer.getInteger("doubts", 400)))
                .mapToObj(Plan::withDoubts)
                .toList());

        assertNoViolation(
                runs.stream().filter(run -> !keepsTheBetterCopyAfterFaults(run)).toList());
    }

    @Test
    void they_hold_in_the_storms_that_have_shown_faults() {
        assertNoViolation(simulator.play(Stream.of(880_032, 880_267, 880_526)
                .flatMap(seed -> Plan.RELEASES.stream().limit(4).map(settings -> Plan.storm(seed, settings)))
                .toList()));
    }

    @Test
    void they_hold_with_the_seeds_that_have_shown_faults() {
        assertNoViolation(simulator.play(Stream.of(
                        154, 677, 1073, 1350, 1676, 1873, 4283, 10_561, 10_890, 10_986, 11_163, 11_475, 20_275, 21_154,
                        21_292, 30_036, 31_254, 31_894, 40_769, 41_542, 41_800, 802_083, 802_836, 803_703, 900_055,
                        900_202, 900_512, 902_295, 902_519, 903_747, 1_001_330, 1_001_541, 1_001_883, 1_005_033,
                        1_007_081, 1_008_792, 1_010_691, 1_010_709, 1_012_094, 1_012_552, 1_014_601, 1_016_614,
                        1_018_199, 1_019_171, 1_021_910, 1_025_110, 1_025_197, 1_025_668, 1_025_937, 1_027_326,
                        2_004_664, 2_005_327, 2_015_549, 2_015_850, 2_023_652, 2_033_480, 2_035_211, 2_048_854,
                        2_050_837, 2_056_870, 2_060_567, 2_060_638, 7_002_183, 7_002_455, 7_002_751, 7_003_381,
                        7_005_064, 7_006_022, 7_011_402, 7_014_307, 2_040_244, 2_050_155, 3_011_312, 3_012_124,
                        3_016_608, 9_006_174, 2_044_979, 2_049_676)
                .map(Plan::gentle)
                .toList()));
    }

    @Test
    void keys_that_were_flushed_do_not_come_back() {
        assertNoViolation(simulator.play(List.of(found(60_006_894), found(63_001_401))));
    }

    @Test
    void neither_a_rewrite_without_a_master_nor_a_full_copy_without_a_record_lets_an_older_copy_win() {
        assertNoViolation(simulator.play(List.of(found(60_004_675), found(60_005_052))));
    }

    /** Snapshots come back. The older one has files without a position, and its member has heard of a later failover. */
    @Test
    void an_older_snapshot_does_not_win_by_the_failover_that_it_has_heard_of() {
        assertNoViolation(simulator.play(List.of(found(63_002_043))));
    }

    /** A snapshot of a master from before its first replica comes back. The clocks differ, so its files seem the later ones. */
    @Test
    void an_early_snapshot_is_known_to_win_but_the_copy_of_the_replica_is_kept() {
        assertThat(simulator.play(List.of(found(70_000_319)))).allMatch(SimulatorTest::keepsTheBetterCopyAfterFaults);
    }

    /** Both members end before a record follows a restore. The clocks are 7 s apart, so the replica's files seem the later ones. */
    @Test
    void a_restore_without_a_record_is_known_to_lose_the_start_but_its_copy_is_kept() {
        assertThat(simulator.play(List.of(found(80_007_144)))).allMatch(SimulatorTest::keepsTheBetterCopyAfterFaults);
    }

    /** All volumes were lost before, so the failover has the same number as an earlier one. */
    @Test
    void a_restore_that_a_failover_interrupts_does_not_count_as_acknowledged() {
        assertNoViolation(simulator.play(List.of(found(71_001_514))));
    }

    /** The late member has the dump of a full copy, which counts as a write. The others have not saved since it arrived. */
    @Test
    void a_release_with_dumps_only_is_known_to_report_falsely_after_ordinary_events() {
        List<Run> runs = simulator.play(Stream.of(60_002_004, 60_003_363, 60_003_550, 63_002_548, 63_002_883)
                .map(SimulatorTest::found)
                .toList());

        assertThat(runs).allMatch(run -> run.plan().ordinary() && run.reports().contains(Judge.FALSE_REPORT));
    }

    @Test
    void without_records_and_gates_it_finds_an_older_copy_that_wins_an_erased_one_and_a_false_alarm() {
        List<Run> runs = simulator.play(
                Simulator.plans(0, 40_000).stream().map(Plan::neverUpdated).toList());

        assertThat(Simulator.violations(runs).keySet()).contains(Judge.OLDER_WINS, Judge.ERASED, Judge.ORDINARY_REPORT);
    }

    @Test
    void a_clean_stop_of_all_members_loses_nothing() {
        List<Run> runs = simulator.play(LongStream.range(0, Integer.getInteger("stops", 40))
                .mapToObj(Plan::cleanStops)
                .toList());

        System.out.print(new Tally(runs));
        assertNoViolation(runs);
    }

    @ParameterizedTest
    @EnumSource
    void each_known_limit_still_shows_with_its_seed(KnownLimit limit) {
        assertThat(simulator.play(List.of(found(limit.seed)))).allMatch(limit::explains);
    }

    private static boolean showsKnownLimit(Run run) {
        return keepsTheBetterCopyAfterFaults(run)
                || Stream.of(KnownLimit.values()).anyMatch(limit -> limit.explains(run));
    }

    private static Plan found(long seed) {
        return Plan.of(seed).withSuddenStops();
    }

    /** An older copy wins, and nothing else goes wrong to the end of the run. */
    private static boolean keepsTheBetterCopyAfterFaults(Run run) {
        return !run.plan().ordinary() && run.violations().equals(Set.of(Judge.OLDER_WINS));
    }

    private void assertNoViolation(List<Run> runs) {
        assertThat(Simulator.violations(runs).values().stream().map(simulator::report))
                .isEmpty();
    }
}
