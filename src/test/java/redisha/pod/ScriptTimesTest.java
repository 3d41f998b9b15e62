package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptTimesTest {
    @Test
    void only_whole_words_are_replaced() {
        assertThat(new ScriptTimes.Patch("LIMIT=2", "")
                        .in("LIMIT=2 LIMIT=20 OTHER_LIMIT=2")
                        .replaceAll("LIMIT=5"))
                .isEqualTo("LIMIT=5 LIMIT=20 OTHER_LIMIT=2");
    }

    @Test
    void a_time_that_only_another_script_has_is_an_error() {
        assertThatThrownBy(() -> ScriptTimes.seconds("lib/connect.sh", "PATIENCE"))
                .hasMessageContaining("connect.sh does not set PATIENCE");
    }

    @Test
    void a_patch_that_matches_no_script_is_an_error() {
        assertThatThrownBy(() -> ScriptTimes.checked(List.of(new ScriptTimes.Patch("NO_SUCH=1", "NO_SUCH=2"))))
                .hasMessageContaining("has 'NO_SUCH=1'");
    }
}
