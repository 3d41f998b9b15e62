package redisha.chart.translate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The variables that are visible at one place. A named template of Helm sees nothing but its argument, so what a macro reads of
 * its surroundings is added to its arguments.
 *
 * @param arguments the entries of the template's argument, each as the caller writes it
 * @param caller null outside of macros
 * @param dot how the argument is reached: inside a loop, the dot is the item
 */
record Scope(Source source, Map<String, Code> variables, Map<String, Code> arguments, Scope caller, String dot) {
    static Scope of(Source source, Map<String, Code> arguments, Scope caller) {
        return new Scope(source, new HashMap<>(), arguments, caller, ".");
    }

    /** The name of a variable as an entry of the argument. Helm has a .Release and .Files of its own. */
    static String entry(String name) {
        return switch (name) {
            case "values" -> "Values";
            case "release" -> "derived";
            case "files" -> "configFiles";
            default -> name;
        };
    }

    Scope block() {
        return in(source);
    }

    Scope in(Source other) {
        return new Scope(other, new HashMap<>(variables), arguments, caller, dot);
    }

    Scope loop() {
        return new Scope(source, new HashMap<>(variables), arguments, caller, "$.");
    }

    /** What a call from here passes to a named template: its own argument if that has all these entries. */
    Code argument(Map<String, Code> passed) {
        List<Code> entries = new ArrayList<>();
        passed.forEach((name, value) -> entries.addAll(List.of(Code.string(entry(name)), value)));
        boolean inContext = passed.entrySet().stream()
                .allMatch(each -> each.getValue().text().equals(dot + entry(each.getKey())));
        Shape map = Shape.of(Shape.Kind.MAP);
        return inContext ? Code.word(dot.substring(0, 1), map) : Code.call(map, "dict", entries);
    }

    /** Null if there is no such variable. */
    Code find(String name) {
        if (variables.containsKey(name)) {
            return variables.get(name);
        }
        Code argument = arguments.computeIfAbsent(name, key -> caller == null ? null : caller.find(key));
        return argument == null ? null : Code.word(dot + entry(name), argument.shape());
    }
}
