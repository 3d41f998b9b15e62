package redisha.pod.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.Cases;

/** A step is one second of one release. -Dsteps and -Dseed choose other runs; -Dwhole=true prints a violation without shortening it. */
class SimulatorTest {
    static final List<Settings> RELEASES = List.of(
            new Settings(3, List.of(), false),
            new Settings(3, List.of(0), false),
            new Settings(3, List.of(), true),
            new Settings(5, List.of(1, 3), false));

    @TempDir
    Path folder;

    static Stream<Settings> releases() {
        return RELEASES.stream();
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag("cases")
    void the_invariants_hold_after_every_step(Settings settings) throws IOException {
        int steps = Cases.of("steps", 20_000, 150_000) / RELEASES.size();
        Simulator simulator = new Simulator(Rules.current(folder), settings);

        List<Simulator.Run> runs = simulator.play(Long.getLong("seed", 0), steps);

        assertThat(Simulator.violations(runs).values().stream().map(simulator::report))
                .isEmpty();
        assertThat(runs.stream().mapToInt(run -> run.world().seconds()).sum()).isGreaterThanOrEqualTo(steps);
    }

    @Test
    @Tag("slow")
    void with_the_rules_of_version_1_1_it_finds_an_older_copy_that_wins_and_more_false_alarms() throws IOException {
        List<Simulator.Run> before = new Simulator(Rules.previous(folder), RELEASES.get(0)).play(0, 100_000);
        List<Simulator.Run> now = new Simulator(Rules.current(folder), RELEASES.get(0)).play(0, 100_000);

        assertThat(Simulator.violations(before).keySet()).contains(World.OLDER_WINS);
        assertThat(falseAlarms(now)).isLessThan(falseAlarms(before));
    }

    private static int falseAlarms(List<Simulator.Run> runs) {
        return runs.stream().mapToInt(run -> run.world().falseAlarms).sum();
    }

    @ParameterizedTest
    @CsvSource({
        "0, invariant 2: a copy is erased unseen",
        "1, a member of ro_replicas starts as master although another has the same data"
    })
    void it_finds_the_faults_of_the_rules_of_version_1(int release, String violation) throws IOException {
        Simulator simulator = new Simulator(Rules.released(folder), RELEASES.get(release));

        assertThat(Simulator.violations(simulator.play(0, 10_000)).keySet()).contains(violation);
    }
}
