package redisha.validate.repository;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import redisha.validate.suppress.IgnoreFile;

/** The paths that the .gitignore files of a repository keep out of it; see gitignore(5). */
public final class GitIgnore {
    private final Map<Path, List<Rule>> byFolder = new HashMap<>();

    private record Rule(Pattern paths, boolean ignores) {
        static Rule of(String line) {
            String pattern = line.replaceAll("^!|/$", "");
            String anchored = pattern.contains("/") ? pattern.replaceFirst("^/", "") : "**/" + pattern;
            return new Rule(IgnoreFile.glob(anchored), !line.startsWith("!"));
        }
    }

    /** For a path that does not exist, so it may be a file or a folder. Nothing below an ignored folder comes back. */
    public static boolean has(Path missing) {
        return Kustomizations.foldersFrom(missing).stream().anyMatch(new GitIgnore()::names);
    }

    /** Whether a rule ignores this path itself. That is enough for a walk which enters no ignored folder. */
    public boolean names(Path path) {
        return Kustomizations.foldersFrom(path).stream()
                .skip(1)
                .flatMap(folder -> lastMatch(folder, path).stream())
                .findFirst()
                .filter(Rule::ignores)
                .isPresent();
    }

    private Optional<Rule> lastMatch(Path folder, Path path) {
        String relative = folder.relativize(path).toString().replace('\\', '/');
        return byFolder.computeIfAbsent(folder, GitIgnore::rules).stream()
                .filter(rule -> rule.paths().matcher(relative).matches())
                .reduce((earlier, later) -> later);
    }

    private static List<Rule> rules(Path folder) {
        try {
            return new String(Files.readAllBytes(folder.resolve(".gitignore")), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::stripTrailing)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(Rule::of)
                    .toList();
        } catch (IOException none) {
            return List.of();
        }
    }
}
