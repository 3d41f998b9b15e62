package redisha.validate.rule.ha;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which lines of a pod's scripts never run, and which always do, as far as their text tells. */
final class ShellFlow {
    private static final Pattern HEAD =
            Pattern.compile("(?m)^(\\h*+)(?:function\\h+([\\w-]++)(?:\\h*\\(\\))?|([\\w-]++)\\h*\\(\\))\\s*([{(])(.*)");
    private static final Pattern BRANCH = Pattern.compile("(?m)(?:^|;|\\b(?:then|else|do) )\\h*(if|case|fi|esac)\\b");
    private static final Pattern CHAINED = Pattern.compile(
            "(?:\\|\\||(?:]|\\b(?:test|grep) .*)\\h*&&)(?:\\s*\\{(?:\\$\\{\\w+}|[^}])*+|[\\s\\\\]*.*)\\z");

    private final List<Script> scripts;
    private final Map<String, Boolean> called = new HashMap<>();

    /** A function, from the start of its first line to its closing bracket. */
    private record Definition(String name, int start, int end) {}

    ShellFlow(List<Script> scripts) {
        this.scripts = scripts;
    }

    /** False inside a function that nothing calls. */
    boolean mayRun(Script script, int offset) {
        return around(script, offset)
                .map(function ->
                        called.computeIfAbsent(function.name, name -> runs(script, offset, false, new HashSet<>())))
                .orElse(true);
    }

    /** Whether no condition stands before this place, nor before the call of its function. */
    boolean alwaysRuns(Script script, int offset) {
        return runs(script, offset, true, new HashSet<>());
    }

    private boolean runs(Script script, int offset, boolean always, Set<String> seen) {
        Optional<Definition> function = around(script, offset);
        if (always
                && isConditional(
                        script.text().substring(function.map(Definition::start).orElse(0), offset),
                        function.isPresent())) {
            return false;
        }
        if (function.isEmpty()) {
            return true;
        }
        String name = function.get().name;
        if (!seen.add(name)) {
            return false;
        }
        Object question = Map.entry(ShellFlow.class, name);
        for (Script caller : scripts) {
            for (int call : caller.shell().answer(question, shell -> calls(shell.words(), name))) {
                if (runs(caller, call, always, seen)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean isConditional(String before, boolean inFunction) {
        int depth = BRANCH.matcher(before)
                .results()
                .mapToInt(word -> word.group(1).matches("if|case") ? 1 : -1)
                .sum();
        return depth > 0
                || inFunction && before.contains("return")
                || CHAINED.matcher(before).find();
    }

    /** Where the name stands as a word, or its first part stands before a variable: {@code on_$event}. */
    private static List<Integer> calls(Words words, String name) {
        List<Integer> calls = new ArrayList<>();
        String computed = name.contains("_") ? name.substring(0, name.indexOf('_') + 1) + "$" : name;
        for (String word : List.of(name, computed)) {
            for (int at : words.offsetsOf(word)) {
                if (!words.isInWord(at - 1) && (word.endsWith("$") || !words.isInWord(at + word.length()))) {
                    calls.add(at);
                }
            }
        }
        return calls;
    }

    private Optional<Definition> around(Script script, int offset) {
        return script.shell().answer(Definition.class, ShellFlow::definitions).stream()
                .filter(function -> function.start <= offset && offset < function.end)
                .reduce((outer, inner) -> inner);
    }

    private static List<Definition> definitions(ShellText script) {
        List<Definition> definitions = new ArrayList<>();
        Matcher head = HEAD.matcher(script.text());
        while (head.find()) {
            String close = head.group(4).equals("{") ? "}" : ")";
            int end = head.group(5).strip().endsWith(close)
                    ? head.end()
                    : script.text().indexOf("\n" + head.group(1) + close, head.end());
            definitions.add(new Definition(head.group(head.group(2) == null ? 3 : 2), head.start(), end));
        }
        return definitions;
    }
}
