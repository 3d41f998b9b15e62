package redisha.chart.translate;

import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import redisha.chart.translate.Source.Macro;
import redisha.values.Key;

/**
 * Translates FreeMarker templates into Go templates that write the same text. Macros become named templates, which are
 * collected here. Anything outside the subset ends in an {@link IllegalStateException} with file and line.
 */
public final class Translator {
    /** What the names of named templates begin with. */
    public static final String PREFIX = "redisha.";

    private final UnaryOperator<String> reader;
    private final Map<String, Code> context = new HashMap<>();
    private final Map<String, Source> sources = new HashMap<>();
    private final Map<String, String> bodies = new HashMap<>();
    private final SortedMap<String, String> definitions = new TreeMap<>();

    /**
     * Prepares a translation.
     *
     * @param reader gives the text of a template by its path
     * @param values the schema of the variable {@code values}
     * @param variables the types of the other variables
     */
    public Translator(UnaryOperator<String> reader, Key values, Map<String, Type> variables) {
        this.reader = reader;
        context.put("values", Code.word("", Shape.of(values)));
        variables.forEach((name, type) -> context.put(name, Code.word("", Shape.of(type))));
    }

    /** A template that writes a line break, and then what the FreeMarker template writes. */
    public String translate(String path) {
        GoText text = body(source(path));
        text.flush();
        return text.toString();
    }

    /** The same as a named template, with the name of the file. */
    public void define(String path) {
        Source source = source(path);
        GoText text = body(source);
        text.flush();
        define(new Macro(source, "", "", Map.of(), source.body()), text);
    }

    /** The named templates so far, by the name of the file that they come from. */
    public SortedMap<String, String> definitions() {
        return new TreeMap<>(definitions);
    }

    /** Returns the name. A macro whose translation depends on the types of its arguments gets several, with numbers. */
    String define(Macro macro, GoText body) {
        body.directive("end", 0);
        String file = macro.source().name();
        String stem = macro.name().isEmpty() ? file : file.replaceFirst("\\..*", ".") + macro.name();
        String text = body.toString();
        String name = stem;
        for (int i = 2; !bodies.getOrDefault(name, text).equals(text); i++) {
            name = stem + i;
        }
        if (bodies.putIfAbsent(name, text) == null) {
            String comment = macro.comment().isEmpty() ? "" : "{{" + Directives.comment(macro.comment()) + "}}\n";
            String definition = comment + "{{- define \"" + PREFIX + name + "\" }}" + text + "\n";
            definitions.merge(file, definition, (earlier, later) -> earlier + "\n" + later);
        }
        return name;
    }

    private GoText body(Source source) {
        return Directives.translate(this, Scope.of(source, new LinkedHashMap<>(context), null), source.body(), true);
    }

    private Source source(String path) {
        return sources.computeIfAbsent(path, name -> new Source(name, reader.apply(name), this::source));
    }
}
