package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text of a script, with the answers that rules have got from it. All releases of one chart have the same long scripts, so
 * equal texts share one of these, and each is searched once. Safe for several threads.
 */
final class ShellText {
    /** An entry ends with the manifests that have its text. */
    private static final Map<String, ShellText> BY_SOURCE = Collections.synchronizedMap(new WeakHashMap<>());

    private final String text;
    private final Map<Object, Object> answers = new ConcurrentHashMap<>();

    /** A text that is taken as it is, and not shared. */
    ShellText(String text) {
        this.text = text;
    }

    static ShellText of(String source) {
        return BY_SOURCE.computeIfAbsent(source, any -> new ShellText(withoutComments(source)));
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

    /** With blanks in place of comments. */
    String text() {
        return text;
    }

    /**
     * @param question is equal to another one only if it has the same answer
     * @param search depends on nothing but the question and this text
     */
    @SuppressWarnings("unchecked")
    <T> T answer(Object question, Function<ShellText, T> search) {
        Object known = answers.get(question);
        if (known == null) {
            // Not computeIfAbsent, since one search may ask for another.
            known = search.apply(this);
            answers.put(question, known);
        }
        return (T) known;
    }

    boolean contains(String characters) {
        return answer(characters, any -> text.contains(characters));
    }

    Words words() {
        return answer(Words.class, any -> new Words(text));
    }

    /** All matches. The pattern is a constant, since no other pattern is equal to it. */
    List<MatchResult> matches(Pattern pattern) {
        return answer(pattern, any -> pattern.matcher(text).results().toList());
    }

    /** The matches that begin with these characters; looking for characters is much faster than matching. */
    List<MatchResult> matches(String begin, Pattern pattern) {
        return answer(Map.entry(begin, pattern), any -> {
            List<MatchResult> matches = new ArrayList<>();
            Matcher matcher = pattern.matcher(text);
            for (int at = text.indexOf(begin); at >= 0; at = text.indexOf(begin, at + 1)) {
                if (matcher.region(at, text.length()).lookingAt()) {
                    matches.add(matcher.toMatchResult());
                }
            }
            return List.copyOf(matches);
        });
    }

    /** The line that an offset is in; the first is 0. */
    int lineOf(int offset) {
        int line = 0;
        for (int end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', end + 1)) {
            line++;
        }
        return line;
    }
}
