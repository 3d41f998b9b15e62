package redisha.manifest;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An amount of cpu, memory or storage. The source is {@code k8s.io/apimachinery/pkg/api/resource}: what is finer than a
 * billionth is rounded away from zero, what is larger than 2^63-1 becomes that.
 *
 * @param number in cores or bytes
 * @param notation how it was written
 */
public record Quantity(BigDecimal number, Notation notation) implements Comparable<Quantity> {
    private static final int LONGEST_TEXT = 100;
    private static final int FINEST = 9;
    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final BigDecimal KIBI = BigDecimal.valueOf(1024);

    private static final Pattern FORM = Pattern.compile("(?<number>[+-]?(\\d+\\.?\\d*|\\.\\d+))"
            + "([eE](?<exponent>[+-]?\\d{1,18})|(?<binary>[KMGTPE]i)|(?<decimal>[numkMGTPE]?))");
    private static final List<String> DECIMAL = List.of("n", "u", "m", "", "k", "M", "G", "T", "P", "E");
    private static final List<String> BINARY = List.of("", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei");

    /** What is often written instead: blanks, a comma, a unit in the wrong case, a B for bytes. */
    private static final Pattern ALMOST =
            Pattern.compile("(?<number>\\d+([.,]\\d+)?)\\s*(?<unit>[kmgtp]i?|ei)?(?<bytes>b(ytes?)?)?");

    /** How a quantity was written, which decides how it is written back. */
    public enum Notation {
        /** A power of ten as a letter, {@code 500m} or {@code 2G}, or none. */
        DECIMAL,

        /** A power of 1024, {@code 2Gi}. */
        BINARY,

        /** A power of ten as a number, {@code 2e9}. */
        EXPONENT
    }

    public Quantity {
        number = number.setScale(FINEST, RoundingMode.UP)
                .min(LARGEST)
                .max(LARGEST.negate())
                .stripTrailingZeros();
    }

    /** The quantity that a field holds, as a text or as a number; empty when it is absent or holds something else. */
    public static Optional<Quantity> at(Field field) {
        return field.plain() instanceof String || field.plain() instanceof Number
                ? parse(field.plain().toString())
                : Optional.empty();
    }

    /** The quantity that a text stands for; empty for blanks, unknown units and more than 100 characters. */
    public static Optional<Quantity> parse(String text) {
        Matcher form = FORM.matcher(text);
        if (text.length() > LONGEST_TEXT || !form.matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(form.group("number"));
        if (form.group("exponent") != null) {
            // Beyond a thousand digits every number is rounded or capped to the same.
            long exponent = Math.clamp(Long.parseLong(form.group("exponent")), -1000, 1000);
            return Optional.of(new Quantity(number.scaleByPowerOfTen((int) exponent), Notation.EXPONENT));
        }
        if (form.group("binary") != null) {
            BigDecimal unit = KIBI.pow(BINARY.indexOf(form.group("binary")));
            return Optional.of(new Quantity(number.multiply(unit), Notation.BINARY));
        }
        int power = 3 * (DECIMAL.indexOf(form.group("decimal")) - DECIMAL.indexOf(""));
        return Optional.of(new Quantity(number.scaleByPowerOfTen(power), Notation.DECIMAL));
    }

    /** What was probably meant by a text that is no quantity: {@code 2Gi} for {@code 2gi} and {@code 2 GB}. */
    public static Optional<String> meant(String text) {
        Matcher almost = ALMOST.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (text.length() > LONGEST_TEXT || !almost.matches()) {
            return Optional.empty();
        }
        String written = almost.group("unit") == null ? "" : almost.group("unit");
        String unit = written.length() == 1 && almost.group("bytes") != null ? written + "i" : written;
        return Stream.concat(DECIMAL.subList(DECIMAL.indexOf(""), DECIMAL.size()).stream(), BINARY.stream())
                .filter(unit::equalsIgnoreCase)
                .findFirst()
                .map(suffix -> almost.group("number").replace(',', '.') + suffix);
    }

    /** In cores or bytes, without their fraction. */
    public long whole() {
        return number.longValue();
    }

    public boolean isNegative() {
        return number.signum() < 0;
    }

    public boolean isZero() {
        return number.signum() == 0;
    }

    /** No fraction of a byte, of a huge page, of a device. */
    public boolean isWhole() {
        return number.scale() <= 0;
    }

    /** Has a part smaller than {@code 1m}, a thousandth of a core. */
    public boolean isFinerThanMilli() {
        return number.scale() > 3;
    }

    /** By size alone: {@code 1Ki} and {@code 1024} are neither above nor below each other, though not equal. */
    @Override
    public int compareTo(Quantity other) {
        return number.compareTo(other.number);
    }

    /** The one text that Kubernetes stores for the quantity: {@code 1500m} for {@code 1.5}, {@code 1Gi} for {@code 1024Mi}. */
    @Override
    public String toString() {
        return switch (notation) {
            case DECIMAL -> decimal();
            case BINARY -> isWhole() && number.abs().compareTo(KIBI) >= 0 ? binary() : decimal();
            case EXPONENT -> thousands() == 0 ? mantissa() : mantissa() + "e" + 3 * thousands();
        };
    }

    private String decimal() {
        return mantissa() + DECIMAL.get(thousands() + DECIMAL.indexOf(""));
    }

    private String binary() {
        BigDecimal rest = number;
        int power = 0;
        while (power < BINARY.size() - 1 && rest.remainder(KIBI).signum() == 0) {
            rest = rest.divide(KIBI);
            power++;
        }
        return rest.toPlainString() + BINARY.get(power);
    }

    /** The number without its largest power of a thousand. */
    private String mantissa() {
        return number.scaleByPowerOfTen(-3 * thousands()).toPlainString();
    }

    /** The largest power of a thousand that the number is a multiple of. */
    private int thousands() {
        return Math.floorDiv(-number.scale(), 3);
    }
}
