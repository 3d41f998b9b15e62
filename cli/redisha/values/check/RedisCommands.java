package redisha.values.check;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.finding.SimilarWord;
import redisha.values.ValuesFile;

/** The names of commands and ACL categories, in lower case: {@code schemas/commands.txt}. */
final class RedisCommands {
    private static final Set<String> NAMES = ValuesFile.bundled("/schemas/commands.txt")
            .lines()
            .filter(line -> !line.startsWith("#"))
            .flatMap(line -> Stream.of(line.split(" ")))
            .collect(Collectors.toSet());

    private RedisCommands() {}

    static boolean has(String name) {
        return NAMES.contains(name);
    }

    /** Unknown, and one letter away from a known name. Other unknown names may be new, or belong to a module. */
    static boolean isTypo(String name) {
        return !has(name)
                && !name.contains(".")
                && NAMES.stream().anyMatch(known -> SimilarWord.distance(name, known) <= 1);
    }
}
