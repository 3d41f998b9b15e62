package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import redisha.manifest.Field;

/**
 * A function of a script, or what is outside of its functions. A file that many scripts read has functions that only some of
 * them call.
 *
 * @param script where it is
 * @param name the name of the function, or of the file for what is outside of its functions
 * @param start where the text begins in the script
 * @param text without the text of other parts
 */
record ScriptPart(Script script, String name, int start, String text) {
    private static final Pattern FUNCTION = Pattern.compile("(?ms)^([ \\t]*)([\\w-]+) ?\\(\\) *\\{[ \\t]*$.*?^\\1\\}");
    private static final Pattern WORD = Pattern.compile("[\\w.-]+");

    /** What a command runs: its own words, and all that they call in turn. */
    static List<ScriptPart> calledBy(List<Field> command, Scripts scripts) {
        List<ScriptPart> called = new ArrayList<>();
        command.forEach(word -> called.add(new ScriptPart(Script.of(word), "", 0, word.textOrEmpty())));
        return withCalled(
                called,
                scripts.run(command).stream()
                        .filter(script -> !script.isCommand())
                        .toList());
    }

    /** What a function calls, itself included, where these scripts run together. */
    static List<ScriptPart> calledBy(String function, List<Script> scripts) {
        List<ScriptPart> called = new ArrayList<>();
        scripts.forEach(script -> called.add(new ScriptPart(script, script.name(), 0, "")));
        called.add(new ScriptPart(scripts.get(0), "", 0, function));
        return withCalled(called, scripts);
    }

    private static List<ScriptPart> withCalled(List<ScriptPart> called, List<Script> scripts) {
        List<ScriptPart> others =
                new ArrayList<>(scripts.stream().flatMap(ScriptPart::of).toList());
        Set<String> words = new HashSet<>();
        for (int next = 0; next < called.size(); next++) {
            WORD.matcher(called.get(next).text).results().forEach(word -> words.add(word.group()));
            // A function can be called only where its file is read.
            others.removeIf(part -> words.contains(part.name)
                    && (part.name.equals(part.script.name())
                            || called.stream().anyMatch(other -> other.name.equals(part.script.name())))
                    && called.add(part));
        }
        return called;
    }

    private static Stream<ScriptPart> of(Script script) {
        String text = script.text();
        char[] outside = text.toCharArray();
        List<ScriptPart> parts = new ArrayList<>();
        FUNCTION.matcher(text).results().forEach(match -> {
            parts.add(new ScriptPart(script, match.group(2), match.start(), match.group()));
            Arrays.fill(outside, match.start(), match.end(), ' ');
        });
        parts.add(0, new ScriptPart(script, script.name(), 0, new String(outside)));
        return parts.stream();
    }

    /** The place where the first match ends. */
    Optional<Field> find(Pattern pattern) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Optional.of(script.placeOf(start + matcher.end())) : Optional.empty();
    }
}
