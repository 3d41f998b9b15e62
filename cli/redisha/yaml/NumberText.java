package redisha.yaml;

import java.math.BigDecimal;
import java.math.BigInteger;

/** Numbers as text that YAML and JSON read alike. */
public final class NumberText {

    private static final double BEYOND_LONG = 0x1p63;

    private NumberText() {}

    /**
     * Whole numbers without point or exponent ({@code 7.0} gives {@code 7}) when a long holds them, others with the fewest
     * digits that read back as the same double, always with a point ({@code 1.0e+22}).
     *
     * @throws IllegalArgumentException for NaN and infinities, which neither format can hold
     */
    static String of(Number number) {
        if (number instanceof Double || number instanceof Float) {
            return ofDouble(number.doubleValue());
        }
        if (number instanceof BigDecimal decimal) {
            return decimal.stripTrailingZeros().toPlainString();
        }
        return number.toString();
    }

    /** The number as a tree holds it: {@code Long}, {@code BigInteger} beyond that, or {@code Double}. */
    static Number inTree(Number number) {
        if (number instanceof Double || number instanceof Float) {
            return number.doubleValue();
        }
        if (number instanceof BigDecimal decimal) {
            return decimal.longValueExact();
        }
        if (number instanceof BigInteger big && big.bitLength() >= 64) {
            return big;
        }
        return number.longValue();
    }

    private static String ofDouble(double number) {
        if (!Double.isFinite(number)) {
            throw new IllegalArgumentException("cannot write " + number);
        }
        if (number == 0 && 1 / number < 0) {
            return "-0.0";
        }
        if (Math.abs(number) < BEYOND_LONG && number == Math.rint(number)) {
            return Long.toString((long) number);
        }
        BigDecimal digits = BigDecimal.valueOf(number).stripTrailingZeros();
        int exponent = digits.precision() - digits.scale() - 1;
        if (exponent >= -5 && digits.scale() > 0) {
            return digits.toPlainString();
        }
        String mantissa = digits.movePointLeft(exponent).toPlainString();
        return mantissa + (mantissa.contains(".") ? "e" : ".0e") + (exponent < 0 ? "" : "+") + exponent;
    }
}
