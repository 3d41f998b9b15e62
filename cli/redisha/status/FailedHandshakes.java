package redisha.status;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Watches the failed TLS handshakes of each proxy from look to look. Clients that are cut off try again and again, while a monitor
 * opens the port only now and then.
 */
final class FailedHandshakes {
    /** Among the settings of {@link Answers}: how many have failed, if those are the most. */
    static final String COUNT = "failed handshakes";

    /** The same, if nobody is connected but {@code status} itself. */
    static final String UNUSED = "no clients";

    /** The same, if at least one has failed each second of late. */
    static final String GOING_ON = "handshakes go on failing";

    /** The same, if the proxy was watched too briefly to tell. */
    static final String UNDECIDED = "handshakes are being watched";

    /** The fewest seconds over which the rate is taken. */
    private static final int WINDOW = 3;

    /** The counts of each proxy, by the time of the look. */
    private final Map<String, NavigableMap<Long, Long>> counts = new HashMap<>();

    /**
     * @param now seconds since 1970
     * @return the settings for the answers of the proxy, which are none while most handshakes succeed
     */
    synchronized Map<String, String> note(String proxy, Handshakes seen, long now) {
        NavigableMap<Long, Long> looks = counts.computeIfAbsent(proxy, _ -> new TreeMap<>());
        looks.putIfAbsent(now, seen.failed());
        Optional<Map.Entry<Long, Long>> earlier = Optional.ofNullable(looks.floorEntry(now - WINDOW));
        earlier.ifPresent(look -> looks.headMap(look.getKey()).clear());
        if (!seen.mostlyFail()) {
            return Map.of();
        }
        boolean goOn = earlier.filter(look -> seen.failed() - look.getValue() >= now - look.getKey())
                .isPresent();
        return Map.of(
                COUNT, String.valueOf(seen.failed()),
                UNUSED, flag(seen.connected() <= 1),
                GOING_ON, flag(goOn),
                UNDECIDED, flag(earlier.isEmpty()));
    }

    private static String flag(boolean isSet) {
        return isSet ? "1" : "0";
    }
}
