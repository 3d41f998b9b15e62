package redisha.repository;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs git at the top of a repository, with further variables. */
record GitProgram(Path top, Map<String, String> variables) {
    GitProgram(Path top) {
        this(top, Map.of());
    }

    /** What it prints; empty if it fails or is not installed. */
    Optional<String> run(String... arguments) {
        return run(List.of(arguments));
    }

    Optional<String> run(List<String> arguments) {
        ProcessBuilder command = new ProcessBuilder(
                        Stream.concat(Stream.of("git"), arguments.stream()).toList())
                .directory(top.toFile())
                .redirectError(Redirect.DISCARD);
        command.environment().putAll(variables);
        try {
            Process process = command.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return Optional.of(output.strip())
                    .filter(_ -> process.onExit().join().exitValue() == 0);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    boolean isShallow() {
        return run("rev-parse", "--is-shallow-repository").equals(Optional.of("true"));
    }

    Optional<String> commit(String revision) {
        return run("rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}");
    }
}
