package redisha.chart.translate;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import redisha.chart.translate.Shape.Kind;
import redisha.render.Syntax;
import redisha.yaml.JsonWriter;

/**
 * An expression of a Go template.
 *
 * @param compound whether it needs parentheses as an argument
 */
record Code(String text, boolean compound, Shape shape) {
    /** What turns the text of a named template into a value again. */
    private static final Map<Kind, String> READERS =
            Map.of(Kind.NUMBER, "atoi", Kind.BOOLEAN, "eq \"true\"", Kind.MAP, "fromJson", Kind.LIST, "fromJsonArray");

    static Code word(String text, Shape shape) {
        return new Code(text, false, shape);
    }

    static Code string(String value) {
        return word(JsonWriter.compact(value), Shape.of(Kind.TEXT));
    }

    static Code call(Kind result, String function, Code... arguments) {
        return call(Shape.of(result), function, List.of(arguments));
    }

    static Code call(Shape result, String function, List<Code> arguments) {
        String text = arguments.stream().map(each -> " " + each.argument()).collect(Collectors.joining());
        return new Code(function + text, true, result);
    }

    /** Calls a named template of the chart. */
    static Code include(String name, Code argument) {
        return call(Kind.RAW, "include", string(Translator.PREFIX + name), argument);
    }

    String argument() {
        return compound && text.contains(" ") ? "(" + text + ")" : text;
    }

    boolean is(Kind kind) {
        return shape.kind() == kind;
    }

    Code as(Shape other) {
        return new Code(text, compound, other);
    }

    Code pipe(Kind result, String function) {
        return new Code(text + " | " + function, true, Shape.of(result));
    }

    /** The value that this call of a named template has printed. */
    Code read(Shape result) {
        String reader = READERS.get(result.kind());
        return (reader == null ? this : pipe(Kind.RAW, reader)).as(result);
    }

    /** Behind parentheses, a member of nothing is nothing instead of an error. */
    Code member(Syntax place, String name) {
        Shape member = shape.below().apply(name);
        if (member == null) {
            throw new IllegalStateException(place.place() + ": '" + name
                    + "' is no member of its record. Correct the name, or add it to the record.");
        }
        if (!name.matches("[A-Za-z_]\\w*")) {
            return call(member, "index", List.of(orEmptyMap(), string(name)));
        }
        return word((compound || shape.optional() ? "(" + text + ")" : text) + "." + name, member);
    }

    Code orEmptyMap() {
        return shape.optional() ? call(Kind.MAP, "default dict", this) : this;
    }

    Code isMissing() {
        return call(Kind.BOOLEAN, "kindIs \"invalid\"", this);
    }

    Code not() {
        return call(Kind.BOOLEAN, "not", this);
    }

    /** For a place where a condition has to be true or false. */
    Code value() {
        return is(Kind.CONDITION) ? call(Kind.BOOLEAN, "empty", this).not() : this;
    }

    /** FreeMarker's {@code !}. Helm's {@code default} also replaces 0, false and "", so it serves only if the fallback is that value. */
    Code orElse(Code fallback) {
        return is(fallback.shape.kind()) ? orIfEmpty(fallback) : orIfMissing(fallback);
    }

    /** The same where it does not matter whether an empty fallback replaces another empty value. */
    Code orIfEmpty(Code fallback) {
        return List.of("\"\"", "0", "false", "dict", "list").contains(fallback.text)
                ? pipe(shape.kind(), "default " + fallback.text).as(shapeWith(fallback))
                : orIfMissing(fallback);
    }

    private Code orIfMissing(Code fallback) {
        return call(shapeWith(fallback), "ternary", List.of(fallback, this, isMissing()));
    }

    private Shape shapeWith(Code fallback) {
        return is(Kind.UNKNOWN) ? shape : new Shape(shape.kind(), fallback.shape.optional(), shape.below());
    }
}
