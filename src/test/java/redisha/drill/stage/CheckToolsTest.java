package redisha.drill.stage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckToolsTest {
    private static final int EXECUTABLE = 0755;

    @ParameterizedTest
    @ValueSource(strings = {"redis", "valkey"})
    void the_image_has_the_check_tools_of_the_chosen_server(String maker, @TempDir Path folder) throws IOException {
        for (String program : List.of("-server", "-check-rdb", "-check-aof")) {
            Folders.write(folder.resolve(maker + program), new byte[0], EXECUTABLE);
        }
        Programs programs = Programs.among(List.of(folder.resolve(maker + "-server")), List.of());

        new LocalImage(programs, folder.resolve("image")).make();

        for (String tool : List.of("-check-rdb", "-check-aof")) {
            assertThat(Files.readSymbolicLink(folder.resolve("image/bin/redis" + tool)))
                    .isEqualTo(folder.resolve(maker + tool));
        }
    }
}
