package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;

/**
 * Shell text: a file in a ConfigMap, or a word of a command in the pod.
 *
 * @param name the file's name, empty for a command
 * @param text with blanks in place of comments
 * @param place the place of a line, the first is 0
 * @param words those of the text
 */
record Script(String name, String text, IntFunction<Field> place, Words words) {
    Script(String name, String text, IntFunction<Field> place) {
        this(name, text, place, new Words(text));
    }

    static Script of(ConfigText text) {
        return new Script(text.key(), withoutComments(text.text()), text.places());
    }

    /** A word of a command in the pod's spec. */
    static Script of(Field command) {
        return new Script("", withoutComments(command.textOrEmpty()), line -> command);
    }

    /** The first line, {@code #!/bin/sh}, stays. */
    private static String withoutComments(String text) {
        char[] characters = text.toCharArray();
        for (int at = text.indexOf('#'); at >= 0; at = text.indexOf('#', at + 1)) {
            boolean begins = text.substring(text.lastIndexOf('\n', at) + 1, at).isBlank();
            if (begins && !text.startsWith("#!", at)) {
                int end = text.indexOf('\n', at);
                Arrays.fill(characters, at, end < 0 ? text.length() : end, ' ');
            }
        }
        return new String(characters);
    }

    /** A word of a command, not a file. */
    boolean isCommand() {
        return name.isEmpty();
    }

    boolean uses(String characters) {
        return text.contains(characters);
    }

    /** It names a file, and not one whose name only ends like that. */
    boolean names(String file) {
        for (int at : words.offsetsOf(file)) {
            char before = at == 0 ? ' ' : text.charAt(at - 1);
            if (!Character.isLetterOrDigit(before) && "._-".indexOf(before) < 0) {
                return true;
            }
        }
        return false;
    }

    /** Like {@link #find}, for a pattern with the name of a server's program. Few scripts have one, and matching is slow. */
    boolean startsServer(Pattern pattern) {
        return Stream.of("-server", "redis-sentinel", "valkey-sentinel", "keydb-sentinel")
                        .anyMatch(this::uses)
                && pattern.matcher(text).find();
    }

    /** The place of the first match. */
    Optional<Field> find(Pattern pattern) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.of(placeOf(matcher.start())) : Optional.empty();
    }

    /** The matches that begin with these characters; looking for characters is much faster than matching. */
    List<MatchResult> matches(String begin, Pattern pattern) {
        List<MatchResult> matches = new ArrayList<>();
        Matcher matcher = pattern.matcher(text);
        for (int at = text.indexOf(begin); at >= 0; at = text.indexOf(begin, at + 1)) {
            if (matcher.region(at, text.length()).lookingAt()) {
                matches.add(matcher.toMatchResult());
            }
        }
        return matches;
    }

    /** The place of the line that an offset is in. */
    Field placeOf(int offset) {
        return place.apply((int) text.substring(0, offset)
                .chars()
                .filter(character -> character == '\n')
                .count());
    }
}
