package redisha.support;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How many cases a property test tries: few in the quick suite and the gate, and all with {@code -Dcases=full}. Maven sets that for every
 * other suite. A test that uses this class has the tag {@code cases}, so that {@code ./verify servers} runs it in full.
 */
public final class Cases {
    private static final String CHOSEN = System.getProperty("cases", "quick");

    private Cases() {}

    public static int of(int quick, int full) {
        return switch (CHOSEN) {
            case "quick" -> quick;
            case "full" -> full;
            default -> throw new IllegalArgumentException("-Dcases is '" + CHOSEN + "'. Write quick or full.");
        };
    }

    /** The same, unless {@code -DNAME=number} says otherwise. */
    public static int of(String name, int quick, int full) {
        return Integer.getInteger(name, of(quick, full));
    }

    /** In the quick suite so many of the cases, evenly spread; otherwise all. */
    public static <T> List<T> sample(int quick, List<T> all) {
        int count = Math.min(all.size(), of(quick, all.size()));
        return IntStream.range(0, count)
                .mapToObj(i -> all.get(i * all.size() / count))
                .toList();
    }
}
