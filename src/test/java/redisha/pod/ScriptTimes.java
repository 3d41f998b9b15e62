package redisha.pod;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The times in the scripts that tests change: waits get shorter, and the limit for an answer longer, for a busy machine. */
final class ScriptTimes {
    private static final Path SCRIPTS = Path.of("templates/scripts");

    private static final List<Patch> PATCHES = checked(List.of(
            new Patch("PATIENCE=15", "PATIENCE=8"),
            new Patch("ADMISSION=45", "ADMISSION=1"),
            new Patch("SKEW=180", "SKEW=3"),
            new Patch("while sleep 4;", "while sleep 1;"),
            new Patch("now + 10", "now + 3"),
            new Patch("LIMIT=2", "LIMIT=5"),
            new Patch("tries=30", "tries=3")));

    private ScriptTimes() {}

    record Patch(String from, String to) {
        /** {@code LIMIT=2} is neither in {@code LIMIT=20} nor in {@code OTHER_LIMIT=2}. */
        Matcher in(String text) {
            return Pattern.compile("(?<!\\w)" + Pattern.quote(from) + "(?!\\w)").matcher(text);
        }
    }

    static String forTests(String script) {
        String text = script;
        for (Patch patch : PATCHES) {
            text = patch.in(text).replaceAll(Matcher.quoteReplacement(patch.to()));
        }
        return text;
    }

    /** A patch that matches nowhere would leave the tests with other times than they count on. */
    static List<Patch> checked(List<Patch> patches) {
        String scripts = allScripts();
        for (Patch patch : patches) {
            if (!patch.in(scripts).find()) {
                throw new AssertionError("no file in " + SCRIPTS + " has '" + patch.from() + "': update ScriptTimes");
            }
        }
        return patches;
    }

    private static String allScripts() {
        try (Stream<Path> files = Files.walk(SCRIPTS)) {
            return files.filter(Files::isRegularFile).map(Members::read).collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
