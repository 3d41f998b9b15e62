package redisha.drill;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import redisha.drill.stage.StagePod;
import redisha.drill.timeline.Event;
import redisha.drill.timeline.Recorder;
import redisha.redis.Await;
import redisha.redis.RedisFailure;

/**
 * Records whether all members have the same keys and values, when the writers have stopped. A key counts as different only if it is so
 * in every reading until the limit, so that neither lag nor a key that expires between two members raises an alarm.
 */
final class ContentsComparison {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration BETWEEN_READINGS = Duration.ofSeconds(1);

    private final RunningRelease release;
    private final Recorder recorder;
    private final Await await;

    /** The keys that were different in all readings so far; empty before the first. */
    private Optional<SortedSet<String>> different = Optional.empty();

    private int keys;

    ContentsComparison(RunningRelease release, Recorder recorder, Await await) {
        this.release = release;
        this.recorder = recorder;
        this.await = await;
    }

    void record() {
        try {
            await.until("all members have the same data", LIMIT, this::readAndPause);
            recorder.happens("drill", Event.Kind.SAME_CONTENTS, "each has the same " + amount(keys));
        } catch (Await.TimedOut timeout) {
            recorder.happens("drill", Event.Kind.OTHER_CONTENTS, timeout.seen());
        } catch (RedisFailure forbidden) {
            recorder.happens(
                    "drill", Event.Kind.NOTE, "the data of the members is not compared: " + forbidden.getMessage());
        }
    }

    private String readAndPause() {
        String problem = read();
        if (!problem.isEmpty()) {
            await.sleep(BETWEEN_READINGS);
        }
        return problem;
    }

    private String read() {
        Map<String, Map<String, String>> members = new LinkedHashMap<>();
        for (StagePod member : release.platform().members()) {
            try {
                members.put(member.name(), release.clients().contents(member));
            } catch (RedisFailure failure) {
                if (isForbidden(failure)) {
                    throw failure;
                }
                return member.name() + " could not be read: " + failure.getMessage();
            }
        }
        SortedSet<String> names = new TreeSet<>();
        members.values().forEach(contents -> names.addAll(contents.keySet()));
        keys = names.size();
        SortedSet<String> left = different.orElse(names);
        left.removeIf(key -> byValue(members, key).size() == 1);
        different = Optional.of(left);
        return left.isEmpty() ? "" : describe(left, byValue(members, left.first()));
    }

    /** The user lacks a permission, or the command is disabled. Other errors, such as LOADING, pass. */
    private static boolean isForbidden(RedisFailure failure) {
        return failure.reply().startsWith("NOPERM ") || failure.reply().startsWith("ERR ");
    }

    /** The names of the members by their value of a key, which is empty where the key is missing. */
    private static Map<String, List<String>> byValue(Map<String, Map<String, String>> members, String key) {
        return members.keySet().stream()
                .collect(Collectors.groupingBy(
                        member -> members.get(member).getOrDefault(key, ""), LinkedHashMap::new, Collectors.toList()));
    }

    private static String describe(SortedSet<String> different, Map<String, List<String>> first) {
        String how = first.containsKey("")
                ? "is missing on " + String.join(" and ", first.get(""))
                : "has one value on "
                        + first.values().stream()
                                .map(members -> String.join(" and ", members))
                                .collect(Collectors.joining(", and another on "));
        return "they differ in " + amount(different.size()) + "; " + different.first() + " " + how;
    }

    private static String amount(int keys) {
        return keys + (keys == 1 ? " key" : " keys");
    }
}
