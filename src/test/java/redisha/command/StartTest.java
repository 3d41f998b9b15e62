package redisha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redisha.support.Checkout;

/** How long a start takes depends on the machine; which libraries it loads does not. */
@Tag("slow")
class StartTest {
    private static final String MANIFEST =
            """
            apiVersion: v1
            kind: Service
            metadata: {name: a}
            spec: {ports: [{port: 1}], selector: {app: a}}
            """;

    /** What a command must not load that does not need it. */
    private static final String HEAVY =
            "redisha\\.drill\\..*|.*\\.KnownDirectives|io\\.fabric8\\..*|redis\\.clients\\..*|com\\.networknt\\..*|com\\.fasterxml\\.jackson\\.databind\\..*|org\\.slf4j\\..*";

    private static final Pattern LOADED = Pattern.compile("\\[class,load] (\\S+) source: ");

    @TempDir
    private Path folder;

    @BeforeEach
    void inputs() throws IOException {
        Files.writeString(folder.resolve("manifests.yaml"), MANIFEST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "--nonsense",
                "--version",
                "explain replicas",
                "render",
                "render --no-validate",
                "validate --profile redis-ha",
                "validate manifests.yaml",
                "capacity --nodes 3",
                "check --nodes 3"
            })
    void clients_writers_and_validators_load_in_their_own_commands_only(String command) throws Exception {
        assertThat(loaded(command)).contains("redisha.command.Main").noneMatch(name -> name.matches(HEAVY));
    }

    @Test
    void the_validator_loads_when_values_are_wrong() throws Exception {
        assertThat(loaded("render --set replcas=5")).anyMatch(name -> name.startsWith("com.networknt."));
    }

    private List<String> loaded(String command) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:file=classes.txt",
                "-cp",
                Checkout.classPath(),
                "redisha.command.Main"));
        words.addAll(List.of(command.split(" ")));
        Checkout.run(folder, Map.of(), new byte[0], words);
        return LOADED.matcher(Files.readString(folder.resolve("classes.txt")))
                .results()
                .map(loaded -> loaded.group(1))
                .toList();
    }
}
