package redisha.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redisha.support.Cases;
import redisha.support.CommandRun;
import redisha.support.GoldenFile;
import redisha.support.ParsedManifests;
import redisha.yaml.YamlReader;
import redisha.yaml.YamlWriter;

/**
 * Files of the shapes that people have from elsewhere, in {@code src/test/resources/foreign}, and in its {@code output.txt}
 * what redisha makes of each and says about it. {@code -Dgolden.update=true} writes it anew.
 */
@Tag("slow")
class ForeignValuesTest {
    private static final Path FOLDER = Path.of("src/test/resources/foreign");

    /** The files are copied, since the Git remotes of a checkout around them would count. */
    @Test
    void files_that_were_not_written_for_redisha_render_or_say_what_to_do(@TempDir Path copies) throws IOException {
        StringBuilder output = new StringBuilder();
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                output.append("=== ").append(file.getFileName()).append('\n');
                output.append(rendered(Files.copy(file, copies.resolve(file.getFileName()))));
            }
        }
        GoldenFile.holds(FOLDER.resolve("output.txt"), output.toString());
    }

    @Test
    @Tag("cases")
    void all_verbs_accept_and_refuse_the_same_files(@TempDir Path scratch) throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            List<Path> all = files.filter(each -> each.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
            for (Path file : Cases.sample(5, all)) {
                boolean refused =
                        CommandRun.of("", "render", "--no-validate", "-f", file).exitCode() == 2;
                List<CommandRun> runs = List.of(
                        CommandRun.of("", "check", "-f", file, "-o", "json"),
                        CommandRun.of("", "validate", "-f", file),
                        CommandRun.of("", "capacity", "-f", file, "--nodes", 5, "--require", "install"));
                // validate and capacity also take manifests with -f.
                boolean manifest = file.endsWith("manifest-without-values.yaml");
                assertThat(runs).as("%s", file).allSatisfy(run -> assertThat(run.exitCode())
                        .isIn(manifest ? List.of(0, 1, 2) : refused ? List.of(2) : List.of(0, 1)));
                assertThat(List.of(
                                CommandRun.of("", "values", "-f", file),
                                CommandRun.of("", "convert", file),
                                CommandRun.of("", "chart", "-f", file, "-d", scratch.resolve(file.getFileName()))))
                        .as("%s", file)
                        .allMatch(run -> run.exitCode() < 3 && !run.errors().contains("--help"));
            }
        }
    }

    /** As somebody has them who copied the chart's values.yaml at the time and changed a line. */
    @Test
    void the_default_values_of_older_charts_render(@TempDir Path scratch) throws IOException {
        Path folder = FOLDER.resolve("chart-versions");
        StringBuilder output = new StringBuilder();
        Map<String, Object> values = new LinkedHashMap<>();
        Map<String, Object> everyKey = new LinkedHashMap<>();
        Map<?, ?> versions = (Map<?, ?>)
                YamlReader.read(folder.resolve("defaults.yaml")).get(0).plain();
        for (Map.Entry<?, ?> version : versions.entrySet()) {
            change(values, (Map<?, ?>) version.getValue(), true);
            change(everyKey, (Map<?, ?>) version.getValue(), false);
            output.append("=== ").append(version.getKey()).append('\n').append(rendered(scratch, values));
        }
        // The versions between those of the file have some of these keys.
        output.append("=== every key of any version\n").append(rendered(scratch, everyKey));
        assertThat(output).doesNotContain("exit ").doesNotContain("unknown key");
        GoldenFile.holds(folder.resolve("output.txt"), output.toString());
    }

    @SuppressWarnings("unchecked")
    private static void change(Map<String, Object> values, Map<?, ?> changes, boolean removes) {
        changes.forEach((key, value) -> {
            if (value == null) {
                values.keySet().removeIf(old -> removes && old.equals(key));
            } else if (value instanceof Map<?, ?> below && !below.isEmpty()) {
                Object old = values.get((String) key);
                Map<String, Object> inner =
                        new LinkedHashMap<>(old instanceof Map<?, ?> map ? (Map<String, ?>) map : Map.of());
                change(inner, below, removes);
                values.put((String) key, inner);
            } else {
                values.put((String) key, value.equals("~") ? null : value);
            }
        });
    }

    private static String rendered(Path scratch, Map<String, Object> values) throws IOException {
        // The oldest charts name images that are refused; the subject here is their keys.
        String text = YamlWriter.write(values).replaceFirst("(?m)^  tag: \"?([45]\\.|6\\.0).*", "  tag: 6.2.5-alpine");
        return rendered(Files.writeString(scratch.resolve("values.yaml"), text));
    }

    private static String rendered(Path file) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                InputStream.nullInputStream(),
                new PrintStream(out, false, UTF_8),
                new PrintStream(err, false, UTF_8),
                "render",
                "-f",
                file.toString());
        String made = exitCode == 0 ? pods(ParsedManifests.parse(out.toString(UTF_8))) : "exit " + exitCode;
        return made + "\n" + err.toString(UTF_8).replace(file + ": ", "").replace(file + ":", "");
    }

    private static String pods(ParsedManifests manifests) {
        return Stream.of("StatefulSet", "Deployment")
                .flatMap(kind -> manifests.all(kind).stream())
                .map(each -> ((Map<?, ?>) each.get("spec")).get("replicas") + " "
                        + ((Map<?, ?>) each.get("metadata")).get("name"))
                .collect(Collectors.joining(", "));
    }
}
