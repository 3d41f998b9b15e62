package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ScriptTimesTest {
    @Test
    void the_page_about_the_guard_has_the_times_of_the_scripts() throws IOException {
        String page = Files.readString(Path.of("docs/internals/guard.md"));
        Pattern row = Pattern.compile("(?m)^\\| `([A-Z_]+)` \\| (\\d+) \\| `(\\S+)` \\|");

        assertThat(row.matcher(page).results()).isNotEmpty().allSatisfy(time -> assertThat(time.group(2))
                .as("%s in docs/internals/guard.md", time.group(1))
                .isEqualTo("" + ScriptTimes.seconds(time.group(3), time.group(1))));
    }

    @Test
    void status_tells_how_long_a_standby_really_waits() throws IOException {
        Path messages = Path.of("cli/redisha/status/StandbyStates.java");

        assertThat(Pattern.compile("\\d+ s\\b")
                        .matcher(Files.readString(messages))
                        .results())
                .as("the times in %s", messages)
                .map(MatchResult::group)
                .containsOnly(ScriptTimes.PATIENCE + " s");
    }
}
