package redisha.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some seeds of the scenario random-faults with real programs. -Dseed is added to each; bench/random runs more. */
@Tag("servers")
class RandomDrillTest {
    private static final String TLS =
            " -f tls.yaml --set sentinel.auth=true,sentinel.existingSecret=sentinel,haproxy.replicas=1";

    @TempDir
    private Path folder;

    /** The master restarts, a disk is lost, and later the master returns late. */
    @Test
    void the_release_keeps_its_writes_and_heals() throws IOException, InterruptedException {
        assertKept(52, "");
    }

    @Test
    void so_it_does_when_a_master_wakes_up_during_the_election() throws IOException, InterruptedException {
        assertKept(11, "");
    }

    /** 61177: a replica rejects a command, and the master hands over. 17181: a Service leads to another release. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {61177, 17181})
    void its_members_end_with_the_same_data_and_follow_no_stranger(int seed) throws IOException, InterruptedException {
        assertKept(seed, "");
    }

    /** A hand-over, a cut and a crash. */
    @Test
    void so_it_does_with_passwords_and_tls() throws IOException, InterruptedException {
        assertKept(33, TLS);
    }

    private void assertKept(int seed, String options) throws IOException, InterruptedException {
        Files.copy(Path.of("examples/tls/values.yaml"), folder.resolve("tls.yaml"));
        Path report = folder.resolve("report.txt");
        String command = "drill --scenario random-faults --rate 60 -o text=report.txt --seed "
                + (seed + Long.getLong("seed", 0)) + options;

        Launched drill = Launched.redisha(folder, command.split(" "));
        int exitCode = drill.exitCode();

        assertThat(exitCode)
                .as(Files.exists(report) ? Files.readString(report) : drill.said())
                .isZero();
    }
}
