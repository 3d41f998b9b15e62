package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redisha.manifest.Field;

/**
 * A function of a script, or what is outside of its functions. A file that many scripts read has functions that only some of
 * them call.
 *
 * @param script where it is
 * @param name the name of the function, or of the file for what is outside of its functions
 * @param start where the text begins in the script
 * @param shell without the text of other parts
 */
record ScriptPart(Script script, String name, int start, ShellText shell) {
    private static final Pattern FUNCTION = Pattern.compile("(?ms)^([ \\t]*)([\\w-]+) ?\\(\\) *\\{[ \\t]*$.*?^\\1\\}");
    private static final Pattern WORD = Pattern.compile("[\\w.-]+");

    /** What a command runs: its own words, and all that they call in turn. */
    static List<ScriptPart> calledBy(List<Field> command, Scripts scripts) {
        List<ScriptPart> called = new ArrayList<>();
        command.forEach(word -> called.add(new ScriptPart(Script.of(word), "", 0, new ShellText(word.textOrEmpty()))));
        return withCalled(
                called,
                scripts.run(command).stream()
                        .filter(script -> !script.isCommand())
                        .toList());
    }

    /** What a function calls, itself included, where these scripts run together. */
    static List<ScriptPart> calledBy(String function, List<Script> scripts) {
        List<ScriptPart> called = new ArrayList<>();
        scripts.forEach(script -> called.add(new ScriptPart(script, script.name(), 0, new ShellText(""))));
        called.add(new ScriptPart(scripts.get(0), "", 0, new ShellText(function)));
        return withCalled(called, scripts);
    }

    private static List<ScriptPart> withCalled(List<ScriptPart> called, List<Script> scripts) {
        List<ScriptPart> parts = scripts.stream().flatMap(ScriptPart::of).toList();
        Map<String, List<Integer>> unnamed = new HashMap<>();
        for (int index = 0; index < parts.size(); index++) {
            unnamed.computeIfAbsent(parts.get(index).name, name -> new ArrayList<>())
                    .add(index);
        }
        Set<Integer> named = new TreeSet<>();
        Set<String> read = called.stream().map(ScriptPart::name).collect(Collectors.toSet());
        for (int next = 0; next < called.size(); next++) {
            for (String word : called.get(next).shell.answer(ScriptPart.class, ScriptPart::words)) {
                if (unnamed.containsKey(word)) {
                    named.addAll(unnamed.remove(word));
                }
            }
            for (Iterator<Integer> waiting = named.iterator(); waiting.hasNext(); ) {
                ScriptPart part = parts.get(waiting.next());
                // A function can be called only where its file is read.
                if (part.name.equals(part.script.name()) || read.contains(part.script.name())) {
                    read.add(part.name);
                    called.add(part);
                    waiting.remove();
                }
            }
        }
        return called;
    }

    private static List<String> words(ShellText shell) {
        return WORD.matcher(shell.text())
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    private static Stream<ScriptPart> of(Script script) {
        return script.shell().answer(Piece.class, ScriptPart::pieces).stream()
                .map(piece -> new ScriptPart(script, piece.function.orElse(script.name()), piece.start, piece.shell));
    }

    /** A part of a text, in whichever script that stands. */
    private record Piece(Optional<String> function, int start, ShellText shell) {}

    private static List<Piece> pieces(ShellText whole) {
        char[] outside = whole.text().toCharArray();
        List<Piece> pieces = new ArrayList<>();
        for (MatchResult match : whole.matches(FUNCTION)) {
            pieces.add(new Piece(Optional.of(match.group(2)), match.start(), new ShellText(match.group())));
            Arrays.fill(outside, match.start(), match.end(), ' ');
        }
        pieces.add(0, new Piece(Optional.empty(), 0, new ShellText(new String(outside))));
        return pieces;
    }

    boolean uses(String characters) {
        return shell.contains(characters);
    }

    /** The place where the first match ends. */
    Optional<Field> find(Pattern pattern) {
        return shell.matches(pattern).stream().findFirst().map(match -> script.placeOf(start + match.end()));
    }
}
