package redisha.values.expression;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import redisha.values.expression.ExpressionErrors.ExpressionError;

/** How Go's templates print, compare and convert values, and how messages describe them. */
final class GoValue {
    private static final Pattern WHOLE = Pattern.compile("[+-]?(0|[1-9][0-9]{0,18})");

    private GoValue() {}

    /**
     * The dot itself, {@code .Release} or {@code .Chart}: its fields are known, so that a misspelt one is an error and
     * not an empty text.
     */
    record Builtin(String path, Map<String, Object> fields) {

        boolean isRoot() {
            return path.equals(".");
        }

        /** {@code .Release.Name, .Release.Namespace and .Release.Service}. */
        String fieldNames() {
            List<String> names = new ArrayList<>();
            fields.keySet().forEach(name -> names.add((isRoot() ? "" : path) + "." + name));
            int last = names.size() - 1;
            return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
        }
    }

    /** A text that refuses to grow beyond what Kubernetes could store. */
    static final class BoundedText {
        private final StringBuilder out = new StringBuilder();

        BoundedText append(String more) {
            if (out.length() + more.length() > Expression.MAX_TEXT) {
                throw tooLong();
            }
            out.append(more);
            return this;
        }

        boolean isEmpty() {
            return out.isEmpty();
        }

        @Override
        public String toString() {
            return out.toString();
        }
    }

    static ExpressionError tooLong() {
        return new ExpressionError("the result is too long", "Kubernetes stores no object larger than about 1 MiB.");
    }

    /** False are null, false, zero, and whatever is empty. */
    static boolean isTrue(Object value) {
        if (value instanceof Number number) {
            return exact(number).signum() != 0;
        }
        if (value instanceof Collection<?> list) {
            return !list.isEmpty();
        }
        if (value instanceof Map<?, ?> map) {
            return !map.isEmpty();
        }
        return value != null && !value.equals(false) && !value.equals("");
    }

    /** Null equals null alone; otherwise text is compared with text, number with number, boolean with boolean. */
    static boolean equal(String function, Object one, Object other) {
        if (one == null || other == null) {
            return one == other;
        }
        if (one instanceof Number number && other instanceof Number second) {
            return exact(number).compareTo(exact(second)) == 0;
        }
        boolean comparable = one instanceof String || one instanceof Boolean;
        if (!comparable || one.getClass() != other.getClass()) {
            throw new ExpressionError(
                    function + " cannot compare " + described(one) + " with " + described(other),
                    "Compare texts with texts and numbers with numbers; toString makes a text of a number.");
        }
        return one.equals(other);
    }

    /** {@code a number}, {@code a text}, {@code a map}; never its content, which may be a password. */
    static String described(Object value) {
        if (value == null) {
            return "nothing (missing or null)";
        }
        if (value instanceof String) {
            return "a text";
        }
        if (value instanceof Number) {
            return "a number";
        }
        if (value instanceof Builtin builtin) {
            return "all of " + builtin.path();
        }
        return value instanceof Boolean ? "a boolean" : value instanceof List<?> ? "a list" : "a map";
    }

    /**
     * As Go prints it with {@code %v}: {@code true}, {@code [a b]}, {@code map[a:1 b:2]} with sorted keys, {@code <nil>};
     * but numbers in plain digits whatever their size.
     */
    static String text(Object value) {
        if (value instanceof String text) {
            return text;
        }
        BoundedText out = new BoundedText();
        write(value, out);
        return out.toString();
    }

    private static void write(Object value, BoundedText out) {
        if (value == null) {
            out.append("<nil>");
        } else if (value instanceof Number number) {
            out.append(digits(number));
        } else if (value instanceof List<?> list) {
            String gap = "[";
            for (Object item : list) {
                out.append(gap);
                write(item, out);
                gap = " ";
            }
            out.append(list.isEmpty() ? "[]" : "]");
        } else if (value instanceof Map<?, ?> map) {
            out.append("map");
            String gap = "[";
            for (Map.Entry<?, ?> entry : new TreeMap<>(map).entrySet()) {
                out.append(gap).append(entry.getKey() + ":");
                write(entry.getValue(), out);
                gap = " ";
            }
            out.append(map.isEmpty() ? "[]" : "]");
        } else if (value instanceof Builtin builtin) {
            throw new ExpressionError(
                    described(builtin) + " cannot be printed", "Name one of " + builtin.fieldNames() + ".");
        } else {
            out.append(value.toString());
        }
    }

    /** As Go quotes it with {@code %q}: everything is escaped that is not printable. */
    static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            int known = "\"\\\u0007\b\f\n\r\t\u000b".indexOf(c);
            if (known >= 0) {
                out.append('\\').append("\"\\abfnrtv".charAt(known));
            } else if (isPrintable(c)) {
                out.appendCodePoint(c);
            } else {
                out.append(String.format(c < 0x80 ? "\\x%02x" : c <= 0xffff ? "\\u%04x" : "\\U%08x", c));
            }
        });
        return out.append('"').toString();
    }

    /** What Java has no name for yet counts as printable, so that a newer Java quotes no differently. */
    private static boolean isPrintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            case Character.SPACE_SEPARATOR -> c == ' ';
            default -> true;
        };
    }

    static BigDecimal exact(Number number) {
        if (number instanceof Double fraction && !Double.isFinite(fraction)) {
            throw new ExpressionError("infinity cannot be used in an expression", "Set a finite number in the values.");
        }
        return number instanceof Double fraction ? new BigDecimal(fraction) : new BigDecimal(number.toString());
    }

    /** {@code 6379}, {@code 0.5}; {@code 7.0} is {@code 7} and 1e6 is {@code 1000000}. */
    private static String digits(Number number) {
        if (!(number instanceof Double fraction) || !Double.isFinite(fraction)) {
            return number.toString();
        }
        return fraction == 0
                ? "0"
                : BigDecimal.valueOf(fraction).stripTrailingZeros().toPlainString();
    }

    /** With a fixed number of digits behind the point; a tie goes to the even digit, as in Go. */
    static String fixed(Number number, int digits) {
        return exact(number).setScale(digits, RoundingMode.HALF_EVEN).toPlainString();
    }

    /** What {@code int} makes of a value: fractions are cut off, null and an empty text are 0, true is 1. */
    static Long whole(Object value) {
        if (value instanceof Boolean yes) {
            return yes ? 1L : 0L;
        }
        if (value == null || value.equals("")) {
            return 0L;
        }
        boolean digits = value instanceof String text && WHOLE.matcher(text).matches();
        if (digits || value instanceof Number) {
            BigInteger whole = new BigDecimal(digits ? value.toString() : digits((Number) value)).toBigInteger();
            if (whole.bitLength() < Long.SIZE) {
                return whole.longValue();
            }
        }
        throw new ExpressionError(
                "int needs a number, but got " + described(value), "Write a text that holds digits only.");
    }
}
