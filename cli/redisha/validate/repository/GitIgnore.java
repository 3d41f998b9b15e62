package redisha.validate.repository;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import redisha.validate.suppress.IgnoreFile;

/** The paths that the .gitignore files of a repository keep out of it; see gitignore(5). */
final class GitIgnore {
    private GitIgnore() {}

    /** For a path that does not exist, so it may be a file or a folder. Nothing below an ignored folder comes back. */
    static boolean has(Path missing) {
        List<Path> upwards = Kustomizations.foldersFrom(missing);
        return IntStream.range(0, upwards.size()).anyMatch(at -> upwards.stream()
                .skip(at + 1)
                .flatMap(folder -> lastMatch(folder, upwards.get(at)).stream())
                .findFirst()
                .filter(line -> !line.startsWith("!"))
                .isPresent());
    }

    private static Optional<String> lastMatch(Path folder, Path path) {
        try {
            return new String(Files.readAllBytes(folder.resolve(".gitignore")), StandardCharsets.UTF_8)
                    .lines()
                    .map(String::stripTrailing)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .filter(line -> matches(line.replaceAll("^!|/$", ""), folder.relativize(path)))
                    .reduce((earlier, later) -> later);
        } catch (IOException none) {
            return Optional.empty();
        }
    }

    private static boolean matches(String pattern, Path path) {
        String anchored = pattern.contains("/") ? pattern.replaceFirst("^/", "") : "**/" + pattern;
        return IgnoreFile.glob(anchored)
                .matcher(path.toString().replace('\\', '/'))
                .matches();
    }
}
