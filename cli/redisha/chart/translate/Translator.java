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

    /** A template that runs an action, and then writes a line break and what the FreeMarker template writes. */
    public String translate(String path, String firstAction) {
        GoText text = body(source(path));
        text.flush();
        return comment(source(path).comment()) + "{{- " + firstAction + " }}" + text;
    }

    /** The same as a named template, with the name of the file. */
    public void define(String path) {
        Source source = source(path);
        GoText text = body(source);
        text.flush();
        define(new Macro(source, "", "", Map.of(), source.body()), text, source);
    }

    /** The named templates so far, by the name of the file that they come from. */
    public SortedMap<String, String> definitions() {
        return new TreeMap<>(definitions);
    }

    /**
     * Returns the name. A macro whose translation depends on its arguments gets several named templates; the later ones are
     * named after the file that calls them, such as {@code lib.probe.in.backup}, and after "other" if that is taken too.
     */
    String define(Macro macro, GoText body, Source caller) {
        body.directive("end", 0);
        String file = macro.source().name();
        String text = body.toString();
        String name = macro.name().isEmpty() ? file : macro.source().stem() + "." + macro.name();
        for (String suffix = ".in." + caller.stem();
                !bodies.getOrDefault(name, text).equals(text);
                suffix = ".other") {
            name += suffix;
        }
        if (bodies.putIfAbsent(name, text) == null) {
            String earlier =
                    definitions.getOrDefault(file, comment(macro.source().comment()));
            String definition = comment(macro.comment()) + "{{- define \"" + PREFIX + name + "\" }}" + text + "\n";
            definitions.put(file, earlier + "\n" + definition);
        }
        return name;
    }

    private static String comment(String text) {
        return text.isEmpty() ? "" : "{{" + Directives.comment(text) + "}}\n";
    }

    private GoText body(Source source) {
        return Directives.translate(this, Scope.of(source, new LinkedHashMap<>(context), null), source.body(), true);
    }

    private Source source(String path) {
        return sources.computeIfAbsent(path, name -> new Source(name, reader.apply(name), this::source));
    }
}
