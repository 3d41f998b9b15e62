package redisha.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redisha.command.Main;
import redisha.drill.timeline.RunSettings.LoadPlan;
import redisha.drill.timeline.TimelineJson;

/** The released version 5f0abf1b wrote the timeline and its report. Neither is ever written again. */
class SavedDrillTest {
    private static final Path FOLDER = Path.of("src/test/resources/drill/saved-by-5f0abf1b");
    private static final Path TIMELINE = FOLDER.resolve("partition-recommended-1.json");

    @Test
    void an_interrupted_series_finds_its_timeline_whole() throws IOException {
        DrillPlan.Run run = new DrillPlan.Run("partition", 1);
        DrillPlan plan = new DrillPlan("recommended", List.of(), List.of(run), 7, new LoadPlan(4, 1, 100, 1000));

        assertThat(new DrillFiles(FOLDER, Optional.of(FOLDER)).find(plan, run))
                .map(TimelineJson::write)
                .hasValue(Files.readString(TIMELINE));
    }

    @Test
    void it_is_judged_as_it_was() throws IOException {
        ByteArrayOutputStream report = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(report, true, UTF_8);

        int exitCode = Main.run(
                InputStream.nullInputStream(),
                out,
                out,
                "drill",
                "--judge",
                TIMELINE.toString(),
                "--max-outage",
                "100s");

        assertThat(report.toString(UTF_8)).isEqualTo(Files.readString(FOLDER.resolve("report.txt")));
        assertThat(exitCode).isZero();
    }
}
