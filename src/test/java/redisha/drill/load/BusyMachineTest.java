package redisha.drill.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.drill.timeline.RunSettings;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.RunSettings.Timers;
import redisha.redis.Await;

class BusyMachineTest {
    private static final long MILLION = 1_000_000;
    private long now;

    /** Each look has the load and by how many milliseconds it comes late. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            some work              | 0.9:0 0.5:0 0.94:10            | []
            a moment without idle  | 0.5:0 1:0 0.5:0                | [400 for 200]
            it lasts               | 1:0 0.96:0 1:0 0.5:0 1:0 0.2:0 | [200 for 200, 400 for 200, 600 for 200, 1000 for 200]
            until the end          | 0.5:0 1:0 1:0                  | [400 for 200, 600 for 200]
            late, with idle time   | 0.5:0 0.1:100 0.5:0            | [500 for 300]
            """)
    void the_machine_is_busy_without_idle_time_or_when_a_look_comes_late(String name, String looks, String expected) {
        String[] each = looks.split(" ");
        int[] look = {-1};
        Recorder recorder = new Recorder(() -> now);
        Await await = new Await(() -> now, nanos -> {
            if (++look[0] == each.length) {
                throw new CancellationException();
            }
            now += nanos + Long.parseLong(each[look[0]].split(":")[1]) * MILLION;
        });

        new BusyMachine(recorder, await, () -> Double.parseDouble(each[look[0]].split(":")[0])).run();

        assertThat(recorder
                        .timeline(
                                new RunSettings(
                                        "", "", 1, 1, new LoadPlan(1, 1, 1, 1), new Timers(0, 0, 0, 0, 0), Map.of()),
                                Map.of())
                        .events()
                        .stream()
                        .filter(event -> event.kind() == Event.Kind.BUSY)
                        .map(event -> Math.round(event.at()) + " for " + event.text())
                        .toList())
                .hasToString(expected);
    }

    @Test
    void the_load_of_this_machine_can_be_read() {
        assertThat(java.lang.management.ManagementFactory.getPlatformMXBean(
                                com.sun.management.OperatingSystemMXBean.class)
                        .getCpuLoad())
                .isBetween(0.0, 1.0);
    }
}
