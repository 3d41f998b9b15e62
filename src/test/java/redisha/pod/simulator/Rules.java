package redisha.pod.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import redisha.Await;

/**
 * The decision files, as awk runs them.
 *
 * @param command reads observations and prints one action for each
 * @param knowsHistories false for 1.0.0, whose guards neither hold copies nor set them aside
 */
record Rules(Path scratch, String command, UnaryOperator<String> spelling, boolean knowsHistories) {
    static final Path FILES = Path.of("templates/scripts/decide");

    /** @param awk the program, with its arguments */
    static Rules in(Path files, String awk, Path scratch) throws IOException {
        try (Stream<Path> all = Files.list(files)) {
            String options = all.sorted().map(file -> " -f '" + file + "'").collect(Collectors.joining());
            String variables = " -v members=$REPLICAS -v patience=$PATIENCE -v restores=$RESTORES"
                    + " -v never_master=\"$NEVER_MASTER\"";
            return new Rules(scratch, "exec " + awk + variables + options, text -> text, true);
        }
    }

    static Rules current(Path scratch) throws IOException {
        return in(FILES, "awk", scratch);
    }

    /** Those of 1.0.0, from its recorded ConfigMap. */
    static Rules released(Path scratch) throws IOException {
        String manifests = Files.readString(Path.of("src/test/resources/released/1.0.0/default.yaml"));
        for (Object object : new Yaml().loadAll(manifests)) {
            if (((Map<?, ?>) object).get("data") instanceof Map<?, ?> data
                    && data.get("decide.sh") instanceof String text) {
                Path script = Files.writeString(scratch.resolve("decide.sh"), text);
                return new Rules(scratch, ". '" + script + "'; decide", Rules::ofVersionOne, false);
            }
        }
        throw new AssertionError("the rendering of 1.0.0 has no decide.sh");
    }

    /** Those of 1.1.0, from its recorded ConfigMap. */
    static Rules previous(Path scratch) throws IOException {
        Path files = Files.createDirectories(scratch.resolve("previous"));
        String manifests = Files.readString(Path.of("src/test/resources/released/1.1.0/default.yaml"));
        for (Object object : new Yaml().loadAll(manifests)) {
            if (((Map<?, ?>) object).get("data") instanceof Map<?, ?> data && data.containsKey("copies.awk")) {
                for (String name : List.of("copies", "election", "observation", "repair", "start", "stop")) {
                    Files.writeString(files.resolve(name + ".awk"), (String) data.get(name + ".awk"));
                }
            }
        }
        return in(files, "awk", scratch);
    }

    /** @param observations each with a line end after its last line */
    List<String> decide(Settings settings, List<String> observations) {
        if (observations.isEmpty()) {
            return List.of();
        }
        try {
            Stream<String> paragraphs = observations.stream().map(spelling);
            Path input = Files.write(scratch.resolve("observations"), paragraphs.toList());
            Process process = new ProcessBuilder("sh", "-c", settings.variables() + "; " + command)
                    .redirectInput(input.toFile())
                    .redirectErrorStream(true)
                    .start();
            List<String> actions = process.inputReader().lines().toList();
            if (Await.exitCode("awk", process) != 0 || actions.size() != observations.size()) {
                throw new IllegalStateException(actions.isEmpty() ? "no action" : actions.get(actions.size() - 1));
            }
            return actions;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String ofVersionOne(String observation) {
        return observation.lines().map(Rules::byPosition).collect(Collectors.joining("\n", "", "\n"));
    }

    private static String byPosition(String line) {
        String[] words = line.split(" ");
        Map<String, String> fields = new HashMap<>();
        Stream.of(words)
                .skip(1)
                .map(word -> word.split("=", 2))
                .forEach(pair -> fields.put(pair[0], pair[pair.length - 1]));
        UnaryOperator<String> of =
                keys -> Stream.of(keys.split(" ")).map(fields::get).collect(Collectors.joining(" "));
        String keys = "yes".equals(fields.get("keys")) ? " keys" : " empty";
        return switch (words[0]) {
            case "question" -> "question " + of.apply("ask me");
            case "last" -> "last " + of.apply("times seconds") + " " + line.split("action=")[1];
            case "vote" -> "vote " + of.apply("names epoch member") + " announce-" + of.apply("index master known");
            case "failover" -> "failover " + of.apply("replaces member");
            case "offer" -> "copy " + fields.get("rank").replace(':', ' ') + " " + fields.get("member");
            case "claim" -> "claim " + fields.get("member");
            default ->
                switch (fields.get("state")) {
                    case "master" -> "runs master " + of.apply("member offset") + " - up 0" + keys;
                    case "replica" -> "runs slave " + of.apply("member offset follows link priority") + keys;
                    default -> of.apply("state member");
                };
        };
    }
}
