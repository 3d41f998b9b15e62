package redisha.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

@Tag("slow")
class CapacityCommandTest {
    private static final Pattern OFFER = Pattern.compile("(?m)^ +\\d+\\. (--set .*)$");
    private static final Pattern OPTION = Pattern.compile("--set (?:'([^']*)'|(\\S+))");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--nodes 2",
                "--nodes 1",
                "--nodes 3 --set replicas=5",
                "--nodes 3 --set redis.resources.requests.memory=20Gi",
                "--nodes 3 --profile redis-ha --set haproxy.enabled=true --require install,rollout",
                "--nodes a:2,b:1 --set topologyKey=topology.kubernetes.io/zone"
            })
    void every_proposed_change_of_values_makes_the_release_fit(String line) {
        assertThat(run(line, List.of())).isEqualTo(ExitCode.FINDINGS);
        List<String> offers = OFFER.matcher(out.toString(StandardCharsets.UTF_8))
                .results()
                .map(offer -> offer.group(1))
                .toList();

        assertThat(offers).isNotEmpty();
        for (String offer : offers) {
            List<String> options = new ArrayList<>();
            OPTION.matcher(offer).results().forEach(option -> options.addAll(List.of("--set", value(option))));
            assertThat(run(line, options)).as(offer).isEqualTo(ExitCode.FINE);
        }
    }

    private static String value(MatchResult option) {
        return option.group(1) == null ? option.group(2) : option.group(1);
    }

    private int run(String line, List<String> more) {
        List<String> args = new ArrayList<>(List.of(("capacity " + line).split(" ")));
        args.addAll(more);
        out.reset();
        return Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out),
                new PrintStream(OutputStream.nullOutputStream()),
                args.toArray(String[]::new));
    }

    @Test
    void a_terminal_shows_each_question_and_nothing_at_the_end() {
        assertThat(errors(true))
                .containsSubsequence(
                        "\r\033[Kthe install on 3 nodes",
                        "\r\033[Kthe rollout on 3 nodes",
                        "\r\033[Kthe failure of each node on 3 nodes",
                        "\r\033[Kpossible changes on 3 nodes")
                .endsWith("\r\033[K");
    }

    @Test
    void without_a_terminal_there_is_no_progress() {
        assertThat(errors(false)).isEmpty();
    }

    private static String errors(boolean terminal) {
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Main.run(
                InputStream.nullInputStream(),
                new PrintStream(OutputStream.nullOutputStream()),
                new PrintStream(err, true, UTF_8),
                Ansi.OFF,
                () -> -1,
                terminal,
                0,
                "capacity",
                "--nodes",
                "3");
        return err.toString(UTF_8);
    }
}
