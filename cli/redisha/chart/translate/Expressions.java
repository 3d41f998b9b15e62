package redisha.chart.translate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import redisha.chart.translate.Shape.Kind;
import redisha.chart.translate.Source.Macro;
import redisha.render.Syntax;

/** Translates the expressions of one scope. */
record Expressions(Translator translator, Scope scope) {
    /** The call of a named template has about as many characters. */
    private static final int SHORT = 60;

    private static final Map<String, String> COMPARISONS = Map.of(
            "==", "eq", "!=", "ne", "lt", "lt", "lte", "le", "gt", "gt", "gte", "ge", "<", "lt", "<=", "le", ">", "gt",
            ">=", "ge");
    private static final Map<String, String> ARITHMETIC = Map.of("-", "sub", "*", "mul", "%", "mod");

    Code of(Syntax node) {
        return switch (node.type()) {
            case "Identifier" -> variable(node, node.text());
            case "StringLiteral" -> string(node);
            case "NumberLiteral" -> Code.word(node.text(), Shape.of(Kind.NUMBER));
            case "BooleanLiteral" -> Code.word(node.text(), Shape.of(Kind.BOOLEAN));
            case "ListLiteral" -> list(all(node.parts()));
            case "HashLiteral" -> map(all(node.parts()));
            case "ParentheticalExpression" -> of(node.part(0));
            case "Dot", "DotBeforeMethodCall" ->
                container(node.part(0)).member(node, node.part(1).text());
            case "DynamicKeyName" -> item(container(node.part(0)), node.part(1));
            case "MethodCall" -> call(node);
            case "BuiltIn" -> new BuiltIns(this).value(node);
            default -> operation(node);
        };
    }

    /** A map or list of which only items are read. No empty value has any, so the short {@code default} serves for each. */
    Code container(Syntax node) {
        if (node.is("ParentheticalExpression")) {
            return container(node.part(0));
        }
        if (node.is("DefaultToExpression") && !node.part(1).is("None")) {
            return of(node.part(0)).orIfEmpty(of(node.part(1)));
        }
        return of(node);
    }

    List<Code> all(List<Syntax> nodes) {
        return nodes.stream().map(node -> of(node).value()).toList();
    }

    Code variable(Syntax node, String name) {
        Code variable = scope.find(name);
        if (variable == null) {
            throw new Untranslatable(node, "'" + name + "', which is not assigned in this block or one around it,");
        }
        return variable;
    }

    private Code operation(Syntax node) {
        return switch (node.type()) {
            case "NotExpression" -> of(node.part(0)).not();
            case "ExistsExpression" -> of(node.part(0)).isMissing().not();
            case "DefaultToExpression" ->
                of(node.part(0)).orElse(node.part(1).is("None") ? Code.string("") : of(node.part(1)));
            case "Range" -> range(node);
            case "AndExpression" -> logic("and", operands(node));
            case "OrExpression" -> logic("or", operands(node));
            case "AddConcatExpression" -> sum(node, operands(node));
            case "ComparisonExpression" -> binary(node, COMPARISONS, Kind.BOOLEAN);
            default -> binary(node, ARITHMETIC, Kind.NUMBER);
        };
    }

    private Code range(Syntax node) {
        if (!node.text().equals("..<") || !node.part(0).text().equals("0")) {
            throw new Untranslatable(node, "'" + node.text() + "'");
        }
        Code count = Code.call(Kind.NUMBER, "int", of(node.part(1)));
        return Code.call(Shape.of(Kind.LIST, Shape.of(Kind.NUMBER)), "until", List.of(count));
    }

    private Code binary(Syntax node, Map<String, String> functions, Kind result) {
        if (!functions.containsKey(node.text())) {
            throw new Untranslatable(node, "'" + node.text() + "'");
        }
        return Code.call(
                Shape.of(result), functions.get(node.text()), all(node.parts().subList(0, 2)));
    }

    /** Of {@code a + b + c}, all three. */
    private List<Code> operands(Syntax node) {
        Syntax left = node.part(0);
        List<Code> operands = new ArrayList<>(left.is(node.type()) ? operands(left) : List.of(of(left)));
        operands.add(of(node.part(1)));
        return operands;
    }

    private static Code logic(String function, List<Code> operands) {
        boolean exact = operands.stream().allMatch(operand -> operand.is(Kind.BOOLEAN));
        return Code.call(Shape.of(exact ? Kind.BOOLEAN : Kind.CONDITION), function, operands);
    }

    static Code sum(Syntax node, List<Code> operands) {
        List<Kind> kinds = operands.stream().map(each -> each.shape().kind()).toList();
        if (kinds.subList(0, 2).contains(Kind.TEXT)) {
            return concatenation(operands);
        }
        if (kinds.contains(Kind.MAP)) {
            return Code.include("merge", list(operands)).pipe(Kind.MAP, "fromJson");
        }
        if (kinds.contains(Kind.LIST)) {
            // Of empty lists, "concat" makes one that is written as null.
            Code joined = Code.call(Shape.of(Kind.LIST), "concat", operands);
            return operands.stream().anyMatch(each -> each.text().startsWith("list "))
                    ? joined
                    : joined.pipe(Kind.LIST, "default list");
        }
        if (kinds.stream().allMatch(Kind.NUMBER::equals)) {
            return Code.call(Shape.of(Kind.NUMBER), "add", operands);
        }
        throw new Untranslatable(node, "'+' between values of unknown type");
    }

    private static Code concatenation(List<Code> operands) {
        StringBuilder format = new StringBuilder();
        List<Code> arguments = new ArrayList<>();
        for (Code operand : operands) {
            String text = operand.argument();
            if (text.startsWith("\"")) {
                format.append(text.substring(1, text.length() - 1).replace("%", "%%"));
            } else {
                format.append("%v");
                arguments.add(operand);
            }
        }
        return Code.call(Shape.of(Kind.TEXT), "printf \"" + format + "\"", arguments);
    }

    private static Code string(Syntax node) {
        if (!node.parts().isEmpty()) {
            throw new Untranslatable(node, "an interpolation inside a string");
        }
        return Code.string(node.text());
    }

    static Code list(List<Code> items) {
        return Code.call(Shape.of(Kind.LIST, common(items)), "list", items);
    }

    private static Code map(List<Code> keysAndValues) {
        Map<String, Shape> members = new HashMap<>();
        for (int i = 0; i < keysAndValues.size(); i += 2) {
            members.put(keysAndValues.get(i).text(), keysAndValues.get(i + 1).shape());
        }
        Shape shape = new Shape(
                Kind.MAP, false, name -> members.getOrDefault(Code.string(name).text(), Shape.of(Kind.UNKNOWN)));
        return Code.call(shape, "dict", keysAndValues);
    }

    /** The shape of a value that is one of these. */
    static Shape common(List<Code> choices) {
        List<Kind> kinds =
                choices.stream().map(each -> each.shape().kind()).distinct().toList();
        return Shape.of(kinds.size() == 1 ? kinds.get(0) : Kind.UNKNOWN);
    }

    private Code item(Code owner, Syntax key) {
        return key.is("StringLiteral")
                ? owner.member(key, key.text())
                : Code.call(owner.shape().item(), "index", List.of(owner.orEmptyMap(), of(key)));
    }

    private Code call(Syntax node) {
        Syntax callee = node.part(0);
        Macro function = scope.source().macro(callee);
        if (function != null) {
            return function(node, function);
        }
        List<Code> arguments = all(node.partsFrom(1));
        if (callee.is("BuiltIn")) {
            return new BuiltIns(this).call(callee, arguments);
        }
        if (!callee.is("Identifier")) {
            throw new Untranslatable(node, "a method");
        }
        return new Calls(this).of(callee, arguments);
    }

    /**
     * A function becomes a named template, which returns its result as text. Its expression takes the place of the call only
     * if it is shorter than a call, or if a text could not say which type the result has.
     */
    private Code function(Syntax call, Macro function) {
        List<Syntax> body = function.body().stream()
                .filter(node -> !node.is("TextBlock") && !node.is("Comment"))
                .toList();
        if (body.size() != 1 || !body.get(0).is("ReturnInstruction")) {
            throw new Untranslatable(call, "a function with more than one #return in it");
        }
        Syntax returned = body.get(0).part(0);
        Map<String, Code> arguments = arguments(call, function);
        Scope own = Scope.of(function.source(), new LinkedHashMap<>(arguments), scope);
        Code result = new Expressions(translator, own).of(returned).value();
        if (result.text().length() <= SHORT
                || result.is(Kind.UNKNOWN)
                || result.shape().optional()) {
            Scope inner = scope.in(function.source());
            inner.variables().putAll(arguments);
            return new Expressions(translator, inner).of(returned);
        }
        boolean isJson = result.is(Kind.MAP) || result.is(Kind.LIST);
        GoText definition = new GoText(true);
        definition.directive((isJson ? result.pipe(Kind.RAW, "toJson") : result).text(), 2);
        Code text =
                Code.include(translator.define(function, definition, scope.source()), scope.argument(own.arguments()));
        return text.read(result.shape());
    }

    /** The value of each parameter in a call, by name or by position, with defaults for what is missing. */
    Map<String, Code> arguments(Syntax call, Macro macro) {
        List<Syntax> given = call.partsFrom(1);
        Map<String, Code> arguments = new LinkedHashMap<>();
        Scope defaults = scope.in(macro.source());
        macro.parameters().forEach((name, fallback) -> {
            Code value = argument(given, name, arguments.size());
            if (value == null) {
                value = new Expressions(translator, defaults).of(fallback).value();
            } else if (!fallback.is("None") && (value.shape().optional() || value.is(Kind.UNKNOWN))) {
                value = value.orElse(
                        new Expressions(translator, defaults).of(fallback).value());
            }
            arguments.put(name, value);
            defaults.variables().put(name, value);
        });
        return arguments;
    }

    private Code argument(List<Syntax> given, String name, int position) {
        if (given.isEmpty() || !given.get(0).is("Word")) {
            return position < given.size() ? of(given.get(position)).value() : null;
        }
        for (int i = 0; i < given.size(); i += 2) {
            if (given.get(i).text().equals(name)) {
                return of(given.get(i + 1)).value();
            }
        }
        return null;
    }
}
