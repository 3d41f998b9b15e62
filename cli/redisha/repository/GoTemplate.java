package redisha.repository;

import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes a template readable as YAML. Nothing is evaluated: each expression becomes a mark, which is a placeholder. */
public final class GoTemplate {
    private static final Pattern MARK = Pattern.compile("__EXPRESSION\\p{XDigit}{8}__");

    /** How messages write a mark. */
    public static final String SHOWN = "{{...}}";

    /** Helmfile evaluates some fields twice, so their expressions are written as texts. */
    private static final Pattern ESCAPED = Pattern.compile("\\{\\{ *(?:`([^`\\n]*)`|\"([^\"\\n]*)\") *}}");

    private static final Pattern EXPRESSION = Pattern.compile("(?s)\\{\\{-?(\\s*/\\*.*?\\*/\\s*|`[^`]*`|.*?)-?}}");

    private static final Pattern STATEMENT =
            Pattern.compile("(?m)^[ \\t]*" + MARK + "(.*" + MARK + ")?[ \\t]*( #.*)?$");

    /** These print nothing. They only leave out or repeat the lines around them. */
    private static final Pattern CONTROL = Pattern.compile("\\s*(/\\*|(if|else|end|range|with)\\b|\\$\\w+ *:?=)");

    private GoTemplate() {}

    /** The usual ways to write one reference give the same mark. */
    public static String mark(String expression) {
        String plain = expression
                .strip()
                .replaceFirst("^\\$\\.", ".")
                .replaceFirst("^\\.(StateValues|Environment\\.Values)", ".Values")
                .replaceAll(" *\\| *get \"([\\w.-]+)\"[^|]*", ".$1")
                .replaceFirst(" *\\| *quote$", "");
        return "__EXPRESSION" + HexFormat.of().toHexDigits(plain.hashCode()) + "__";
    }

    /** Whether a template may add or leave out whole lines. */
    public static boolean hasStatements(String template) {
        return STATEMENT.matcher(marked(template)).find();
    }

    /** Whether a template may print lines that do not stand in it. */
    public static boolean addsLines(String template) {
        return hasStatements(EXPRESSION
                .matcher(template)
                .replaceAll(found -> CONTROL.matcher(found.group(1)).lookingAt() ? "" : "$0"));
    }

    /** A template as YAML with the same lines. */
    public static String withoutExpressions(String template) {
        return STATEMENT.matcher(marked(template)).replaceAll("");
    }

    private static String marked(String template) {
        return EXPRESSION
                .matcher(ESCAPED.matcher(template).replaceAll("$1$2"))
                .replaceAll(found -> mark(found.group(1)) + found.group().replaceAll("[^\\n]", ""));
    }

    public static boolean hasMark(String text) {
        return MARK.matcher(text).find();
    }

    /** @param known the texts that some marks stand for */
    public static String filled(String text, Map<String, String> known) {
        return MARK.matcher(text)
                .replaceAll(mark -> Matcher.quoteReplacement(known.getOrDefault(mark.group(), mark.group())));
    }

    /** For a message, which may have shortened a mark or changed its case. */
    public static String shown(String text) {
        return text.replaceAll("(?i)__EXPR[a-z0-9]*_{0,2}", SHOWN);
    }
}
