package redisha.chart.translate;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import redisha.chart.translate.Shape.Kind;
import redisha.render.Syntax;

/** FreeMarker's {@code value?name} in the functions of Helm. */
record BuiltIns(Expressions expressions) {
    private static final Shape TEXT = Shape.of(Kind.TEXT);
    private static final Shape TEXTS = Shape.of(Kind.LIST, TEXT);
    private static final Shape NUMBER = Shape.of(Kind.NUMBER);
    private static final Shape BOOLEAN = Shape.of(Kind.BOOLEAN);

    /** Functions that take the same arguments as the built-in, and then the value. */
    private static final Map<String, Code> FUNCTIONS = Map.ofEntries(
            function("c", "toString", TEXT),
            function("contains", "contains", BOOLEAN),
            function("ends_with", "hasSuffix", BOOLEAN),
            function("is_hash", "kindIs \"map\"", BOOLEAN),
            function("is_sequence", "kindIs \"slice\"", BOOLEAN),
            function("is_string", "kindIs \"string\"", BOOLEAN),
            function("join", "join", TEXT),
            function("keys", "keys", TEXTS),
            function("last", "last", Shape.of(Kind.UNKNOWN)),
            function("length", "len", NUMBER),
            function("lower_case", "lower", TEXT),
            function("remove_beginning", "trimPrefix", TEXT),
            function("remove_ending", "trimSuffix", TEXT),
            function("replace", "replace", TEXT),
            function("seq_contains", "has", BOOLEAN),
            function("size", "len", NUMBER),
            function("split", "splitList", TEXTS),
            function("starts_with", "hasPrefix", BOOLEAN),
            function("substring", "substr", TEXT),
            function("trim", "trim", TEXT),
            function("upper_case", "upper", TEXT));

    private static Map.Entry<String, Code> function(String builtIn, String name, Shape result) {
        return Map.entry(builtIn, Code.word(name, result));
    }

    /** A built-in without arguments, or {@code ?then}, whose arguments are a part of it. */
    Code value(Syntax node) {
        Syntax target = node.part(0);
        String name = node.part(1).text();
        return switch (name) {
            case "no_esc" -> expressions.of(target).as(Shape.of(Kind.RAW));
            case "has_content" -> hasContent(expressions.of(target));
            case "then" -> choice(expressions.of(target), expressions.all(node.partsFrom(2)));
            case "index" -> expressions.variable(node, target.text() + "Index");
            case "int", "long" -> quotient(node);
            case "min", "max" -> extreme(node, name);
            default -> call(node, List.of());
        };
    }

    Code call(Syntax node, List<Code> arguments) {
        String name = node.part(1).text();
        Code target = expressions.of(node.part(0));
        if (name.equals("string") && arguments.size() == 2) {
            return choice(target, arguments);
        }
        if (name.equals("matches") && arguments.size() == 1) {
            Code whole = Expressions.sum(node, List.of(Code.string("^(?:"), arguments.get(0), Code.string(")$")));
            return Code.call(Kind.BOOLEAN, "regexMatch", whole, target);
        }
        if (name.equals("replace")
                && arguments.size() == 3
                && arguments.get(2).text().equals("\"r\"")) {
            return Code.call(Kind.TEXT, "regexReplaceAll", arguments.get(0), target, arguments.get(1));
        }
        Code function = FUNCTIONS.get(name);
        if (function == null) {
            throw new Untranslatable(node, "?" + name);
        }
        List<Code> all = new ArrayList<>(arguments);
        all.add(target.value());
        return Code.call(function.shape(), function.text(), all);
    }

    /** 0 and false are content to FreeMarker, and empty to Helm. */
    private static Code hasContent(Code value) {
        return value.is(Kind.NUMBER) || value.is(Kind.BOOLEAN)
                ? value.isMissing().not()
                : value.as(Shape.of(Kind.CONDITION));
    }

    /** Helm evaluates both choices. */
    private static Code choice(Code condition, List<Code> choices) {
        Shape shape = Expressions.common(choices);
        if (condition.text().equals(choices.get(0).text())) {
            String value = condition.text().replaceFirst(" \\| default \"\"$", "");
            return new Code(value + " | default " + choices.get(1).argument(), true, shape);
        }
        return Code.call(shape, "ternary", List.of(choices.get(0), choices.get(1), condition.value()));
    }

    private Code quotient(Syntax node) {
        Syntax target = node.part(0);
        if (!target.is("ParentheticalExpression") || !target.part(0).text().equals("/")) {
            throw new Untranslatable(node, "?int of anything but (a / b)");
        }
        return Code.call(NUMBER, "div", expressions.all(target.part(0).parts().subList(0, 2)));
    }

    private Code extreme(Syntax node, String name) {
        if (!node.part(0).is("ListLiteral")) {
            throw new Untranslatable(node, "?" + name + " of anything but [a, b]");
        }
        return Code.call(NUMBER, name, expressions.all(node.part(0).parts()));
    }
}
