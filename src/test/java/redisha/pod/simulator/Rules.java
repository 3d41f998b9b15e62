package redisha.pod.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import redisha.compatibility.ReleasedVersion;
import redisha.pod.ScriptTimes;
import redisha.support.Await;

/**
 * The decision files, as awk runs them.
 *
 * @param command reads observations and prints one action for each
 */
record Rules(Path scratch, List<String> command) {
    static final Path FILES = Path.of("templates/scripts/decide");
    static final String FIRST_HISTORY = "release.first";

    /** Takes the settings from the first line of each observation, so that one awk serves different releases. */
    private static final String SETTINGS =
            """
            BEGIN { patience = %d; interval = %d; first_history = "%s" }
            {
                split($1, given, "|")
                members = given[1] + 0; majority = given[2] + 0; restores = given[3]; never_master = given[4]
                gsub(/[^0-9]/, " ", never_master)
                $0 = substr($0, length($1) + 2)
            }
            """
                    .formatted(ScriptTimes.PATIENCE, Settings.INTERVAL, FIRST_HISTORY);

    /** @param awk the program, with its arguments */
    static Rules in(Path files, String awk, Path scratch) throws IOException {
        List<String> command = new ArrayList<>(List.of(awk.split(" ")));
        try (Stream<Path> all = Files.list(files)) {
            Stream<Path> programs =
                    all.filter(file -> file.toString().endsWith(".awk")).sorted();
            Stream.concat(Stream.of(Files.writeString(scratch.resolve("settings.awk"), SETTINGS)), programs)
                    .forEach(file -> command.addAll(List.of("-f", file.toString())));
        }
        return new Rules(scratch, command);
    }

    static Rules current(Path scratch) throws IOException {
        return in(FILES, "awk", scratch);
    }

    /** From its recorded ConfigMaps, in which the first line of each file names its folder. */
    static Rules released(ReleasedVersion version, Path scratch) throws IOException {
        Path files = Files.createDirectories(scratch.resolve(version.name()));
        for (Map.Entry<String, String> file : version.files("default").entrySet()) {
            if (file.getValue().contains(" in redisha's " + FILES + " ")) {
                Files.writeString(files.resolve(file.getKey()), file.getValue());
            }
        }
        return in(files, "awk", scratch);
    }

    /** @param observations each with {@link Settings#line} first, and a line end after its last line */
    List<String> decide(List<String> observations) {
        if (observations.isEmpty()) {
            return List.of();
        }
        try {
            Path input = Files.write(scratch.resolve("observations"), observations);
            ProcessBuilder awk =
                    new ProcessBuilder(command).redirectInput(input.toFile()).redirectErrorStream(true);
            // As in the pods.
            awk.environment().put("LC_ALL", "C");
            Process process = awk.start();
            List<String> actions = process.inputReader().lines().toList();
            if (Await.exitCode("awk", process) != 0 || actions.size() != observations.size()) {
                throw new IllegalStateException(actions.isEmpty() ? "no action" : actions.get(actions.size() - 1));
            }
            return actions;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
