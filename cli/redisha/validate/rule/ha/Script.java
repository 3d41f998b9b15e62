package redisha.validate.rule.ha;

import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import redisha.manifest.Field;

/**
 * Shell text: a file in a ConfigMap, or a word of a command in the pod.
 *
 * @param name the file's name, empty for a command
 * @param place the place of a line, the first is 0
 */
record Script(String name, ShellText shell, IntFunction<Field> place) {
    static Script of(ConfigText text) {
        return new Script(text.key(), ShellText.of(text.text()), text::line);
    }

    /** A word of a command in the pod's spec. */
    static Script of(Field command) {
        return new Script("", ShellText.of(command.textOrEmpty()), line -> command);
    }

    /** With blanks in place of comments. */
    String text() {
        return shell.text();
    }

    /** A word of a command, not a file. */
    boolean isCommand() {
        return name.isEmpty();
    }

    boolean uses(String characters) {
        return shell.contains(characters);
    }

    /** Which of these files it names. */
    List<Integer> indexesOfNamed(List<String> files) {
        return shell.answer(files, any -> IntStream.range(0, files.size())
                .filter(index -> names(files.get(index)))
                .boxed()
                .toList());
    }

    /** It names a file, and not one whose name only ends like that. */
    private boolean names(String file) {
        for (int at : shell.words().offsetsOf(file)) {
            char before = at == 0 ? ' ' : text().charAt(at - 1);
            if (!Character.isLetterOrDigit(before) && "._-".indexOf(before) < 0) {
                return true;
            }
        }
        return false;
    }

    /** Like {@link #find}, for a pattern with the name of a server's program. Few scripts have one, and matching is slow. */
    boolean startsServer(Pattern pattern) {
        return (uses("-server") || uses("redis-sentinel") || uses("valkey-sentinel") || uses("keydb-sentinel"))
                && !matches(pattern).isEmpty();
    }

    /** The place of the first match. */
    Optional<Field> find(Pattern pattern) {
        return matches(pattern).stream().findFirst().map(match -> placeOf(match.start()));
    }

    List<MatchResult> matches(Pattern pattern) {
        return shell.matches(pattern);
    }

    /** The matches that begin with these characters. */
    List<MatchResult> matches(String begin, Pattern pattern) {
        return shell.matches(begin, pattern);
    }

    /** The place of the line that an offset is in. */
    Field placeOf(int offset) {
        return place.apply(shell.lineOf(offset));
    }
}
