package redisha.redis;

import java.math.BigInteger;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A time in haproxy.cfg: {@code 2s}, {@code 500ms}, or milliseconds without a unit. */
public final class HaproxyTime {
    private static final Pattern TIME = Pattern.compile("(\\d+)(us|ms|s|m|h|d|)");

    private HaproxyTime() {}

    /** In microseconds, at most the largest long. Empty for any other text. */
    public static OptionalLong micros(String text) {
        Matcher time = TIME.matcher(text);
        if (!time.matches()) {
            return OptionalLong.empty();
        }
        long unit =
                switch (time.group(2)) {
                    case "us" -> 1L;
                    case "s" -> 1_000_000L;
                    case "m" -> 60_000_000L;
                    case "h" -> 3_600_000_000L;
                    case "d" -> 86_400_000_000L;
                    default -> 1_000L;
                };
        BigInteger micros = new BigInteger(time.group(1)).multiply(BigInteger.valueOf(unit));
        return OptionalLong.of(micros.min(BigInteger.valueOf(Long.MAX_VALUE)).longValue());
    }
}
