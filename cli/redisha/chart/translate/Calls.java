package redisha.chart.translate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redisha.chart.translate.Shape.Kind;
import redisha.render.Syntax;

/** The functions that redisha gives to its templates, in those of Helm and the named templates of the chart. */
record Calls(Expressions expressions) {
    /** The variable with which a named template answers what only Helm knows. */
    static final String CONTEXT = "chartContext";

    private static final Shape TEXT = Shape.of(Kind.TEXT);
    private static final Shape NUMBER = Shape.of(Kind.NUMBER);
    private static final Shape BOOLEAN = Shape.of(Kind.BOOLEAN);

    /** The functions of {@code _library.tpl} that read one text, each with its result. */
    private static final Map<String, Shape> LIBRARY = Map.of(
            "thousandths", NUMBER,
            "redisBytes", NUMBER,
            "micros", NUMBER,
            "versionNumber", NUMBER,
            "cronFields", Shape.of(Kind.LIST),
            "percentEncoded", TEXT,
            "percentDecoded", TEXT);

    /** Those of {@code _questions.tpl}. */
    private static final Map<String, Shape> QUESTIONS = Map.of(
            "textOf", TEXT,
            "evaluatedText", TEXT,
            "evaluatedList", Shape.of(Kind.LIST),
            "evaluatedMap", Shape.of(Kind.MAP),
            "settingsIn", Shape.of(Kind.LIST, Shape.of(Kind.MAP, TEXT)),
            "isGiven", BOOLEAN,
            "isDecided", BOOLEAN,
            "clusterOffers", BOOLEAN);

    Code of(Syntax function, List<Code> arguments) {
        String name = function.text();
        if (LIBRARY.containsKey(name)) {
            return Code.include(name, text(arguments.get(0))).read(LIBRARY.get(name));
        }
        if (QUESTIONS.containsKey(name)) {
            List<Code> all = new ArrayList<>(arguments);
            all.add(0, expressions.variable(function, CONTEXT));
            return Code.include(name, Expressions.list(all)).read(QUESTIONS.get(name));
        }
        return general(function, arguments);
    }

    private static Code general(Syntax function, List<Code> arguments) {
        Code first = arguments.get(0);
        return switch (function.text()) {
            case "node" -> Code.include("json", first);
            case "on" -> first.as(Shape.of(Kind.CONDITION));
            case "text" -> text(first);
            case "number" -> first.pipe(Kind.TEXT, "toString").pipe(Kind.NUMBER, "atoi");
            // Helm leaves a number among them a number, so a template that compares one needs text() too.
            case "texts" -> first.as(Shape.of(Kind.MAP)).orElse(Code.call(Kind.MAP, "dict"));
            case "valueAt" ->
                Code.include("valueAt", Expressions.list(arguments))
                        .pipe(Kind.LIST, "fromJsonArray")
                        .pipe(Kind.UNKNOWN, "first");
            case "without" -> Code.call(Shape.of(Kind.MAP), "omit", arguments);
            case "has" -> Code.call(Kind.BOOLEAN, "has", arguments.get(1), first);
            case "same" -> Code.call(BOOLEAN, "deepEqual", arguments);
            case "sorted" -> first.pipe(Kind.LIST, "sortAlpha").as(first.shape());
            case "closest", "directive" ->
                Code.include(function.text(), Expressions.list(arguments)).as(TEXT);
            case "base64" -> first.pipe(Kind.TEXT, "b64enc");
            case "sha256" -> first.pipe(Kind.TEXT, "sha256sum");
            case "repeated" -> Code.call(Kind.TEXT, "repeat", arguments.get(1), first);
            default -> throw new Untranslatable(function, "the function " + function.text());
        };
    }

    /** "join" leaves out a missing value, and writes false and 0. */
    private static Code text(Code value) {
        return value.is(Kind.TEXT)
                ? value.orElse(Code.string(""))
                : Expressions.list(List.of(value)).pipe(Kind.TEXT, "join \"\"");
    }
}
