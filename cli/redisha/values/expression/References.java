package redisha.values.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import redisha.values.expression.Lexer.Part;
import redisha.values.expression.Lexer.Token;

/**
 * What the expressions in some texts ask of their chart. They are not evaluated, and need not be ones that redisha understands.
 *
 * @param templates the names after {@code include} and {@code template}
 * @param maps the keys at the top of the values of which they read a field: {@code server} for {@code .Values.server.name}
 * @param isConditional whether they have a condition, which may keep them from reading a map that is missing
 */
public record References(List<String> templates, List<String> maps, boolean isConditional) {
    private static final Set<String> CONDITIONS = Set.of("if", "with", "range", "and", "or");

    public static References in(List<String> texts) {
        List<Token> tokens = texts.stream()
                .filter(text -> text.length() <= Expression.MAX_TEXT)
                .flatMap(text -> new Lexer(text).parts().stream())
                .flatMap(part -> part instanceof Part.Action action ? action.tokens().stream() : Stream.empty())
                .toList();
        List<String> templates = new ArrayList<>();
        List<String> maps = new ArrayList<>();
        for (int i = 0; i + 2 < tokens.size(); i++) {
            Token token = tokens.get(i);
            Token next = tokens.get(i + 1);
            if ((token.isName("include") || token.isName("template")) && next.value() instanceof String name) {
                templates.add(name);
            } else if (token.is(Token.Kind.FIELD)
                    && token.text().equals("Values")
                    && isInnerField(next)
                    && isInnerField(tokens.get(i + 2))) {
                maps.add(next.text());
            }
        }
        return new References(templates, maps, tokens.stream().anyMatch(token -> CONDITIONS.stream()
                .anyMatch(token::isName)));
    }

    private static boolean isInnerField(Token token) {
        return token.is(Token.Kind.FIELD) && !token.spaced();
    }
}
