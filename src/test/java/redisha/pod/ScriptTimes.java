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
public final class ScriptTimes {
    private static final Path SCRIPTS = Path.of("templates/scripts");

    /** Seconds for which the guard of a real release waits for a member that does not answer. */
    public static final int PATIENCE = seconds("lib/redisha.sh", "PATIENCE");

    private static final List<Patch> PATCHES = checked(List.of(
            setting("lib/redisha.sh", "PATIENCE", 8),
            setting("haproxy/haproxy_init.sh", "PATIENCE", 8),
            setting("lib/redisha.sh", "LIMIT", 5),
            setting("hooks/service_test.sh", "ADMISSION", 1),
            setting("secrets/passwords.sh", "SKEW", 3),
            new Patch("while sleep 4;", "while sleep 1;"),
            new Patch("now + 10", "now + 3"),
            new Patch("tries=30", "tries=3")));

    private ScriptTimes() {}

    private record Patch(String from, String to) {
        /** {@code LIMIT=2} is neither in {@code LIMIT=20} nor in {@code OTHER_LIMIT=2}. */
        Matcher in(String text) {
            return Pattern.compile("(?<!\\w)" + Pattern.quote(from) + "(?!\\w)").matcher(text);
        }
    }

    /** The number that a script gives a variable on a line of its own. */
    static int seconds(String script, String variable) {
        Matcher line = Pattern.compile("(?m)^" + variable + "=(\\d+)$").matcher(Members.read(SCRIPTS.resolve(script)));
        if (!line.find()) {
            throw new AssertionError(SCRIPTS.resolve(script) + " does not set " + variable + ": update ScriptTimes");
        }
        return Integer.parseInt(line.group(1));
    }

    private static Patch setting(String script, String variable, int inTests) {
        return new Patch(variable + "=" + seconds(script, variable), variable + "=" + inTests);
    }

    static String forTests(String script) {
        String text = script;
        for (Patch patch : PATCHES) {
            text = patch.in(text).replaceAll(Matcher.quoteReplacement(patch.to()));
        }
        return text;
    }

    /** A patch that matches nowhere would leave the tests with other times than they count on. */
    private static List<Patch> checked(List<Patch> patches) {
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
