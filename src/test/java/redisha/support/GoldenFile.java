package redisha.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Expected outputs and generated documents; {@code -Dgolden.update=true} writes them again. */
public final class GoldenFile {
    private static final boolean UPDATE = Boolean.getBoolean("golden.update");

    private GoldenFile() {}

    public static void holds(Path file, String actual) throws IOException {
        if (UPDATE) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, actual);
        }
        assertThat(actual)
                .as("%s (if the new text is right, run this test with -Dgolden.update=true)", file)
                .isEqualTo(Files.exists(file) ? Files.readString(file) : "");
    }
}
