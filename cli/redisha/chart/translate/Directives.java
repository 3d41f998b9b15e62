package redisha.chart.translate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import redisha.chart.translate.Shape.Kind;
import redisha.chart.translate.Source.Macro;
import redisha.render.Syntax;

/** Translates the texts, interpolations and directives of one block. */
final class Directives {
    /** A line of YAML up to its value. */
    private static final Pattern BEFORE_VALUE = Pattern.compile("( *(?:- )?)(\\w+: )?");

    private final Translator translator;
    private final Scope scope;
    private final Expressions expressions;
    private final GoText out;

    /** An action that opens a block, with that block. */
    private record Branch(String action, Supplier<Scope> scope, List<Syntax> body) {}

    private Directives(Translator translator, Scope scope, boolean lineStart) {
        this.translator = translator;
        this.scope = scope;
        this.expressions = new Expressions(translator, scope);
        this.out = new GoText(lineStart);
    }

    static GoText translate(Translator translator, Scope scope, List<Syntax> nodes, boolean lineStart) {
        Directives directives = new Directives(translator, scope, lineStart);
        nodes.stream().filter(node -> !node.is("Comment")).forEach(directives::write);
        return directives.out;
    }

    private void write(Syntax node) {
        switch (node.type()) {
            case "TextBlock" -> out.text(node.part(0).text());
            case "DollarVariable" -> interpolation(node.part(0));
            case "Assignment" -> assign(node, node.column());
            case "AssignmentInstruction" -> node.body().forEach(each -> assign(each, node.column()));
            case "ConditionalBlock" -> condition(node, List.of(node));
            case "IfBlock" -> condition(node, node.body());
            case "IteratorBlock" -> loop(node);
            case "UnifiedCall" -> call(node);
            case "Include" -> include(node);
            case "Macro", "LibraryLoad" -> {
                // Translated where they are called.
            }
            default -> throw new Untranslatable(node, node.text());
        }
    }

    private void interpolation(Syntax node) {
        Matcher line = BEFORE_VALUE.matcher(out.currentLine());
        if (node.is("MethodCall") && node.part(0).text().equals("node") && line.matches()) {
            Code value = expressions.of(node.part(1)).value();
            if (value.is(Kind.BOOLEAN)) {
                out.inline(value.text());
            } else {
                int indentation = line.end(1) + (line.group(2) == null ? 0 : 2);
                out.trimming(Code.include("yaml", value).text() + " | nindent " + indentation);
            }
        } else {
            out.inline(escaped(expressions.of(node)).text());
        }
    }

    private Code escaped(Code value) {
        if (value.is(Kind.RAW) || value.is(Kind.NUMBER)) {
            return value;
        }
        return switch (scope.source().name().replaceFirst(".*\\.", "")) {
            case "yaml" -> value.is(Kind.TEXT) ? value.pipe(Kind.RAW, "quote") : Code.include("json", value);
            case "sh", "cfg" -> Code.include("shellWord", value);
            case "conf" -> Code.include("redisWord", value);
            default -> value;
        };
    }

    private void assign(Syntax node, int indentation) {
        String name = node.part(0).text();
        Code value =
                switch (node.part(1).text()) {
                    case "=" -> expressions.of(node.part(2)).value();
                    case "+=" ->
                        Expressions.sum(node, List.of(expressions.variable(node, name), expressions.of(node.part(2))));
                    default -> throw new Untranslatable(node, "'" + node.part(1).text() + "'");
                };
        Code earlier = scope.variables().get(name);
        if (earlier == null && scope.find(name) != null) {
            throw new Untranslatable(node, "a change of the outer variable '" + name + "'");
        }
        if (earlier != null
                && !earlier.is(Kind.UNKNOWN)
                && !value.is(earlier.shape().kind())) {
            throw new Untranslatable(node, "a change of the type of '" + name + "'");
        }
        out.directive("$" + name + (earlier == null ? " := " : " = ") + value.text(), indentation);
        scope.variables().put(name, Code.word("$" + name, value.shape()));
    }

    private void condition(Syntax node, List<Syntax> cases) {
        List<Branch> branches = new ArrayList<>();
        for (Syntax each : cases) {
            String test = each.part(0).is("None")
                    ? ""
                    : "if " + expressions.of(each.part(0)).text();
            branches.add(new Branch(branches.isEmpty() ? test : ("else " + test).strip(), scope::block, each.body()));
        }
        blocks(node, branches);
    }

    private void loop(Syntax node) {
        Code items = expressions.container(node.part(0));
        String item = node.part(node.parts().size() - 1).text();
        Map<String, Shape> variables = new LinkedHashMap<>();
        if (node.parts().size() == 3) {
            variables.put(node.part(1).text(), Shape.of(Kind.TEXT));
        } else if (readsIndex(node)) {
            variables.put(item + "Index", Shape.of(Kind.NUMBER));
        }
        variables.put(item, items.shape().item());
        Scope inner = scope.loop();
        variables.forEach((name, shape) -> inner.variables().put(name, Code.word("$" + name, shape)));
        String action = "range $" + String.join(", $", variables.keySet()) + " := " + items.text();
        blocks(node, List.of(new Branch(action, inner::block, node.body())));
    }

    private static boolean readsIndex(Syntax node) {
        return node.text().equals("?index")
                || node.parts().stream().anyMatch(Directives::readsIndex)
                || node.body().stream().anyMatch(Directives::readsIndex);
    }

    /** The actions get lines of their own if all blocks consist of whole lines. */
    private void blocks(Syntax node, List<Branch> branches) {
        List<GoText> bodies = bodies(branches);
        if (out.atLineStart() && !bodies.stream().allMatch(GoText::atLineStart)) {
            out.flush();
            bodies = bodies(branches);
        }
        if (!out.atLineStart()) {
            bodies.forEach(GoText::flush);
        }
        for (int i = 0; i < branches.size(); i++) {
            out.directive(branches.get(i).action(), node.column());
            out.append(bodies.get(i));
        }
        out.directive("end", node.column());
    }

    private List<GoText> bodies(List<Branch> branches) {
        return branches.stream()
                .map(branch -> translate(translator, branch.scope().get(), branch.body(), out.atLineStart()))
                .toList();
    }

    private void include(Syntax node) {
        Source other = scope.source().beside(node.part(0).text());
        call(node, new Macro(other, "", Map.of(), other.body()), new LinkedHashMap<>());
    }

    /** {@code <@derive/>} and {@code <@put/>}, whose arguments have names. */
    private void set(Syntax node) {
        Map<String, Code> given = new LinkedHashMap<>();
        for (int i = 1; i < node.parts().size(); i += 2) {
            given.put(node.part(i).text(), expressions.of(node.part(i + 1)).value());
        }
        Code target = given.containsKey("into") ? given.remove("into") : expressions.variable(node, "release");
        if (node.part(0).text().equals("put")) {
            set(node, target, given.get("key"), given.get("value"));
        } else {
            given.forEach((name, value) -> {
                target.member(node, name);
                set(node, target, Code.string(name), value);
            });
        }
    }

    private void set(Syntax node, Code map, Code key, Code value) {
        out.directive("$_ := " + Code.call(Kind.MAP, "set", map, key, value).text(), node.column());
    }

    private void call(Syntax node) {
        if (node.part(0).text().matches("derive|put")) {
            set(node);
            return;
        }
        Macro macro = scope.source().macro(node.part(0));
        if (macro == null || !node.body().isEmpty()) {
            throw new Untranslatable(node, "this call");
        }
        call(node, macro, expressions.arguments(node, macro));
    }

    private void call(Syntax node, Macro macro, Map<String, Code> arguments) {
        Scope inner = Scope.of(macro.source(), arguments, scope);
        GoText body = translate(translator, inner.block(), macro.body(), out.atLineStart());
        if (!out.atLineStart() || !body.atLineStart()) {
            out.flush();
            body = translate(translator, inner, macro.body(), false);
            body.flush();
        }
        out.directive(
                Code.include(translator.define(macro, body, scope.source()), scope.argument(arguments))
                        .text(),
                node.column());
    }
}
