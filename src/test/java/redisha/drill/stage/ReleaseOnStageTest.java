package redisha.drill.stage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redisha.support.Cases;

/** What renders also runs: the releases of starts.txt, with real programs. {@code -Dstarts=REGEX} chooses them by name. */
@Tag("servers")
class ReleaseOnStageTest {

    @BeforeAll
    static void this_machine_allows_it() {
        NamespaceExtension.checkMachine();
    }

    static List<StartCase> chosen() throws IOException {
        String names = System.getProperty("starts");
        List<StartCase> chosen = StartCase.all().stream()
                .filter(start -> !List.of("refused", "elsewhere").contains(start.outcome()))
                .filter(start -> names == null ? start.always() : start.name().matches(names))
                .toList();
        return names == null ? Cases.sample(1, chosen) : chosen;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("chosen")
    void the_release_takes_writes_before_and_after_its_master_is_deleted(StartCase start, @TempDir Path folder)
            throws IOException {
        StartCase.Rendering rendering = start.render();
        assertThat(rendering.manifests()).as(rendering.messages()).isNotEmpty();

        String output = run(rendering.manifests());

        Files.writeString(folder.resolve("containers.log"), output);
        assertThat(output.lines().findFirst()).contains(start.outcome());
    }

    static String run(String manifests) throws IOException {
        Programs programs = Programs.find(List.of(), System.getenv("PATH"));
        List<String> java = Namespaces.java(System.getProperty("java.class.path"), StageProgram.class.getName());
        try (Namespaces inside = Namespaces.start(programs, java, manifests, System.err::println)) {
            return new String(inside.process().getInputStream().readAllBytes(), UTF_8);
        }
    }
}
