package redisha.repository;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Patterns of paths. {@code *} and {@code ?} match within one step, {@code **} matches any number of steps, also none. */
public final class Glob {
    private static final Pattern PART = Pattern.compile("\\*\\*/|\\*\\*|\\*|\\?|[^*?]+");
    private static final Map<String, String> WILDCARDS =
            Map.of("**/", "(?:.*/)?", "**", ".*", "*", "[^/]*", "?", "[^/]");

    private Glob() {}

    public static Pattern of(String text) {
        String pattern = PART.matcher(text)
                .results()
                .map(part -> WILDCARDS.getOrDefault(part.group(), Pattern.quote(part.group())))
                .collect(Collectors.joining());
        return Pattern.compile(pattern, Pattern.DOTALL);
    }

    /** A path as a pattern that begins in this folder sees it. */
    public static String relative(Path folder, Path path) {
        return folder.relativize(path).toString().replace('\\', '/');
    }

    /** What a name or a pattern means in a folder, in the order of the names. */
    public static List<Path> files(Path folder, String name) {
        String fixed = name.replaceFirst("[^/]*[*?].*", "");
        Optional<Path> start = WorkTree.resolve(folder, fixed.isEmpty() ? "." : fixed);
        if (start.isEmpty() || fixed.equals(name)) {
            return start.filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS)).stream()
                    .toList();
        }
        String rest = name.substring(fixed.length());
        Pattern pattern = of(rest);
        int depth = rest.contains("**") ? Integer.MAX_VALUE : start.get().getNameCount() + rest.split("/").length;
        return Walk.of(start.get(), below -> below.getNameCount() >= depth).files().stream()
                .filter(path -> !Files.isDirectory(path)
                        && pattern.matcher(relative(start.get(), path)).matches())
                .toList();
    }
}
