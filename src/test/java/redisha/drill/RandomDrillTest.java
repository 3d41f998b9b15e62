package redisha.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three seeds of the scenario random with real programs, side by side. bench/random runs more. */
class RandomDrillTest {
    private static final String TLS =
            " -f tls.yaml --set sentinel.auth=true,sentinel.existingSecret=sentinel,haproxy.replicas=1";

    @TempDir
    private Path folder;

    @Test
    void the_release_keeps_its_writes_and_heals() throws IOException, InterruptedException {
        Files.copy(Path.of("examples/tls/values.yaml"), folder.resolve("tls.yaml"));
        Map<Integer, Launched> drills = new TreeMap<>();
        // A master that wakes up during the election, while its own Sentinel is down.
        drills.put(11, launch(11, ""));
        // A master that restarts at once, and then loses its disk.
        drills.put(52, launch(52, ""));
        // A hand-over, a cut and a crash.
        drills.put(33, launch(33, TLS));

        List<String> failures = new ArrayList<>();
        for (Map.Entry<Integer, Launched> drill : drills.entrySet()) {
            if (drill.getValue().exitCode() != 0) {
                Path report = folder.resolve(drill.getKey() + ".txt");
                failures.add(
                        Files.exists(report)
                                ? Files.readString(report)
                                : drill.getValue().said());
            }
        }
        assertThat(failures).isEmpty();
    }

    private Launched launch(int seed, String options) throws IOException {
        String command = "drill --scenario random --seed %1$d --rate 60 --keep failed-%1$d -o text=%1$d.txt";
        return Launched.redisha(folder, (command.formatted(seed) + options).split(" "));
    }
}
