package redisha.yaml;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Tag;
import redisha.finding.Position;

/**
 * Reads single values with the rules of go-yaml 2, which Kubernetes and Helm use: YAML 1.1 without base-60 numbers and
 * dates, and with {@code 0o17}.
 */
final class ScalarReader {

    private static final Set<String> TRUE =
            Set.of("y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON");
    private static final Set<String> FALSE =
            Set.of("n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF");
    private static final Set<String> NULL = Set.of("", "~", "null", "Null", "NULL");
    private static final Set<String> NOT_A_NUMBER = Set.of(".nan", ".NaN", ".NAN");
    private static final Pattern INFINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)");

    private static final Pattern DECIMAL = Pattern.compile("[-+]?(0|[1-9][0-9]*)");
    private static final Pattern RADIX =
            Pattern.compile("([-+]?)0(?:[xX](?<hex>[0-9a-fA-F]+)|[bB](?<binary>[01]+)|[oO]?(?<octal>[0-7]+))");
    private static final Pattern FLOAT = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");

    /** Longer integers are beyond every double, where go-yaml keeps the text. */
    private static final int LONGEST_INTEGER = 310;

    private final Problems problems;

    ScalarReader(Problems problems) {
        this.problems = problems;
    }

    /** An unquoted {@code <<}, the key that merges other maps. */
    static boolean isMergeKey(Event event) {
        return event instanceof ScalarEvent scalar
                && scalar.getValue().equals("<<")
                && (scalar.getTag() == null ? scalar.isPlain() : scalar.getTag().equals(Tag.MERGE.getValue()));
    }

    Tree.Scalar read(ScalarEvent event, Position where) {
        // Manifests repeat their keys, and releases of one chart their long scripts. Equal texts are kept once.
        String text = event.getValue().intern();
        String tag = event.getTag();
        if (tag == null) {
            Object value = event.isPlain() ? finite(value(text), text, where) : text;
            return new Tree.Scalar(value, text, !event.isPlain(), where);
        }
        return switch (tag.replace(Tag.PREFIX, "!!")) {
            case "!!bool", "!!int", "!!float", "!!null" ->
                new Tree.Scalar(tagged(tag.replace(Tag.PREFIX, "!!"), text, where), text, false, where);
            case "!!binary" -> new Tree.Scalar(binary(text, where), text, true, where);
            // go-yaml ignores every other tag and keeps the text.
            default -> new Tree.Scalar(text, text, true, where);
        };
    }

    /** Keys as JSON has them: {@code yes} is "true", {@code 0x10} is "16". Null when the value cannot be a key. */
    String key(Tree tree) {
        if (!(tree instanceof Tree.Scalar scalar)) {
            problems.add(
                    tree.where(),
                    "a map or list cannot be a key",
                    "Put a key, or a value that starts with '{{', in quotes.");
            return null;
        }
        if (!scalar.quoted() && LookAlikes.surround(scalar.source())) {
            problems.add(
                    scalar.where(),
                    "a special space is part of this key",
                    LookAlikes.hint(scalar.source()).orElseThrow());
            return null;
        }
        Object value = scalar.value();
        if (value == null) {
            problems.add(scalar.where(), "a key is missing before ':'", "Write the key, in quotes if it is empty.");
            return null;
        }
        if (value instanceof Double number && !Double.isFinite(number)) {
            return scalar.source();
        }
        return value instanceof Number number ? NumberText.of(number) : value.toString();
    }

    /**
     * The meaning of an unquoted text: {@code null}, {@code Boolean}, {@code Long}, {@code BigInteger}, {@code Double}
     * (maybe not finite) or the text.
     */
    static Object value(String text) {
        if (NULL.contains(text)) {
            return null;
        }
        if (TRUE.contains(text)) {
            return true;
        }
        if (FALSE.contains(text)) {
            return false;
        }
        return "0123456789+-.".indexOf(text.charAt(0)) < 0 ? text : number(text);
    }

    private static Object number(String text) {
        if (NOT_A_NUMBER.contains(text)) {
            return Double.NaN;
        }
        if (INFINITE.matcher(text).matches()) {
            return text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        String digits = text.startsWith("._") ? text : text.replace("_", "");
        if (digits.length() <= LONGEST_INTEGER && DECIMAL.matcher(digits).matches()) {
            BigInteger whole = new BigInteger(digits);
            return Double.isFinite(whole.doubleValue()) ? NumberText.inTree(whole) : text;
        }
        Matcher radix = RADIX.matcher(digits);
        BigInteger whole = radix.matches() ? whole(radix) : null;
        if (whole != null) {
            return NumberText.inTree(whole);
        }
        if (FLOAT.matcher(digits).matches()) {
            double number = Double.parseDouble(digits);
            return Double.isInfinite(number) ? text : number;
        }
        return text;
    }

    /** Null when the number does not fit into 64 bits. */
    private static BigInteger whole(Matcher match) {
        String hex = match.group("hex");
        String binary = match.group("binary");
        String digits = hex != null ? hex : binary != null ? binary : match.group("octal");
        if (digits.length() > LONGEST_INTEGER) {
            return null;
        }
        BigInteger number = new BigInteger(match.group(1) + digits, hex != null ? 16 : binary != null ? 2 : 8);
        boolean fits = number.signum() < 0 ? number.bitLength() < 64 : number.bitLength() <= 64;
        return fits ? number : null;
    }

    private Object tagged(String tag, String text, Position where) {
        Object value = value(text);
        boolean whole = value instanceof Number && !(value instanceof Double);
        boolean fits =
                switch (tag) {
                    case "!!bool" -> value instanceof Boolean;
                    case "!!int" -> whole;
                    case "!!float" -> value instanceof Number;
                    default -> value == null;
                };
        if (!fits) {
            problems.add(where, "the value does not fit the tag " + tag, "Remove the tag, or correct the value.");
            return text;
        }
        return tag.equals("!!float") && whole ? ((Number) value).doubleValue() : finite(value, text, where);
    }

    private Object finite(Object value, String text, Position where) {
        if (value instanceof Double number && !Double.isFinite(number)) {
            problems.add(
                    where,
                    "'" + text + "' is a number that Kubernetes and JSON cannot hold",
                    "Give a finite number, or put it in quotes when it is meant as text.");
        }
        return value;
    }

    private String binary(String text, Position where) {
        try {
            byte[] bytes = Base64.getDecoder().decode(text.replaceAll("\\s", ""));
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (IllegalArgumentException e) {
            problems.add(where, "the value of !!binary is not base64", "Correct it, or remove the tag.");
        } catch (CharacterCodingException e) {
            problems.add(
                    where,
                    "the value of !!binary is not text in UTF-8",
                    "Remove the tag: where Kubernetes wants base64 (data of a Secret) give the base64 itself.");
        }
        return text;
    }
}
