package redisha.drill.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import redisha.drill.timeline.Attempt.Route;
import redisha.drill.timeline.Timeline.Span;

/**
 * What became of the writes of one route, or of the reads, in numbers.
 *
 * @param acknowledged attempts that were answered
 * @param refused attempts that were not, or with an error
 * @param duplicated numbers that Redis has more than once
 * @param unacknowledged numbers that Redis has although no attempt to write them was acknowledged
 * @param errors how many attempts ended in each class of error, the most frequent first
 * @param losses writes that were acknowledged and are missing
 */
public record AttemptCounts(
        long acknowledged,
        long refused,
        long duplicated,
        long unacknowledged,
        Map<String, Long> errors,
        List<Loss> losses) {

    /**
     * Writes that one server acknowledged and that are missing after recovery.
     *
     * @param server empty when the client did not know it
     * @param time from the first of these acknowledgements to the last
     */
    public record Loss(Route route, String server, long writes, Span time) {}

    /** @param kept the numbers in the list of each writer; a writer whose list was not read has lost nothing */
    static AttemptCounts of(List<Attempt> attempts, Map<String, List<Long>> kept) {
        Map<String, Set<Long>> acknowledged = new HashMap<>();
        Map<String, Long> errors = new HashMap<>();
        long answered = 0;
        for (Attempt attempt : attempts) {
            Set<Long> numbers = acknowledged.computeIfAbsent(attempt.client(), client -> new HashSet<>());
            if (attempt.acknowledged()) {
                answered++;
                numbers.add(attempt.number());
            } else {
                errors.merge(attempt.error(), 1L, Long::sum);
            }
        }
        Map<String, Set<Long>> found = new HashMap<>();
        long duplicated = 0;
        long unacknowledged = 0;
        for (String client : acknowledged.keySet()) {
            if (kept.containsKey(client)) {
                Set<Long> twice = new HashSet<>();
                Set<Long> once = new HashSet<>();
                kept.get(client).stream().filter(number -> !once.add(number)).forEach(twice::add);
                found.put(client, once);
                duplicated += twice.size();
                unacknowledged += once.stream()
                        .filter(number -> !acknowledged.get(client).contains(number))
                        .count();
            }
        }
        List<Attempt> lost = attempts.stream()
                .filter(attempt -> attempt.acknowledged() && found.containsKey(attempt.client()))
                .filter(attempt -> !found.get(attempt.client()).contains(attempt.number()))
                .toList();
        return new AttemptCounts(
                answered,
                attempts.size() - answered,
                duplicated,
                unacknowledged,
                mostFrequentFirst(errors),
                losses(lost));
    }

    private static List<Loss> losses(List<Attempt> lost) {
        Map<String, List<Attempt>> byServer =
                lost.stream().collect(Collectors.groupingBy(Attempt::server, LinkedHashMap::new, Collectors.toList()));
        List<Loss> losses = new ArrayList<>();
        byServer.forEach((server, writes) -> losses.add(new Loss(
                writes.get(0).route(),
                server,
                writes.size(),
                new Span(writes.get(0).end(), writes.getLast().end()))));
        return losses;
    }

    public long lost() {
        return losses.stream().mapToLong(Loss::writes).sum();
    }

    /** Whether anybody tried. */
    public boolean any() {
        return acknowledged + refused > 0;
    }

    /** Those that are equally frequent by name. */
    public static Map<String, Long> mostFrequentFirst(Map<String, Long> counts) {
        Map<String, Long> sorted = new LinkedHashMap<>();
        counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .forEach(each -> sorted.put(each.getKey(), each.getValue()));
        return Collections.unmodifiableMap(sorted);
    }
}
