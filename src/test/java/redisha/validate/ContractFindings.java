package redisha.validate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.support.CommandRun;

/**
 * Prints the findings of validate for each file of manifests in a folder, as 'file rule': all rules about HAProxy, and the errors and
 * warnings of the layers other than {@code ha}. The part contract of CI compares them with src/test/contract-findings.txt.
 */
public final class ContractFindings {
    private static final Pattern ANNOTATION = Pattern.compile("(?m)^::([a-z]+) [^:\\n]*title=([^:\\n]*)::");

    private ContractFindings() {}

    public static void main(String[] arguments) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(arguments[0]))) {
            files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .flatMap(file -> rules(file).map(rule -> file.getFileName() + " " + rule))
                    .forEach(System.out::println);
        }
    }

    private static Stream<String> rules(Path file) {
        CommandRun run = CommandRun.of("", "validate", file, "--fail-on", "never", "-o", "github");
        if (run.exitCode() != 0) {
            throw new IllegalStateException(run.errors());
        }
        return ANNOTATION
                .matcher(run.output())
                .results()
                .filter(found -> found.group(2).startsWith("ha/")
                        ? found.group(2).startsWith("ha/haproxy-")
                        : found.group(1).matches("error|warning"))
                .map(found -> found.group(2))
                .distinct()
                .sorted();
    }
}
