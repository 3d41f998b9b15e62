package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import redisha.yaml.JsonWriter;

class DrilledReleasesTest {
    @Test
    void values_with_a_standby_are_drilled_without_the_other_side() {
        InputStream in = InputStream.nullInputStream();
        Command command = new Command(new Environment(in, null, () -> -1, () -> 0, () -> 0, "", false, 0, task -> {})) {
            @Override
            public Integer call() {
                return 0;
            }
        };
        DrilledReleases releases = new DrilledReleases();
        releases.addTo(command);
        new CommandLine(command.spec)
                .parseArgs(
                        "--set", "standby.enabled=true,standby.host=east.example,standby.port=7000,standby.takeOver=2");

        assertThat(releases.read(in, false).get(0).manifests()).isNotEmpty().noneMatch(manifest -> JsonWriter.compact(
                        manifest.tree())
                .matches("(?s).*(east.example|OTHER_HOST=).*"));
    }
}
