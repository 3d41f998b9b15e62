package redisha.pod;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code redisha drill --live} leaves a release alone whose master may have the only copy. */
@Tag("servers")
class LiveDrillRefusalTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"1, would leave too few", "3, is not healthy"})
    void a_release_that_is_small_or_ill_is_not_drilled(int replicas, String reason) throws IOException {
        TestValues values = new TestValues().with("replicas: " + replicas);
        try (MembersInCluster release = new MembersInCluster(folder, values, Shell.DASH)) {
            release.startWithoutGuards();

            assertThat(release.redisha(2, "drill --live")).contains(reason);
        }
    }
}
