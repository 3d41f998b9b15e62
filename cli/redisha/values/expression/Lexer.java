package redisha.values.expression;

import java.util.ArrayList;
import java.util.List;
import redisha.finding.Shown;
import redisha.values.expression.ExpressionErrors.ExpressionError;

/**
 * Cuts a text into plain text and actions, and reads the tokens of each action. Comments vanish, and white space is removed
 * where a trim marker asks for it.
 */
final class Lexer {
    private static final String MAY_FOLLOW_A_NAME = ".,|:()";

    private final String text;
    private final List<Part> parts = new ArrayList<>();
    private int at;

    Lexer(String text) {
        this.text = text;
    }

    /**
     * A word of an action.
     *
     * @param text as written; for a field or variable without its dot or dollar sign
     * @param value what a literal stands for
     * @param spaced whether white space stands before it: {@code .a.b} is one operand, {@code .a .b} are two
     * @param offset from the start of the whole text
     * @param end the offset behind it
     */
    record Token(Kind kind, String text, Object value, boolean spaced, int offset, int end) {

        enum Kind {
            DOT("the dot"),
            ROOT("a $"),
            VARIABLE("a variable"),
            FIELD("a field such as .Values.port"),
            NAME("a function"),
            LITERAL("a text in quotes"),
            PIPE("a |"),
            OPEN("a ("),
            CLOSE("a )"),
            END("the closing }}");

            private final String description;

            Kind(String description) {
                this.description = description;
            }

            String description() {
                return description;
            }
        }

        static Token closing(int offset) {
            return new Token(Kind.END, "}}", null, true, offset, offset);
        }

        static Token literal(String text, Object value, boolean spaced, int offset) {
            return new Token(Kind.LITERAL, text, value, spaced, offset, offset + text.length());
        }

        boolean is(Kind other) {
            return kind == other;
        }

        /** Whether the arguments of a command end before this token. */
        boolean endsCommand() {
            return kind == Kind.PIPE || kind == Kind.CLOSE || kind == Kind.END;
        }

        boolean isName(String name) {
            return kind == Kind.NAME && text.equals(name);
        }

        /** For messages: {@code '|'}, {@code '.port'}. */
        String shown() {
            return switch (kind) {
                case FIELD -> "'." + text + "'";
                case VARIABLE -> "'$" + text + "'";
                case LITERAL -> Shown.expression(text);
                default -> "'" + text + "'";
            };
        }
    }

    sealed interface Part {

        record Plain(String text) implements Part {}

        /**
         * What stands between double braces.
         *
         * @param start offset of the opening braces
         * @param end offset behind the closing braces
         * @param tokens closed by an END token; none at all for a comment
         * @param trimsAfter whether white space behind it is removed
         * @param error why the tokens end early, or null
         */
        record Action(int start, int end, List<Token> tokens, boolean trimsAfter, ExpressionError error)
                implements Part {
            public Action {
                tokens = List.copyOf(tokens);
            }

            Token first() {
                return tokens.get(0);
            }
        }
    }

    List<Part> parts() {
        boolean trims = false;
        for (int open = text.indexOf("{{"); open >= 0; open = text.indexOf("{{", at)) {
            boolean trimsBefore = text.startsWith("-", open + 2) && isSpace(open + 3);
            plain(open, trims, trimsBefore);
            at = open + (trimsBefore ? 4 : 2);
            Part.Action action = text.startsWith("/*", at) ? comment(open) : action(open);
            if (!action.tokens().isEmpty()) {
                parts.add(action);
            }
            at = action.end();
            trims = action.trimsAfter();
        }
        plain(text.length(), trims, false);
        return parts;
    }

    private void plain(int end, boolean trimsStart, boolean trimsEnd) {
        int from = at;
        int to = end;
        while (trimsStart && from < to && isSpace(from)) {
            from++;
        }
        while (trimsEnd && from < to && isSpace(to - 1)) {
            to--;
        }
        if (from < to) {
            parts.add(new Part.Plain(text.substring(from, to)));
        }
    }

    private boolean isSpace(int index) {
        return index < text.length() && " \t\r\n".indexOf(text.charAt(index)) >= 0;
    }

    /** A comment must fill its braces. */
    private Part.Action comment(int open) {
        int close = text.indexOf("*/", at + 2);
        int after = close < 0 ? text.length() : close + 2;
        boolean trimsAfter = isSpace(after) && text.startsWith("-}}", after + 1);
        if (trimsAfter || text.startsWith("}}", after)) {
            return new Part.Action(open, after + (trimsAfter ? 4 : 2), List.of(), trimsAfter, null);
        }
        ExpressionError error = new ExpressionError(
                open, "the comment has no end", "A comment ends with */ directly before the closing }} or -}}.");
        return new Part.Action(open, after, List.of(Token.closing(after)), false, error);
    }

    /** When the action is wrong, reading goes on behind the next closing braces, to find further errors. */
    private Part.Action action(int open) {
        List<Token> tokens = new ArrayList<>();
        try {
            while (true) {
                int before = at;
                while (isSpace(at)) {
                    at++;
                }
                boolean spaced = at > before || isSpace(at - 1);
                boolean trimsAfter = spaced && text.startsWith("-}}", at);
                if (trimsAfter || text.startsWith("}}", at)) {
                    tokens.add(Token.closing(at));
                    return new Part.Action(open, at + (trimsAfter ? 3 : 2), tokens, trimsAfter, null);
                }
                if (at == text.length()) {
                    throw new ExpressionError(
                            open,
                            "the closing }} is missing",
                            "Close the expression with }}, or write {{ \"{{\" }} for two braces.");
                }
                Token token = token(spaced);
                tokens.add(token);
                at = token.end();
            }
        } catch (ExpressionError error) {
            tokens.add(Token.closing(at));
            int close = text.indexOf("}}", at);
            return new Part.Action(open, close < 0 ? text.length() : close + 2, tokens, false, error);
        }
    }

    private Token token(boolean spaced) {
        char c = text.charAt(at);
        return switch (c) {
            case '|' -> word(Token.Kind.PIPE, spaced, at + 1);
            case '(' -> word(Token.Kind.OPEN, spaced, at + 1);
            case ')' -> word(Token.Kind.CLOSE, spaced, at + 1);
            case '"', '`', '\'' -> Literals.quoted(text, at, spaced);
            case '$' -> prefixed(Token.Kind.ROOT, Token.Kind.VARIABLE, spaced);
            case '.' ->
                Literals.isDigit(text, at + 1)
                        ? Literals.number(text, at, spaced)
                        : prefixed(Token.Kind.DOT, Token.Kind.FIELD, spaced);
            default -> {
                if (c == '+' || c == '-' || Literals.isDigit(text, at)) {
                    yield Literals.number(text, at, spaced);
                }
                int end = endOfName(at);
                if (end == at) {
                    throw unexpected(at);
                }
                yield switch (text.substring(at, end)) {
                    case "true" -> Token.literal("true", true, spaced, at);
                    case "false" -> Token.literal("false", false, spaced, at);
                    case "nil" -> Token.literal("nil", null, spaced, at);
                    default -> word(Token.Kind.NAME, spaced, end);
                };
            }
        };
    }

    private Token word(Token.Kind kind, boolean spaced, int end) {
        return new Token(kind, text.substring(at, end), null, spaced, at, end);
    }

    private Token prefixed(Token.Kind alone, Token.Kind named, boolean spaced) {
        int end = endOfName(at + 1);
        return end == at + 1
                ? word(alone, spaced, end)
                : new Token(named, text.substring(at + 1, end), null, spaced, at, end);
    }

    private int endOfName(int from) {
        int end = Literals.endOfName(text, from);
        boolean ended = end == text.length()
                || isSpace(end)
                || MAY_FOLLOW_A_NAME.indexOf(text.charAt(end)) >= 0
                || text.startsWith("}}", end);
        if (ended) {
            return end;
        }
        throw text.charAt(end) == '-'
                ? new ExpressionError(
                        end,
                        "a minus sign cannot stand in a name",
                        "Read a key with a dash by index, as in {{ index .Values \"my-key\" }}.")
                : unexpected(end);
    }

    private ExpressionError unexpected(int offset) {
        char c = text.charAt(offset);
        String shown = Character.isISOControl(c) ? String.format("U+%04X", (int) c) : "'" + c + "'";
        String hint = c == ':' || c == '='
                ? "Variables are not supported; use .Values, .Release or .Chart directly."
                : "A text needs quotes; for two plain braces write {{ \"{{\" }}.";
        return new ExpressionError(offset, "unexpected character " + shown, hint);
    }
}
