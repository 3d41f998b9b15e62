package redisha.support;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How many cases a property test tries: few in the quick suite, and all with {@code -Dcases=full}. Maven sets that for every
 * other suite. A test that uses this class has the tag {@code cases}, so that {@code ./verify servers} runs it in full.
 * {@code -Dcases=some} tries the geometric mean of the two numbers, but every case of {@link #sample}.
 */
public final class Cases {
    private static final String CHOSEN = System.getProperty("cases", "quick");
    private static final String ROTATION = System.getProperty("rotation", "");

    private Cases() {}

    public static int of(int quick, int full) {
        return switch (CHOSEN) {
            case "quick" -> quick;
            case "some" -> (int) Math.sqrt((double) quick * full);
            case "full" -> full;
            default -> throw new IllegalArgumentException("-Dcases is '" + CHOSEN + "'. Write quick, some or full.");
        };
    }

    /** The same, unless {@code -DNAME=number} says otherwise. */
    public static int of(String name, int quick, int full) {
        return Integer.getInteger(name, of(quick, full));
    }

    /** In the quick suite so many of the cases, evenly spread; otherwise all. */
    public static <T> List<T> sample(int quick, List<T> all) {
        return spread(CHOSEN.equals("quick") ? quick : all.size(), all);
    }

    /**
     * The same for a list whose cases take seconds each. With {@code -Dcases=some} it is shortened as random cases are, and
     * {@code -Drotation=HASH} chooses other cases for each commit, so that all come round. Use it only for a list of which you have
     * seen all cases pass, and never for cases on which the safety of data rests.
     */
    public static <T> List<T> rotatingSample(int quick, List<T> all) {
        List<T> rotated = new ArrayList<>(all);
        Collections.rotate(rotated, ROTATION.hashCode());
        List<T> chosen = spread(of(quick, all.size()), rotated);
        if (!ROTATION.isEmpty()) {
            System.out.printf(
                    "Trying %d of %d cases. To repeat this choice, add -Dcases=%s -Drotation=%s%n",
                    chosen.size(), all.size(), CHOSEN, ROTATION);
        }
        return chosen;
    }

    private static <T> List<T> spread(int wanted, List<T> all) {
        int count = Math.min(all.size(), wanted);
        return IntStream.range(0, count)
                .mapToObj(i -> all.get(i * all.size() / count))
                .toList();
    }
}
