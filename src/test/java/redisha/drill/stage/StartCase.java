package redisha.drill.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import redisha.command.Main;

/**
 * A line of starts.txt, which explains its parts.
 *
 * @param name a key of the values, or a scenario
 * @param value of that key, as JSON
 * @param needs further values
 */
record StartCase(boolean always, String outcome, String name, String value, String needs) {
    static final Path SCENARIOS = Path.of("src/test/resources/scenarios");

    static List<StartCase> all() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/starts.txt")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(StartCase::read)
                .toList();
    }

    private static StartCase read(String line) {
        String[] parts = line.split(" \\| ");
        String[] words = (parts[0] + " ").split(" +", 3);
        return new StartCase(
                line.startsWith("*"),
                words[0].replace("*", ""),
                words[1],
                words[2].strip(),
                parts.length > 1 ? parts[1] : "");
    }

    /** What {@code redisha render} prints; there are no manifests when it refuses the values. */
    record Rendering(String manifests, String messages) {}

    Rendering render() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("render"));
        Path scenario = SCENARIOS.resolve(name + ".yaml");
        if (Files.exists(scenario)) {
            // Its first line has the options, as in "# release=cache namespace=prod".
            for (String option :
                    Files.readAllLines(scenario).get(0).substring(2).split(" ")) {
                arguments.add("--" + option);
            }
            arguments.addAll(List.of("-f", scenario.toString()));
        } else {
            arguments.addAll(List.of("--set-json", "haproxy.replicas=1", "--set-json", name + "=" + value));
        }
        arguments.addAll(List.of("-f", "-"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Main.run(
                new ByteArrayInputStream(("{" + needs + "}").getBytes(UTF_8)),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8),
                arguments.toArray(String[]::new));
        return new Rendering(exitCode == 0 ? out.toString(UTF_8) : "", err.toString(UTF_8));
    }

    @Override
    public String toString() {
        return (name + " " + value).strip() + (needs.isEmpty() ? "" : " | " + needs);
    }
}
