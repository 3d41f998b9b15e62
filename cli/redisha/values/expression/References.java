package redisha.values.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import redisha.values.expression.Lexer.Part;
import redisha.values.expression.Lexer.Token;

/**
 * What the expressions in some texts ask of their chart, whatever its values are. They are not evaluated, and need not
 * be ones that redisha understands.
 *
 * @param templates the names after {@code include} and {@code template}
 * @param maps the keys at the top of the values of which they read a field: {@code server} for {@code .Values.server.name}
 */
public record References(List<String> templates, List<String> maps) {
    private static final Set<String> BLOCKS = Set.of("if", "with", "range", "define", "block");
    private static final Set<String> LAZY_FUNCTIONS = Set.of("and", "or");

    public static References in(List<String> texts) {
        List<Token> tokens = texts.stream()
                .filter(text -> text.length() <= Expression.MAX_TEXT)
                .flatMap(text -> certainTokens(text).stream())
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
        return new References(templates, maps);
    }

    /** They end with the first condition, since what follows it may never run. */
    private static List<Token> certainTokens(String text) {
        List<Token> tokens = new ArrayList<>();
        for (Part part : new Lexer(text).parts()) {
            if (part instanceof Part.Action action) {
                if (!uses(action, LAZY_FUNCTIONS)) {
                    tokens.addAll(action.tokens());
                }
                if (uses(action, BLOCKS)) {
                    break;
                }
            }
        }
        return tokens;
    }

    private static boolean uses(Part.Action action, Set<String> names) {
        return action.tokens().stream().anyMatch(token -> names.stream().anyMatch(token::isName));
    }

    private static boolean isInnerField(Token token) {
        return token.is(Token.Kind.FIELD) && !token.spaced();
    }
}
