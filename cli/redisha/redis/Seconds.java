package redisha.redis;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/** Milliseconds as text. */
public final class Seconds {
    private static final int SECOND = 1000;

    private Seconds() {}

    /** For limits: {@code 1.32 s}, {@code 20 s}; {@code 250 ms} below a second. */
    public static String text(double millis) {
        return Math.round(millis) < SECOND
                ? Math.round(millis) + " ms"
                : BigDecimal.valueOf(millis / SECOND)
                                .setScale(2, RoundingMode.HALF_UP)
                                .stripTrailingZeros()
                                .toPlainString()
                        + " s";
    }

    /** For measured times, which always have two decimals: {@code 5.90}. */
    public static String number(double millis) {
        String text = String.format(Locale.ROOT, "%.2f", millis / SECOND);
        return text.equals("-0.00") ? "0.00" : text;
    }

    /** {@code 5.90 s} */
    public static String measured(double millis) {
        return number(millis) + " s";
    }

    /** A moment before or after the fault: {@code +5.93 s}, {@code -0.20 s}, {@code 0.00 s}. */
    public static String sinceFault(double millis) {
        String text = measured(millis);
        return text.startsWith("-") || text.equals("0.00 s") ? text : "+" + text;
    }
}
