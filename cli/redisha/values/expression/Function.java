package redisha.values.expression;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redisha.values.expression.Expression.Scope;
import redisha.values.expression.ExpressionErrors.ExpressionError;
import redisha.values.expression.GoValue.BoundedText;
import redisha.values.expression.GoValue.Builtin;
import redisha.yaml.YamlWriter;

/** The functions of an expression, each as Go's text/template, Sprig or Helm defines it. */
enum Function {
    INCLUDE("include", 2, 2, Function::include),
    DEFAULT("default", 1, 2, a -> a.count() == 2 && GoValue.isTrue(a.value(1)) ? a.value(1) : a.value(0)),
    QUOTE("quote", 1, Function.ANY, a -> joined(a, GoValue::quoted)),
    SQUOTE("squote", 1, Function.ANY, a -> joined(a, text -> "'" + text + "'")),
    PRINTF("printf", 1, Function.ANY, Printf::format),
    INDEX("index", 1, Function.ANY, Function::index),
    UPPER("upper", 1, 1, a -> mapped(a.text(0), Character::toUpperCase)),
    LOWER("lower", 1, 1, a -> mapped(a.text(0), Character::toLowerCase)),
    TRIM("trim", 1, 1, a -> trim(a.text(0))),
    TRUNC("trunc", 2, 2, a -> truncate(a.smallNumber(0), a.text(1))),
    TRIM_SUFFIX("trimSuffix", 2, 2, a -> trimSuffix(a.text(0), a.text(1))),
    TRIM_PREFIX("trimPrefix", 2, 2, a -> trimPrefix(a.text(0), a.text(1))),
    REPLACE("replace", 3, 3, a -> replace(a.text(2), a.text(0), a.text(1))),
    INDENT("indent", 2, 2, a -> indented(a.smallNumber(0), a.text(1))),
    NINDENT("nindent", 2, 2, a -> "\n" + indented(a.smallNumber(0), a.text(1))),
    TO_YAML("toYaml", 1, 1, a -> YamlWriter.write(a.value(0)).stripTrailing()),
    TO_STRING("toString", 1, 1, a -> GoValue.text(a.value(0))),
    INT("int", 1, 1, a -> GoValue.whole(a.value(0))),
    B64ENC("b64enc", 1, 1, a -> Base64.getEncoder().encodeToString(a.text(0).getBytes(StandardCharsets.UTF_8))),
    EQ("eq", 2, Function.ANY, Function::equalsOne),
    NE("ne", 2, 2, a -> !GoValue.equal("ne", a.value(0), a.value(1))),
    AND("and", 1, Function.ANY, a -> decisive(a, false)),
    OR("or", 1, Function.ANY, a -> decisive(a, true)),
    NOT("not", 1, 1, a -> !GoValue.isTrue(a.value(0)));

    /** For hints: all that an expression may hold. */
    static final String SUPPORTED =
            "Supported are .Release, .Values, .Chart, include and template of the chart's own templates, if and else,"
                    + " and the functions "
                    + Arrays.stream(values()).skip(1).map(Function::word).collect(Collectors.joining(", ")) + ".";

    private static final String INCLUDE_USAGE = "Write it like {{ include \"redis-ha.fullname\" . }}.";
    private static final int ANY = Integer.MAX_VALUE;

    private final String word;
    private final int fewest;
    private final int most;
    private final Body body;

    Function(String word, int fewest, int most, Body body) {
        this.word = word;
        this.fewest = fewest;
        this.most = most;
        this.body = body;
    }

    private interface Body {
        Object apply(Arguments arguments);
    }

    static Optional<Function> named(String word) {
        return Arrays.stream(values())
                .filter(function -> function.word.equals(word))
                .findFirst();
    }

    String word() {
        return word;
    }

    /** Whether an argument is evaluated only once the earlier ones leave the result open. */
    boolean asksOnDemand() {
        return this == AND || this == OR;
    }

    Object apply(Arguments arguments) {
        return body.apply(arguments);
    }

    void checkCount(int given, int offset) {
        if (given < fewest || given > most) {
            String limits = fewest == most ? "" : given < fewest ? "at least " : "at most ";
            int wanted = given < fewest ? fewest : most;
            throw new ExpressionError(
                    offset,
                    word + " takes " + limits + wanted + (wanted == 1 ? " argument" : " arguments") + ", but got "
                            + given,
                    this == INCLUDE ? INCLUDE_USAGE : "Separate the arguments with spaces.");
        }
    }

    private static Object include(Arguments arguments) {
        String name = arguments.text(0);
        Map<String, String> templates = arguments.scope().templates();
        if (!templates.containsKey(name)) {
            throw new ExpressionError(
                    "no template has the name " + GoValue.quoted(name),
                    "There are " + String.join(", ", templates.keySet()) + ".");
        }
        if (arguments.value(1) instanceof Builtin context && context.isRoot()) {
            return templates.get(name);
        }
        throw new ExpressionError(
                "include needs the dot after the name, but got " + GoValue.described(arguments.value(1)),
                INCLUDE_USAGE);
    }

    private static Object index(Arguments arguments) {
        Object value = arguments.value(0);
        for (int step = 1; step < arguments.count(); step++) {
            value = Evaluator.index(value, arguments.value(step));
        }
        return value;
    }

    private static Object joined(Arguments arguments, UnaryOperator<String> quotes) {
        BoundedText out = new BoundedText();
        for (int index = 0; index < arguments.count(); index++) {
            if (arguments.value(index) != null) {
                out.append(out.isEmpty() ? "" : " ").append(quotes.apply(GoValue.text(arguments.value(index))));
            }
        }
        return out.toString();
    }

    private static Object equalsOne(Arguments arguments) {
        return IntStream.range(1, arguments.count())
                .anyMatch(other -> GoValue.equal("eq", arguments.value(0), arguments.value(other)));
    }

    /** The first argument that is as true as wanted, else the last. */
    private static Object decisive(Arguments arguments, boolean wanted) {
        for (int index = 0; index < arguments.count() - 1; index++) {
            Object value = arguments.value(index);
            if (GoValue.isTrue(value) == wanted) {
                return value;
            }
        }
        return arguments.value(arguments.count() - 1);
    }

    private static String trim(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isWhite(text.charAt(from))) {
            from++;
        }
        while (from < to && isWhite(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** The first characters, or for a negative length the last ones; Sprig counts bytes and may cut a character. */
    private static String truncate(int length, String text) {
        int all = text.codePointCount(0, text.length());
        if (Math.abs((long) length) >= all) {
            return text;
        }
        int cut = text.offsetByCodePoints(0, length < 0 ? all + length : length);
        return length < 0 ? text.substring(cut) : text.substring(0, cut);
    }

    private static String trimPrefix(String prefix, String text) {
        return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
    }

    private static String trimSuffix(String suffix, String text) {
        return text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : text;
    }

    private static String replace(String text, String old, String replacement) {
        if (old.isEmpty()) {
            throw new ExpressionError(
                    "replace needs a text to look for, but got an empty one", "Name the text to replace.");
        }
        BoundedText out = new BoundedText();
        int from = 0;
        for (int hit = text.indexOf(old); hit >= 0; hit = text.indexOf(old, from)) {
            out.append(text.substring(from, hit)).append(replacement);
            from = hit + old.length();
        }
        return out.append(text.substring(from)).toString();
    }

    private static String indented(int spaces, String text) {
        BoundedText out = new BoundedText();
        for (String line : text.split("\n", -1)) {
            out.append(out.isEmpty() ? "" : "\n")
                    .append(" ".repeat(Math.clamp(spaces, 0, Expression.MAX_TEXT)))
                    .append(line);
        }
        return out.toString();
    }

    private static String mapped(String text, IntUnaryOperator change) {
        return text.codePoints()
                .map(change)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isWhite(char c) {
        return Character.isSpaceChar(c) || c >= '\t' && c <= '\r' || c == '\u0085';
    }

    record Arguments(String function, List<Supplier<Object>> values, Scope scope) {

        int count() {
            return values.size();
        }

        Object value(int index) {
            return values.get(index).get();
        }

        String text(int index) {
            Object value = value(index);
            if (value instanceof String text) {
                return text;
            }
            throw wrong(
                    index, "a text", value == null ? "Give the value a default." : "Make a text of it with toString.");
        }

        int smallNumber(int index) {
            Object value = value(index);
            if (value instanceof Long number && number == number.intValue()) {
                return number.intValue();
            }
            throw wrong(index, "a whole number", "Write it without quotes.");
        }

        private ExpressionError wrong(int index, String wanted, String hint) {
            String which = count() == 1 ? "" : " as argument " + (index + 1);
            return new ExpressionError(
                    function + " needs " + wanted + which + ", but got " + GoValue.described(value(index)), hint);
        }
    }
}
